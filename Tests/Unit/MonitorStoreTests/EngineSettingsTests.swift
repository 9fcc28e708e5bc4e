import CephCommon
import CephEncoding
import NIOCore
import SystemSupport
import TestSupport
import Testing

@testable import MonitorStore

/// The effects of options and of single operations on an open store.
@Suite struct EngineSettingsTests {
    private let scratch: TemporaryDirectory
    private var path: String { "\(scratch.path)/store.db" }

    init() throws { scratch = try TemporaryDirectory() }

    private func open(_ engine: StoreEngine = .leveldb, _ change: (inout LevelDBOptions) -> Void = { _ in })
        throws -> any DatabaseStore
    {
        var options = StoreOptions()
        options.createIfMissing = true
        options.leveldb.compression = false
        change(&options.leveldb)
        return try engine.open(path, options: options)
    }

    private func put(_ key: String, size: Int, in store: any KeyValueStore, sync: Bool = false) throws {
        var batch = WriteBatch()
        batch.put(StoreKey("p", key), ByteBuffer(repeating: 1, count: size))
        try store.write(batch, sync: sync)
    }

    private func newestLog() throws -> String {
        "\(path)/\(try #require(try FileSystem.names(in: path).filter { $0.hasSuffix(".log") }.max()))"
    }

    @Test(
        arguments: [("2147483647", 2_147_483_647), ("2047M", 2047 << 20), ("2147483648", nil), ("2G", nil)]
            as [(String, Int?)])
    func `a size must fit into 31 bits`(text: String, size: Int?) {
        #expect(Int(cephOption: text) == size)
    }

    @Test(arguments: [(64 << 10, true), (1 << 20, false), (0, false)])
    func `LevelDB starts a new log when its write buffer is full, and zero means its default size`(
        size: Int, isFull: Bool
    ) throws {
        let store = try open { $0.writeBufferSize = size }
        let first = try newestLog()
        try put("a", size: 200_000, in: store)
        try put("b", size: 1, in: store)
        #expect(try (newestLog() != first) == isFull)
    }

    @Test func `larger blocks make a LevelDB table smaller, and zero means 4 KiB`() throws {
        func tableSize(blockSize: Int) throws -> UInt64 {
            DatabaseDirectory.remove(path)
            let store = try open { $0.blockSize = blockSize }
            for number in 100..<200 { try put("\(number)", size: 500, in: store) }
            try store.compactAll()
            return DatabaseDirectory.size(of: path, suffix: ".ldb")
        }
        let usual = try tableSize(blockSize: 4096)
        #expect(try tableSize(blockSize: 0) == usual)
        #expect(try tableSize(blockSize: 32768) < usual)
    }

    @Test(arguments: [(1, false), (16 << 20, true), (0, true)])
    func `LevelDB keeps the blocks that fit into its cache, and zero means its default size`(
        size: Int, fits: Bool
    ) throws {
        let keys = (100..<300).map(String.init)
        do {
            let builder = try StoreBuilder(path: path)
            for key in keys { try builder.put("p\0\(key)", [UInt8](repeating: 1, count: 5000)) }
            try builder.finish()
        }
        let store = try open { $0.cacheSize = size }
        for key in keys { _ = try store.value(of: StoreKey("p", key)) }
        let used = try #require(store.property("leveldb.approximate-memory-usage").flatMap { Int($0) })
        #expect((used > 500_000) == fits)
    }

    @Test func `a hole in LevelDB's log is accepted only if paranoid checks are off`() throws {
        do {
            let store = try open()
            for number in 100..<200 { try put("\(number)", size: 1000, in: store) }
        }
        let log = try newestLog()
        var bytes = try FileSystem.contents(of: log)
        // The hole begins at a record's header, where LevelDB takes zeros for preallocated space.
        let recordSize = 7 + Int(bytes[4]) + Int(bytes[5]) << 8
        bytes.replaceSubrange(recordSize..<65536, with: repeatElement(0, count: 65536 - recordSize))
        try FileSystem.write(bytes, to: log, mode: 0o600)
        let error = #expect(throws: StoreError.self) { try open() }
        #expect(error?.kind == .corruption)
        #expect(try FileSystem.contents(of: log) == bytes)
        let keys = try open { $0.paranoid = false }.keys(of: "p")
        #expect(keys.first == "100")
        #expect(keys.last == "199")
    }

