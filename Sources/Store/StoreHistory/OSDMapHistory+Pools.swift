import CephCommon
import CephEncoding
import CephPlacement
import CephTypes

extension OSDMap {
    func poolLabel(_ pool: Int64) -> String { poolNames[pool].map { "pool '\($0)'" } ?? "pool \(pool)" }

    func comparePools(_ old: OSDMap, _ list: inout ChangeList) {
        let comparison = MapComparison(old.pools, pools)
        for (number, pool) in comparison.added { list.add(created(number, pool)) }
        for (number, _) in comparison.removed { list.add("\(old.poolLabel(number)) (\(number)) removed") }
        for (number, name) in poolNames where old.pools.contains(number) {
            guard let before = old.poolNames[number], before != name else { continue }
            list.add("pool '\(before)' renamed to '\(name)'")
        }
        for (number, before, after) in comparison.changed {
            after.compare(with: before, self, old, named: poolLabel(number), &list)
        }
    }

    private func created(_ number: Int64, _ pool: PGPool) -> String {
        var text =
            "\(poolLabel(number)) (\(number)) created: \(pool.typeName), size \(pool.size), "
            + "min_size \(pool.minSize), pg_num \(pool.pgNum), rule '\(ruleName(pool.crushRule))'"
        if !pool.erasureCodeProfile.isEmpty { text += ", profile '\(pool.erasureCodeProfile)'" }
        if !pool.applicationMetadata.isEmpty {
            text += ", application \(pool.applicationMetadata.keys.joined(separator: ", "))"
        }
        if !pool.options.isEmpty { text += ",\(pool.options)" }
        return text
    }

    package func ruleName(_ rule: UInt8) -> String { crush.ruleNames[Int32(rule)] ?? "\(rule)" }
}

extension PGPool {
    fileprivate func compare(
        with old: PGPool, _ map: OSDMap, _ oldMap: OSDMap, named label: String, _ list: inout ChangeList
    ) {
        let before = list.lines.count
        compareFlags(old, label, &list)
        for variable in PoolVariable.settings where variable.flag == nil && !variable.isOption {
            list.compare(
                "\(label) \(variable.name)", variable.text(old, oldMap) ?? "", variable.text(self, map) ?? "")
        }
        list.compare("\(label) ", fields: old.placementFields, placementFields)
        list.compare("\(label) ", fields: old.cacheFields(oldMap), cacheFields(map))
        compareOptions(old, label, &list)
        compareSnapshots(old, label, &list)
        compareApplications(old, label, &list)
        let resend = lastForceOpResend != old.lastForceOpResend
        if list.lines.count == before && resend { list.add("\(label): clients to send again") }
        if list.lines.count == before && snapSeq != old.snapSeq {
            list.add("\(label) snap_seq \(old.snapSeq) → \(snapSeq)")
        }
    }

    private func compareFlags(_ old: PGPool, _ label: String, _ list: inout ChangeList) {
        let (set, unset) = (flags.subtracting(old.flags), old.flags.subtracting(flags))
        if !set.isEmpty { list.add("\(label) flags set: \(set.names(at: .newest))") }
        if !unset.isEmpty { list.add("\(label) flags unset: \(unset.names(at: .newest))") }
    }

    /// The fields that are not a ``PoolVariable``.
    private var placementFields: [(String, String)] {
        [
            ("type", typeName), ("object_hash", objectHashName), ("pg_num_target", "\(pgNumTarget)"),
            ("pgp_num_target", "\(pgpNumTarget)"),
            ("pg_num_pending", pgNumPending == pgNum ? "" : "\(pgNumPending)"),
            ("quota max_bytes", "\(quotaMaxBytes)"), ("quota max_objects", "\(quotaMaxObjects)"),
            ("stripe_width", "\(stripeWidth)"),
            ("expected_num_objects", "\(expectedNumObjects)"),
            ("auid", "\(auid)"), ("peering_crush_bucket_count", "\(peeringCrushBucketCount)"),
            ("peering_crush_bucket_target", "\(peeringCrushBucketTarget)"),
            ("peering_crush_bucket_barrier", "\(peeringCrushBucketBarrier)"),
            ("peering_crush_mandatory_member", "\(peeringCrushMandatoryMember)"),
        ]
    }

    private func cacheFields(_ map: OSDMap) -> [(String, String)] {
        func name(_ pool: Int64) -> String {
            pool < 0 ? "none" : map.poolNames[pool].map { "'\($0)'" } ?? "\(pool)"
        }
        let tierNames = tiers.map { name(Int64(clamping: $0)) }.joined(separator: ", ")
        return [
            ("tiers", tierNames), ("tier_of", name(tierOf)), ("read_tier", name(readTier)),
            ("write_tier", name(writeTier)), ("cache_mode", cacheModeName),
        ]
    }

    private func compareOptions(_ old: PGPool, _ label: String, _ list: inout ChangeList) {
        func text(_ value: PoolOptions.Value) -> String {
            switch value {
            case .string(let text): text
            case .int(let number): "\(number)"
            case .double(let number): CephNumber.general(number)
            }
        }
        func name(_ key: PoolOptions.Key) -> String { key.name ?? "option \(key.rawValue)" }
        let comparison = MapComparison(old.options.values, options.values)
        for (key, value) in comparison.added { list.add("\(label) \(name(key)) set to \(text(value))") }
        for (key, before, after) in comparison.changed {
            list.add("\(label) \(name(key)) \(text(before)) → \(text(after))")
        }
        for (key, value) in comparison.removed {
            list.add("\(label) \(name(key)) unset (was \(text(value)))")
        }
    }

    private func compareSnapshots(_ old: PGPool, _ label: String, _ list: inout ChangeList) {
        let comparison = MapComparison(old.snaps, snaps)
        for (number, snap) in comparison.added {
            list.add("\(label) snapshot '\(snap.name)' (\(number)) made")
        }
        for (number, snap) in comparison.removed {
            list.add("\(label) snapshot '\(snap.name)' (\(number)) removed")
        }
        guard removedSnaps != old.removedSnaps, comparison.removed.isEmpty else { return }
        list.add("\(label) removed snapshots \(old.removedSnaps) → \(removedSnaps)")
    }

    private func compareApplications(_ old: PGPool, _ label: String, _ list: inout ChangeList) {
        let comparison = MapComparison(old.applicationMetadata, applicationMetadata)
        for (name, pairs) in comparison.added {
            list.add("\(label) application '\(name)' enabled\(pairs.isEmpty ? "" : " (\(pairs.pairsText))")")
        }
        for (name, _) in comparison.removed { list.add("\(label) application '\(name)' disabled") }
        for (name, before, after) in comparison.changed {
            let pairs = MapComparison(before, after)
            for (key, value) in pairs.added { list.add("\(label) application '\(name)' \(key)=\(value) set") }
            for (key, _) in pairs.removed { list.add("\(label) application '\(name)' \(key) removed") }
            for (key, old, new) in pairs.changed {
                list.add("\(label) application '\(name)' \(key) \(old) → \(new)")
            }
        }
    }
}
