import CephCluster
import CephEncoding
import ConsensusTypes

// Removing MDS daemons from the map (src/mon/MDSMonitor.cc, fail_mds_gid and drop_mds).

extension MDSMapService {
    /// Blocklists an MDS, so that it cannot write for a while.
    /// - Returns: the epoch of the OSD map with the entry.
    func blocklist(_ info: MDSInfo) -> UInt32 {
        let until = context.latestNow.advanced(by: settings.blocklistInterval)
        return osdMaps.blocklist(info.addresses, until: until, with: self)
    }

    /// Removes an MDS from the map. If it holds a rank it must not write any more, so it is blocklisted: the OSD map
    /// must be writeable.
    func failDaemon(_ gid: UInt64) {
        guard let info = pending.info(ofGID: gid) else { return }
        environment.log(1, .mon, "fail_mds_gid \(gid) mds.\(info.name) role \(info.rank)")
        let holdsRank = info.rank >= 0 && info.state != .standbyReplay
        let epoch = holdsRank ? blocklist(info) : 0
        pending.erase(gid, blocklistEpoch: epoch)
        forget(gid)
    }

    /// Forgets the leader's data about an MDS.
    func forget(_ gid: UInt64) {
        pendingHealth.removeValue(forKey: gid)
    }

    /// Removes a laggy MDS from the map, if it is a standby or if a replacement takes its rank.
    /// - Returns: whether it was removed.
    func drop(_ info: MDSInfo, for replacement: MDSInfo?) -> Bool {
        guard !info.isFrozen, let fscid = pending.roles[info.globalID] else { return false }
        if info.state == .standby || info.state == .standbyReplay {
            failDaemon(info.globalID)
            return true
        }
        guard info.rank >= 0, let replacement, let filesystem = pending.filesystems[fscid],
            !filesystem.mdsMap.flags.contains(.notJoinable)
        else { return false }
        context.clusterLog(
            .warn,
            "Replacing \(info.humanName) as rank \(info.rank) with standby \(replacement.humanName)")
        failDaemon(info.globalID)
        pending.promote(replacement.globalID, in: fscid, rank: info.rank)
        return true
    }
}
