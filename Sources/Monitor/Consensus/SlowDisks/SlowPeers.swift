/// The healthy monitors' side of ``SlowDiskFailover``: reports this disk's speed to a peer that suspects its
/// own, and tracks the peers that have left.
final class SlowPeers: MemberComponent {
    /// A peer repeats its report four times per second while it is away.
    private static let reportLifetime = Duration.seconds(2)

    unowned let member: QuorumMember
    /// When each peer last reported that it is away, by name, because ranks can change.
    private var reports: [String: Duration] = [:]
    /// The ranks that wait for the result of the test sync in progress.
    private var askers: Set<Int> = []

    init(member: QuorumMember) { self.member = member }

    /// The ranks that have left because of their disks.
    var away: Set<Int> {
        let current = reports.filter { environment.monotonicTime - $0.value < Self.reportLifetime }
        return Set(current.keys.compactMap { monmap.rank(of: $0) })
    }

    /// Records that a peer takes part in elections again.
    func noteReturn(of rank: Int) {
        if let name = monmap.name(ofRank: rank) { reports[name] = nil }
    }

    private var isEnabled: Bool {
        member.mode == .heartbeats && !member.slowDisk.isAway
            && (member.isInQuorum || member.state == .electing)
    }

    /// Replies with the time of a sync that begins now. An earlier, fast sync would hide that all disks have just
    /// stalled together.
    func measure(for rank: Int) {
        guard isEnabled else { return }
        let (disk, began) = (environment.diskActivity, environment.monotonicTime)
        // On a disk that is known to be slow, a test would only delay commits further.
        guard !disk.wasRecentlySlow else { return member.send(.syncTime(disk.syncTime), to: rank) }
        let isTesting = !askers.isEmpty
        askers.insert(rank)
        guard !isTesting else { return }
        member.syncDisk { [self] in
            // The peer times its writes of Paxos values, which may be megabytes, so this monitor's writes of them count too.
            let (now, value) = (environment.monotonicTime, paxos.writer.latestSync)
            let time = max(now - began, now - value.ended < DiskComparison.syncLifetime ? value.time : .zero)
            for asker in askers.sorted() { member.send(.syncTime(time), to: asker) }
            askers = []
        }
    }

    func noteAbsence(of rank: Int, syncTime: Duration, epoch: UInt32) {
        guard isEnabled, let name = monmap.name(ofRank: rank) else { return }
        let isMember = member.quorum.contains(rank)
        // A member has voted in the previous epoch, so a report from before that is outdated.
        guard !isMember || epoch >= member.electionEpoch &- 1 else { return }
        let isNew = !away.contains(rank)
        reports[name] = environment.monotonicTime
        if isMember {
            environment.log(
                0, .mon,
                "mon.\(name) has left because a sync takes \(syncTime.inMilliseconds) ms, calling new election"
            )
            return member.startElection()
        }
        if isNew { member.elector.decide() }
        // If another member stalls or goes silent, the peer is needed.
        guard member.isLeader, paxos.isMakingProgress, member.permits.canSpare(rank, of: member.quorum) else {
            return
        }
        member.send(.covered(syncTime: environment.diskActivity.latestSync), to: rank)
        member.notify(.peerSteppedAside(name))
    }
}
