import CephCommon
import CephEncoding
import DatabaseReader
import Foundation
import NIOCore
import SystemSupport
import TestSupport
import Testing

@testable import MonitorStore

@Suite struct EngineBehaviorTests {
    private let scratch: TemporaryDirectory
    private var path: String { "\(scratch.path)/store.db" }

    init() throws { scratch = try TemporaryDirectory() }

    private func open(_ engine: StoreEngine, _ settings: [String: String] = [:]) throws -> any DatabaseStore {
        var options = StoreOptions()
        options.createIfMissing = true
        for (name, value) in settings {
            let isTaken = options.set(name, to: value)
            try #require(isTaken, "\(name)")
        }
        return try engine.open(path, options: options)
    }

    private func fill(_ store: any DatabaseStore) throws {
        var transaction = StoreTransaction()
        for number in 100..<200 { transaction.put("p", "\(number)", ByteBuffer(repeating: 1, count: 1000)) }
        try store.apply(transaction)
        try store.compactAll()
    }

    private func file(_ part: String) throws -> URL {
        URL(
            fileURLWithPath:
                "\(path)/\(try #require(try FileSystem.names(in: path).sorted().last { $0.contains(part) }))")
    }

    @Test(arguments: StoreEngine.allCases)
    func `every move of a cursor onto a corrupt block is an error`(engine: StoreEngine) throws {
        let settings = ["leveldb_compression": "false", "leveldb_block_size": "4096"]
        try fill(try open(engine, settings))
        let table = try file(engine == .leveldb ? ".ldb" : ".sst")
        var bytes = try Data(contentsOf: table)
        for offset in [500, 50_500] { bytes[offset] ^= 2 }
        try bytes.write(to: table)
        let store = try open(engine, settings)
        #expect(throws: StoreError.self) { try store.makeCursor().seekToFirst() }
        #expect(throws: StoreError.self) { try store.makeCursor().seek(StoreKey("p", "100").combined) }
        let cursor = try store.makeCursor()
        try cursor.seek(StoreKey("p", "130").combined)
        #expect(throws: StoreError.self) { while cursor.isValid { try cursor.next() } }
    }

    @Test(arguments: StoreEngine.allCases)
    func `a transaction's compactions run, and each kind of operation has its counter`(engine: StoreEngine)
        throws
    {
        let store = try open(engine)
        var transaction = StoreTransaction()
        transaction.compact("p")
        transaction.compact("q", from: "a", to: "b")
        #expect(transaction.compactions.map(\.to) == [[0x70, 1], [0x71, 0, 0x62]])
        try store.apply(transaction, sync: false)
        try store.compactAll()
        #expect([store.counters.rangeCompactions.value, store.counters.compactions.value] == [2, 1])
    }

    @Test func `RocksDB runs with the options that were set`() throws {
        func recorded(_ settings: [String: String]) throws -> String {
            _ = try open(.rocksdb, settings)
            return try String(contentsOf: file("OPTIONS-"), encoding: .utf8)
        }
        let usual = try recorded([:])
        let changed = try recorded([
            "rocksdb_block_size": "16K", "rocksdb_cache_size": "0", "rocksdb_bloom_bits_per_key": "0",
            "rocksdb_cf_compact_on_deletion": "false",
        ])
        for text in [" block_size=16384", "no_block_cache=true", "filter_policy=nullptr"] {
            #expect(changed.contains(text) && !usual.contains(text), "\(text)")
        }
        #expect(usual.contains("CompactOnDeletion"))
        #expect(!changed.contains("CompactOnDeletion"))
    }

