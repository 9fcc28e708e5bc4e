import CephCluster
import CephEncoding
import CephPlacement
import CephTypes
import NIOCore
import StoreContents
import StoreHistory
import StoreModel

/// Finds OSDs that were purged or destroyed, and whose disks may still have their data.
enum LostOSDs {
    /// - Parameter secrets: the earlier state, which has the OSDs' keys.
    static func find(_ before: OSDMap, _ now: OSDMap, secrets: ClusterState) throws -> [RestorableItem] {
        try before.osdNumbers.compactMap { osd -> RestorableItem? in
            guard before.exists(osd), !before.isDestroyed(osd) else { return nil }
            let isGone = !now.exists(osd)
            let isReplaced = !isGone && now.uuid(of: osd) != before.uuid(of: osd)
            guard isGone || isReplaced || now.isDestroyed(osd) else { return nil }
            let state = isReplaced ? "its id now belongs to another disk" : isGone ? "removed" : "destroyed"
            let location = before.crush.location(of: osd).first.map { ", in \($0.type) '\($0.name)'" } ?? ""
            return RestorableItem(
                .osd, "\(osd)", isChanged: !isGone,
                summary: "\(state); disk \(before.uuid(of: osd))\(location)",
                script: isReplaced ? taken(osd) : try script(osd, before, now, secrets))
        }
    }

    private static func taken(_ osd: Int32) -> RestoreScript {
        var script = RestoreScript()
        script.remark(
            "The id \(osd) now belongs to another disk. The old OSD can only be restored after 'ceph osd purge \(osd)'."
        )
        return script
    }

    private static func script(
        _ osd: Int32, _ before: OSDMap, _ now: OSDMap, _ secrets: ClusterState
    ) throws -> RestoreScript {
        var script = RestoreScript()
        let uuid = "\(before.uuid(of: osd))"
        script.remark("If the disk was not wiped, start the OSD after this: it has its data.")
        script.ceph("osd", "new", uuid, "\(osd)")
        let name = AuthEntityName(.osd, "\(osd)")
        let (keys, release) = (try secrets.keys, try secrets.reader.minMonRelease())
        if let auth = keys[name] {
            script.append(LostKeys.script(KeyRing([name: auth]), name: "\(name)", release: .pacific))
        } else {
            script.remark(
                "Its key is not in the old state: add the keyring of the OSD's data directory with ceph auth add osd.N -i KEYRING; ceph auth caps osd.N mon 'allow profile osd' mgr 'allow profile osd' osd 'allow *'."
            )
        }
        // ceph-volume fetches the disk key as the lockbox entity.
        let lockbox = AuthEntityName(.client, "osd-lockbox.\(uuid)")
        if let auth = keys[lockbox] {
            script.append(LostKeys.script(KeyRing([lockbox: auth]), name: "\(lockbox)", release: release))
        }
        for prefix in ["dm-crypt/osd/\(uuid)/", "daemon-private/osd.\(osd)/"] {
            try ConfigHistory(reader: secrets.reader).forEachKey(from: prefix) { key, secret in
                let file = RestoreScript.File(
                    name: "\(key.dropFirst(prefix.count))-of-osd.\(osd)", bytes: secret)
                script.ceph("config-key", "set", key, input: .bytes(file))
            }
        }
        if !now.crush.itemExists(osd) { LostCrush.addToCrush(osd, before.crush, &script) }
        return script
    }
}

extension OSDMap {
    fileprivate func uuid(of osd: Int32) -> CephUUID {
        osd >= 0 && Int(osd) < osdUUIDs.count ? osdUUIDs[Int(osd)] : .zero
    }
}

/// Finds changed flags, ratios, weights and upmaps.
enum LostOSDSettings {
    static func find(_ before: OSDMap, _ now: OSDMap) -> [RestorableItem] {
        flags(before, now) + groupFlags(before, now) + weights(before, now) + ratios(before, now)
            + upmaps(before, now)
    }

    private static func flags(_ before: OSDMap, _ now: OSDMap) -> [RestorableItem] {
        let lost = before.flags.subtracting(now.flags)
        let names = OSDMapFlags.settable(at: .newest).filter { lost.isSuperset(of: $0.flags) }.map(\.name)
        return names.map { restorable(.flag, $0, isChanged: false, "was set", ["osd", "set", $0]) }
    }

