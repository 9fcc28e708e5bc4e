import CephAuth
import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore
import NIOEmbedded

@testable import Messenger

/// A messenger with embedded sockets and a clock that the test advances.
///
/// Its addresses have no IP address, so each of its own attempts to connect fails at once without opening a socket.
/// The test supplies the sockets with ``OfflineLink``.
final class OfflineEndpoint {
    enum Event: Hashable {
        case ready
        case message(UInt64)
        case reset(ResetKind)
        case interrupted
    }

    /// Records the dispatcher's events and the log.
    final class Journal: Dispatcher {
        struct State {
            var events: [Event] = []
            var failures: [String] = []
            var lines: [String] = []
            var onMessage: (@Sendable (MessageEnvelope, Connection) -> Void)?
        }

        let state = NIOLockedValueBox(State())

        private func record(_ event: Event) { state.withLockedValue { $0.events.append(event) } }

        func messengerReady(_ connection: Connection) { record(.ready) }
        func reset(_ connection: Connection, _ kind: ResetKind) { record(.reset(kind)) }
        func interrupted(_ connection: Connection) { record(.interrupted) }

        func failed(_ connection: Connection, _ reason: String) {
            state.withLockedValue { $0.failures.append(reason) }
        }

        func received(_ message: MessageEnvelope, on connection: Connection, reservation: MessageReservation)
        {
            record(.message(message.tid))
            state.withLockedValue { $0.onMessage }?(message, connection)
        }
    }

    /// An auth server that records its calls, and can delay or refuse its replies.
    final class Authenticator: AuthServer {
        struct State {
            var requests = 0
            var closed: [UInt64] = []
            /// The number of coming requests to refuse.
            var refusals = 0
            var isDelaying = false
            var delayed: [@Sendable () -> Void] = []
        }

        let state = NIOLockedValueBox(State())
        private let server: any AuthServer

        init(_ keys: TestKeys) { server = keys.server }

        func authenticate(_ request: AuthServerRequest, reply: @escaping @Sendable (AuthServerReply) -> Void)
        {
            let isRefused = state.withLockedValue { state in
                state.requests += 1
                defer { state.refusals = max(state.refusals - 1, 0) }
                return state.refusals > 0
            }
            let answer: @Sendable () -> Void = { [server] in
                guard !isRefused else { return reply(.refused(errno: 13, reason: "unknown key")) }
                server.authenticate(request, reply: reply)
            }
            guard state.withLockedValue({ $0.isDelaying }) else { return answer() }
            state.withLockedValue { $0.delayed.append(answer) }
        }

        func sendDelayedReplies() {
            let delayed = state.withLockedValue { state in
                state.isDelaying = false
                defer { state.delayed = [] }
                return state.delayed
            }
            for answer in delayed { answer() }
        }

        func connectionClosed(_ id: UInt64) {
            state.withLockedValue { $0.closed.append(id) }
            server.connectionClosed(id)
        }

        func allowedMethods(for peer: EntityType) -> [AuthMethod] { server.allowedMethods(for: peer) }

        func allowedModes(for peer: EntityType, method: AuthMethod) -> [ConnectionMode] {
            server.allowedModes(for: peer, method: method)
        }
    }

    /// Counts a socket's writes, and holds them back while the peer does not read.
    final class Valve: ChannelOutboundHandler {
        typealias OutboundIn = ByteBuffer

        var isShut = false
        private(set) var writes = 0
        fileprivate var context: ChannelHandlerContext?

        func handlerAdded(context: ChannelHandlerContext) { self.context = context }
        func handlerRemoved(context: ChannelHandlerContext) { self.context = nil }

        func flush(context: ChannelHandlerContext) {
            writes += 1
            guard isShut else { return context.flush() }
            (context.channel as? EmbeddedChannel)?.isWritable = false
        }
    }

    struct Socket {
        let channel: EmbeddedChannel
        let handler: ConnectionHandler
        let valve: Valve

        var isOpen: Bool { channel.isActive }
        var connection: Connection { handler.connection }

        /// Lets the peer read everything that was held back.
        func drain() {
            valve.isShut = false
            valve.context?.flush()
            channel.isWritable = true
            channel.pipeline.fireChannelWritabilityChanged()
        }

        func takeOutput() throws -> ByteBuffer {
            var all = ByteBuffer()
            while let bytes = try channel.readOutbound(as: ByteBuffer.self) {
                all.writeImmutableBuffer(bytes)
            }
            return all
        }
    }

    let loop = EmbeddedEventLoop()
    let journal = Journal()
    let authenticator: Authenticator
    let messenger: Messenger
    let addresses: EntityAddressVector
    private var channels: [EmbeddedChannel] = []

    static func addresses(_ nonce: UInt32, isV1: Bool = false) -> EntityAddressVector {
        EntityAddressVector([EntityAddress(kind: isV1 ? .legacy : .msgr2, nonce: nonce)])
    }

