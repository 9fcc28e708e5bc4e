import CephEncoding
import CephMessages
import CephPlacement

/// Handles the messages that running OSDs send about themselves and their PGs.
struct OSDMessageHandler: OSDMapComponent {
    let service: OSDMapService

    // MARK: Shutdown

    func preprocess(_ message: MOSDMarkMeDown, _ request: Request) throws -> Bool {
        let osd = message.targetOSD
        var isDone = message.fsid != context.monmap.fsid || request.session.name.type != .osd
        if !isDone, map.isDown(osd) || service.addresses(of: osd) != message.targetAddresses {
            try service.publisher.sendLatest(request, from: message.epoch &+ 1)
            isDone = true
        }
        if !isDone, !service.policy.mayMarkDown(osd) { isDone = true }
        if isDone, message.requestAck { acknowledge(message, request) }
        return isDone
    }

    private func acknowledge(_ message: MOSDMarkMeDown, _ request: Request) {
        var reply = message
        reply.requestAck = false
        context.reply(to: request, reply)
    }

    func prepare(_ message: MOSDMarkMeDown, _ request: Request) -> RequestOutcome {
        let osd = message.targetOSD
        context.clusterLog(
            .info, "osd.\(osd) marked itself \(message.downAndDead ? "down and dead" : "down")")
        pending.toggle(osd, .up)
        if message.downAndDead {
            let epoch = message.epoch
            pending.withXInfo(of: osd, in: map) { $0.deadEpoch = epoch }
        }
        guard message.requestAck else { return .changed() }
        return .changed { [self] in acknowledge(message, request) }
    }

    func preprocess(_ message: MOSDMarkMeDead, _ request: Request) throws -> Bool {
        guard message.fsid == context.monmap.fsid, request.session.name.type == .osd else { return true }
        guard map.exists(message.targetOSD), map.isDown(message.targetOSD) else {
            try service.publisher.sendLatest(request, from: message.epoch &+ 1)
            return true
        }
        return false
    }

    func prepare(_ message: MOSDMarkMeDead) -> RequestOutcome {
        context.clusterLog(
            .info, "osd.\(message.targetOSD) marked itself dead as of e\(message.epoch)")
        pending.withXInfo(of: message.targetOSD, in: map) { $0.deadEpoch = message.epoch }
        return .changed()
    }

    // MARK: Fullness

    private static let fullStates: OSDState = [.nearFull, .backfillFull, .full]

    func preprocess(_ message: MOSDFull, _ request: Request) throws -> Bool {
        guard let osd = service.sender(of: request), map.exists(osd) else { return true }
        if map.isUp(osd) != service.addresses(of: osd).legacyEquals(request.session.addresses) { return true }
        if map.state(of: osd).intersection(Self.fullStates).rawValue == message.state {
            try service.reply(to: request, withMapsFrom: UInt32(truncatingIfNeeded: message.paxos.version))
            return true
        }
        return false
    }

    func prepare(_ message: MOSDFull, _ request: Request) -> RequestOutcome {
        guard let osd = service.sender(of: request) else { return .replied }
        let wanted = OSDState(rawValue: message.state).intersection(Self.fullStates)
        pending.setStates(Self.fullStates, of: osd, to: wanted, in: map)
        return service.changed(
            replyingTo: request, withMapsFrom: UInt32(truncatingIfNeeded: message.paxos.version))
    }

    // MARK: Liveness

    func preprocess(_ message: MOSDAlive, _ request: Request) throws -> Bool {
        guard service.isFromUpOSD(request), let osd = service.sender(of: request) else { return true }
        guard map.osdInfos[Int(osd)].upThru < message.want else {
            try service.reply(to: request, withMapsFrom: UInt32(truncatingIfNeeded: message.paxos.version))
            return true
        }
        return false
    }

    func prepare(_ message: MOSDAlive, _ request: Request) -> RequestOutcome {
        guard let osd = service.sender(of: request) else { return .replied }
        let epoch = UInt32(truncatingIfNeeded: message.paxos.version)
        raiseUpThru(of: osd, to: epoch)
        return service.changed(replyingTo: request, withMapsFrom: epoch)
    }

    private func raiseUpThru(of osd: Int32, to epoch: UInt32) {
        let old = pending.newUpThru[osd] ?? map.osdInfos[Int(osd)].upThru
        if epoch > old { pending.setUpThru(of: osd, to: epoch) }
    }

