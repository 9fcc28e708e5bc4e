import MonitorStore

/// The election epoch in the store. Each sync delays an election, so only the epochs that a message depends on are synced.
final class DurableEpoch: MemberComponent {

    unowned let member: QuorumMember
    /// The last epoch that is known to be durable.
    private(set) var value: UInt32 = 0
    private var submitted: UInt32 = 0

    init(member: QuorumMember) { self.member = member }

    func load() throws {
        value = UInt32(truncatingIfNeeded: try environment.store.version(.electionEpoch) ?? 0)
        submitted = value
    }

    /// Writes `epoch` unless that has begun already. `done` runs when the write is durable.
    func write(_ epoch: UInt32, then done: @escaping () -> Void) {
        guard epoch != submitted else { return }
        submitted = epoch
        var transaction = StoreTransaction()
        transaction.put(.electionEpoch, version: UInt64(epoch))
        // A restart derives an even epoch from the odd one before it.
        member.writeOutsidePaxos(transaction, sync: epoch % 2 == 1 || value != epoch &- 1) { [self] in
            value = max(value, epoch)
            done()
        }
    }
}
