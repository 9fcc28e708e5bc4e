import NIOCore

/// Tracks partly received messages. The announced length is untrusted, so no memory is reserved for it.
extension ConnectionHandler {
    struct Arrival {
        var size: Int
        var began: NIODeadline
        /// Whether reading is paused because other partial messages have used up the budget.
        var isHeldBack = false
    }

    /// Partial messages up to this size do not count against the budget.
    private static let smallPart = 64 << 10
    /// The timeout for receiving a message. It is extended in proportion to the bytes already received.
    private static let timeout = TimeAmount.seconds(60)
    private static let slowestRate = 256 << 10

    func announce(_ size: Int) throws(WireError) {
        guard isAuthenticated || size <= messenger.sockets.limits.unauthenticatedBytes else {
            throw WireError("a message of \(size) bytes is too large for an unauthenticated peer")
        }
        endArrival()
        arrival = Arrival(size: size, began: lastActivity)
    }

    /// Stops tracking the partial message, because it is complete or the socket has closed.
    func endArrival() {
        guard arrival != nil else { return }
        arrival = nil
        if isArrivalCounted { messenger.arrivals.release(id) }
        isArrivalCounted = false
    }

    /// Waits for the rest of a message after all received bytes have been processed.
    func awaitRest() {
        guard arrival != nil, isServer, !isDetached, !isPaused, let context else { return }
        watchArrival()
        let held = wire.heldBytes
        guard held > Self.smallPart else { return }
        isArrivalCounted = true
        let transport = Transport(self, on: context.channel)
        let mayContinue = messenger.arrivals.hold(id, held) {
            transport.channel.eventLoop.execute { transport.run { $0.resumeReading() } }
        }
        guard !mayContinue, arrival?.isHeldBack == false else { return }
        arrival?.isHeldBack = true
        context.channel.setOption(.autoRead, value: false).whenFailure { _ in }
    }

    private func resumeReading() {
        guard arrival?.isHeldBack == true, !isDetached else { return }
        arrival?.isHeldBack = false
        arrival?.began = .now()
        guard !isMoving else { return }
        context?.channel.setOption(.autoRead, value: true).whenFailure { _ in }
    }

    private func watchArrival() {
        guard !isArrivalWatched else { return }
        isArrivalWatched = true
        _ = context?.eventLoop.assumeIsolated().scheduleTask(in: Self.timeout) { [link] in
            link.handler?.checkArrival()
        }
    }

    private func checkArrival() {
        guard !isDetached else { return }
        isArrivalWatched = false
        guard let arrival, wire.heldBytes > 0 else { return }
        let allowed = Self.timeout + .seconds(Int64(wire.heldBytes / Self.slowestRate))
        guard arrival.isHeldBack || .now() - arrival.began < allowed else {
            return fail(
                WireError("timed out after receiving \(wire.heldBytes) of a message's \(arrival.size) bytes"))
        }
        watchArrival()
    }
}
