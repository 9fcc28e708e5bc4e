import MonitorStore

/// Takes this monitor out of the quorum while its disk is stalled or far slower than those of a majority,
/// because every commit waits for every member.
///
/// Safety does not depend on this type. To Paxos, a monitor that leaves is one that has
/// failed: the others hold an ordinary election.
///
/// Neither can a wrong decision cost the majority for long. The monitor leaves only with a permit, and stays away
/// only while a leader keeps confirming that its quorum can spare it (``SlowPeers``).
final class SlowDiskFailover: MemberComponent {
    private struct Absence {
        /// How long the reports have gone unanswered. A stall of this monitor does not count.
        var uncovered = Duration.zero
        var leaderSyncTime = Duration.zero
        /// Since when the disk has been fast again.
        var fastSince: Duration?
        var nextCatchUp = Duration.zero
    }

    private static let interval = Duration.milliseconds(250)
    /// The interval while the disk is suspect, which bounds how late a stall is noticed.
    private static let shortInterval = Duration.milliseconds(50)

    unowned let member: QuorumMember
    private lazy var timer = OneShotTimer(member)
    private var comparison = DiskComparison()
    private var backoff = AbsenceBackoff()
    private var absence: Absence?
    private var nextQuery = Duration.zero
    private var isTesting = false

    init(member: QuorumMember) { self.member = member }

    /// Whether this monitor has left the quorum because of its disk, and takes no part in elections.
    var isAway: Bool { absence != nil }

    /// Whether this monitor may leave if its disk is slow. A quorum with heartbeats includes no ceph-mon.
    var isEnabled: Bool {
        member.tunables.slowDiskFailover && member.rank >= 0 && monmap.count > monmap.majority
            && member.offeredMode == .heartbeats && member.rebuild == nil
            && (!member.isInQuorum || member.mode == .heartbeats && member.quorum.count > monmap.majority)
    }

    func start() { schedule(after: Self.interval) }

    func stop() { timer.cancel() }

    private func schedule(after delay: Duration) {
        timer.start(after: delay) { [self] in
            let (disk, now) = (environment.diskActivity, environment.monotonicTime)
            let isSuspect = !isAway && watch(disk, at: now)
            if isAway { stayAwayOrReturn(disk, at: now) }
            if member.state != .shutdown { schedule(after: isSuspect ? Self.shortInterval : Self.interval) }
        }
    }

    func note(syncTime: Duration, of rank: Int) {
        comparison.note(syncTime, of: rank, at: environment.monotonicTime)
    }

    /// Handles the leader's renewal of the permit to stay away.
    func noteCovered(leaderSyncTime: Duration) {
        absence?.uncovered = .zero
        absence?.leaderSyncTime = leaderSyncTime
    }

    // MARK: Leaving

    /// Compares a suspect disk with those of the peers. Returns whether the comparison continues.
    private func watch(_ disk: DiskActivity, at now: Duration) -> Bool {
        // The writes of a store sync are large, and delay no commit.
        guard isEnabled, backoff.mayLeave(at: now), member.state != .synchronizing else {
            comparison = DiskComparison()
            return false
        }
        guard comparison.observe(disk, at: now) else { return false }
        if let time = faultTime(of: disk, at: now), isOutpaced(time, at: now),
            !hasSlowSuccessor(disk, at: now)
        {
            member.permits.request(.slowDisk) { [unowned self] in
                if !isAway { leave(syncTime: time, at: environment.monotonicTime) }
            }
            if isAway { return false }
        }
        if now >= nextQuery {
            nextQuery = now + Self.interval
            member.broadcast(.syncTimeQuery)
        }
        // A cluster with few commits would otherwise provide too few syncs.
        if isOutpaced(disk.latestSync, at: now) { testDisk(disk, ifIdleFor: Self.interval) }
        return true
    }

    /// How long a sync takes if the disk is stalled, or has been slow for long enough.
    private func faultTime(of disk: DiskActivity, at now: Duration) -> Duration? {
        var limit = max(disk.currentWrite, comparison.lastingSyncTime ?? .zero)
        guard isOutpaced(limit, at: now) else { return nil }
        // Both engines delay writes while their compactions lag. The same load will do that to the peers.
        if let probe = environment.probeDisk() {
            limit = probe.wasRecentlySlow ? probe.syncTime : probe.currentWrite
        }
        let stall = min(disk.currentWrite, limit)
        if stall >= member.tunables.silenceTimeout * 3 / 4 { return stall }
        return comparison.lastingSyncTime.map { min($0, limit) }
    }

