import CephCluster
import CephEncoding
import Consensus
import ConsensusTypes
import Monitor

/// The destination of the daemon's own log lines, and of the cluster log.
package protocol DaemonLog: Sendable {
    /// Whether lines of this level are written or kept in memory. Callers skip formatting all other lines.
    func isWanted(_ level: Int, _ subsystem: LogSubsystem) -> Bool
    func write(_ level: Int, _ subsystem: LogSubsystem, _ line: String, at time: UTime)
    func writeCluster(_ entries: [LogEntry])
    /// Handles an entry of the cluster log that this monitor has created, before it is committed.
    func writeOwn(_ entry: LogEntry)
}

/// Writes errors to standard error and drops everything else. Used by benchmarks and offline queries.
package struct QuietLog: DaemonLog {
    package init() {}
    package func isWanted(_ level: Int, _ subsystem: LogSubsystem) -> Bool { level < 0 }
    package func write(_ level: Int, _ subsystem: LogSubsystem, _ line: String, at time: UTime) {
        StandardError.write("\(line)\n")
    }
    package func writeCluster(_ entries: [LogEntry]) {}
    package func writeOwn(_ entry: LogEntry) {}
}
