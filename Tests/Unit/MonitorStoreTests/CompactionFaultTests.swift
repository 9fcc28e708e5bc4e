import Foundation
import NIOCore
import TestSupport
import Testing

@testable import MonitorStore

/// A store in which only compactions read a corrupt block.
@Suite struct CompactionFaultTests {
    private let directory: TemporaryDirectory
    private var path: String { "\(directory.path)/store.db" }

    init() throws { directory = try TemporaryDirectory() }

    private func key(_ number: Int) -> StoreKey { StoreKey("test", "\(1000 + number)") }

    private func value(_ round: Int) -> ByteBuffer { ByteBuffer(repeating: UInt8(round), count: 40_000) }

    /// Two rounds fill a write buffer.
    private func open(_ engine: StoreEngine) throws -> any DatabaseStore {
        var options = StoreOptions()
        options.createIfMissing = true
        options.leveldb.writeBufferSize = 128 << 10
        options.leveldb.compression = false
        options.rocksdb.settings = "write_buffer_size=131072,compression=kNoCompression"
        return try engine.open(path, options: options)
    }

    private func files(endingIn suffixes: String...) throws -> [URL] {
        try FileManager.default.contentsOfDirectory(atPath: path).sorted()
            .filter { suffixes.contains(where: $0.hasSuffix) }.map { URL(filePath: "\(path)/\($0)") }
    }

    /// Creates the keys 0 to 8 in one table.
    private func create(_ engine: StoreEngine) throws {
        let store = try open(engine)
        var batch = WriteBatch()
        for number in 0...8 { batch.put(key(number), value(0)) }
        try store.write(batch, sync: true)
        try store.compactAll()
    }

    /// Flips a bit in the value of key 4.
    private func createCorrupt(_ engine: StoreEngine) throws {
        try create(engine)
        let table = try #require(try files(endingIn: ".ldb", ".sst").last)
        var bytes = try Data(contentsOf: table)
        bytes[bytes.count / 2] ^= 4
        try bytes.write(to: table)
    }

    /// Overwrites keys on both sides of the corrupt block, so that compactions must read it.
    private func write(_ rounds: ClosedRange<Int>, to store: any DatabaseStore) throws {
        for round in rounds {
            var batch = WriteBatch()
            for number in [0, 8] { batch.put(key(number), value(round)) }
            batch.put(StoreKey("rounds", "\(round)"), ByteBuffer())
            try store.write(batch, sync: false)
        }
    }

    private func expectIntact(_ store: any KeyValueReader, after rounds: Int) throws {
        #expect(try store.value(of: key(0)) == value(rounds))
        #expect(try store.value(of: key(2)) == value(0))
        #expect(try store.keys(of: "rounds").count == rounds)
        #expect(#expect(throws: StoreError.self) { try store.value(of: key(4)) }?.kind == .corruption)
    }

    /// The rounds make more tables than either engine accepts before it stops the writes.
    @Test(.ownThreads, arguments: StoreEngine.allCases)
    func `writes continue, also after a restart, and the block remains an error`(engine: StoreEngine) throws {
        try createCorrupt(engine)
        for rounds in [1...120, 121...160] {
            let store = try open(engine)
            try write(rounds, to: store)
            #expect(#expect(throws: StoreError.self) { try store.compactAll() }?.kind == .corruption)
            #expect(store.counters.compactionFault.error?.kind == .corruption)
            try expectIntact(store, after: rounds.upperBound)
            #expect(throws: StoreError.self) { try open(engine) }
        }
        try expectIntact(SnapshotStore(path: path), after: 160)
    }

    /// Makes the reads through an open descriptor of a file fail with EIO, as reads of unmapped memory do.
    /// - Returns: the descriptor.
    private func breakDescriptor(of file: URL) throws -> Int32 {
        let names = try FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd")
        let name = names.first {
            (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/fd/\($0)")) == file.path
        }
        let descriptor = try #require(name.flatMap { Int32($0) })
        try replace(descriptor, with: "/proc/self/mem")
        return descriptor
    }

    private func replace(_ descriptor: Int32, with path: String) throws {
        let file = try #require(FileHandle(forReadingAtPath: path))
        try #require(dup2(file.fileDescriptor, descriptor) == descriptor)
        try file.close()
    }

    @Test(.ownThreads, arguments: StoreEngine.allCases)
    func `after a read error that has passed, a requested compaction works, and so do the automatic ones`(
        engine: StoreEngine
    ) throws {
        try create(engine)
        let store = try open(engine)
        try write(1...1, to: store)
        #expect(try store.value(of: key(1)) == value(0))
        let table = try #require(try files(endingIn: ".ldb", ".sst").first)
        let descriptor = try breakDescriptor(of: table)
        #expect(#expect(throws: StoreError.self) { try store.compactAll() }?.kind == .inputOutput)
        // LevelDB has closed the descriptor, and opens the table again.
        if engine == .rocksdb { try replace(descriptor, with: table.path) }
        try write(2...60, to: store)
        #expect(store.counters.compactionFault.error != nil)
        try store.compactAll()
        #expect(store.counters.compactionFault.error == nil)
        try write(61...160, to: store)
        try waitUntil("the store is small") { DatabaseDirectory.size(of: path) < 3 << 20 }
        #expect(try store.value(of: key(4)) == value(0))
        #expect(try store.keys(of: "rounds").count == 160)
    }

    /// An engine looks for the next live key, and reads all erased ones on its way.
    @Test(arguments: StoreEngine.allCases)
    func `a search ends with its range, before a corrupt block of erased keys`(engine: StoreEngine) throws {
        try createCorrupt(engine)
        let store = try open(engine)
        try write(1...3, to: store)
        var trim = WriteBatch()
        for number in 0...8 { trim.erase(key(number).combined) }
        try store.write(trim, sync: false)
        #expect(try store.keys(of: "rounds") == ["1", "2", "3"])
        #expect(try !store.contains(prefix: "snapshots"))
        var erasure = StoreTransaction()
        for key in try store.keys(of: "rounds") { erasure.erase("rounds", key) }
        try store.apply(erasure)
        #expect(try store.keys(of: "rounds").isEmpty)
        #expect(#expect(throws: StoreError.self) { try store.keys(of: "test") }?.kind == .corruption)
    }

    @Test func `a cursor keeps its snapshot while LevelDB is opened again`() throws {
        try createCorrupt(.leveldb)
        let store = try open(.leveldb)
        var cursors: [(round: Int, cursor: any StoreCursor)] = []
        for round in 1...9 {
            try write(round...round, to: store)
            cursors.append((round, try store.makeCursor()))
            #expect(throws: StoreError.self) { try store.compactAll() }
        }
        for (round, cursor) in cursors {
            try cursor.seek(key(8).combined)
            #expect(ByteBuffer(bytes: cursor.rawValue) == value(round))
        }
        cursors = []
        try expectIntact(SnapshotStore(path: path), after: 9)
    }

    @Test func `LevelDB is not opened again on a log that has lost writes`() throws {
        try createCorrupt(.leveldb)
        let store = try open(.leveldb)
        try write(1...1, to: store)
        #expect(throws: StoreError.self) { try store.compactAll() }
        try write(2...3, to: store)
        try #require(truncate(try #require(try files(endingIn: ".log").last).path, 0) == 0)
        for _ in 0..<2 {
            #expect(#expect(throws: StoreError.self) { try write(4...4, to: store) }?.kind == .corruption)
        }
    }
}
