import Testing

@testable import DatabaseReader

/// The footers, properties and indexes of tables.
@Suite struct TableFormatTests {
    private let store = HandMadeStore()

    private static let largestSequence: UInt64 = 0xff_ffff_ffff_ffff

    private func table(format: Int, checksum: BlockChecksum.Kind = .crc32c) -> HandMadeTable {
        var table = HandMadeTable([HandMade.entry("a", 1, "x")], [HandMade.entry("b", 2, "y")])
        table.format = format
        table.checksum = BlockChecksum(kind: checksum, context: format >= 6 ? 0x1234_5678 : 0)
        return table
    }

    private func ingested(version: Int = 2, sequence: [UInt8]) -> HandMadeTable {
        var table = HandMadeTable([HandMade.entry("a", 0, "x")])
        table.format = 2
        table.setProperties([
            "external_sst_file.global_seqno": sequence,
            "external_sst_file.version": HandMade.fixed32(version),
            "other": HandMade.fixed64(77),
        ])
        return table
    }

    private func overwriteGlobalSequence(in name: String, with sequence: UInt8) throws {
        let property = try #require(store.directory.read(name).firstRange(of: Array("global_seqno".utf8)))
        store.overwrite(name, at: property.upperBound, with: [sequence])
    }

    private func firstSequence() throws -> UInt64? {
        let cursor = try store.snapshot().makeCursor()
        try cursor.seekToFirst()
        var sequence: UInt64?
        cursor.withEntry { _, trailer, _ in sequence = trailer >> 8 }
        return sequence
    }

    @Test(arguments: [
        (47, "table of 47 bytes, shorter than a footer"), (48, "not a table: bad magic number"),
    ])
    func `a table has at least the 48 bytes of a footer`(size: Int, reason: String) throws {
        store.directory.write(HandMade.filler(size), to: "table")
        let file = try #require(try OpenDirectory(path: store.directory.path).openIfPresent("table"))
        let error = #expect(throws: DatabaseReaderError.self) { try TableFooter(file, size: size) }
        #expect(error?.reason == reason)
    }

    @Test(arguments: [1, 5, 6, 7], [BlockChecksum.Kind.none, .crc32c, .xxh3])
    func `tables up to format 7 are read`(format: Int, checksum: BlockChecksum.Kind) throws {
        store.add(table(format: format, checksum: checksum))
        #expect(try store.contents() == ["a=x", "b=y"])
    }

    @Test func `a table of a newer format is unsupported`() {
        store.add(table(format: 8))
        let error = store.failure()
        #expect(error?.kind == .unsupported)
        #expect(error?.reason == "table of format 8, but the newest supported format is 7")
    }

    @Test(arguments: [
        (0, "table with checksums of unknown kind 85"),
        (1, "footer of format 6 without its second magic number"),
        (30, "footer checksum mismatch"),
    ])
    func `a changed byte in a footer of format 6 is reported`(offset: Int, reason: String) {
        let name = store.add(table(format: 6))
        let footer = store.directory.read(name).count - 53
        store.overwrite(name, at: footer + offset, with: [85])
        let error = store.failure()
        #expect(error?.reason == reason)
        #expect(error?.offset == footer)
    }

    @Test(arguments: [5, 6]) func `a table without checksums may store anything in their place`(format: Int)
        throws
    {
        let table = table(format: format, checksum: .none)
        let name = store.add(table)
        store.overwrite(name, at: HandMade.block(table.blocks[0]).count + 1, with: [1, 2, 3, 4])
        if format == 6 { store.overwrite(name, at: table.bytes.count - 48, with: [1, 2, 3, 4]) }
        #expect(try store.contents() == ["a=x", "b=y"])
    }

    @Test func `an index of unknown type is unsupported`() {
        var table = table(format: 2)
        table.setProperties(["block.based.table.index.type": HandMade.fixed32(4)])
        store.add(table)
        let error = store.failure()
        #expect(error?.kind == .unsupported)
        #expect(error?.reason == "table with an index of unknown type 4")
    }

    @Test(arguments: [(2, 30, 30), (2, 0, 40), (1, 30, 0)] as [(Int, UInt64, UInt64)])
    func `an ingested table has its global sequence number, or else the one in the MANIFEST`(
        version: Int, global: UInt64, expected: UInt64
    ) throws {
        store.add(ingested(version: version, sequence: HandMade.fixed64(global)), largestSequence: 40)
        #expect(try firstSequence() == expected)
    }

