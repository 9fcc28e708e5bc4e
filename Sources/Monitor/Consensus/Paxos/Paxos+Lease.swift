import CephEncoding
import CephMessages
import CephTypes
import NIOCore

/// Leases decide which monitors may serve reads, and until when.
///
/// A quorum member may serve reads only from the newest committed state. Within a quorum this holds because a
/// commit needs every member's acceptance, and a peon gives up its lease when it accepts. The dangerous case
/// is a member that is cut off while the others form a new quorum. Every lease must therefore expire before a
/// new leader can commit, without relying on wall clocks:
///
/// - In a lease round, the leader sends a lease (or a `begin`) to all peons, and all of them acknowledge it.
///   The leader may then serve reads for one lease duration, counted from when it sent the round.
/// - A peon puts a token, its own monotonic time in nanoseconds, into each acknowledgement. Once all peons
///   have acknowledged, the leader returns the token with a duration for which the peon may serve reads,
///   counted from the token. The duration is chosen so that the peon's lease ends no later than the leader's,
///   even if the acknowledgement spent no time in transit.
/// - No monitor therefore serves reads for longer than one lease duration after any member's last
///   acknowledgement. Each member records that deadline (``LeasePromise``), stops acknowledging once it votes, and
///   reports the remaining time in its vote. Majorities overlap, so the voters include a member of every
///   earlier quorum. The new leader commits nothing until all of its voters' promises have expired. It need not wait
///   for a monitor that has voted or resigned.
///
/// If all members support short leases (`ShortLease`), the leader states the lease duration in its messages,
/// and leaves a fifth of it unused to allow for clock drift. Otherwise no duration is stated and leases last
/// `mon_lease`: a peon uses 0.9 of it, counted from its token, or a stated length if the peons did not all
/// acknowledge within the other 0.1. A vote that reports no remaining time counts as a full `mon_lease`.
///
/// Tokens are sent in `uncommittedPN`, which Ceph uses only in `last` messages. ceph-mon sends 0 there, and
/// its leases follow the wall clock as usual.
extension Paxos {
    /// The placeholder that tells a peon that the leader supports tokens but has none to return yet.
    static let noToken: UInt64 = 1
    /// Marks a returned token that comes with a length, although no lease duration is stated. Earlier versions, which
    /// would assume the default length, reject such a token as too new.
    static let hasLengthBit: UInt64 = 1 << 63

    /// How long the leader may serve reads after it sent a lease round.
    var leaseSpan: Duration { statedLease.map { $0 * 8 / 10 } ?? member.tunables.lease }

    /// Whether this monitor holds a lease, which guarantees that its committed state is the newest.
    public var isLeaseValid: Bool {
        let member = member
        if member.hasFault(.readWithoutLease) { return true }
        let quorum = member.quorum
        if quorum.count == 1 { return true }
        let now = environment.monotonicTime
        if member.isLeader { return leaderLeases.isValid(at: now, quorum: quorum, leader: member.rank) }
        return peonLease.isValid(at: now, wallClock: environment.now)
    }

    /// Records that other monitors may hold leases that depend on the message that this monitor is sending.
    /// - Parameter length: the stated lease duration, if any.
    func promiseLease(_ length: Duration?) {
        leasePromise.extend(by: length, at: environment.monotonicTime, monLease: member.tunables.lease)
    }

    /// How much longer leases that depend on this monitor's acknowledgements may remain valid, and the ranks that
    /// hold no such lease.
    var remainingPromise: (time: Duration, released: Set<Int>) {
        if member.hasFault(.forgetPromise) { return (.zero, []) }
        let times = member.monmap.ranks.map {
            $0 == member.name
                ? .zero
                : leasePromise.remaining(
                    for: $0, at: environment.monotonicTime, monLease: member.tunables.lease)
        }
        return (times.max() ?? .zero, Set(times.indices.filter { times[$0] == .zero }))
    }

