/// One table as the MANIFEST describes it.
struct TableMeta: Sendable {
    let number: UInt64
    /// In bytes.
    let size: Int
    let smallest: InternalKey
    let largest: InternalKey
    /// The highest sequence number in the table. Only RocksDB's MANIFEST records it.
    let largestSequence: UInt64?
}

extension TableMeta {
    /// Whether a user key lies within the table's bounds.
    func covers(_ userKey: Span<UInt8>) -> Bool {
        smallest.userKey.span.compare(userKey) <= 0 && largest.userKey.span.compare(userKey) >= 0
    }

    /// Describes a table that no MANIFEST lists, with bounds that allow any key.
    init(number: UInt64, size: Int) {
        let last = InternalKey(userKey: [UInt8](repeating: 0xff, count: 64), trailer: 0)
        self.init(
            number: number, size: size, smallest: InternalKey(userKey: [], trailer: .max), largest: last,
            largestSequence: nil)
    }
}

/// The number of levels in every LevelDB store, and in a RocksDB store unless its options say otherwise.
let levelCount = 7
/// An upper bound on the number of levels in any store.
let mostLevels = 64

extension VersionEdit {
    /// Custom fields of the newest new-file encoding. Each is a tag, a length and that many bytes; the tag
    /// `end` terminates the list.
    private enum Field {
        static let end: UInt32 = 1
        static let oldestLogNumber: UInt32 = 3
        static let oldestBlobFile: UInt32 = 4
        /// Fields with this bit must be understood.
        static let essential: UInt32 = 1 << 6
        static let path: UInt32 = 65
    }

    /// Decodes a new table's level, number, size and key bounds and, in RocksDB's encodings, its range of
    /// sequence numbers.
    mutating func decodeNewFile(_ tag: UInt32, from reader: inout ByteReader) throws {
        let level = try Self.level(from: &reader)
        let number = try Self.require(reader.varint64(), "new file's number")
        if tag == Tag.newFileWithPath {
            try Self.requireFirstPath(try Self.require(reader.varint32(), "new file's path"), number)
        }
        let size = try Self.require(reader.varint64(), "new file's size")
        let smallest = try Self.key(from: &reader)
        let largest = try Self.key(from: &reader)
        guard let bytes = Int(exactly: size) else {
            throw Malformed(kind: .corruption, reason: "table \(number) of \(size) bytes")
        }
        var largestSequence: UInt64?
        if tag != Tag.newFile {
            _ = try Self.require(reader.varint64(), "new file's first sequence")
            largestSequence = try Self.require(reader.varint64(), "new file's last sequence")
        }
        if tag == Tag.newFileWithFields { try decodeFields(of: number, from: &reader) }
        newFiles.append(
            (
                level,
                TableMeta(
                    number: number, size: bytes, smallest: smallest, largest: largest,
                    largestSequence: largestSequence)
            ))
    }

    private mutating func decodeFields(of number: UInt64, from reader: inout ByteReader) throws {
        while true {
            let tag = try Self.require(reader.varint32(), "field of a new file")
            if tag == Field.end { return }
            let range = try Self.require(reader.lengthPrefixed(), "field of a new file")
            let bytes = reader.bytes(in: range)
            switch tag {
            case Field.oldestLogNumber:
                guard bytes.count == 8 else {
                    throw Malformed(
                        kind: .corruption, reason: "version edit with a malformed oldest log number")
                }
                oldestLogNumber = bytes.fixed64(at: 0)
            case Field.oldestBlobFile:
                throw Malformed(
                    kind: .unsupported,
                    reason: "table \(number) with values in blob files, which are not supported")
            case Field.path:
                try Self.requireFirstPath(bytes.isEmpty ? 0 : UInt32(bytes[0]), number)
            case _ where tag & Field.essential != 0:
                throw Malformed(
                    kind: .unsupported,
                    reason:
                        "table \(number) with field \(tag), which is from a newer RocksDB and cannot be ignored"
                )
            default: break
            }
        }
    }

    private static func requireFirstPath(_ path: UInt32, _ number: UInt64) throws {
        guard path == 0 else {
            throw Malformed(
                kind: .unsupported,
                reason: "table \(number) is in another directory (db_paths), which is not supported")
        }
    }
}
