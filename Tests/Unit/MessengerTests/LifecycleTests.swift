import CephAuth
import CephCommon
import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore
import TestSupport
import Testing

@testable import Messenger

/// How a messenger sets up, limits and ends its connections.
@Suite(.ownThreads) struct LifecycleTests {
    private let network = TestNetwork(modes: [.crc])
    private let served = Recorder(echoes: true)

    private func channel(of connection: Connection) throws -> any Channel {
        try #require(connection.state.withLockedValue { $0.transport }?.channel)
    }

    private func waitForFailedAttempts(of connection: Connection) async throws {
        try await eventually("two attempts have failed") {
            connection.state.withLockedValue { $0.attempt } >= 2
        }
    }

    @Test func `an idle connection is closed`() async throws {
        let monitor = try await network.monitor(0, served) {
            $0.readyTimeout = .milliseconds(500)
            $0.idleTimeout = .seconds(1)
        }
        let client = network.client(Recorder())
        let began = NIODeadline.now()
        _ = client.connect(to: monitor.ownAddresses, type: .mon)
        try await served.wait { $0.resets == [.lossy] }
        #expect(NIODeadline.now() - began >= .seconds(1))
        for messenger in [client, monitor] { await messenger.shutdown() }
    }

    @Test(arguments: [false, true])
    func `at the limit of peers a monitor is admitted, and a client when another has left`(isV1: Bool)
        async throws
    {
        let monitor = try await network.monitor(0, served) { $0.sockets.peers = 1 }
        let addresses = TestAddress.only(isV1, of: monitor.ownAddresses)
        let heard = Recorder()
        let client = network.client(heard)
        let first = client.connect(to: addresses, type: .mon)
        first.send(ping(1))
        try await heard.wait { $0.tids == [1] }
        let second = client.connect(to: addresses, type: .mon)
        second.send(ping(2))
        try await waitForFailedAttempts(of: second)

        let peer = try await network.monitor(1, Recorder())
        peer.connect(to: addresses, type: .mon).send(ping(3))
        try await served.wait { $0.tids == [1, 3] }
        await peer.shutdown()
        first.markDown()
        try await heard.wait { $0.tids == [1, 2] }
        for messenger in [client, monitor] { await messenger.shutdown() }
    }

    @Test func `clients that were turned away are admitted again, and monitors stay`() async throws {
        let monitor = try await network.monitor(0, served)
        let peer = try await network.monitor(1, Recorder())
        let heard = Recorder()
        let client = network.client(heard)
        for messenger in [peer, client] { _ = messenger.connect(to: monitor.ownAddresses, type: .mon) }
        try await served.wait { $0.ready == 2 }
        try await heard.wait { $0.ready == 1 }

        monitor.disconnectAndRefuseClients()
        #expect(monitor.connections.map(\.peerType) == [.mon])
        try await heard.wait { $0.resets == [.lossy] }
        let again = client.connect(to: monitor.ownAddresses, type: .mon)
        again.send(ping(1))
        try await waitForFailedAttempts(of: again)
        monitor.admitClients()
        try await heard.wait { $0.tids == [1] }

        monitor.refuseNewPeers()
        try await waitForFailedAttempts(of: client.connect(to: monitor.ownAddresses, type: .mon))
        for messenger in [client, peer, monitor] { await messenger.shutdown() }
    }

    @Test func `an unreachable monitor is given up once it has left the monmap`() async throws {
        let monitor = try await network.monitor(0, served)
        let peer = try await network.monitor(1, Recorder())
        let gone = try await network.monitor(2, Recorder())
        let running = monitor.connect(to: peer.ownAddresses, type: .mon)
        try await served.wait { $0.ready == 1 }
        await gone.shutdown()
        let stopped = monitor.connect(to: gone.ownAddresses, type: .mon)
        monitor.giveUpMonitors(except: [gone.ownAddresses])
        #expect(!stopped.isClosed)
        monitor.giveUpMonitors(except: [])
        #expect(stopped.isClosed)
        #expect(!running.isClosed)
        try await served.wait { $0.resets.contains(.lossy) }
        for messenger in [peer, monitor] { await messenger.shutdown() }
    }

