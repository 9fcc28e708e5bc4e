import CephCluster
import ConsensusTypes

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
    private let permits: Permits
    private(set) var wanted: StoreChange?
    private var notBefore = Duration.zero
    /// Why the wanted repair cannot begin. The first text is kept, because its figures would change with each commit.
    private(set) var obstacle: String?

    init(member: QuorumMember, permits: Permits) {
        self.member = member
        self.permits = permits
    }

    /// Whether clients must use other monitors, because this store is known to be wrong. The first monitor of a stretch
    /// site keeps serving, as ceph-mon does, because the site's other stores may be wrong too.
    var excludesClients: Bool {
        guard wanted == .diverged, member.tunables.selfRepair else { return false }
        let isFirstOfSite = member.delegate.sites.contains {
            $0.intersection(member.quorum).min() == member.rank
        }
        return !isFirstOfSite
    }

    func plan(_ change: StoreChange) {
        want(change)
        tick()
    }

    /// Like ``plan(_:)``, but waits for the next tick.
    func want(_ change: StoreChange) {
        if wanted != .diverged { wanted = change }
    }

    func cancel(_ change: StoreChange) {
        guard wanted == change else { return }
        wanted = nil
        obstacle = nil
    }

    func postpone() {
        wanted = .partlyUnreadable
        notBefore = environment.monotonicTime + Self.retryDelay
    }

    func tick() {
        guard wanted != nil, member.isInQuorum, environment.monotonicTime >= notBefore, member.canRepairItself
        else { return }
        if let found = environment.repairObstacle {
            guard case .lasting(let reason) = found, obstacle == nil else { return }
            member.clusterLog(.error, "mon.\(member.name) cannot replace its store: \(reason)")
            obstacle = reason
            return
        }
        obstacle = nil
        permits.request(.repair) { [unowned self] in
            if let wanted { member.exit(for: wanted) }
        }
    }
}
