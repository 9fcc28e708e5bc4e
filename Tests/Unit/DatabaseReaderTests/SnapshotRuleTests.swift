import Glibc
import Testing

@testable import DatabaseReader

/// Which entries a snapshot shows, and which sets of files it refuses.
@Suite struct SnapshotRuleTests {
    private let store = HandMadeStore(lastSequence: 50)

    private func writeLog(_ number: Int, _ bytes: [UInt8]) {
        store.directory.write(bytes, to: "00000\(number).log")
    }

    private func addTable(_ entries: Entry..., number: UInt64 = 7, level: UInt8 = 0) {
        store.add(HandMadeTable(entries), number: number, level: level)
    }

    @Test func `entries newer than the last sequence number are hidden`() throws {
        addTable(HandMade.entry("a", 51, "new"), HandMade.entry("a", 50, "old"), HandMade.entry("b", 52))
        #expect(try store.contents() == ["a=old"])
        #expect(try store.get("a") == "old")
    }

    @Test func `keys out of order are corruption`() {
        addTable(HandMade.entry("a", 1), HandMade.entry("c", 2), HandMade.entry("b", 3))
        let error = store.failure()
        #expect(error?.reason == "keys out of order")
        #expect(error?.file.hasSuffix("/000007.ldb") == true)
    }

    @Test func `a cursor can return to the first key`() throws {
        writeLog(5, HandMade.record(51, "a") + HandMade.record(52, "b"))
        let cursor = try store.snapshot().makeCursor()
        try cursor.seekToFirst()
        try cursor.next()
        #expect(cursor.withKey(HandMade.text) == "b")
        try cursor.seekToFirst()
        #expect(cursor.withKey(HandMade.text) == "a")
    }

    @Test func `a merge stays invalid after its last entry, and after a failed seek`() throws {
        addTable(HandMade.entry("a", 1))
        let tables = try store.snapshot().tables[0]
        var merged = MergingCursor([TableRunCursor(tables, cache: TableCache(verifyChecksums: true))])
        try merged.seekToFirst()
        try merged.next()
        try merged.next()
        #expect(!merged.top.entry.isValid)

        try merged.seekToFirst()
        #expect(merged.top.entry.isValid)
        store.overwrite("000007.ldb", at: 3, with: [0])
        #expect(throws: DatabaseReaderError.self) { try merged.seekToFirst() }
        #expect(!merged.top.entry.isValid)
    }

    @Test func `the newest entry in level 0 wins, whichever table has it`() throws {
        addTable(HandMade.entry("a", 9, "new"), HandMade.entry("b", 2, "old"), number: 7)
        addTable(HandMade.entry("a", 3, "old"), HandMade.entry("b", 8, "new"), number: 8)
        #expect(try store.get("a") == "new")
        #expect(try store.get("b") == "new")
    }

    @Test func `a lookup does not read a table whose keys begin later`() throws {
        addTable(HandMade.entry("m", 9), number: 7)
        addTable(HandMade.entry("a", 3, "x"), number: 8, level: 1)
        store.overwrite("000007.ldb", at: 3, with: [0])
        #expect(try store.get("a") == "x")
        #expect(throws: DatabaseReaderError.self) { try store.get("m") }
    }

    @Test func `a table that lies within a range counts with its full size`() throws {
        addTable(HandMade.entry("b", 1), HandMade.entry("c", 2))
        let size = try store.snapshot().approximateSize(from: Array("a".utf8), to: Array("d".utf8))
        #expect(size == UInt64(store.directory.read("000007.ldb").count))
    }

