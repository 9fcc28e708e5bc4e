import Testing

@testable import DatabaseReader

/// Hand-made batches, version edits and blocks with the faults that random corruption rarely produces.
@Suite struct RecordRuleTests {
    private static func batch(count: UInt8, _ operations: [UInt8]) -> [UInt8] {
        [5, 0, 0, 0, 0, 0, 0, 0, count, 0, 0, 0] + operations
    }

    private func replay(_ bytes: [UInt8]) throws -> MemTable {
        var replay = WriteBatchReplay(table: MemTable(), file: "log")
        try replay.apply(bytes.span, at: 0)
        return replay.table
    }

    private func version(_ edits: [[UInt8]]) throws -> StoreVersion {
        let directory = TemporaryDirectory()
        let bytes = ([[2, 1, 3, 2, 4, 0]] + edits).flatMap { LogFileTests.piece(1, $0) }
        directory.write(bytes, to: "MANIFEST-000001")
        let file = try #require(try OpenDirectory(path: directory.path).openIfPresent("MANIFEST-000001"))
        return try ManifestReader(file).read(upTo: bytes.count)
    }

    private static func key(_ byte: UInt8) -> [UInt8] { [9, byte, 1, 0, 0, 0, 0, 0, 0, 0] }

    @Test(arguments: [
        (Array(batch(count: 0, []).dropLast()), "shorter than its header"),
        (batch(count: 1, [0, 1, 7, 0, 1, 8]), "more operations than its header says"),
        (batch(count: 2, [0, 1, 7]), "with 1 operations, its header says 2"),
        (batch(count: 1, [0x09]), "two-phase transaction"), (batch(count: 1, [0x7f]), "unknown kind"),
        (batch(count: 1, [4]), "malformed column family"), (batch(count: 1, [0, 2, 7]), "malformed key"),
        (batch(count: 1, [1, 1, 7, 2, 8]), "malformed value"),
        ([0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0], "over 56 bits"),
    ])
    func `a malformed batch is refused with its reason`(bytes: [UInt8], reason: String) {
        #expect(
            #expect(throws: DatabaseReaderError.self) { try replay(bytes) }?.reason.contains(reason) == true)
    }

    @Test func `annotations and the keys of dropped column families are skipped`() throws {
        let operations: [[UInt8]] = [[0x0d], [5, 3, 1, 7, 1, 8], [3, 2, 9, 9], [5, 0, 1, 6, 1, 8]]
        let table = try replay(Self.batch(count: 2, operations.flatMap(\.self)))
        #expect(table.entries.map { $0.trailer >> 8 } == [6])
        #expect(table.lastSequence == 6)
        #expect(try replay(Self.batch(count: 0, [])).lastSequence == 0)
    }

    @Test(
        arguments: [
            (batch(count: 1, [5, 1, 1, 7, 1, 8, 0]), .complete(18)),
            (batch(count: 1, [0, 1, 7, 3]), .unknown),
            (batch(count: 1, [1, 1, 7, 9]), .cutOff(needs: 25, isLast: true)),
            (batch(count: 1, [1, 9]), .cutOff(needs: 23, isLast: false)),
            (batch(count: 2, [0, 1, 7]), .cutOff(needs: 16, isLast: false)),
            (batch(count: 1, [4]), .cutOff(needs: 14, isLast: false)),
        ] as [([UInt8], BatchExtent.End)])
    func `a batch's operations show where it ends`(bytes: [UInt8], end: BatchExtent.End) {
        let extent = BatchExtent(bytes.span)
        #expect(extent.end == end)
    }

    @Test func `a group of version edits applies only when it is complete`() throws {
        let (first, last): ([UInt8], [UInt8]) = ([0xac, 2, 1, 4, 7], [0xac, 2, 0, 2, 9])
        #expect(try version([first]).lastSequence == 0)
        let complete = try version([first, last, [3, 20]])
        #expect([complete.lastSequence, complete.logNumber, complete.nextFileNumber] == [7, 9, 20])
        let error = #expect(throws: DatabaseReaderError.self) { try version([first, [3, 20]]) }
        #expect(error?.reason == "group of version edits without an end")
    }

