import CephCommon

/// Counts the messages that are queued on lossy connections, or buffered by their sockets.
final class OutgoingBudget: Sendable {
    private let maximumBytes: Int
    private let bytes = AtomicCounter()
    /// The part of ``bytes`` in osdmaps, which many queues share.
    private let sharedBytes = AtomicCounter()

    init(maximumBytes: Int) { self.maximumBytes = maximumBytes }

    var waitingBytes: Int { Int(clamping: bytes.value) }

    var isExceeded: Bool { waitingBytes > maximumBytes }

    /// Whether the messages that take memory of their own exceed the budget.
    var isExceededByCopies: Bool { waitingBytes - Int(clamping: sharedBytes.value) > maximumBytes }

    /// Counts a message against the budget until the returned charge is released.
    func charge(_ size: Int, isShared: Bool) -> Charge { Charge(self, size, isShared) }

    final class Charge: Sendable {
        private let budget: OutgoingBudget
        private let size: Int
        private let isShared: Bool

        fileprivate init(_ budget: OutgoingBudget, _ size: Int, _ isShared: Bool) {
            (self.budget, self.size, self.isShared) = (budget, size, isShared)
            budget.bytes.add(size)
            if isShared { budget.sharedBytes.add(size) }
        }

        deinit {
            budget.bytes.subtract(size)
            if isShared { budget.sharedBytes.subtract(size) }
        }
    }
}
