import CephAuth
import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore
import NIOEmbedded
import Testing

@testable import Messenger

/// A monitor's end of one socket, without threads, and with a clock that the test advances.
final class EmbeddedSocket {
    let messenger: Messenger
    let served = Recorder(keepsReservations: true)
    let connection: Connection
    private let loop = EmbeddedEventLoop()
    private let channel: EmbeddedChannel
    /// Only its connecting side is used.
    var pair: WirePair
    private var isPeerRunning = false

    init(peer: EntityType, isV1: Bool = false, _ change: (inout MessengerConfiguration) -> Void = { _ in })
        throws
    {
        let keys = TestKeys(modes: [.crc])
        var configuration = MessengerConfiguration.monitor(
            rank: 0, authServer: keys.server, authClient: keys.monitor("a"))
        change(&configuration)
        messenger = Messenger(group: loop, configuration: configuration, dispatcher: served)
        messenger.own.withLockedValue { $0 = TestAddress.both(3300) }
        pair = WirePair(
            isV1: isV1, keys: keys, clientType: peer, authClient: peer == .mon ? keys.monitor("b") : nil)
        pair.opening.connectSeq = 0
        let address = TestAddress.v2(40000)
        let state = ConnectionState(
            policy: .statelessServer(), phase: .handshaking, peer: EntityName(.client, -1),
            addresses: EntityAddressVector([address]))
        connection = Connection(id: 1000, messenger: messenger, target: nil, state: state)
        messenger.registry.withLockedValue { [connection] in _ = $0.accepting.insert(connection) }
        // Some timers have deadlines by the real clock.
        loop.advanceTime(to: .now())
        channel = EmbeddedChannel(loop: loop)
        try channel.connect(to: NIOCore.SocketAddress(ipAddress: "127.0.0.1", port: 40000)).wait()
        try messenger.add(to: channel, connection, attempt: 0, role: .server, at: address, isV1: isV1)
    }

    deinit {
        // A lossless connection would reconnect, and pending timers would outlive the loop.
        connection.markDown()
        _ = try? channel.finish()
        try? loop.syncShutdownGracefully()
    }

    var isOpen: Bool { channel.isActive }
    var tids: [UInt64] { served.state.withLockedValue { $0.tids } }

    func handler() throws -> ConnectionHandler {
        try channel.pipeline.syncOperations.handler(type: ConnectionHandler.self)
    }

    func startPeer() throws {
        isPeerRunning = true
        pair.client.start()
        try exchange()
    }

    func open() throws {
        try startPeer()
        try #require(connection.isReady)
    }

    func receive(_ bytes: ByteBuffer) throws {
        try channel.writeInbound(bytes)
        try exchange()
    }

    /// The bytes of a message from the peer.
    func message(_ seq: UInt64, size: Int = 10) throws -> ByteBuffer {
        let header = MessageHeader(seq: seq, tid: seq, type: MessageType(999))
        try pair.client.write(
            WireMessage(header: header, data: ByteBuffer(repeating: 1, count: size)), acknowledging: 0)
        return try #require(pair.client.takeOutput() as ByteBuffer?)
    }

    func advance(by time: TimeAmount) throws {
        loop.advanceTime(by: time)
        try exchange()
    }

    /// Runs both sides until neither has output.
    func exchange() throws {
        while isPeerRunning {
            loop.run()
            while let bytes = try channel.readOutbound(as: ByteBuffer.self) { try pair.giveClient(bytes) }
            guard isOpen, let bytes = pair.client.takeOutput() else { return }
            try channel.writeInbound(bytes)
        }
    }
}
