import DequeModule
import StoreModel

/// Submits the writes of Paxos and of store syncs, and delays changes of state until none is in progress.
final class PaxosWriter {
    private unowned let member: QuorumMember
    private var writesInProgress = 0
    private var waitingForIdle = Deque<() -> Void>()
    /// Counts calls of ``dropCompletions()``, to recognize the completions of earlier writes.
    private var generation: UInt64 = 0
    private var isShutDown = false

    init(member: QuorumMember) { self.member = member }

    var isBusy: Bool { writesInProgress > 0 }

    /// Submits a transaction to the store, and calls `done` in a new turn. A failed write shuts the member down.
    func write(_ transaction: StoreTransaction, sync: Bool, _ done: @escaping () -> Void) {
        guard !isShutDown else { return }
        writesInProgress += 1
        let submittedIn = generation
        member.environment.submit(transaction, sync: sync) { [self, member] error in
            guard !isShutDown else { return }
            member.turn {
                if let error { return member.fail("cannot write to the store: \(error)") }
                writesInProgress -= 1
                let isCompletionDropped = submittedIn != generation
                if !isCompletionDropped { done() }
                runIdleActions()
            }
        }
    }

    /// Runs the waiting actions in order. If an action starts a write, the remaining ones wait for that write too.
    private func runIdleActions() {
        while !isBusy {
            guard let action = waitingForIdle.popFirst() else { return }
            action()
        }
    }

    /// Runs `action` now, or once no write is in progress (`wait_for_paxos_write`).
    func whenIdle(_ action: @escaping () -> Void) {
        guard isBusy else { return action() }
        waitingForIdle.append(action)
    }

    /// Discards the `done` closures of the writes in progress. The actions of ``whenIdle(_:)`` still run.
    func dropCompletions() { generation += 1 }

    func shutDown() {
        isShutDown = true
        waitingForIdle = []
    }
}
