import CephEncoding
import CephMessages
import CephTypes

// Subscriptions to new epochs, and to PG creations.

extension OSDMapService {
    /// Sends `osdmap` and `osd_pg_creates` subscribers their missing updates.
    public func checkSubscriptions(of session: Session) {
        guard map.epoch > 0 else { return }
        reportingErrors {
            try tellMaps(to: session)
            tellCreates(to: session)
        }
    }

    func reportingErrors(_ body: () throws -> Void) {
        do {
            try body()
        } catch {
            environment.log(0, .mon, "osdmap: subscribers cannot be told: \(error)")
        }
    }

    /// Sends each new epoch to one random OSD that is up, because OSDs share new maps with each other
    /// (`share_map_with_random_osd`). The session's epoch is not updated, since the OSD may still request older maps.
    public func newsWasSent() {
        guard map.epoch > sharedEpoch else { return }
        sharedEpoch = map.epoch
        let candidates = monitor.sessionsInOrder
            .filter { $0.name.type == .osd && map.isUp(Int32(clamping: $0.name.number)) }
        var random = EnvironmentRandom(environment)
        guard let chosen = candidates.randomElement(using: &random) else { return }
        reportingErrors {
            let both = try buildMaps(from: map.epoch &- 1, to: map.epoch)
            // A large previous epoch fills the message by itself.
            let hasNewest = both.incrementalMaps.contains(map.epoch)
            monitor.push(hasNewest ? both : try buildMaps(from: map.epoch, to: map.epoch), to: chosen)
        }
    }

    /// The estimated cost of publishing a map. Every OSD that is up and every subscribed client must process it, and
    /// sending the incremental takes about a nanosecond per byte at 10 Gbit/s.
    public var costOfNews: Duration {
        let osds = map.upOSDCount
        let clients = monitor.sessions.values.count {
            $0.name.type != .osd && $0.subscriptions["osdmap"] != nil
        }
        return (VersionPace.costOfEach + .nanoseconds(incrementSize)) * (osds + clients)
    }

    private func tellMaps(to session: Session) throws {
        guard let subscription = session.subscriptions["osdmap"] else { return }
        if subscription.next > 0 { meet(session, with: subscription.next - 1) }
        guard subscription.next <= UInt64(map.epoch) else {
            return notice(epoch: subscription.next - 1, of: session)
        }
        var next = UInt64(map.epoch) + 1
        let first = UInt32(truncatingIfNeeded: subscription.next)
        if first == 0 {
            monitor.push(try buildLatestFullMap(), to: session)
        } else if subscription.isOneTime {
            // The subscriber asks again after each message, so further messages would arrive twice.
            pushMaps(to: session, from: first)
        } else if try !pushBatch(to: session, from: first) {
            next = UInt64(session.osdEpoch) + 1
            scheduleCatchUp()
        }
        session.subscriptions["osdmap"] =
            subscription.isOneTime ? nil : Subscription(next: next, isOneTime: false)
    }

    /// Sends maps until `osd_map_message_max_bytes` are reached: the messenger closes a connection whose queue is too
    /// long.
    /// - Returns: whether the session was sent the newest epoch.
    private func pushBatch(to session: Session, from first: UInt32) throws -> Bool {
        var bytes = 0
        while let message = try nextMaps(for: session, from: first) {
            monitor.push(message, to: session)
            guard session.osdEpoch < map.epoch else { break }
            bytes += (message.maps.values + message.incrementalMaps.values).reduce(0) {
                $0 + $1.readableBytes
            }
            if bytes >= settings.mapMessageMaxBytes { return false }
        }
        return true
    }

    /// Sends the next batch to all subscribers that still lack maps, after a pause in which they can read the last one.
    private func scheduleCatchUp() {
        guard !isCatchUpScheduled else { return }
        isCatchUpScheduled = true
        _ = monitor.schedule(after: .milliseconds(500)) { [self] in
            isCatchUpScheduled = false
            guard monitor.state != .shutdown else { return }
            for session in monitor.sessionsInOrder { checkSubscriptions(of: session) }
        }
    }

    // MARK: Creating groups

    /// Finds the PGs to create, by OSD and by the epoch in which they were assigned (`update_creating_pgs`).
    private func updateCreates() {
        guard createsEpoch != map.epoch || createsScan != creating.lastScanEpoch else { return }
        createsEpoch = map.epoch
        createsScan = creating.lastScanEpoch
        guard !creating.pgs.isEmpty else {
            creates = [:]
            return
        }
        var before: [ShardedPGID: (osd: Int32, epoch: UInt32)] = [:]
        for (osd, byEpoch) in creates {
            for (epoch, pgs) in byEpoch { for pg in pgs { before[pg] = (osd, epoch) } }
        }
        var next: [Int32: CephMap<UInt32, [ShardedPGID]>] = [:]
        let mapper = PGMapper(map)
        for (pg, info) in creating.pgs where map.pgExists(pg) {
            mapper.locate(pg)
            let primary = mapper.placement.actingPrimary
            var target = ShardedPGID(pg)
            if map.pools[pg.pool]?.isErasure ?? false,
                let place = mapper.placement.acting.firstIndex(of: primary)
            {
                target.shard = Int8(clamping: place)
            }
            var epoch = before.isEmpty ? info.createEpoch : map.epoch
            if let known = before[target], known.osd == primary { epoch = known.epoch }
            next[primary, default: [:]][epoch, default: []].append(target)
        }
        creates = next
    }

    private func tellCreates(to session: Session) {
        guard var subscription = session.subscriptions["osd_pg_creates"], session.name.type == .osd else {
            return
        }
        updateCreates()
        guard let osd = Int32(exactly: session.name.number), map.isUp(osd), let tasks = creates[osd]
        else { return }
        var message = MOSDPGCreate2(epoch: map.epoch)
        var last: UInt32?
        for (epoch, pgs) in tasks where UInt64(epoch) >= subscription.next {
            last = epoch
            for pg in pgs {
                guard let info = creating.pgs[pg.pgid] else { continue }
                message.pgs[pg] = Pair(info.createEpoch, info.createStamp)
                if info.history.epochCreated != 0 {
                    message.pgExtra[pg] = Pair(info.history, info.pastIntervals)
                }
            }
        }
        guard let last else { return }
        monitor.push(message, to: session)
        subscription.next = UInt64(last) + 1
        session.subscriptions["osd_pg_creates"] = subscription
    }
}
