import Consensus
import ConsensusTypes
import MonitorStore
import TestClusters

@testable import MonitorServices

/// Commits the proposals of each turn with one write to the store, in place of Paxos.
final class DirectCommits: ProposalChannel {
    private let environment: SteppedEnvironment
    private let scheduler: StubScheduler
    private var queued: [(transaction: StoreTransaction, finisher: Waiters.Action)] = []
    private var waiting = Waiters()
    private(set) var state = PaxosState.active
    private(set) var lastCommitted: UInt64 = 0
    var hasLease = true
    var onCommit: (StoreTransaction) -> Void = { _ in }

    init(_ environment: SteppedEnvironment, _ scheduler: StubScheduler) {
        (self.environment, self.scheduler) = (environment, scheduler)
    }

    func isReadable(_ version: UInt64) -> Bool { hasLease }
    func waitForActive(_ action: @escaping Waiters.Action) { waiting.add(action) }
    func waitForReadable(_ action: @escaping Waiters.Action) { waiting.add(action) }

    func propose(_ transaction: StoreTransaction, finisher: @escaping Waiters.Action) {
        queued.append((transaction, finisher))
        scheduler.atEndOfTurn(.propose, write)
    }

    private func write() {
        guard state == .active, !queued.isEmpty else { return }
        let round = queued
        let value = round.reduce(into: StoreTransaction()) { $0.append($1.transaction) }
        (queued, state) = ([], .writing)
        environment.submit(value, sync: true) { [self] _ in
            scheduler.turn {
                lastCommitted += 1
                onCommit(value)
                state = .active
                for action in round.map({ Waiters.Waiter($0.finisher) }) + waiting.takeAll() {
                    action(.ready)
                }
                scheduler.atEndOfTurn(.propose, write)
            }
        }
    }
}
