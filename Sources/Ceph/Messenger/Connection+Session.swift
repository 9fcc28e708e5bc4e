import CephAuth
import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore

// The changes that a socket's handler makes to its connection's state. Each holds the connection's lock and
// names its socket. A socket that the peer's own attempt has replaced may still be in its handshake on another
// thread, and must neither read nor change the state of its successor. A decision that has become stale between two
// steps is made again.

/// Messages that are sent together.
struct OutgoingBatch {
    private static let maximumMessages = 32
    /// Bounds a batch, because a socket holds its data in memory until the peer reads it.
    private static let maximumBytes = 256 << 10

    private(set) var messages: [MessengerSession.Sent] = []
    private(set) var bytes = 0
    let hasKeepalive: Bool
    /// The last message received, which this batch acknowledges.
    let inSeq: UInt64
    let owesAcknowledgement: Bool
    /// The features that both sides support.
    let features: CephFeatures
    /// The size of the next message, if it must wait in the ``MapSendQueue``.
    var nextMapSize: Int?

    /// Whether there may be more messages.
    var isFull: Bool { messages.count >= Self.maximumMessages || bytes >= Self.maximumBytes }

    mutating func append(_ message: MessengerSession.Sent) {
        messages.append(message)
        bytes += message.item.size
    }
}

/// The next step after the accepting side's reply to a session request.
enum SessionReplyOutcome: Hashable {
    case agreed
    /// Retry the session request. With `isReset`, queued messages are lost.
    case again(isReset: Bool)
    case wait
}

extension Connection {
    /// Gives the connection a socket.
    /// - Returns: whether the connection still needs the socket.
    func attach(_ transport: Transport, attempt: Int, at address: EntityAddress, isV2: Bool) -> Bool {
        state.withLockedValue { state in
            guard state.attempt == attempt, state.transport == nil, state.phase != .closed else {
                return false
            }
            state.transport = transport
            state.phase = .handshaking
            state.socketAddress = address
            state.isV2 = isV2
            return true
        }
    }

    /// Updates the connection after its socket has moved to another event loop.
    /// - Returns: whether the connection still needs the socket.
    func follow(_ transport: Transport) -> Bool {
        step(over: transport.id) { state in
            state.transport = transport
            return true
        } ?? false
    }

    /// - Returns: nil if the connection has another socket or none.
    private func step<Result>(
        over transport: UInt64, _ body: (inout ConnectionState) -> Result
    ) -> Result? {
        state.withLockedValue { state in
            guard state.transport?.id == transport, state.phase != .closed else { return nil }
            return body(&state)
        }
    }

    func recordPeer(type: EntityType, policy: ConnectionPolicy, over transport: UInt64) {
        _ = step(over: transport) { state in
            state.peerName.type = type
            guard target == nil else { return }
            state.policy = policy
            state.isLossy = policy.isLossy
        }
    }

    /// The request for a session; nil if the socket was replaced or closed.
    func makeOpening(
        _ peerAddress: EntityAddress, _ messenger: Messenger, over transport: UInt64
    ) -> SessionOpening? {
        let addresses = messenger.ownAddresses
        return step(over: transport) { state in
            if state.isV2, !state.isLossy, state.session.clientCookie == 0 {
                state.session.clientCookie = UInt64.random(in: 1...UInt64.max)
            }
            let isResumed = state.isV2 && state.session.serverCookie != 0
            return SessionOpening(
                kind: isResumed ? .resumed(serverCookie: state.session.serverCookie) : .new,
                addresses: addresses, target: peerAddress, clientCookie: state.session.clientCookie,
                globalSeq: state.globalSeq, connectSeq: state.session.connectSeq, inSeq: state.session.inSeq,
                isLossy: state.isLossy)
        }
    }

    /// - Returns: nil if the socket was replaced or closed.
    func apply(_ answer: SessionReply, _ messenger: Messenger, over transport: UInt64) -> SessionReplyOutcome?
    {
        step(over: transport) { state in
            switch answer {
            case .accepted(let acceptance):
                state.session.serverCookie = acceptance.serverCookie
                state.session.peerGlobalSeq = acceptance.globalSeq
                if !state.isV2 { state.session.connectSeq = acceptance.connectSeq }
                state.isLossy = acceptance.isLossy
                if acceptance.number != EntityName.anyNumber { state.peerName.number = acceptance.number }
                return .agreed
            case .resumed:
                return .agreed
            case .reset(let isFull):
                if isFull {
                    state.session.reset()
                } else {
                    state.session.serverCookie = 0
                    state.session.connectSeq = 0
                    state.session.begin()
                }
                return .again(isReset: isFull)
            case .retry(let connectSeq):
                state.session.connectSeq = connectSeq &+ 1
                return .again(isReset: false)
            case .retryGlobal(let globalSeq):
                state.globalSeq = messenger.nextGlobalSeq(atLeast: globalSeq)
                return .again(isReset: false)
            case .wait:
                return .wait
            }
        }
    }

