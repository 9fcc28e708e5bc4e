import CephCluster
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorServices

/// Creates this monitor's own entries for the cluster log, and numbers them.
final class ClusterLogWriter: MonitorComponent {
    unowned let monitor: Monitor
    private var logSequence: UInt64 = 0

    init(monitor: Monitor) { self.monitor = monitor }

    func write(_ priority: ClogType, channel: String, canWait: Bool, _ text: String) {
        // Copy cluster log lines to the monitor's own log. Audit lines are too numerous.
        if channel != LogChannel.audit {
            environment.log(
                priority == .error ? -1 : 0, .none, "log_channel(\(channel)) log \(priority) : \(text)")
        }
        logSequence &+= 1
        let entry = LogEntry(
            name: AuthEntityName(.mon, monitor.name), rank: EntityName(.mon, Int64(monitor.rank)),
            addresses: monmap.ranks.firstIndex(of: monitor.name).map { monitor.member.addressesByRank[$0] }
                ?? EntityAddressVector(),
            stamp: environment.now,
            sequence: logSequence, priority: priority, message: text, channel: channel)
        environment.writeOwnLogEntry(entry)
        guard monitor.tunables.commitsOwnLog.isOn(channel) else { return }
        monitor.services.log.append([entry], canWait: canWait)
    }
}

extension Monitor {
    /// Writes a line to the cluster log (`clog`). The line is committed with the log service's next proposal, and shown
    /// by `ceph -w` and `ceph log last`.
    /// - Parameter canWait: whether the line may wait for other lines, for a tick at most.
    package func clusterLog(
        _ priority: ClogType, channel: String = LogChannel.cluster, canWait: Bool = false, _ text: String
    ) {
        clusterLogWriter.write(priority, channel: channel, canWait: canWait, text)
    }
}
