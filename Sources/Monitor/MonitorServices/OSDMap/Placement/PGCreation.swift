import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import StoreModel

/// Tracks the PGs that OSDs have yet to create, under `osd_pg_creating`.
///
/// The PGs of new pools are queued, then assigned to OSDs in batches until the OSDs report them created.
final class PGCreation: OSDMapComponent {
    unowned let service: OSDMapService

    /// The committed list of PGs to create.
    private(set) var creating = CreatingPGs()
    /// PGs that OSDs have created since the last commit.
    private var pendingCreatedPGs: [PGID] = []
    /// PGs that `osd force-create-pg` adds with the next epoch.
    private var pendingForcedPGs: CephMap<PGID, CreatingPGs.PG> = [:]
    /// PGs to create, by OSD and by the epoch in which they were assigned.
    private var creates: [Int32: CephMap<UInt32, [ShardedPGID]>] = [:]
    /// The PGs, the map epoch and the scan epoch for which `creates` was computed.
    private var assignedPGs: CephMap<PGID, CreatingPGs.PG> = [:]
    private var createsEpoch: UInt32 = 0
    private var createsScan: UInt32 = 0

    init(service: OSDMapService) { self.service = service }

    func loadCreating() throws {
        guard let value = try store.value(of: StoreKey(StorePrefix.creatingPGs, "creating")) else { return }
        creating = try CephDecoder.decode(
            CreatingPGs.self, from: value, named: "\(StorePrefix.creatingPGs)/creating")
    }

    /// The PGs to create in the next map (`update_pending_pgs`).
    /// - Parameter time: the time of that map.
    func nextCreating(at time: UTime) -> CreatingPGs {
        var result = creating
        if result.lastScanEpoch < next.epoch {
            queueNewPools(at: time, &result)
            for pg in pendingCreatedPGs {
                result.createdPools.insert(pg.pool)
                result.pgs[pg] = nil
            }
            for number in pending.oldPools { result.remove(number) }
            result.lastScanEpoch = committed.epoch
        }
        for (pg, info) in pendingForcedPGs { result.pgs[pg] = info }
        result.pgs.removeAll { !next.pgExists($0.key) }
        takeFromQueue(&result)
        trackIntervals(&result)
        return result
    }

    private func queueNewPools(at time: UTime, _ result: inout CreatingPGs) {
        for (number, pool) in next.pools {
            guard !result.createdPools.contains(number), next.ruleNumber(of: pool) != nil,
                result.lastScanEpoch == 0 || pool.lastChange > result.lastScanEpoch
            else { continue }
            var entry = result.queue[number] ?? CreatingPGs.Pool()
            entry.created = pool.lastChange
            entry.modified = time
            entry.end = UInt64(pool.pgNum)
            result.queue[number] = entry
            result.createdPools.insert(number)
        }
    }

    /// Up to 19.2, `mon_osd_max_creating_pgs` limits the PGs in creation. The limit applies to each pool, so that a
    /// pool without OSDs cannot block the others.
    private func takeFromQueue(_ result: inout CreatingPGs) {
        let most = context.release >= .tentacle ? Int.max : max(1, settings.maxCreatingPGs)
        for (number, var entry) in result.queue {
            let remaining = UInt64(max(0, most - result.pgs.count { $0.key.pool == number }))
            let end = min(entry.end, entry.start.addingReportingOverflow(remaining).partialValue)
            for seed in entry.start..<max(entry.start, end) {
                let pg = PGID(pool: number, seed: UInt32(truncatingIfNeeded: seed))
                guard !result.pgs.contains(pg) else { continue }
                var info = CreatingPGs.PG()
                // The present epoch, so that OSDs need not look at many old maps.
                info.createEpoch = next.epoch
                info.createStamp = entry.modified
                result.pgs[pg] = info
            }
            entry.start = end
            result.queue[number] = entry.isDone ? nil : entry
        }
    }

    /// Records which OSDs would have served a PG before it was created.
    private func trackIntervals(_ result: inout CreatingPGs) {
        guard !result.pgs.isEmpty, context.monmap.minMonRelease >= .octopus else { return }
        let mapper = PGMapper(next)
        result.pgs = CephMap(
            inAnyOrder: result.pgs.map { pg, info in
                mapper.locate(pg)
                var info = info
                info.update(mapper.placement, of: pg, old: committed, next: next, epoch: next.epoch)
                return (key: pg, value: info)
            })
    }

    /// Finds the PGs to create, by OSD and by the epoch in which they were assigned (`update_creating_pgs`).
    private func updateCreates() {
        guard createsEpoch != committed.epoch || createsScan != creating.lastScanEpoch else { return }
        createsEpoch = committed.epoch
        createsScan = creating.lastScanEpoch
        guard !creating.pgs.isEmpty else {
            creates = [:]
            return
        }
        var before: [ShardedPGID: (osd: Int32, epoch: UInt32)] = [:]
        for (osd, byEpoch) in creates {
            for (epoch, pgs) in byEpoch { for pg in pgs { before[pg] = (osd, epoch) } }
        }
        var assigned: [Int32: CephMap<UInt32, [ShardedPGID]>] = [:]
        let mapper = PGMapper(committed)
        for (pg, info) in creating.pgs where committed.pgExists(pg) {
            mapper.locate(pg)
            let primary = mapper.placement.actingPrimary
            var target = ShardedPGID(pg)
            if committed.pools[pg.pool]?.isErasure ?? false,
                let position = mapper.placement.acting.firstIndex(of: primary)
            {
                target.shard = Int8(clamping: position)
            }
            var epoch = before.isEmpty ? info.createEpoch : committed.epoch
            // An OSD is sent a PG only once, unless the PG was forced since.
            if let known = before[target], known.osd == primary,
                assignedPGs[pg]?.createEpoch == info.createEpoch
            {
                epoch = known.epoch
            }
            assigned[primary, default: [:]][epoch, default: []].append(target)
        }
        creates = assigned
        assignedPGs = creating.pgs
    }

