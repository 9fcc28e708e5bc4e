import Monitor

/// The invariants that let an operator continue from the leader's store alone.
extension Judge {
    /// Ceph's monitor and tools do not look for accepted values, so the commit itself must be durable.
    func judgeLeadersStore(of host: SimulatedHost, holds version: UInt64) {
        let durable = host.disk.durableNumber("paxos", "last_committed")
        guard durable < version else { return }
        accuse(
            .leadersStore,
            "mon.\(host.name) reveals version \(version), but a power loss would leave \(durable)")
    }
}
