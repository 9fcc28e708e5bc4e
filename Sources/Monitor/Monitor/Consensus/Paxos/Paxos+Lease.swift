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
///   acknowledgement. Each member records that deadline (`promise`), stops acknowledging once it votes, and
///   reports the remaining time in its vote. Majorities overlap, so the voters include a member of every
///   earlier quorum. The new leader commits nothing until all of its voters' promises have expired. (If every
///   monitor has voted or is dead, none holds a lease.)
///
/// If all members support short leases (`ShortLease`), the leader states the lease duration in its messages,
/// and leaves a fifth of it unused to allow for clock drift. Otherwise no duration is stated and leases last
/// `mon_lease`: a peon uses 0.9 of it, counted from its token, and gets the token back only if all peons
/// acknowledged within the other 0.1. A vote that reports no remaining time counts as a full `mon_lease`.
///
/// Tokens are sent in `uncommittedPN`, which Ceph uses only in `last` messages. ceph-mon sends 0 there, and
/// its leases follow the wall clock as usual.
extension Paxos {
    /// The placeholder that tells a peon that the leader supports tokens but has none to return yet.
    static let noToken: UInt64 = 1

    /// How long a peon may serve reads after its acknowledgement if the leader states no lease duration.
    private var peonLease: Duration { monitor.tunables.lease * 9 / 10 }

    /// How long the leader may serve reads after it sent a lease round.
    var leaseSpan: Duration { lease.map { $0 * 8 / 10 } ?? monitor.tunables.lease }

    /// Whether this monitor holds a lease, which guarantees that its committed state is the newest.
    public var isLeaseValid: Bool {
        let monitor = monitor
        if monitor.quorum.count == 1 || monitor.hasFault(.readWithoutLease) { return true }
        let now = environment.monotonicTime
        if monitor.isLeader { return now < leaderLeaseEnd }
        return now < peonLeaseEnd || (leaderIsCeph && environment.now < leaseExpires)
    }

    private var leaderLeaseEnd: Duration {
        var earliest = Duration.seconds(Int64.max / 2)
        let own = monitor.rank
        for peer in monitor.quorum where peer != own {
            guard let end = acknowledged[peer] else { return .zero }
            earliest = min(earliest, end)
        }
        return earliest
    }

    /// Records that other monitors may hold leases that depend on the message that this monitor is sending.
    /// - Parameter length: the lease duration; nil if none was stated, in which case clock skew may prolong
    ///   the lease.
    func promise(_ length: Duration?) {
        let end = environment.monotonicTime + (length ?? monitor.tunables.lease * 2)
        promisedUntil = max(promisedUntil, end)
        longestLease = max(longestLease, length ?? monitor.tunables.lease)
    }

    /// How much longer leases that depend on this monitor's acknowledgements may remain valid.
    var promiseLeft: Duration {
        if monitor.hasFault(.forgetPromise) { return .zero }
        // Promises are not stored, so assume that the previous process acknowledged a lease just before this
        // start.
        let end = max(promisedUntil, (loaded ?? .zero) + monitor.tunables.lease)
        return min(max(end - environment.monotonicTime, .zero), max(longestLease, monitor.tunables.lease))
    }

    func token() -> UInt64 {
        max(UInt64(clamping: environment.monotonicTime.nanosecondCount), Self.noToken + 1)
    }

    /// Discards all lease state, for an election or a new term.
    func resetLease() {
        leaseExpires = .zero
        peonLeaseEnd = .zero
        leaseFloor = token()
        leaderIsCeph = false
        lastAckedLease = .zero
        acknowledged = [:]
        sentLeases = [:]
        (heard, silentBeats) = ([], [:])
        (collectedTokens, tokens, shownTokens) = ([:], [:], [:])
        ackedLease = []
        peerFeatureMaps = [:]
    }

    // MARK: The leader

    /// Records that a peon has acknowledged the round whose lease ends at `end`.
    func noteAcknowledgement(from peer: Int, until end: Duration, token: UInt64) {
        acknowledged[peer] = max(acknowledged[peer] ?? .zero, end)
        if token > Self.noToken { collectedTokens[peer] = (token, environment.monotonicTime) }
    }

