import CephEncoding

// Adds and removes MDS daemons, and assigns ranks (src/mds/FSMap.cc). A map that passes ``problems(pending:)`` stays
// consistent. If a daemon is not in the state that a change requires, nothing changes.

extension FSMap {
    /// Changes an MDS's info and stamps the change with this epoch.
    public mutating func modifyDaemon(_ gid: UInt64, _ change: (inout MDSInfo) -> Void) {
        guard let fscid = roles[gid] else { return }
        if fscid == MDSInfo.none {
            guard var info = standbyDaemons[gid] else { return }
            change(&info)
            standbyDaemons[gid] = info
            standbyEpochs[gid] = epoch
        } else {
            guard var info = filesystems[fscid]?.mdsMap.info[gid] else { return }
            change(&info)
            filesystems[fscid]?.mdsMap.info[gid] = info
            filesystems[fscid]?.mdsMap.epoch = epoch
        }
    }

    /// Assigns a rank to a standby or to its standby-replay daemon. The daemon's new state depends on whether the rank
    /// was new (creating), stopped (starting) or failed (replay).
    /// - Returns: whether the rank was assigned.
    @discardableResult
    public mutating func promote(_ gid: UInt64, in fscid: Int32, rank: Int32) -> Bool {
        guard var map = filesystems[fscid]?.mdsMap,
            var info = standbyDaemons[gid] ?? map.info[gid],
            info.state == .standby || (info.state == .standbyReplay && info.rank == rank)
        else { return false }
        if !map.compat.canWrite(info.compat) { map.compat.merge(info.compat) }
        if map.stopped.remove(rank) {
            info.state = .starting
        } else if !map.isIn(rank) {
            info.state = .creating
        } else {
            info.state = .replay
            map.failed.remove(rank)
        }
        info.rank = rank
        info.incarnation = Int32(bitPattern: epoch)
        map.info[gid] = info
        map.ranks.insert(rank)
        map.up[rank] = gid
        map.epoch = epoch
        filesystems[fscid]?.mdsMap = map
        roles[gid] = fscid
        removeStandby(gid)
        return true
    }

    /// Lets a standby replay the journal of a rank.
    /// - Returns: whether the standby was assigned.
    @discardableResult
    public mutating func assignStandbyReplay(_ gid: UInt64, to fscid: Int32, rank: Int32) -> Bool {
        guard var info = standbyDaemons[gid], filesystems.contains(fscid) else { return false }
        info.rank = rank
        info.state = .standbyReplay
        filesystems[fscid]?.mdsMap.info[gid] = info
        filesystems[fscid]?.mdsMap.epoch = epoch
        roles[gid] = fscid
        removeStandby(gid)
        return true
    }

    /// Removes an MDS. Its rank becomes failed, or is also removed if it was still being created. A rank that
    /// was starting is stopped again, because it has no journal to replay yet.
    /// - Parameter blocklistEpoch: the OSD map epoch that blocklists the daemon; 0 if none is needed.
    public mutating func erase(_ gid: UInt64, blocklistEpoch: UInt32) {
        defer { roles.removeValue(forKey: gid) }
        guard let fscid = roles[gid], fscid != MDSInfo.none else { return removeStandby(gid) }
        guard var map = filesystems[fscid]?.mdsMap, let info = map.info[gid] else { return }
        if info.state != .standbyReplay {
            if info.state == .creating {
                map.ranks.remove(info.rank)
            } else if info.state == .starting {
                map.ranks.remove(info.rank)
                map.stopped.insert(info.rank)
            } else {
                map.failed.insert(info.rank)
            }
            map.up.removeValue(forKey: info.rank)
        }
        map.info.removeValue(forKey: gid)
        map.lastFailureOSDEpoch = blocklistEpoch
        map.epoch = epoch
        filesystems[fscid]?.mdsMap = map
    }

    /// Removes an MDS and marks its rank damaged, so that the rank is not used until it is repaired.
    public mutating func markDamaged(_ gid: UInt64, blocklistEpoch: UInt32) {
        guard let fscid = roles[gid], let rank = filesystems[fscid]?.mdsMap.info[gid]?.rank else {
            return
        }
        erase(gid, blocklistEpoch: blocklistEpoch)
        filesystems[fscid]?.mdsMap.failed.remove(rank)
        filesystems[fscid]?.mdsMap.damaged.insert(rank)
        // A rank that was starting must stay in the file system, because `mds repaired` does not accept a
        // stopped rank.
        if filesystems[fscid]?.mdsMap.stopped.remove(rank) == true {
            filesystems[fscid]?.mdsMap.ranks.insert(rank)
        }
    }

    /// Marks a repaired rank as failed, so that a standby can take it.
    /// - Returns: whether it was damaged.
    public mutating func undamage(_ role: MDSRole) -> Bool {
        guard filesystems[role.fscid]?.mdsMap.damaged.remove(role.rank) == true else { return false }
        modifyFilesystem(role.fscid) { _ = $0.mdsMap.failed.insert(role.rank) }
        return true
    }

    /// Stops a rank that its MDS has given up, and removes that MDS and its standby-replay daemons.
    /// - Returns: the global ids of the standby-replay daemons.
    public mutating func stop(_ gid: UInt64) -> [UInt64] {
        guard let fscid = roles[gid], let rank = filesystems[fscid]?.mdsMap.info[gid]?.rank else {
            return []
        }
        let followers = followers(of: rank, in: fscid)
        for follower in followers { erase(follower, blocklistEpoch: 0) }
        modifyFilesystem(fscid) { filesystem in
            filesystem.mdsMap.up.removeValue(forKey: rank)
            filesystem.mdsMap.ranks.remove(rank)
            filesystem.mdsMap.stopped.insert(rank)
            filesystem.mdsMap.info.removeValue(forKey: gid)
        }
        roles.removeValue(forKey: gid)
        return followers
    }

    private func followers(of rank: Int32, in fscid: Int32) -> [UInt64] {
        let infos = filesystems[fscid]?.mdsMap.info.values ?? []
        return infos.filter { $0.rank == rank && $0.state == .standbyReplay }.map(\.globalID)
    }

    private mutating func removeStandby(_ gid: UInt64) {
        standbyDaemons.removeValue(forKey: gid)
        standbyEpochs.removeValue(forKey: gid)
    }
}
