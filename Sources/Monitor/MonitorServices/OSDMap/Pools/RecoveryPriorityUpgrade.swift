import CephPlacement
import ConsensusTypes

/// Converts the recovery priorities of pools from before 14.2, which could be any number, to the range from
/// -10 to 10 that OSDs accept.
final class RecoveryPriorityUpgrade: OSDMapComponent {
    unowned let service: OSDMapService

    /// Whether this process has already converted the priorities as leader.
    private var hasConvertedPriorities = false

    init(service: OSDMapService) { self.service = service }

    /// Brings the priorities of an old cluster into that range, in proportion (`convert_pool_priorities`).
    /// - Returns: whether a pool changes.
    func convertRecoveryPriorities() -> Bool {
        // Convert only once: values set later are deliberate.
        guard !hasConvertedPriorities, let key = PoolOptions.Key(name: "recovery_priority") else {
            return false
        }
        ifKept { [self] in hasConvertedPriorities = true }
        let priorities: [(pool: Int64, value: Int64)] = next.pools.compactMap { number, pool in
            guard case .int(let value)? = pool.options[key] else { return nil }
            return (number, value)
        }
        let most = priorities.map(\.value).max() ?? 0
        let least = priorities.map(\.value).min() ?? 0
        let epoch = next.epoch
        for (number, value) in priorities {
            let converted: Int64
            switch value {
            case 1... where most > 10: converted = Int64(Float(value) / Float(most) * 10)
            case ...(-1) where least < -10: converted = Int64(Float(value) / Float(least) * -10)
            default: continue
            }
            environment.log(10, .mon, "pool \(number): recovery_priority \(value) becomes \(converted)")
            withPool(number) {
                $0.options[key] = converted == 0 ? nil : .int(converted)
                $0.lastChange = epoch
            }
        }
        return !draft.isEmpty
    }
}
