import CCRC32C
import NIOCore

/// CRC-32C as Ceph computes it (`ceph_crc32c` in src/include/crc32c.h), without the initial and final
/// inversion. To checksum two pieces, seed the second with the CRC of the first.
public enum CRC32C {
    /// - Parameters:
    ///   - bytes: the data to checksum. If it is empty, the result is the seed.
    ///   - seed: the initial value. Ceph uses 0 or `0xffffffff`, depending on the format.
    public static func checksum(_ bytes: Span<UInt8>, seed: UInt32) -> UInt32 {
        // Sound: the pointer has the bounds of the span.
        unsafe bytes.withUnsafeBytes { unsafe checksum($0, seed: seed) }
    }

    /// Returns the checksum of a buffer's readable bytes.
    public static func checksum(_ bytes: ByteBuffer, seed: UInt32) -> UInt32 {
        bytes.withReadableSpan { checksum($0, seed: seed) }
    }

    /// Returns the checksum of the bytes of a buffer pointer.
    public static func checksum(_ bytes: UnsafeRawBufferPointer, seed: UInt32) -> UInt32 {
        // Sound if the buffer is valid: the C function reads only `count` bytes.
        unsafe crc32c_extend(seed, bytes.baseAddress, bytes.count)
    }
}
