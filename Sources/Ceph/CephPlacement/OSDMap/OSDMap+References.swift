import CephEncoding

extension OSDMap {
    /// The references of pools that changes would break.
    /// - Parameter crush: the CRUSH map after the changes; nil if it stays.
    package func poolReferences(brokenBy changes: Incremental, crush newCrush: CrushMap?) -> [String] {
        var changed = OSDMap()
        changed.pools = pools
        changed.poolNames = poolNames
        changed.erasureCodeProfiles = erasureCodeProfiles
        changed.crush = newCrush ?? crush
        changed.applyPools(changes)
        let broken = changed.brokenPoolReferences
        let known = broken.isEmpty ? [] : Set(brokenPoolReferences)
        return broken.filter { !known.contains($0) }
    }

    /// One description for each broken reference. Pools are named by id, so that renaming a pool does not make a
    /// known fault look new.
    package var brokenPoolReferences: [String] {
        var broken: [String] = []
        var owners: [String: Int64] = [:]
        let rulesets = Set(crush.rules.compactMap { $0?.ruleset })
        for (number, pool) in pools {
            if crush.rule(Int(pool.crushRule)) == nil, !rulesets.contains(pool.crushRule) {
                broken.append("pool \(number) uses the missing CRUSH rule \(pool.crushRule)")
            }
            if pool.isErasure, !erasureCodeProfiles.contains(pool.erasureCodeProfile) {
                broken.append(
                    "pool \(number) uses the missing erasure code profile '\(pool.erasureCodeProfile)'")
            }
            if let name = poolNames[number], let other = owners.updateValue(number, forKey: name) {
                broken.append("pools \(other) and \(number) have the same name")
            }
            broken += brokenTiers(of: pool, number)
        }
        return broken
    }

    private func brokenTiers(of pool: PGPool, _ number: Int64) -> [String] {
        var broken: [String] = []
        if pool.isTier {
            let base = pools[pool.tierOf]
            if base?.tiers.contains(UInt64(bitPattern: number)) != true {
                broken.append("pool \(number) is a tier of pool \(pool.tierOf), which does not list it")
            } else if base?.tierOf == number {
                broken.append("pools \(number) and \(pool.tierOf) are tiers of each other")
            }
        }
        for tier in pool.tiers.map({ Int64(bitPattern: $0) }) where pools[tier]?.tierOf != number {
            broken.append("pool \(number) lists pool \(tier), which is not its tier")
        }
        for overlay in Set([pool.readTier, pool.writeTier]).sorted()
        where overlay >= 0 && !pool.tiers.contains(UInt64(overlay)) {
            broken.append("pool \(number) has the overlay \(overlay), which is not its tier")
        }
        return broken
    }
}
