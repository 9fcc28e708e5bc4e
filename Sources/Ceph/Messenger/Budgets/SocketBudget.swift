import NIOConcurrencyHelpers
import NIOCore

/// Limits for incoming connections.
package struct SocketLimits: Hashable, Sendable {
    /// The maximum number of unauthenticated peers. At the limit a new peer evicts the oldest; a legitimate peer
    /// authenticates within milliseconds.
    package var unauthenticated: Int
    /// The number of additional unauthenticated peers that are never evicted, as long as they send no more than
    /// authentication requires.
    ///
    /// After a network failure thousands of legitimate peers reconnect at once, slowly. Without these slots they would
    /// evict each other before any had authenticated.
    package var protectedUnauthenticated = 0
    /// The number of bytes that an unauthenticated peer may send.
    package var unauthenticatedBytes: Int
    /// The maximum number of authenticated peers. Monitors are accepted above this limit.
    package var peers: Int

    /// The number of bytes after which an unauthenticated peer loses its protection from eviction.
    static let protectedBytes = 8 << 10

    package init(unauthenticated: Int = 512, unauthenticatedBytes: Int = 256 << 10, peers: Int = 100_000) {
        self.unauthenticated = unauthenticated
        self.unauthenticatedBytes = unauthenticatedBytes
        self.peers = peers
    }
}

/// Tracks accepted sockets by authentication state and enforces ``SocketLimits``.
final class SocketBudget: Sendable {
    private struct State {
        var protected: [UInt64: Transport] = [:]
        var evictable: [UInt64: Transport] = [:]
        /// Evictable unauthenticated connections, oldest first. May contain stale ids.
        var order = CircularBuffer<UInt64>()
        var peers: Set<UInt64> = []

        /// - Returns: the socket to evict, if the limit is exceeded.
        mutating func addEvictable(_ transport: Transport, atMost limit: Int) -> Transport? {
            evictable[transport.id] = transport
            order.append(transport.id)
            while let first = order.first, evictable[first] == nil { order.removeFirst() }
            guard evictable.count > limit, let first = order.popFirst() else { return nil }
            return evictable.removeValue(forKey: first)
        }
    }

    let limits: SocketLimits
    private let state = NIOLockedValueBox(State())

    init(_ limits: SocketLimits) { self.limits = limits }

    /// Registers a new, unauthenticated socket.
    /// - Returns: the socket to evict, if the limit is exceeded.
    func enter(_ transport: Transport) -> Transport? {
        state.withLockedValue { state in
            guard state.protected.count < limits.protectedUnauthenticated else {
                return state.addEvictable(transport, atMost: limits.unauthenticated)
            }
            state.protected[transport.id] = transport
            return nil
        }
    }

    /// Makes a socket evictable because its peer has sent more than authentication requires.
    /// - Returns: the socket to evict, if the limit is exceeded.
    func makeEvictable(_ id: UInt64) -> Transport? {
        state.withLockedValue { state in
            guard let transport = state.protected.removeValue(forKey: id) else { return nil }
            return state.addEvictable(transport, atMost: limits.unauthenticated)
        }
    }

    /// Records that a socket's peer has authenticated.
    /// - Returns: whether the peer limit allows the connection.
    func markAuthenticated(_ id: UInt64, isMonitor: Bool) -> Bool {
        state.withLockedValue { state in
            (state.protected[id], state.evictable[id]) = (nil, nil)
            guard isMonitor || state.peers.count < limits.peers else { return false }
            state.peers.insert(id)
            return true
        }
    }

    var isFull: Bool { state.withLockedValue { $0.peers.count >= limits.peers } }

    func leave(_ id: UInt64) {
        let gone = state.withLockedValue { state in
            state.peers.remove(id)
            return state.protected.removeValue(forKey: id) ?? state.evictable.removeValue(forKey: id)
        }
        // Release outside the lock: this may be the last reference to the socket.
        withExtendedLifetime(gone) {}
    }
}
