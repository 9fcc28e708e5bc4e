import NIOConcurrencyHelpers
import NIOCore

/// Global ids that the monitor has set aside while many clients log in, so that these need not wait for its thread.
///
/// An id is given once or never: what is not taken in time is forgotten.
final class GlobalIDStock: Sendable {
    static let size = 32
    /// A monitor that has lost its quorum gives no ids, so that clients go elsewhere. The stock delays that by this time at most.
    static let life = TimeAmount.milliseconds(100)

    private struct State {
        var ids: ArraySlice<UInt64> = []
        var end = NIODeadline.distantPast
        var lastRefill: NIODeadline?
    }

    private let state = NIOLockedValueBox(State())

    func take(at now: NIODeadline) -> UInt64? {
        state.withLockedValue { now < $0.end ? $0.ids.popFirst() : nil }
    }

    /// The monitor has given an id itself. One client now and then gets no stock, whose ids would be wasted.
    /// - Parameter spare: gives so many more ids, or as many as there are.
    func refill(at now: NIODeadline, from spare: (Int) -> [UInt64]) {
        let isDue = state.withLockedValue { state in
            defer { state.lastRefill = now }
            guard state.ids.isEmpty || now >= state.end, let last = state.lastRefill else { return false }
            return now < last + Self.life
        }
        guard isDue else { return }
        let ids = spare(Self.size)
        state.withLockedValue { ($0.ids, $0.end) = (ids[...], now + Self.life) }
    }
}
