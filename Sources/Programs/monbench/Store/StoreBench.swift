import ArgumentParser
import MonitorStore
import SystemSupport

/// `monbench store`: measures commit latency, from proposal to reply, without a network.
struct StoreBench: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "store",
        abstract: "Commits through Paxos, the services and a store in this process, without a network.",
        discussion: """
            With the workload 'keys', each proposer sends 'config-key set' and waits for the reply before sending the \
            next. The workload 'monitor' fills a store of up to 1 GB, and then commits osdmap epochs and log batches in \
            turn, with their trims and compactions. The fsync floor is the time to overwrite and sync one value on the \
            same disk. Several directories take turns in five rounds, and are printed side by side.

              monbench store --directory /var/lib/ceph --proposers 1,32
              monbench store --directory /mnt/a --directory /mnt/b --workload monitor
              monbench store --engines leveldb,rocksdb -f json
            """)

    @Option(
        name: .customLong("directory"),
        help: ArgumentHelp(
            "Directory in which to create the temporary store. Repeat the option to compare disks.",
            valueName: "directory"), completion: .directory)
    var directories = [Invocation.environment["TMPDIR"] ?? "/tmp"]

    @Option(help: "The kind of commits.")
    var workload = Workload.keys

    @Option(help: "For keys: numbers of proposers, 1 to 64, with one run for each. (default: 1,32)")
    var proposers: String?

    @Option(help: "For keys: size of each value in bytes, up to 1048576. (default: 128)")
    var valueSize: Int?

    @Option(help: "For monitor: number of OSDs in the osdmap. (default: \(MonitorLoad.usualOSDs))")
    var osds: Int?

    @Option(help: "Commits in each run.")
    var commits: Int = 2000

    @Option(help: "Store backends, one run for each: leveldb, rocksdb, or leveldb,rocksdb.")
    var engines: String = "leveldb"

    @Flag(inversion: .prefixedNo, help: "Sync each commit to disk before replying.")
    var sync = true

    @OptionGroup var chart: ChartOption

    @Option(name: .shortAndLong, help: "Output format: plain or json.")
    var format = BenchFormat.plain

    func validate() throws {
        try MeasuredDisk.validate(directories)
        guard workload == .keys ? osds == nil : proposers == nil && valueSize == nil else {
            throw ValidationError(
                "--osds needs --workload monitor; --proposers and --value-size need --workload keys")
        }
        guard !numbers.isEmpty, numbers.allSatisfy({ (1...64).contains($0) }) else {
            throw ValidationError("--proposers takes numbers from 1 to 64, such as 1,8,32")
        }
        guard !chosenEngines.isEmpty else {
            throw ValidationError("--engines takes leveldb, rocksdb, or leveldb,rocksdb")
        }
        guard (0...(1 << 20)).contains(valueSize ?? 0) else {
            throw ValidationError("--value-size takes 0 to 1048576 bytes")
        }
        guard (1...10_000_000).contains(commits), (1...10_000).contains(osds ?? 1) else {
            throw ValidationError("--commits takes 1 to 10000000, --osds 1 to 10000")
        }
    }

    private var numbers: [Int] {
        let parts = (proposers ?? "1,32").split(separator: ",")
        let numbers = parts.compactMap { Int($0) }
        return numbers.count == parts.count ? numbers : []
    }

    private var chosenEngines: [StoreEngine] {
        let parts = engines.split(separator: ",")
        let engines = parts.compactMap { StoreEngine(rawValue: String($0)) }
        return engines.count == parts.count ? engines : []
    }

    func run() throws {
        let reports = try MeasuredDisk.around(directories, measure)
        print(try format.text(of: reports))
        try chart.write(reports)
    }

    private func measure(_ disks: [MeasuredDisk]) throws -> [BenchReport] {
        // The directories may share a disk.
        for disk in disks { try disk.requireSpace(for: storeSize * chosenEngines.count * disks.count) }
        let loads = try disks.map(makeLoads)
        let size = loads[0][0].valueSize
        let firstFloors = try disks.map { try SyncFloor.measure(on: $0, valueSize: size, count: commits / 2) }
        for count in BenchResult.roundSizes(of: commits) {
            for load in loads.joined() { try load.runRound(commits: count) }
        }
        return try disks.indices.map { index in
            // Measure the floor again, because the disk's speed may have changed during the runs.
            let lastFloor = try SyncFloor.measure(on: disks[index], valueSize: size, count: commits / 2)
            var conditions = disks[index].conditions(workload, valueSize: size, engines: chosenEngines)
            conditions.synced = sync
            return BenchReport(
                [firstFloors[index]] + loads[index].flatMap(\.results) + [lastFloor], conditions)
        }
    }

    /// An upper bound for the stores of one engine in one directory.
    private var storeSize: Int {
        guard workload == .keys else { return MonitorLoad.storeSize(osds: osds ?? MonitorLoad.usualOSDs) }
        return numbers.map {
            ProposerLoad.storeSize(commits: commits, proposers: $0, valueSize: valueSize ?? 128)
        }
        .reduce(0, +)
    }

    /// Returns one load for each engine and number of proposers.
    private func makeLoads(on disk: MeasuredDisk) throws -> [any StoreLoad] {
        var loads: [any StoreLoad] = []
        for engine in chosenEngines {
            let label = chosenEngines.count > 1 ? "\(engine.rawValue), " : ""
            for number in workload == .keys ? numbers : [1] {
                let store = try BenchStore(
                    in: "\(disk.scratch)/mon.\(loads.count)", engine: engine, isSynced: sync,
                    workload: workload)
                switch workload {
                case .keys:
                    loads.append(
                        ProposerLoad(store, proposers: number, valueSize: valueSize ?? 128, label: label))
                case .monitor:
                    loads.append(try MonitorLoad(store, osds: osds ?? MonitorLoad.usualOSDs, label: label))
                }
            }
        }
        return loads
    }
}
