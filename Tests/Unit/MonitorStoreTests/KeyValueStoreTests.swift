import CephEncoding
import DatabaseReader
import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

/// Rules for all backends.
@Suite struct KeyValueStoreTests {
    private func withAllBackends(_ body: (any KeyValueStore) throws -> Void) throws {
        try body(MemoryStore())
        let directory = try TemporaryDirectory()
        var options = StoreOptions()
        options.createIfMissing = true
        for engine in StoreEngine.allCases {
            try body(try engine.open("\(directory.path)/\(engine.rawValue)", options: options))
        }
    }

    private func keys(_ store: any KeyValueReader) throws -> [String] {
        var names: [String] = []
        try store.forEach { prefix, key, value in
            names.append("\(String(cephBytes: prefix))/\(String(cephBytes: key))=\(value.count)")
            return true
        }
        return names
    }

    @Test func `A cursor stays at the end`() throws {
        try withAllBackends { store in
            let cursor = try store.makeCursor()
            try cursor.seekToFirst()
            try cursor.next()
            #expect(!cursor.isValid)
        }
    }

    @Test func `A corrupt kv_backend does not hide a database of a known engine`() throws {
        let directory = try TemporaryDirectory()
        let path = try directory.copy(of: "\(Fixtures.directory)/stores/small", as: "mon")
        let engine = try MonitorDirectory(path: path).engine
        try "ro#ksdb\n".write(toFile: "\(path)/kv_backend", atomically: false, encoding: .utf8)
        #expect(try MonitorDirectory(path: path).engine == engine)
    }

    @Test func `The fast compaction leaves a store with Bloom filters to LevelDB`() throws {
        let directory = try TemporaryDirectory()
        let path = "\(directory.path)/store.db"
        try StoreEngine.leveldb.build(path).finish()
        var options = LevelDBOptions()
        options.bloomSize = 10
        #expect(try LevelDBStore.rewrite(path: path, options: options, onlyIfSmaller: false) == nil)
        #expect(try LevelDBStore.rewrite(path: path, options: LevelDBOptions(), onlyIfSmaller: false) != nil)
    }

    @Test func `Keys are found, in order, until they are erased`() throws {
        try withAllBackends { store in
            var transaction = StoreTransaction()
            for key in ["10", "9", "full_1", "1"] { transaction.put("osdmap", key, ByteBuffer(string: key)) }
            transaction.put("osd", "z", version: 7)
            try store.apply(transaction)
            #expect(
                try keys(store) == ["osd/z=8", "osdmap/1=1", "osdmap/10=2", "osdmap/9=1", "osdmap/full_1=6"])
            #expect(try store.version("osd", "z") == 7)
            #expect(try store.version("osd", "nope") == nil)
            #expect(try store.keys(of: "osd") == ["z"])
            #expect(try store.contains(prefix: "osdmap"))
            #expect(try !store.contains(prefix: "osdma"))
            var second = StoreTransaction()
            second.erase("osdmap", "9")
            second.put("osdmap", "1", ByteBuffer())
            try store.apply(second)
            #expect(try keys(store) == ["osd/z=8", "osdmap/1=0", "osdmap/10=2", "osdmap/full_1=6"])
        }
    }

    @Test func `A range is erased from its start up to its end`() throws {
        try withAllBackends { store in
            var transaction = StoreTransaction()
            for key in ["a", "b", "c", "d"] { transaction.put("p", key, ByteBuffer(string: "x")) }
            transaction.put("q", "b", ByteBuffer(string: "x"))
            try store.apply(transaction)
            var erase = StoreTransaction()
            erase.eraseRange("p", from: "b", to: "d")
            try store.apply(erase)
            #expect(try keys(store) == ["p/a=1", "p/d=1", "q/b=1"])
        }
    }

    @Test func `A cursor sees the store as it was when the cursor was made`() throws {
        try withAllBackends { store in
            var transaction = StoreTransaction()
            transaction.put("p", "a", ByteBuffer(string: "old"))
            try store.apply(transaction)
            let cursor = try store.makeCursor()
            var second = StoreTransaction()
            second.put("p", "a", ByteBuffer(string: "newer"))
            second.put("p", "b", ByteBuffer(string: "new"))
            try store.apply(second)
            try cursor.seekToFirst()
            #expect(cursor.isValid && String(cephBytes: cursor.rawValue) == "old")
            try cursor.next()
            #expect(!cursor.isValid)
        }
    }

    @Test(arguments: [[0x61], [0xC3, 0xA4], [0xFF, 0x80]] as [[UInt8]])
    func `A key is stored as its exact bytes, whether or not they are text`(_ bytes: [UInt8]) {
        #expect(StoreKey("p", String(cephBytes: bytes)).combined == [0x70, 0] + bytes)
    }

    @Test func `A cursor seeks to the first key at or after the target`() throws {
        try withAllBackends { store in
            var transaction = StoreTransaction()
            for key in ["b", "d"] { transaction.put("p", key, ByteBuffer(string: "x")) }
            try store.apply(transaction)
            let cursor = try store.makeCursor()
            try cursor.seek(StoreKey("p", "c").combined)
            #expect(cursor.isValid && StoreKey(combined: cursor.rawKey) == StoreKey("p", "d"))
            try cursor.seek(StoreKey("p", "e").combined)
            #expect(!cursor.isValid)
        }
    }

    @Test func `Raw keys are split at their first zero byte, if they have one`() {
        for (bytes, prefix, key) in [
            (Array("a\0b\0c".utf8), "a", "b\0c"), (Array("abc".utf8), "", "abc"), ([0], "", ""), ([], "", ""),
        ] {
            let split = bytes.withUnsafeBytes { StoreKey(combined: $0) }
            #expect(split == StoreKey(prefix, key))
        }
    }
}

