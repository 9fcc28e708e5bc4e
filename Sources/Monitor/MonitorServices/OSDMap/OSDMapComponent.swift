import CephCluster
import CephEncoding
import CephPlacement

/// A part of ``OSDMapService`` with one responsibility. A component with state of its own is a class that the
/// service owns; any other is a struct that is made where it is used.
protocol OSDMapComponent: ServiceComponent where Service == OSDMapService {}

// The accessors yield the maps in place. A getter would retain each of a map's dozens of collections, and a
// setter would copy the collection that is changed.
extension OSDMapComponent {
    /// The map that reads and subscriptions get.
    var committed: OSDMap {
        _read { yield service.committed }
    }

    /// The map that changes are checked against. Only the leader has one.
    var next: OSDMap {
        _read { yield service.pending.next }
    }

    /// The changes from ``committed`` to ``next``.
    var pending: PendingOSDMap {
        _read { yield service.pending }
    }

    /// The running change, which ``next`` does not show yet.
    var draft: OSDMapDraft {
        _read { yield service.drafts.draft }
        nonmutating _modify { yield &service.drafts.draft }
    }

    /// Changes a pool in the draft.
    func withPool(_ number: Int64, _ body: (inout PGPool) -> Void) { draft.withPool(number, of: next, body) }

    /// Runs a change outside the map only if the draft is kept.
    func ifKept(_ effect: @escaping () throws -> Void) { service.drafts.ifKept(effect) }

    /// Writes to the cluster log only if the draft is kept.
    func logIfKept(_ priority: ClogType, _ text: String) {
        ifKept { [context] in context.clusterLog(priority, text) }
    }

    var settings: OSDMapSettings { service.settings }

    var sessions: any SessionsView { service.dependencies.sessions }
}

extension OSDMap {
    func poolName(_ number: Int64) -> String { poolNames[number] ?? "<unknown>" }
}
