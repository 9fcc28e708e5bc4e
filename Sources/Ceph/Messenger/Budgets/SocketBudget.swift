import NIOConcurrencyHelpers
import NIOCore

/// Limits for peers that connect to this side.
public struct SocketLimits: Hashable, Sendable {
    /// The maximum number of unauthenticated peers. At the limit a new peer evicts the oldest; a legitimate peer
    /// authenticates within milliseconds.
    public var strangers: Int
    /// The number of additional unauthenticated peers that are never evicted, as long as they send no more than
    /// authentication requires.
    ///
    /// After a network failure thousands of legitimate peers reconnect at once, slowly. Without these slots they would
    /// evict each other before any had authenticated.
    public var newcomers = 0
    /// The number of bytes that an unauthenticated peer may send.
    public var strangerBytes: Int
    /// The maximum number of authenticated peers. Monitors are accepted above this limit.
    public var peers: Int

    /// The number of bytes after which an unauthenticated peer loses its protection from eviction.
    static let newcomerBytes = 8 << 10

    public init(strangers: Int = 512, strangerBytes: Int = 256 << 10, peers: Int = 100_000) {
        self.strangers = strangers
        self.strangerBytes = strangerBytes
        self.peers = peers
    }
}

/// Tracks accepted sockets by authentication state and enforces ``SocketLimits``.
final class SocketBudget: Sendable {
    private struct State {
        var newcomers: [UInt64: Transport] = [:]
        var strangers: [UInt64: Transport] = [:]
        /// Evictable unauthenticated connections, oldest first. May contain stale ids.
        var order = CircularBuffer<UInt64>()
        var peers: Set<UInt64> = []

        /// - Returns: the socket to evict, if the limit is exceeded.
        mutating func add(stranger: Transport, atMost limit: Int) -> Transport? {
            strangers[stranger.id] = stranger
            order.append(stranger.id)
            while let first = order.first, strangers[first] == nil { order.removeFirst() }
            guard strangers.count > limit, let first = order.popFirst() else { return nil }
            return strangers.removeValue(forKey: first)
        }
    }

    let limits: SocketLimits
    private let state = NIOLockedValueBox(State())

    init(_ limits: SocketLimits) { self.limits = limits }

    /// Registers a new, unauthenticated socket.
    /// - Returns: the socket to evict, if the limit is exceeded.
    func enter(_ transport: Transport) -> Transport? {
        state.withLockedValue { state in
            guard state.newcomers.count < limits.newcomers else {
                return state.add(stranger: transport, atMost: limits.strangers)
            }
            state.newcomers[transport.id] = transport
            return nil
        }
    }

    /// Makes a socket evictable because its peer has sent more than authentication requires.
    /// - Returns: the socket to evict, if the limit is exceeded.
    func hasSentMuch(_ id: UInt64) -> Transport? {
        state.withLockedValue { state in
            guard let transport = state.newcomers.removeValue(forKey: id) else { return nil }
            return state.add(stranger: transport, atMost: limits.strangers)
        }
    }

    /// Records that a socket's peer has authenticated.
    /// - Returns: whether the peer limit allows the connection.
    func prove(_ id: UInt64, isMonitor: Bool) -> Bool {
        state.withLockedValue { state in
            (state.newcomers[id], state.strangers[id]) = (nil, nil)
            guard isMonitor || state.peers.count < limits.peers else { return false }
            state.peers.insert(id)
            return true
        }
    }

    func leave(_ id: UInt64) {
        let gone = state.withLockedValue { state in
            state.peers.remove(id)
            return state.newcomers.removeValue(forKey: id) ?? state.strangers.removeValue(forKey: id)
        }
        // Release outside the lock: this may be the last reference to the socket.
        withExtendedLifetime(gone) {}
    }
}