@Suite struct LevelDBStoreTests {
    private let directory: TemporaryDirectory
    private var path: String { "\(directory.path)/store.db" }

    init() throws { directory = try TemporaryDirectory() }

    private func open(_ change: (inout LevelDBOptions) -> Void = { _ in }) throws -> LevelDBStore {
        var options = LevelDBOptions()
        options.createIfMissing = true
        change(&options)
        return try LevelDBStore(path: path, options: options)
    }

    private func fill(_ store: LevelDBStore, rounds: Int) throws {
        for round in 0..<rounds {
            var transaction = StoreTransaction()
            for key in 0..<100 {
                transaction.put(
                    "p", "\(key)", ByteBuffer(string: "\(round) " + String(repeating: "x", count: 2000)))
            }
            try store.apply(transaction, sync: false)
        }
    }

    @Test func `Writes survive reopening the store`() throws {
        do { try fill(try open(), rounds: 3) }
        let again = try open()
        let value = try #require(try again.value(of: StoreKey("p", "99")))
        #expect(String(buffer: value).hasPrefix("2 "))
    }

    @Test func `A compaction frees space and keeps every key`() throws {
        let store = try open { $0.compression = false }
        try fill(store, rounds: 60)
        let before = try SnapshotStore(path: path).snapshot.totalBytes
        try store.compactAll()
        let after = try SnapshotStore(path: path).snapshot.totalBytes
        #expect(after < before / 4, "\(before) -> \(after)")
        #expect(try store.keys(of: "p").count == 100)
    }

    @Test func `A snapshot reader sees what the open store has written`() throws {
        let store = try open()
        try fill(store, rounds: 1)
        let reader = try SnapshotStore(path: path)
        try fill(store, rounds: 2)
        #expect(try reader.keys(of: "p").count == 100)
        let old = try #require(try reader.value(of: StoreKey("p", "5")))
        #expect(String(buffer: old).hasPrefix("0 "))
        let fresh = try #require(try SnapshotStore(path: path).value(of: StoreKey("p", "5")))
        #expect(String(buffer: fresh).hasPrefix("1 "))
    }

