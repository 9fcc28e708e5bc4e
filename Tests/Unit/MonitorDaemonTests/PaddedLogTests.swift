import DatabaseReader
import Foundation
import MonitorStore
import NIOCore
import StoreCheck
import Synchronization
import SystemSupport
import TestSupport
import Testing

@testable import MonitorDaemon

/// The zeros with which the engines' file layers pad the last block of a write-ahead log.
@Suite(.enabled("only ext4 and XFS are padded") { PaddedStore.isPossible })
struct PaddedLogTests {
    private static let blockSize = 32 << 10
    private static let sectorSize = 512

    @Test(arguments: StoreEngine.allCases)
    func `small synced writes change the size of the log once per block`(engine: StoreEngine) throws {
        let store = try PaddedStore(engine)
        var sizes: Set<Int> = []
        for _ in 0..<90 {
            try store.write(bytes: 1000)
            sizes.insert(try store.log().count)
        }
        #expect(sizes == [Self.blockSize, 2 * Self.blockSize, 3 * Self.blockSize])
    }

    @Test(arguments: StoreEngine.allCases)
    func `a large write is not followed by zeros`(engine: StoreEngine) throws {
        let store = try PaddedStore(engine)
        try store.write(bytes: 100)
        try store.write(bytes: 100_000)
        #expect(try store.log().last == PaddedStore.filler)
    }

    @Test(arguments: StoreEngine.allCases)
    func `a closed log has no padding`(engine: StoreEngine) throws {
        let store = try PaddedStore(engine)
        try store.write(bytes: 100)
        store.close()
        #expect(try store.log().last == PaddedStore.filler)
    }

    @Test(arguments: StoreEngine.allCases)
    func `any subset of the unsynced sectors leaves every synced write and no corruption`(engine: StoreEngine)
        throws
    {
        let store = try PaddedStore(engine)
        try store.write(bytes: 700)
        let synced = try store.log()
        try store.write(bytes: 600, sync: false)
        try store.write(bytes: 650, sync: false)
        let written = try store.log()
        store.close()
        let unsyncedSectors = 1...4
        for subset in 0..<1 << unsyncedSectors.count {
            var log = synced
            for (bit, sector) in unsyncedSectors.enumerated() where subset >> bit & 1 == 1 {
                let range = sector * Self.sectorSize..<(sector + 1) * Self.sectorSize
                log[range] = written[range]
            }
            try store.replaceLog(with: log)
            #expect(try store.sequenceAtStart() ?? 0 >= 1, "sectors \(String(subset, radix: 2))")
        }
    }

    @Test(arguments: StoreEngine.allCases)
    func `the tools end a log where the monitor does, and keep its rest`(engine: StoreEngine) throws {
        let store = try PaddedStore(engine)
        try store.write(bytes: 700)
        try store.write(bytes: 3000, sync: false)
        var log = try store.log()
        store.close()
        log.resetBytes(in: 3 * Self.sectorSize..<4 * Self.sectorSize)
        try store.replaceLog(with: log)
        let tool = Program.built("monstore-tool")
        let listing = try Program.run(tool, [store.database, "list"])
        try #require(listing.status == 0, "\(listing.errorText)")
        #expect(try store.checkFindings() == [])
        #expect(
            try Program.run(tool, [store.database, "set", "a", "b", "ver", "1", "--no-undo"]).status == 0)
        #expect(FileSystem.exists("\(store.database)/../unsynced_tail"))
    }

    @Test(arguments: StoreEngine.allCases)
    func `a copy that a write has overtaken is an intact earlier state`(engine: StoreEngine) throws {
        let store = try PaddedStore(engine)
        try store.write(bytes: 700)
        let before = try store.log()
        for _ in 0..<3 { try store.write(bytes: 700) }
        let after = try store.log()
        store.close()
        try store.replaceLog(with: before.prefix(1024) + after.dropFirst(1024))
        #expect(try store.checkFindings() == [.salvage])
        try store.forgetSyncedWrites()
        #expect(try store.checkFindings() == [])
        #expect(try store.sequenceAtStart() == 1)
    }

    @Test(arguments: StoreEngine.allCases)
    func `a zeroed sector before the padding is corruption, also in a copy`(engine: StoreEngine) throws {
        let store = try PaddedStore(engine)
        for _ in 0..<4 { try store.write(bytes: 700) }
        let intact = try store.log()
        store.close()
        try store.forgetSyncedWrites()
        for sector in 0..<4 {
            var log = intact
            log.resetBytes(in: sector * Self.sectorSize..<(sector + 1) * Self.sectorSize)
            try store.replaceLog(with: log)
            #expect(throws: StoreError.self, "sector \(sector)") { try store.checkFindings() }
            #expect(throws: StoreError.self, "sector \(sector)") { try store.sequenceAtStart() }
        }
    }

    @Test(arguments: StoreEngine.allCases)
    func `a flipped bit before the padding is corruption, and no unsynced tail`(engine: StoreEngine) throws {
        let store = try PaddedStore(engine)
        // After a power loss, `store_synced` may not know the last syncs.
        for _ in 0..<2 { try store.writeUnwitnessed(bytes: 40) }
        let intact = try store.log()
        store.close()
        let end = try #require(intact.lastIndex { $0 != 0 }) + 1
        for bit in 0..<8 * end {
            var log = intact
            log[bit / 8] ^= 1 << (bit % 8)
            try store.replaceLog(with: log)
            #expect(throws: StoreError.self, "bit \(bit)") { try store.sequenceAtStart() }
        }
    }

    @Test(arguments: StoreEngine.allCases)
    func `a synced write that has turned into padding is noticed`(engine: StoreEngine) throws {
        let store = try PaddedStore(engine)
        try store.write(bytes: 100)
        let earlier = try store.log()
        try store.write(bytes: 100)
        store.close()
        for log in [earlier, Data(count: Self.blockSize)] {
            try store.replaceLog(with: log)
            let error = #expect(throws: StoreError.self) { try store.sequenceAtStart() }
            #expect(error?.description.contains("store_synced") == true)
        }
    }

    @Test(.tier(.slow), .ownThreads, arguments: StoreEngine.allCases)
    func `a reader never takes a write in progress for corruption`(engine: StoreEngine) throws {
        let store = try PaddedStore(engine)
        let database = store.database
        let reader = Reader()
        Thread.detachNewThread { reader.readUntilStopped(database) }
        defer { reader.stop() }
        for _ in 0..<Tier.count(40, long: 4000) {
            let before = reader.snapshots.load(ordering: .relaxed)
            for number in 0..<100 { try store.write(bytes: 1500, sync: number % 10 == 0) }
            // Each flush makes the reader start again, so constant flushes could starve it.
            try waitUntil("a snapshot") { reader.snapshots.load(ordering: .relaxed) > before }
            // A short log keeps the reader busy with the last block.
            try store.flush()
        }
        #expect(reader.errors.withLock { $0 } == [])
    }
}

