import CephTypes
import NIOConcurrencyHelpers
import NIOCore

/// Limits the total size of the messages that are queued on lossy connections.
final class OutgoingBudget: Sendable {
    private let maximumBytes: Int
    private let bytes = AtomicCounter()
    private let nextSearch = NIOLockedValueBox(NIODeadline.distantPast)

    init(maximumBytes: Int) { self.maximumBytes = maximumBytes }

    var waitingBytes: Int { Int(clamping: bytes.value) }
    /// Whether the budget is exceeded and a search for the slowest peer to disconnect is due.
    var isExceeded: Bool { waitingBytes > maximumBytes && nextSearch.withLockedValue { $0 <= .now() } }

    /// Postpones the next search after one found no slow peer. Scanning thousands of connections for every further
    /// message would take longer than draining their queues.
    func postponeSearch() { nextSearch.withLockedValue { $0 = .now() + .milliseconds(10) } }

    /// Counts a message against the budget until the returned charge is released.
    func charge(_ size: Int) -> Charge { Charge(self, size) }

    final class Charge: Sendable {
        private let budget: OutgoingBudget
        private let size: Int

        fileprivate init(_ budget: OutgoingBudget, _ size: Int) {
            self.budget = budget
            self.size = size
            budget.bytes.add(size)
        }

        deinit { budget.bytes.subtract(size) }
    }
}