    @Test(arguments: [false, true])
    func `a range deletion reaches only as far as the keys of its table`(endsWithRange: Bool) throws {
        store.add(HandMadeTable(["a", "b", "c", "d", "e"].map { HandMade.entry($0, 1, "x") }), level: 2)
        var table = HandMadeTable([HandMade.entry("c", 30, "y")])
        table.setDeletedRanges([("a", "z", 20)])
        let largest =
            endsWithRange
            ? HandMade.key("d", maximumSequence, kind: EntryKind.rangeDeletion) : HandMade.key("d", 20)
        store.add(
            table, number: 8, level: 1, smallest: HandMade.key("b", 20), largest: largest, largestSequence: 30
        )
        #expect(
            try store.contents() == (endsWithRange ? ["a=x", "c=y", "d=x", "e=x"] : ["a=x", "c=y", "e=x"]))
        #expect(try ["a", "b", "c"].map(store.get) == ["x", nil, "y"])
    }

    @Test func `a range deletion in a log hides older keys in tables`() throws {
        addTable(HandMade.entry("a", 1, "x"), HandMade.entry("b", 2, "y"))
        let batch = HandMade.join(HandMade.fixed64(51), HandMade.fixed32(1), [0x0f, 1, 0x61, 1, 0x62])
        writeLog(5, LogFileTests.piece(1, batch))
        #expect(try store.contents() == ["b=y"])
    }

    @Test func `a deleted range is not split by an older range within it`() {
        let ranges = DeletedRanges([
            DeletedRange(start: [1], end: [9], sequence: 5), DeletedRange(start: [3], end: [4], sequence: 2),
        ])
        #expect(ranges.pieces.map { $0.start + $0.end } == [[1, 9]])
    }

    @Test func `a log that the MANIFEST no longer needs is not read`() throws {
        writeLog(4, HandMade.record(50, "old"))
        writeLog(5, HandMade.record(51, "new"))
        #expect(try store.contents() == ["new=v"])
        #expect(try store.snapshot().logs.map(\.name) == ["000005.log"])
    }

    @Test func `the oldest log must continue where the tables end`() {
        writeLog(5, HandMade.record(54))
        #expect(store.failure()?.reason == "3 changes are missing before the oldest write-ahead log")
    }

    @Test func `an unlisted table with the changes before the oldest log is named`() {
        store.directory.write(HandMadeTable([HandMade.entry("a", 51)]).bytes, to: "000009.ldb")
        writeLog(5, HandMade.record(52))
        #expect(store.failure()?.reason.hasPrefix("does not know 000009.ldb") == true)
    }

    @Test func `an empty log does not hide a gap between its neighbours`() {
        writeLog(5, HandMade.record(51))
        writeLog(6, [])
        writeLog(7, HandMade.record(54))
        let error = store.failure()
        #expect(error?.file.hasSuffix("/000005.log") == true)
        #expect(
            error?.reason.hasSuffix("000007.log continues with later changes: 2 between them are missing")
                == true)
    }

    @Test func `only a last record that ends in zeros is reported as zero-filled`() throws {
        let torn = HandMade.record(51) + HandMade.record(52, "k", HandMade.filler(1000)).prefix(512 - 24)
        writeLog(5, torn)
        #expect(try store.snapshot().zeroFilledTails.isEmpty)
        writeLog(5, torn + HandMade.filler(1024, 0))
        #expect(try store.snapshot().zeroFilledTails == ["000005.log": 24])
    }

    @Test func `logs of more than 4 GiB in total are refused`() throws {
        writeLog(5, [])
        writeLog(6, HandMade.record(51))
        // The file is sparse, and is refused before it is read.
        try #require(truncate("\(store.directory.path)/000005.log", 4 << 30 - 23) == 0)
        let error = store.failure()
        #expect(error?.kind == .unsupported)
        #expect(error?.reason == "logs of more than 4294967296 bytes")
    }

    @Test func `one field of RocksDB in the MANIFEST identifies the engine`() throws {
        #expect(try store.snapshot().engine == .levelDB)
        store.append(edit: [10, 5])
        store.append(edit: [2, 5])
        #expect(try store.snapshot().engine == .rocksDB)
    }

    @Test func `wal_dir matters only in a RocksDB store without logs`() throws {
        store.directory.write(Array("[DBOptions]\n  wal_dir=/fast/logs\n".utf8), to: "OPTIONS-000003")
        #expect(try store.contents().isEmpty)
        store.directory.write([], to: "IDENTITY")
        #expect(store.failure()?.reason.contains("wal_dir=/fast/logs") == true)
        writeLog(5, HandMade.record(51))
        #expect(try store.contents() == ["k=v"])
    }

    @Test(arguments: [
        (1024, "does not end with a newline"), (1025, "1025 bytes long"), (4096, "4096 bytes long"),
        (4097, "RocksDB encrypts, which is not supported"),
        (5120, "RocksDB encrypts, which is not supported"),
        (5121, "5121 bytes long"),
    ])
    func `the size of CURRENT distinguishes an encrypted store from a corrupt one`(size: Int, reason: String)
    {
        store.directory.write(HandMade.filler(size), to: "CURRENT")
        #expect(store.failure()?.reason.hasSuffix(reason) == true)
    }

    @Test func `a snapshot outlives its tables only if it may hold them open`() throws {
        addTable(HandMade.entry("a", 1, "x"))
        let held = try DatabaseSnapshot(path: store.directory.path, verifyChecksums: true, maximumTables: 1)
        let onDemand = try DatabaseSnapshot(
            path: store.directory.path, verifyChecksums: true, maximumTables: 0)
        store.directory.remove("000007.ldb")
        #expect(try held.get([0x61]) == [0x78])
        let error = #expect(throws: DatabaseReaderError.self) { try onDemand.get([0x61]) }
        #expect(error?.kind == .missingFile)
    }

    @Test func `a cursor passes over empty blocks, and into a table of another format`() throws {
        store.add(HandMadeTable([], [HandMade.entry("a", 1, "x")]), level: 1, largest: HandMade.key("c", 1))
        var next = HandMadeTable([HandMade.entry("d", 2, "y")])
        next.format = 5
        next.checksum = BlockChecksum(kind: .xxh3, context: 0)
        store.add(next, number: 8, level: 1)
        #expect(try store.contents() == ["a=x", "d=y"])
        #expect(try store.snapshot().entries(from: Array("b".utf8)).map { HandMade.text($0.key) } == ["d"])
    }

    @Test func `the deleted ranges of a snapshot are read once`() throws {
        var table = HandMadeTable([HandMade.entry("a", 1, "x"), HandMade.entry("b", 2, "y")])
        table.setDeletedRanges([("a", "b", 9)])
        let name = store.add(table, largestSequence: 9)
        let snapshot = try store.snapshot()
        #expect(try snapshot.get([0x62]) == [0x79])
        store.overwrite(name, at: HandMade.stored(HandMade.block(table.blocks[0])).count, with: [0x55])
        #expect(try snapshot.get([0x61]) == nil)
        #expect(store.failure()?.kind == .corruption)
    }
}
