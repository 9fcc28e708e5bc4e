import CephEncoding
import NIOCore
import StoreModel

/// The value that is being decided and, on the leader, the members that have accepted it.
struct PaxosRound {
    /// The encoded transaction; empty between rounds.
    private(set) var value = ByteBuffer()
    /// The decoded `value`, on the leader that built it.
    private var changes: StoreTransaction?
    private(set) var acceptedBy: Set<Int> = []
    private(set) var started = Duration.zero

    init() {}

    /// Starts a round on the leader.
    init(proposing value: ByteBuffer, madeOf changes: StoreTransaction?, at now: Duration) {
        self.value = value
        self.changes = changes
        started = now
    }

    /// Starts a round on a peon.
    init(accepting value: ByteBuffer) { self.value = value }

    /// Records an acceptance. Returns false for a duplicate.
    @discardableResult
    mutating func addAcceptance(of rank: Int) -> Bool { acceptedBy.insert(rank).inserted }

    /// Returns the decoded value without keeping a reference, so that the caller can edit it in place.
    mutating func takeChanges() -> StoreTransaction? { changes.take() }
}