    /// Gives all members a new lease, which they have to acknowledge (`extend_lease`).
    func extendLease() {
        if lease != nil { lease = monitor.shortLeaseLength }
        var expires = environment.now.advanced(by: lease ?? monitor.tunables.lease)
        // The expiry time identifies the round, so it must differ from the previous round's.
        if expires == leaseExpires { expires = expires.advanced(by: .nanoseconds(1)) }
        leaseExpires = expires
        leaseRoundEnd = environment.monotonicTime + leaseSpan
        promise(lease)
        ackedLease = [monitor.rank]
        for peer in monitor.quorum.sorted() where peer != monitor.rank {
            sentLeases[peer, default: []].append(leaseRoundEnd)
            sendLease(to: peer)
        }
        if leaseAckTimer == nil {
            leaseAckTimer = monitor.schedule(after: monitor.tunables.leaseAckTimeout) { [self] in
                leaseAckTimedOut()
            }
        }
        guard lease == nil else { return scheduleBeat() }
        cancel(&leaseRenewTimer)
        leaseRenewTimer = monitor.schedule(after: monitor.tunables.leaseRenewInterval) { [self] in
            leaseRenewTimer = nil
            if monitor.isLeader { extendLease() }
        }
    }

    /// Lets the peons serve reads again after a commit.
    ///
    /// Accepting a value also acknowledges a lease, so it is enough to return the tokens that came with the
    /// acceptances. A new lease round is due after one heartbeat interval, or at once if the lease duration
    /// has changed, because the peons already use the new duration to detect a silent leader.
    func resumeLeases() {
        let peers = monitor.quorum.sorted().filter { $0 != monitor.rank }
        guard let lease, lease == monitor.shortLeaseLength, ackedLease == monitor.quorum,
            peers.allSatisfy({ tokens[$0] != nil }),
            environment.monotonicTime < leaseRoundEnd - leaseSpan + lease / 4
        else { return extendLease() }
        for peer in peers { sendLease(to: peer) }
    }

    private func sendLease(to peer: Int) {
        var lease = message(.lease)
        lease.leaseTimestamp = leaseExpires
        // A peon that has accepted a value must not serve reads until the value is committed.
        let token = isUpdating || isWriting ? nil : tokens[peer]
        lease.uncommittedPN = token?.token ?? Self.noToken
        if self.lease != nil, let token { lease.pn = UInt64(clamping: token.length.nanosecondCount) }
        shownTokens[peer] = token?.token
        monitor.send(lease, toRank: peer)
    }

    /// Called when all peons have acknowledged the round whose lease ends at `end`. Selects the tokens to
    /// return, such that no peon's lease outlasts `end`.
    func roundIsAcknowledged(until end: Duration) {
        if lease != nil {
            tokens = collectedTokens.compactMapValues { $0.came < end ? ($0.token, end - $0.came) : nil }
        } else if environment.monotonicTime + peonLease <= end {
            tokens = collectedTokens.mapValues { ($0.token, peonLease) }
        }
    }

    func handleLeaseAck(_ message: MMonPaxos, from rank: Int) {
        guard monitor.quorum.contains(rank) else { return }
        if message.featureMap.readableBytes > 0 { peerFeatureMaps[rank] = message.featureMap }
        guard var sent = sentLeases[rank], !sent.isEmpty else { return }
        // A ceph-mon peon does not say which lease it acknowledges, but it acknowledges each lease in order.
        let isOurs = message.uncommittedPN != 0
        if isOurs, message.leaseTimestamp != leaseExpires { return }
        let round = isOurs ? leaseRoundEnd : sent.removeFirst()
        if isOurs { sent = [] }
        sentLeases[rank] = sent
        noteAcknowledgement(from: rank, until: round, token: message.uncommittedPN)
        guard round == leaseRoundEnd, ackedLease.insert(rank).inserted, ackedLease == monitor.quorum else {
            return
        }
        cancel(&leaseAckTimer)
        // A peon that is accepting a value rejects tokens from before that value.
        if !isUpdating { roundIsAcknowledged(until: leaseRoundEnd) }
        showNewTokens()
        wakeIfReadable()
    }