    /// Whether peers with far shorter syncs can do all the work among themselves.
    private func isOutpaced(_ time: Duration, at now: Duration) -> Bool {
        let faster = comparison.peers(fasterThan: time, at: now)
        return faster.count >= monmap.majority && member.permits.canSpare(member.rank, of: faster)
    }

    /// Whether this monitor leads, still completes syncs, and would be succeeded by a monitor that is about as slow. That
    /// would cost an election and gain nothing, so the successor leaves first, if it can.
    private func hasSlowSuccessor(_ disk: DiskActivity, at now: Duration) -> Bool {
        guard member.isLeader, disk.wasRecentlySlow, let successor = member.elector.successor else {
            return false
        }
        return comparison.isPeer(successor, asSlowAs: disk.syncTime, at: now)
    }

    private func leave(syncTime: Duration, at now: Duration) {
        absence = Absence()
        comparison = DiskComparison()
        backoff.noteLeaving(at: now)
        member.notify(.steppedAside)
        member.bootstrap()
        member.broadcast(.away(syncTime: environment.diskActivity.syncTime))
        // The log comes last, because it may be on the same disk.
        environment.log(
            0, .mon,
            "slow disk: a sync takes \(syncTime.inMilliseconds) ms; leaving the quorum until the disk has been "
                + "fast for \(backoff.probation.components.seconds) s")
    }

    // MARK: Staying away

    private func stayAwayOrReturn(_ disk: DiskActivity, at now: Duration) {
        guard let known = absence else { return }
        guard member.tunables.slowDiskFailover else {
            return rejoin(because: "mon_slow_disk_failover is off", isNeeded: false)
        }
        // The others need an election first, and a return would only start one more.
        let timeout = min(
            member.tunables.silenceTimeout + max(backoff.probation / 5, disk.electionTime),
            member.tunables.leaseAckTimeout)
        absence?.uncovered += Self.interval
        guard known.uncovered < timeout else {
            return rejoin(because: "the other monitors cannot spare this monitor", isNeeded: true)
        }
        let isSlow = DiskComparison.isSlow(disk.syncTime, comparedWith: known.leaderSyncTime)
        absence?.fastSince = isSlow ? nil : known.fastSince ?? now
        if let since = absence?.fastSince, now - since >= backoff.probation {
            return rejoin(because: "the disk has recovered", isNeeded: false)
        }
        member.broadcast(.away(syncTime: disk.syncTime))
        testDisk(disk, ifIdleFor: .seconds(1))
    }

    private func rejoin(because reason: String, isNeeded: Bool) {
        absence = nil
        backoff.noteReturning(at: environment.monotonicTime, isNeeded: isNeeded)
        member.bootstrap()
        environment.log(0, .mon, "returning to the quorum: \(reason)")
    }

    /// Whether this monitor may copy the versions that it has missed now. While away, it does so once per
    /// `mon_probe_timeout`, so that it can return at once if it is needed.
    func claimCatchUp() -> Bool {
        guard let due = absence?.nextCatchUp else { return true }
        let now = environment.monotonicTime
        guard now >= due else { return false }
        absence?.nextCatchUp = now + member.tunables.probeTimeout
        return true
    }

    // MARK: Measuring

    private func testDisk(_ disk: DiskActivity, ifIdleFor pause: Duration) {
        guard !isTesting, disk.currentWrite == .zero, disk.sinceLatestSync >= pause else { return }
        isTesting = true
        member.syncDisk { [self] in isTesting = false }
    }
}

extension QuorumMember {
    /// Syncs an empty write, which shows how fast the disk is.
    func syncDisk(_ done: @escaping () -> Void) {
        environment.submit(StoreTransaction(), sync: true) { [self] error in
            guard state != .shutdown else { return }
            turn {
                if let error { return fail("cannot write to the store: \(error)") }
                done()
            }
        }
    }

    /// Whether this monitor has left the quorum because its disk is slow.
    package var isAwayForSlowDisk: Bool { slowDisk.isAway }

    /// Whether the other members would continue without this monitor if its disk stalled.
    package var isDispensable: Bool {
        isInQuorum && slowDisk.isEnabled && (!monmap.stretchModeEnabled || permits.canSpare(rank, of: quorum))
    }
}

extension Duration {
    package var inMilliseconds: Int64 { nanosecondCount / 1_000_000 }
}
