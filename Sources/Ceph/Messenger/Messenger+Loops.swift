import CephCommon
import CephEncoding
import NIOCore

extension Messenger {
    /// The number of active connections up to which the dispatcher's own loop takes new sockets.
    static let dispatcherLoopLimit: UInt64 = 16

    /// The event loop for a peer's socket.
    /// A message received on another loop than the dispatcher's costs two thread wake-ups. Every commit waits for
    /// messages between monitors, so their sockets use the dispatcher's loop. So do the first few other peers, for
    /// which a second thread would only add latency. Further peers use the other loops, which read and encrypt in
    /// parallel with the dispatcher.
    func loop(for peer: EntityType) -> any EventLoop {
        guard let own = dispatcherLoop else { return group.next() }
        let isFull = counters(of: own).activeConnections.value >= Self.dispatcherLoopLimit
        if peer == .mon || !isFull { return own }
        let next = group.next()
        return next === own ? group.next() : next
    }
}