    /// Returns new tokens to the peons at once. The lease that they acknowledged was sent before these tokens
    /// arrived.
    private func showNewTokens() {
        guard isActive else { return }
        // Short leases are renewed so often that most tokens can wait for the next renewal.
        let step = UInt64(clamping: (lease.map { $0 / 2 } ?? monitor.tunables.lease / 10).nanosecondCount)
        for (peer, (token, _)) in tokens.sorted(by: { $0.key < $1.key }) {
            // A slightly newer token is not worth a message, but a peon that has received no token has no
            // lease.
            if let shown = shownTokens[peer], token <= shown || token - shown <= step { continue }
            sendLease(to: peer)
        }
    }

    private func leaseAckTimedOut() {
        leaseAckTimer = nil
        guard monitor.isLeader else { return }
        counters.leaseAckTimeouts += 1
        environment.log(1, .paxos, "no lease acknowledgement from everyone, calling new election")
        monitor.bootstrap()
    }

    // MARK: The peon

    func handleLease(_ message: MMonPaxos, from rank: Int) {
        guard rank == monitor.leader else { return }
        guard message.lastCommitted == lastCommitted else {
            if message.lastCommitted > lastCommitted { return holdBack(message, rank) }
            return environment.log(
                10, .paxos, "lease for \(message.lastCommitted), but this is at \(lastCommitted), ignored")
        }
        let shown = message.uncommittedPN
        leaderIsCeph = shown == 0
        if shown == 0 {
            if leaseExpires < message.leaseTimestamp { leaseExpires = message.leaseTimestamp }
        } else if shown > Self.noToken, shown >= leaseFloor, shown <= token() {
            let length = message.leaseLength == 0 ? peonLease : .nanoseconds(Int64(clamping: message.pn))
            let end = Duration.nanoseconds(Int64(clamping: shown)) + min(length, monitor.tunables.lease)
            peonLeaseEnd = max(peonLeaseEnd, end)
        } else if state == .updating {
            // A token from before the last accepted value is invalid, because that value may be committed by
            // now.
            return
        }
        state = .active
        resetLeaseTimeout()
        if shown == 0 || message.leaseTimestamp != lastAckedLease {
            lastAckedLease = message.leaseTimestamp
            var reply = self.message(.leaseAck)
            reply.leaseTimestamp = shown == 0 ? environment.now : message.leaseTimestamp
            reply.uncommittedPN = token()
            reply.featureMap = featureMap
            promise(Self.lease(named: message.leaseLength))
            monitor.send(reply, toRank: rank)
        }
        for action in waitingForActive.takeAll() { action(.ready) }
        wakeIfReadable()
    }

    /// This peon's encoded feature map, for the leader. It is cached for a second, because recomputing it for
    /// every short lease would be expensive.
    private var featureMap: ByteBuffer {
        let now = environment.monotonicTime
        if let ownFeatureMap, now < ownFeatureMap.at + .seconds(1) { return ownFeatureMap.bytes }
        let bytes = monitor.encoded(monitor.ownFeatureMap)
        ownFeatureMap = (bytes, now)
        return bytes
    }

    func resetLeaseTimeout() {
        cancel(&leaseTimer)
        leaseTimer = monitor.schedule(after: monitor.tunables.leaseAckTimeout) { [self] in leaseTimedOut() }
    }

    private func leaseTimedOut() {
        leaseTimer = nil
        guard monitor.isPeon else { return }
        counters.leaseTimeouts += 1
        environment.log(1, .paxos, "lease timeout, calling new election")
        monitor.bootstrap()
    }

    private func wakeIfReadable() {
        guard isReadable() else { return }
        for action in waitingForReadable.takeAll() { action(.ready) }
    }
}
