import CephCommon
import CephEncoding

/// The health checks for self-repairs, slow disks and scrubs.
extension HealthService {
    /// Warns until the operator has removed the corrupt stores that this monitor has replaced.
    func checkRepairs(_ next: inout HealthCheckMap) {
        let kept = environment.corruptStores()
        guard !kept.isEmpty else { return }
        next.add(
            "MON_STORE_REPAIRED", .warning, "mon%plurals% %names% %hasorhave% replaced a corrupt store",
            count: Int64(kept.count),
            detail: kept.map {
                "mon.\(context.name) keeps its corrupt store in \($0); check the disk, then remove it"
            })
    }

    /// Raises the warning for a peer with a slow disk without waiting for the next tick.
    package func noteSlowPeer(_ name: String) {
        guard slowPeerEpochs[name] != context.electionEpoch, isActive else { return }
        slowPeerEpochs[name] = context.electionEpoch
        tickAsMember()
    }
}
