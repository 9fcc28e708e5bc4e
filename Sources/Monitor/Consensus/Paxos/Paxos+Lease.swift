import CephEncoding
import CephMessages
import CephTypes
import NIOCore

/// Leases: who may answer reads, and until when.
///
/// A member of the quorum may answer only from the newest committed state. Within a quorum this holds because
/// a commit needs every member's acceptance, and a member gives up its lease when it accepts. The dangerous
/// case is a member that is cut off while the others form a new quorum. So every lease must end before a new
/// leader can commit, and no wall clock may matter:
///
/// - In a round, the leader sends a lease (or a `begin`) to all peons, and all acknowledge it. The leader may then
///   answer for the length of a lease after it sent the round.
/// - A peon puts a token, its own monotonic time in nanoseconds, into each acknowledgement. Once all have
///   acknowledged, the leader returns the token, and says for how long after that time the peon may answer: so long
///   that the peon's lease ends with the leader's own, even if the token was made when it arrived.
/// - So nobody answers for longer than the length of a lease after any member has acknowledged. Each remembers
///   until when that may be (`promise`), acknowledges nothing more once it votes, and says in its vote what is left.
///   One member of every earlier quorum votes. The new leader commits nothing until the last promise of its voters is
///   over. (If all monitors have voted or are dead, nobody has a lease.)
///
/// The leader names the length in its messages. A fifth is kept back, for clocks that are not equally fast. Leases
/// are short if all members know such ones (`ShortLease`). Otherwise nothing is named: leases take `mon_lease`, a
/// peon counts 0.9 of it from its token, and is shown that only if all acknowledged within the other 0.1. A vote that
/// says nothing stands for a whole `mon_lease`.
///
/// Tokens travel in `uncommittedPN`, which Ceph uses only in `last`. Ceph's own monitors send 0 there; with
/// them, leases run by the wall clock as usual.
extension Paxos {
    /// Tells a peon that this leader returns tokens, but has none of the peon's yet.
    static let noToken: UInt64 = 1

    /// How long a peon answers after it sent its acknowledgement, where the leader does not name it.
    private var peonLease: Duration { monitor.tunables.lease * 9 / 10 }

    /// How long the leader answers after it sent a round.
    var leaseSpan: Duration { lease.map { $0 * 8 / 10 } ?? monitor.tunables.lease }

    /// Whether the state committed here is known to be the newest.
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

    /// Others may answer because of what this monitor says now.
    /// - Parameter length: of the lease; nil for one that is not named, which wall clocks may make longer.
    func promise(_ length: Duration?) {
        let end = environment.monotonicTime + (length ?? monitor.tunables.lease * 2)
        promisedUntil = max(promisedUntil, end)
        longestLease = max(longestLease, length ?? monitor.tunables.lease)
    }

    /// For how long leases may hold that rest on this monitor's word.
    var promiseLeft: Duration {
        if monitor.hasFault(.forgetPromise) { return .zero }
        // Nobody remembers what an earlier process has acknowledged.
        let end = max(promisedUntil, (loaded ?? .zero) + monitor.tunables.lease)
        return min(max(end - environment.monotonicTime, .zero), max(longestLease, monitor.tunables.lease))
    }

    func token() -> UInt64 {
        max(UInt64(clamping: environment.monotonicTime.nanosecondCount), Self.noToken + 1)
    }

    /// Forgets all leases, for an election or a new term.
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

    /// A peon has acknowledged the round whose lease ends at `end`.
    func noteAcknowledgement(from peer: Int, until end: Duration, token: UInt64) {
        acknowledged[peer] = max(acknowledged[peer] ?? .zero, end)
        if token > Self.noToken { collectedTokens[peer] = (token, environment.monotonicTime) }
    }

    /// Gives all members a new lease, which they have to acknowledge (`extend_lease`).
    func extendLease() {
        if lease != nil { lease = monitor.shortLeaseLength }
        var expires = environment.now.advanced(by: lease ?? monitor.tunables.lease)
        // The time of expiry identifies the round, so it must differ from the last one.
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

    /// Lets the peons answer reads again after a commit.
    ///
    /// To accept a value was to acknowledge a lease, so it is enough to return the tokens that came with that. A new lease, which
    /// all have to acknowledge once more, is due after a beat, and at once where its length has changed: peons time the leader
    /// by the new one already.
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
        // A peon that has accepted a value may answer reads again when it is committed, and not before.
        let token = isUpdating || isWriting ? nil : tokens[peer]
        lease.uncommittedPN = token?.token ?? Self.noToken
        if self.lease != nil, let token { lease.pn = UInt64(clamping: token.length.nanosecondCount) }
        shownTokens[peer] = token?.token
        monitor.send(lease, toRank: peer)
    }

    /// All peons have acknowledged the round whose lease ends at `end`. Tokens are returned whose leases end by then.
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
        // Ceph's peons do not say which lease they acknowledge: they answer each one, in order.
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
        // A peon that is accepting a value takes no token from before it.
        if !isUpdating { roundIsAcknowledged(until: leaseRoundEnd) }
        showNewTokens()
        wakeIfReadable()
    }

    /// Returns new tokens at once: the lease that these peons acknowledged was sent before the tokens came.
    private func showNewTokens() {
        guard isActive else { return }
        // Short leases are renewed so often that the next one is soon enough.
        let step = UInt64(clamping: (lease.map { $0 / 2 } ?? monitor.tunables.lease / 10).nanosecondCount)
        for (peer, (token, _)) in tokens.sorted(by: { $0.key < $1.key }) {
            // A hardly newer token gains little. But a peon that was shown none at all has no lease.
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
            // A token from before the last accepted value does not count: that value may be committed by now.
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

    /// The features of this peon's peers, for the leader. Leases may be so short that counting for each would cost much.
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
