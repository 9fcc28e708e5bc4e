import DamagedStores
import DatabaseReader
import Foundation
import MonitorStore
import TestSupport
import Testing

/// The size that commands leave of a store whose values compress well, and that was written without compression.
@Suite(.tier(.slow), .serialized, .enabled(if: SmallDisk.canBeMade, "tmpfs mounts need root"))
struct CompactedSizeTests {
    private let disk: SmallDisk
    private let elsewhere: TemporaryDirectory
    private var store: String { "\(disk.path)/mon" }

    init() throws { (disk, elsewhere) = (try SmallDisk(megabytes: 200), try TemporaryDirectory()) }

    /// - Returns: the checksums of all keys.
    @discardableResult
    private func makeStore(_ engine: StoreEngine, settings: String = "") throws -> Data {
        try Tool.run(SmallStore.path, "store-copy", store, "128", engine.rawValue)
        try BloatedStore.fillWithText(store, megabytes: 24, rocksDBSettings: settings)
        return try Tool.run(store, "list-crc").output
    }

    private func size(of path: String) -> UInt64 { DatabaseDirectory.size(of: "\(path)/store.db") }

    @Test(arguments: StoreEngine.allCases, [false, true])
    func `Space for the compressed data is enough, and the tool warns that it may expand`(
        engine: StoreEngine, hasOtherFiles: Bool
    ) throws {
        let expected = try makeStore(engine)
        if hasOtherFiles { try Data().write(to: URL(filePath: "\(store)/store.db/notes.txt")) }
        try disk.fill(leaving: 14 << 20)
        let result = try Tool.run(store, "compact")
        #expect(result.status == 0, "\(result.errorText)")
        #expect(size(of: store) < 5 << 20)
        #expect(try Tool.run(store, "list-crc").output == expected)
        let option = engine == .leveldb ? "leveldb_compression = true" : "compression=kSnappyCompression"
        try FileManager.default.removeItem(atPath: "\(disk.path)/filler")
        try disk.fill(leaving: 14 << 20)
        #expect(try Tool.run(store, "compact").errorText.contains(option))
    }

    @Test(arguments: StoreEngine.allCases, [["compact"], ["compact-prefix", "mon_config_key"]])
    func `The engine is tried although the uncompressed log would not fit`(
        engine: StoreEngine, command: [String]
    ) throws {
        try Tool.run(SmallStore.path, "store-copy", store, "128", engine.rawValue)
        try BloatedStore.fillWithText(store, megabytes: 24, staysInLog: true)
        let expected = try Tool.run(store, "list-crc").output
        try disk.fill(leaving: 9 << 20)
        let result = try Program.run(Tool.path, [store] + command)
        #expect(result.status == 0, "\(result.errorText)")
        #expect(size(of: store) < 6 << 20)
        #expect(try Tool.run(store, "list-crc").output == expected)
    }

    @Test func `A prefix of a compacted store needs no space for its table`() throws {
        try Tool.run(SmallStore.path, "store-copy", store, "128", "rocksdb")
        try BloatedStore.fill(store, live: 8, rounds: 1)
        try Tool.run(store, "compact")
        try disk.fill(leaving: 12 << 20)
        let result = try Tool.run(store, "compact-prefix", "logm")
        #expect(result.status == 0, "\(result.errorText)")
    }

    @Test func `A store whose directory must stay is compressed down to its last level`() throws {
        try makeStore(.rocksdb)
        try Data().write(to: URL(filePath: "\(store)/store.db/notes.txt"))
        let result = try Tool.run(store, "compact")
        #expect(size(of: store) < 5 << 20)
        #expect(!result.errorText.contains("warning"))
    }

    @Test(arguments: StoreEngine.allCases)
    func `Only a measured size leads to the advice to change disks`(engine: StoreEngine) throws {
        let expected = try makeStore(engine)
        try disk.fill(leaving: 0)
        let refused = try Tool.run(store, "compact")
        #expect(refused.status == 74)
        #expect(refused.errorText.contains("--scratch DIR"))
        #expect(!refused.errorText.contains("larger disk"))
        #expect(refused.errorText.contains("compaction cannot remove this: config-keys use"))
        let result = try Tool.run(store, "compact", "--scratch", elsewhere.path)
        #expect(result.status == 0, "\(result.errorText)")
        #expect(size(of: store) < 5 << 20)
        #expect(try Tool.run(store, "list-crc").output == expected)
    }

    @Test(arguments: StoreEngine.allCases) func `Every copy of a store is compressed`(engine: StoreEngine)
        throws
    {
        try makeStore(engine)
        let other = engine == .leveldb ? "rocksdb" : "leveldb"
        try Tool.run(store, "rm", "osdmap", "full_12")
        let commands = [
            ["store-copy"], ["convert", "--to", other, "--into"], ["repair", "--into"],
        ]
        for command in commands {
            let copy = "\(elsewhere.path)/\(command[0])"
            let result = try Program.run(Tool.path, [store] + command + [copy])
            #expect(result.status == 0, "\(result.errorText)")
            #expect(size(of: copy) < 5 << 20, "\(command)")
        }
        let rescued = "\(elsewhere.path)/rescued"
        let result = try Tool.run(
            rescued, "rescue", "--old", store, "--members", "a=10.0.0.1", "--mon-keyvaluedb=\(engine)")
        #expect(result.status == 0, "\(result.errorText)")
        #expect(size(of: rescued) < 5 << 20)
    }

    @Test(arguments: [("kLZ4Compression", "LZ4"), ("kZlibCompression", "Zlib")])
    func `A store keeps a stronger compression and its level`(option: String, name: String) throws {
        try makeStore(.rocksdb, settings: "compression=\(option),compression_opts={level=5}")
        let before = size(of: store)
        let copy = "\(elsewhere.path)/copy"
        try Tool.run(store, "store-copy", copy)
        let compressions = try DatabaseSnapshot(path: "\(copy)/store.db").bytesByCompression.keys
        #expect(compressions.map(\.name) == [name])
        #expect(compressions.map(\.level) == [5])
        #expect(try Tool.run(store, "compact").status == 0)
        #expect(size(of: store) <= before)
    }

    @Test func `A compression that ceph-mon lacks is named and not applied`() throws {
        try Tool.run(SmallStore.path, "store-copy", store, "128", "rocksdb")
        let result = try Tool.run(store, "compact", "--mon_rocksdb_options=compression=kZSTD")
        #expect(result.errorText.contains("ignoring compression"), "\(result.errorText)")
        #expect(
            try DatabaseSnapshot(path: "\(store)/store.db").bytesByCompression.keys.map(\.name) == ["Snappy"])
    }

    @Test(arguments: StoreEngine.allCases)
    func `A compaction never makes a store larger, unless options ask for that`(engine: StoreEngine) throws {
        try makeStore(engine)
        // One block for all keys is smaller than any format that the tool chooses.
        let options = [
            "--leveldb_block_size=4M", "--rocksdb_block_size=4M", "--rocksdb_bloom_bits_per_key=0",
        ]
        try Program.run(Tool.path, [store, "compact"] + options)
        let smallest = size(of: store)
        #expect(try Tool.run(store, "compact").status == 0)
        #expect(size(of: store) <= smallest)
        try Tool.run(
            store, "compact", "--leveldb_compression=false",
            "--mon_rocksdb_options=compression=kNoCompression")
        #expect(size(of: store) > 24 << 20)
    }
}
