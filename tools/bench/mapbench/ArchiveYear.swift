import ArgumentParser
import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ClusterArchive
import Consensus
import ConsensusTypes
import Monitor
import MonitorHarness
import MonitorServices
import MonitorStore
import NIOCore
import SeededRandom
import TestClusters

/// `mapbench archive`: generates the archive of a busy cluster, to measure its size and query times.
struct ArchiveYear: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "archive",
        abstract:
            "Generates a year of 'monctl follow' archive for a cluster with this osdmap.",
        discussion: """
            OSDs are marked out and in, keys, options and pools change, and the manager reports every five seconds. Reports \
            are not generated for days that the archive would thin out.
            """)

    @Argument(help: "osdmap file") var path: String
    @Argument(help: "directory to create for the archive") var archive: String
    @Option(help: "days to generate") var days = 365
    @Option(help: "osdmap epochs per day") var epochs = 300
    @Option(help: "seconds between manager reports") var interval = 5

    func run() throws {
        let map = try MapBench.read(path)
        var options = MonitorOptions()
        // The simulated OSDs and manager report rarely, so disable their timeouts. Fewer ticks save time.
        for (name, value) in [
            ("mon_osd_report_timeout", "1000000000"), ("mon_mgr_beacon_grace", "1000000000"),
            ("mon_session_timeout", "1000000000"), ("mon_tick_interval", "60"),
        ] {
            try options.set(name, to: value, at: .file)
        }
        let (monitor, environment) = try LargeMonitor.start(with: map, options: options)
        let writer = try ArchiveWriter(path: archive)
        var year = try Year(
            monitor: monitor, environment: environment, writer: writer, osds: Int(map.maxOSD),
            pools: map.pools.count, interval: interval)
        let keeping = RetentionPolicy()
        for day in 0..<days {
            try year.trimOldMaps()
            try year.copy()
            // Skip the reports that the retention policy would remove anyway.
            let age = UInt32(days - day) * 86400
            let keepsAllReports = age <= keeping.all + 86400
            try year.day(epochs: epochs, reports: keepsAllReports ? 86400 / interval : 24)
            if day % 7 == 6 || day == days - 1 {
                try keeping.apply(to: archive, secret: nil, now: environment.now)
                print("day \(day + 1): Paxos version \(writer.last?.version ?? 0)")
            }
        }
    }
}

private struct Year {
    let monitor: Monitor
    let environment: SteppedEnvironment
    let writer: ArchiveWriter
    let osds: Int
    let pools: Int
    let interval: Int
    private var random = SeededRandom(seed: 1)
    private var digest = PGMapDigest()
    private var number = 0
    private let manager = ConnectionID(77)

    init(
        monitor: Monitor, environment: SteppedEnvironment, writer: ArchiveWriter, osds: Int, pools: Int,
        interval: Int
    ) throws {
        (self.monitor, self.environment, self.writer) = (monitor, environment, writer)
        (self.osds, self.pools, self.interval) = (osds, pools, interval)
        digest.osdLastSeq = [UInt64](repeating: 1 << 40, count: osds)
        digest.numOSD = Int64(osds)
        for pool in 0..<pools { digest.poolSum[Int32(pool + 1)] = PoolStat() }
        for osd in 0..<osds { digest.numPGByOSD[Int32(osd)] = PGMapDigest.PGCount() }
        let session = Session(connection: manager, name: EntityName(.mgr, 77))
        session.caps = .allowAll
        session.isAuthenticated = true
        monitor.sessionOpened(session)
        beacon(isAvailable: false)
        try environment.advance(by: .seconds(10))
    }

    /// Trims old osdmaps. In a real cluster, the OSDs' beacons allow this.
    func trimOldMaps() throws {
        let newest = try environment.memory.version(.lastCommitted(StorePrefix.osdMap)) ?? 1
        _ = try monitor.ask(
            json:
                #"{"prefix":"config set","who":"mon","name":"mon_osd_force_trim_to","value":"\#(newest - 1)"}"#
        )
        try environment.advance(by: .seconds(120))
    }