    func prepare(_ message: MOSDBeacon, _ request: Request) throws -> RequestOutcome {
        let version = UInt32(truncatingIfNeeded: message.paxos.version)
        guard service.isFromUpOSD(request), let osd = service.sender(of: request) else {
            // The OSD may not know that it is down.
            if let osd = service.sender(of: request), map.isDown(osd) {
                try service.publisher.sendLatest(request, from: version &+ 1)
            }
            return .replied
        }
        service.timeouts.noteBeacon(from: osd, interval: message.reportInterval)
        service.history.noteBeacon(message, from: osd, at: version)
        guard map.osdXInfos[Int(osd)].lastPurgedSnapsScrub < message.lastPurgedSnapsScrub else {
            return .replied
        }
        pending.withXInfo(of: osd, in: map) { $0.lastPurgedSnapsScrub = message.lastPurgedSnapsScrub }
        return .changed()
    }

    // MARK: PGs

    func preprocess(_ message: MOSDPGTemp, _ request: Request) throws -> Bool {
        guard service.isFromUpOSD(request), let osd = service.sender(of: request) else { return true }
        if message.forced { return false }
        var ignored = 0
        let mapper = service.facts.mapper
        for (pg, osds) in message.pgTemp {
            mapper.locate(pg)
            // A report from an OSD other than the primary is older than the present interval.
            guard map.pools.contains(pg.pool), mapper.placement.actingPrimary == osd else {
                ignored += 1
                continue
            }
            let hasPrimary = map.primaryTemp.contains(pg)
            if osds.isEmpty {
                if map.pgTemp.contains(pg) || hasPrimary { return false }
            } else if !map.pgTemp.contains(pg) || differs(osds, from: mapper.placement, of: pg) || hasPrimary
            {
                return false
            }
        }
        if ignored < message.pgTemp.count {
            try service.reply(to: request, withMapsFrom: message.mapEpoch)
        }
        return true
    }

    /// Whether a pg_temp request differs from the PG's acting set. Up to 18.2 it is compared with the stored pg_temp
    /// instead, so that OSDs that have since gone down are removed.
    private func differs(_ osds: [Int32], from placement: PGPlacement, of pg: PGID) -> Bool {
        (context.release >= .tentacle ? placement.acting : map.pgTemp[pg]) != osds
    }

    func prepare(_ message: MOSDPGTemp, _ request: Request) -> RequestOutcome {
        for (pg, osds) in message.pgTemp
        where !pending.oldPools.contains(pg.pool) && map.pools.contains(pg.pool) {
            pending.setPGTemp(
                of: pg, to: pending.incremental.pool(pg.pool, in: map)?.leadersFirst(osds) ?? osds)
            if map.primaryTemp.contains(pg) || pending.newPrimaryTemp.contains(pg) {
                pending.setPrimaryTemp(of: pg, to: -1)
            }
        }
        if let osd = service.sender(of: request) { raiseUpThru(of: osd, to: message.mapEpoch) }
        return service.changed(replyingTo: request, withMapsFrom: message.mapEpoch)
    }

    func prepare(_ message: MOSDPGCreated, _ request: Request) -> RequestOutcome {
        guard service.isFromUpOSD(request) else { return .replied }
        service.pgCreation.noteCreated(message.pgid)
        return .changed()
    }

    func preprocess(_ message: MOSDPGReadyToMerge) -> Bool {
        guard let pool = map.pools[message.pgid.pool] else { return true }
        return pool.pgNum != message.pgid.seed &+ 1 || pool.pgNumPending > message.pgid.seed
    }

    func prepare(_ message: MOSDPGReadyToMerge, _ request: Request) -> RequestOutcome {
        guard var pool = pending.incremental.pool(message.pgid.pool, in: map) else { return .replied }
        guard pool.pgNum == message.pgid.seed &+ 1, pool.pgNumPending <= message.pgid.seed else {
            return .retry(.whenCommitted)
        }
        if message.isReady {
            var merge = PGMergeMeta()
            merge.sourcePGID = message.pgid
            merge.readyEpoch = pending.epoch
            merge.sourceVersion = message.sourceVersion
            merge.targetVersion = message.targetVersion
            merge.lastEpochStarted = message.lastEpochStarted
            merge.lastEpochClean = message.lastEpochClean
            pool.pgNum -= 1
            pool.lastPGMergeMeta = merge
            pool.lastChange = pending.epoch
        } else {
            pool.pgNumPending = pool.pgNum
        }
        // Clients older than nautilus do not notice that this begins an interval.
        pool.lastForceOpResendPreNautilus = pending.epoch
        pending.setSettings(of: message.pgid.pool, to: pool)
        return service.changed(
            replyingTo: request, withMapsFrom: UInt32(truncatingIfNeeded: message.paxos.version))
    }
}
