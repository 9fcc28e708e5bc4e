import Testing

@testable import DatabaseReader

/// Encoders for the parts of a store, for contents that the libraries write rarely or never.
enum HandMade {
    static func varint(_ value: some BinaryInteger) -> [UInt8] {
        let value = UInt64(value)
        return value < 0x80 ? [UInt8(value)] : [UInt8(value & 0x7f) | 0x80] + varint(value >> 7)
    }

    static func fixed32(_ value: some BinaryInteger) -> [UInt8] { Array(fixed64(value).prefix(4)) }

    static func fixed64(_ value: some BinaryInteger) -> [UInt8] {
        withUnsafeBytes(of: UInt64(value).littleEndian, Array.init)
    }

    static func join(_ parts: [UInt8]...) -> [UInt8] { parts.flatMap(\.self) }

    static func filler(_ count: Int, _ byte: UInt8 = 0x55) -> [UInt8] { Array(repeating: byte, count: count) }

    static func prefixed(_ bytes: [UInt8]) -> [UInt8] { varint(bytes.count) + bytes }

    /// An internal key.
    static func key(_ name: String, _ sequence: UInt64, kind: UInt8 = EntryKind.value) -> [UInt8] {
        Array(name.utf8) + fixed64(sequence << 8 | UInt64(kind))
    }

    /// A table entry.
    static func entry(_ name: String, _ sequence: UInt64, _ value: String = "", kind: UInt8 = EntryKind.value)
        -> Entry
    {
        Entry(key: key(name, sequence, kind: kind), value: Array(value.utf8))
    }

    /// A block in which every entry is a restart.
    static func block(_ entries: [Entry]) -> [UInt8] {
        var bytes: [UInt8] = []
        var restarts = entries.isEmpty ? fixed32(0) : []
        for entry in entries {
            restarts += fixed32(bytes.count)
            bytes += join([0], varint(entry.key.count), varint(entry.value.count), entry.key, entry.value)
        }
        return join(bytes, restarts, fixed32(restarts.count / 4))
    }

    /// A block with the trailer that it has at `offset` of a table.
    static func stored(
        _ block: [UInt8], compression: UInt8 = 0, checksum: BlockChecksum = .ofLevelDB, at offset: Int = 0
    ) -> [UInt8] {
        let bytes = block + [compression]
        return bytes + fixed32(checksum.compute(bytes.span, at: offset))
    }

    /// A write batch with one put.
    static func batch(_ sequence: UInt64, _ name: String = "k", _ value: [UInt8] = [0x76]) -> [UInt8] {
        join(fixed64(sequence), fixed32(1), [1], prefixed(Array(name.utf8)), prefixed(value))
    }

    /// A log record that holds a write batch with one put. It has 24 bytes by default.
    static func record(_ sequence: UInt64, _ name: String = "k", _ value: [UInt8] = [0x76]) -> [UInt8] {
        LogFileTests.piece(1, batch(sequence, name, value))
    }

    /// A fragment of a recycled log.
    static func numbered(_ type: UInt8 = 5, log: UInt32, _ payload: [UInt8]) -> [UInt8] {
        replacing(
            LogFileTests.piece(type, fixed32(log) + payload), at: 4,
            with: Array(fixed32(payload.count).prefix(2)))
    }

    /// A Zstandard frame that stores fewer than 256 bytes uncompressed.
    static func frame(_ contents: [UInt8]) -> [UInt8] {
        let blockHeader = Array(fixed32(contents.count << 3 | 1).prefix(3))
        return join([0x28, 0xb5, 0x2f, 0xfd, 0x20, UInt8(contents.count)], blockHeader, contents)
    }

    static func replacing(_ bytes: [UInt8], at offset: Int, with other: [UInt8]) -> [UInt8] {
        var bytes = bytes
        bytes.replaceSubrange(offset..<offset + other.count, with: other)
        return bytes
    }

    static func text(_ bytes: some Collection<UInt8>) -> String { String(decoding: bytes, as: UTF8.self) }
}

/// An uncompressed table. Format 0 gets LevelDB's footer, and the other formats RocksDB's.
struct HandMadeTable {
    var blocks: [[Entry]]
    var format = 0
    var checksum = BlockChecksum.ofLevelDB
    /// The contents of the meta blocks, by name.
    var metaBlocks: [(name: String, contents: [UInt8])] = []
    /// For a partitioned index, the key of each partition and the positions of its data blocks.
    var partitions: [(key: [UInt8], blocks: Range<Int>)]?

    init(_ blocks: [Entry]...) { self.blocks = blocks }

    /// Adds a properties block. The names lack their prefix "rocksdb.".
    mutating func setProperties(_ properties: KeyValuePairs<String, [UInt8]>) {
        let entries = properties.map { Entry(key: Array("rocksdb.\($0.key)".utf8), value: $0.value) }
        metaBlocks.append(("rocksdb.properties", HandMade.block(entries)))
    }

    /// Adds a block of range deletions.
    mutating func setDeletedRanges(_ ranges: [(start: String, end: String, sequence: UInt64)]) {
        let entries = ranges.map {
            HandMade.entry($0.start, $0.sequence, $0.end, kind: EntryKind.rangeDeletion)
        }
        metaBlocks.append(("rocksdb.range_del", HandMade.block(entries)))
    }

