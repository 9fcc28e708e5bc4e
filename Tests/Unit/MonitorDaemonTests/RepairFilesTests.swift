import CephCluster
import Foundation
import MonitorStore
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
