import ByteText
import CephCluster
import CephEncoding
import CephPlacement
import CephTypes
import StoreContents

/// Finds removed file systems, and changed settings of the remaining ones.
package enum LostFilesystems {
    static func find(_ before: ClusterState, _ now: ClusterState) throws -> [RestorableItem] {
        let (old, new) = (try before.fsMap, try now.fsMap)
        let (oldPools, newPools) = (try before.osdMap, try now.osdMap)
        return old.filesystems.flatMap { id, filesystem -> [RestorableItem] in
            guard let present = new.filesystems[id] else {
                let isReplaced = new.filesystem(named: filesystem.mdsMap.fsName) != nil
                return [removed(filesystem, old, oldPools, newPools, isReplaced: isReplaced)]
            }
            return changed(filesystem.mdsMap, present.mdsMap, newPools)
        }
    }

    private static func changed(_ old: MDSMap, _ new: MDSMap, _ pools: OSDMap) -> [RestorableItem] {
        func restorable(_ setting: String, _ was: String, _ is: String, _ commands: [[String]])
            -> RestorableItem
        {
            var script = RestoreScript()
            for words in commands { script.ceph(words) }
            return RestorableItem(
                .fs, new.fsName, setting, isChanged: true, summary: "was \(was), is \(`is`)", script: script)
        }
        var restorables = zip(old.settings, new.settings).filter { $0.value != $1.value }.map {
            was, present in
            restorable(was.name, was.value, present.value, [words(new.fsName, was.name, was.value)])
        }
        let features = featureWords(old, new)
        if !features.isEmpty {
            restorables.append(
                restorable(
                    "required_client_features", "\(old.requiredClientFeatures)",
                    "\(new.requiredClientFeatures)", features))
        }
        for pool in old.dataPools where !new.isDataPool(pool) {
            guard let name = pools.poolNames[pool] else { continue }
            restorables.append(
                restorable(
                    "data pool \(name)", "added", "removed", addition(of: name, to: new.fsName, in: pools)))
        }
        return restorables
    }

    /// The command that creates a file system on pools that already have its files.
    package static func creation(of name: String, metadata: String, data: String, fscid: Int32? = nil)
        -> [String]
    {
        ["fs", "new", name, metadata, data] + (fscid.map { ["--fscid", "\($0)"] } ?? []) + [
            "--force", "--recover",
        ]
    }

    /// The warning for a file system whose map may have too few ranks. Object 201.00000000 heads the journal of rank 1.
    package static func rankWarning(_ name: String, metadata: String) -> String {
        "WARNING: if it had more than one active MDS, rank 0 alone crashes or loses files. If `rados -p \(Escape.shellWord(metadata)) stat 201.00000000` finds "
            + "a journal of rank 1, do not make it joinable: follow Ceph's 'CephFS disaster recovery', and first export the journal of each rank with "
            + "`cephfs-journal-tool --rank=\(name):N journal export FILE`"
    }

    /// A former data pool keeps its tag, and monitors refuse to add a pool that has one.
    package static func addition(of pool: String, to filesystem: String, in map: OSDMap) -> [[String]] {
        let isTagged =
            map.pool(named: pool).flatMap { map.pools[$0] }?.applicationMetadata["cephfs"]?["data"]
            == filesystem
        return (isTagged ? [["osd", "pool", "application", "rm", pool, "cephfs", "data"]] : []) + [
            ["fs", "add_data_pool", filesystem, pool]
        ]
    }

    /// The command that restores a setting.
    private static func words(_ name: String, _ setting: String, _ value: String) -> [String] {
        switch (setting, value) {
        case ("max_mds", "0"): ["fs", "set", name, "down", "true"]
        case ("inline_data", "true"): ["fs", "set", name, setting, value, "--yes-i-really-really-mean-it"]
        default: ["fs", "set", name, setting, value]
        }
    }

    /// The commands that turn the required client features of `new` into those of `old`.
    private static func featureWords(_ old: MDSMap, _ new: MDSMap) -> [[String]] {
        FSFeatures.names(at: .newest).indices.compactMap { bit in
            let isWanted = old.requiredClientFeatures.contains(bit)
            guard isWanted != new.requiredClientFeatures.contains(bit) else { return nil }
            return ["fs", "required_client_features", new.fsName, isWanted ? "add" : "rm", "\(bit)"]
        }
    }

    private static func removed(
        _ filesystem: Filesystem, _ old: FSMap, _ oldPools: OSDMap, _ newPools: OSDMap, isReplaced: Bool
    ) -> RestorableItem {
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
                "It had \(map.ranks.count) active MDS daemons. "
                    + rankWarning(map.fsName, metadata: name(map.metadataPool)))
        }
        if lost.isEmpty { create(filesystem, old, newPools, name, &script) }
        return RestorableItem(
            .fs, map.fsName, isChanged: isReplaced,
            summary:
                "metadata in '\(name(map.metadataPool))', data in \(map.dataPools.map { "'\(name($0))'" }.joined(separator: ", "))",
            script: script)
    }

    private static func create(
        _ filesystem: Filesystem, _ old: FSMap, _ pools: OSDMap, _ name: (Int64) -> String,
        _ script: inout RestoreScript
    ) {
        let map = filesystem.mdsMap
        script.remark("The files are still in their pools, and the MDS daemons find them there.")
        script.ceph(
            creation(
                of: map.fsName, metadata: name(map.metadataPool), data: map.dataPools.first.map(name) ?? "",
                fscid: filesystem.fscid))
        for pool in map.dataPools.dropFirst() {
            for words in addition(of: name(pool), to: map.fsName, in: pools) { script.ceph(words) }
        }
        var new = MDSMap()
        (new.flags, new.fsName) = (.allowSnaps, map.fsName)
        let defaults = Dictionary(uniqueKeysWithValues: new.settings.map { ($0.name, $0.value) })
        for (setting, value) in map.settings where setting != "joinable" && defaults[setting] != value {
            if setting == "max_mds", map.ranks.count > 1 || map.maxMDS == 0 { continue }
            script.ceph(words(map.fsName, setting, value))
        }
        for words in featureWords(map, new) { script.ceph(words) }
        script.ceph("fs", "set", map.fsName, "joinable", "true")
        if old.legacyClientFSCID == filesystem.fscid { script.ceph("fs", "set-default", map.fsName) }
    }
}
