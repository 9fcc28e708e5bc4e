import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import StoreModel

/// Finds out whether a peer has committed the same Paxos values as this monitor.
///
/// It requests the first chunk of a recent sync, which Ceph's monitors also serve without a quorum, and applies none of it.
final class LogComparison: MemberComponent {
    enum Verdict {
        case sameHistory
        case otherHistory
    }

    private struct Request {
        let peer: EntityAddressVector
        let founded: UTime
        let deadline: Duration
        var cookie: UInt64?
    }

    unowned let member: QuorumMember
    /// The results, by the `created` time of the peer's monmap.
    private var verdicts: [UTime: Verdict] = [:]
    /// Only one request is open at a time, so no sync from its peer can begin before the reply.
    private var request: Request?

    init(member: QuorumMember) { self.member = member }

    /// The result for the peers whose monmap has this time; nil if no comparison has decided.
    func verdict(founded: UTime) -> Verdict? {
        if let verdict = verdicts[founded] { return verdict }
        let isRecorded = (try? environment.store.value(of: Self.record(of: founded))) != nil
        return isRecorded ? .sameHistory : nil
    }

    /// The local key that records a common history. After a long absence, the logs no longer overlap to prove it again.
    private static func record(of founded: UTime) -> StoreKey {
        StoreKey(StoreKey.joined.prefix, "same_history_\(founded.seconds)_\(founded.nanoseconds)")
    }

    private func note(_ verdict: Verdict?, founded: UTime) {
        verdicts[founded] = verdict
        guard verdict == .sameHistory else { return }
        var transaction = StoreTransaction()
        transaction.put(Self.record(of: founded), version: 1)
        member.writeOutsidePaxos(transaction)
    }

    /// Requests the values after `version`, unless an earlier request may still be answered.
    func start(with peer: EntityAddressVector, founded: UTime, after version: UInt64) {
        let now = environment.monotonicTime
        if let request, now < request.deadline { return }
        request = Request(peer: peer, founded: founded, deadline: now + member.tunables.acceptTimeout)
        member.send(MMonSync(op: .getCookieRecent, lastCommitted: version), to: peer)
    }

    /// - Returns: false if the message is no reply to the open request.
    func take(_ message: MMonSync, from peer: MonitorPeer) -> Bool {
        guard let open = request, open.peer == peer.addresses, !member.sync.isCopying(from: open.peer) else {
            return false
        }
        switch message.op {
        case .getCookieFull, .getCookieRecent, .getChunk: return false
        case .noCookie: request = nil
        case .cookie:
            request?.cookie = message.cookie
            member.send(MMonSync(op: .getChunk, cookie: message.cookie), to: open.peer)
        case .chunk, .lastChunk:
            guard message.cookie == open.cookie else { break }
            request = nil
            note(try? verdict(on: message), founded: open.founded)
        }
        return true
    }

    /// Nil if the chunk proves nothing.
    private func verdict(on message: MMonSync) throws -> Verdict? {
        let chunk = try CephDecoder.decode(StoreTransaction.self, from: message.chunk)
        var verdict: Verdict?
        for case .put(let key, let value) in chunk.operations where key.prefix == StorePrefix.paxos {
            guard let version = UInt64(key.key), version <= paxos.lastCommitted,
                let own = try paxos.storedValue(of: version)
            else { continue }
            guard own == value else { return .otherHistory }
            // Two clusters may trim the same versions in the same commit.
            let changes = try CephDecoder.decode(StoreTransaction.self, from: own).operations
            if changes.contains(where: { $0.prefix != StorePrefix.paxos }) { verdict = .sameHistory }
        }
        return verdict
    }
}
