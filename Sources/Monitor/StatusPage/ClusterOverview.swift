import ByteText
import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices

/// The data of the status page, as JSON: one monitor's view of its cluster, with or without a quorum.
///
/// Unauthenticated users may read it, so it has no keys, options or clients, and only the cluster log lines
/// about elections and health.
package struct ClusterOverview {
    private let monitor: Monitor
    private let osds: OSDPicture
    private let events: EventPicture
    /// Whether the monitors that are not in the quorum can be reached, by name.
    package var absences: [String: PeerReachability] = [:]
    /// When a monitor that is out of the quorum was last in one, in seconds since 1970; nil if unknown.
    package var lastQuorum: Double?
    /// Commit latencies, oldest first; empty for a monitor that is not running.
    package var commits: [CommitSample] = []
    /// Corruption found in the store, each finding with its repair command or an empty text.
    package var findings: [(text: String, mend: String)] = []
    /// Whether the data comes from a running monitor.
    package var isLive = true
    package var storeBytes: UInt64 = 0
    /// The archived moment shown; nil for the current state of a monitor or store.
    package var moment: PictureMoment?
    /// The unobserved time in which the moment shown lies, in seconds since 1970. Quorum and health are then unknown.
    package var unobservedNow: ClosedRange<Double>?

    /// - Parameters:
    ///   - osds: the picture of the current OSD map; nil to build it here.
    ///   - events: the picture of the current log; nil to build it here.
    package init(of monitor: Monitor, osds: OSDPicture? = nil, events: EventPicture? = nil) {
        self.monitor = monitor
        self.osds = osds ?? OSDPicture(monitor.services.osdMaps.committed)
        self.events = events ?? EventPicture(monitor.services.log)
    }

    package var json: [UInt8] {
        var formatter = CephFormatter.strict(.json, release: monitor.release)
        formatter.object("") { page in
            page.bool("live", isLive)
            page.float("time", monitor.environment.now.inSeconds)
            page.string("monitor", monitor.name)
            page.string("host", monitor.committedHostname ?? "")
            page.stream("fsid", monitor.monmap.fsid)
            page.string("state", monitor.state.rawValue)
            if isLive, let reason = monitor.whyNoQuorum { page.string("whyNoQuorum", reason) }
            if let lastQuorum { page.float("lastQuorum", lastQuorum) }
            page.string("release", monitor.release.name)
            page.int("store", storeBytes)
            if let moment { page.object("archive") { moment.dump(to: &$0) } }
            page.strings("findings", each: "finding", findings.map(\.text))
            page.strings("mends", each: "mend", findings.map(\.mend))
            dumpHealth(to: &page)
            dumpMonitors(to: &page)
            page.unquoted("events", events.text)
            page.array("unobserved") { list in for time in events.unobserved { list.timeRange("time", time) }
            }
            if let unobservedNow { page.timeRange("unobservedNow", unobservedNow) }
            page.array("commits") { list in for sample in commits { sample.dump(to: &list) } }
            dumpPlacementGroups(to: &page)
            dumpPools(to: &page)
            page.unquoted("osds", osds.text)
        }
        return formatter.drain()
    }

    private func dumpHealth(to page: inout CephFormatter) {
        let report = monitor.services.health.report
        page.object("health") { health in
            health.string("status", unobservedNow == nil ? "\(report.status)" : "unknown")
            health.array("checks") { list in
                for (code, check) in report.checks.checks where !report.mutes.contains(code) {
                    list.object("check") {
                        $0.string("code", code)
                        $0.stream("severity", check.severity)
                        $0.string("summary", check.summary)
                        if let subject = Self.subject(of: check, code) { $0.string("subject", subject) }
                    }
                }
            }
        }
    }

    /// The first monitor, OSD, pool or PG that a check names, quoted for a shell. The other details may name clients.
    private static func subject(of check: HealthCheck, _ code: String) -> String? {
        let line = check.detail.first ?? ""
        let words = line.split(separator: " ")
        let name: Substring? =
            switch code {
            case "MON_DOWN", "MON_DISK_BIG", "MON_CLOCK_SKEW", "OSD_DOWN": words.first?.dropFirst(4)
            case "PG_DAMAGED", "OBJECT_UNFOUND": words.dropFirst().first
            case "POOL_APP_NOT_ENABLED", "POOL_FULL":
                line.lastIndex(of: "'").map { line[..<$0].drop { $0 != "'" }.dropFirst() }
            default: nil
            }
        return name.map { Escape.shellWord(String($0)) }
    }

    private func dumpMonitors(to page: inout CephFormatter) {
        let (skews, latencies) = monitor.clockComparison
        page.array("monitors") { list in
            for (rank, name) in monitor.monmap.ranks.enumerated() {
                let isMember = monitor.isInQuorum && monitor.quorum.contains(rank)
                list.object("monitor") { fields in
                    fields.string("name", name)
                    fields.int("rank", rank)
                    fields.bool("in", isMember && isLive)
                    fields.bool("leader", isMember && isLive && rank == monitor.leader)
                    fields.bool("self", name == monitor.name)
                    if let skew = skews[Int32(clamping: rank)] { fields.float("skew", skew) }
                    if let latency = latencies[Int32(clamping: rank)] { fields.float("latency", latency) }
                    guard !isMember else { return }
                    if let answer = monitor.probeResult(of: name) {
                        fields.string("absence", answer.text)
                        fields.bool("silent", answer.isNone)
                        fields.bool("hasQuorum", answer == .inQuorum)
                    } else if let fault = monitor.fault(of: name) {
                        fields.string("absence", "\(fault.text): \(fault.advice)")
                    } else if let reachability = absences[name] {
                        fields.string("absence", reachability.absence(seenFromQuorum: monitor.isInQuorum))
                        fields.bool("silent", reachability != .connected)
                    }
                }
            }
        }
    }

    private func dumpPlacementGroups(to page: inout CephFormatter) {
        page.object("pgmap") { monitor.services.managerStats.digest.dumpSummary(to: &$0) }
    }

    private func dumpPools(to page: inout CephFormatter) {
        let map = monitor.services.osdMaps.committed
        page.array("pools") { list in
            for (id, pool) in map.pools {
                list.object("pool") {
                    $0.string("name", map.poolNames[id] ?? "\(id)")
                    $0.int("size", pool.size)
                    $0.int("pgs", pool.pgNum)
                }
            }
        }
    }
}

extension ProbeResult {
    fileprivate var isNone: Bool {
        if case .unreachable = self { true } else { false }
    }
}

extension PeerReachability {
    fileprivate func absence(seenFromQuorum isInQuorum: Bool) -> String {
        switch self {
        case .connected where isInQuorum: "running, but not in the quorum"
        case .connected: "running; quorum state unknown"
        case .refused: "not running: its host refuses the connection"
        case .unknown: "unreachable: its host or the network is down"
        }
    }
}
