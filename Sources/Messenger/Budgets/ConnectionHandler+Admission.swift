import CephEncoding
import NIOCore

/// A message that has come waits until the throttles have room for it; meanwhile its socket is not read.
extension ConnectionHandler {
    struct Admission {
        var size: Int
        var throttles: [MessageThrottle]
        var taken = 0
    }

    func admit(_ size: Int) {
        // Strangers have a budget of their own, and must not use up that of others.
        guard isProven else { return }
        if throttles == nil { throttles = wire.peerType.map(throttles(of:)) }
        guard let throttles, !throttles.isEmpty else { return }
        admission = Admission(size: size, throttles: throttles)
        continueAdmission()
    }

    /// The peer's own, that of its kind, and that of all messages.
    private func throttles(of type: EntityType) -> [MessageThrottle] {
        guard !messenger.configuration.unthrottled.contains(type) else { return [] }
        return [
            isServer ? connection.requests : nil, messenger.configuration.throttles[type],
            messenger.configuration.dispatchThrottle,
        ].compactMap { $0 }
    }

    /// Takes room for the next message, or stops reading until there may be some.
    private func continueAdmission() {
        guard var admission, let context else { return }
        while admission.taken < admission.throttles.count {
            let throttle = admission.throttles[admission.taken]
            guard throttle.take(admission.size) || takeLater(throttle, admission.size, context) else {
                self.admission = admission
                return pause(throttle)
            }
            admission.taken += 1
        }
        self.admission = admission
    }

    private func takeLater(
        _ throttle: MessageThrottle, _ size: Int, _ context: ChannelHandlerContext
    ) -> Bool {
        let transport = Transport(self, on: context.channel)
        // Not at once: the caller that frees the room may hold a lock or be in the middle of anything.
        return throttle.take(size) {
            transport.channel.eventLoop.execute { transport.run { $0.resume() } }
        }
    }

    private func pause(_ throttle: MessageThrottle) {
        guard !isPaused else { return }
        isPaused = true
        messenger.log(1, "\(connection) waits for throttle \(throttle.name)")
        context?.channel.setOption(.autoRead, value: false).whenFailure { _ in }
    }

    private func resume() {
        guard isPaused, !isGone else { return }
        isPaused = false
        continueAdmission()
        guard !isPaused else { return }
        process()
        guard !isPaused, !isMoving, !isGone else { return }
        context?.channel.setOption(.autoRead, value: true).whenFailure { _ in }
    }

    /// The room in the throttles that the message just read occupies.
    func takeReservation() -> MessageReservation {
        defer { admission = nil }
        guard let admission else { return MessageReservation([], dispatch: nil, 0) }
        // The last one is that of all messages.
        let isComplete = admission.taken == admission.throttles.count
        let taken = admission.throttles.prefix(isComplete ? admission.taken - 1 : admission.taken)
        return MessageReservation(
            taken, dispatch: isComplete ? admission.throttles.last : nil, admission.size)
    }
}