    @Test func `the previous log and the oldest log decide which logs are needed`() throws {
        let version = try version([[2, 5, 9, 3, 10, 7]])
        #expect((0...8).filter(version.needsLog) == [3, 7, 8])
    }

    @Test func `tables must be in the first directory, and in order`() throws {
        func table(_ number: UInt8, path: UInt8 = 0, from: UInt8, to: UInt8) -> [UInt8] {
            [[102, 1, number, path, 50], Self.key(from), Self.key(to), [1, 2]].flatMap(\.self)
        }
        func reason(_ edits: [UInt8]...) -> String? {
            #expect(throws: DatabaseReaderError.self) { try version(edits) }?.reason
        }
        let ordered = try version([table(7, from: 3, to: 4), table(8, from: 1, to: 2)])
        #expect(ordered.levels[1].map(\.number) == [8, 7])
        #expect(reason(table(7, path: 1, from: 1, to: 2))?.contains("db_paths") == true)
        #expect(reason(table(7, from: 2, to: 1)) == "table 7 ends before it begins")
        #expect(
            reason(table(7, from: 1, to: 2), table(8, from: 2, to: 3)) == "tables 7 and 8 of level 1 overlap")
        #expect(reason([5, 1, 7, 1, 2, 3, 4, 5, 6, 7]) == "version edit with a malformed internal key")
    }

    @Test(
        arguments: [
            ([1, 0, 0], "too short"), ([9, 0, 1, 0, 0, 0x80], "with 9 buckets"),
            ([1, 0, 0, 0x80], "restarts in"),
            ([1, 0, 0, 0, 0], "without restarts"), ([0, 0, 0, 0, 1, 0, 0, 0x10], "separated keys"),
        ] as [([UInt8], String)])
    func `a block's end must fit into the block`(bytes: [UInt8], reason: String) {
        let error = #expect(throws: BlockLayout.Malformed.self) {
            try BlockLayout(bytes.span)
        }
        #expect(error?.reason.contains(reason) == true)
    }

    @Test(arguments: [0, 1, 2, 3, 7, 64, 100])
    func `a log's entries are sorted by key, and equal keys keep their order`(count: Int) throws {
        let keys = (0..<count).map { [UInt8($0 * 37 % 11)] }
        let table = MemTable()
        for key in keys { try table.add(key: key.span, value: key.span, trailer: 1, for: "log") }
        table.sort()
        let expected = keys.indices.sorted { (keys[$0][0], $0) < (keys[$1][0], $1) }
        #expect(table.entries.map { $0.offset / 2 } == expected)
    }

    @Test func `numbers may end with their buffer, and not beyond it`() {
        let bytes: [UInt8] = [1, 0, 0, 0, 0, 0, 0, 0]
        let long = [8, 7].map { count in
            var reader = ByteReader(bytes.span.extracting(first: count))
            return reader.fixed64()
        }
        let short = [4, 3].map { count in
            var reader = ByteReader(bytes.span.extracting(first: count))
            return reader.fixed32()
        }
        #expect(long == [1, nil])
        #expect(short == [1, nil])
    }

    @Test(arguments: [2, 3] as [Int32])
    func `blocks without a stored size are read, however well they are compressed`(compression: Int32) throws
    {
        let directory = TemporaryDirectory()
        var form = RocksDBForm()
        (form.compression, form.format, form.checksum) = (compression, 1, 1)
        let database = try TestRocksDB(directory.path, form)
        try database.put([1], [UInt8](repeating: 7, count: 200_000))
        try database.flush()
        #expect(try DatabaseSnapshot(path: directory.path).entries() == database.entries())
    }
}