    /// The token for the current time.
    func token() -> UInt64 {
        max(UInt64(clamping: environment.monotonicTime.nanosecondCount), Self.noToken + 1)
    }

    /// Discards all leases, for an election or a new term. The promise remains.
    func resetLeases() {
        (leaderLeases, peonLease, silence) = (LeaderLeases(), PeonLease(), SilenceDetector())
        peonLease.rejectTokens(before: token())
        featureMaps.forgetPeons()
        pace.quorumChanged()
    }

    // MARK: The leader

    /// Gives all members a new lease, which they have to acknowledge (`extend_lease`).
    func extendLease() {
        // Commits wait for one lease round at most.
        endWaitForLeases()
        if statedLease != nil { statedLease = member.shortLeaseLength }
        let peons = member.quorumPeers
        leaderLeases.startRound(
            expiring: environment.now.advanced(by: statedLease ?? member.tunables.lease),
            at: environment.monotonicTime, span: leaseSpan, leader: member.rank, peons: peons)
        promiseLease(statedLease)
        for peon in peons { sendLease(to: peon) }
        if !timers.leaseAck.isRunning {
            timers.leaseAck.start(after: member.tunables.leaseAckTimeout) { [self] in leaseAckTimedOut() }
        }
        guard statedLease == nil else { return scheduleHeartbeat() }
        timers.heartbeat.start(after: member.tunables.leaseRenewInterval) { [self] in
            if member.isLeader { extendLease() }
        }
    }

    /// Lets the peons serve reads again after a commit.
    ///
    /// Accepting a value also acknowledges a lease, so it is enough to return the tokens that came with the
    /// acceptances. A new lease round is due after one heartbeat interval, or at once if the lease duration
    /// has changed, because the peons already use the new duration to detect a silent leader.
    ///
    /// A slow round has used up those leases. The next round then waits for a lease round, which needs no disk. Otherwise
    /// back-to-back rounds on slow disks would keep all members from serving.
    func resumeLeases(afterRoundOf time: Duration) {
        var isSlow = time > leaseSpan / 3
        if member.hasFault(.starveLeases) { isSlow = false }
        if isSlow {
            extendLease()
            pace.isWaitingForLeases = true
            return
        }
        let peons = member.quorumPeers
        guard let statedLease, statedLease == member.shortLeaseLength,
            leaderLeases.isAcknowledged(by: member.quorum),
            peons.allSatisfy({ leaderLeases.grant(for: $0) != nil }),
            environment.monotonicTime < leaderLeases.roundEnd - leaseSpan + statedLease / 4
        else { return extendLease() }
        for peon in peons { sendLease(to: peon) }
    }

    private func endWaitForLeases() {
        guard pace.isWaitingForLeases else { return }
        pace.isWaitingForLeases = false
        triggerPropose()
    }

    private func sendLease(to peon: Int) {
        var lease = message(.lease)
        lease.leaseTimestamp = leaderLeases.expires
        // A peon that has accepted a value must not serve reads until the value is committed.
        let grant = isUpdating || isWriting ? nil : leaderLeases.grant(for: peon)
        lease.uncommittedPN = grant?.token ?? Self.noToken
        if let grant,
            statedLease != nil || grant.length != PeonLease.defaultLength(monLease: member.tunables.lease)
        {
            lease.pn = UInt64(clamping: grant.length.nanosecondCount)
            if statedLease == nil { lease.uncommittedPN |= Self.hasLengthBit }
        }
        leaderLeases.noteReturned(grant?.token, to: peon)
        member.send(lease, toRank: peon)
    }

    /// Selects the tokens to return, once all peons have acknowledged the round whose lease ends at `end`. No
    /// peon's lease outlasts `end`.
    func grantPeonLeases(until end: Duration) {
        guard statedLease == nil else { return leaderLeases.grantLeases(until: end) }
        let length = PeonLease.defaultLength(monLease: member.tunables.lease)
        if environment.monotonicTime + length <= end {
            leaderLeases.grantLeases(of: length)
        } else {
            leaderLeases.grantLeases(until: end - member.tunables.lease / 10)
        }
    }

