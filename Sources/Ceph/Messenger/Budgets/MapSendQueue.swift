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
        var osds = CircularBuffer<Waiter>()
        var others = CircularBuffer<Waiter>()
        var isTurnOfOSDs = false
        var copiedBytes = 0
        var sentCount = 0
        var isSending = false

        /// OSDs also get maps from each other, so a manager or a client does not wait behind thousands of them.
        mutating func takeNext() -> Waiter? {
            isTurnOfOSDs.toggle()
            return isTurnOfOSDs ? osds.popFirst() ?? others.popFirst() : others.popFirst() ?? osds.popFirst()
        }
    }

    private let maximumBytes: Int
    private let state = NIOLockedValueBox(State())

    /// - Parameter maximumBytes: the size of the unread copies at which no further one is made.
    init(maximumBytes: Int) { self.maximumBytes = maximumBytes }

    var sentCount: Int { state.withLockedValue { $0.sentCount } }

    var isFull: Bool { state.withLockedValue { $0.copiedBytes >= maximumBytes } }

    func add(_ transport: Transport, size: Int, isOSD: Bool) {
        update { if isOSD { $0.osds.append((transport, size)) } else { $0.others.append((transport, size)) } }
    }

    func removeAll() { update { ($0.osds, $0.others) = ([], []) } }

    private func update(_ change: (inout State) -> Void) {
        let next: Waiter? = state.withLockedValue { state in
            change(&state)
            guard !state.isSending, state.copiedBytes < maximumBytes, let next = state.takeNext()
            else { return nil }
            state.isSending = true
            state.sentCount += 1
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
