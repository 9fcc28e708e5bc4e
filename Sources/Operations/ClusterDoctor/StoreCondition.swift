import StoreCheck

/// The findings of `check` for a stopped monitor, grouped by the step that they call for.
struct StoreCondition: Sendable {
    /// The errors in the store, as one sentence; nil if there is none.
    var corruption: String?
    /// The finding that a start would clear the store.
    var pendingSync: String?
    /// An error in the keyring, which is no part of the store, so that no repair restores it.
    var keyringFault: QuorumFinding?
    var warnings: [String] = []

    var faults: [QuorumFinding] {
        [
            corruption.map { QuorumFinding(.storeCorrupt, $0) },
            pendingSync.map { QuorumFinding(.syncPending, $0) },
            keyringFault,
        ].compactMap(\.self)
    }
}

extension StoreCondition {
    /// - Parameter path: the data directory.
    init(_ report: CheckReport, path: String) {
        let errors = report.faults.filter { $0.severity == .error && $0 != report.pendingSync }
        corruption = errors.first { $0.location != "keyring" }.map {
            "check finds \(report.verdict): \($0.summary)"
        }
        pendingSync = report.pendingSync.map { "check: \($0.summary)" }
        keyringFault = errors.first { $0.location == "keyring" }.map {
            QuorumFinding(.cannotStart, "check: \($0.summary)", advice: $0.fixText(path: path))
        }
        let others = report.faults.filter { $0.severity != .error || $0 == report.pendingSync }
        warnings = others.prefix(3).map { "check: \($0.summary)" }
    }
}