    func handleLeaseAck(_ message: MMonPaxos, from rank: Int) {
        guard member.quorum.contains(rank) else { return }
        featureMaps.take(message.featureMap, from: rank)
        guard leaderLeases.take(message, from: rank, at: environment.monotonicTime),
            leaderLeases.isAcknowledged(by: member.quorum)
        else { return }
        timers.leaseAck.cancel()
        // A peon that is accepting a value rejects tokens from before that value.
        if !isUpdating { grantPeonLeases(until: leaderLeases.roundEnd) }
        returnNewTokens()
        if isReadable() { wakeReadableWaiters() }
        endWaitForLeases()
        lengthenLeaseIfShort()
    }

    /// A peon's lease is over when it arrives unless the lease lasts for 2.5 round trips.
    private func lengthenLeaseIfShort() {
        let now = environment.monotonicTime
        let roundTrip = leaderLeases.finishRound(at: now, isRare: pace.roundTime > leaseSpan)
        guard statedLease != nil, member.shortLeaseLength < min(roundTrip * 4, member.tunables.lease) else {
            return
        }
        member.shortLease.double(at: now)
    }

    /// Returns new tokens to the peons at once. The lease that they acknowledged was sent before these tokens
    /// arrived.
    private func returnNewTokens() {
        guard isActive else { return }
        // A slightly newer token is not worth a message. Short leases are renewed so often that most tokens
        // can wait for the next renewal.
        let step = pace.isWaitingForLeases ? .zero : statedLease.map { $0 / 2 } ?? member.tunables.lease / 10
        for peon in leaderLeases.peonsWithNewTokens(step: UInt64(clamping: step.nanosecondCount)) {
            sendLease(to: peon)
        }
    }

    private func leaseAckTimedOut() {
        guard member.isLeader else { return }
        counters.leaseAckTimeouts += 1
        environment.log(1, .paxos, "lease acknowledgement timeout, calling new election")
        member.bootstrap()
    }

    // MARK: The peon

    func handleLease(_ message: MMonPaxos, from rank: Int) {
        guard rank == member.leader else { return }
        guard message.lastCommitted == lastCommitted else {
            if message.lastCommitted > lastCommitted { return deferred.holdUntilCommit(message, from: rank) }
            return environment.log(
                10, .paxos,
                "ignoring lease for version \(message.lastCommitted); last committed is \(lastCommitted)")
        }
        let isExtended = peonLease.extend(by: message, newestToken: token(), monLease: member.tunables.lease)
        // A token from before the last accepted value is invalid, because that value may be committed by now.
        guard isExtended || state != .updating else { return }
        state = .active
        resetLeaseTimeout()
        if peonLease.shouldAcknowledge(message) { acknowledge(message, to: rank) }
        wakeActiveWaiters()
        if isReadable() { wakeReadableWaiters() }
    }

    private func acknowledge(_ lease: MMonPaxos, to leader: Int) {
        var reply = message(.leaseAck)
        reply.leaseTimestamp = lease.uncommittedPN == 0 ? environment.now : lease.leaseTimestamp
        reply.uncommittedPN = token()
        reply.featureMap = featureMaps.ownReport(at: environment.monotonicTime) {
            member.delegate.encodedFeatureMap
        }
        promiseLease(Self.statedLease(in: lease))
        member.send(reply, toRank: leader)
    }

    func resetLeaseTimeout() {
        timers.lease.start(after: member.tunables.leaseAckTimeout) { [self] in leaseTimedOut() }
    }

    private func leaseTimedOut() {
        guard member.isPeon else { return }
        counters.leaseTimeouts += 1
        environment.log(1, .paxos, "lease timeout, calling new election")
        member.bootstrap()
    }
}
