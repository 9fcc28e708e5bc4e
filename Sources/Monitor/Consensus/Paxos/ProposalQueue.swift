import ConsensusTypes
import StoreModel

/// The changes for the next round, and the finishers that wait for the next and the current round.
struct ProposalQueue {
    private var changes = StoreTransaction()
    private var finishersOfNextRound = Waiters()
    private var finishersOfCurrentRound = Waiters()

    var isEmpty: Bool { changes.isEmpty }

    mutating func add(_ transaction: StoreTransaction, finisher: @escaping Waiters.Action) {
        changes.append(transaction)
        finishersOfNextRound.add(finisher)
    }

    /// Returns the queued changes for a new round. Their finishers now wait for that round.
    mutating func takeForRound() -> StoreTransaction {
        finishersOfCurrentRound.append(finishersOfNextRound.takeAll())
        let queued = changes
        changes = StoreTransaction()
        return queued
    }

    /// Returns the finishers of the round that has just been committed.
    mutating func takeFinishersOfRound() -> [Waiters.Waiter] { finishersOfCurrentRound.takeAll() }

    /// Drops the queued changes and returns all finishers, oldest first.
    mutating func abandon() -> [Waiters.Waiter] {
        changes = StoreTransaction()
        return finishersOfCurrentRound.takeAll() + finishersOfNextRound.takeAll()
    }
}
