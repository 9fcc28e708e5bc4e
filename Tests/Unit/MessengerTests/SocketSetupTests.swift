import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import Glibc
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import TestSupport
import Testing

@testable import Messenger

/// Socket options, listeners and single requests, on real event loops.
@Suite(.ownThreads) struct SocketSetupTests {
    private typealias Option = ChannelOptions.Types.SocketOption

    private let network = TestNetwork(modes: [.crc])

    /// A monitor whose sockets stay on their first event loop.
    private func monitor(
        _ rank: Int64, _ dispatcher: any Dispatcher,
        _ change: (inout MessengerConfiguration) -> Void = { _ in }
    ) -> Messenger {
        var configuration = MessengerConfiguration.monitor(
            rank: rank, authServer: network.keys.server, authClient: network.keys.monitor("m\(rank)"))
        configuration.disableTimeouts()
        change(&configuration)
        return Messenger(group: TestNetwork.group, configuration: configuration, dispatcher: dispatcher)
    }

    private func channel(of recorder: Recorder) async throws -> any Channel {
        try await recorder.wait { $0.ready == 1 }
        let connection = try #require(recorder.state.withLockedValue { $0.connections.first })
        return try #require(connection.state.withLockedValue { $0.transport }).channel
    }

    @Test(arguments: [false, true], [false, true])
    func `monitors get a timeout and a priority, and accepted clients a limit on unsent bytes`(
        isMonitor: Bool, prioritizesMonitors: Bool
    ) async throws {
        let (served, heard) = (Recorder(), Recorder())
        let server = monitor(0, served) {
            $0.socketOptions.prioritizesMonitors = prioritizesMonitors
            $0.socketOptions.receiveBuffer = 20_000
        }
        try await server.bind(EntityAddressVector([TestAddress.v2(0)]))
        let peer = isMonitor ? monitor(1, heard) : network.client(heard)
        peer.connect(to: server.ownAddresses, type: .mon).sendKeepalive()
        let (accepted, outgoing) = (try await channel(of: served), try await channel(of: heard))

        // The numbers are Linux's TCP_USER_TIMEOUT, SO_PRIORITY and TCP_NOTSENT_LOWAT.
        let timeout = try await accepted.getOption(Option(level: .tcp, name: .init(rawValue: 18))).get()
        #expect(timeout == (isMonitor ? 5000 : 0))
        let priority = try await accepted.getOption(Option(level: .socket, name: .init(rawValue: 12))).get()
        #expect(priority == (isMonitor && prioritizesMonitors ? 6 : 0))
        let unsent = Option(level: .tcp, name: .init(rawValue: 25))
        #expect(try await accepted.getOption(unsent).get() == (isMonitor ? 0 : 64 << 10))
        #expect(try await outgoing.getOption(unsent).get() == 0)
        // Linux doubles the size, for its own bookkeeping.
        #expect(try await accepted.getOption(.socketOption(.so_rcvbuf)).get() == 40_000)
        // An unset size leaves the kernel's default, not its minimum.
        #expect(try await outgoing.getOption(.socketOption(.so_rcvbuf)).get() > 8192)
        for messenger in [peer, server] { await messenger.shutdown() }
    }

