import CephEncoding
import Foundation
import NIOCore
import TestSupport
import Testing

@testable import MonitorStore

@Suite struct StoreExchangeTests {
    private let scratch: TemporaryDirectory
    private var path: String { "\(scratch.path)/mon.a" }

    init() throws { scratch = try TemporaryDirectory() }

    private func makeStore(_ engine: StoreEngine) throws {
        let directory = try MonitorDirectory.create(path: path, engine: engine)
        var options = StoreOptions()
        options.createIfMissing = true
        let store = try directory.open(options: options)
        var transaction = StoreTransaction()
        for key in ["a", "b"] { transaction.put("p", key, ByteBuffer(string: engine.rawValue)) }
        try store.apply(transaction)
    }

    private func build(_ engine: StoreEngine, at path: String) throws {
        let builder = try engine.build(path)
        for key in ["p\0a", "p\0b"] {
            try Array(key.utf8).withUnsafeBytes { key in
                try Array(engine.rawValue.utf8).withUnsafeBytes { try builder.put(key, $0) }
            }
        }
        try builder.finish()
    }

    /// Opens the store as a monitor would, with the engine that its `kv_backend` names.
    private func contents(_ path: String) throws -> String {
        let directory = try MonitorDirectory(path: path)
        let engine = try #require(directory.backend.flatMap(StoreEngine.init))
        let store = try engine.open(directory.database)
        let value = try #require(try store.value(of: StoreKey("p", "b")))
        #expect(try store.keys(of: "p") == ["a", "b"])
        #expect(String(buffer: value) == engine.rawValue)
        return engine.rawValue
    }

    @Test(arguments: StoreEngine.allCases)
    func `A database directory with other files stays in place, and holds the old database`(old: StoreEngine)
        throws
    {
        let new: StoreEngine = old == .leveldb ? .rocksdb : .leveldb
        try makeStore(old)
        try Program.run("touch", ["\(path)/store.db/notes"])
        let kept: String
        do {
            let exchange = try StoreExchange(MonitorDirectory(path: path), by: new)
            try build(new, at: exchange.newDatabase)
            try exchange.run()
            kept = exchange.oldDatabase
        }
        #expect(try contents(path) == new.rawValue)
        #expect(FileManager.default.fileExists(atPath: "\(path)/store.db/notes"))
        #expect(kept.hasPrefix("\(path)/store.db/"))
        #expect(try old.open(kept).value(of: StoreKey("p", "a")) == ByteBuffer(string: old.rawValue))
    }

    @Test(arguments: StoreEngine.allCases)
    func `A kill at any step leaves an intact store, and the old one is kept`(old: StoreEngine) throws {
        let new: StoreEngine = old == .leveldb ? .rocksdb : .leveldb
        try makeStore(old)
        var left: [String] = []
        do {
            let exchange = try StoreExchange(MonitorDirectory(path: path), by: new)
            try build(new, at: exchange.newDatabase)
            // A killed process leaves the files as they are at that moment.
            exchange.willStep = {
                left.append(try scratch.copy(of: path, as: "killed-\(left.count)"))
            }
            try exchange.run()
        }
        let found = try left.map(contents)
        #expect(found == Array(repeating: old.rawValue, count: 5) + Array(repeating: new.rawValue, count: 2))
        #expect(try contents(path) == new.rawValue)
        // An undo must never install the new database.
        let counts = try left.map {
            StoreExchange.kept(of: try MonitorDirectory(path: $0), reason: "conversion").count
        }
        #expect(counts == found.map { $0 == new.rawValue ? 1 : 0 })
        let names = try FileManager.default.contentsOfDirectory(atPath: path).sorted()
        #expect(names == ["kv_backend", "store.db", "store.db.before-conversion-1"])
        let kept = try old.open("\(path)/store.db.before-conversion-1")
        #expect(try kept.value(of: StoreKey("p", "a")) == ByteBuffer(string: old.rawValue))

        // A later exchange with the same engine must not take away the target of a linked `kv_backend`.
        for (index, killed) in left.enumerated() {
            let directory = try MonitorDirectory(path: scratch.copy(of: killed, as: "compacted-\(index)"))
            let engine = directory.engine
            let exchange = try StoreExchange(directory, by: engine, reason: "compaction")
            try exchange.linkTables()
            try exchange.run()
            #expect(directory.backend == engine.rawValue, "step \(index)")
        }

        // After a kill, the same conversion can be run again.
        for copy in left.dropLast(2) {
            let exchange = try StoreExchange(MonitorDirectory(path: copy), by: new)
            try build(new, at: exchange.newDatabase)
            try exchange.run()
            #expect(try contents(copy) == new.rawValue)
        }
    }

    @Test func `A store that is in use is not converted`() throws {
        try makeStore(.leveldb)
        let directory = try MonitorDirectory(path: path)
        let store = try directory.open()
        let error = #expect(throws: StoreError.self) { try StoreExchange(directory, by: .rocksdb) }
        #expect(error?.kind == .locked)
        #expect(store.path == directory.database)
    }
}
