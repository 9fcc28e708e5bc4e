import ConsensusTypes
import StoreModel

/// The part of Paxos that takes the services' transactions.
package protocol ProposalChannel {
    var state: PaxosState { get }
    var lastCommitted: UInt64 { get }

    func isReadable(_ version: UInt64) -> Bool
    /// Proposes a transaction with the next round. `finisher` runs after the services have read its commit.
    func propose(_ transaction: StoreTransaction, finisher: @escaping Waiters.Action)
    func waitForActive(_ action: @escaping Waiters.Action)
    func waitForReadable(_ action: @escaping Waiters.Action)
}
