import ArgumentParser
import ByteText
import MonitorStore

/// `monbench disk`: judges whether a disk is fast enough for a monitor.
struct DiskBench: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "disk", abstract: "Judges whether a disk is fast enough for a monitor.",
        discussion: """
            Fills a temporary store of up to 1 GB, and then commits ten osdmap epochs and ten log batches per second, \
            with their trims and compactions. A busy cluster commits about one of each. The load also slows a monitor \
            that is running on the same disk.

            The disk passes if its slowest commits leave the default lease and election timers a safe margin. \
            The exit status is 2 if a disk fails.

              monbench disk --directory /var/lib/ceph
              monbench disk --directory /mnt/ssd --directory /mnt/hdd --chart disks.svg
            """)

    private static let commitsPerSecond = 20

    @Option(
        name: .customLong("directory"),
        help: ArgumentHelp(
            "A directory on the disk. Repeat the option to compare disks.", valueName: "directory"),
        completion: .directory)
    var directories: [String]

    @Option(help: "Duration of the measurement on each disk.")
    var seconds = 20

    @Option(help: "Number of OSDs in the osdmap.")
    var osds = MonitorLoad.usualOSDs

    @Option(help: "Store backend.")
    var engine = StoreEngine.rocksdb

    @OptionGroup var chart: ChartOption

    @Option(name: .shortAndLong, help: "Output format: plain or json.")
    var format = BenchFormat.plain

    func validate() throws {
        try MeasuredDisk.validate(directories)
        guard (1...86_400).contains(seconds), (1...10_000).contains(osds) else {
            throw ValidationError("--seconds takes 1 to 86400, --osds 1 to 10000")
        }
    }

    func run() throws {
        var reports: [BenchReport] = []
        // One store is removed before the next is made, because the directories may share a disk.
        for directory in directories {
            reports += try MeasuredDisk.around([directory]) { try $0.map(measure) }
        }
        print(try format.text(of: reports))
        if format == .plain {
            for (directory, report) in zip(directories, reports) {
                if let verdict = report.document.verdict {
                    print("\n" + verdict.text(for: Escape.line(directory)))
                }
            }
        }
        try chart.write(reports)
        guard reports.allSatisfy({ $0.document.verdict?.passed == true }) else { throw ExitCode(2) }
    }

    private func measure(_ disk: MeasuredDisk) throws -> BenchReport {
        try disk.requireSpace(for: MonitorLoad.storeSize(osds: osds))
        let floor = try SyncFloor.measure(on: disk, valueSize: 128, count: 200)
        // Every commit would miss the limit, and filling the store could take very long.
        guard floor.percentile(50) <= DiskVerdict.usualLimit else {
            var report = BenchReport([floor], disk.conditions(.keys, valueSize: 128, engines: []))
            report.document.verdict = DiskVerdict(floor)
            return report
        }
        let store = try BenchStore(
            in: "\(disk.scratch)/mon", engine: engine, isSynced: true, workload: .monitor)
        let load = try MonitorLoad(store, osds: osds)
        try load.run(for: .seconds(seconds), commitsPerSecond: Self.commitsPerSecond)
        let conditions = disk.conditions(.monitor, valueSize: load.valueSize, engines: [engine])
        var report = BenchReport([floor] + load.results, conditions)
        report.document.verdict = DiskVerdict(load.all)
        return report
    }
}

extension StoreEngine: ExpressibleByArgument {}
