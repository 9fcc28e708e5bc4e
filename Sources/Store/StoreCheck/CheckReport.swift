import CephCommon
import MonitorStore

/// The findings of a check, and how much of the store it covered.
package struct CheckReport: Sendable {
    /// The findings, with errors first.
    package let findings: [Finding]
    /// The number of findings that exceeded the limit and were dropped.
    package let dropped: Int
    package let keys: UInt64
    /// The number of values whose type is known.
    package let values: UInt64
    /// The number of services with keys in the store.
    package let services: Int

    /// Creates the report for a database that cannot be opened.
    package init(unreadable error: StoreError) {
        let sentence = "\(error.description); \(StoreChecker.unreadable)"
        findings = [Finding(.error, "database", sentence, fix: .salvage)]
        (dropped, keys, values, services) = (0, 0, 0, 0)
    }

    init(findings: [Finding], dropped: Int, keys: UInt64, values: UInt64, services: Int) {
        (self.findings, self.dropped) = (findings, dropped)
        (self.keys, self.values, self.services) = (keys, values, services)
    }

    /// This report without findings about per-monitor keys, which backups do not contain.
    package var ofBackup: CheckReport {
        CheckReport(
            findings: findings.filter { finding in
                !["monitor/", "monitor_store/"].contains { finding.location.hasPrefix($0) }
            }, dropped: dropped, keys: keys, values: values, services: services)
    }

    /// Whether database files are corrupt, so that only their intact parts can be read.
    package var needsSalvage: Bool { findings.contains { $0.fix == .salvage } }

    /// Whether a monitor can start on the store, as far as the check tested that.
    package var isStartable: Bool {
        !findings.contains { ["start", "database", "monitor/magic"].contains($0.location) }
    }

    package func count(_ severity: Finding.Severity) -> Int {
        findings.count { $0.severity == severity }
    }

    /// The errors and warnings, with errors first.
    package var faults: [Finding] { findings.filter { $0.severity != .info } }

    /// The finding that a monitor will clear the store at startup, because a sync was requested or did not finish.
    package var pendingSync: Finding? { faults.first { $0.location.hasPrefix(StorePrefix.sync + "/") } }

    /// The findings that forbid using the store as it is: errors, recorded gaps and a pending sync.
    package var defects: [Finding] {
        let gaps = [
            RepairDoubts.key.description, StoreChecker.SmallFiles.droppedTables,
            StoreChecker.SmallFiles.database,
        ]
        let sync = pendingSync
        return faults.filter { $0.severity == .error || gaps.contains($0.location) || $0 == sync }
    }

    /// A defect that a loss of keys can cause, and that does not show which keys are lost.
    package var signOfLostKeys: Finding? {
        let others = MonitorDirectory.smallFiles + [RepairDoubts.key.description, pendingSync?.location]
        return defects.first { $0.fix != .salvage && !others.contains($0.location) }
    }

    /// Whether the store has no ``defects``. Other warnings, such as wasted space, leave it usable.
    package var isComplete: Bool { defects.isEmpty && dropped == 0 }

    /// Whether the report has no errors and no warnings. Only such a store is called intact.
    package var isClean: Bool { count(.error) == 0 && count(.warning) == 0 && dropped == 0 }

    /// The overall result, such as `clean` or `2 errors, 1 warning`.
    package var verdict: String {
        if isClean { return "clean" }
        let parts = [(count(.error), "error"), (count(.warning), "warning"), (dropped, "more finding")]
        return parts.filter { $0.0 > 0 }.map { "\($0.0) \($0.1)\($0.0 == 1 ? "" : "s")" }
            .joined(separator: ", ")
    }

    /// The coverage of the check, such as `checked 1200 keys, 1100 values of 10 services`.
    package var extent: String { "checked \(keys) keys, \(values) values of \(services) services" }

    /// - Parameter path: the store's path as the user gave it, for the suggested commands.
    package func dump(
        path: String, isBackup: Bool = false, seconds: Double, to formatter: inout CephFormatter
    ) {
        formatter.array("findings") { list in
            for finding in findings {
                list.object("finding") {
                    $0.string("severity", finding.severity.rawValue)
                    $0.string("key", finding.location)
                    $0.string("message", finding.sentence)
                    if let fix = finding.fixText(path: path, isBackup: isBackup) { $0.string("mend", fix) }
                    $0.bool("repairable", finding.isRepairable)
                }
            }
        }
        formatter.object("summary") {
            $0.int("errors", count(.error))
            $0.int("warnings", count(.warning))
            $0.int("infos", count(.info))
            $0.int("not_listed", dropped)
            $0.int("keys", keys)
            $0.int("values", values)
            $0.int("services", services)
            $0.float("seconds", seconds)
            $0.string("verdict", verdict)
        }
    }
}