    /// - Parameters:
    ///   - nonce: identifies the address. A lower nonce makes a lower address.
    ///   - destination: the event loop to which the sockets of authenticated peers move; nil if they stay.
    init(
        _ name: EntityName, nonce: UInt32, keys: TestKeys, isV1: Bool = false,
        destination: (any EventLoop)? = nil, _ change: (inout MessengerConfiguration) -> Void = { _ in }
    ) {
        authenticator = Authenticator(keys)
        var configuration = MessengerConfiguration(name: name, policies: .client, authClient: keys.client())
        if name.type == .mon {
            configuration = .monitor(
                rank: name.number, authServer: authenticator, authClient: keys.monitor("m\(nonce)"))
        }
        configuration.nonce = nonce
        // This timer follows the real clock, and must not expire when a test advances the loop's.
        configuration.readyTimeout = .hours(1000)
        configuration.log = { [journal] level, line in
            journal.state.withLockedValue { $0.lines.append("\(level) \(line)") }
        }
        change(&configuration)
        messenger = Messenger(
            group: destination ?? loop,
            unauthenticatedGroup: destination == nil ? nil : TestNetwork.unauthenticatedGroup,
            configuration: configuration, dispatcher: journal)
        addresses = Self.addresses(nonce, isV1: isV1)
        messenger.announce(addresses)
    }

    deinit {
        let accepting = messenger.registry.withLockedValue { Array($0.accepting) }
        for connection in messenger.connections + accepting { connection.markDown() }
        for channel in channels { _ = try? channel.finish() }
        try? loop.syncShutdownGracefully()
    }

    var events: [Event] { journal.state.withLockedValue { $0.events } }
    /// The reasons of the failed attempts to connect.
    var failures: [String] { journal.state.withLockedValue { $0.failures } }

    /// The log lines that contain `text`, each after its level.
    func lines(with text: String) -> [String] {
        journal.state.withLockedValue { $0.lines }.filter { $0.contains(text) }
    }

    func connect(to peer: OfflineEndpoint) -> Connection {
        messenger.connect(to: peer.addresses, type: peer.messenger.name.type)
    }

    /// Completes an attempt of an outgoing connection, by default the current one.
    func dial(_ connection: Connection, attempt: Int? = nil) throws -> Socket {
        try socket(
            for: connection, attempt: attempt ?? connection.state.withLockedValue { $0.attempt },
            role: .client(peer: connection.peerType), at: connection.peerAddresses.front)
    }

    func accept() throws -> Socket {
        let remote = EntityAddress(kind: addresses.legacy == nil ? .msgr2 : .legacy, nonce: 999)
        let state = ConnectionState(
            policy: messenger.policies.standard, phase: .handshaking,
            peer: EntityName(EntityType(rawValue: 0), EntityName.anyNumber),
            addresses: EntityAddressVector([remote]))
        let connection = Connection(
            id: messenger.registry.withLockedValue { $0.nextID() }, messenger: messenger, target: nil,
            announced: addresses, state: state)
        messenger.registry.withLockedValue { _ = $0.accepting.insert(connection) }
        return try socket(for: connection, attempt: 0, role: .server, at: remote)
    }

    private func socket(
        for connection: Connection, attempt: Int, role: WireConfiguration.Role, at remote: EntityAddress
    ) throws -> Socket {
        let valve = Valve()
        let channel = EmbeddedChannel(handler: valve, loop: loop)
        channels.append(channel)
        try channel.connect(to: NIOCore.SocketAddress(ipAddress: "127.0.0.1", port: 0)).wait()
        try messenger.add(
            to: channel, connection, attempt: attempt, role: role, at: remote, isV1: remote.kind == .legacy)
        let handler = try channel.pipeline.syncOperations.handler(type: ConnectionHandler.self)
        return Socket(channel: channel, handler: handler, valve: valve)
    }
}

/// A socket between two endpoints.
struct OfflineLink {
    let outgoing: OfflineEndpoint.Socket
    let incoming: OfflineEndpoint.Socket
    private let endpoints: [OfflineEndpoint]

    /// Opens the socket, without exchanging any bytes.
    init(from source: OfflineEndpoint, to target: OfflineEndpoint) throws {
        outgoing = try source.dial(source.connect(to: target))
        incoming = try target.accept()
        endpoints = [source, target]
    }

    /// Opens the socket and runs the handshake.
    @discardableResult
    static func open(from source: OfflineEndpoint, to target: OfflineEndpoint) throws -> OfflineLink {
        let link = try OfflineLink(from: source, to: target)
        try link.run()
        return link
    }

    /// Delivers the written bytes once in each direction, without running the loops' tasks.
    /// - Returns: whether there were any.
    @discardableResult
    func step() throws -> Bool {
        var hasDelivered = false
        for (sender, receiver) in [(incoming, outgoing), (outgoing, incoming)] {
            let bytes = try sender.takeOutput()
            guard bytes.readableBytes > 0, receiver.isOpen else { continue }
            try receiver.channel.writeInbound(bytes)
            hasDelivered = true
        }
        return hasDelivered
    }

    /// Runs both sides until neither has output. If one side has closed the socket, the other notices.
    func run() throws {
        repeat {
            for endpoint in endpoints { endpoint.loop.run() }
        } while try step()
        if outgoing.isOpen != incoming.isOpen { cut() }
    }

    func advance(by time: TimeAmount) throws {
        for endpoint in endpoints { endpoint.loop.advanceTime(by: time) }
        try run()
    }

    /// Breaks the socket. The bytes in transit are lost.
    func cut() {
        for endpoint in endpoints { endpoint.loop.run() }
        for socket in [outgoing, incoming] { socket.channel.close(promise: nil) }
        for endpoint in endpoints { endpoint.loop.run() }
    }
}
