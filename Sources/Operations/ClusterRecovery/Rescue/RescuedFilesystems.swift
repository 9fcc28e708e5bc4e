import ByteText
import CephCluster
import CephEncoding
import CephPlacement
import StoreUndelete

/// Reconciles an old FSMap, or none, with the newest osdmap, whose pools are tagged with their file systems.
struct RescuedFilesystems {
    /// The FSMap without references to deleted pools.
    private(set) var map: FSMap
    private(set) var losses: [RescueLoss] = []
    private let osdMaps: OSDMapSource

    /// - Parameter known: the osdmap that was stored with the FSMap.
    init(_ old: FSMap, known: OSDMap, _ osdMaps: OSDMapSource) {
        (map, self.osdMaps) = (old, osdMaps)
        for filesystem in old.filesystems.values where filesystem.mdsMap.enabled {
            dropDeletedPools(of: filesystem, known: known)
        }
        for id in map.filesystems.keys { protectMetadata(of: id) }
        // An MDS would wait for a higher epoch, which another history may have reached.
        let epoch = osdMap.epoch
        for (id, filesystem) in map.filesystems where filesystem.mdsMap.lastFailureOSDEpoch > epoch {
            map.filesystems[id]?.mdsMap.lastFailureOSDEpoch = epoch
        }
        // Pools keep their tags after `fs rm` and `fs rm_data_pool`, so only new tags show a change.
        let names = osdMap.pools.flatMap { id, pool in
            pool.filesystemTags.filter { known.pools[id]?.filesystemTags[$0.key] != $0.value }.values
        }
        losses += Set(names).sorted().compactMap { loss(of: $0, known: known) }
    }

    private var osdMap: OSDMap { osdMaps.map }
    private func name(_ pool: Int64) -> String { osdMap.poolNames[pool] ?? "\(pool)" }
    private func list(_ pools: [Int64]) -> String { pools.map(name).joined(separator: ", ") }

    private mutating func dropDeletedPools(of filesystem: Filesystem, known: OSDMap) {
        let old = filesystem.mdsMap
        // Another history may have given a pool's id to another pool.
        let pools = osdMap.pools.filter { id, pool in
            known.pools[id].map { $0.createTime == pool.createTime } ?? true
        }
        guard ([old.metadataPool] + old.dataPools.prefix(1)).allSatisfy({ pools.contains($0) }) else {
            for gid in old.info.keys { map.roles[gid] = nil }
            map.eraseFilesystem(filesystem.fscid)
            if map.legacyClientFSCID == filesystem.fscid { map.legacyClientFSCID = -1 }
            return losses.append(
                RescueLoss(
                    what: "file system '\(old.fsName)'",
                    meaning: "it is left out, because the newest osdmap lacks its pools"))
        }
        for pool in old.dataPools where !pools.contains(pool) {
            map.filesystems[filesystem.fscid]?.mdsMap.dataPools.removeAll { $0 == pool }
            losses.append(
                RescueLoss(
                    what: "data pool \(pool) of file system '\(old.fsName)'",
                    meaning: "it is left out, because the newest osdmap lacks it"))
        }
    }

    /// An MDS that creates a rank overwrites its journal and tables, and with rank 0 the root directory. The lost monitors may
    /// have created any rank that the old FSMap still waits for.
    private mutating func protectMetadata(of id: Int32) {
        guard let old = map.filesystems[id]?.mdsMap, old.enabled else { return }
        for (gid, info) in old.info where info.state == .creating {
            map.erase(gid, blocklistEpoch: old.lastFailureOSDEpoch)
        }
        guard var new = map.filesystems[id]?.mdsMap,
            let rank = (0..<max(new.maxMDS, 1)).first(where: {
                !new.ranks.contains($0) && !new.stopped.contains($0)
            })
        else { return }
        // This is the state that `fs new --recover` gives rank 0.
        if rank == 0 {
            new.ranks.insert(0)
            new.failed.insert(0)
        }
        new.flags.insert(.notJoinable)
        new.maxMDS = min(new.maxMDS, max(rank, 1))
        map.filesystems[id]?.mdsMap = new
        losses.append(loss(ofRank: rank, in: new))
    }

