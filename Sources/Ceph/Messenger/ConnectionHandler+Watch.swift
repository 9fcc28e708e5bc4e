import NIOCore

/// Lets a timer reach a handler without keeping it alive. A weak reference would permanently slow down all reference
/// counting on the handler.
final class HandlerLink {
    var handler: ConnectionHandler?
}

/// Closes sockets whose handshake stalls or whose peer is idle for too long.
extension ConnectionHandler {
    /// Schedules a timeout check. Timers are never cancelled, because cancellation gets slower with their number; the
    /// timer of a closed socket does nothing.
    func watch(after delay: TimeAmount) {
        _ = context?.eventLoop.assumeIsolated().scheduleTask(deadline: Self.coalesced(after: delay)) {
            [link] in link.handler?.check()
        }
    }

    private func check() {
        guard !isDetached else { return }
        let configuration = messenger.configuration
        guard wire.isReady, isAuthenticated else {
            let step = wire.isReady ? "authentication" : "the handshake"
            let milliseconds = configuration.readyTimeout.nanoseconds / 1_000_000
            return fail(WireError("\(step) timed out after \(milliseconds) ms"))
        }
        let rest = lastActivity + configuration.idleTimeout - .now()
        guard rest > .zero else {
            return fail(WireError("idle for \(configuration.idleTimeout.nanoseconds / 1_000_000_000) s"))
        }
        watch(after: min(rest, Self.watchPeriod))
    }

    private static let watchPeriod = TimeAmount.seconds(30)

    /// Rounds a deadline up so that many connections share it. Waking a thread for each of thousands of connections
    /// would cost more than the checks.
    private static func coalesced(after delay: TimeAmount) -> NIODeadline {
        let step = UInt64(max(delay.nanoseconds / 16, 1))
        return .uptimeNanoseconds(((.now() + delay) as NIODeadline).uptimeNanoseconds / step * step + step)
    }
}
