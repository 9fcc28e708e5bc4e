import ArgumentParser
import Foundation
import MonitorHarness
import MonitorStore
import StoreCheck

/// `monfuzz repairs`: corrupts real stores, repairs them, and checks the result.
struct FuzzRepairs: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "repairs",
        abstract: "Corrupts and repairs real stores, and checks that repair does no harm.",
        discussion: """
            Each store is reduced to its latest versions, in tables and a log as a monitor writes them. Then \
            bits are flipped, sectors overwritten, files truncated or removed, and counters falsified. After the \
            repair, intact values must be unchanged, only corrupted values may be reported lost, and a monitor \
            must start on every store that is reported startable.
            """)

    @Option(parsing: .upToNextOption, help: "monitor data directories; not modified") var store: [String]
    @Option(help: "total number of trials") var count = 1000
    @Option(help: "random seed") var seed: UInt64 = 1
    @Option(help: "run only this trial") var number: Int?
    @Option(help: "directory for the corrupted copies") var directory = "/dev/shm"
    @Option(help: "keep every Nth startable result, to test with ceph-mon") var keepEvery: Int?
    @Option(help: "directory for the kept results") var into = "repaired"

    func run() throws {
        let work = "\(directory)/monfuzz-repairs-\(getpid())"
        defer { try? FileManager.default.removeItem(atPath: work) }
        try FileManager.default.createDirectory(atPath: work, withIntermediateDirectories: true)
        let stores = try store.map { try PreparedStore($0, in: "\(work)/new") }
        let trials = try stores.enumerated().map { try RepairTrial($1, in: "\(work)/\($0)") }
        let watchdog = Watchdog(limit: .seconds(120))
        var (clean, startable, failed) = (0, 0, 0)
        for index in number.map({ $0..<$0 + 1 }) ?? 0..<count {
            watchdog.begin("store \(index % trials.count) trial \(index)")
            let result = try trials[index % trials.count].run(seed: seed, number: index)
            if result.report.isClean { clean += 1 }
            if result.report.isStartable { startable += 1 }
            if !result.failures.isEmpty {
                failed += 1
                print("trial \(index) of \(stores[index % stores.count].name): \(result.damage)")
                for failure in result.failures.prefix(5) { print("  \(failure)") }
            }
            if number != nil { show(result) }
            if let keepEvery, index % keepEvery == 0, result.report.isStartable {
                try keep(result, of: stores[index % stores.count], as: "\(into)/\(index)")
            }
        }
        watchdog.end()
        print("\(count) trials from seed \(seed): \(clean) clean after the repair, \(startable) startable")
        print("\(count - failed) passed, \(failed) failed")
        if failed > 0 { throw ExitCode.failure }
    }

    private func show(_ result: RepairTrial.Result) {
        print(result.damage)
        for line in result.lost { print("lost: \(line)") }
        for finding in result.report.findings {
            print("\(finding.severity) \(finding.location): \(finding.sentence)")
        }
    }

    /// Writes the repaired store as a monitor data directory.
    private func keep(_ result: RepairTrial.Result, of store: PreparedStore, as path: String) throws {
        let files = FileManager.default
        try files.createDirectory(atPath: into, withIntermediateDirectories: true)
        let made = try MonitorDirectory.create(path: path, engine: store.engine)
        for name in MonitorDirectory.smallFiles where name != "kv_backend" {
            try? files.copyItem(atPath: "\(store.name)/\(name)", toPath: "\(path)/\(name)")
        }
        try PreparedStore.write(result.store, to: made.database, store.engine)
    }
}
