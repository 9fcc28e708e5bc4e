import CephAuth
import CephEncoding
import NIOCore

/// Keeps the last batch written to a socket counted in the budgets, until the peer has read nearly all of it.
struct SocketLoad: Sendable {
    private let charges: [OutgoingBudget.Charge]
    private let slot: MapSendQueue.Slot?

    init(_ batch: OutgoingBatch, _ slot: MapSendQueue.Slot?) {
        (charges, self.slot) = (batch.messages.compactMap(\.item.charge), slot)
    }
}

/// The mutable part of a connection, under its lock.
struct ConnectionState: Sendable {
    enum Phase: Hashable, Sendable {
        /// There is a socket, and the handshake is under way.
        case handshaking
        /// A socket is being opened, or will be after a pause.
        case connecting
        case ready
        /// No socket, and nothing to send.
        case standby
        case closed
    }

    /// The work that a change of the state requires.
    enum Work: Sendable {
        case none
        case flush(Transport)
        case connect
    }

    var phase: Phase
    var policy: ConnectionPolicy
    /// Taken from the policy, until the accepting side has decided.
    var isLossy: Bool
    var peerName: EntityName
    var peerAddresses: EntityAddressVector
    var socketAddress = EntityAddress()
    var features = CephFeatures()
    var authentication: AuthResult?
    /// Whether the current or next socket speaks msgr v2. Two sides that connect at the same time compare
    /// addresses of the same protocol.
    var isV2: Bool
    var mode = ConnectionMode.unknown
    var compression: FrameCompression?
    var session = MessengerSession()

    var transport: Transport? { didSet { if transport?.id != oldValue?.id { inSocket = nil } } }
    var inSocket: SocketLoad?
    /// Counts attempts and changes of the socket, so that late events from an older socket can be ignored.
    var attempt = 0
    var isFlushing = false
    var wantsKeepalive = false
    var backoff: TimeAmount = .zero
    /// Whether the next attempt is delayed by the backoff, which the peer can cut short.
    var isBackingOff = false
    /// This side's global sequence number for the current attempt.
    var globalSeq: UInt64 = 0
    var lastKeepalive = NIODeadline.now()
    var lastKeepaliveAcknowledgement = UTime.zero

    init(policy: ConnectionPolicy, phase: Phase, peer: EntityName, addresses: EntityAddressVector) {
        self.phase = phase
        self.policy = policy
        isLossy = policy.isLossy
        peerName = peer
        peerAddresses = addresses
        isV2 = addresses.preferred.kind != .legacy
    }

    /// The work to do now that there is something to send.
    mutating func work() -> Work {
        switch phase {
        case .ready:
            guard !isFlushing, let transport else { return .none }
            isFlushing = true
            return .flush(transport)
        case .standby:
            guard !policy.isServer else { return .none }
            phase = .connecting
            if isV2 && session.serverCookie != 0 { session.connectSeq &+= 1 }
            return .connect
        default:
            return .none
        }
    }

    /// The consequence of losing the socket.
    enum Loss: Hashable, Sendable {
        case ended
        case standby
        case reconnect(after: TimeAmount)
    }

    /// - Parameter mustWait: the peer's own attempt wins, and should arrive before this side tries again.
    mutating func loseTransport(initialBackoff: TimeAmount, maximumBackoff: TimeAmount, mustWait: Bool)
        -> Loss
    {
        let wasReady = phase == .ready
        transport = nil
        isFlushing = false
        attempt += 1
        socketAddress = EntityAddress()
        session.interrupt()
        // A lossy connection that was never open is tried again like any other.
        if isLossy && (wasReady || policy.isServer) {
            phase = .closed
            return .ended
        }
        if (policy.standsBy && !session.hasMessages && !wantsKeepalive && !mustWait) || policy.isServer {
            phase = .standby
            return .standby
        }
        phase = .connecting
        if wasReady || (isV2 && session.serverCookie != 0) { session.connectSeq &+= 1 }
        if mustWait {
            backoff = maximumBackoff
        } else if wasReady {
            backoff = .zero
        } else {
            backoff =
                backoff == .zero ? initialBackoff : min(maximumBackoff, .nanoseconds(backoff.nanoseconds * 2))
        }
        // If each side defers to the other's attempt, they must not wait for each other forever.
        isBackingOff = backoff > .zero && !mustWait
        return .reconnect(after: backoff)
    }

    mutating func requestKeepalive() -> Work {
        guard phase != .closed else { return .none }
        wantsKeepalive = true
        return work()
    }

    /// Starts the next attempt now, because the peer is waiting for this side to connect.
    mutating func wake() -> Work {
        guard phase == .connecting, isBackingOff else { return requestKeepalive() }
        isBackingOff = false
        // This makes the timer of the planned attempt ineffective.
        attempt += 1
        return .connect
    }

    /// The state that ``SessionRules`` needs for its decision; nil if the connection is closed.
    var existing: SessionRules.Existing? {
        let known: SessionRules.Existing.Phase
        switch phase {
        case .closed: return nil
        case .ready: known = .ready
        case .standby: known = .standby
        case .connecting, .handshaking: known = .connecting
        }
        return SessionRules.Existing(
            phase: known, isV2: isV2, isLossy: isLossy, isServer: policy.isServer,
            clientCookie: session.clientCookie, serverCookie: session.serverCookie,
            connectSeq: session.connectSeq, peerGlobalSeq: session.peerGlobalSeq)
    }
}