    @Test(arguments: StoreEngine.allCases)
    func `a write counts as synced only if it is, and a compaction ends with a synced write`(
        engine: StoreEngine
    ) throws {
        let store = try open(engine)
        for sync in [false, true, false] { try put("a", size: 1, in: store, sync: sync) }
        #expect(store.counters.writes.times == 2)
        #expect(store.counters.syncedWrites.times == 1)
        try store.compactAll()
        #expect(store.counters.syncedWrites.times == 2)
    }

    @Test func `a transaction frees erased values, once no cursor can see them`() throws {
        let store = try open()
        try put("a", size: 200_000, in: store)
        #expect(try store.keys(of: "p") == ["a"])
        try store.compactAll()
        #expect(DatabaseDirectory.size(of: path) > 200_000)
        var transaction = StoreTransaction()
        transaction.erase("p", "a")
        transaction.compact("p")
        try store.apply(transaction)
        #expect(DatabaseDirectory.size(of: path) < 100_000)
    }

    @Test(arguments: [(StoreEngine.leveldb, StoreEngine.rocksdb), (.rocksdb, .leveldb)])
    func `an engine refuses the other engine's database, and names the right backend`(
        actual: StoreEngine, other: StoreEngine
    ) throws {
        try StoreSamples.build("old", at: path, engine: actual)
        let error = #expect(throws: StoreError.self) { try open(other) }
        #expect(error?.kind == .unsupported)
        #expect(error?.description.hasSuffix("must contain \(actual.rawValue)") == true)
    }

    @Test func `a closed LevelDB database is compacted without opening it`() throws {
        try put("a", size: 10, in: open())
        _ = try LevelDBStore.rewrite(path: path, options: LevelDBOptions(), onlyIfSmaller: false)
        #expect(try FileSystem.names(in: path).filter { $0.hasSuffix(".log") } == [])
        #expect(try SnapshotStore(path: path).keys(of: "p") == ["a"])
    }

    @Test func `a deleted log is reported as a loss of synced writes`() throws {
        try put("a", size: 10, in: open(), sync: true)
        let note = try #require(StoreGeneration(ofDatabase: path)).note(1)
        let file = "\(scratch.path)/\(SyncedWrites.fileName)"
        try FileSystem.write(CheckedFile.sealed(note).readableBytesView, to: file, mode: 0o600)
        try FileSystem.remove(newestLog())
        let synced = try #require(SyncedWrites(in: scratch.path, database: path))
        #expect(try synced.loss(in: SnapshotStore(path: path).snapshot) == "the write-ahead log is missing")
    }

    @Test func `a salvage of an empty database finds no key and no loss`() throws {
        _ = try open()
        let store = try SalvagedStore(path: path)
        let cursor = store.makeCursor()
        try cursor.seekToFirst()
        #expect(!cursor.isValid)
        #expect(store.lostKeys == [])
    }

    @Test func `a scan ends at the key for which its body returns false`() throws {
        let store = MemoryStore()
        for number in 100..<200 { try put("\(number)", size: 1, in: store) }
        var count = 0
        try store.forEach { _, key, _ in
            count += 1
            return !key.elementsEqual("179".utf8)
        }
        #expect(count == 80)
    }

    @Test func `a transaction of version 1 has no counters, so its keys are counted`() throws {
        var first = StoreTransaction()
        first.erase("p", "a")
        var transaction = first
        transaction.append(first)
        let current = transaction.encoded()
        // The operations lie between the envelope and the two counters.
        let operations = current.readableBytesView.dropFirst(6).dropLast(16)
        var old = ByteBuffer(bytes: [1, 1])
        old.writeInteger(UInt32(operations.count), endianness: .little)
        old.writeBytes(operations)
        let decoded = try StoreTransaction.decode(from: old)
        #expect(decoded.operations == first.operations + first.operations)
        #expect(decoded.keyCount == 2)
        #expect(decoded.byteCount == 0)
        #expect(try StoreTransaction.decode(from: current).byteCount == 2 * first.byteCount)
    }
}