    @Test(arguments: ["0", "10"]) func `LevelDB's tables have Bloom filters only if asked`(bits: String)
        throws
    {
        try fill(try open(.leveldb, ["leveldb_bloom_size": bits, "leveldb_compression": "false"]))
        #expect(
            try (Data(contentsOf: file(".ldb")).range(of: Data("BloomFilter".utf8)) != nil) == (bits != "0"))
    }

    @Test(arguments: StoreEngine.allCases)
    func `a builder's keys are all in tables, and it takes none after its end`(engine: StoreEngine) throws {
        let builder = try engine.build(path)
        for number in 100..<130 { try builder.put("p\0\(number)", [UInt8](repeating: 1, count: 50_000)) }
        try builder.finish()
        #expect(throws: StoreError.self) { try builder.put("q\0late", []) }
        #expect(throws: StoreError.self) { try builder.finish() }
        let snapshot = try SnapshotStore(path: path).snapshot
        #expect(snapshot.lastSequence == (engine == .leveldb ? 30 : 0))
        #expect(snapshot.lastLoggedSequence == nil)
        #expect(snapshot.levels[0].isEmpty)
    }

    @Test func `a builder creates only the last directory of its path`() {
        #expect(throws: StoreError.self) { try StoreBuilder(path: "\(path)/inner") }
        #expect(!FileSystem.exists(path))
    }

    @Test func `a batch counts the bytes of its keys and values`() {
        var batch = WriteBatch()
        batch.put([1, 2], ByteBuffer(repeating: 0, count: 10))
        batch.erase([1, 2, 3])
        #expect(batch.size == 15)
    }

    @Test func `a cursor in memory lends values of any size`() throws {
        let store = MemoryStore()
        var transaction = StoreTransaction()
        for size in [1, 1000, 2, 5000] {
            transaction.put("p", "\(size)", ByteBuffer(repeating: 1, count: size))
        }
        try store.apply(transaction)
        var sums: [Int] = []
        try store.forEach { _, _, value in
            sums.append(value.reduce(0) { $0 + Int($1) })
            return true
        }
        #expect(sums == [1, 1000, 2, 5000])
    }

    @Test func `joined transactions keep all operations and add their counts`() {
        var first = StoreTransaction()
        var second = StoreTransaction()
        first.erase("p", "a")
        second.erase("p", "b")
        let bytes = first.byteCount
        first.append(second)
        #expect(first.operations == [.erase(StoreKey("p", "a")), .erase(StoreKey("p", "b"))])
        #expect(first.keyCount == 2)
        #expect(first.byteCount == 2 * bytes)
    }

    @Test func `only an engine's own names count as its files`() {
        let names = [
            "000005.sst", "notes.log", "5.txt", "LOG.old.1", "OPTIONS-7.dbtmp", "IDENTITY", "CURRENT",
        ]
        #expect(
            names.filter(DatabaseDirectory.isData) == [
                "000005.sst", "LOG.old.1", "OPTIONS-7.dbtmp", "IDENTITY",
            ])
    }

    @Test func `a data directory is not created among other files, or over a link that leads nowhere`() throws
    {
        try FileSystem.makeSymlink(path, to: "\(scratch.path)/unmounted")
        let used = #expect(throws: StoreError.self) { try MonitorDirectory.create(path: scratch.path) }
        #expect(used?.description.contains("is not empty (store.db)") == true)
        let dangling = #expect(throws: StoreError.self) { try MonitorDirectory(path: scratch.path) }
        #expect(dangling?.description.contains("mount that directory") == true)
        try FileSystem.makeDirectory("\(scratch.path)/unmounted", mode: 0o700)
        try MonitorDirectory.refuseDanglingLink(in: scratch.path)
    }

    @Test func `a copy is private until it gets its original's mode`() throws {
        try FileSystem.makeDirectory(path, mode: 0o750)
        try FileSystem.write([1, 2], to: "\(scratch.path)/file", mode: 0o640)
        try DatabaseDirectory.copy("file", from: scratch.path, to: path)
        #expect(try FileStatus(of: "\(path)/file").mode & 0o777 == 0o600)
        try StoreAccess.copy(from: "\(scratch.path)/file", to: "\(path)/file")
        #expect(try FileStatus(of: "\(path)/file").mode == FileStatus(of: "\(scratch.path)/file").mode)
        #expect(try FileSystem.contents(of: "\(path)/file", limit: 9) == [1, 2])
    }

    @Test(arguments: StoreEngine.allCases)
    func `a record of synced writes holds until the database is opened again`(engine: StoreEngine) throws {
        func loss(after sequence: UInt64) throws -> String? {
            let note = try #require(StoreGeneration(ofDatabase: path)).note(sequence)
            try Data(CheckedFile.sealed(note).readableBytesView).write(
                to: URL(fileURLWithPath: "\(scratch.path)/store_synced"))
            return try #require(SyncedWrites(in: scratch.path, database: path)).loss(
                in: SnapshotStore(path: path).snapshot)
        }
        var transaction = StoreTransaction()
        transaction.erase("p", "a")
        try open(engine).apply(transaction)
        #expect(try loss(after: 1) == nil)
        #expect(try loss(after: 3) == "2 synced changes are missing from the end of the write-ahead log")
        _ = try open(engine)
        #expect(SyncedWrites(in: scratch.path, database: path) == nil)
    }
}
