import CephEncoding
import CephPlacement
import StoreContents
import StoreHistory

/// Finds removed pools, and changed settings of the remaining ones.
enum LostPools {
    static func find(_ before: OSDMap, _ now: OSDMap) -> [RestorableItem] {
        before.pools.flatMap { number, pool -> [RestorableItem] in
            let name = before.poolNames[number] ?? "\(number)"
            guard let present = now.pools[number] else { return [removed(number, name, pool, before, now)] }
            return changed(name, pool, before, now.poolNames[number] ?? name, present, now)
        }
    }

    private static func changed(
        _ oldName: String, _ old: PGPool, _ before: OSDMap, _ name: String, _ new: PGPool, _ now: OSDMap
    ) -> [RestorableItem] {
        var restorables: [RestorableItem] = []
        func add(_ setting: String, _ was: String, _ is: String, _ words: [[String]]) {
            var script = RestoreScript()
            for line in words { script.ceph(line) }
            if words.isEmpty { script.remark("No command can undo this change.") }
            restorables.append(
                RestorableItem(
                    .pool, name, setting, isChanged: true, summary: "was \(was), is \(`is`)", script: script))
        }
        let present = Dictionary(
            PoolSetting.all(of: new, in: now).map { ($0.name, $0.value) },
            uniquingKeysWith: { first, _ in first })
        let scales = old.autoscaleMode == PGPool.AutoscaleMode.on.rawValue
        for setting in PoolSetting.all(of: old, in: before) {
            guard let value = present[setting.name], value != setting.value else { continue }
            // The autoscaler sets these.
            if scales, ["pg_num", "pgp_num"].contains(setting.name) { continue }
            let count = Int64(scales ? new.pgNumTarget : old.pgNumTarget)
            let needed = PoolSetting(name: "pg_num", value: "\(setting.pgCount(nearest: count))")
            let steps = (needed.value == "\(count)" ? [] : [needed]) + [setting]
            add(
                setting.name, setting.value, value,
                setting.isRestorable ? steps.flatMap { $0.commands(pool: name, flags: new.flags) } : [])
        }
        for (application, pairs) in old.applicationMetadata
        where new.applicationMetadata[application] != pairs {
            let has = new.applicationMetadata[application]
            let added = (has?.keys ?? []).filter { !pairs.contains($0) }
            add(
                application, applicationText(pairs), has.map(applicationText) ?? "disabled",
                applicationWords(application, pairs, of: name, isEnabled: has != nil)
                    + added.map { ["osd", "pool", "application", "rm", name, application, $0] })
        }
        if oldName != name {
            add("name", "'\(oldName)'", "'\(name)'", [["osd", "pool", "rename", name, oldName]])
        }
        return restorables
    }

    private static func applicationText(_ pairs: CephMap<String, String>) -> String {
        pairs.isEmpty ? "enabled" : "enabled with \(pairs.pairsText)"
    }
}
