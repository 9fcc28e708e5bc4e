import CephCluster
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
        if !isDone, committed.isDown(osd) || service.addresses(of: osd) != message.targetAddresses {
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
        logIfKept(
            .info, "osd.\(osd) marked itself \(message.downAndDead ? "down and dead" : "down")")
        if next.isUp(osd) { draft.toggle(osd, .up) }
        if message.downAndDead {
            let epoch = message.epoch
            draft.withXInfo(of: osd, in: next) { $0.deadEpoch = epoch }
        }
        guard message.requestAck else { return .changed() }
        return .changed { [self] in acknowledge(message, request) }
    }

    func preprocess(_ message: MOSDMarkMeDead, _ request: Request) throws -> Bool {
        guard message.fsid == context.monmap.fsid, request.session.name.type == .osd else { return true }
        guard committed.exists(message.targetOSD), committed.isDown(message.targetOSD) else {
            try service.publisher.sendLatest(request, from: message.epoch &+ 1)
            return true
        }
        return false
    }

    func prepare(_ message: MOSDMarkMeDead) -> RequestOutcome {
        guard next.exists(message.targetOSD) else { return .replied }
        logIfKept(
            .info, "osd.\(message.targetOSD) marked itself dead as of e\(message.epoch)")
        draft.withXInfo(of: message.targetOSD, in: next) { $0.deadEpoch = message.epoch }
        return .changed()
    }

    // MARK: Fullness

    private static let fullStates: OSDState = [.nearFull, .backfillFull, .full]

    func preprocess(_ message: MOSDFull, _ request: Request) throws -> Bool {
        guard let osd = service.sender(of: request), committed.exists(osd) else { return true }
        if committed.isUp(osd) != service.addresses(of: osd).legacyEquals(request.session.addresses) {
            return true
        }
        if committed.state(of: osd).intersection(Self.fullStates).rawValue == message.state {
            try service.reply(to: request, withMapsFrom: UInt32(truncatingIfNeeded: message.paxos.version))
            return true
        }
        return false
    }

    func prepare(_ message: MOSDFull, _ request: Request) -> RequestOutcome {
        guard let osd = service.sender(of: request), next.exists(osd) else { return .replied }
        draft.toggle(
            osd,
            OSDState(rawValue: message.state).symmetricDifference(next.state(of: osd)).intersection(
                Self.fullStates))
        return service.changed(
            replyingTo: request, withMapsFrom: UInt32(truncatingIfNeeded: message.paxos.version))
    }

    // MARK: Liveness

    func preprocess(_ message: MOSDAlive, _ request: Request) throws -> Bool {
        guard service.isFromUpOSD(request), let osd = service.sender(of: request) else { return true }
        guard committed.osdInfos[Int(osd)].upThru < message.want else {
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
        if epoch > next.osdInfos[Int(osd)].upThru { draft.setUpThru(of: osd, to: epoch) }
    }

    func prepare(_ message: MOSDBeacon, _ request: Request) throws -> RequestOutcome {
        let version = UInt32(truncatingIfNeeded: message.paxos.version)
        guard service.isFromUpOSD(request), let osd = service.sender(of: request) else {
            // The OSD may not know that it is down.
            if let osd = service.sender(of: request), committed.isDown(osd) {
                try service.publisher.sendLatest(request, from: version &+ 1)
            }
            return .replied
        }
        service.timeouts.noteBeacon(from: osd, interval: message.reportInterval)
        service.history.noteBeacon(message, from: osd, at: version)
        guard next.osdXInfos[Int(osd)].lastPurgedSnapsScrub < message.lastPurgedSnapsScrub else {
            return .replied
        }
        draft.withXInfo(of: osd, in: next) { $0.lastPurgedSnapsScrub = message.lastPurgedSnapsScrub }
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
            guard committed.pools.contains(pg.pool), mapper.placement.actingPrimary == osd else {
                ignored += 1
                continue
            }
            let hasPrimary = committed.primaryTemp.contains(pg)
            if osds.isEmpty {
                if committed.pgTemp.contains(pg) || hasPrimary { return false }
            } else if !committed.pgTemp.contains(pg) || differs(osds, from: mapper.placement, of: pg)
                || hasPrimary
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
        (context.release >= .tentacle ? placement.acting : committed.pgTemp[pg]) != osds
    }

    /// As in Ceph, only the entries of removed pools are dropped. An entry may name a removed OSD, which no PG is mapped to.
    func prepare(_ message: MOSDPGTemp, _ request: Request) -> RequestOutcome {
        for (pg, osds) in message.pgTemp {
            guard let pool = next.pools[pg.pool] else { continue }
            draft.setPGTemp(of: pg, to: pool.leadersFirst(osds))
            if next.primaryTemp.contains(pg) { draft.setPrimaryTemp(of: pg, to: -1) }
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
        guard let pool = committed.pools[message.pgid.pool] else { return true }
        return pool.pgNum != message.pgid.seed &+ 1 || pool.pgNumPending > message.pgid.seed
    }

    func prepare(_ message: MOSDPGReadyToMerge, _ request: Request) -> RequestOutcome {
        guard var pool = next.pools[message.pgid.pool] else { return .replied }
        guard pool.pgNum == message.pgid.seed &+ 1, pool.pgNumPending <= message.pgid.seed else {
            return .retry(.whenCommitted)
        }
        if message.isReady {
            var merge = PGMergeMeta()
            merge.sourcePGID = message.pgid
            merge.readyEpoch = next.epoch
            merge.sourceVersion = message.sourceVersion
            merge.targetVersion = message.targetVersion
            merge.lastEpochStarted = message.lastEpochStarted
            merge.lastEpochClean = message.lastEpochClean
            pool.pgNum -= 1
            pool.lastPGMergeMeta = merge
            pool.lastChange = next.epoch
        } else {
            pool.pgNumPending = pool.pgNum
        }
        // Clients older than nautilus do not notice that this begins an interval.
        pool.lastForceOpResendPreNautilus = next.epoch
        draft.setSettings(of: message.pgid.pool, to: pool)
        return service.changed(
            replyingTo: request, withMapsFrom: UInt32(truncatingIfNeeded: message.paxos.version))
    }
}
