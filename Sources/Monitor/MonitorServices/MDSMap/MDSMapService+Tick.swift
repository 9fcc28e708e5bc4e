import CephCluster
import CephEncoding
import ConsensusTypes

// The leader's regular work on file systems (src/mon/MDSMonitor.cc, tick).

extension MDSMapService {
    package func tick() {
        guard context.quorum.isLeader, isWriteable else { return }
        // Replacing an MDS blocklists it.
        repeatTick(whenWriteable: osdMaps)
        var isChanged = pending.wantStandbys()
        checkBeacons(&isChanged)
        checkAffinity(&isChanged)
        for fscid in pending.filesystems.keys where resize(fscid) { isChanged = true }
        for fscid in pending.filesystems.keys where promoteStandbys(in: fscid) { isChanged = true }
        if isChanged { proposeNow() }
    }

    // MARK: Beacons

    /// Marks MDS daemons with overdue beacons as laggy, and replaces them.
    private func checkBeacons(_ isChanged: inout Bool) {
        let now = context.quorum.time
        for gid in pending.roles.keys where !lastBeacons.contains(gid) {
            lastBeacons[gid] = Beacon(time: now, sequence: 0)
        }
        // An election can undo a pending removal, and the grace must not start again then.
        lastBeacons.removeAll { pending.roles[$0.key] == nil && map.roles[$0.key] == nil }
        let silent = silentDaemons(at: now)
        for info in silent where !info.isLaggy {
            environment.log(1, .mon, "marking mds gid \(info.globalID) laggy")
            let since = environment.now
            pending.modifyDaemon(info.globalID) { $0.laggySince = since }
            isChanged = true
        }
        guard osdMaps.acceptsChanges, hasRecentBeacon(at: now) else { return }
        for info in silent { replaceSilent(info.globalID, &isChanged) }
    }

    /// Whether any MDS has sent a beacon recently. If none has, the fault may be the monitor's.
    private func hasRecentBeacon(at now: Duration) -> Bool {
        let latest = lastBeacons.values.map(\.time).max() ?? .zero
        return now - latest < max(settings.beaconInterval, settings.beaconGrace * 0.5)
    }

    private func silentDaemons(at now: Duration) -> [MDSInfo] {
        // An MDS may be connected to a monitor that is outside the quorum now.
        let isMonitorDown = context.quorum.members.count < context.monmap.count
        let isNewQuorum = environment.monotonicTime - context.quorum.since < settings.beaconMonitorDownGrace
        let grace =
            isMonitorDown || isNewQuorum
            ? max(settings.beaconGrace, settings.beaconMonitorDownGrace) : settings.beaconGrace
        return lastBeacons.filter { now - $0.value.time >= grace }.keys
            .compactMap { pending.info(ofGID: $0) }
    }

    private func replaceSilent(_ gid: UInt64, _ isChanged: inout Bool) {
        // Handling the previous MDS may have changed this one's state.
        guard let info = pending.info(ofGID: gid), let fscid = pending.roles[gid] else { return }
        let role = MDSRole(fscid: fscid, rank: info.rank)
        guard drop(info, for: info.rank >= 0 ? pending.replacement(for: role) : nil) else { return }
        isChanged = true
        context.clusterLog(
            .info, "MDS \(info.humanName) is removed because it is dead or otherwise unavailable.")
    }

    // MARK: Affinity

    /// Replaces MDS daemons that prefer another file system by standbys that prefer this one, one in each file system
    /// at a time.
    private func checkAffinity(_ isChanged: inout Bool) {
        guard osdMaps.acceptsChanges else { return }
        for fscid in pending.filesystems.keys {
            guard let filesystem = pending.filesystems[fscid], filesystem.mdsMap.isResizeable,
                !filesystem.mdsMap.flags.contains(.notJoinable)
            else { continue }
            for info in filesystem.mdsMap.info.values where info.joinFSCID != fscid {
                guard let better = replacement(for: info, in: filesystem) else { break }
                let isBetter =
                    better.joinFSCID == fscid
                    || (better.joinFSCID == MDSInfo.none && info.joinFSCID != MDSInfo.none)
                guard isBetter else { continue }
                replace(info, with: better, &isChanged)
                break
            }
        }
    }

