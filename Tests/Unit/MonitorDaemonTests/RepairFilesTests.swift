import CephCluster
import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

@testable import MonitorDaemon

@Suite struct RepairFilesTests {
    private let directory: TemporaryDirectory
    private var files: RepairFiles { RepairFiles(directory: directory.path) }

    init() throws { directory = try TemporaryDirectory() }

    private func makeStore(at path: String, engine: StoreEngine = .leveldb, keys: [StoreKey]) throws {
        var options = StoreOptions()
        options.createIfMissing = true
        var transaction = StoreTransaction()
        for key in keys { transaction.put(key.prefix, key.key, version: 1) }
        try engine.open(path, options: options).apply(transaction)
    }

    @Test(arguments: [true, false])
    func `after a crash between the two renames, only a complete copy becomes the store`(isComplete: Bool)
        throws
    {
        let marks = isComplete ? [] : [StoreKey("mon_sync", "in_sync")]
        try makeStore(at: files.incoming, keys: [StoreKey("paxos", "last_committed")] + marks)
        try files.finishReplacement()
        #expect(FileManager.default.fileExists(atPath: files.database) == isComplete)
        #expect(FileManager.default.fileExists(atPath: files.incoming) != isComplete)
    }

    @Test(arguments: StoreEngine.allCases, ["", "rocksd", "leweldb\n", "\0\0\0\0"])
    func `a corrupt kv_backend is restored from the database's files`(engine: StoreEngine, contents: String)
        throws
    {
        try makeStore(at: files.database, engine: engine, keys: [StoreKey("paxos", "last_committed")])
        let path = "\(directory.path)/kv_backend"
        try contents.write(toFile: path, atomically: false, encoding: .utf8)
        try files.restoreBackendFile()
        #expect(try String(contentsOfFile: path, encoding: .utf8) == "\(engine.rawValue)\n")
    }

    @Test func `only a version after the last committed and the pending one is known to be absent`() throws {
        let store = MemoryStore()
        var counters = StoreTransaction()
        counters.put(.lastCommitted("paxos"), version: 800)
        counters.put(.pendingVersion, version: 801)
        counters.put(.lastCommitted("osdmap"), version: 9)
        counters.put(.lastCommitted("mon_config_key"), version: 9)
        try store.apply(counters)
        let keys = [
            ("paxos", "801"), ("paxos", "802"), ("osdmap", "9"), ("osdmap", "full_10"),
            ("mon_config_key", "10"),
            ("auth", "1"),
        ]
        let absent = try keys.map(StoreKey.init).filter(store.hasNeverWritten)
        #expect(absent == [StoreKey("paxos", "802"), StoreKey("osdmap", "full_10")])
    }

    @Test func `a future version is absent although it would sort into a corrupt block`() throws {
        var options = StoreOptions()
        options.createIfMissing = true
        var transaction = StoreTransaction()
        let values = (0..<9).map { _ in Data((0..<70_000).map { _ in UInt8.random(in: 0...255) }) }
        for (index, value) in values.enumerated() {
            transaction.put("paxos", "8\(index)", .init(bytes: value))
        }
        transaction.put(.lastCommitted("paxos"), version: 800)
        do {
            let database = try StoreEngine.leveldb.open(files.database, options: options)
            try database.apply(transaction)
            try database.compact(from: nil, to: nil)
        }
        let names = try FileManager.default.contentsOfDirectory(atPath: files.database)
        let table = URL(filePath: "\(files.database)/\(try #require(names.first { $0.hasSuffix(".ldb") }))")
        var bytes = try Data(contentsOf: table)
        bytes[try #require(bytes.range(of: values[1][100..<120])).lowerBound] ^= 1
        try bytes.write(to: table)
        let database = try StoreEngine.leveldb.open(files.database, options: options)
        #expect(throws: StoreError.self) { try database.value(of: StoreKey("paxos", "801")) }
        let store = GuardedStore(database, witness: nil)
        #expect(try store.value(of: StoreKey("paxos", "801")) == nil)
        #expect(store.corruption == nil)
        #expect(throws: StoreError.self) { try store.value(of: StoreKey("paxos", "81")) }
    }

    @Test func `a copy is sized by the live keys and values, not by the files`() throws {
        var transaction = StoreTransaction()
        for _ in 0..<100 { transaction.put(StoreKey("p", "k"), .init(repeating: 7, count: 1000)) }
        var options = StoreOptions()
        options.createIfMissing = true
        try StoreEngine.leveldb.open(files.database, options: options).apply(transaction)
        #expect(LiveDataSize(database: files.database).measure() == 1003)
    }

    @Test(arguments: [(9, false), (19, false), (21, true)])
    func `a repair needs space for the copy, its compactions and a reserve`(free: Int, fits: Bool) {
        var stats = DataStats()
        (stats.bytesTotal, stats.storeStats.bytesTotal) = (100 << 30, 10 << 30)
        stats.bytesAvailable = UInt64(free) << 30
        #expect((SelfRepair.lackOfSpace(stats, in: "mon.a") == nil) == fits)
    }
}
