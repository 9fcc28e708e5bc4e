import Monitor

/// The invariants that let an operator continue from the leader's store alone.
extension Judge {
    /// Checks that the commit itself is durable, because ceph-mon and Ceph's tools do not look for accepted
    /// values.
    func judgeLeadersStore(of host: SimulatedHost, holds version: UInt64) {
        let durable = host.disk.durableNumber("paxos", "last_committed")
        guard durable < version else { return }
        accuse(
            .leadersStore,
            "mon.\(host.name) reveals version \(version), but a power loss would leave \(durable)")
    }
}
