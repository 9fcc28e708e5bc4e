import CephEncoding

// Chooses standbys for file systems and ranks (src/mds/FSMap.cc).

extension Filesystem {
    /// Whether a newer MDS may raise the file system's compat set, because no other daemon would have to support it.
    public var isUpgradeable: Bool {
        guard !mdsMap.flags.contains(.allowStandbyReplay) else { return mdsMap.ranks.isEmpty }
        // All ranks are down after `fs fail`, which is how a file system with several ranks is upgraded.
        let isDown = mdsMap.ranks.allSatisfy { mdsMap.failed.contains($0) || mdsMap.damaged.contains($0) }
        return mdsMap.ranks.count <= 1 || isDown
    }
}

extension FSMap {
    /// The standby to serve a file system: one that prefers it, else one without a preference, else any
    /// other. Standbys that are laggy, frozen or lack required features are never chosen. With
    /// `refuse_standby_for_another_fs`, a standby that prefers another file system is never chosen.
    public func availableStandby(for filesystem: Filesystem) -> MDSInfo? {
        availableStandby(for: filesystem, mayUpgrade: filesystem.isUpgradeable)
    }

    private func availableStandby(for filesystem: Filesystem, mayUpgrade: Bool) -> MDSInfo? {
        let needed = filesystem.mdsMap.compat
        let takesOthers = !filesystem.mdsMap.flags.contains(.refuseStandbyForAnotherFS)
        var best: MDSInfo?
        for info in standbyDaemons.values {
            guard !info.isLaggy, !info.isFrozen, info.compat.canWrite(needed),
                mayUpgrade || needed.canWrite(info.compat)
            else { continue }
            if info.joinFSCID == filesystem.fscid { return info }
            if info.joinFSCID == MDSInfo.none || best == nil && takesOthers { best = info }
        }
        return best
    }

    /// The daemon to take over a rank: its standby-replay daemon, or else a standby. A frozen standby-replay daemon
    /// blocks the takeover.
    public func replacement(for role: MDSRole) -> MDSInfo? {
        guard let filesystem = filesystems[role.fscid] else { return nil }
        if let follower = filesystem.mdsMap.standbyReplay(ofRank: role.rank) {
            return follower.isFrozen ? nil : follower
        }
        // A newer MDS raises the compat set, which the daemons of other ranks might not support.
        let isAlone = filesystem.mdsMap.up.keys.allSatisfy { $0 == role.rank }
        return availableStandby(for: filesystem, mayUpgrade: filesystem.isUpgradeable && isAlone)
    }

    /// Sets the wanted standby count to one for each active file system that has no explicit count, once a standby
    /// exists. This does not change the file system's own epoch.
    /// - Returns: whether that changed anything.
    public mutating func wantStandbys() -> Bool {
        var isChanged = false
        for fscid in filesystems.keys {
            let changed = filesystems[fscid]?.mdsMap.wantStandby(with: standbyDaemons.count)
            isChanged = changed == true || isChanged
        }
        return isChanged
    }
}