    @Test func `a second connection of a registered client replaces the first`() async throws {
        var policy = ConnectionPolicy.statelessServer()
        policy.registersLossyClients = true
        let monitor = try await network.monitor(0, served) { $0.policies = PolicySet(standard: policy) }
        let heard = Recorder()
        let client = network.client(heard)
        for tid: UInt64 in 1...2 {
            client.connect(to: monitor.ownAddresses, type: .mon).send(ping(tid))
            try await heard.wait { $0.tids.last == tid }
        }
        #expect(served.state.withLockedValue { $0.resets } == [.lossy])
        #expect(served.state.withLockedValue { $0.connections }.map(\.isClosed) == [true, false])
        try await heard.wait { $0.resets == [.lossy] }
        for messenger in [client, monitor] { await messenger.shutdown() }
    }

    @Test func `monitors learn a new rank from new connections, after the queued messages`() async throws {
        let monitor = try await network.monitor(0, served)
        let heard = Recorder()
        let peer = try await network.monitor(1, heard)
        let connection = monitor.connect(to: peer.ownAddresses, type: .mon)
        try await served.wait { $0.ready == 1 }
        let loop = try #require(connection.state.withLockedValue { $0.transport }).channel.eventLoop
        let commit = ping(7)
        loop.execute {
            connection.send(commit)
            monitor.rename(to: 4)
        }
        try await heard.wait { $0.tids == [7] }
        try await served.wait { $0.resets == [.lossy] }
        monitor.connect(to: peer.ownAddresses, type: .mon).send(ping(8))
        try await heard.wait { $0.sources.contains(EntityName(.mon, 4)) }
        for messenger in [peer, monitor] { await messenger.shutdown() }
    }

    @Test func `a client keeps its connection when the rank changes`() async throws {
        let monitor = try await network.monitor(0, served)
        let heard = Recorder()
        let client = network.client(heard)
        _ = client.connect(to: monitor.ownAddresses, type: .mon)
        try await served.wait { $0.ready == 1 }
        let connection = try #require(served.state.withLockedValue { $0.connections.first })
        monitor.rename(to: 4)
        try #require(!connection.isClosed)
        connection.send(ping(7))
        try await heard.wait { $0.tids == [7] }
        for messenger in [client, monitor] { await messenger.shutdown() }
    }

    @Test func `a socket gets the configured source address, buffer and priority`() async throws {
        let monitor = try await network.monitor(0, served)
        let own = try #require(EntityAddressVector("v2:127.0.0.2:0"))
        let heard = Recorder()
        let peer = try await network.monitor(1, heard, at: own) {
            $0.socketOptions.bindsBeforeConnect = true
            $0.socketOptions.receiveBuffer = 20_000
            $0.socketOptions.prioritizesMonitors = true
        }
        let connection = peer.connect(to: monitor.ownAddresses, type: .mon)
        try await heard.wait { $0.ready == 1 }
        let channel = try channel(of: connection)
        #expect(channel.localAddress?.ipAddress == "127.0.0.2")
        // Linux doubles the size, for its own bookkeeping.
        #expect(try await channel.getOption(.socketOption(.so_rcvbuf)).get() == 40_000)
        let priority = ChannelOptions.Types.SocketOption(level: .socket, name: .init(rawValue: 12))
        #expect(try await channel.getOption(priority).get() == 6)
        for messenger in [peer, monitor] { await messenger.shutdown() }
    }

    @Test func `a large message that had to wait for an older one is read when that one has ended`()
        async throws
    {
        let monitor = try await network.monitor(0, served) { $0.maximumArrivingBytes = 100_000 }
        let legacy = TestAddress.only(true, of: monitor.ownAddresses)
        let heard = Recorder()
        let client = network.client(heard)
        let stalled = client.connect(to: legacy, type: .mon)
        stalled.send(ping(1))
        try await heard.wait { $0.tids == [1] }
        var header = V1MessageHeader(WireMessage(header: MessageHeader(seq: 2, type: MessageType(999))))
        header.dataLength = 1 << 20
        var part = ByteBuffer(integer: V1Tag.message.rawValue)
        header.write(to: &part)
        part.writeRepeatingByte(0, count: 150_000)
        try await channel(of: stalled).writeAndFlush(part)
        try await eventually("the part has arrived") { monitor.arrivals.heldBytes == 150_000 }

        client.connect(to: legacy, type: .mon).send(ping(3, size: 4 << 20))
        try await eventually("the second message waits") { monitor.arrivals.heldBytes > 150_000 }
        stalled.markDown()
        try await heard.wait { $0.tids == [1, 3] }
        #expect(monitor.arrivals.heldBytes == 0)
        for messenger in [client, monitor] { await messenger.shutdown() }
    }

