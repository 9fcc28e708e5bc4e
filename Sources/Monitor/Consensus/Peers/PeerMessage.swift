import ConsensusTypes

/// A message between swift-ceph-mon daemons that Ceph's protocol lacks. ``PeerCodec`` maps it to one of Ceph's.
enum PeerMessage: Equatable {
    /// Asks whether the recipient is still in the sender's quorum. Confirms reads, and serves as a heartbeat.
    case confirm(round: UInt64)
    case confirmed(round: UInt64)
    /// The leader has asked a majority on behalf of the peon that sent this round.
    case confirmedByMajority(round: UInt64)
    /// Asks how long a sync takes.
    case syncTimeQuery
    case syncTime(Duration)
    /// The sender has left the quorum because of its disk, and does not vote.
    case away(syncTime: Duration)
    /// The leader's reply to ``away(syncTime:)``: the quorum works without that monitor.
    case covered(syncTime: Duration)
    /// Asks for a permit. The time is the sender's clock.
    case permitRequest(Permits.Reason, sent: Duration)
    case permit(requestSent: Duration)
    /// Tests the link between two members of a quorum.
    case ping
    case pong
    /// The sender is stopping, or will not vote until it has copied a store.
    case resigned
    /// The sender's store sync cannot keep up with the commits.
    case catchingUp
}

/// The information that swift-ceph-mon adds to a vote.
struct VoteTerms: Equatable {
    var mode: QuorumMode
    /// How long leases that depend on the voter may still be valid (``LeasePromise``).
    var promise: Duration
    /// The ranks that hold no such lease.
    var released: Set<Int>
}
