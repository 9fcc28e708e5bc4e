import CephCommands
import CephEncoding
import CephPlacement

/// Removes a pool, and everything that refers to it, from the pending map.
struct PoolRemoval: OSDMapComponent {
    let service: OSDMapService

    /// Adds the removal of a pool to the pending changes (`_prepare_remove_pool`).
    func removePool(_ number: Int64, withoutFaking: Bool) throws {
        guard let pool = next.pools[number] else { return }
        try checkRemovable(number, pool)
        if settings.fakesPoolDelete, !withoutFaking {
            draft.setName(of: number, to: "\(next.poolName(number)).\(number).DELETED")
            return
        }
        draft.removePool(number, from: next)
        try removeFromCrush(number, pool)
    }

    /// Removes a pool's own weights, and since 20 an erasure coded pool's rule: otherwise a pool recreated under the
    /// same name with another profile would inherit the rule and its failure domain.
    private func removeFromCrush(_ number: Int64, _ pool: PGPool) throws {
        var crush = next.crush
        let hasWeights = crush.chooseArgs.contains(number)
        crush.chooseArgs[number] = nil
        let rule = pool.crushRule
        let isShared = next.pools.contains { $0.key != number && $0.value.crushRule == rule }
        let losesRule =
            context.release >= .tentacle && pool.isErasure && !isShared && crush.rule(Int(rule)) != nil
        if losesRule { try crush.removeRule(Int(rule)) }
        if hasWeights || losesRule { draft.setCrush(crush) }
    }

    private func checkRemovable(_ number: Int64, _ pool: PGPool) throws {
        let name = next.poolName(number)
        if service.dependencies.isUsedByFileSystem(number) {
            throw CommandError(.busy, "pool '\(name)' is in use by CephFS")
        }
        if pool.isTier {
            throw CommandError(.busy, "pool '\(name)' is a tier of '\(next.poolName(pool.tierOf))'")
        }
        if !pool.tiers.isEmpty {
            let tiers = pool.tiers.map { " " + next.poolName(Int64(bitPattern: $0)) }.joined()
            throw CommandError(.busy, "pool '\(name)' has tiers\(tiers)")
        }
        guard settings.allowsPoolDelete else {
            throw CommandError(
                .operationNotPermitted,
                "pool deletion is disabled; you must first set the mon_allow_pool_delete config option to"
                    + " true before you can destroy a pool")
        }
        if pool.flags.contains(.noDelete) {
            throw CommandError(
                .operationNotPermitted,
                "pool deletion is disabled; you must unset nodelete flag for the pool first")
        }
    }
}