    /// Writes a full copy of the store, as `monctl follow` does once a day.
    mutating func copy() throws {
        let copy = try writer.beginCopy(at: environment.now)
        var part = StoreTransaction()
        var bytes = 0
        try environment.memory.forEach { prefix, key, value in
            part.put(String(cephBytes: prefix), String(cephBytes: key), ByteBuffer(bytes: value))
            bytes += value.count
            if bytes > 1 << 20 {
                try copy.append(part)
                (part, bytes) = (StoreTransaction(), 0)
            }
            return true
        }
        try copy.append(part)
        let version = try environment.memory.version(.lastCommitted(StorePrefix.paxos)) ?? 0
        try writer.finish(copy, version: version, time: environment.now)
    }

    mutating func day(epochs: Int, reports: Int) throws {
        for turn in 0..<max(reports, epochs) {
            if turn * reports / max(reports, epochs) != (turn + 1) * reports / max(reports, epochs) {
                try report()
            }
            if turn * epochs / max(reports, epochs) != (turn + 1) * epochs / max(reports, epochs) {
                try change()
            }
            try environment.advance(by: .seconds(86400 / max(reports, epochs)))
            try archiveCommits()
        }
    }

    /// Sends a manager beacon. A manager reports itself available only after it has become active.
    private func beacon(isAvailable: Bool) {
        var beacon = MMgrBeacon()
        (beacon.fsid, beacon.name, beacon.gid) = (monitor.monmap.fsid, "x", 77)
        beacon.isAvailable = isAvailable
        send(beacon)
    }

    private mutating func report() throws {
        for osd in 0..<osds { digest.osdLastSeq[osd] += UInt64(interval) }
        for pool in 0..<pools where Bool.random(using: &random) {
            digest.poolSum[Int32(pool + 1)]?.stats.sum.numObjects += Int64.random(
                in: 0..<1000, using: &random)
            digest.poolSum[Int32(pool + 1)]?.stats.sum.numWr += Int64.random(in: 0..<100_000, using: &random)
            digest.poolSum[Int32(pool + 1)]?.stats.sum.numBytes += Int64.random(
                in: 0..<1 << 30, using: &random)
        }
        beacon(isAvailable: true)
        var report = MMonMgrReport()
        report.gid = 77
        report.data = CephEncoder.encode(digest)
        send(report)
    }

    private func send(_ message: any CephMessage) {
        monitor.receive(MessageEnvelope(message, source: EntityName(.mgr, 77)), on: manager)
    }

    private mutating func change() throws {
        number += 1
        // An OSD that is marked out is marked in by the next change.
        let osd = number / 2 * 37 % osds
        let command =
            switch number % 20 {
            case 0: #"{"prefix":"config set","who":"osd.\#(osd)","name":"debug_ms","value":"\#(number % 9)"}"#
            case 1: #"{"prefix":"auth get-or-create","entity":"client.u\#(number)","caps":["mon","allow r"]}"#
            case 2: #"{"prefix":"auth rm","entity":"client.u\#(number - 1)"}"#
            case let even where even % 2 == 0: #"{"prefix":"osd out","ids":["\#(osd)"]}"#
            default: #"{"prefix":"osd in","ids":["\#(osd)"]}"#
            }
        _ = try monitor.ask(json: command)
    }

    /// Appends the new commits to the archive.
    private func archiveCommits() throws {
        environment.applied = []
        environment.lines = []
        environment.sent = []
        let last = try environment.memory.version(.lastCommitted(StorePrefix.paxos)) ?? 0
        guard let known = writer.last?.version, known < last else { return }
        var commits: [(version: UInt64, time: UTime, transaction: StoreTransaction)] = []
        for version in (known + 1)...last {
            guard let value = environment.memory.value(of: StoreKey(StorePrefix.paxos, "\(version)")) else {
                continue
            }
            commits.append((version, environment.now, try ArchivedCommit.transaction(version, value)))
        }
        try writer.append(commits)
    }
}
