import CephCommon
import Monitor
import StoreModel

/// The invariants that let an operator continue from the leader's store alone.
extension InvariantChecker {
    /// Checks that the commit itself is durable, because ceph-mon and Ceph's tools do not look for accepted
    /// values.
    func checkLeadersStore(of host: SimulatedHost, holds version: UInt64) {
        let durable = host.disk.durableNumber(.lastCommitted(StorePrefix.paxos))
        guard durable < version else { return }
        report(
            .leadersStore,
            "mon.\(host.name) reveals version \(version), but a power loss would leave \(durable)")
    }
}
