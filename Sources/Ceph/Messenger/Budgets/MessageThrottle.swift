import NIOConcurrencyHelpers
import NIOCore
import Synchronization

/// Limits the messages that have been read but not yet fully processed.
///
/// A message that would exceed the limit waits, and its socket is not read. One that is larger than the limit
/// is admitted when it is the only one (src/common/Throttle.cc).
package final class MessageThrottle: Sendable {
    package let name: String
    package let maximumBytes: Int
    /// 0 for no limit.
    package let maximumMessages: Int
    private let state = NIOLockedValueBox(State())

    private struct State: Sendable {
        var bytes = 0
        var messages = 0
        var waiters: [Waiter] = []
        var totals = Totals()
    }

    private struct Waiter: Sendable {
        var since: NIODeadline
        var retry: @Sendable () -> Void
    }

    /// Totals since the throttle was created.
    struct Totals: Sendable {
        var taken: UInt64 = 0
        var takenBytes: UInt64 = 0
        /// The number of reservations that failed for lack of capacity.
        var refused: UInt64 = 0
        var given: UInt64 = 0
        var givenBytes: UInt64 = 0
        /// The number of waiters that were woken, and the time that they had waited.
        var woken: UInt64 = 0
        var waited = Duration.zero
    }

    package init(name: String, maximumBytes: Int, maximumMessages: Int = 0) {
        self.name = name
        self.maximumBytes = maximumBytes
        self.maximumMessages = maximumMessages
    }

    /// The capacity currently reserved.
    package var current: (bytes: Int, messages: Int) { state.withLockedValue { ($0.bytes, $0.messages) } }

    var totals: Totals { state.withLockedValue { $0.totals } }

    /// Reserves capacity for a message. Returns false if the message does not fit.
    func take(_ bytes: Int) -> Bool { state.withLockedValue { take(bytes, &$0) } }

    private func take(_ bytes: Int, _ state: inout State) -> Bool {
        let isTooMany = maximumMessages > 0 && state.messages >= maximumMessages
        let isTooMuch = maximumBytes > 0 && state.bytes > 0 && state.bytes + bytes > maximumBytes
        guard !isTooMany && !isTooMuch else { return false }
        state.bytes += bytes
        state.messages += 1
        state.totals.taken &+= 1
        state.totals.takenBytes &+= UInt64(max(0, bytes))
        return true
    }

    /// Reserves capacity for a message, or registers a callback to retry.
    /// - Parameter retry: if the message does not fit, called once when capacity is released.
    /// - Returns: whether the capacity was reserved.
    func take(_ bytes: Int, orWait retry: @escaping @Sendable () -> Void) -> Bool {
        state.withLockedValue { state in
            let fits = take(bytes, &state)
            if !fits {
                state.totals.refused &+= 1
                state.waiters.append(Waiter(since: .now(), retry: retry))
            }
            return fits
        }
    }

    func give(_ bytes: Int) {
        let waiters = state.withLockedValue { state in
            state.bytes -= bytes
            state.messages -= 1
            state.totals.given &+= 1
            state.totals.givenBytes &+= UInt64(max(0, bytes))
            guard !state.waiters.isEmpty else { return state.waiters }
            let now = NIODeadline.now()
            for waiter in state.waiters { state.totals.waited += Duration(now - waiter.since) }
            state.totals.woken &+= UInt64(state.waiters.count)
            defer { state.waiters = [] }
            return state.waiters
        }
        for waiter in waiters { waiter.retry() }
    }
}

/// The throttle capacity reserved for one message, released when the reservation is deinitialized.
package final class MessageReservation: Sendable {
    private let throttles: ArraySlice<MessageThrottle>
    /// The throttle that counts messages until they are handed over.
    private let dispatch: MessageThrottle?
    private let isHandedOver = Atomic(false)
    /// The size of the message; 0 if no throttle counts it.
    package let bytes: Int

    init(_ throttles: ArraySlice<MessageThrottle>, dispatch: MessageThrottle?, _ bytes: Int) {
        self.throttles = throttles
        self.dispatch = dispatch
        self.bytes = bytes
    }

    /// Releases the dispatch throttle once the message has reached its handler. The message then counts only against
    /// its sender and its sender's type, so waiting requests do not block other peers.
    package func handedOver() {
        if !isHandedOver.exchange(true, ordering: .acquiringAndReleasing) { dispatch?.give(bytes) }
    }

    deinit {
        handedOver()
        for throttle in throttles { throttle.give(bytes) }
    }
}
