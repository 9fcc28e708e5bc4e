import CephCluster
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices
import MonitorStore
import NIOCore

/// The metrics in Prometheus's text format.
final class Metrics {
    private let monitor: Monitor
    private let counters: CounterCollection
    private let network: MonitorNetwork?
    private var made: (time: NIODeadline, text: String)?

    init(monitor: Monitor, counters: CounterCollection, network: MonitorNetwork?) {
        self.monitor = monitor
        self.counters = counters
        self.network = network
    }

    /// The metrics, cached for 200 ms because the endpoint is unauthenticated and has no rate limit.
    var recentText: String {
        let now = NIODeadline.now()
        if let made, now - made.time < .milliseconds(200) { return made.text }
        let text = text
        made = (now, text)
        return text
    }

    private var text: String {
        var lines: [String] = []
        func add(_ name: String, _ help: String, _ type: String, _ values: [String]) {
            lines.append("# HELP ceph_mon_\(name) \(help)")
            lines.append("# TYPE ceph_mon_\(name) \(type)")
            lines.append(contentsOf: values.map { "ceph_mon_\(name)\($0)" })
        }
        let states: [Monitor.State] = [.probing, .synchronizing, .electing, .leader, .peon]
        add(
            "state", "The monitor's state: 1 for the current one.", "gauge",
            states.map { "{state=\"\($0.rawValue)\"} \($0 == monitor.state ? 1 : 0)" })
        add("quorum_size", "Monitors in the quorum.", "gauge", [" \(monitor.quorum.count)"])
        add(
            "paxos_last_committed", "The last committed version.", "counter",
            [" \(monitor.paxos.lastCommitted)"])
        let latency = monitor.paxos.counters.commitLatency
        add(
            "paxos_commit_latency_seconds", "Time from proposal to readable commit.",
            "histogram",
            latency.buckets.map { "_bucket{le=\"\($0.bound)\"} \($0.count)" } + [
                "_sum \(latency.total.sum.inSeconds)", "_count \(latency.total.count)",
            ])
        add(
            "longest_turn_seconds", "Longest recent time that the monitor spent handling a single event.",
            "gauge",
            [" \(monitor.longestTurn.inSeconds)"])
        add("mon_num_connections", "Open connections.", "gauge", [" \(network?.connectionCount ?? 0)"])
        add("mon_election_epoch", "Epoch of the last election.", "gauge", [" \(monitor.electionEpoch)"])
        let scrub = monitor.lastScrub
        add(
            "last_scrub_timestamp_seconds", "When a scrub last finished; 0 if none has.", "gauge",
            [" \(scrub.finished.seconds)"])
        add(
            "scrub_mismatches", "Monitors whose stores differed in that scrub.", "gauge",
            [" \(scrub.mismatches.count)"])
        add(
            "scrub_unfinished", "1 if a later scrub is running or was aborted.", "gauge",
            [" \(scrub.isUnfinished ? 1 : 0)"])
        add(
            "corrupt_stores", "Corrupt stores that self-repair has replaced and kept.", "gauge",
            [" \(monitor.environment.corruptStores().count)"])
        add("untrimmed_osdmaps", "Epochs of the osdmap that the store holds.", "gauge", [" \(storedOSDMaps)"])
        add("health_check", "1 for each health check of the monitors that fails.", "gauge", healthChecks)
        let data = monitor.environment.dataStatistics()
        add(
            "\(counters.engine.rawValue)_bytes", "Size of the database.", "gauge",
            [" \(data.storeStats.bytesTotal)"])
        add("disk_bytes", "Size of the file system that the store is on.", "gauge", [" \(data.bytesTotal)"])
        add(
            "disk_available_bytes", "Free space in the file system that the store is on.", "gauge",
            [" \(data.bytesAvailable)"])
        for counter in counters.all {
            let (name, help) = (Self.name(of: counter), counter.description + ".")
            switch counter.value {
            case .gauge(let value): add(name, help, "gauge", [" \(value)"])
            case .counter(let value): add(name, help, "counter", [" \(value)"])
            case .time(let time): add(name, help, "counter", [" \(time.inSeconds)"])
            case .sum(let count, let sum): add(name, help, "summary", ["_sum \(sum)", "_count \(count)"])
            case .average(let count, let sum):
                add(name, help, "summary", ["_sum \(sum.inSeconds)", "_count \(count)"])
            }
        }
        return lines.joined(separator: "\n") + "\n"
    }

    private var storedOSDMaps: UInt64 {
        let service = monitor.services.osdMaps
        let first = max(service.firstCommitted, 1)
        return service.lastCommitted < first ? 0 : service.lastCommitted - first + 1
    }

    /// A monitor outside the quorum knows only an old report.
    private var healthChecks: [String] {
        guard monitor.isInQuorum else { return [] }
        return monitor.services.health.report.checks.checks.compactMap { code, check in
            guard code.hasPrefix("MON_"),
                code.allSatisfy({ $0.isASCII && ($0.isUppercase || $0.isNumber || $0 == "_") })
            else { return nil }
            return "{code=\"\(code)\",severity=\"\(check.severity == .error ? "error" : "warning")\"} 1"
        }
    }

    /// Builds a metric name such as `throttle_mon_client_bytes_val`, replacing characters that Prometheus
    /// does not allow.
    private static func name(of counter: PerfCounter) -> String {
        let prefix = counter.group + "_"
        let name = counter.name.hasPrefix(prefix) ? counter.name : prefix + counter.name
        return String(name.map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "_" })
    }
}