    /// - Returns: false if the socket was replaced or closed.
    func becameReady(_ wire: any WireProtocol, acknowledged: UInt64?, over transport: UInt64) -> Bool {
        step(over: transport) { state in
            state.phase = .ready
            state.features = wire.features
            state.authentication = wire.authentication
            state.mode = wire.mode
            state.compression = wire.frameCompression
            state.backoff = .zero
            state.lastKeepalive = .now()
            // The flush that follows also sends what was queued before.
            state.isFlushing = true
            if let acknowledged { state.session.resume(acknowledged: acknowledged) }
            return true
        } ?? false
    }

    /// Counts a message received on this socket.
    /// - Returns: whether to deliver it: it must be new, and the socket still this connection's.
    func receive(_ header: MessageHeader, over transport: UInt64) -> Bool {
        step(over: transport) { state in
            guard state.session.receive(header.seq) else { return false }
            if !state.isLossy { state.session.unacknowledged += 1 }
            // The peer's type was authenticated when the session began.
            if !state.isV2, header.source.type == state.peerName.type {
                state.peerName.number = header.source.number
            }
            return true
        } ?? false
    }

    /// Whether an authenticated identity matches this connection's peer. All monitors share one key.
    func hasPeer(_ type: EntityType, _ identity: AuthResult?) -> Bool {
        state.withLockedValue { state in
            guard state.peerName.type == type else { return false }
            guard type != .mon, state.policy.isServer, let known = state.authentication else { return true }
            return known.entityName == identity?.entityName
        }
    }

    /// The sender of a message. A peer may claim its own number, but not another entity type.
    func senderName(claimed: EntityName) -> EntityName {
        let known = peerName
        return claimed.type == known.type && claimed.number != EntityName.anyNumber ? claimed : known
    }

    func acknowledge(_ seq: UInt64, over transport: UInt64) {
        _ = step(over: transport) { if !$0.isLossy { $0.session.acknowledge(seq) } }
    }

    var owesAcknowledgement: Bool { state.withLockedValue { $0.session.unacknowledged > 0 } }

    /// The number to acknowledge, if an acknowledgement is due.
    func takeAcknowledgement(over transport: UInt64) -> UInt64? {
        step(over: transport) { state -> UInt64? in
            guard state.session.unacknowledged > 0 else { return nil }
            state.session.unacknowledged = 0
            return state.session.inSeq
        } ?? nil
    }

    /// Called when a message has carried the acknowledgement of all messages up to `seq`.
    func acknowledgementSent(_ seq: UInt64, over transport: UInt64) {
        _ = step(over: transport) { if $0.session.inSeq == seq { $0.session.unacknowledged = 0 } }
    }

    /// The next messages to send over this socket; nil if there are none.
    func takeBatch(over transport: UInt64, withLargeMaps: Bool = false) -> OutgoingBatch? {
        step(over: transport) { state -> OutgoingBatch? in
            state.isFlushing = false
            guard state.phase == .ready else { return nil }
            var batch = OutgoingBatch(
                hasKeepalive: state.wantsKeepalive, inSeq: state.session.inSeq,
                owesAcknowledgement: state.session.unacknowledged > 0, features: state.features)
            state.wantsKeepalive = false
            while !batch.isFull {
                if state.isLossy, !withLargeMaps, let item = state.session.queue.first,
                    item.size > MapSendQueue.largeMessage, item.message.isShared
                {
                    batch.nextMapSize = item.size
                    return batch
                }
                guard let next = state.session.next(isLossy: state.isLossy) else { break }
                batch.append(next)
            }
            return batch.messages.isEmpty && !batch.hasKeepalive ? nil : batch
        } ?? nil
    }

    /// Records that the socket is full and still buffers these messages.
    func socketHolds(_ load: SocketLoad, over transport: UInt64) {
        _ = step(over: transport) { $0.inSocket = load }
    }

    /// Records that the socket's buffer has drained.
    func socketIsFree(over transport: UInt64) { _ = step(over: transport) { $0.inSocket = nil } }
}
