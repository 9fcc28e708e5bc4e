import ByteText
import CephEncoding
import CephPlacement
import CephTypes
import StoreContents
import StoreHistory

extension LostPools {
    /// A pool whose objects the OSDs are deleting, or have deleted.
    static func removed(
        _ number: Int64, _ name: String, _ pool: PGPool, _ before: OSDMap, _ now: OSDMap
    ) -> RestorableItem {
        let applications = pool.applicationMetadata.keys
        let isReplaced = now.pool(named: name) != nil
        var summary = "\(pool.typeName), size \(pool.size), \(counted(Int(pool.pgNum), "PG"))"
        if !applications.isEmpty { summary += ", for \(applications.joined(separator: ", "))" }
        var script = RestoreScript()
        adviseOnObjects(number, name, pool, &script)
        needs(pool, before, now, &script)
        create(name, pool, before, &script)
        summary += isReplaced ? "; the pool of that name is a new one" : "; its objects are being deleted"
        return RestorableItem(.pool, name, isChanged: isReplaced, summary: summary, script: script)
    }

    /// Adds advice on saving objects while the OSDs are still deleting them.
    private static func adviseOnObjects(
        _ number: Int64, _ name: String, _ pool: PGPool, _ script: inout RestoreScript
    ) {
        script.remark(
            """
            THE OBJECTS. The commands below create an empty pool with the same settings. The monitors cannot restore objects:
            OSDs have been deleting them since the pool was removed.
            """)
        guard pool.isReplicated else {
            return script.remark(
                """
                The pool was erasure-coded: 'rados import' refuses the shards that OSDs still have, so these commands are all
                that can be done here. Stopped OSDs keep what is left, if you have other means.
                """)
        }
        script.remark(
            """
            To save what is left of them, be quick:
              1. On every host with OSDs, immediately, although this stops all I/O: systemctl stop ceph-osd.target
              2. On each of them, with free space for the data in /safe. One OSD may still have what another has deleted:
                 for osd in /var/lib/ceph/osd/ceph-*; do
                   for pg in $(ceph-objectstore-tool --data-path $osd --op list-pgs | grep '^\(number)\\.'); do
                     ceph-objectstore-tool --data-path $osd --pgid $pg --op export --file /safe/${osd##*-}.$pg
                   done
                 done
              3. When all are exported: systemctl start ceph-osd.target, and run the commands below.
              4. for file in /safe/*; do rados -p \(Escape.shellWord(name)) import $file; done
            The new pool has another id, and no snapshots. That breaks the following:
            - RBD snapshots are still listed, but return current data. New ones fail until the pool's snapshot ids have caught up.
            - RBD clones of images in this pool, and images with it as their --data-pool, cannot be read. Mirroring must be set up again.
            - CephFS does not find the objects, and pool snapshots are gone.
            Other RBD images work. Copy each with 'rbd cp', and check the file system in it: objects that were already deleted read as zeros.
            """)
    }

    /// The rule and the profile that the pool had, if they are gone too.
    private static func needs(
        _ pool: PGPool, _ before: OSDMap, _ now: OSDMap, _ script: inout RestoreScript
    ) {
        let profile = pool.erasureCodeProfile
        if let pairs = before.erasureCodeProfiles[profile], pool.isErasure {
            let present = now.erasureCodeProfiles[profile]
            if present == nil {
                script.ceph(LostProfiles.words(profile, pairs, before.requireOSDRelease))
            } else if present != pairs {
                script.remark("Profile '\(profile)' has changed since: see 'undelete profile'.")
            }
        }
        let rule = before.ruleName(pool.crushRule)
        guard now.crush.rule(named: rule) == nil else { return }
        if let lost = LostCrush.rule(rule, before, now) { script.append(lost.script) }
    }

    private static func create(
        _ name: String, _ pool: PGPool, _ map: OSDMap, _ script: inout RestoreScript
    ) {
        let rule = map.ruleName(pool.crushRule)
        let settings = PoolSetting.all(of: pool, in: map)
        // `fs new` sets a pg_num_min above the pool's PG count, which `osd pool set` refuses.
        let pgCounts = [pool.pgNumTarget, pool.pgpNumTarget].map { count in
            "\(settings.reduce(Int64(count)) { $1.pgCount(nearest: $0) })"
        }
        script.ceph(
            ["osd", "pool", "create", name] + pgCounts + [pool.typeName]
                + (pool.isErasure ? [pool.erasureCodeProfile, rule] : [rule])
                // Names that start with a dot are reserved for Ceph's own pools.
                + (name.hasPrefix(".") ? ["--yes-i-really-mean-it"] : []))
        for setting in settings where !setting.isDefault {
            if ["crush_rule", "pg_num", "pgp_num"].contains(setting.name) { continue }
            if PoolVariable.named(setting.name)?.scope == .tiers { continue }
            script.ceph(setting.words(pool: name))
        }
        for (application, pairs) in pool.applicationMetadata {
            for words in applicationWords(application, pairs, of: name, isEnabled: false) {
                script.ceph(words)
            }
        }
        if pool.isTier || !pool.tiers.isEmpty {
            script.remark("The pool was part of a cache tier, which you can re-create with 'ceph osd tier'.")
        }
    }

    static func applicationWords(
        _ application: String, _ pairs: CephMap<String, String>, of pool: String, isEnabled: Bool
    ) -> [[String]] {
        let enable = ["osd", "pool", "application", "enable", pool, application, "--yes-i-really-mean-it"]
        return (isEnabled ? [] : [enable])
            + pairs.map { ["osd", "pool", "application", "set", pool, application, $0.key, $0.value] }
    }
}
