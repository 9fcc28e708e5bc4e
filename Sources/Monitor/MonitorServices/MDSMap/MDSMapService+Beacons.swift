import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes

// Messages from MDS daemons (src/mon/MDSMonitor.cc, preprocess_beacon and prepare_beacon).

extension MDSMapService {
    /// Answers a beacon that changes nothing. False if it changes the map or is for the leader.
    func preprocess(_ beacon: MMDSBeacon, _ request: Request) -> Bool {
        guard beacon.fsid == context.monmap.fsid else { return ignore(request) }
        // An MDS without a port has not bound its address yet.
        guard request.session.addresses.legacyOrFront.socket.port != 0 else { return ignore(request) }
        guard context.quorum.isLeader else { return false }
        guard let info = map.info(ofGID: beacon.globalID), let epoch = map.effectiveEpoch(of: info.globalID)
        else {
            if beacon.state == .boot { return false }
            sendNullMap(to: request)
            return true
        }
        if beacon.state == .doesNotExist { return false }
        guard info.stateSequence <= beacon.sequence else { return ignore(request) }
        if UInt64(epoch) == beacon.paxos.version {
            if info.isLaggy { return changesMap(beacon) }
            if beacon.state == .boot { return ignore(request) }
            if info.joinFSCID != map.fscid(wantedBy: beacon) || info.state != beacon.state
                || !(pendingHealth[beacon.globalID] ?? MDSHealth()).hasSameMetrics(as: beacon.health)
            {
                return changesMap(beacon)
            }
        }
        note(beacon)
        acknowledge(beacon, epoch: epoch, request)
        return true
    }

    private func changesMap(_ beacon: MMDSBeacon) -> Bool {
        note(beacon)
        return false
    }

    /// Drops a message without a reply.
    private func ignore(_ request: Request) -> Bool {
        context.emit(.endWithoutReply(request))
        return true
    }

    private func note(_ beacon: MMDSBeacon) {
        lastBeacons[beacon.globalID] = Beacon(
            time: context.quorum.time, sequence: beacon.sequence)
    }

    private func acknowledge(_ beacon: MMDSBeacon, epoch: UInt32, _ request: Request) {
        context.reply(
            to: request,
            MMDSBeacon(
                paxos: PaxosServiceHeader(version: UInt64(epoch)), fsid: context.monmap.fsid,
                globalID: beacon.globalID, state: beacon.state, sequence: beacon.sequence, name: beacon.name,
                features: CephFeatures.all.rawValue))
    }

    /// Sends an empty map, which tells an MDS that it was removed and makes it respawn. The map names no file system,
    /// because that is no longer known.
    private func sendNullMap(to request: Request) {
        var reply = message(MDSMap.null)
        reply.fsName = ""
        context.reply(to: request, reply)
    }

    // MARK: Changes

    /// Applies a beacon to the pending map.
    func prepare(_ beacon: MMDSBeacon, _ request: Request) throws -> RequestOutcome {
        if mayFailDaemon(beacon) { try osdMaps.mustAcceptChanges() }
        logCleared(beacon, request)
        pendingHealth[beacon.globalID] = beacon.health
        // An MDS that shuts down waits for this acknowledgement before it exits.
        if beacon.state == .doesNotExist { acknowledge(beacon, epoch: map.epoch, request) }
        let isKept = beacon.state == .boot ? boot(beacon, request) : update(beacon)
        return .changed { [self] in
            if isKept { committed(beacon, request) } else { sendNullMap(to: request) }
        }
    }

    /// Whether a beacon may fail an MDS, which then has to be blocklisted.
    private func mayFailDaemon(_ beacon: MMDSBeacon) -> Bool {
        if beacon.state == .boot { return pending.info(named: beacon.name) != nil }
        guard let info = pending.info(ofGID: beacon.globalID) else { return false }
        return beacon.state == .damaged || beacon.state == .doesNotExist || !info.mayBecome(beacon.state)
            || !beacon.compat.hasSameFeatures(as: info.compat)
    }

    private func logCleared(_ beacon: MMDSBeacon, _ request: Request) {
        let types = Set(beacon.health.metrics.map(\.type))
        for old in pendingHealth[beacon.globalID]?.metrics ?? [] where !types.contains(old.type) {
            let source = request.session.name
            context.clusterLog(.info, "MDS health message cleared (\(source)): \(old.message)")
        }
    }

    /// Adds a new MDS, which replaces one of the same name.
    private func boot(_ beacon: MMDSBeacon, _ request: Request) -> Bool {
        if settings.enforcesUniqueNames {
            while let existing = pending.info(named: beacon.name), existing.globalID != beacon.globalID {
                context.clusterLog(.info, "\(existing.humanName) restarted")
                failDaemon(existing.globalID)
            }
        }
        if !pending.roles.contains(beacon.globalID) {
            var info = MDSInfo()
            info.globalID = beacon.globalID
            info.name = beacon.name
            info.addresses = request.session.addresses
            info.features = beacon.features
            info.stateSequence = beacon.sequence
            info.compat = beacon.compat
            info.joinFSCID = pending.fscid(wantedBy: beacon)
            pending.insert(info)
        }
        note(beacon)
        updateMetadata(of: beacon.globalID, beacon.systemInfo)
        return true
    }

