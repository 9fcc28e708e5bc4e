import CephCluster
import ClusterRecovery
import MonitorStore
import StoreContents
import SystemSupport
import ToolAdvice

extension StoreAge {
    /// Fails if the store is outdated, unless the operator confirms on a terminal or has passed `--yes`.
    /// - Parameter asksIfUnknown: whether to ask on a terminal even without evidence, because the store will certainly run
    ///   alone. Scripts continue in that case.
    func requireConfirmation(unless yes: Bool, asksIfUnknown: Bool) throws {
        let prompt: String
        switch self {
        case .unknown:
            guard asksIfUnknown else { return }
            prompt = "Is this the newest store of the cluster?"
        case .old(let evidence):
            Terminal.note("\(evidence): OSDs will DELETE the pools created since")
            prompt = "Continue and lose those pools?"
        }
        guard !yes else { return }
        switch (Confirmation.ask(prompt), self) {
        case (.given, _), (.notAsked, .unknown): return
        case (.declined, _), (.notAsked, _): break
        }
        throw ToolError(
            .refused,
            "stopped: the store may be outdated; use `\(ToolCommand.recover)`, which imports the OSDs' newer maps, or pass "
                + "--yes to continue without them")
    }

    /// Requires confirmation if a store is outdated and has no other monitor to sync from.
    /// - Parameter path: a database or a data directory.
    static func refuseOld(_ path: String, unless yes: Bool, isAlone: Bool = false) throws {
        let store: SnapshotStore
        do { store = try SnapshotStore(path: MonitorDirectory(path: path).database) } catch {
            return Terminal.note("the store was not compared with the OSDs: \(error)")
        }
        guard isAlone || StoreProfile(store).monMap?.count == 1 else { return }
        try StoreAge(of: store) { Terminal.note($0) }.requireConfirmation(
            unless: yes, asksIfUnknown: false)
    }
}