    @Test(arguments: [false, true]) func `the dump describes the peer and its socket`(isV1: Bool) async throws
    {
        let monitor = try await network.monitor(0, served)
        let client = network.client(Recorder())
        client.connect(to: TestAddress.only(isV1, of: monitor.ownAddresses), type: .mon).send(ping(1))
        try await served.wait { $0.tids == [1] }
        var formatter = CephFormatter(.json)
        // An authenticated socket moves to another thread, and has no TCP figures on the way.
        try await eventually("the socket has arrived") {
            formatter = CephFormatter(.json)
            formatter.object("messenger") { monitor.dump(to: &$0, parts: ["anon_conns"], withTCP: true) }
            return formatter.text.contains("tcpi_state")
        }
        let fields = [
            #"{"nonce":0"#, #""my_name":{"#, #""my_addrs":{"#, #""connections_count":0"#,
            #""state":"STATE_CONNECTION_ESTABLISHED","messenger_nonce":0"#,
            #""connected":true,"loopback":false"#,
            #""tcpi_state":"established""#, #""tcpi_rtt_us":"#, #""tcpi_options":["#, #""conn_id":"#,
            #""type":"client","id":"#, #""global_id":"#, #""addr":{"#, #""socket_addr":{"#,
            #""state":"READY","con_mode":"crc","connect_seq":"#, #""peer_global_seq":"#,
        ]
        #expect(fields.filter { !formatter.text.contains($0) } == [])
        #expect(formatter.text.contains(#""rev1":true"#) == !isV1)
        #expect(!formatter.text.contains("listen_sockets"))
        for messenger in [client, monitor] { await messenger.shutdown() }
    }

    @Test(arguments: [false, true])
    func `a monitor acknowledges messages that it does not answer, and both sides count them`(isV1: Bool)
        async throws
    {
        let heard = Recorder()
        let monitor = try await network.monitor(0, heard)
        let peer = try await network.monitor(1, Recorder())
        let connection = peer.connect(to: TestAddress.only(isV1, of: monitor.ownAddresses), type: .mon)
        for tid: UInt64 in 1...2 {
            connection.send(ping(tid))
            try await heard.wait { $0.tids.last == tid }
            try await eventually("the message is acknowledged") {
                connection.state.withLockedValue { $0.session.sent.isEmpty }
            }
        }
        #expect(peer.counters.contains { $0.name == "msgr_send_messages" && $0.value == .counter(2) })
        for messenger in [peer, monitor] { await messenger.shutdown() }
        try await eventually("no connection counts as active") {
            monitor.counters.allSatisfy { $0.name != "msgr_active_connections" || $0.value == .counter(0) }
        }
        #expect(peer.connect(to: monitor.ownAddresses, type: .mon).isClosed)
    }

    @Test func `the dump of a monitor lists its sockets, and its peers by address`() async throws {
        let monitor = try await network.monitor(0, served)
        let peer = try await network.monitor(1, Recorder())
        peer.connect(to: monitor.ownAddresses, type: .mon).send(ping(1))
        try await served.wait { $0.tids == [1] }
        var formatter = CephFormatter(.json)
        formatter.object("messenger") { monitor.dump(to: &$0, parts: ["all"], withTCP: false) }
        let fields = [
            #""listen_sockets":[{"#, #""connections":[{"addrvec":["#, #""async_connection":{"state":"#,
            #""tcp_info":null"#, #""entity_name":{"type":1,"type_str":"mon","id":"#, #""socket_fd":"#,
            #""anon_conns":[],"accepting_conns":[],"deleted_conns":[]"#,
        ]
        #expect(fields.filter { !formatter.text.contains($0) } == [])
        for messenger in [peer, monitor] { await messenger.shutdown() }
    }
}
