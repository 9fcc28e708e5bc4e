import CephEncoding
import CephTypes

/// Finds removed file systems, and changed settings of the remaining ones.
enum LostFilesystems {
    static func find(_ before: ClusterState, _ now: ClusterState) throws -> [LostThing] {
        let (old, new) = (try before.fsMap, try now.fsMap)
        let (oldPools, newPools) = (try before.osdMap, try now.osdMap)
        return old.filesystems.flatMap { id, filesystem -> [LostThing] in
            guard let present = new.filesystems[id] else {
                return [removed(filesystem, old, oldPools, newPools)]
            }
            return changed(filesystem.mdsMap, present.mdsMap, newPools)
        }
    }

    private static func changed(_ old: MDSMap, _ new: MDSMap, _ pools: OSDMap) -> [LostThing] {
        func thing(_ setting: String, _ was: String, _ is: String, _ words: [String]) -> LostThing {
            var script = RestoreScript()
            script.ceph(words)
            return LostThing(
                .fs, new.fsName, setting, isChanged: true, summary: "was \(was), is \(`is`)", script: script)
        }
        var things = zip(settings(of: old), settings(of: new)).filter { $0.value != $1.value }.map {
            was, present in
            thing(was.name, was.value, present.value, ["fs", "set", new.fsName, was.name, was.value])
        }
        for pool in old.dataPools where !new.isDataPool(pool) {
            guard let name = pools.poolNames[pool] else { continue }
            things.append(
                thing("data pool \(name)", "added", "removed", ["fs", "add_data_pool", new.fsName, name]))
        }
        return things
    }

    /// The settings, by their names in `ceph fs set`.
    static func settings(of map: MDSMap) -> [(name: String, value: String)] {
        [
            ("max_mds", "\(map.maxMDS)"), ("max_file_size", "\(map.maxFileSize)"),
            ("allow_new_snaps", "\(map.flags.contains(.allowSnaps))"),
            ("allow_standby_replay", "\(map.flags.contains(.allowStandbyReplay))"),
            ("standby_count_wanted", "\(max(0, map.standbyCountWanted))"),
            ("session_timeout", "\(map.sessionTimeout)"), ("session_autoclose", "\(map.sessionAutoclose)"),
            ("max_xattr_size", "\(map.maxXattrSize)"), ("balancer", map.balancer),
            ("refuse_client_session", "\(map.flags.contains(.refuseClientSession))"),
            ("refuse_standby_for_another_fs", "\(map.flags.contains(.refuseStandbyForAnotherFS))"),
            ("balance_automate", "\(map.flags.contains(.balanceAutomatically))"),
            ("joinable", "\(!map.flags.contains(.notJoinable))"),
        ]
    }

    private static func removed(
        _ filesystem: Filesystem, _ old: FSMap, _ oldPools: OSDMap, _ newPools: OSDMap
    ) -> LostThing {
        let map = filesystem.mdsMap
        func name(_ pool: Int64) -> String {
            newPools.poolNames[pool] ?? oldPools.poolNames[pool] ?? "\(pool)"
        }
        let pools = [map.metadataPool] + map.dataPools
        var script = RestoreScript()
        let lost = pools.filter { !newPools.pools.contains($0) }
        if !lost.isEmpty {
            script.remark(
                "Cannot restore the file system: \(lost.map(name).joined(separator: ", ")) was removed, with the files. See 'undelete pool'."
            )
        } else if map.ranks.count > 1 {
            script.remark(
                """
                It had \(map.ranks.count) active MDS daemons. Ceph knows no way to bring such a file system back without a loss:
                these commands find what rank 0 had. Read 'CephFS disaster recovery' first, and copy the journals of all ranks:
                cephfs-journal-tool --rank=\(map.fsName):N journal export FILE
                """)
        }
        if lost.isEmpty { create(filesystem, old, name, &script) }
        return LostThing(
            .fs, map.fsName,
            summary:
                "metadata in '\(name(map.metadataPool))', data in \(map.dataPools.map { "'\(name($0))'" }.joined(separator: ", "))",
            script: script)
    }

    private static func create(
        _ filesystem: Filesystem, _ old: FSMap, _ name: (Int64) -> String, _ script: inout RestoreScript
    ) {
        let map = filesystem.mdsMap
        script.remark("The files are still in their pools, and the MDS daemons find them there.")
        script.ceph(
            "fs", "new", map.fsName, name(map.metadataPool), map.dataPools.first.map(name) ?? "", "--fscid",
            "\(filesystem.fscid)", "--force", "--recover")
        for pool in map.dataPools.dropFirst() { script.ceph("fs", "add_data_pool", map.fsName, name(pool)) }
        var new = MDSMap()
        new.flags = .allowSnaps
        let defaults = Dictionary(uniqueKeysWithValues: settings(of: new).map { ($0.name, $0.value) })
        for (setting, value) in settings(of: map) where setting != "joinable" && defaults[setting] != value {
            if setting == "max_mds" && map.ranks.count > 1 { continue }
            script.ceph("fs", "set", map.fsName, setting, value)
        }
        script.ceph("fs", "set", map.fsName, "joinable", "true")
        if old.legacyClientFSCID == filesystem.fscid { script.ceph("fs", "set-default", map.fsName) }
    }
}
