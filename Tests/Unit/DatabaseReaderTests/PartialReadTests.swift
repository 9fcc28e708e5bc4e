import Testing

@testable import DatabaseReader

/// Tests the ways of reading less: the block cache, scans in parts, and tables that a compaction can keep.
@Suite struct PartialReadTests {
    private let store = HandMadeStore()

    private func add(_ names: [String], number: UInt64, level: UInt8 = 1) {
        store.add(HandMadeTable(names.map { HandMade.entry($0, number, "v") }), number: number, level: level)
    }

    @Test func `a block that a lookup has verified is not read again`() throws {
        add(["a", "b"], number: 7)
        let snapshot = try store.snapshot()
        #expect(try snapshot.get([0x61]) == [0x76])
        store.overwrite("000007.ldb", at: 3, with: [0])
        #expect(try snapshot.get([0x62]) == [0x76])
        #expect(throws: DatabaseReaderError.self) { try store.get("b") }
    }

    @Test func `the values that were used longest ago make room, and an oversized one is not kept`() {
        var cache = RecentlyUsed<Int, String>(mostEntries: 3, mostBytes: 100)
        cache.insert("one", for: 1, bytes: 40)
        cache.insert("two", for: 2, bytes: 40)
        _ = cache.value(for: 1)
        cache.insert("three", for: 3, bytes: 40)
        cache.insert("four", for: 4, bytes: 101)
        #expect((1...4).map { cache.value(for: $0) } == ["one", nil, "three", nil])
    }

    @Test func `the parts of a store have each key once, in order`() throws {
        add(["a", "c"], number: 7)
        add(["d", "f"], number: 8)
        add(["g"], number: 9)
        add(["b", "d", "z"], number: 10, level: 0)
        let snapshot = try store.snapshot()
        let parts = try KeyRange.all.split(at: snapshot.splitKeys(every: 1)).map {
            try keys(in: $0, of: snapshot)
        }
        #expect(parts == ["a", "bc", "df", "gz"])
    }

    @Test func `a range is split only at the keys inside it`() {
        let parts = KeyRange(start: [2], end: [6]).split(at: [[7], [4], [2], [4], [6], [1]])
        #expect(parts == [KeyRange(start: [2], end: [4]), KeyRange(start: [4], end: [6])])
    }

    @Test(arguments: ["a", "z"])
    func `a table with keys outside of its range is corrupt, also for a scan in parts`(key: String) throws {
        store.add(
            HandMadeTable([HandMade.entry(key, 1)]), level: 1, smallest: HandMade.key("m", 1),
            largest: HandMade.key("n", 1))
        let error = #expect(throws: DatabaseReaderError.self) {
            try keys(in: KeyRange(start: Array("m".utf8), end: Array("p".utf8)), of: store.snapshot())
        }
        #expect(error?.kind == .corruption)
    }

    private func keys(in range: KeyRange, of snapshot: DatabaseSnapshot) throws -> String {
        let cursor = snapshot.makeCursor(before: range.end)
        var keys = ""
        try cursor.seek(range.start)
        while cursor.isValid {
            keys += cursor.withKey(HandMade.text)
            try cursor.next()
        }
        return keys
    }
}