    private func loss(ofRank rank: Int32, in filesystem: MDSMap) -> RescueLoss {
        let metadata = name(filesystem.metadataPool)
        let journal =
            "rados -p \(Escape.shellWord(metadata)) stat \(String(0x200 + Int(rank), radix: 16)).00000000"
        let step =
            rank == 0
            ? "If `\(journal)` finds no journal, the file system was never used: remove it with `ceph fs rm`, and create it again. "
                + "Otherwise run this command. "
                + LostFilesystems.rankWarning(filesystem.fsName, metadata: metadata)
            : "max_mds is now \(rank). If `\(journal)` finds a journal, follow Ceph's 'CephFS disaster recovery'. Otherwise run this command"
        return RescueLoss(
            what: "rank \(rank) of file system '\(filesystem.fsName)'",
            meaning:
                "the old FSMap lacks that rank, and an MDS would create it over any existing metadata, so no MDS may join yet. \(step)",
            commands: lines([["fs", "set", filesystem.fsName, "joinable", "true"]]))
    }

    private func loss(of filesystem: String, known: OSDMap) -> RescueLoss? {
        func tagged(_ role: String) -> [Int64] {
            osdMap.pools(as: role, of: filesystem).filter {
                known.pools[$0]?.filesystemTags[role] != filesystem
            }
        }
        let existing = map.filesystem(named: filesystem)?.mdsMap
        let (metadata, data) = (
            tagged("metadata").filter { $0 != existing?.metadataPool },
            tagged("data").filter { existing?.isDataPool($0) != true }
        )
        guard !metadata.isEmpty || !data.isEmpty else { return nil }
        if (metadata + data).contains(where: map.usesPool) || existing != nil && !metadata.isEmpty {
            return RescueLoss(
                what: "the pools of file system '\(filesystem)'",
                meaning:
                    "\(list(metadata + data)) have its tag, but the old FSMap disagrees, so a file system was renamed or re-created. Correct that before an MDS starts",
                commands: ["ceph fs ls"])
        }
        guard existing != nil else { return creation(of: filesystem, metadata, data) }
        return RescueLoss(
            what: "data pools of file system '\(filesystem)'",
            meaning: "\(list(data)) became part of it later", commands: lines(additions(data, to: filesystem))
        )
    }

    private func creation(of filesystem: String, _ metadata: [Int64], _ data: [Int64]) -> RescueLoss {
        let what = "the map of file system '\(filesystem)'"
        guard let firstMetadata = metadata.first, !data.isEmpty else {
            return RescueLoss(
                what: what,
                meaning: "it cannot be re-created from the only pools with its tag, \(list(metadata + data))")
        }
        let first =
            metadata.count > 1
            ? nil : data.count == 1 ? data.first : firstDataPool(of: filesystem, metadata: firstMetadata)
        let metadataName = metadata.count > 1 ? "METADATA" : name(firstMetadata)
        var meaning = "unless it was removed on purpose, these commands re-create it from its pools. "
        if metadata.count > 1 { meaning += "METADATA is one of \(list(metadata)). " }
        if first == nil {
            meaning += "DATA is the one of \(list(data)) that it was created with; add only the others. "
        }
        let commands =
            [
                LostFilesystems.creation(
                    of: filesystem, metadata: metadataName, data: first.map(name) ?? "DATA")
            ]
            + additions(data.filter { $0 != first }, to: filesystem) + [
                ["fs", "set", filesystem, "joinable", "true"]
            ]
        return RescueLoss(
            what: what, meaning: meaning + LostFilesystems.rankWarning(filesystem, metadata: metadataName),
            commands: lines(commands))
    }

    /// `fs new` tags both of its pools in one epoch. Nil if that epoch is not among the maps.
    private func firstDataPool(of filesystem: String, metadata: Int64) -> Int64? {
        var (low, high) = (UInt32(clamping: osdMaps.first), osdMap.epoch)
        while low < high {
            let middle = low + (high - low) / 2
            if osdMaps.map(middle)?.pools[metadata]?.filesystemTags["metadata"] == filesystem {
                high = middle
            } else {
                low = middle + 1
            }
        }
        guard let before = osdMaps.map(low &- 1), let after = osdMaps.map(low) else { return nil }
        let new = Set(after.pools(as: "data", of: filesystem)).subtracting(
            before.pools(as: "data", of: filesystem))
        return new.count == 1 ? new.first { osdMap.pools.contains($0) } : nil
    }

    private func additions(_ pools: [Int64], to filesystem: String) -> [[String]] {
        pools.flatMap { LostFilesystems.addition(of: name($0), to: filesystem, in: osdMap) }
    }

    private func lines(_ commands: [[String]]) -> [String] { commands.map { RestoreScript.command($0) } }
}

extension PGPool {
    fileprivate var filesystemTags: CephMap<String, String> { applicationMetadata["cephfs"] ?? [:] }
}

extension OSDMap {
    fileprivate func pools(as role: String, of filesystem: String) -> [Int64] {
        pools.filter { $0.value.filesystemTags[role] == filesystem }.keys
    }
}
