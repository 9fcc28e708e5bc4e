import CephCluster
import CephCommon
import CephEncoding
import MonitorStore
import ToolAdvice

// Checks of the log summaries and the auth database. Each full version must equal the previous one with the
// incrementals applied.

extension StoreChecker {
    /// `logm` keeps a summary for every version (LogMonitor::should_stash_full).
    mutating func checkLogSummaries() throws {
        var before: LogSummary?
        for version in scan.usableFulls(StorePrefix.log).versions {
            guard let stored = try value(.full(StorePrefix.log, version), as: LogSummary.self) else {
                continue
            }
            defer { before = stored }
            guard var made = before, made.version &+ 1 == version, stored.channelBounds.isEmpty,
                let change = try value(StoreKey(StorePrefix.log, "\(version)"), as: LogVersion.self)
            else { continue }
            // The number of lines is an option (mon_log_max_summary).
            made.apply(change, keeping: stored.tailByChannel.values.map(\.count).max() ?? 0)
            // Different bytes may still be another encoding of the same contents.
            let bytes = made.encoded()
            if try reader.value(of: .full(StorePrefix.log, version)) != bytes, bytes != stored.encoded() {
                list.add(
                    .warning, "logm/full_\(version)",
                    "does not match the previous summary with logm/\(version) applied",
                    fix: .advice("none needed; `ceph log last` may omit some entries"))
            }
        }
    }

    /// `auth` stores a full version periodically, and a monitor applies the later incrementals at startup
    /// (AuthMonitor::update_from_paxos).
    mutating func checkAuth() throws {
        var table: (version: UInt64, full: AuthFull)?
        let fulls = scan.usableFulls(StorePrefix.auth)
        for version in Set(scan.usable(StorePrefix.auth).versions).union(fulls.versions).sorted() {
            let stored = try value(.full(StorePrefix.auth, version), as: AuthFull.self)
            let change = try value(StoreKey(StorePrefix.auth, "\(version)"), as: AuthVersion.self)
            guard let before = table, before.version &+ 1 == version, let change else {
                table = stored.map { (version, $0) }
                continue
            }
            var made = before.full
            do {
                try made.apply(change)
            } catch {
                list.add(
                    .error, "auth/\(version)", "cannot be applied to the previous auth database: \(error)",
                    fix: .advice(Self.elsewhere))
                table = stored.map { (version, $0) }
                continue
            }
            if let stored, stored.encoded(level: release) != made.encoded(level: release) {
                list.add(
                    .warning, "auth/full_\(version)",
                    "does not match the previous auth database with the incrementals applied",
                    fix: .advice("compare the output of `ceph auth ls` with that of another monitor"))
            }
            table = (version, stored ?? made)
        }
    }
}
