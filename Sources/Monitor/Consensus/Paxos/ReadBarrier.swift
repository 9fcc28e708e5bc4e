import CephCluster
import ConsensusTypes
import DequeModule

/// Keeps reads linearizable without a clock. `quorum.pml` models the two rules:
///
/// - A commit needs every member's acceptance. Within its quorum, a member therefore lacks at most the one value that it has
///   accepted, and a read waits for that commit.
/// - A newer quorum needs the votes of a majority, and a monitor leaves its quorum when it votes. If a majority is still in this
///   quorum after a read has arrived, no newer quorum had committed anything by then.
///
/// For the second rule, a member asks its peers to confirm that they are still in its quorum, as in Raft's ReadIndex. It numbers
/// these requests. In this file, a round is one such request to all peers, and never a Paxos round.
///
/// In a quorum with Ceph's leases, a valid lease replaces both rules.
package final class ReadBarrier: MemberComponent {
    unowned let member: QuorumMember
    /// The newest round that this monitor has begun.
    private var sentRound: UInt64 = 0
    /// The newest round that a majority has confirmed.
    private var confirmedRound: UInt64 = 0
    /// The newest round that each peer has confirmed, by rank.
    private var replies: [Int: UInt64] = [:]
    /// In the order of arrival, so that no request overtakes an earlier one of its session.
    private var waiting = Deque<(ticket: ReadTicket, action: Waiters.Action)>()
    private lazy var roundTimer = OneShotTimer(member)

    init(member: QuorumMember) { self.member = member }

    /// Returns the request's ticket for this quorum; nil until Paxos has recovered.
    /// - Parameters:
    ///   - old: the ticket from an earlier attempt, which stays valid within its quorum.
    ///   - needsMajority: false for a report whose sender does not rely on the reply to show the newest state.
    package func ticket(renewing old: ReadTicket? = nil, needsMajority: Bool = true) -> ReadTicket? {
        guard paxos.hasRecovered else { return nil }
        if let old, old.epoch == member.electionEpoch { return old }
        // The leader may already have committed the value that this peon has accepted.
        let awaitsCommit = member.isPeon && paxos.isUpdating
        let version = awaitsCommit ? paxos.lastCommitted + 1 : paxos.lastCommitted
        // Only a round that begins after the request has arrived proves anything. Round 0 always counts as confirmed.
        let needsConfirmation = needsMajority && member.quorum.count > 1 && !member.mode.usesLeases
        let round = needsConfirmation ? sentRound + 1 : 0
        return ReadTicket(epoch: member.electionEpoch, version: version, round: round)
    }

    /// Whether the request with this ticket may read now.
    package func admits(_ ticket: ReadTicket) -> Bool {
        if member.mode.usesLeases { return paxos.isReadable() }
        let isQuorumConfirmed = ticket.round <= confirmedRound
        let hasVersion = ticket.version <= paxos.lastCommitted
        return isQuorumConfirmed && hasVersion
    }

    /// Calls `action` when the ticket is worth another attempt, or with `again` if the quorum ends first.
    package func wait(for ticket: ReadTicket?, _ action: @escaping Waiters.Action) {
        // Without a ticket, the request waits for the end of recovery. Under Ceph's leases, it waits for a lease.
        guard let ticket else { return paxos.waitForReadable(action) }
        if member.mode.usesLeases { return paxos.waitForReadable(action) }
        waiting.append((ticket, action))
        let hasRoundBegun = ticket.round <= sentRound
        let isRoundScheduled = roundTimer.isRunning
        if hasRoundBegun || isRoundScheduled { return }
        // A timer without a delay begins the round in a later turn, so that all requests until then share it.
        roundTimer.start(after: .zero) { [self] in
            sentRound += 1
            repeatConfirmationRequests()
        }
    }

    /// Sends the newest round to the leader and the members that have not confirmed it, while reads wait for it.
    func repeatConfirmationRequests() {
        guard confirmedRound < sentRound else { return }
        for peer in member.quorumPeers {
            let hasConfirmed = replies[peer] == sentRound
            // The leader is asked even after it has confirmed, because it also asks the others on this peon's behalf.
            if !hasConfirmed || peer == member.leader { sendHeartbeat(to: peer) }
        }
    }

    /// Asks a peer to confirm the newest round. ``PeerWatch`` uses the same message as its heartbeat.
    func sendHeartbeat(to peer: Int) { send(.confirm(round: sentRound), to: peer) }

    /// Holds the message back while this monitor's disk is stalled, so that the peer gives up on this monitor. To the peer,
    /// that is a delay of the network.
    private func send(_ message: PeerMessage, to peer: Int) {
        if member.isStalled {
            let encoded = PeerCodec.encode(message, epoch: member.electionEpoch)
            let addresses = member.addressesByRank[peer]
            paxos.writer.whenIdle { [member] in member.send(encoded, to: addresses) }
        } else {
            member.send(message, to: peer)
        }
    }

    /// Confirms a peer's round: this monitor is still in the same quorum.
    func confirm(_ round: UInt64, for peer: Int) {
        send(.confirmed(round: round), to: peer)
        guard member.isLeader else { return }
        // No read waits for round 0, so such a request is only a heartbeat.
        guard round > 0 else { return }
        // A peon may reach no member but the leader. Unless those two are a majority, the leader also asks on its behalf.
        let areTwoAMajority = monmap.majority <= 2
        if areTwoAMajority { return }
        guard let ticketForPeon = ticket() else { return }
        wait(for: ticketForPeon) { [self] result in
            if result == .ready { member.send(.confirmedByMajority(round: round), to: peer) }
        }
    }

    func noteConfirmation(of round: UInt64, from peer: Int) {
        let previous = replies[peer] ?? 0
        guard round > previous, round <= sentRound else { return }
        replies[peer] = round
        guard round > confirmedRound else { return }
        guard let roundOfMajority = newestRoundOfMajority else { return }
        noteMajority(for: roundOfMajority)
    }

    /// The newest round that a majority has confirmed; nil if too few peers have replied.
    ///
    /// A confirmation also counts for all earlier rounds. For example, a majority of five monitors needs two peers. If the
    /// peers have confirmed the rounds 9, 7 and 4, two of them have reached round 7.
    private var newestRoundOfMajority: UInt64? {
        // This monitor is part of the majority.
        let peersNeeded = monmap.majority - 1
        guard replies.count >= peersNeeded else { return nil }
        let newestFirst = replies.values.sorted(by: >)
        return newestFirst.prefix(peersNeeded).last
    }

    /// Records that a majority has confirmed a round, and resumes the reads that have waited for it.
    func noteMajority(for round: UInt64) {
        // An older round says nothing new, and a round that has not begun cannot have been confirmed.
        guard round > confirmedRound, round <= sentRound else { return }
        confirmedRound = round
        wake()
    }

    /// Resumes the waiting requests in order, up to the first that may not read yet.
    func wake() {
        while let first = waiting.first, admits(first.ticket) {
            waiting.removeFirst()
            first.action(.ready)
        }
    }

    /// Ends the quorum's rounds, and returns the waiters.
    func abandon() -> [Waiters.Waiter] {
        roundTimer.cancel()
        let actions = waiting.map { Waiters.Waiter($0.action) }
        waiting = []
        replies = [:]
        sentRound = 0
        confirmedRound = 0
        return actions
    }
}
