import NIOConcurrencyHelpers
import NIOCore

/// Global ids that the monitor preallocates while many clients authenticate, so that they need not wait for
/// its thread.
///
/// An id is handed out at most once. Ids that are not taken in time are discarded.
final class GlobalIDStock: Sendable {
    static let size = 32
    /// How long preallocated ids stay valid. A monitor without a quorum must stop handing out ids so that
    /// clients go elsewhere, and the stock delays that by at most this time.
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

    /// Refills the stock after the monitor has allocated an id itself. Infrequent clients cause no refill,
    /// because the ids would be wasted.
    /// - Parameter spare: allocates up to the given number of further ids.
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