    @Test func `Options are Ceph's, by Ceph's names`() {
        var options = LevelDBOptions()
        let accepted = [
            options.set("leveldb_write_buffer_size", to: "32M"),
            options.set("mon_leveldb_cache_size", to: "512MB"),
            options.set("leveldb_compression", to: "false"), options.set("leveldb_bloom_size", to: "10"),
            options.set("leveldb_block_size", to: "64K"), options.set("leveldb_paranoid", to: "yes"),
            options.set("mon_leveldb_max_open_files", to: "100"),
        ]
        #expect(accepted.allSatisfy { $0 })
        #expect(options.writeBufferSize == 32 << 20)
        #expect(options.cacheSize == 512 << 20)
        #expect(!options.compression && options.paranoid)
        #expect(options.blockSize == 64 << 10 && options.bloomSize == 10 && options.maxOpenFiles == 100)
        let refused = [
            options.set("leveldb_nope", to: "1"), options.set("leveldb_cache_size", to: "many"),
            options.set("leveldb_cache_size", to: "99999999999G"),
        ]
        #expect(!refused.contains(true))
    }

    @Test func `Every option opens a store that works`() throws {
        let store = try open {
            $0.bloomSize = 10
            $0.blockSize = 16 << 10
            $0.paranoid = true
            $0.maxOpenFiles = 64
            $0.writeBufferSize = 1 << 20
        }
        try fill(store, rounds: 20)
        try store.compactAll()
        #expect(try store.value(of: StoreKey("p", "42")) != nil)
        #expect(store.property("leveldb.stats")?.contains("Compactions") == true)
        #expect(store.property("leveldb.nope") == nil)
    }
}

@Suite struct MonitorDirectoryTests {
    @Test func `A path that is not a store's directory is rejected with the reason`() throws {
        let directory = try TemporaryDirectory()
        for path in ["\(directory.path)/absent", directory.path, "/etc/hostname"] {
            let error = #expect(throws: StoreError.self) { try MonitorDirectory(path: path) }
            #expect(error?.kind == .notAStore)
            #expect(error?.description.contains(path) == true)
        }
    }

    @Test func `A database with a table that cannot be examined is not taken for an unfinished one`() throws {
        let directory = try TemporaryDirectory()
        try Program.run("touch", ["\(directory.path)/000003.log"])
        #expect(DatabaseDirectory.isUnfinished(directory.path))
        try Program.run("ln", ["-s", "unmounted/000005.sst", directory.path])
        #expect(!DatabaseDirectory.isUnfinished(directory.path))
    }

    /// A link to itself cannot be listed even by root.
    @Test func `A directory that cannot be listed is not taken for one without a store`() throws {
        let directory = try TemporaryDirectory()
        let path = "\(directory.path)/store.db"
        #expect(try DatabaseDirectory.engine(of: path) == nil)
        try Program.run("ln", ["-s", "store.db", path])
        #expect(throws: StoreError.self) { try DatabaseDirectory.engine(of: path) }
        #expect(throws: StoreError.self) { try DatabaseDirectory.fingerprint(of: path) }
    }

    @Test func `A store with an unsupported backend is rejected with the backend's name`() throws {
        let directory = try TemporaryDirectory()
        _ = try MonitorDirectory.create(path: "\(directory.path)/mon.a")
        try "memdb\n".write(toFile: "\(directory.path)/mon.a/kv_backend", atomically: false, encoding: .utf8)
        let error = #expect(throws: StoreError.self) { try MonitorDirectory(path: "\(directory.path)/mon.a") }
        #expect(error?.kind == .unsupported)
        #expect(error?.description.contains("unsupported backend memdb") == true)
    }

    @Test func `A new directory records its backend, and never overwrites an old one`() throws {
        let directory = try TemporaryDirectory()
        let made = try MonitorDirectory.create(path: "\(directory.path)/mon.a")
        #expect(made.backend == "leveldb")
        var options = LevelDBOptions()
        options.createIfMissing = true
        do { _ = try LevelDBStore(path: made.database, options: options) }
        #expect(throws: StoreError.self) { try MonitorDirectory.create(path: "\(directory.path)/mon.a") }
        #expect(try MonitorDirectory(path: made.database).path == made.path)
    }
}