    @Test func `a global sequence number may be written after the checksum`() throws {
        let name = store.add(ingested(sequence: HandMade.fixed64(0)), largestSequence: 40)
        try overwriteGlobalSequence(in: name, with: 33)
        #expect(try firstSequence() == 33)
    }

    @Test func `a global sequence number of the wrong length is not exempt from the checksum`() throws {
        let name = store.add(ingested(sequence: HandMade.filler(9, 0)), largestSequence: 40)
        try overwriteGlobalSequence(in: name, with: 33)
        #expect(store.failure()?.reason.hasPrefix("block checksum mismatch") == true)
    }

    @Test func `a global sequence number has at most 56 bits`() throws {
        store.add(ingested(sequence: HandMade.fixed64(Self.largestSequence)))
        let table = try #require(try store.snapshot().tables[0].first)
        #expect(try TableReader(table, verifyChecksums: true).layout.commonSequence == Self.largestSequence)

        store.add(ingested(sequence: HandMade.fixed64(Self.largestSequence + 1)))
        #expect(store.failure()?.reason.hasSuffix("which is over 56 bits") == true)
    }

    @Test func `a partitioned index continues in the next partition that has entries`() throws {
        var table = HandMadeTable([HandMade.entry("b", 1, "x")], [HandMade.entry("f", 2, "y")])
        table.setProperties(["block.based.table.index.type": HandMade.fixed32(2)])
        table.partitions = [
            (HandMade.key("a", 0), 0..<0), (HandMade.key("d", 0), 0..<1), (HandMade.key("f", 2), 1..<2),
        ]
        store.add(table)
        #expect(try store.contents() == ["b=x", "f=y"])
        let snapshot = try store.snapshot()
        #expect(try snapshot.entries(from: Array("c".utf8)).map { HandMade.text($0.key) } == ["f"])

        let reader = try TableReader(snapshot.tables[0][0], verifyChecksums: true)
        var cursor = TableIndexCursor()
        try cursor.attach(reader)
        try cursor.seekToFirst()
        #expect(cursor.handle?.offset == 0)
        try cursor.seek(InternalKey(userKey: [0x7a], trailer: .max))
        #expect(cursor.handle == nil)
        try cursor.seekToFirst()
        try cursor.attach(reader)
        #expect(cursor.handle == nil)
    }

    @Test func `the cache keeps the 64 tables that were used last`() throws {
        store.add(table(format: 0))
        let listed = try #require(try store.snapshot().tables[0].first)
        let directory = try OpenDirectory(path: store.directory.path)
        let file = try listed.open()
        let tables = (0...65).map { _ in
            TableFile(listed.meta, level: 0, name: listed.name, directory: directory, held: file)
        }
        let cache = TableCache(verifyChecksums: true)
        let readers = try tables.prefix(64).map(cache.reader)
        #expect(try cache.reader(for: tables[0]) === readers[0])
        _ = try cache.reader(for: tables[64])
        #expect(try cache.reader(for: tables[0]) === readers[0])
        #expect(try cache.reader(for: tables[2]) === readers[2])
        #expect(try cache.reader(for: tables[1]) !== readers[1])
    }

    @Test(arguments: [256, 257]) func `a table's deleted ranges may take 256 MiB`(count: Int) throws {
        var table = table(format: 2)
        table.setDeletedRanges(Array(repeating: ("a", "c", 9), count: count))
        let bytes = table.bytes
        store.directory.write(bytes, to: "table")
        // Each range is clipped to the table's first key, so that its bounds have 1 MiB together.
        let meta = TableMeta(
            number: 7, size: bytes.count,
            smallest: InternalKey(userKey: HandMade.filler((1 << 20) - 1, 0x62), trailer: 1),
            largest: InternalKey(userKey: [0x64], trailer: 1), largestSequence: 9)
        let directory = try OpenDirectory(path: store.directory.path)
        let file = TableFile(meta, level: 0, name: "table", directory: directory, held: nil)
        if count == 256 {
            let found = try file.deletedRanges(verifyChecksums: true).count
            #expect(found == 256)
        } else {
            let error = #expect(throws: DatabaseReaderError.self) {
                try file.deletedRanges(verifyChecksums: true).count
            }
            #expect(error?.reason == "deleted ranges of more than 268435456 bytes")
        }
    }
}
