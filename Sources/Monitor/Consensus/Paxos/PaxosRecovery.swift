import CephEncoding
import CephMessages
import NIOCore

/// A value that a monitor has accepted but not committed. Another monitor may have committed it.
struct UncommittedValue {
    let version: UInt64
    /// The proposal number under which the value was accepted.
    let pn: UInt64
    let value: ByteBuffer
}

/// The replies that a new leader has received to one `collect`.
struct PaxosRecovery {
    /// The members that have promised to follow the leader's proposal number.
    private(set) var promisedBy: Set<Int> = []
    private var lastCommittedByPeer: [Int: UInt64] = [:]
    /// The reported value with the highest proposal number.
    private var uncommitted: UncommittedValue?

    init() {}

    /// Starts with the leader's own promise and uncommitted value.
    init(leader: Int, uncommitted: UncommittedValue?) {
        promisedBy = [leader]
        self.uncommitted = uncommitted
    }

    mutating func note(lastCommitted: UInt64, of peer: Int) { lastCommittedByPeer[peer] = lastCommitted }

    /// The peers that have not committed `version`, in the order of their ranks.
    func peers(lacking version: UInt64) -> [(rank: Int, lastCommitted: UInt64)] {
        lastCommittedByPeer
            .map { (rank: $0.key, lastCommitted: $0.value) }
            .filter { $0.lastCommitted < version }
            .sorted { $0.rank < $1.rank }
    }

    /// Records a peon's promise and its uncommitted value. Returns false for a duplicate.
    /// - Parameter lastCommitted: the leader's last committed version.
    mutating func addPromise(_ reply: MMonPaxos, from peer: Int, lastCommitted: UInt64) -> Bool {
        guard !promisedBy.contains(peer) else { return false }
        promisedBy.insert(peer)
        // The leader learns commits from the replies. An uncommitted value is obsolete once its version is among them.
        let nextVersion = lastCommitted &+ 1
        if let known = uncommitted, known.version != nextVersion {
            uncommitted = nil
        }
        if let reported = Self.uncommittedValue(in: reply, following: lastCommitted) {
            // Of several accepted values, only that with the highest proposal number can have been committed.
            let highestSoFar = uncommitted?.pn ?? 0
            if reported.pn >= highestSoFar { uncommitted = reported }
        }
        return true
    }

    /// The value that a peon has accepted for the version after the leader's last commit; nil if it has none.
    private static func uncommittedValue(in reply: MMonPaxos, following lastCommitted: UInt64)
        -> UncommittedValue?
    {
        // A peon that has no uncommitted value reports the proposal number 0.
        guard reply.uncommittedPN > 0 else { return nil }
        // The value of a lagging peon is for a version that is committed already.
        guard reply.lastCommitted == lastCommitted else { return nil }
        let next = lastCommitted &+ 1
        guard let value = reply.values[next] else { return nil }
        return UncommittedValue(version: next, pn: reply.uncommittedPN, value: value)
    }

    /// The value that the leader must propose as `version` before any new one; nil if no member has one.
    func valueToRepropose(as version: UInt64) -> ByteBuffer? {
        guard let uncommitted else { return nil }
        // The value is obsolete if the leader has learned a commit of its version in the meantime.
        guard uncommitted.version == version else { return nil }
        guard uncommitted.value.readableBytes > 0 else { return nil }
        return uncommitted.value
    }
}
