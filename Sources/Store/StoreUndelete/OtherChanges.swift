import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import StoreContents
import StoreHistory
import StoreModel

/// Describes the differences between two states for which `undelete` has no commands.
///
/// Each function copies the restorable parts from one map to the other, and reports the rest as `history` would.
enum OtherChanges {
    static func inOSDMap(_ before: OSDMap, _ now: OSDMap) -> [String] {
        var (old, new) = (before, now)
        old.crush = now.crush
        (old.fullRatio, old.backfillFullRatio, old.nearFullRatio) = (
            now.fullRatio, now.backfillFullRatio, now.nearFullRatio
        )
        (new.newRemovedSnaps, new.newPurgedSnaps) = ([:], [:])
        old.flags.formIntersection(now.flags)
        old.erasureCodeProfiles = common(before.erasureCodeProfiles, now.erasureCodeProfiles)
        old.pgUpmap = common(before.pgUpmap, now.pgUpmap)
        old.pgUpmapItems = common(before.pgUpmapItems, now.pgUpmapItems)
        old.pgUpmapPrimaries = common(before.pgUpmapPrimaries, now.pgUpmapPrimaries)
        (old.pools, old.poolNames) = (common(before.pools, now.pools), now.poolNames)
        for (id, pool) in before.pools { old.pools[id]?.adoptUnrestorableFields(of: pool) }
        old.crushNodeFlags = CephMap(
            now.crushNodeFlags.map { ($0.key, $0.value.intersection(before.crushNodeFlags[$0.key] ?? [])) })
        old.deviceClassFlags = CephMap(
            now.deviceClassFlags.map {
                ($0.key, $0.value.intersection(before.deviceClassFlags[$0.key] ?? []))
            })
        old.osdPrimaryAffinities = now.osdPrimaryAffinities
        for osd in before.osdNumbers where before.exists(osd) {
            old.osdStates[Int(osd)].subtract(
                OSDState([.exists, .noUp, .noDown, .noIn, .noOut]).subtracting(now.state(of: osd)))
            if before.isIn(osd), now.isIn(osd) { old.osdWeights[Int(osd)] = now.weight(of: osd) }
        }
        let lost = zip(before.osdInfos, now.osdInfos).enumerated().filter { $1.1.lostAt > $1.0.lostAt }
        let rules = now.crush.ruleNames.values.filter { before.crush.rule(named: $0) == nil }
        return new.changes(since: old, hasOtherChange: true) + rules.map { "rule '\($0)' added" }
            + lost.map { "osd.\($0.offset) declared lost" }
    }

    static func inFSMap(_ before: FSMap, _ now: FSMap) -> [String] {
        var old = before
        old.filesystems = common(before.filesystems, now.filesystems)
        for (id, filesystem) in before.filesystems {
            old.filesystems[id]?.mirrorInfo = filesystem.mirrorInfo
            old.filesystems[id]?.mdsMap.adoptUnrestorableFields(of: filesystem.mdsMap)
        }
        return visible(now.changes(since: old))
    }

    static func inOtherMaps(_ before: ClusterState, _ now: ClusterState) throws -> [String] {
        func changes<Map: HistoryMap>(_: Map.Type, _ service: String) throws -> [String] {
            guard let old: Map = try before.newest(service), let new: Map = try now.newest(service) else {
                return []
            }
            return new.changes(since: old)
        }
        var (old, new) = (try before.mgrMap, try now.mgrMap)
        for module in old.modules { new.modules.insert(module) }
        old.clients = new.clients
        return visible(
            try changes(MonMap.self, StorePrefix.monMap) + changes(NVMeofMap.self, StorePrefix.gateways)
                + new.changes(since: old)
        )
    }

    static func addedKeys(_ before: ClusterState, _ now: ClusterState) throws -> [String] {
        let (keys, mutes) = (try before.keys, try before.mutes)
        var lines = try now.keys.compactMap { name, auth in
            keys[name] == nil
                ? "\(name) added"
                : keys[name]?.pendingKey != auth.pendingKey ? "pending key of \(name) changed" : nil
        }
        try now.reader.forEach(prefix: StorePrefix.configKeys) { _, key, _ in
            let name = String(cephBytes: key)
            if !name.hasPrefix(ConfigChangeSet.historyPrefix),
                try before.reader.value(of: StoreKey(StorePrefix.configKeys, name)) == nil
            {
                lines.append("config-key \(name) added")
            }
            return true
        }
        return try lines + now.mutes.keys.filter { !mutes.contains($0) }.map { "\($0) muted" }
    }

    private static func visible(_ lines: [String]) -> [String] { lines.filter { $0 != "no visible change" } }

    /// The current values of the keys that both maps have.
    fileprivate static func common<Key, Value>(_ before: CephMap<Key, Value>, _ now: CephMap<Key, Value>)
        -> CephMap<Key, Value>
    {
        now.filter { before.contains($0.key) }
    }
}

extension PGPool {
    fileprivate mutating func adoptUnrestorableFields(of old: PGPool) {
        (snaps, tiers, tierOf, cacheMode) = (old.snaps, old.tiers, old.tierOf, old.cacheMode)
        (readTier, writeTier, useGMTHitSet) = (old.readTier, old.writeTier, old.useGMTHitSet)
        (peeringCrushBucketCount, peeringCrushBucketTarget) = (
            old.peeringCrushBucketCount, old.peeringCrushBucketTarget
        )
        peeringCrushBucketBarrier = old.peeringCrushBucketBarrier
        applicationMetadata = OtherChanges.common(old.applicationMetadata, applicationMetadata)
        if old.autoscaleMode == AutoscaleMode.on.rawValue {
            (pgNumTarget, pgpNumTarget) = (old.pgNumTarget, old.pgpNumTarget)
        }
    }
}

extension MDSMap {
    fileprivate mutating func adoptUnrestorableFields(of old: MDSMap) {
        (fsName, compat, metadataPool, info) = (old.fsName, old.compat, old.metadataPool, old.info)
        (ranks, failed, damaged, stopped) = (old.ranks, old.failed, old.damaged, old.stopped)
        dataPools.removeAll { !old.isDataPool($0) }
    }
}
