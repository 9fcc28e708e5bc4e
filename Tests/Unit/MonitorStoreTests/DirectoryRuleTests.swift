import NIOCore
import SystemSupport
import TestSupport
import Testing

@testable import MonitorStore

/// The creation of data directories and databases, and the operations on their files.
@Suite struct DirectoryRuleTests {
    private let scratch: TemporaryDirectory
    private var path: String { "\(scratch.path)/new" }

    init() throws { scratch = try TemporaryDirectory() }

    private func builder(_ engine: StoreEngine, bloomBits: Int, at path: String) throws -> any DatabaseBuilder
    {
        var options = StoreOptions()
        options.leveldb.bloomSize = bloomBits
        return try engine.build(path, options: options)
    }

    @Test func `a file is not taken for a data directory`() throws {
        try FileSystem.write([], to: path, mode: 0o600)
        let error = #expect(throws: StoreError.self) { try MonitorDirectory(path: path) }
        #expect(error?.kind == .notAStore)
        #expect(error?.description.hasPrefix("\(path) is a file") == true)
    }

    @Test(arguments: StoreEngine.allCases)
    func `an empty directory becomes a data directory, whose engine is known before it has a database`(
        engine: StoreEngine
    ) throws {
        _ = try MonitorDirectory.create(path: scratch.path, engine: engine)
        #expect(try MonitorDirectory(path: scratch.path).engine == engine)
    }

    @Test(arguments: [false, true])
    func `a data directory whose kv_backend cannot be written is removed, unless it existed`(existed: Bool)
        throws
    {
        let long = try StoreSamples.longPath(below: scratch.path, spare: "/store.db".count)
        if existed { try FileSystem.makeDirectory(long, mode: 0o700) }
        let error = #expect(throws: StoreError.self) { try MonitorDirectory.create(path: long) }
        #expect(error?.description.contains("/kv_backend") == true)
        #expect((try? FileSystem.names(in: long)) == (existed ? [] : nil))
    }

    @Test(arguments: [false, true])
    func `a builder that cannot lock its directory removes it, unless it existed`(existed: Bool) throws {
        let long = try StoreSamples.longPath(below: scratch.path, spare: "/LOCK".count - 1)
        if existed { try FileSystem.makeDirectory(long, mode: 0o700) }
        let error = #expect(throws: StoreError.self) { try StoreBuilder(path: long) }
        #expect(error?.description.hasPrefix("cannot open \(long)/LOCK") == true)
        #expect(FileSystem.exists(long) == existed)
    }

    @Test(arguments: [(StoreEngine.leveldb, 0), (.leveldb, 10), (.rocksdb, 0)])
    func `a builder reports why it cannot create its directory`(engine: StoreEngine, bloomBits: Int) {
        let error = #expect(throws: StoreError.self) {
            try builder(engine, bloomBits: bloomBits, at: "\(path)/store.db")
        }
        #expect(error?.kind == .inputOutput)
        #expect(error?.description.hasPrefix("cannot create \(path)/store.db") == true)
    }

    @Test(arguments: StoreEngine.allCases)
    func `a second finish says that the store is already finished`(engine: StoreEngine) throws {
        let builder = try builder(engine, bloomBits: 10, at: path)
        try builder.finish()
        let error = #expect(throws: StoreError.self) { try builder.finish() }
        #expect(error?.description.hasSuffix("the new store is already finished") == true)
    }

    @Test func `a builder with Bloom filters writes its keys whenever it has collected 1 MiB`() throws {
        let builder = try builder(.leveldb, bloomBits: 10, at: path)
        var logged: UInt64 { DatabaseDirectory.size(of: UnfinishedDirectory.path(for: path), suffix: ".log") }
        try builder.put("p\0a", [UInt8](repeating: 1, count: (1 << 20) - 6))
        #expect(logged == 0)
        try builder.put("p\0b", [])
        let firstBatch = logged
        #expect(firstBatch > 1 << 20)
        try builder.put("p\0c", [])
        #expect(logged == firstBatch)
        try builder.finish()
    }

    @Test(arguments: ["000005.sst.bak", "000005.log.1", "000005"])
    func `a numbered file with no suffix or a second one is not an engine's file`(name: String) {
        #expect(!DatabaseDirectory.isData(name))
    }

    @Test func `an exchange with a missing name fails, and leaves the other name`() throws {
        try FileSystem.makeDirectory(path, mode: 0o700)
        let error = #expect(throws: SystemError.self) {
            try DatabaseDirectory.exchange(path, "\(scratch.path)/missing")
        }
        #expect(error?.action == "exchange \(path) with")
        #expect(FileSystem.isDirectory(path))
    }

    @Test func `a file that can be neither linked nor copied is an error, but a subdirectory is skipped`()
        throws
    {
        for name in [path, "\(scratch.path)/lost"] { try FileSystem.makeDirectory(name, mode: 0o700) }
        #expect(throws: SystemError.self) {
            try DatabaseDirectory.linkOrCopy("000005.ldb", from: scratch.path, to: path)
        }
        try DatabaseDirectory.linkOrCopy("lost", from: scratch.path, to: path)
        #expect(try FileSystem.names(in: path) == [])
    }

    @Test func `a checked file may be empty apart from its checksum`() throws {
        try FileSystem.write(CheckedFile.sealed(ByteBuffer()).readableBytesView, to: path, mode: 0o600)
        #expect(CheckedFile(path: path).read() == ByteBuffer())
    }

    @Test func `the needed space is not computed if there is no reserve to release`() {
        var computations = 0
        func needed() -> UInt64 {
            computations += 1
            return .max
        }
        let isReleased = DiskReserve(directory: scratch.path).release(ifLeft: needed())
        #expect(!isReleased)
        #expect(computations == 0)
    }
}
