import NIOCore

/// Limits on unauthenticated peers: they may send few bytes and must authenticate quickly.
extension ConnectionHandler {
    /// - Returns: whether the received bytes may be processed.
    func hear(_ count: Int) -> Bool {
        guard !isProven else { return true }
        strangerBytes += count
        let limit = messenger.sockets.limits.strangerBytes
        if strangerBytes > SocketLimits.newcomerBytes { turnAway(messenger.sockets.hasSentMuch(id)) }
        guard strangerBytes > limit else { return !isGone }
        fail(WireError("more than \(limit) bytes from an unauthenticated peer"))
        return false
    }

    func enterAsStranger(_ transport: Transport) {
        guard isServer else { return }
        turnAway(messenger.sockets.enter(transport))
    }

    private func turnAway(_ stranger: Transport?) {
        stranger?.run {
            $0.fail(.end("too many unauthenticated connections; closing the oldest"))
        }
    }

    /// Marks the peer as authenticated, or closes the socket if the peer limit is reached.
    func prove() {
        guard !isProven, !isGone else { return }
        guard messenger.sockets.prove(id, isMonitor: wire.peerType == .mon) else {
            return fail(WireError("there are \(messenger.sockets.limits.peers) connections already"))
        }
        isProven = true
        mustMove = messenger.strangersGroup != nil
    }
}
