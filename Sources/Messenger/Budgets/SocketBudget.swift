import NIOConcurrencyHelpers
import NIOCore

/// Limits for peers that connect to this side.
public struct SocketLimits: Hashable, Sendable {
    /// Peers that have not proven who they are. When there are so many, the next one takes the place of the one that
    /// came first: an honest peer needs some milliseconds, and is gone from here by then.
    public var strangers: Int
    /// So many more of them have a place that nobody takes, for as long as they send no more than a login needs.
    ///
    /// After a network failure thousands of honest peers come at once, and are slow. Without these places they would push each
    /// other out before any is done, and come again.
    public var newcomers = 0
    /// The number of bytes that each of those may send.
    public var strangerBytes: Int
    /// Peers that have proven who they are. Monitors are let in beyond that.
    public var peers: Int

    /// The number of bytes after which a newcomer is a stranger like any other.
    static let newcomerBytes = 8 << 10

    public init(strangers: Int = 512, strangerBytes: Int = 256 << 10, peers: Int = 100_000) {
        self.strangers = strangers
        self.strangerBytes = strangerBytes
        self.peers = peers
    }
}

/// The sockets that peers have opened, by whether these have proven who they are.
final class SocketBudget: Sendable {
    private struct State {
        var newcomers: [UInt64: Transport] = [:]
        var strangers: [UInt64: Transport] = [:]
        /// All that came as strangers, the first first; some are none any more, or gone.
        var order = CircularBuffer<UInt64>()
        var peers: Set<UInt64> = []

        /// - Returns: the one that has to go for it.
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

    /// A stranger comes.
    /// - Returns: the one that has to go for it.
    func enter(_ transport: Transport) -> Transport? {
        state.withLockedValue { state in
            guard state.newcomers.count < limits.newcomers else {
                return state.add(stranger: transport, atMost: limits.strangers)
            }
            state.newcomers[transport.id] = transport
            return nil
        }
    }

    /// A stranger has sent more than a login needs.
    /// - Returns: the one that has to go for it.
    func hasSentMuch(_ id: UInt64) -> Transport? {
        state.withLockedValue { state in
            guard let transport = state.newcomers.removeValue(forKey: id) else { return nil }
            return state.add(stranger: transport, atMost: limits.strangers)
        }
    }

    /// A stranger has proven who it is.
    /// - Returns: whether there is room for it.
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
        // Not under the lock: it may be the last that refers to the socket.
        withExtendedLifetime(gone) {}
    }
}