    var bytes: [UInt8] {
        var bytes: [UInt8] = []
        func append(_ block: [UInt8]) -> [UInt8] {
            let offset = bytes.count
            bytes += HandMade.stored(block, checksum: checksum, at: offset)
            return HandMade.varint(offset) + HandMade.varint(block.count)
        }
        var index: [Entry] = []
        for block in blocks {
            // An empty block shares its index key with the block before.
            let key = block.last?.key ?? index.last?.key ?? HandMade.key("", 0)
            index.append(Entry(key: key, value: append(HandMade.block(block))))
        }
        if let partitions {
            let entries = index
            index = partitions.map {
                Entry(key: $0.key, value: append(HandMade.block(Array(entries[$0.blocks]))))
            }
        }
        var named = metaBlocks.map { Entry(key: Array($0.name.utf8), value: append($0.contents)) }
        if format >= 6 {
            named.append(Entry(key: Array("rocksdb.index".utf8), value: append(HandMade.block(index))))
            let metaindex = HandMade.block(named)
            _ = append(metaindex)
            return bytes + checkedFooter(at: bytes.count, metaindexSize: metaindex.count)
        }
        let metaindex = append(HandMade.block(named))
        let handles = metaindex + append(HandMade.block(index))
        return bytes + footer(handles)
    }

    private func footer(_ fields: [UInt8]) -> [UInt8] {
        let padded = fields + HandMade.filler(40 - fields.count, 0)
        guard format > 0 else { return padded + HandMade.fixed64(0xdb47_7524_8b80_fb57 as UInt64) }
        let magic = HandMade.fixed64(0x88e2_41b7_85f4_cff7 as UInt64)
        return HandMade.join([checksum.kind.rawValue], padded, HandMade.fixed32(format), magic)
    }

    /// The footer of format 6 and later, which has its own checksum.
    func checkedFooter(at offset: Int, metaindexSize: Int) -> [UInt8] {
        let fields = [0x007a_003e, 0, Int(checksum.context), metaindexSize].flatMap { HandMade.fixed32($0) }
        let bytes = footer(fields)
        let sum = checksum.compute(bytes.span, at: offset)
        return HandMade.replacing(bytes, at: 5, with: HandMade.fixed32(sum))
    }
}

/// A store whose MANIFEST begins with log number 5, next file number 100 and the given last sequence number.
final class HandMadeStore {
    static let manifest = "MANIFEST-000001"

    let directory = TemporaryDirectory()

    init(lastSequence: UInt64 = 50) {
        directory.write(Array("\(Self.manifest)\n".utf8), to: "CURRENT")
        append(edit: [2, 5, 3, 100, 4] + HandMade.varint(lastSequence))
    }

    func append(edit: [UInt8]) {
        directory.write(directory.read(Self.manifest) + LogFileTests.piece(1, edit), to: Self.manifest)
    }

    /// Writes a table and lists it in the MANIFEST, in RocksDB's encoding if `largestSequence` is given.
    /// - Returns: the table's file name.
    @discardableResult
    func add(
        _ table: HandMadeTable, number: UInt64 = 7, level: UInt8 = 0, smallest: [UInt8]? = nil,
        largest: [UInt8]? = nil, largestSequence: UInt64? = nil
    ) -> String {
        let bytes = table.bytes
        let name = FileNames.table(number)[largestSequence == nil ? 0 : 1]
        directory.write(bytes, to: name)
        let keys = table.blocks.joined().map(\.key)
        append(
            edit: HandMade.join(
                [largestSequence == nil ? 7 : 100, level], HandMade.varint(number),
                HandMade.varint(bytes.count), HandMade.prefixed(smallest ?? keys.first ?? []),
                HandMade.prefixed(largest ?? keys.last ?? []),
                largestSequence.map { [0] + HandMade.varint($0) } ?? []))
        return name
    }

    func overwrite(_ name: String, at offset: Int, with bytes: [UInt8]) {
        directory.write(HandMade.replacing(directory.read(name), at: offset, with: bytes), to: name)
    }

    func snapshot() throws -> DatabaseSnapshot { try DatabaseSnapshot(path: directory.path) }

    /// All visible entries, as "key=value".
    func contents() throws -> [String] {
        try snapshot().entries().map { "\(HandMade.text($0.key))=\(HandMade.text($0.value))" }
    }

    func get(_ key: String) throws -> String? { try snapshot().get(Array(key.utf8)).map(HandMade.text) }

    /// The error that reading all entries ends with.
    func failure(sourceLocation: SourceLocation = #_sourceLocation) -> DatabaseReaderError? {
        #expect(throws: DatabaseReaderError.self, sourceLocation: sourceLocation) { try self.contents() }
    }

    /// A salvage that has read all entries, and the entries as "key=value".
    func salvage() throws -> (result: DatabaseSalvage, contents: [String]) {
        let salvage = try DatabaseSalvage(path: directory.path)
        let cursor = salvage.makeCursor()
        var contents: [String] = []
        try cursor.seekToFirst()
        while cursor.isValid {
            contents.append(cursor.withKey(HandMade.text) + "=" + cursor.withValue(HandMade.text))
            try cursor.next()
        }
        return (salvage, contents)
    }
}
