import CephCommon
import CephEncoding
import DatabaseReader
import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

@Suite struct RocksDBStoreTests {
    private let directory: TemporaryDirectory
    private var path: String { "\(directory.path)/store.db" }

    init() throws { directory = try TemporaryDirectory() }

    private func open(_ change: (inout RocksDBOptions) -> Void = { _ in }) throws -> RocksDBStore {
        var options = RocksDBOptions()
        options.createIfMissing = true
        change(&options)
        return try RocksDBStore(path: path, options: options)
    }

    private func fill(_ store: RocksDBStore, rounds: Int) throws {
        for round in 0..<rounds {
            var transaction = StoreTransaction()
            for key in 0..<100 {
                transaction.put(
                    "p", "\(key)", ByteBuffer(string: "\(round) " + String(repeating: "x", count: 2000)))
            }
            try store.apply(transaction, sync: round % 2 == 0)
        }
    }

    @Test func `Writes survive reopening the store`() throws {
        do { try fill(try open(), rounds: 3) }
        let again = try open()
        let value = try #require(try again.value(of: StoreKey("p", "99")))
        #expect(String(buffer: value).hasPrefix("2 "))
        #expect(try again.value(of: StoreKey("p", "100")) == nil)
    }

    @Test func `The block cache does not keep the blocks of deleted tables`() throws {
        let store = try open()
        func cachedBytesAfterReadingNewTables() throws -> Int {
            try fill(store, rounds: 1)
            try store.compactAll()
            for key in 0..<100 { _ = try store.value(of: StoreKey("p", "\(key)")) }
            return try #require(store.property("rocksdb.block-cache-usage").flatMap { Int($0) })
        }
        let sizes = try (0..<20).map { _ in try cachedBytesAfterReadingNewTables() }
        #expect(sizes[0] > 200_000, "the values that were read are cached")
        #expect(try #require(sizes.suffix(10).min()) < 2 * sizes[0], "\(sizes)")
    }

    @Test func `A compaction of a range or the entire store frees space and keeps every key`() throws {
        // A background compaction could free the space before it is measured.
        let store = try open {
            $0.settings = "write_buffer_size=1M,compression=kNoCompression,disable_auto_compactions=true"
        }
        try fill(store, rounds: 60)
        let before = try SnapshotStore(path: path).snapshot.totalBytes
        try store.compact(from: StoreKey.range(of: "p").from, to: StoreKey.range(of: "p").to)
        try store.compactAll()
        let after = try SnapshotStore(path: path).snapshot.totalBytes
        #expect(after < before / 4, "\(before) -> \(after)")
        #expect(try store.keys(of: "p").count == 100)
        #expect(try store.approximateSize(from: Array("p".utf8), to: Array("q".utf8)) > 100_000)
    }

    @Test func `Operations are counted under Ceph's counter names`() throws {
        let store = try open()
        try fill(store, rounds: 3)
        _ = try store.value(of: StoreKey("p", "1"))
        try store.compact(from: StoreKey.range(of: "p").from, to: StoreKey.range(of: "p").to)
        let counters = Dictionary(uniqueKeysWithValues: store.counters.counters.map { ($0.name, $0.value) })
        #expect(counters["get"] == .counter(1))
        #expect(counters["submit_transaction"] == .counter(1))
        // This includes the write that checks the compaction's result.
        #expect(counters["submit_transaction_sync"] == .counter(3))
        #expect(counters["compact_range"] == .counter(1))
        #expect(store.counters.counters.allSatisfy { $0.group == "rocksdb" })
        #expect(store.property("rocksdb.stats")?.contains("Compaction Stats") == true)
        #expect(store.property("rocksdb.nope") == nil)
    }

    @Test func `Options are Ceph's, by Ceph's names, and each opens a store that works`() throws {
        var options = StoreOptions()
        let accepted = [
            ("rocksdb_cache_size", "0"), ("rocksdb_block_size", "16K"), ("rocksdb_bloom_bits_per_key", "0"),
            ("rocksdb_index_type", "two_level"), ("rocksdb_partition_filters", "false"),
            ("rocksdb_cf_compact_on_deletion", "no"),
            ("mon_rocksdb_options", "write_buffer_size=4M,compression=kSnappyCompression\nmax_open_files=64"),
        ]
        for (name, value) in accepted {
            let isTaken = options.set(name, to: value)
            #expect(isTaken, "\(name)")
        }
        for (name, value) in [
            ("rocksdb_nope", "1"), ("rocksdb_cache_size", "many"), ("rocksdb_index_type", "hash"),
        ] {
            let isTaken = options.set(name, to: value)
            #expect(!isTaken, "\(name)")
        }
        options.createIfMissing = true
        try fill(try RocksDBStore(path: path, options: options.rocksdb), rounds: 20)
        #expect(try RocksDBStore(path: path).keys(of: "p").count == 100)
    }

    @Test func `A setting that RocksDB does not know is rejected with its message`() throws {
        let error = #expect(throws: StoreError.self) { try open { $0.settings = "write_bufer_size=1" } }
        #expect(error?.description.contains("write_bufer_size") == true)
    }

    @Test func `A store that is absent, locked or corrupt is rejected with the reason`() throws {
        let absent = #expect(throws: StoreError.self) { try RocksDBStore(path: "\(directory.path)/absent") }
        #expect(absent?.kind == .notAStore)
        do {
            let store = try open()
            try fill(store, rounds: 1)
            let second = #expect(throws: StoreError.self) { try RocksDBStore(path: path) }
            #expect(second?.kind == .locked)
            #expect(second?.description.contains("pid \(getpid())") == true)
            try store.compactAll()
        }
        for name in try FileManager.default.contentsOfDirectory(atPath: path) where name.hasSuffix(".sst") {
            let file = "\(path)/\(name)"
            var bytes = try Data(contentsOf: URL(fileURLWithPath: file))
            bytes[1000] ^= 1
            try bytes.write(to: URL(fileURLWithPath: file))
        }
        let damaged = #expect(throws: StoreError.self) {
            try RocksDBStore(path: path).forEach { _, _, _ in true }
        }
        #expect(damaged?.kind == .corruption)
    }

    @Test(arguments: [0, 1, 1000])
    func `A store built from sorted keys opens with all of them`(count: Int) throws {
        let keys = (0..<count).map { "key\(100_000 + $0)" }
        let builder = try RocksDBBuilder(path: path)
        for key in keys {
            let value = Array(repeating: UInt8(ascii: "v"), count: 2000)
            try Array("p\0\(key)".utf8).withUnsafeBytes { key in
                try value.withUnsafeBytes { try builder.put(key, $0) }
            }
        }
        #expect(!FileManager.default.fileExists(atPath: path))
        try builder.finish()
        #expect(try SnapshotStore(path: path).keys(of: "p") == keys)
        let store = try RocksDBStore(path: path)
        #expect(try store.keys(of: "p") == keys)
        try fill(store, rounds: 1)
        #expect(try store.keys(of: "p").count == count + 100)
    }

    @Test func `An unfinished store leaves nothing behind, and never overwrites another`() throws {
        do {
            let builder = try RocksDBBuilder(path: path)
            try Array("a\0b".utf8).withUnsafeBytes { try builder.put($0, $0) }
        }
        #expect(try FileManager.default.contentsOfDirectory(atPath: directory.path) == [])
        do { _ = try open() }
        let error = #expect(throws: StoreError.self) { try RocksDBBuilder(path: path) }
        #expect(error?.description.contains("already contains a store") == true)
    }
}
