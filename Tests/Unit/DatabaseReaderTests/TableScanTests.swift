import Testing

@testable import DatabaseReader

/// How the data blocks of a table are found without its index.
@Suite struct TableScanTests {
    private static let data = HandMade.block(["a", "b", "c"].map { HandMade.entry($0, 1, "xy") })
    /// The three entries of `data`, of 14 bytes each, without the restarts.
    private static let entries = Array(data.prefix(42))
    private static let garbage = HandMade.filler(20, 0xff)

    private static func block(_ entries: [UInt8] = entries, restarts: [Int]) -> [UInt8] {
        entries + (restarts + [restarts.count]).flatMap { HandMade.fixed32($0) }
    }

    /// A Snappy stream that consists of one literal.
    private static func snappy(_ contents: [UInt8]) -> [UInt8] {
        let length = contents.count - 1
        let lengthBytes = length < 60 ? 0 : (length < 256 ? 1 : 2)
        let tag = UInt8(lengthBytes == 0 ? length : 59 + lengthBytes) << 2
        return HandMade.join(
            HandMade.varint(contents.count), [tag], Array(HandMade.fixed32(length).prefix(lengthBytes)),
            contents)
    }

    private func scan(_ bytes: [UInt8], _ checksum: BlockChecksum = .ofLevelDB) throws -> (
        offsets: [Int], lost: [Range<Int>]
    ) {
        let decoder = BlockDecoder(verifyChecksums: true, file: "table", checksum: checksum, hasSizes: true)
        let scan = try #require(TableScan(try ByteBuffer(bytes), decoder))
        return (scan.blocks.map(\.offset), scan.lost)
    }

    /// Expects that the scan reports `bytes` as lost, and finds the data block after them.
    private func expectLost(
        _ bytes: [UInt8], _ checksum: BlockChecksum = .ofLevelDB,
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
        let found = try scan(
            bytes + HandMade.stored(Self.data, checksum: checksum, at: bytes.count), checksum)
        #expect(found.offsets == [bytes.count], sourceLocation: sourceLocation)
        #expect(found.lost == [0..<bytes.count], sourceLocation: sourceLocation)
    }

    @Test(arguments: [BlockChecksum.Kind.crc32c, .xxh3], [0, 0x1234] as [UInt32])
    func `the scan finds the data blocks, and stops at the metaindex`(
        kind: BlockChecksum.Kind, context: UInt32
    )
        throws
    {
        var table = HandMadeTable(
            ["a", "b", "c"].map { HandMade.entry($0, 1, "xy") }, [HandMade.entry("d", 1)])
        table.format = 6
        table.checksum = BlockChecksum(kind: kind, context: context)
        let found = try scan(table.bytes, table.checksum)
        #expect(found.offsets == [0, Self.data.count + 5])
        #expect(found.lost.isEmpty)
    }

    @Test func `an intact block of four bytes at the end of the file is no loss`() throws {
        let found = try scan(
            HandMade.stored(Self.data) + HandMade.stored(Self.snappy([0, 0]), compression: 1))
        #expect(found.offsets == [0])
        #expect(found.lost.isEmpty)
    }

    @Test func `a Zstandard block is found by its checksum`() throws {
        let block = HandMade.varint(Self.data.count) + HandMade.frame(Self.data)
        let found = try scan(HandMade.stored(block, compression: 7))
        #expect(found.offsets == [0])
        #expect(found.lost.isEmpty)
    }

    @Test(arguments: [0, 40, 41, 300])
    func `a Snappy block is found after corruption, however long its first literal is`(valueSize: Int) throws
    {
        let block = HandMade.block([Entry(key: HandMade.key("a", 1), value: HandMade.filler(valueSize))])
        let found = try scan(Self.garbage + HandMade.stored(Self.snappy(block), compression: 1))
        #expect(found.offsets == [20])
        #expect(found.lost == [0..<20])
    }

    @Test(arguments: [snappy(Array(data.prefix(16))), HandMade.replacing(snappy(data), at: 1, with: [1])])
    func `the search passes over Snappy data that cannot be a data block`(stream: [UInt8]) throws {
        try expectLost(Self.garbage + HandMade.stored(stream, compression: 1))
    }

    @Test func `a block of unknown compression is lost, and the scan continues`() throws {
        try expectLost(HandMade.stored(Self.data, compression: 8))
    }

    @Test(arguments: [BlockChecksum.Kind.crc32c, .xxh3], [[], [14]] as [[Int]])
    func `an uncompressed block needs a first restart at 0`(kind: BlockChecksum.Kind, restarts: [Int]) throws
    {
        let checksum = BlockChecksum(kind: kind, context: 0)
        try expectLost(HandMade.stored(Self.block(restarts: restarts), checksum: checksum), checksum)
    }

    @Test(arguments: [
        block(restarts: [0, 14, 14]), block(restarts: [0, 28, 14]), block(restarts: [0, 42]),
        block(entries + [9, 0, 0], restarts: [0]),
    ])
    func `a block that is followed entry by entry needs distinct keys and ascending restarts`(block: [UInt8])
        throws
    {
        let checksum = BlockChecksum(kind: .xxh3, context: 0)
        try expectLost(HandMade.stored(block, checksum: checksum), checksum)
    }
}
