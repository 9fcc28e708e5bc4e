import CephAuth
import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore
import NIOEmbedded
import Testing

@testable import Messenger

/// A monitor with several embedded sockets, which share its budgets and a clock that the test advances.
final class BudgetedMonitor {
    /// Stands for the kernel's send buffer. While the peer is stalled, the first write fills the socket.
    fileprivate final class SendBuffer: ChannelOutboundHandler {
        typealias OutboundIn = ByteBuffer
        var isStalled = false

        func flush(context: ChannelHandlerContext) {
            guard isStalled else { return context.flush() }
            (context.channel as? EmbeddedChannel)?.isWritable = false
        }
    }

    /// One socket of the monitor, and the peer at its other end.
    final class Peer {
        let connection: Connection
        let handler: ConnectionHandler
        var pair: WirePair
        fileprivate let channel: EmbeddedChannel
        private let buffer = SendBuffer()

        fileprivate init(_ connection: Connection, _ channel: EmbeddedChannel, _ pair: WirePair) throws {
            self.connection = connection
            self.channel = channel
            self.pair = pair
            handler = try channel.pipeline.syncOperations.handler(type: ConnectionHandler.self)
            try channel.pipeline.syncOperations.addHandler(buffer, position: .first)
        }

        var isOpen: Bool { channel.isActive }

        /// Whether the monitor reads from the socket.
        var isRead: Bool {
            channel.options.first { $0.option is ChannelOptions.Types.AutoReadOption }?.value as? Bool ?? true
        }

        /// The transaction ids of the messages that the peer has read.
        var tids: [UInt64] { pair.messagesToClient.map(\.header.tid) }

        /// Encodes a message from the peer, without sending it.
        func message(_ seq: UInt64, size: Int = 10) throws -> ByteBuffer {
            let message = WireMessage(
                header: MessageHeader(seq: seq, tid: seq, type: MessageType(999)),
                data: ByteBuffer(repeating: 1, count: size))
            if handler.isServer {
                try pair.client.write(message, acknowledging: 0)
            } else {
                try pair.server.write(message, acknowledging: 0)
            }
            return try #require(takeOutput() as ByteBuffer?)
        }

        /// Delivers the parts to the monitor in one read.
        func send(_ parts: ByteBuffer...) throws {
            try channel.writeInbound(parts.reduce(into: ByteBuffer()) { $0.writeImmutableBuffer($1) })
            try exchange()
        }

        /// Stops reading from the socket.
        func stall() { buffer.isStalled = true }

        /// Reads the buffered bytes, so that the monitor can write again.
        func read(staysStalled: Bool = true) throws {
            buffer.isStalled = false
            channel.flush()
            buffer.isStalled = staysStalled
            channel.isWritable = true
            channel.pipeline.fireChannelWritabilityChanged()
            try exchange()
        }

        /// Runs both sides until neither has output.
        func exchange() throws {
            while true {
                channel.embeddedEventLoop.run()
                while let bytes = try channel.readOutbound(as: ByteBuffer.self) {
                    if handler.isServer { try pair.giveClient(bytes) } else { try pair.giveServer(bytes) }
                }
                guard isOpen, let bytes = takeOutput() else { return }
                try channel.writeInbound(bytes)
            }
        }

        private func takeOutput() -> ByteBuffer? {
            handler.isServer ? pair.client.takeOutput() : pair.server.takeOutput()
        }
    }

    let messenger: Messenger
    let served: Recorder
    private let keys = TestKeys(modes: [.crc])
    private let loop = EmbeddedEventLoop()
    private let lines = NIOLockedValueBox<[String]>([])
    private var peers: [Peer] = []

    /// - Parameter believes: whether clients of msgr v1 count as authenticated once their session is open.
    init(believes: Bool = true, _ change: (inout MessengerConfiguration) -> Void = { _ in }) {
        var configuration = MessengerConfiguration.monitor(
            rank: 0, authServer: keys.server, authClient: keys.monitor("a"))
        // The handshake and idle checks follow the real clock, and must not become due.
        configuration.readyTimeout = .hours(1000)
        configuration.log = { [lines] _, line in lines.withLockedValue { $0.append(line) } }
        change(&configuration)
        served = Recorder(keepsReservations: true, believes: believes)
        messenger = Messenger(group: loop, configuration: configuration, dispatcher: served)
        messenger.own.withLockedValue { $0 = TestAddress.both(3300) }
        loop.advanceTime(to: .now())
    }

    deinit {
        messenger.mapSends.removeAll()
        for peer in peers {
            peer.connection.markDown()
            _ = try? peer.channel.finish()
        }
        releaseMessages()
        loop.advanceTime(by: .seconds(1))
        try? loop.syncShutdownGracefully()
    }

    /// The transaction ids of the messages that the monitor has dispatched.
    var tids: [UInt64] { served.state.withLockedValue { $0.tids } }
    var log: [String] { lines.withLockedValue { $0 } }

    /// Adds an accepted socket whose peer has sent nothing yet.
    func accept(_ type: EntityType = .client, isV1: Bool = false) throws -> Peer {
        try add(type, role: .server, at: TestAddress.v2(40000), isV1: isV1)
    }

    /// Adds an accepted socket with an open session.
    func open(_ type: EntityType = .client, isV1: Bool = false) throws -> Peer {
        let peer = try accept(type, isV1: isV1)
        peer.pair.client.start()
        try peer.exchange()
        try #require(peer.connection.isReady)
        return peer
    }

    /// Adds a socket with an open session, on which the monitor is the connecting side.
    func openOutgoing() throws -> Peer {
        let peer = try add(.mon, role: .client(peer: .mon), at: TestAddress.v2(3300), isV1: false)
        peer.pair.server.start()
        try peer.exchange()
        try #require(peer.connection.isReady)
        return peer
    }

    /// Finishes the dispatched messages, which releases their throttle capacity.
    func releaseMessages() {
        served.state.withLockedValue { $0.reservations = [] }
        loop.run()
    }

    func advance(by time: TimeAmount) throws {
        loop.advanceTime(by: time)
        for peer in peers { try peer.exchange() }
    }

    private func add(
        _ type: EntityType, role: WireConfiguration.Role, at address: EntityAddress, isV1: Bool
    ) throws -> Peer {
        let state = ConnectionState(
            policy: .statelessServer(), phase: .handshaking, peer: EntityName(.client, -1),
            addresses: EntityAddressVector([address]))
        let connection = Connection(
            id: 1000 + UInt64(peers.count), messenger: messenger,
            target: role == .server ? nil : state.peerAddresses, state: state)
        messenger.registry.withLockedValue { _ = $0.accepting.insert(connection) }
        let channel = EmbeddedChannel(loop: loop)
        try channel.connect(to: NIOCore.SocketAddress(ipAddress: "127.0.0.1", port: 40000)).wait()
        try messenger.add(to: channel, connection, attempt: 0, role: role, at: address, isV1: isV1)
        let pair = WirePair(
            isV1: isV1, keys: keys, clientType: type, authClient: type == .mon ? keys.monitor("b") : nil)
        let peer = try Peer(connection, channel, pair)
        peers.append(peer)
        return peer
    }
}
