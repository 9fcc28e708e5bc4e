import Consensus
import Messenger
import NIOConcurrencyHelpers
import NIOCore

/// Sends clients to other monitors while a stalled disk blocks the monitor's own thread.
///
/// Writes to a fast disk run on that thread (``WritePace``), so a sudden stall leaves the monitor unable to act.
/// Its peers notice the silence and continue without it, but its clients would wait for 30 s.
final class StallWatchdog: Sendable {
    private static let interval = TimeAmount.milliseconds(500)
    private static let stall = Duration.seconds(2)

    private struct State {
        /// The checks since the monitor's thread last responded.
        var missedChecks = 0
        var isDispensable = false
        var isRefusing = false
    }

    private let state = NIOLockedValueBox(State())
    private let clock: WriteClock
    private let messenger: Messenger

    init(clock: WriteClock, messenger: Messenger) { (self.clock, self.messenger) = (clock, messenger) }

    /// Checks `monitorLoop` from `ownLoop` until that loop shuts down.
    /// - Parameter isDispensable: whether the quorum can continue without this monitor; called on `monitorLoop`.
    func watch(
        _ monitorLoop: any EventLoop, from ownLoop: any EventLoop,
        isDispensable: @escaping @Sendable () -> Bool
    ) {
        ownLoop.scheduleRepeatedTask(initialDelay: .zero, delay: Self.interval) { [self] _ in
            if check() { monitorLoop.execute { self.noteResponse(isDispensable: isDispensable()) } }
        }
    }

    /// Called just before a write on the monitor's thread. The last check may be from before the current quorum.
    func noteWrite(isDispensable: Bool) { state.withLockedValue { $0.isDispensable = isDispensable } }

    /// Returns whether the monitor's thread has responded to the previous check.
    private func check() -> Bool {
        let isStalled = clock.activity.currentWrite >= Self.stall
        return state.withLockedValue { state in
            if isStalled, state.missedChecks > 1, state.isDispensable {
                state.isRefusing = true
                messenger.disconnectAndRefuseClients()
            }
            state.missedChecks += 1
            return state.missedChecks == 1
        }
    }

    private func noteResponse(isDispensable: Bool) {
        state.withLockedValue { state in
            if state.isRefusing { messenger.admitClients() }
            state = State(isDispensable: isDispensable)
        }
    }
}
