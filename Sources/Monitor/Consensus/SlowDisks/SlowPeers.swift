import CephTypes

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

    func handle(_ report: PeerNotice, from rank: Int) {
        // During an election, the lease is that of the previous quorum.
        guard paxos.statedLease != nil, member.isInQuorum || member.state == .electing else { return }
        if report.kind == .query { measure(for: rank) } else { noteAbsence(report, of: rank) }
    }

    /// Replies with the time of a sync that begins now. An earlier, fast sync would hide that all disks have just
    /// stalled together.
    private func measure(for rank: Int) {
        let (disk, began) = (environment.diskActivity, environment.monotonicTime)
        // On a disk that is known to be slow, a test would only delay commits further.
        guard !disk.wasRecentlySlow else { return send(.syncTime, disk.syncTime, to: rank) }
        let isTesting = !askers.isEmpty
        askers.insert(rank)
        guard !isTesting else { return }
        member.syncDisk { [self] in
            for asker in askers.sorted() { send(.syncTime, environment.monotonicTime - began, to: asker) }
            askers = []
        }
    }

    private func noteAbsence(_ report: PeerNotice, of rank: Int) {
        guard let name = monmap.name(ofRank: rank) else { return }
        let isMember = member.quorum.contains(rank)
        // A member has voted in the previous epoch, so a report from before that is outdated.
        guard !isMember || report.epoch >= member.electionEpoch &- 1 else { return }
        reports[name] = environment.monotonicTime
        if isMember {
            environment.log(
                0, .mon,
                "mon.\(name) has left because a sync takes \(report.time.inMilliseconds) ms, calling new election"
            )
            return member.startElection()
        }
        // The lease lapses if another member stalls or goes silent, and the peer is then needed.
        guard member.isLeader, paxos.isLeaseValid, member.permits.canSpare(rank, of: member.quorum) else {
            return
        }
        send(.covered, environment.diskActivity.latestSync, to: rank)
        member.notify(.peerSteppedAside(name))
    }

    private func send(_ kind: PeerNotice.Kind, _ time: Duration, to rank: Int) {
        member.send(PeerNotice(kind, time: time, epoch: member.electionEpoch).message, toRank: rank)
    }
}
