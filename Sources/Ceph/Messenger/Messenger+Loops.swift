import CephEncoding
import NIOCore

extension Messenger {
    /// The number of active connections up to which the dispatcher's own loop takes new sockets.
    static let mostBesideDispatcher: UInt64 = 16

    /// The event loop for a peer's socket.
    ///
    /// A message on another loop than the dispatcher's costs two wake-ups of threads, there and back. Every commit
    /// waits for the messages between monitors, so these stay with the dispatcher. So do the first few other peers, for
    /// which a second thread would only be slower. Further peers are read and encrypted elsewhere, while the dispatcher
    /// works.
    func loop(for peer: EntityType) -> any EventLoop {
        guard let own = dispatchersLoop else { return group.next() }
        if peer == .mon || counters(of: own).activeConnections.value < Self.mostBesideDispatcher {
            return own
        }
        let next = group.next()
        return next === own ? group.next() : next
    }
}
