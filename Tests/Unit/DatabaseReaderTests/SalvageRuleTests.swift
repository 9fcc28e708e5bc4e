import Testing

@testable import DatabaseReader

/// Where a salvage resumes after corruption, and which losses it reports.
@Suite struct SalvageRuleTests {
    private let store = HandMadeStore(lastSequence: 50)

    private static let compression = LogFileTests.piece(9, [7, 0, 0, 0])

    /// The header of a full record with a wrong checksum.
    private func corruptHeader(length: UInt8) -> [UInt8] { [9, 9, 9, 9, length, 0, 1] }

    private func parts(_ pieces: [UInt8]..., number: UInt64? = 7) throws -> [String] {
        try LogSalvageTests.describeParts(pieces, number: number)
    }

    @Test func `a few zeros between two records are not padding`() throws {
        let record = LogFileTests.piece(1, [1])
        let found = try parts(record, HandMade.filler(7, 0), record, number: nil)
        #expect(found == ["1 bytes at 0", "unwritten 8..<15", "1 bytes at 15"])
    }

    @Test func `an empty last record with a corrupt type is recovered`() throws {
        #expect(
            try parts(HandMade.replacing(LogFileTests.piece(1, []), at: 6, with: [0x55])) == ["0 bytes at 0"])
    }

    @Test func `the search for the next record skips the readable operations of a corrupt batch`() throws {
        let batch = HandMade.replacing(HandMade.batch(2, "k", HandMade.record(2)), at: 8, with: [2])
        let found = try parts(
            HandMade.record(1), corruptHeader(length: 200), batch, [0x7f], HandMade.record(4))
        #expect(found == ["17 bytes at 0", "corrupt 24..<72", "17 bytes at 72"])
    }

    @Test func `a record within the value of a corrupt last batch is not read`() throws {
        let batch = HandMade.batch(2, "k", HandMade.record(2))
        let found = try parts(HandMade.record(1), corruptHeader(length: 3), batch)
        #expect(found == ["17 bytes at 0", "corrupt 24..<71"])
    }

    @Test func `the records of a compressed log are salvaged by their lengths`() throws {
        let record = LogFileTests.piece(1, HandMade.frame([1, 2, 3]))
        let payload = HandMade.batch(1) + record
        let found = try parts(Self.compression, corruptHeader(length: UInt8(payload.count)), payload, record)
        #expect(found == ["corrupt 11..<54", "3 bytes at 54"])
    }

    @Test func `a truncated record of a MANIFEST or a compressed log is not checked as a batch`() throws {
        let record = corruptHeader(length: 99) + HandMade.batch(1)
        #expect(try parts(record) == ["corrupt 0..<24"])
        #expect(try parts(record, number: nil) == ["unwritten 0..<24"])
        #expect(try parts(Self.compression, record) == ["unwritten 11..<35"])
    }

    @Test func `no name is recovered from within another name`() {
        // The name's zero and space look like the deletion of a key of 32 bytes.
        let name = Array("ab\0 cd".utf8)
        let bytes = HandMade.join([0], HandMade.prefixed(name), [0], HandMade.filler(40))
        let keys = LostNames.keys(in: bytes.span)
        #expect(keys == [name])
    }

    @Test func `unreadable range deletions are a loss`() throws {
        var table = HandMadeTable([HandMade.entry("a", 1, "x")])
        table.metaBlocks = [("rocksdb.range_del", [1, 2, 3])]
        store.add(table)
        let (result, contents) = try store.salvage()
        #expect(contents == ["a=x"])
        #expect(result.lost.map(\.reason) == ["has unreadable range deletions"])
        #expect(result.hasLostTables)
    }

    @Test func `a jump in the sequence numbers of an intact log is no loss`() throws {
        store.directory.write(HandMade.record(51, "a") + HandMade.record(60, "b"), to: "000005.log")
        let (result, contents) = try store.salvage()
        #expect(contents == ["a=v", "b=v"])
        #expect(result.lost.isEmpty)
        #expect(!result.mayBeOld(sequence: 51))
    }

    @Test func `a table's cursor can return to the first entry`() throws {
        store.add(HandMadeTable([HandMade.entry("a", 1), HandMade.entry("b", 2)], [HandMade.entry("c", 3)]))
        let table = try SalvagedTable(
            store.snapshot().tables[0][0], in: OpenDirectory(path: store.directory.path))
        var cursor = InternalCursor(SalvagedTableCursor(table) { Issue.record("\($0)") })
        try cursor.seekToFirst()
        try cursor.next()
        #expect(HandMade.text(Array(copying: cursor.entry.userKey)) == "b")
        try cursor.seekToFirst()
        #expect(HandMade.text(Array(copying: cursor.entry.userKey)) == "a")
    }

    @Test func `a key is located in the live file with its newest write`() throws {
        store.directory.write(HandMade.record(40, "obsolete"), to: "000004.log")
        store.directory.write(HandMade.record(51, "a"), to: "000005.log")
        store.add(HandMadeTable([HandMade.entry("a", 1), HandMade.entry("b", 0, kind: EntryKind.deletion)]))
        let locations = try EntryLocations(path: store.directory.path).locations
        #expect(locations.mapValues(\.file) == [[0x61]: "000005.log", [0x62]: "000007.ldb"])
    }
}
