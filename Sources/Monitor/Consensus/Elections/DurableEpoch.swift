import ConsensusTypes
import StoreModel

/// The election epoch in the store. Each sync delays an election, so only the epochs that a message depends on are synced.
final class DurableEpoch: MemberComponent {
    /// More unfinished writes than this mean that the disk hangs, while the other monitors go on to further epochs.
    static let mostUnfinishedWrites = 16

    unowned let member: QuorumMember
    /// The last epoch that is known to be durable.
    private(set) var value: UInt32 = 0
    /// The last epoch that was passed to ``write(_:then:)``.
    private var submitted: UInt32 = 0
    private var unfinishedWrites = 0
    /// The epoch that waits until fewer writes are unfinished. A newer epoch replaces it.
    private var waiting: (epoch: UInt32, done: () -> Void)?

    init(member: QuorumMember) { self.member = member }

    func load() throws {
        let stored = try environment.store.version(.electionEpoch) ?? 0
        value = UInt32(truncatingIfNeeded: stored)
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
        guard unfinishedWrites < Self.mostUnfinishedWrites else { return }
        guard let next = waiting.take() else { return }
        let epoch = next.epoch
        unfinishedWrites += 1
        var transaction = StoreTransaction()
        transaction.put(.electionEpoch, version: UInt64(epoch))
        // If the epoch of an election is durable, a restart can derive the epoch of the resulting quorum from it.
        let isPreviousEpochDurable = value == epoch &- 1
        let isDerivable = epoch.isQuorumEpoch && isPreviousEpochDurable
        member.writeOutsidePaxos(transaction, sync: !isDerivable) { [self] in
            value = max(value, epoch)
            unfinishedWrites -= 1
            submitWaiting()
            next.done()
        }
    }
}

/// An election epoch is odd during an election, and even in the quorum that the election has formed.
extension UInt32 {
    var isElectingEpoch: Bool { self % 2 == 1 }
    var isQuorumEpoch: Bool { self % 2 == 0 }
}