    /// - Returns: false if the MDS must respawn.
    private func update(_ beacon: MMDSBeacon) -> Bool {
        let gid = beacon.globalID
        guard let info = pending.info(ofGID: gid) else {
            pendingHealth.removeValue(forKey: gid)
            return false
        }
        guard beacon.compat.hasSameFeatures(as: info.compat) else {
            context.clusterLog(.warn, "\(info.humanName) compat changed unexpectedly")
            return evict(gid)
        }
        guard info.mayBecome(beacon.state) else {
            environment.log(
                0, .mon, "removing mds gid \(gid): invalid transition from \(info.state) to \(beacon.state)")
            return evict(gid)
        }
        let wanted = pending.fscid(wantedBy: beacon)
        pending.modifyDaemon(gid) {
            $0.laggySince = .zero
            $0.joinFSCID = wanted
        }
        switch beacon.state {
        case .stopped: finishStopping(info)
        case .damaged: markDamaged(info)
        case .doesNotExist: return evict(gid)
        default: record(beacon, info)
        }
        return true
    }

    private func evict(_ gid: UInt64) -> Bool {
        failDaemon(gid)
        return false
    }

    private func finishStopping(_ info: MDSInfo) {
        guard let fscid = pending.roles[info.globalID], let filesystem = pending.filesystems[fscid] else {
            return
        }
        context.clusterLog(
            .info,
            "\(info.humanName) finished stopping rank \(info.rank) in filesystem \(filesystem.mdsMap.fsName)"
                + " (now has \(filesystem.mdsMap.ranks.count - 1) ranks)")
        for gid in pending.stop(info.globalID) + [info.globalID] { forget(gid) }
    }

    /// Marks a rank as damaged, so that no MDS gets it until it is repaired. The report may come from a standby-replay
    /// daemon.
    private func markDamaged(_ info: MDSInfo) {
        guard let fscid = pending.roles[info.globalID], let map = pending.filesystems[fscid]?.mdsMap,
            let holder = map.info(ofRank: info.rank)
        else { return }
        environment.log(0, .mon, "marking rank \(info.rank) damaged")
        let epoch = blocklist(holder)
        if let follower = map.standbyReplay(ofRank: info.rank) { failDaemon(follower.globalID) }
        pending.markDamaged(holder.globalID, blocklistEpoch: epoch)
    }

    private func record(_ beacon: MMDSBeacon, _ info: MDSInfo) {
        if info.state != .active, beacon.state == .active, let fscid = pending.roles[info.globalID] {
            let name = pending.filesystems[fscid]?.mdsMap.fsName ?? ""
            context.clusterLog(
                .info, "\(info.humanName) is now active in filesystem \(name) as rank \(info.rank)")
        }
        pending.modifyDaemon(info.globalID) {
            $0.state = beacon.state
            $0.stateSequence = beacon.sequence
        }
    }

    private func committed(_ beacon: MMDSBeacon, _ request: Request) {
        let session = request.session
        context.clusterLog(.debug, "\(session.name) \(session.addresses) \(beacon.state)")
        if beacon.state == .stopped {
            // The MDS is no longer in the map, so its subscription would not deliver one.
            sendNullMap(to: request)
        } else {
            acknowledge(beacon, epoch: map.epoch, request)
        }
    }

    // MARK: Load

    func preprocess(_ load: MMDSLoadTargets, _ request: Request) -> Bool {
        guard map.info(ofGID: load.globalID)?.exportTargets != load.targets else {
            return ignore(request)
        }
        return false
    }

    /// Records the ranks to which an MDS exports subtrees.
    func prepare(_ load: MMDSLoadTargets) -> RequestOutcome {
        guard let fscid = pending.roles[load.globalID], fscid != MDSInfo.none else { return .replied }
        pending.modifyDaemon(load.globalID) { $0.exportTargets = load.targets }
        return .changed()
    }
}

extension FSMap {
    /// The epoch of the map that an MDS has to know.
    package func effectiveEpoch(of gid: UInt64) -> UInt32? {
        guard let fscid = roles[gid] else { return nil }
        return fscid == MDSInfo.none ? standbyEpochs[gid] : filesystems[fscid]?.mdsMap.epoch
    }

    /// The file system that an MDS prefers.
    fileprivate func fscid(wantedBy beacon: MMDSBeacon) -> Int32 {
        guard !beacon.fsName.isEmpty else { return MDSInfo.none }
        return filesystem(named: beacon.fsName)?.fscid ?? MDSInfo.none
    }
}

extension MDSInfo {
    /// The daemon's name in the cluster log.
    var humanName: String { "daemon mds.\(name)" }

    /// Whether an MDS may report this state now. No MDS takes or gives up a rank by itself.
    fileprivate func mayBecome(_ next: MDSState) -> Bool {
        if next == .doesNotExist { return true }
        switch state {
        case .standby: return next == .standby
        case .standbyReplay: return next == .standbyReplay || next == .damaged
        default: return next == .damaged || next.mayFollow(state)
        }
    }
}

extension MDSHealth {
    /// Whether both report the same health metrics. Numbers in the metadata may differ.
    fileprivate func hasSameMetrics(as other: MDSHealth) -> Bool {
        metrics.elementsEqual(other.metrics) {
            $0.type == $1.type && $0.severity == $1.severity && $0.message == $1.message
        }
    }
}
