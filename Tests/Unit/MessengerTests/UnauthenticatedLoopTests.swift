import CephCommon
import CephEncoding
import Glibc
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import TestSupport
import Testing

@testable import Messenger

/// Unauthenticated peers have an event loop of their own.
@Suite(.ownThreads) struct UnauthenticatedLoopTests {
    @Test(arguments: [false, true])
    func `a socket changes loops when its peer authenticates, and loses no message`(isV1: Bool) async throws {
        let unauthenticated = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let served = Recorder(echoes: true)
        let network = TestNetwork()
        let monitor = try await network.monitor(0, served, unauthenticatedGroup: unauthenticated)
        let heard = Recorder()
        let client = network.client(heard)
        let addresses = TestAddress.only(isV1, of: monitor.ownAddresses)
        // Some of these arrive before the socket moves, some meanwhile, and some afterwards.
        let connections = (0..<20).map { _ in client.connect(to: addresses, type: .mon) }
        for tid in 1...50 {
            for connection in connections { connection.send(ping(UInt64(tid), size: tid * 100)) }
            if tid % 10 == 0 { try await OwnThreads.sleep(for: .milliseconds(1)) }
        }
        try await heard.wait { $0.tids.count == 1000 }
        #expect(connections.allSatisfy { !$0.isClosed })

        let theirs = served.state.withLockedValue { $0.connections }
        #expect(theirs.count == 20)
        func isAmongPeers(_ connection: Connection) -> Bool {
            let loop = connection.state.withLockedValue { $0.transport }?.channel.eventLoop
            return loop != nil && loop !== unauthenticated.next()
        }
        try await eventually("all sockets have moved") { theirs.allSatisfy(isAmongPeers) }
        // These connections no longer depend on the unauthenticated loop.
        let mayGoOn = NIOLockedValueBox(false)
        let hasGoneOn = NIOLockedValueBox(false)
        unauthenticated.next().execute {
            for _ in 0..<6000 where !mayGoOn.withLockedValue({ $0 }) { usleep(10_000) }
            hasGoneOn.withLockedValue { $0 = true }
        }
        for connection in connections { connection.send(ping(99)) }
        try await heard.wait { $0.tids.count == 1020 }
        #expect(!hasGoneOn.withLockedValue { $0 })
        mayGoOn.withLockedValue { $0 = true }
        await client.shutdown()
        await monitor.shutdown()
        try await unauthenticated.shutdownGracefully()
    }

    @Test(arguments: [false, true])
    func `a socket keeps ms_tcp_nodelay when it changes loops`(noDelay: Bool) async throws {
        let unauthenticated = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let (served, heard, network) = (Recorder(echoes: true), Recorder(), TestNetwork())
        let monitor = try await network.monitor(0, served, unauthenticatedGroup: unauthenticated) {
            $0.socketOptions.noDelay = noDelay
        }
        let client = network.client(heard)
        client.connect(to: monitor.ownAddresses, type: .mon).send(ping(1))
        try await heard.wait { $0.tids.count == 1 }
        let connection = try #require(served.state.withLockedValue { $0.connections.first })
        func channel() throws -> any Channel {
            try #require(connection.state.withLockedValue { $0.transport }).channel
        }
        try await eventually("the socket has moved") { try channel().eventLoop !== unauthenticated.next() }
        let isSet = try await channel().getOption(.tcpOption(.tcp_nodelay)).get() != 0
        #expect(isSet == noDelay)
        await client.shutdown()
        await monitor.shutdown()
        try await unauthenticated.shutdownGracefully()
    }

    @Test func `a client leaves the authentication loop at once, also if the dispatcher's loop is full`()
        async throws
    {
        let unauthenticated = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let (served, heard, network) = (Recorder(echoes: true), Recorder(), TestNetwork())
        let own = TestNetwork.group.next()
        let monitor = try await network.monitor(
            0, served, unauthenticatedGroup: unauthenticated, dispatcherLoop: own
        ) { $0.readyTimeout = .hours(1) }
        monitor.counters(of: own).activeConnections.add(Int(Messenger.dispatcherLoopLimit))
        let client = network.client(heard)
        let outgoing = client.connect(to: monitor.ownAddresses, type: .mon)
        outgoing.send(ping(1))
        try await heard.wait { $0.tids.count == 1 }
        let connection = try #require(served.state.withLockedValue { $0.connections.first })
        func hasMoved() -> Bool {
            connection.state.withLockedValue { $0.transport }?.channel.eventLoop !== unauthenticated.next()
        }
        try await eventually("the socket has moved") { hasMoved() }
        outgoing.send(ping(2))
        try await heard.wait { $0.tids == [1, 2] }
        await client.shutdown()
        await monitor.shutdown()
        try await unauthenticated.shutdownGracefully()
    }

    @Test func `monitors and a few others share the dispatcher's loop, and many do not`() async throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
        let own = group.next()
        let messenger = Messenger(
            group: group,
            configuration: MessengerConfiguration(name: EntityName(.mon, 0), nonce: 0, policies: .client),
            dispatcher: Recorder(), dispatcherLoop: own)
        #expect((0..<4).allSatisfy { _ in messenger.loop(for: .client) === own })
        messenger.counters(of: own).activeConnections.add(Int(Messenger.dispatcherLoopLimit))
        #expect((0..<4).allSatisfy { _ in messenger.loop(for: .client) !== own })
        #expect((0..<4).allSatisfy { _ in messenger.loop(for: .mon) === own })
        await messenger.shutdown()
        try await group.shutdownGracefully()
    }
}
