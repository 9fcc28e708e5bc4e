import CephCluster
import ConsensusTypes
import StoreModel

/// Takes this monitor out of the quorum while its disk is steadily far slower than those of a majority, because every commit
/// waits for every member. To Paxos, a monitor that leaves has failed, so safety does not depend on this type.
///
/// The monitor leaves only with a permit, and stays away only while a leader confirms that its quorum can spare it
/// (``SlowPeers``). After each slow episode, the next must last twice as long, so a recurring fault ends in staying.
final class SlowDiskFailover: MemberComponent {
    private static let interval = Duration.milliseconds(250)

    unowned let member: QuorumMember
    private let permits: Permits
    private lazy var timer = OneShotTimer(member)
    private(set) var episode: SlowEpisode?
    private var backoff = PeerBackoff()
    /// The peers' sync times that have arrived since the last check.
    private var replies: [Int: Duration] = [:]
    /// While this monitor is away: how long its reports have gone unanswered. A stall of its own does not count.
    private var uncovered: Duration?
    private var isTesting = false

    init(member: QuorumMember, permits: Permits) {
        self.member = member
        self.permits = permits
    }

    /// Whether this monitor has left the quorum because of its disk, and takes no part in elections.
    var isAway: Bool { uncovered != nil }

    func start() {
        timer.start(after: Self.interval) { [self] in
            start()
            let disk = environment.diskActivity
            let now = environment.monotonicTime
            if isAway { stayAwayOrReturn(disk, at: now) } else { watch(disk, at: now) }
            replies = [:]
            // The others go on without this monitor, and so must its clients.
            if member.isLeavingQuorum, disk.currentWrite >= member.tunables.silenceTimeout,
                member.tunables.slowDiskFailover, member.mode == .heartbeats
            {
                member.notify(.steppedAside)
            }
        }
    }

    func stop() { timer.cancel() }

    func note(syncTime: Duration, of rank: Int) { replies[rank] = syncTime }

    /// Handles the leader's renewal of the permit to stay away. It counts only while the leader's disk is far faster.
    func noteCovered(leaderSyncTime: Duration) {
        if isAway, DiskActivity.isSlow(environment.diskActivity.syncTime, comparedWith: leaderSyncTime) {
            uncovered = .zero
        }
    }

    /// Compares a slow sync with those of the peers, which have written the same values.
    private func watch(_ disk: DiskActivity, at now: Duration) {
        guard disk.latestSync >= DiskActivity.slowSync else { return endEpisode(at: now) }
        // The writes of a store sync are large, and delay no commit.
        guard disk.wasRecentlySlow, member.state != .synchronizing, member.mode == .heartbeats else { return }
        member.broadcast(.syncTimeQuery)
        guard !replies.isEmpty else { return }
        guard !peers(fasterThan: disk.latestSync).isEmpty else { return endEpisode(at: now) }
        var episode = episode ?? SlowEpisode(disk, at: now)
        episode.extend(by: disk, at: now)
        self.episode = episode
        // A cluster with few commits would otherwise provide too few syncs.
        guard episode.isLasting else { return testDisk(disk) }
        guard member.tunables.slowDiskFailover, episode.length >= backoff.allowance(at: now) else { return }
        guard isOutpaced(disk.latestSync) else { return }
        // Both engines delay writes while their compactions lag. The same load will do that to the peers.
        if let probe = environment.probeDisk(), !probe.wasRecentlySlow || !isOutpaced(probe.latestSync) {
            return
        }
        permits.request(.slowDisk) { [unowned self] in if !isAway { leave() } }
    }

    private func peers(fasterThan time: Duration) -> Set<Int> {
        Set(replies.filter { DiskActivity.isSlow(time, comparedWith: $0.value) }.keys)
    }

    /// Whether peers with far shorter syncs can do all the work among themselves. A leader leaves last, because a slow
    /// successor would cost an election and gain nothing.
    private func isOutpaced(_ time: Duration) -> Bool {
        let faster = peers(fasterThan: time)
        guard member.canSpare(member.rank, of: faster) else { return false }
        guard member.isLeader else { return true }
        return faster.isSuperset(of: member.quorumPeers)
    }

    private func endEpisode(at now: Duration) {
        guard let ended = episode.take(), ended.isLasting else { return }
        backoff.noteDelay(ended.length, wasGivenUp: isAway, at: now)
    }

    private func leave() {
        uncovered = .zero
        member.notify(.steppedAside)
        member.bootstrap()
        let time = environment.diskActivity.syncTime
        member.broadcast(.away(syncTime: time))
        // The log comes last, because it may be on the same disk.
        environment.log(
            0, .mon,
            "slow disk: a sync takes \(time.inMilliseconds) ms; leaving the quorum until the disk is fast")
    }

    private func stayAwayOrReturn(_ disk: DiskActivity, at now: Duration) {
        episode?.extend(by: disk, at: now)
        guard member.tunables.slowDiskFailover else {
            return rejoin(because: "mon_slow_disk_failover is off")
        }
        guard disk.latestSync >= DiskActivity.slowSync else {
            return rejoin(because: "the disk has recovered")
        }
        // The others need an election first, and a return would only start one more.
        let timeout = min(member.tunables.silenceTimeout + disk.electionTime, member.tunables.leaseAckTimeout)
        guard let uncovered, uncovered < timeout else {
            return rejoin(because: "the other monitors cannot spare this monitor, or are as slow")
        }
        self.uncovered = uncovered + Self.interval
        member.broadcast(.away(syncTime: disk.syncTime))
        testDisk(disk)
    }

    private func rejoin(because reason: String) {
        endEpisode(at: environment.monotonicTime)
        uncovered = nil
        member.bootstrap()
        environment.log(0, .mon, "returning to the quorum: \(reason)")
    }

    /// Syncs an empty write if the disk is idle, which shows how fast it is.
    private func testDisk(_ disk: DiskActivity) {
        guard !isTesting, disk.currentWrite == .zero, disk.sinceLatestSync >= Self.interval else { return }
        isTesting = true
        member.writeOutsidePaxos(StoreTransaction()) { [self] in isTesting = false }
    }
}

extension QuorumMember {
    /// Whether this monitor has left the quorum because its disk is slow.
    package var isAwayForSlowDisk: Bool { slowDisk.isAway }

    /// Whether this monitor's disk is steadily far slower than that of a peer.
    package var hasSlowDisk: Bool { slowDisk.episode?.isLasting == true }

    /// Whether the other members would continue without this monitor if its disk failed. Heartbeats rule out a ceph-mon.
    package var isDispensable: Bool {
        guard tunables.slowDiskFailover, isInQuorum, mode == .heartbeats else { return false }
        guard quorum.count > monmap.majority else { return false }
        guard monmap.stretchModeEnabled else { return true }
        return canSpare(rank, of: quorum)
    }

    /// Whether a write of Paxos takes long. The monitor is then as silent as if the write blocked its thread.
    var isStalled: Bool {
        paxos.writer.isBusy && environment.diskActivity.currentWrite >= DiskActivity.slowSync && isDispensable
    }
}

extension Duration {
    package var inMilliseconds: Int64 { nanosecondCount / 1_000_000 }
}