    func sendCreates(to session: Session) {
        guard var subscription = session.subscriptions["osd_pg_creates"], session.name.type == .osd else {
            return
        }
        updateCreates()
        guard let osd = Int32(exactly: session.name.number), let tasks = creates[osd], committed.isUp(osd)
        else { return }
        var message = MOSDPGCreate2(epoch: committed.epoch)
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
        context.push(message, to: session)
        subscription.next = UInt64(last) + 1
        session.subscriptions["osd_pg_creates"] = subscription
    }

    func noteCreated(_ pg: PGID) { pendingCreatedPGs.append(pg) }

    /// Whether OSDs are asked to create a PG, and will. They ignore the request unless the pool has the flag `creating`.
    func isUnderWay(_ pg: PGID) -> Bool {
        creating.pgs.contains(pg) && next.pools[pg.pool]?.flags.contains(.creating) == true
    }

    /// Adds a lost PG to the list with the next epoch. If the OSDs have ignored PGs of its pool, they are asked again.
    func force(_ pg: PGID) {
        var info = CreatingPGs.PG()
        info.createEpoch = committed.epoch
        info.createStamp = environment.now
        let ignored = creating.pgs.keys.filter { $0.pool == pg.pool && !isUnderWay($0) }
        for forced in ignored + [pg] { pendingForcedPGs[forced] = info }
    }

    func createPending() {
        pendingCreatedPGs = []
        pendingForcedPGs = [:]
    }

    /// Keeps `creates`, so that a PG whose primary is unchanged is not sent to that OSD again.
    func forgetState() { (creating, createsEpoch, createsScan) = (CreatingPGs(), 0, 0) }
}

extension CreatingPGs {
    /// Whether a pool still has PGs to create.
    package func isCreating(_ pool: Int64) -> Bool {
        queue.contains(pool) || pgs.contains { $0.key.pool == pool }
    }

    mutating func remove(_ pool: Int64) {
        pgs.removeAll { $0.key.pool == pool }
        createdPools.remove(pool)
        queue[pool] = nil
    }
}

extension CreatingPGs.PG {
    fileprivate mutating func update(
        _ placement: PGPlacement, of pg: PGID, old: OSDMap, next: OSDMap, epoch: UInt32
    ) {
        if history.epochCreated == 0 {
            history.epochCreated = createEpoch
            history.epochPoolCreated = createEpoch
            history.sameIntervalSince = createEpoch
            history.sameUpSince = createEpoch
            history.samePrimarySince = createEpoch
            history.lastScrubStamp = createStamp
            history.lastDeepScrubStamp = createStamp
            history.lastCleanScrubStamp = createStamp
        } else {
            guard let before = old.pools[pg.pool], let after = next.pools[pg.pool],
                isNewInterval(placement, before, after)
            else { return }
            addInterval(before, old, until: epoch &- 1)
            history.sameIntervalSince = epoch
            if up != placement.up { history.sameUpSince = epoch }
            if actingPrimary != placement.actingPrimary { history.samePrimarySince = epoch }
        }
        up = placement.up
        upPrimary = placement.upPrimary
        acting = placement.acting
        actingPrimary = placement.actingPrimary
    }

    /// Whether a change makes OSDs peer again (`PastIntervals::is_new_interval`). The number of PGs does not change
    /// while some are being created.
    private func isNewInterval(_ placement: PGPlacement, _ before: PGPool, _ after: PGPool) -> Bool {
        up != placement.up || upPrimary != placement.upPrimary || acting != placement.acting
            || actingPrimary != placement.actingPrimary || before.size != after.size
            || before.minSize != after.minSize
            || before.peeringCrushBucketCount != after.peeringCrushBucketCount
            || before.peeringCrushBucketTarget != after.peeringCrushBucketTarget
            || before.peeringCrushBucketBarrier != after.peeringCrushBucketBarrier
            || before.peeringCrushMandatoryMember != after.peeringCrushMandatoryMember
            || before.allowsECOptimizations != after.allowsECOptimizations
    }

    /// Records the interval that ends (`PastIntervals::check_new_interval`).
    private mutating func addInterval(_ pool: PGPool, _ old: OSDMap, until last: UInt32) {
        var content = pastIntervals.content ?? PastIntervals.Compact()
        let first = history.sameIntervalSince
        if content.first == 0 { content.first = first }
        content.last = last
        var shards: CephSet<PGShard> = []
        for (position, osd) in acting.enumerated() where osd != CrushMapper.none {
            shards.insert(
                PGShard(osd: osd, shard: pool.isErasure ? Int8(clamping: position) : PGShard.noShard))
        }
        for shard in shards { content.allParticipants.insert(shard) }
        let count = acting.count { $0 != CrushMapper.none }
        let info = old.osdInfos.indices.contains(Int(actingPrimary)) ? old.osdInfos[Int(actingPrimary)] : nil
        let couldServe = count > 0 && count >= Int(pool.minSize) && actingPrimary != -1
        let wasAlive = info.map { $0.upThru >= first && $0.upFrom <= first } ?? false
        let wasClean = history.lastEpochClean >= first && history.lastEpochClean <= last
        if couldServe, wasAlive || wasClean {
            content.intervals.removeAll { shards.allSatisfy($0.acting.contains) }
            content.intervals.append(PastIntervals.Interval(first: first, last: last, acting: shards))
        }
        pastIntervals.content = content
    }
}
