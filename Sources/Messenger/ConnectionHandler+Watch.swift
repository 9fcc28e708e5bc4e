import NIOCore

/// What a timer holds of a handler, which it must not keep alive. One weak reference to an object makes all
/// counting of its references slower, for good.
final class HandlerLink {
    var handler: ConnectionHandler?
}

/// A socket whose peer does not get on with the handshake, or is silent for long, is closed.
extension ConnectionHandler {
    /// Checks from time to time whether the socket is still of use. Timers are never cancelled, which would
    /// cost more the more there are: one whose socket is gone does nothing.
    func watch(after delay: TimeAmount) {
        _ = context?.eventLoop.assumeIsolated().scheduleTask(deadline: Self.together(after: delay)) {
            [link] in link.handler?.check()
        }
    }

    private func check() {
        guard !isGone else { return }
        let configuration = messenger.configuration
        guard wire.isReady, isProven else {
            let wanted = wire.isReady ? "proof of who it is" : "session"
            return fail(
                WireError("no \(wanted) after \(configuration.readyTimeout.nanoseconds / 1_000_000) ms"))
        }
        let rest = lastActivity + configuration.idleTimeout - .now()
        guard rest > .zero else {
            return fail(WireError("idle for \(configuration.idleTimeout.nanoseconds / 1_000_000_000) s"))
        }
        watch(after: min(rest, Self.watchPeriod))
    }

    private static let watchPeriod = TimeAmount.seconds(30)

    /// A moment a little later, which is the same for many connections: to wake a thread for each of thousands costs more
    /// than what is done then.
    private static func together(after delay: TimeAmount) -> NIODeadline {
        let step = UInt64(max(delay.nanoseconds / 16, 1))
        return .uptimeNanoseconds(((.now() + delay) as NIODeadline).uptimeNanoseconds / step * step + step)
    }
}
