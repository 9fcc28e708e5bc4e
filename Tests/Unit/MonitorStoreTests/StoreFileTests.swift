import CephEncoding
import DatabaseReader
import Foundation
import NIOCore
import SystemSupport
import TestSupport
import Testing

@testable import MonitorStore

/// Building, compacting and removing databases, and the small files next to them.
@Suite struct StoreFileTests {
    private let scratch: TemporaryDirectory
    private var path: String { "\(scratch.path)/store.db" }

    init() throws { scratch = try TemporaryDirectory() }

    private func builder(bloomBits: Int, compresses: Bool = true) throws -> any DatabaseBuilder {
        var options = StoreOptions()
        options.leveldb.bloomSize = bloomBits
        options.leveldb.compression = compresses
        return try StoreEngine.leveldb.build(path, options: options)
    }

    @Test(arguments: [0, 10]) func `a builder keeps every key, and takes none after its end`(bloomBits: Int)
        throws
    {
        let keys = (100..<150).map(String.init)
        let value = [UInt8](repeating: 1, count: 50_000)
        do {
            let builder = try builder(bloomBits: bloomBits, compresses: false)
            for key in keys { try builder.put("p\0\(key)", value) }
            try builder.finish()
            #expect(throws: StoreError.self) { try builder.put("q\0late", []) }
            #expect(throws: StoreError.self) { try builder.finish() }
        }
        #expect(try SnapshotStore(path: path).keys(of: "p") == keys)
        #expect(try SnapshotStore(path: path).snapshot.lastSequence == 50)
        #expect(DatabaseDirectory.size(of: path) > 50 * 50_000)
    }

    @Test func `a builder refuses the directory of another copy that is in progress`() throws {
        let first = try builder(bloomBits: 10)
        let error = #expect(throws: StoreError.self) { try builder(bloomBits: 10) }
        #expect(error?.description.contains("unless another copy is in progress") == true)
        try first.finish()
    }

    @Test(arguments: [(StoreEngine.leveldb, 0), (.leveldb, 10), (.rocksdb, 0)])
    func `compacting a closed database frees the space of an erased prefix`(
        engine: StoreEngine, bloomBits: Int
    ) throws {
        var options = StoreOptions()
        options.createIfMissing = true
        options.leveldb.bloomSize = bloomBits
        options.leveldb.compression = false
        do {
            let store = try engine.open(path, options: options)
            var transaction = StoreTransaction()
            transaction.put("big", "key", ByteBuffer(repeating: 1, count: 1 << 20))
            transaction.put("bigger", "key", version: 1)
            try store.apply(transaction)
            var erasure = StoreTransaction()
            for key in try store.keys(of: "big") { erasure.erase("big", key) }
            try store.apply(erasure)
        }
        try MonitorDirectory(path: path).compactByEngine(from: nil, to: nil, options: options)
        #expect(DatabaseDirectory.size(of: path) < 500_000)
        #expect(try SnapshotStore(path: path).keys(of: "big") == [])
        #expect(try SnapshotStore(path: path).keys(of: "bigger") == ["key"])
    }

    /// A sparse log stands for commits that will need all free space.
    @Test(arguments: StoreEngine.allCases)
    func `without free space a compaction does as little as it can, and a full one ends the shortage`(
        engine: StoreEngine
    ) throws {
        var options = StoreOptions()
        options.createIfMissing = true
        let store = try engine.open(path, options: options)
        var transaction = StoreTransaction()
        for key in ["a", "b"] { transaction.put("p", key, version: 1) }
        try store.apply(transaction)
        let free = try #require(DiskSpace(of: path)).total
        try Program.run("truncate", ["--size", "\(free)", "\(path)/999999.log"])
        let space = store.counters.compactionSpace
        let error = #expect(throws: StoreError.self) { try store.compactWithinFreeSpace(from: nil, to: nil) }
        #expect(error?.isOutOfSpace == true)
        #expect(space.isShort)

        try FileSystem.remove("\(path)/999999.log")
        try store.compactWithinFreeSpace(from: nil, to: StoreKey("p", "b").combined)
        #expect(space.isShort)
        try store.compactWithinFreeSpace(from: nil, to: nil)
        #expect(!space.isShort)
        #expect(try store.keys(of: "p") == ["a", "b"])
    }

    @Test func `a checked file that is truncated or changed counts as absent`() throws {
        let file = CheckedFile(path: "\(scratch.path)/note")
        let sealed = Array(CheckedFile.sealed(ByteBuffer(string: "text")).readableBytesView)
        let variants = [sealed, Array(sealed.dropFirst()), Array(sealed.prefix(3))]
        let found = try variants.map { bytes in
            try Data(bytes).write(to: URL(fileURLWithPath: file.path))
            return file.read()
        }
        #expect(found == [ByteBuffer(string: "text"), nil, nil])
    }

    @Test func `a reserve is released only when space is short, and a failed one leaves no file`() {
        let reserve = DiskReserve(directory: scratch.path)
        #expect(!reserve.make(0))
        #expect(!reserve.exists)
        #expect(reserve.make(4096))
        #expect(!reserve.release(ifLeft: 1))
        #expect(reserve.release(ifLeft: .max))
        #expect(!reserve.exists)
    }

    @Test(arguments: [false, true]) func `a discarded store leaves only a directory that was there before`(
        existed: Bool
    ) throws {
        let directory = try MonitorDirectory.create(path: "\(scratch.path)/mon.a")
        #expect(directory.unfinishedMkfs?.kind == .notAStore)
        directory.discard(keepingFolder: existed)
        #expect((try? FileSystem.names(in: "\(scratch.path)/mon.a")) == (existed ? [] : nil))
    }

    @Test func `a database can be salvaged if it is corrupt, or has files but no CURRENT`() throws {
        let directory = try MonitorDirectory.create(path: "\(scratch.path)/mon.a")
        func verdicts() -> [Bool] {
            [.corruption, .notAStore, .locked].map { directory.canBeSalvaged(after: StoreError($0, "")) }
        }
        #expect(verdicts() == [true, false, false])
        try FileSystem.write([1], to: "\(directory.database)/000005.ldb", mode: 0o600)
        #expect(verdicts() == [true, true, false])
        #expect(directory.unfinishedMkfs == nil)
    }

    @Test func `a database is removed with its subdirectories, but not through a link`() throws {
        try Program.run("mkdir", ["-p", "\(path)/lost/more"])
        try FileSystem.makeSymlink("\(scratch.path)/link", to: path)
        DatabaseDirectory.remove("\(scratch.path)/link")
        #expect(FileSystem.exists("\(path)/lost/more"))
        DatabaseDirectory.remove(path)
        #expect(!FileSystem.exists(path))
    }

    @Test(arguments: ["compaction_threads=2000", "flusher_threads=-1", "flusher_threads=some"])
    func `an impossible number of threads is refused`(setting: String) {
        var options = RocksDBOptions()
        options.settings = setting
        #expect(throws: StoreError.self) { try options.validate() }
    }
}
