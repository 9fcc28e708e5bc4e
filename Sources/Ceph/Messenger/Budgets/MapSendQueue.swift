import NIOConcurrencyHelpers
import NIOCore

/// Lets sockets send large osdmap messages one after another.
///
/// Queued messages share a map's bytes, but a socket needs its own encrypted copy until the peer has read it. A map of a megabyte
/// for thousands of OSDs would take gigabytes at once, and keep the event loop from reading for seconds.
final class MapSendQueue: Sendable {
    /// The kernel takes a smaller message at once, so it leaves no copy and need not wait.
    static let largeMessage = 64 << 10

    /// The permission to send one batch. Its bytes count until it is released.
    final class Slot: Sendable {
        private let queue: MapSendQueue
        private let size: Int

        fileprivate init(_ queue: MapSendQueue, _ size: Int) { (self.queue, self.size) = (queue, size) }

        deinit { queue.update { [size] in $0.copiedBytes -= size } }
    }

    private typealias Waiter = (transport: Transport, size: Int)

    private struct State {
        var waiters = CircularBuffer<Waiter>()
        var copiedBytes = 0
        var isSending = false
    }

    private let maximumBytes: Int
    private let state = NIOLockedValueBox(State())

    /// - Parameter maximumBytes: the size of the unread copies at which no further one is made.
    init(maximumBytes: Int) { self.maximumBytes = maximumBytes }

    var isFull: Bool { state.withLockedValue { $0.copiedBytes >= maximumBytes } }

    func add(_ transport: Transport, size: Int) { update { $0.waiters.append((transport, size)) } }

    func removeAll() { update { $0.waiters = [] } }

    private func update(_ change: (inout State) -> Void) {
        let next: Waiter? = state.withLockedValue { state in
            change(&state)
            guard !state.isSending, state.copiedBytes < maximumBytes, let next = state.waiters.popFirst()
            else { return nil }
            state.isSending = true
            state.copiedBytes += next.size
            return next
        }
        guard let next else { return }
        // The event loop polls its sockets only while no task is due.
        next.transport.channel.eventLoop.scheduleTask(in: .microseconds(20)) { [self] in
            next.transport.run { [self] in $0.sendMaps(in: Slot(self, next.size)) }
            update { $0.isSending = false }
        }
    }
}
