import CephCluster
import CephEncoding
import Consensus
import Monitor

/// The destination of the daemon's own log lines, and of the cluster log.
public protocol DaemonLog: Sendable {
    /// Whether lines of this level are written or kept in memory. Callers skip formatting all other lines.
    func isWanted(_ level: Int, _ subsystem: LogSubsystem) -> Bool
    func write(_ level: Int, _ subsystem: LogSubsystem, _ line: String, at time: UTime)
    func writeCluster(_ entries: [LogEntry])
    /// Handles an entry of the cluster log that this monitor has created, before it is committed.
    func writeOwn(_ entry: LogEntry)
}

/// Writes errors to standard error and drops everything else. Used by benchmarks and offline queries.
public struct QuietLog: DaemonLog {
    public init() {}
    public func isWanted(_ level: Int, _ subsystem: LogSubsystem) -> Bool { level < 0 }
    public func write(_ level: Int, _ subsystem: LogSubsystem, _ line: String, at time: UTime) {
        StandardError.write("\(line)\n")
    }
    public func writeCluster(_ entries: [LogEntry]) {}
    public func writeOwn(_ entry: LogEntry) {}
}