    @Test func `by default the kernel chooses the source address, and the dump shows the socket`()
        async throws
    {
        let heard = Recorder()
        let (server, peer) = (monitor(0, Recorder()), monitor(1, heard))
        try await server.bind(EntityAddressVector([TestAddress.v2(0)]))
        try await peer.bind(try #require(EntityAddressVector("v2:127.0.0.2:0")))
        peer.connect(to: server.ownAddresses, type: .mon).sendKeepalive()
        #expect(try await channel(of: heard).localAddress?.ipAddress == "127.0.0.1")
        var formatter = CephFormatter(.json)
        formatter.object("messenger") { peer.dump(to: &$0, parts: ["connections"], withTCP: true) }
        #expect(formatter.text.contains(#""tcpi_state":"established""#))
        for messenger in [peer, server] { await messenger.shutdown() }
    }

    @Test func `a messenger that refuses new peers closes their sockets before any handshake`() async throws {
        let server = monitor(0, Recorder())
        try await server.bind(EntityAddressVector([TestAddress.v2(0)]))
        server.refuseNewPeers()
        let socket = try await ClientBootstrap(group: TestNetwork.group).connectTimeout(.minutes(1))
            .connect(to: try server.ownAddresses.front.socketAddress()).get()
        try await eventually("the socket is closed") { !socket.isActive }
        let created = server.counters.filter { $0.name == "msgr_created_connections" }.map(\.value)
        #expect(created == [.counter(0), .counter(0)])
        await server.shutdown()
    }

    @Test func `a messenger that is shut down keeps no new listener or connection`() async throws {
        let stopped = monitor(0, Recorder())
        await stopped.shutdown()
        #expect(stopped.isClosed)
        #expect(stopped.connect(to: OfflineEndpoint.addresses(9), type: .mon).isClosed)
        #expect(stopped.connections.isEmpty)

        // No other test uses this loopback address, so its port stays free.
        try await stopped.bind(try #require(EntityAddressVector("v2:127.0.3.1:0")))
        #expect(stopped.registry.withLockedValue { $0.listeners.isEmpty })
        let successor = monitor(0, Recorder())
        await #expect(throws: Never.self) { try await successor.bind(stopped.ownAddresses) }
        await successor.shutdown()
    }

    @Test func `a ping ends without waiting for its timeout if nothing listens`() async throws {
        // A socket that is bound and does not listen reserves its port, and refuses connections.
        let descriptor = socket(AF_INET, CInt(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        try #require(descriptor >= 0)
        defer { close(descriptor) }
        let bound = try TestAddress.v2(0).socketAddress().withSockAddr { bind(descriptor, $0, socklen_t($1)) }
        try #require(bound == 0)
        var address = sockaddr()
        var size = socklen_t(MemoryLayout<sockaddr>.size)
        let named = getsockname(descriptor, &address, &size)
        try #require(named == 0)
        // The port follows the address family, in network order.
        let port = withUnsafeBytes(of: address) {
            UInt16(bigEndian: $0.load(fromByteOffset: 2, as: UInt16.self))
        }

        let ping = MonitorPing(MonClientConfiguration(monitors: [], name: TestKeys.admin, keyring: KeyRing()))
        let target = EntityAddressVector([TestAddress.v2(port)])
        #expect(await ping.ask(target, TestNetwork.group, timeout: .hours(1)) == nil)
    }

    @Test func `concurrent tell commands have different transaction ids`() async throws {
        let configuration = MonClientConfiguration(monitors: [], name: TestKeys.admin, keyring: KeyRing())
        let client = MonClient(group: TestNetwork.group, configuration: configuration)
        // The daemon has no IP address, so both commands stay pending.
        async let first = try? client.tell(.osd, at: OfflineEndpoint.addresses(9), "{}")
        async let second = try? client.tell(.osd, at: OfflineEndpoint.addresses(9), "{}")
        try await eventually("both commands are pending") {
            client.state.withLockedValue { $0.tells.count } == 2
        }
        #expect(client.state.withLockedValue { $0.tells.values.map(\.message.tid) }.sorted() == [1, 2])
        await client.shutdown()
        let replies = await [first, second]
        #expect(replies == [nil, nil])
    }

    @Test func `a ping uses the client's policy for msgr v1`() {
        var configuration = MonClientConfiguration(monitors: [], name: TestKeys.admin, keyring: KeyRing())
        configuration.policy.signsMessages = false
        let messenger = MonitorPing(configuration)
            .makeMessenger(on: TestNetwork.group.next(), dispatcher: Recorder())
        #expect(messenger.configuration.authPolicy == configuration.policy)
    }

    @Test func `a ping tries again after a refused authentication`() async throws {
        let authenticator = OfflineEndpoint.Authenticator(network.keys)
        authenticator.state.withLockedValue { $0.refusals = 1 }
        let server = monitor(0, ScriptedMonitor(network.keys)) { $0.authServer = authenticator }
        try await server.bind(EntityAddressVector([TestAddress.v2(0)]))
        let ping = MonitorPing(
            MonClientConfiguration(
                monitors: [], name: TestKeys.admin, keyring: KeyRing(network.keys.keys.data)))
        #expect(await ping.ask(server.ownAddresses, TestNetwork.group, timeout: .seconds(120)) == "scripted")
        await server.shutdown()
    }
}
