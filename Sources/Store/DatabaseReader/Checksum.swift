import ByteText
import CCRC32C
import CXXHash

/// CRC-32C as LevelDB stores it.
enum Checksum {
    /// The plain CRC-32C (with the inversions before and after) of `count` bytes at `start`.
    static func crc32c(_ start: UnsafePointer<UInt8>, _ count: Int) -> UInt32 {
        ~crc32c_extend(UInt32.max, start, count)
    }

    /// The CRC-32C of the byte `first` followed by `count` bytes at `start`.
    static func crc32c(_ first: UInt8, _ start: UnsafePointer<UInt8>, _ count: Int) -> UInt32 {
        ~crc32c_extend(withUnsafePointer(to: first) { crc32c_extend(UInt32.max, $0, 1) }, start, count)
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
    package static func masked(_ bytes: UnsafeRawBufferPointer) -> UInt32 {
        guard let start = bytes.baseAddress else { return Checksum.mask(0) }
        return Checksum.mask(Checksum.crc32c(start.assumingMemoryBound(to: UInt8.self), bytes.count))
    }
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

    /// Returns the stored checksum of `count` bytes at file offset `offset`. The last byte is the block's
    /// compression type.
    func compute(_ start: UnsafePointer<UInt8>, _ count: Int, at offset: Int) -> UInt32 {
        let plain: UInt32 =
            switch kind {
            case .none: 0
            case .crc32c: Checksum.mask(Checksum.crc32c(start, count))
            case .xxHash: XXH32(start, count, 0)
            case .xxHash64: UInt32(truncatingIfNeeded: XXH64(start, count, 0))
            case .xxh3:
                // The last byte is not hashed but mixed in.
                UInt32(truncatingIfNeeded: xxh3_fastest(start, count - 1))
                    ^ (UInt32(start[count - 1]) &* 0x6b90_83d9)
            }
        guard context != 0 else { return plain }
        let position = UInt64(truncatingIfNeeded: offset)
        let low = UInt32(truncatingIfNeeded: position)
        let high = UInt32(truncatingIfNeeded: position >> 32)
        return plain &+ (context ^ (low &+ high))
    }
}

/// "0x0123abcd", for error messages about checksums.
func hexadecimal(_ value: UInt32) -> String {
    "0x" + String(zeroPadded: value, width: 8, radix: 16)
}