    private func replacement(for info: MDSInfo, in filesystem: Filesystem) -> MDSInfo? {
        if info.state == .standbyReplay { return pending.availableStandby(for: filesystem) }
        return pending.replacement(for: MDSRole(fscid: filesystem.fscid, rank: info.rank))
    }

    private func replace(_ info: MDSInfo, with better: MDSInfo, _ isChanged: inout Bool) {
        let isFollower = info.state == .standbyReplay
        context.clusterLog(
            .info,
            "Dropping low affinity \(isFollower ? "standby-replay" : "active") \(info.humanName)"
                + " in favor of higher affinity standby.")
        // A new standby-replay daemon is chosen with the other standbys, at the end of the tick.
        if isFollower { failDaemon(info.globalID) }
        if isFollower || drop(info, for: better) { isChanged = true }
    }

    // MARK: Ranks

    /// Adds or removes one rank if a file system does not have as many as it should.
    private func resize(_ fscid: Int32) -> Bool {
        guard let filesystem = pending.filesystems[fscid], filesystem.mdsMap.isResizeable,
            map.filesystems[fscid]?.mdsMap.isResizeable ?? true
        else { return false }
        let mdsMap = filesystem.mdsMap
        let most = Int(mdsMap.maxMDS)
        if mdsMap.ranks.count < most, !mdsMap.flags.contains(.notJoinable) { return grow(filesystem) }
        guard mdsMap.ranks.count > most,
            let last = mdsMap.info(ofRank: Int32(clamping: mdsMap.ranks.count - 1)), last.state == .active
        else { return false }
        context.clusterLog(.info, "stopping \(last.humanName)")
        pending.modifyDaemon(last.globalID) { $0.state = .stopping }
        return true
    }

    private func grow(_ filesystem: Filesystem) -> Bool {
        var rank: Int32 = 0
        while filesystem.mdsMap.isIn(rank) { rank += 1 }
        let role = MDSRole(fscid: filesystem.fscid, rank: rank)
        guard let standby = pending.replacement(for: role) else { return false }
        context.clusterLog(
            .info,
            "\(standby.humanName) assigned to filesystem \(filesystem.mdsMap.fsName) as rank \(rank)"
                + " (now has \(filesystem.mdsMap.ranks.count + 1) ranks)")
        return pending.promote(standby.globalID, in: filesystem.fscid, rank: rank)
    }

    /// Gives failed ranks to standbys. If there are none, standbys follow ranks in standby-replay.
    private func promoteStandbys(in fscid: Int32) -> Bool {
        guard let filesystem = pending.filesystems[fscid],
            !filesystem.mdsMap.flags.contains(.notJoinable)
        else { return false }
        var isChanged = false
        for rank in filesystem.mdsMap.failed {
            guard let standby = pending.replacement(for: MDSRole(fscid: fscid, rank: rank)) else { continue }
            context.clusterLog(
                .info,
                "Standby \(standby.humanName) assigned to filesystem \(filesystem.mdsMap.fsName)"
                    + " as rank \(rank)")
            if pending.promote(standby.globalID, in: fscid, rank: rank) { isChanged = true }
        }
        return followRanks(of: fscid) || isChanged
    }

    /// Assigns standby-replay daemons, but not while the file system recovers: journals may be moving.
    private func followRanks(of fscid: Int32) -> Bool {
        var isChanged = false
        while let filesystem = pending.filesystems[fscid], filesystem.mdsMap.isResizeable,
            filesystem.mdsMap.flags.contains(.allowStandbyReplay),
            let standby = pending.availableStandby(for: filesystem),
            let rank = filesystem.mdsMap.ranks.first(where: filesystem.mdsMap.isFollowable),
            pending.assignStandbyReplay(standby.globalID, to: fscid, rank: rank)
        {
            isChanged = true
        }
        return isChanged
    }
}
