import CephCluster
import CephEncoding
import Consensus
import ConsensusTypes
import DatabaseReader
import Foundation
import Monitor
import MonitorStore
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import TestSupport
import Testing

@testable import MonitorDaemon

/// `mon_compact_on_bootstrap`, on a real store.
@Suite struct CompactionTests {
    private final class Lines: DaemonLog {
        let lines = NIOLockedValueBox<[String]>([])
        func isWanted(_ level: Int, _ subsystem: LogSubsystem) -> Bool { level <= 0 }
        func write(_ level: Int, _ subsystem: LogSubsystem, _ line: String, at time: UTime) {
            lines.withLockedValue { $0.append(line) }
        }
        func writeOwn(_ entry: LogEntry) {}
        func writeCluster(_ entries: [LogEntry]) {}
    }

    /// Creates a monitor's store in which 50,000 keys were overwritten.
    ///
    /// No background compaction can free the space. The old values are on level 2, the new values stay below the size limit of
    /// level 1, and the keys sort after all keys that the monitor reads or writes.
    private func overwrittenStore(in directory: TemporaryDirectory, on loop: any EventLoop) throws -> String {
        let path = "\(directory.path)/mon"
        try StandaloneMonitor.create(in: path, on: loop, synced: false).stop()
        var options = LevelDBOptions()
        options.writeBufferSize = 64 << 20
        let store = try onceFree { try LevelDBStore(path: "\(path)/store.db", options: options) }
        for round in 0..<2 {
            for chunk in 0..<50 {
                var batch = WriteBatch()
                for number in 0..<1000 {
                    // Use incompressible values.
                    var state = UInt64(round * 50_000 + chunk * 1000 + number) &* 0x9e37_79b9_7f4a_7c15
                    var value = ByteBuffer()
                    for _ in 0..<16 {
                        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
                        value.writeInteger(state)
                    }
                    batch.put(StoreKey("zz", "bench/\(chunk * 1000 + number)").combined, value)
                }
                try store.write(batch, sync: false)
            }
            // Compacting an empty range only turns the write buffer into a table.
            try store.compact(from: [0xfe], to: [0xff])
        }
        let levels = try SnapshotStore(path: "\(path)/store.db").snapshot.levels
        let levelsWithValues = levels.indices.filter { levels[$0].contains { $0.size > 50_000 * 128 } }
        #expect(levelsWithValues == [1, 2])
        return path
    }

    /// Retries `body`, because the writer thread may release the store shortly after shutdown.
    private func onceFree<T>(_ body: () throws -> T) throws -> T {
        var timeout = Timeout(60)
        while !timeout.isOver() {
            if let done = try? body() { return done }
            usleep(10_000)
        }
        return try body()
    }

    private func size(_ directory: String) throws -> Int {
        let files = FileManager.default
        return try files.contentsOfDirectory(atPath: "\(directory)/store.db").reduce(0) {
            $0 + ((try files.attributesOfItem(atPath: "\(directory)/store.db/\($1)")[.size] as? Int) ?? 0)
        }
    }

    /// Starts the store's monitor, waits until it leads, stops it, and returns its log lines about
    /// compactions.
    private func run(_ directory: String, on loop: any EventLoop, _ settings: [String: String]) throws
        -> [String]
    {
        let log = Lines()
        let monitor = try onceFree {
            try StandaloneMonitor.open(
                directory, on: loop, synced: false, log: log, options: MonitorOptions(settings))
        }
        try waitUntil("the monitor leads") { try loop.submit { monitor.monitor.isLeader }.wait() }
        try monitor.stop()
        return log.lines.withLockedValue { $0.filter { $0.contains("compaction") } }
    }

    @Test func `a store with overwritten keys shrinks on bootstrap, if the option says so`() throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        defer { try? group.syncShutdownGracefully() }
        let directory = try TemporaryDirectory()
        let path = try overwrittenStore(in: directory, on: group.next())
        // Opening the store turns LevelDB's log into a table, which is not a compaction.
        #expect(try run(path, on: group.next(), [:]) == [])
        let before = try size(path)
        #expect(try run(path, on: group.next(), ["mon_compact_on_bootstrap": "false"]) == [])
        #expect(Double(try size(path)) > Double(before) * 0.95)
        let lines = try run(path, on: group.next(), ["mon_compact_on_bootstrap": "true"])
        let after = try size(path)
        #expect(Double(after) < Double(before) * 0.75, "\(before) to \(after)")
        #expect(after > 50_000 * 128)
        #expect(lines.first == "bootstrap -- triggering compaction")
        let told = try #require(
            lines.last?.wholeMatch(of: /bootstrap -- finished compaction: (\d+) to (\d+) bytes in ([\d.]+) s/)
        )
        #expect(try #require(Int(told.1)) > before * 9 / 10)
        #expect(try #require(Int(told.2)) < before * 3 / 4)
        #expect(try #require(Double(told.3)) > 0)
    }
}
