import Consensus
import ConsensusTypes
import MonitorServices
import StoreModel

extension Paxos: ProposalChannel {
    package func propose(_ transaction: StoreTransaction, finisher: @escaping Waiters.Action) {
        queue(transaction, finisher: finisher)
        triggerPropose()
    }
}
