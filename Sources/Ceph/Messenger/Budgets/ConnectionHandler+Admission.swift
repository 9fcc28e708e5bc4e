import CephEncoding
import NIOCore

/// Admission control: a received message waits until the throttles have capacity, and its socket is not read meanwhile.
extension ConnectionHandler {
    struct Admission {
        var size: Int
        var throttles: [MessageThrottle]
        var taken = 0
    }

    func admit(_ size: Int) {
        // Unauthenticated peers have their own budget and must not use up the throttles.
        guard isAuthenticated else { return }
        if throttles == nil { throttles = wire.peerType.map(throttles(of:)) }
        guard let throttles, !throttles.isEmpty else { return }
        admission = Admission(size: size, throttles: throttles)
        continueAdmission()
    }

    /// The throttles for a peer's messages: per connection, per peer type, and the dispatch throttle.
    private func throttles(of type: EntityType) -> [MessageThrottle] {
        guard !messenger.configuration.unthrottled.contains(type) else { return [] }
        return [
            isServer ? connection.requests : nil, messenger.configuration.throttles[type],
            messenger.configuration.dispatchThrottle,
        ].compactMap { $0 }
    }

    /// Reserves throttle capacity for the next message, or pauses reading until capacity is released.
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
        // Resume asynchronously: the caller that releases the capacity may hold a lock.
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
        guard isPaused, !isDetached else { return }
        isPaused = false
        continueAdmission()
        guard !isPaused else { return }
        process()
        guard !isPaused, !isMoving, !isDetached else { return }
        context?.channel.setOption(.autoRead, value: true).whenFailure { _ in }
    }

    /// Returns the throttle capacity reserved for the message that was just read.
    func takeReservation() -> MessageReservation {
        defer { admission = nil }
        guard let admission else { return MessageReservation([], dispatch: nil, 0) }
        // The last throttle is the dispatch throttle.
        let isComplete = admission.taken == admission.throttles.count
        let taken = admission.throttles.prefix(isComplete ? admission.taken - 1 : admission.taken)
        return MessageReservation(
            taken, dispatch: isComplete ? admission.throttles.last : nil, admission.size)
    }
}
