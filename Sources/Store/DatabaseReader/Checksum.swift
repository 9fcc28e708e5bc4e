import ByteText
import CCRC32C
import CXXHash

/// CRC-32C as LevelDB stores it.
enum Checksum {
    /// Extends a CRC-32C without any inversion. Sound because the C function reads only the span's bytes, during the call.
    static func extend(_ state: UInt32, with bytes: Span<UInt8>) -> UInt32 {
        unsafe bytes.withUnsafeBytes { unsafe crc32c_extend(state, $0.baseAddress, $0.count) }
    }

    /// The plain CRC-32C, with the inversions before and after.
    static func crc32c(_ bytes: Span<UInt8>) -> UInt32 { ~extend(.max, with: bytes) }

    /// The CRC-32C of the byte `first` followed by `rest`.
    static func crc32c(_ first: UInt8, _ rest: Span<UInt8>) -> UInt32 {
        let head: InlineArray<1, UInt8> = [first]
        return ~extend(extend(.max, with: head.span), with: rest)
    }

    /// Undoes the mask that LevelDB puts on stored checksums, so that checksums of data that
    /// itself holds checksums stay useful (LevelDB doc/log_format.md).
    static func unmask(_ stored: UInt32) -> UInt32 {
        let rotated = stored &- 0xa282_ead8
        return (rotated >> 17) | (rotated << 15)
    }

    /// Applies the mask that `unmask` removes.
    static func mask(_ crc: UInt32) -> UInt32 {
        ((crc >> 15) | (crc << 17)) &+ 0xa282_ead8
    }
}

/// The checksum that follows a table block or precedes a log fragment.
package enum TableChecksum {
    /// Returns the masked CRC-32C of `bytes`, as it is stored on disk.
    package static func masked(_ bytes: Span<UInt8>) -> UInt32 { Checksum.mask(Checksum.crc32c(bytes)) }
}

/// The checksum of a table's blocks, which is configurable in RocksDB (table/format.cc).
struct BlockChecksum: Sendable {
    /// The numbers are those in a table's footer.
    enum Kind: UInt8 {
        case none, crc32c, xxHash, xxHash64, xxh3
    }

    static let ofLevelDB = BlockChecksum(kind: .crc32c, context: 0)

    let kind: Kind
    /// Since format 6, a per-table number mixed into each checksum, so that a block at the wrong offset or
    /// from another table fails verification. It is 0 in older formats.
    let context: UInt32

    /// Returns the stored checksum of the bytes at file offset `offset`. The last byte is the block's
    /// compression type.
    func compute(_ bytes: Span<UInt8>, at offset: Int) -> UInt32 {
        let plain: UInt32 =
            switch kind {
            case .none: 0
            case .crc32c: Checksum.mask(Checksum.crc32c(bytes))
            case .xxHash: XXHash.hash32(bytes)
            case .xxHash64: UInt32(truncatingIfNeeded: XXHash.hash64(bytes))
            case .xxh3:
                // The last byte is not hashed but mixed in.
                UInt32(truncatingIfNeeded: XXHash.xxh3(bytes.extracting(droppingLast: 1)))
                    ^ (UInt32(bytes[bytes.count - 1]) &* 0x6b90_83d9)
            }
        guard context != 0 else { return plain }
        let position = UInt64(truncatingIfNeeded: offset)
        let low = UInt32(truncatingIfNeeded: position)
        let high = UInt32(truncatingIfNeeded: position >> 32)
        return plain &+ (context ^ (low &+ high))
    }
}

/// The calls into xxHash. They are sound because each reads only the span's bytes, during the call.
private enum XXHash {
    static func hash32(_ bytes: Span<UInt8>) -> UInt32 {
        unsafe bytes.withUnsafeBytes { unsafe XXH32($0.baseAddress, $0.count, 0) }
    }

    static func hash64(_ bytes: Span<UInt8>) -> UInt64 {
        unsafe bytes.withUnsafeBytes { unsafe XXH64($0.baseAddress, $0.count, 0) }
    }

    static func xxh3(_ bytes: Span<UInt8>) -> UInt64 {
        unsafe bytes.withUnsafeBytes { unsafe xxh3_fastest($0.baseAddress, $0.count) }
    }
}

/// "0x0123abcd", for error messages about checksums.
func hexadecimal(_ value: UInt32) -> String {
    "0x" + String(zeroPadded: value, width: 8, radix: 16)
}
