import MonitorStore

/// The changes for the next round, and the finishers that wait for the next and the current round.
struct ProposalQueue {
    private var changes = StoreTransaction()
    private var pending = Waiters()
    private var committing = Waiters()

    var isEmpty: Bool { changes.isEmpty }

    mutating func add(_ transaction: StoreTransaction, finisher: @escaping Waiters.Action) {
        changes.append(transaction)
        pending.add(finisher)
    }

    /// Returns the queued changes for a new round. Their finishers now wait for that round.
    mutating func takeForRound() -> StoreTransaction {
        committing.append(pending.takeAll())
        defer { changes = StoreTransaction() }
        return changes
    }

    /// Returns the finishers of the round that has just been committed.
    mutating func takeCommitted() -> [Waiters.Action] { committing.takeAll() }

    /// Drops the queued changes and returns all finishers, oldest first.
    mutating func abandon() -> [Waiters.Action] {
        changes = StoreTransaction()
        return committing.takeAll() + pending.takeAll()
    }
}
