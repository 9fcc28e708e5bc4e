import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore

/// Maps swift-ceph-mon's own messages to fields that ceph-mon ignores. No other code gives those fields a meaning.
///
/// A ``PeerMessage`` travels as a time check of election epoch 0, which no quorum has. Its only latency has the message's kind as
/// the key, and its argument as the value. Earlier versions discard the kinds that they do not know, and use kinds 10 and 14.
enum PeerCodec {
    static func encode(_ message: PeerMessage, epoch: UInt32) -> MTimeCheck2 {
        let (kind, argument): (Int32, Double) =
            switch message {
            case .syncTimeQuery: (1, 0)
            case .syncTime(let time): (2, time.inSeconds)
            case .away(let time): (3, time.inSeconds)
            case .covered(let time): (4, time.inSeconds)
            case .permitRequest(.slowDisk, let time): (5, time.inSeconds)
            case .permitRequest(.repair, let time): (6, time.inSeconds)
            case .permit(let time): (7, time.inSeconds)
            case .resigned: (8, 0)
            case .catchingUp: (9, 0)
            case .confirm(let round): (11, Double(round))
            case .confirmed(let round): (12, Double(round))
            case .confirmedByMajority(let round): (13, Double(round))
            case .ping: (15, 0)
            case .pong: (16, 0)
            }
        return MTimeCheck2(op: .ping, epoch: 0, round: UInt64(epoch), latencies: [kind: argument])
    }

    /// Returns the message with its sender's election epoch; nil for an ordinary time check.
    static func decode(_ check: MTimeCheck2) -> (message: PeerMessage, epoch: UInt32)? {
        guard check.epoch == 0, let (kind, argument) = check.latencies.first, argument >= 0 else {
            return nil
        }
        var time: Duration { .seconds(min(argument, 1e9)) }
        let message: PeerMessage? =
            switch kind {
            case 1: .syncTimeQuery
            case 2: .syncTime(time)
            case 3: .away(syncTime: time)
            case 4: .covered(syncTime: time)
            case 5: .permitRequest(.slowDisk, sent: time)
            case 6: .permitRequest(.repair, sent: time)
            case 7: .permit(requestSent: time)
            case 8: .resigned
            case 9: .catchingUp
            case 11: UInt64(exactly: argument).map { .confirm(round: $0) }
            case 12: UInt64(exactly: argument).map { .confirmed(round: $0) }
            case 13: UInt64(exactly: argument).map { .confirmedByMajority(round: $0) }
            case 15: .ping
            case 16: .pong
            default: nil
            }
        return message.map { ($0, UInt32(clamping: check.round)) }
    }

    /// Makes a member of either program leave its quorum of that epoch, as any Paxos message from a later epoch does.
    static func departure(after epoch: UInt32 = .max - 1) -> MMonPaxos {
        MMonPaxos(op: .leaseAck, epoch: epoch &+ 1)
    }

    // MARK: Elections

    // `defunctOne` stays 0, which tells earlier versions to use Ceph's leases.
    static func add(_ terms: VoteTerms, toVote vote: inout MMonElection) {
        vote.sharing = ByteBuffer(bytes: [terms.mode.rawValue])
        vote.defunctTwo = UInt64(clamping: terms.promise.nanosecondCount)
        vote.quorum = CephSet(terms.released.map(Int32.init(clamping:)))
    }

    static func terms(ofVote vote: MMonElection) -> VoteTerms {
        let offer = vote.sharing.readableBytes == 1 ? vote.sharing.readableBytesView.first : nil
        return VoteTerms(
            mode: max(offer.flatMap(QuorumMode.init) ?? .leases, .leases),
            promise: min(.nanoseconds(Int64(clamping: vote.defunctTwo)), .seconds(600)),
            released: Set(vote.quorum.map(Int.init)))
    }

    static func add(_ mode: QuorumMode, toVictory victory: inout MMonElection) {
        victory.defunctTwo = UInt64(mode.rawValue)
    }

    static func mode(ofVictory victory: MMonElection) -> QuorumMode {
        UInt8(exactly: victory.defunctTwo).flatMap(QuorumMode.init) ?? .foreignLeader
    }
}

extension MTimeCheck2 {
    /// The ``PeerMessage`` in this time check, for traces; nil if it is an ordinary one.
    package var peerMessageName: String? {
        PeerCodec.decode(self).map { String("\($0.message)".prefix { $0 != "(" }) }
    }
}
