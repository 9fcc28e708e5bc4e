import CephEncoding
import CephMessages

/// The leader's record of its lease rounds and of the peons' tokens. `Paxos+Lease.swift` explains the protocol.
///
/// All dictionaries are indexed by rank, and all `Duration` times are monotonic.
struct LeaderLeases {
    /// A peon's token, and how long the peon may serve reads from then on.
    typealias Grant = (token: UInt64, length: Duration)

    /// When the latest round's lease expires by the wall clock. ceph-mon relies on this time, and
    /// swift-ceph-mon uses it to identify the round.
    private(set) var expires = UTime.zero
    /// When the latest round's lease expires.
    private(set) var roundEnd = Duration.zero
    private var roundStart = Duration.zero
    private var previousRoundTrip: Duration?
    /// The members that have acknowledged the latest round.
    private var acknowledgedBy: Set<Int> = []
    /// When the last round that each peon acknowledged expires.
    private var acknowledgedUntil: [Int: Duration] = [:]
    /// When the rounds that each peon has not yet acknowledged expire, oldest first.
    private var unacknowledged: [Int: [Duration]] = [:]
    private var receivedTokens: [Int: (token: UInt64, arrival: Duration)] = [:]
    /// The tokens that may be returned to their peons.
    private var grants: [Int: Grant] = [:]
    /// The token in the last lease that each peon was sent.
    private var returnedTokens: [Int: UInt64] = [:]

    // MARK: Rounds

    /// Whether all peons have acknowledged a lease that has not expired.
    func isValid(at now: Duration, quorum: Set<Int>, leader: Int) -> Bool {
        quorum.allSatisfy { $0 == leader || now < acknowledgedUntil[$0] ?? .zero }
    }

    /// When the leader's own lease ends.
    var end: Duration { acknowledgedUntil.values.min() ?? .zero }

    func isAcknowledged(by quorum: Set<Int>) -> Bool { acknowledgedBy == quorum }

    mutating func startRound(
        expiring time: UTime, at now: Duration, span: Duration, leader: Int, peons: [Int]
    ) {
        let end = now + span
        // The expiry time identifies the round, so it must differ from the previous round's.
        expires = time == expires ? time.advanced(by: .nanoseconds(1)) : time
        (roundStart, roundEnd) = (now, end)
        acknowledgedBy = [leader]
        for peon in peons { unacknowledged[peon, default: []].append(end) }
    }

    /// Records that all peons have acknowledged the latest round.
    /// - Returns: the shorter of the last two round trips, so that a single delay does not count.
    /// - Parameter isRare: whether slow commits keep lease rounds seconds apart. The first round then counts alone.
    mutating func finishRound(at now: Duration, isRare: Bool = false) -> Duration {
        defer { previousRoundTrip = now - roundStart }
        return min(previousRoundTrip ?? (isRare ? now - roundStart : .zero), now - roundStart)
    }

    /// Records a `lease_ack`. Returns true if it is the peon's first for the latest round.
    mutating func take(_ ack: MMonPaxos, from peon: Int, at now: Duration) -> Bool {
        guard var sent = unacknowledged[peon], !sent.isEmpty else { return false }
        // A ceph-mon peon does not say which lease it acknowledges, but it acknowledges each lease in order.
        let namesRound = ack.uncommittedPN != 0
        if namesRound, ack.leaseTimestamp != expires { return false }
        let end = namesRound ? roundEnd : sent.removeFirst()
        unacknowledged[peon] = namesRound ? [] : sent
        noteAcknowledgement(from: peon, until: end, token: ack.uncommittedPN, at: now)
        return end == roundEnd && acknowledgedBy.insert(peon).inserted
    }

    /// Records that a peon has acknowledged the lease or Paxos round whose lease expires at `end`.
    mutating func noteAcknowledgement(from peon: Int, until end: Duration, token: UInt64, at now: Duration) {
        acknowledgedUntil[peon] = max(acknowledgedUntil[peon] ?? .zero, end)
        if token > Paxos.noToken { receivedTokens[peon] = (token, now) }
    }

    // MARK: Tokens

    /// Grants each peon a lease that expires by `end`, even if its token spent no time in transit.
    mutating func grantLeases(until end: Duration) {
        grants = receivedTokens.compactMapValues { $0.arrival < end ? ($0.token, end - $0.arrival) : nil }
    }

    /// Grants each peon a lease of a fixed length.
    mutating func grantLeases(of length: Duration) {
        grants = receivedTokens.mapValues { ($0.token, length) }
    }

    mutating func revokeGrants() { grants = [:] }

    func grant(for peon: Int) -> Grant? { grants[peon] }

    /// Records the token in a lease that is being sent; nil if the lease has none.
    mutating func noteReturned(_ token: UInt64?, to peon: Int) { returnedTokens[peon] = token }

    /// The peons whose granted token is more than `step` nanoseconds newer than the one that they were sent, or
    /// that were sent none and so have no lease.
    func peonsWithNewTokens(step: UInt64) -> [Int] {
        grants.compactMap { peon, grant in
            guard let returned = returnedTokens[peon] else { return peon }
            return grant.token > returned && grant.token - returned > step ? peon : nil
        }.sorted()
    }
}
