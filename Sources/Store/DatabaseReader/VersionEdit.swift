/// One record of the MANIFEST: a change from one version of the store to the next. Each field is a
/// varint tag and its value (LevelDB doc/impl.md names the contents, the tags are its version
/// edits' numbers). RocksDB keeps LevelDB's tags and adds its own (db/version_edit.h).
struct VersionEdit {
    enum Tag {
        static let comparator: UInt32 = 1
        static let logNumber: UInt32 = 2
        static let nextFileNumber: UInt32 = 3
        static let lastSequence: UInt32 = 4
        static let compactPointer: UInt32 = 5
        static let deletedFile: UInt32 = 6
        static let newFile: UInt32 = 7
        static let previousLogNumber: UInt32 = 9
        // RocksDB's
        static let oldestLogNumber: UInt32 = 10
        static let newFileWithSequences: UInt32 = 100
        static let newFileWithPath: UInt32 = 102
        static let newFileWithFields: UInt32 = 103
        static let columnFamily: UInt32 = 200
        static let addedColumnFamily: UInt32 = 201
        static let droppedColumnFamily: UInt32 = 202
        static let largestColumnFamily: UInt32 = 203
        static let inAtomicGroup: UInt32 = 300
        static let blobFile: UInt32 = 400
        static let blobFileGarbage: UInt32 = 401
        /// Fields whose tag has this bit can be skipped. All but the four below are length-prefixed.
        static let ignorable: UInt32 = 1 << 13
        static let firstBlobFile: UInt32 = ignorable + 2
        static let firstBlobFileGarbage: UInt32 = ignorable + 3
        static let firstLogAddition: UInt32 = ignorable + 4
        static let firstLogDeletion: UInt32 = ignorable + 5
    }

    /// The reason why a record cannot be decoded as a version edit.
    struct Malformed: Error {
        let kind: DatabaseReaderError.Kind
        let reason: String
    }

    private(set) var comparator: String?
    private(set) var logNumber: UInt64?
    private(set) var previousLogNumber: UInt64?
    private(set) var nextFileNumber: UInt64?
    private(set) var lastSequence: UInt64?
    private(set) var deletedFiles: [(level: Int, number: UInt64)] = []
    var newFiles: [(level: Int, table: TableMeta)] = []

    /// No log with a lower number is needed by any column family.
    var oldestLogNumber: UInt64?
    /// The column family that the edit applies to; 0 is the default column family.
    private(set) var columnFamily: UInt32 = 0
    private(set) var addedColumnFamily: String?
    private(set) var dropsColumnFamily = false
    /// The number of edits after this one that belong to the same group.
    private(set) var remainingInGroup: UInt32?
    /// Whether the edit has a field that LevelDB does not write.
    private(set) var isOfRocksDB = false

    /// Throws `Malformed` unless the record is a complete, valid version edit.
    init(decoding record: Span<UInt8>) throws {
        var reader = ByteReader(record)
        while reader.remaining > 0 {
            let tag = try Self.require(reader.varint32(), "tag")
            if tag > Tag.previousLogNumber {
                isOfRocksDB = true
                try decodeFieldOfRocksDB(tag, from: &reader)
            } else {
                try decodeField(tag, from: &reader)
            }
        }
    }

    private mutating func decodeField(_ tag: UInt32, from reader: inout ByteReader) throws {
        switch tag {
        case Tag.comparator:
            comparator = try Self.text(from: &reader, "comparator name")
        case Tag.logNumber:
            logNumber = try Self.require(reader.varint64(), "log number")
        case Tag.previousLogNumber:
            previousLogNumber = try Self.require(reader.varint64(), "previous log number")
        case Tag.nextFileNumber:
            nextFileNumber = try Self.require(reader.varint64(), "next file number")
        case Tag.lastSequence:
            let sequence = try Self.require(reader.varint64(), "last sequence")
            guard sequence <= maximumSequence else {
                throw Malformed(kind: .corruption, reason: "last sequence \(sequence) is over 56 bits")
            }
            lastSequence = sequence
        case Tag.compactPointer:
            // A compaction pointer, which a reader does not need.
            _ = try Self.level(from: &reader)
            _ = try Self.key(from: &reader)
        case Tag.deletedFile:
            let level = try Self.level(from: &reader)
            deletedFiles.append((level, try Self.require(reader.varint64(), "deleted file")))
        case Tag.newFile:
            try decodeNewFile(tag, from: &reader)
        default:
            throw Malformed(kind: .corruption, reason: "version edit with unknown tag \(tag)")
        }
    }

    private mutating func decodeFieldOfRocksDB(_ tag: UInt32, from reader: inout ByteReader) throws {
        switch tag {
        case Tag.oldestLogNumber:
            oldestLogNumber = try Self.require(reader.varint64(), "oldest log number")
        case Tag.newFileWithSequences, Tag.newFileWithPath, Tag.newFileWithFields:
            try decodeNewFile(tag, from: &reader)
        case Tag.columnFamily:
            columnFamily = try Self.require(reader.varint32(), "column family")
        case Tag.addedColumnFamily:
            addedColumnFamily = try Self.text(from: &reader, "column family's name")
        case Tag.droppedColumnFamily:
            dropsColumnFamily = true
        case Tag.largestColumnFamily:
            _ = try Self.require(reader.varint32(), "largest column family")
        case Tag.inAtomicGroup:
            remainingInGroup = try Self.require(reader.varint32(), "position in an atomic group")
        case Tag.blobFile, Tag.blobFileGarbage, Tag.firstBlobFile, Tag.firstBlobFileGarbage:
            throw Malformed(
                kind: .unsupported,
                reason: "values in blob files (enable_blob_files), which are not supported")
        case Tag.firstLogAddition:
            _ = try Self.require(reader.varint64(), "log's number")
            // Pairs of a tag and a size, and tag 1 as the end.
            while try Self.require(reader.varint32(), "log's field") != 1 {
                _ = try Self.require(reader.varint64(), "log's field")
            }
        case Tag.firstLogDeletion:
            _ = try Self.require(reader.varint64(), "log's number")
        case _ where tag & Tag.ignorable != 0:
            _ = try Self.require(reader.lengthPrefixed(), "field \(tag)")
        default:
            // The record has passed its checksum.
            throw Malformed(
                kind: .unsupported, reason: "version edit with unknown tag \(tag), from a newer RocksDB")
        }
    }

    static func level(from reader: inout ByteReader) throws -> Int {
        let level = try require(reader.varint32(), "level")
        guard level < UInt32(mostLevels) else {
            throw Malformed(kind: .corruption, reason: "level \(level), the highest is \(mostLevels - 1)")
        }
        return Int(level)
    }

    static func key(from reader: inout ByteReader) throws -> InternalKey {
        let range = try require(reader.lengthPrefixed(), "internal key")
        return try require(InternalKey(encoded: reader.bytes(in: range)), "internal key")
    }

    static func require<Value>(_ value: Value?, _ what: String) throws -> Value {
        guard let value else {
            throw Malformed(kind: .corruption, reason: "version edit with a malformed \(what)")
        }
        return value
    }

    private static func text(from reader: inout ByteReader, _ what: String) throws -> String {
        let range = try require(reader.lengthPrefixed(), what)
        return reader.bytes(in: range).extracting(first: 200).text
    }
}
