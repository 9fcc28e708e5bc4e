import ArgumentParser
import CephEncoding
import FoundationEssentials
import Monitor
import MonitorDaemon
import MonitorStore
import NIOCore
import NIOPosix
import SystemSupport

/// `monbench store`: measures commit latency, from proposal to reply, without a network.
struct StoreBench: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "store",
        abstract: "Commits through Paxos, the services and a store in this process, without a network.",
        discussion: """
            Each proposer sends 'config-key set' and waits for the reply before sending the next. The fsync \
            floor is the time to overwrite and sync the same number of bytes on the same disk.

              monbench store --directory /var/lib/ceph --proposers 1,32
              monbench store --engines leveldb,rocksdb -f json
            """)

    @Option(
        help: ArgumentHelp("Directory in which to create the temporary store.", valueName: "directory"))
    var directory: String = Invocation.environment["TMPDIR"] ?? "/tmp"

    @Option(help: "Numbers of proposers, 1 to 64, with one run for each.")
    var proposers: String = "1,32"

    @Option(help: "Size of each value in bytes.")
    var valueSize: Int = 128

    @Option(help: "Commits in each run.")
    var commits: Int = 2000

    @Option(help: "Store backends, one run for each: leveldb, rocksdb, or leveldb,rocksdb.")
    var engines: String = "leveldb"

    @Flag(inversion: .prefixedNo, help: "Sync each commit to disk before replying.")
    var sync = true

    @Option(name: .shortAndLong, help: "Output format: plain or json.")
    var format = BenchFormat.plain

    func validate() throws {
        guard FileSystem.isDirectory(directory) else {
            throw ValidationError(
                "--directory \(directory): not a directory; give an existing one on the disk to measure")
        }
        guard !numbers.isEmpty, numbers.allSatisfy({ (1...64).contains($0) }) else {
            throw ValidationError("--proposers takes numbers from 1 to 64, such as 1,8,32")
        }
        guard !chosenEngines.isEmpty else {
            throw ValidationError("--engines takes leveldb, rocksdb, or leveldb,rocksdb")
        }
        guard (0...(1 << 20)).contains(valueSize) else {
            throw ValidationError("--value-size takes 0 to 1048576 bytes")
        }
        guard (1...10_000_000).contains(commits) else {
            throw ValidationError("--commits takes 1 to 10000000")
        }
    }

    private var numbers: [Int] {
        let parts = proposers.split(separator: ",")
        let numbers = parts.compactMap { Int($0) }
        return numbers.count == parts.count ? numbers : []
    }

    private var chosenEngines: [StoreEngine] {
        let parts = engines.split(separator: ",")
        let engines = parts.compactMap { StoreEngine(rawValue: String($0)) }
        return engines.count == parts.count ? engines : []
    }

    func run() throws {
        let scratch = "\(directory)/monbench-\(UUID().uuidString)"
        try FileSystem.makeDirectory(scratch, mode: 0o700)
        defer { try? FileSystem.removeTree(scratch) }
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        defer { try? group.syncShutdownGracefully() }

        var results: [BenchResult] = [
            try SyncFloor.measure(in: scratch, size: valueSize + 600, count: commits / 2)
        ]
        for engine in chosenEngines {
            for number in numbers {
                let host = try StandaloneMonitor.create(
                    in: "\(scratch)/\(engine.rawValue)-\(number)", on: group.next(), engine: engine,
                    synced: sync)
                let load = ProposerLoad(
                    host: host, proposers: number, valueSize: valueSize, commits: commits,
                    label: chosenEngines.count > 1 ? "\(engine.rawValue), " : "")
                results.append(try load.run())
                try host.stop()
            }
        }
        // Measure the floor again, because the disk's speed may have changed during the runs.
        results.append(try SyncFloor.measure(in: scratch, size: valueSize + 600, count: commits / 2))
        let report = BenchReport(
            results: results, valueSize: valueSize, synced: sync,
            fileSystem: MeasuredDisk.fileSystem(of: scratch))
        print(format == .json ? try jsonText(report.document) : report.text)
    }
}

/// Measures the time to overwrite and sync a record, which is the lower bound for a commit.
enum SyncFloor {
    static func measure(in directory: String, size: Int, count: Int) throws -> BenchResult {
        let path = "\(directory)/floor"
        let file = try OpenFile(overwriting: path, mode: 0o600)
        defer { try? FileSystem.remove(path) }
        let record = ByteBuffer(repeating: 0x5a, count: size)
        let slots = 64
        for slot in 0..<slots { try file.writeBuffer(record, at: slot * size) }
        try file.sync()
        var result = BenchResult(name: "fsync floor", proposers: 1)
        let began = ContinuousClock.now
        for index in 0..<max(count, 50) {
            let start = ContinuousClock.now
            try file.writeBuffer(record, at: index % slots * size)
            try file.syncData()
            result.record(ContinuousClock.now - start)
        }
        result.elapsed = ContinuousClock.now - began
        return result
    }
}

struct BenchError: Error, CustomStringConvertible {
    let description: String
    init(_ description: String) { self.description = description }
}
