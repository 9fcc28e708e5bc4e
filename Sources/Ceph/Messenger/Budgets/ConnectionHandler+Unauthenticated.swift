import CephEncoding
import NIOCore

/// Limits on unauthenticated peers: they may send few bytes and must authenticate quickly.
extension ConnectionHandler {
    /// Counts received bytes against the limit for unauthenticated peers.
    /// - Returns: whether the received bytes may be processed.
    func countUnauthenticated(_ count: Int) -> Bool {
        guard !isAuthenticated else { return true }
        unauthenticatedBytes += count
        let limit = messenger.sockets.limits.unauthenticatedBytes
        if unauthenticatedBytes > SocketLimits.protectedBytes { evict(messenger.sockets.makeEvictable(id)) }
        guard unauthenticatedBytes > limit else { return !isDetached }
        fail(WireError("received more than \(limit) bytes from an unauthenticated peer"))
        return false
    }

    func registerUnauthenticated(_ transport: Transport) {
        guard isServer else { return }
        evict(messenger.sockets.enter(transport))
    }

    private func evict(_ transport: Transport?) {
        transport?.run {
            $0.fail(.end("too many unauthenticated connections; closing the oldest"))
        }
    }

    var limitError: WireError {
        WireError("the limit of \(messenger.sockets.limits.peers) connections is reached")
    }

    /// Marks the peer as authenticated, or closes the socket if the peer limit is reached.
    func markAuthenticated() {
        guard !isAuthenticated, !isDetached else { return }
        guard messenger.sockets.markAuthenticated(id, isMonitor: wire.peerType == .mon) else {
            return fail(limitError)
        }
        isAuthenticated = true
        mustMove = messenger.unauthenticatedGroup != nil
    }
}
