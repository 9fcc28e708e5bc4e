/// The reason why a store cannot be replaced now.
package enum RepairObstacle {
    /// The size of a copy is not known yet.
    case measuring
    case lasting(String)
}

/// Replaces a store that the monitor can still run on, once the quorum permits it.
final class PlannedRepair: MemberComponent {
    /// The pause after a repair that found no intact provider.
    private static let retryDelay = Duration.seconds(600)

    unowned let member: QuorumMember
    private var wanted: StoreChange?
    private var notBefore = Duration.zero
    private var hasReportedObstacle = false

    init(member: QuorumMember) { self.member = member }

    /// Whether clients must use other monitors, because this store is known to be wrong. The first monitor of a stretch
    /// site keeps serving, as ceph-mon does, because the site's other stores may be wrong too.
    var excludesClients: Bool {
        guard wanted == .diverged, member.tunables.selfRepair else { return false }
        return !member.delegate.sites.contains { $0.intersection(member.quorum).min() == member.rank }
    }

    func plan(_ change: StoreChange) {
        if wanted != .diverged { wanted = change }
        tick()
    }

    func postpone() { (wanted, notBefore) = (.partlyUnreadable, environment.monotonicTime + Self.retryDelay) }

    func tick() {
        guard wanted != nil, member.isInQuorum, environment.monotonicTime >= notBefore,
            member.tunables.selfRepair
        else { return }
        if let obstacle = environment.repairObstacle {
            guard case .lasting(let reason) = obstacle, !hasReportedObstacle else { return }
            member.clusterLog(.error, "mon.\(member.name) cannot replace its store: \(reason)")
            hasReportedObstacle = true
            return
        }
        member.permits.request(.repair) { [unowned self] in
            if let wanted { member.exit(for: wanted) }
        }
    }
}