private final class Reader: Sendable {
    let snapshots = Atomic(0)
    let errors = Mutex<[String]>([])
    private let isStopped = Atomic(false)
    private let ended = DispatchSemaphore(value: 0)

    func readUntilStopped(_ database: String) {
        while !isStopped.load(ordering: .relaxed) {
            do {
                _ = try DatabaseSnapshot(path: database)
            } catch {
                errors.withLock { $0.append("\(error)") }
            }
            snapshots.add(1, ordering: .relaxed)
        }
        ended.signal()
    }

    func stop() {
        isStopped.store(true, ordering: .relaxed)
        ended.wait()
    }
}

/// A store that is open as in a daemon.
private final class PaddedStore {
    static let filler: UInt8 = 0x5a
    static var isPossible: Bool { [.ext4, .xfs].contains(FileSystemType(of: NSTemporaryDirectory())) }

    let database: String
    private let directory: TemporaryDirectory
    private var unguarded: (any DatabaseStore)?
    private var guarded: GuardedStore?

    init(_ engine: StoreEngine) throws {
        directory = try TemporaryDirectory()
        database = "\(directory.path)/store.db"
        var options = StoreOptions()
        options.createIfMissing = true
        let opened = try engine.open(database, options: options)
        unguarded = opened
        guarded = GuardedStore(
            opened, witness: SyncWitness(in: directory.path, database: database, sequence: 0))
    }

    func write(bytes: Int, sync: Bool = true) throws { try guarded?.write(Self.batch(bytes), sync: sync) }

    func writeUnwitnessed(bytes: Int) throws { try unguarded?.write(Self.batch(bytes), sync: true) }

    func flush() throws { try guarded?.compact(from: nil, to: nil) }

    func close() {
        guarded = nil
        unguarded = nil
    }

    func log() throws -> Data { try Data(contentsOf: logFile()) }

    func replaceLog(with bytes: Data) throws { try bytes.write(to: logFile()) }

    func forgetSyncedWrites() throws { try FileSystem.remove("\(directory.path)/\(SyncedWrites.fileName)") }

    /// The fixes for what `check` finds in the log.
    func checkFindings() throws -> [Finding.Fix] {
        _ = try SnapshotStore(path: database)
        return try StoreChecker.SmallFiles(MonitorDirectory(path: directory.path)).losses.map(\.fix)
    }

    /// Verifies the store as a starting monitor does.
    func sequenceAtStart() throws -> UInt64? {
        let files = try MonitorDirectory(path: directory.path)
        if let hole = StoreVerification.unsyncedTail(of: files, in: directory.path) {
            _ = try StoreVerification.trim(at: hole, of: files, in: directory.path)
        }
        return try StoreVerification.run(on: files, in: directory.path)
    }

    private func logFile() throws -> URL {
        let logs = try FileManager.default.contentsOfDirectory(atPath: database).filter {
            $0.hasSuffix(".log")
        }
        return URL(fileURLWithPath: "\(database)/\(try #require(logs.max()))")
    }

    private static func batch(_ bytes: Int) -> WriteBatch {
        var batch = WriteBatch()
        batch.put(StoreKey("test", "key"), ByteBuffer(repeating: filler, count: bytes))
        return batch
    }
}
