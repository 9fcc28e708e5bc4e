import NIOConcurrencyHelpers

/// Limits the memory held by partly received messages.
///
/// Only bytes that have arrived count, separately from the throttles, so that partial messages never delay complete
/// ones. Above the limit only the oldest partial message is still read, which guarantees progress.
final class ArrivalBudget: Sendable {
    private struct State {
        var held: [(id: UInt64, bytes: Int)] = []
        var total = 0
        var waiting: [@Sendable () -> Void] = []
    }

    private let maximumBytes: Int
    private let state = NIOLockedValueBox(State())

    init(maximumBytes: Int) { self.maximumBytes = maximumBytes }

    var heldBytes: Int { state.withLockedValue { $0.total } }

    /// Records how many bytes of a socket's current message have arrived.
    /// - Parameter retry: called once when reading may resume, if it must pause now.
    /// - Returns: whether reading may continue.
    func hold(_ id: UInt64, _ bytes: Int, orWait retry: @escaping @Sendable () -> Void) -> Bool {
        state.withLockedValue { state in
            if let index = state.held.firstIndex(where: { $0.id == id }) {
                state.total += bytes - state.held[index].bytes
                state.held[index].bytes = bytes
            } else {
                state.held.append((id, bytes))
                state.total += bytes
            }
            if state.total <= maximumBytes || state.held[0].id == id { return true }
            state.waiting.append(retry)
            return false
        }
    }

    /// Stops counting a socket's message, because it is complete or the socket has closed.
    func release(_ id: UInt64) {
        let waiting: [@Sendable () -> Void] = state.withLockedValue { state in
            guard let index = state.held.firstIndex(where: { $0.id == id }) else { return [] }
            state.total -= state.held.remove(at: index).bytes
            defer { state.waiting = [] }
            return state.waiting
        }
        for retry in waiting { retry() }
    }
}