    private static func restorable(
        _ kind: RestorableItem.Kind, _ name: String, isChanged: Bool = true, _ summary: String,
        _ words: [String]
    ) -> RestorableItem {
        var script = RestoreScript()
        script.ceph(words)
        return RestorableItem(kind, name, isChanged: isChanged, summary: summary, script: script)
    }

    /// Flags of single OSDs, of buckets and of device classes.
    private static func groupFlags(_ before: OSDMap, _ now: OSDMap) -> [RestorableItem] {
        let settable: OSDState = [.noUp, .noDown, .noIn, .noOut]
        var lost: [(who: String, flags: OSDState)] = []
        for osd in before.osdNumbers where now.exists(osd) {
            lost.append(("osd.\(osd)", before.state(of: osd).subtracting(now.state(of: osd))))
        }
        for (node, flags) in before.crushNodeFlags {
            guard let name = before.crush.itemNames[node], let item = now.crush.item(named: name) else {
                continue
            }
            lost.append((name, flags.subtracting(now.crushNodeFlags[item] ?? [])))
        }
        for (id, flags) in before.deviceClassFlags {
            guard let name = before.crush.classNames[id], let present = now.crush.deviceClass(named: name)
            else {
                continue
            }
            lost.append((name, flags.subtracting(now.deviceClassFlags[present] ?? [])))
        }
        return lost.compactMap { who, flags -> RestorableItem? in
            let names = flags.intersection(settable).names.joined(separator: ",")
            guard !names.isEmpty else { return nil }
            return restorable(.flag, who, isChanged: false, "had \(names)", ["osd", "set-group", names, who])
        }
    }

    private static func weights(_ before: OSDMap, _ now: OSDMap) -> [RestorableItem] {
        before.osdNumbers.filter { before.exists($0) && now.exists($0) }.flatMap { osd -> [RestorableItem] in
            var restorables: [RestorableItem] = []
            func add(_ name: String, _ command: String, _ was: UInt32, _ is: UInt32) {
                guard was != `is` else { return }
                var script = RestoreScript()
                script.ceph("osd", command, "\(osd)", exactText(was))
                restorables.append(
                    RestorableItem(
                        .osd, "\(osd)", name, isChanged: true,
                        summary: "was \(weightText(was)), is \(weightText(`is`))", script: script))
            }
            // Weight 0 means that the OSD is out, and monitors mark OSDs out and in automatically.
            if before.isIn(osd), now.isIn(osd) {
                add("reweight", "reweight", before.weight(of: osd), now.weight(of: osd))
            }
            add(
                "primary-affinity", "primary-affinity", before.primaryAffinity(of: osd),
                now.primaryAffinity(of: osd))
            return restorables
        }
    }

    private static func ratios(_ before: OSDMap, _ now: OSDMap) -> [RestorableItem] {
        guard before.epoch > 0 else { return [] }
        return [
            ("nearfull", before.nearFullRatio, now.nearFullRatio),
            ("backfillfull", before.backfillFullRatio, now.backfillFullRatio),
            ("full", before.fullRatio, now.fullRatio),
        ].filter { $0.1 != $0.2 }.map { name, was, present in
            restorable(.ratio, name, "was \(was), is \(present)", ["osd", "set-\(name)-ratio", "\(was)"])
        }
    }

    /// Finds changed upmaps. The balancer adds and removes hundreds of them, so they are reported as one item.
    private static func upmaps(_ before: OSDMap, _ now: OSDMap) -> [RestorableItem] {
        var script = RestoreScript()
        var count = 0
        func add(_ command: String, _ pg: PGID, _ osds: [Int32]) {
            guard now.pools.contains(pg.pool) else { return }
            count += 1
            script.ceph(["osd", command, "\(pg)"] + osds.map(String.init))
        }
        for (pg, osds) in before.pgUpmap where now.pgUpmap[pg] != osds { add("pg-upmap", pg, osds) }
        for (pg, pairs) in before.pgUpmapItems where now.pgUpmapItems[pg] != pairs {
            add("pg-upmap-items", pg, pairs.flatMap { [$0.first, $0.second] })
        }
        for (pg, osd) in before.pgUpmapPrimaries where now.pgUpmapPrimaries[pg] != osd {
            add("pg-upmap-primary", pg, [osd])
        }
        guard count > 0 else { return [] }
        return [
            RestorableItem(
                .upmap, isChanged: true, summary: counted(count, "upmap"), script: script)
        ]
    }
}

/// Formats a 16.16 fixed point weight without rounding, because monitors truncate to a multiple of 1/65536.
func exactText(_ weight: UInt32) -> String { "\(Double(weight) / 65536)" }
