import CephAuth
import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore

/// The session with one peer, independent of the socket that currently carries it.
///
/// A lossless connection is the same object for as long as the session lasts, through any number of
/// sockets. A lossy one ends with its socket.
package final class Connection: Sendable {
    /// An id that is never reused within this process.
    package let id: UInt64
    let messenger: Messenger
    /// The addresses that were connected to; nil if the peer connected to this side.
    let target: EntityAddressVector?
    /// The local addresses announced to an accepted peer; nil if this side connected.
    let announced: EntityAddressVector?
    let state: NIOLockedValueBox<ConnectionState>
    /// Held while a message is delivered, so that messages from an old socket come before those from a new
    /// one.
    let delivery = NIOLock()
    /// Limits the peer's unfinished requests.
    let requests: MessageThrottle

    init(
        id: UInt64, messenger: Messenger, target: EntityAddressVector?, announced: EntityAddressVector? = nil,
        state: ConnectionState
    ) {
        self.id = id
        self.announced = announced
        self.messenger = messenger
        self.target = target
        self.state = NIOLockedValueBox(state)
        requests = MessageThrottle(
            name: "requests", maximumBytes: messenger.configuration.maximumRequestBytes,
            maximumMessages: messenger.configuration.maximumRequests)
    }

    // MARK: the peer

    /// The peer's name; its number is -1 until the peer has sent it.
    package var peerName: EntityName { state.withLockedValue { $0.peerName } }
    package var peerType: EntityType { state.withLockedValue { $0.peerName.type } }
    /// The peer's addresses, as it has sent them or as they were connected to.
    package var peerAddresses: EntityAddressVector { state.withLockedValue { $0.peerAddresses } }
    /// The remote address of the socket; blank if there is no socket.
    package var socketAddress: EntityAddress { state.withLockedValue { $0.socketAddress } }
    /// The features that both sides support; empty until a session has been opened.
    package var features: CephFeatures { state.withLockedValue { $0.features } }
    /// The peer's authenticated identity. Nil before authentication, and for clients of msgr v1, which authenticate by
    /// messages.
    package var auth: AuthResult? { state.withLockedValue { $0.authentication } }
    package var isV2: Bool { state.withLockedValue { $0.isV2 } }
    package var mode: ConnectionMode { state.withLockedValue { $0.mode } }
    package var isLossy: Bool { state.withLockedValue { $0.isLossy } }
    /// The size of the messages that are queued for the peer.
    package var waitingBytes: Int { state.withLockedValue { $0.session.queue.bytes } }
    /// Whether messages can be sent now.
    package var isReady: Bool { state.withLockedValue { $0.phase == .ready } }
    package var isClosed: Bool { state.withLockedValue { $0.phase == .closed } }
    /// When the peer last sent a keepalive, and when it last answered one (by the time in this side's keepalive).
    package var lastKeepalive: NIODeadline { state.withLockedValue { $0.lastKeepalive } }
    package var lastKeepaliveAcknowledgement: UTime {
        state.withLockedValue { $0.lastKeepaliveAcknowledgement }
    }

    /// The former local addresses through which the peer connected; nil unless this side has moved since.
    package var reached: EntityAddressVector? {
        announced.flatMap { $0 == messenger.ownAddresses ? nil : $0 }
    }

    // MARK: sending and closing

    /// Sends a message, after those with the same or a higher priority. On a closed connection it is dropped.
    package func send(_ envelope: MessageEnvelope) {
        let (isLossy, features, count, bytes) = state.withLockedValue { state in
            let known = state.isLossy && state.phase == .ready ? state.features : nil
            return (state.isLossy, known, state.session.queue.count, state.session.queue.bytes)
        }
        guard !isLossy || count < messenger.configuration.maximumQueuedMessages else {
            messenger.log(
                0, "closing \(self): the peer is not reading; \(count) messages (\(bytes) bytes) are queued")
            return messenger.close(self, notifying: .lossy)
        }
        let message = QueuedMessage(envelope, madeFor: features)
        let size = message.size
        let item = OutgoingQueue.Item(
            message, size: size, isLossy ? messenger.outgoing.charge(size, isShared: message.isShared) : nil)
        act { state in
            guard state.phase != .closed else { return .none }
            state.session.queue.append(item, priority: envelope.priority)
            return state.work()
        }
    }

    /// Ends a session whose peer has left too many messages unacknowledged. The peer sees a new session next, as if this
    /// side had restarted. Nothing else bounds the queue of a lossless session.
    /// - Parameter mayLoseMessages: asked only if the backlog is too large.
    /// - Returns: whether the connection was closed.
    package func closeIfBackedUp(mayLoseMessages: () -> Bool) -> Bool {
        let limits = messenger.configuration
        let isBackedUp = state.withLockedValue { state in
            let most =
                state.phase == .ready ? limits.maximumQueuedMessages : limits.maximumMessagesWithoutSocket
            let backlog = state.session.backlog
            // One message, such as a chunk of a store, may exceed the limit by itself, and take long to send.
            let bytes = backlog.bytes - state.session.queue.largestSize
            return !state.isLossy && (backlog.count >= most || bytes >= limits.maximumQueuedBytes)
        }
        guard isBackedUp, mayLoseMessages() else { return false }
        messenger.log(0, "closing \(self): the peer does not acknowledge its messages")
        messenger.close(self, notifying: .lossy)
        return true
    }

    /// Writes the queued messages before it returns, if called on the socket's event loop. ``send(_:)`` alone writes them after
    /// the current task, together with later ones.
    package func flush() {
        state.withLockedValue { $0.transport }?.run { if !$0.isProcessing { $0.flush() } }
    }

    /// Sends a keepalive to the peer.
    package func sendKeepalive() { act { $0.requestKeepalive() } }

    /// Starts a connection attempt now, unless one is running, because the peer is waiting for this side to connect.
    func wake() { act { $0.wake() } }

    /// Closes the connection without notifying the dispatcher. The peer may connect again.
    package func markDown() { messenger.close(self, notifying: nil) }

    /// Marks the peer as authenticated by `MAuth` messages, as msgr v1 clients are. Until then the limits and the
    /// timeout for unauthenticated peers apply.
    package func markAuthenticated() {
        state.withLockedValue { $0.transport }?.run {
            $0.markAuthenticated()
            $0.process()
        }
    }

    /// Changes the state, then does the work that results.
    private func act(_ change: (inout ConnectionState) -> ConnectionState.Work) {
        switch state.withLockedValue(change) {
        case .none: break
        case .flush(let transport): transport.flush()
        case .connect: messenger.connect(self)
        }
    }
}

extension Connection: Hashable {
    package static func == (left: Connection, right: Connection) -> Bool { left === right }
    package func hash(into hasher: inout Hasher) { hasher.combine(id) }
}

extension Connection: CustomStringConvertible {
    /// `mon.1 [v2:…,v1:…] (connection 7)`
    package var description: String {
        let (name, addresses) = state.withLockedValue { ($0.peerName, $0.peerAddresses) }
        return "\(name) \(addresses) (connection \(id))"
    }
}
