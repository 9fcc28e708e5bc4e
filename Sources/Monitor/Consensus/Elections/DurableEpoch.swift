import MonitorStore

/// The election epoch in the store. Each sync delays an election, so only the epochs that a message depends on are synced.
final class DurableEpoch: MemberComponent {
    /// More unfinished writes than this mean that the disk hangs, while the other monitors go on to further epochs.
    static let mostUnfinishedWrites = 16

    unowned let member: QuorumMember
    /// The last epoch that is known to be durable.
    private(set) var value: UInt32 = 0
    private var submitted: UInt32 = 0
    private var unfinishedWrites = 0
    /// The newest epoch that waits for an unfinished write. It makes those before it needless.
    private var waiting: (epoch: UInt32, done: () -> Void)?

    init(member: QuorumMember) { self.member = member }

    func load() throws {
        value = UInt32(truncatingIfNeeded: try environment.store.version(.electionEpoch) ?? 0)
        submitted = value
    }

    /// Writes `epoch` unless that has begun already. `done` runs when the write is durable, unless a later epoch replaces it.
    func write(_ epoch: UInt32, then done: @escaping () -> Void) {
        guard epoch != submitted else { return }
        submitted = epoch
        waiting = (epoch, done)
        submitWaiting()
    }

    private func submitWaiting() {
        guard unfinishedWrites < Self.mostUnfinishedWrites, let (epoch, done) = waiting.take() else { return }
        unfinishedWrites += 1
        var transaction = StoreTransaction()
        transaction.put(.electionEpoch, version: UInt64(epoch))
        // A restart derives an even epoch from the odd one before it.
        member.writeOutsidePaxos(transaction, sync: epoch % 2 == 1 || value != epoch &- 1) { [self] in
            value = max(value, epoch)
            unfinishedWrites -= 1
            submitWaiting()
            done()
        }
    }
}
