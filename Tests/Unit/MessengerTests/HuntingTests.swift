import CephAuth
import CephCluster
import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore
import NIOEmbedded
import Testing

@testable import Messenger

/// How a client picks, keeps and leaves its monitor, in virtual time.
@Suite struct HuntingTests {
    /// A client whose monitors have no IP address, so that it opens no socket. The test plays their part.
    private final class Hunt {
        let loop = EmbeddedEventLoop()
        let client: MonClient

        /// - Parameter monitors: the configured monitors, in the order of their priority.
        init(_ monitors: [EntityAddressVector], _ change: (inout MonClientConfiguration) -> Void = { _ in }) {
            var configuration = MonClientConfiguration(
                monitors: monitors, name: TestKeys.admin, keyring: KeyRing())
            configuration.discovered = Self.infos(monitors)
            configuration.policy.clientMethods = [.none]
            configuration.pingTimeout = .hours(1)
            change(&configuration)
            client = MonClient(group: loop, configuration: configuration)
            client.command("{}") { _ in }
        }

        deinit {
            client.fail(.shutDown, isFinal: true)
            for connection in client.messenger?.connections ?? [] { connection.markDown() }
            try? loop.syncShutdownGracefully()
        }

        private static func infos(_ monitors: [EntityAddressVector]) -> [MonInfo] {
            monitors.enumerated().map {
                MonInfo(name: "m\($0)", publicAddresses: $1, priority: UInt16($0), weight: 1)
            }
        }

        /// The connection of the current attempt or session.
        var current: Connection? { client.state.withLockedValue { $0.connection } }

        func sendMap(epoch: UInt32 = 1, _ monitors: [EntityAddressVector]? = nil) throws {
            var map = MonMap()
            map.epoch = epoch
            map.minMonRelease = .pacific
            for info in Self.infos(monitors ?? client.configuration.monitors) { map.add(info) }
            client.received(
                MessageEnvelope(MMonMap(monMap: CephEncoder.encode(map))), on: try #require(current))
        }

        /// Accepts the current attempt over msgr v2.
        @discardableResult
        func open(_ monitors: [EntityAddressVector]? = nil) throws -> Connection {
            client.ready(try #require(current))
            try sendMap(monitors)
            return try #require(client.connection)
        }

        func refuse() throws { client.lost(try #require(current), .refused) }

        /// Refuses attempts until the client pauses.
        /// - Returns: the addresses that it has tried.
        func refuseRound() throws -> [EntityAddressVector] {
            var tried: [EntityAddressVector] = []
            while let current, tried.count < 10 {
                tried.append(current.peerAddresses)
                try refuse()
            }
            return tried
        }

        /// Starts a `tell` command, without a task to await it.
        func tell(_ type: EntityType, at addresses: EntityAddressVector) throws -> Connection {
            let connection = try #require(client.messenger).connect(to: addresses, type: type)
            let pending = MonClient.PendingTell(message: MessageEnvelope(MCommand())) { _ in }
            client.state.withLockedValue { $0.tells[connection] = pending }
            return connection
        }
    }

    private static func monitor(_ port: UInt16, _ kinds: [EntityAddress.Kind] = [.msgr2])
        -> EntityAddressVector
    {
        var socket = CephEncoding.SocketAddress()
        socket.port = port
        return EntityAddressVector(kinds.map { EntityAddress(kind: $0, nonce: UInt32(port), socket: socket) })
    }

    private let a = Self.monitor(1)
    private let b = Self.monitor(2)
    private let c = Self.monitor(3)

    /// Takes the queued messages of a connection.
    /// - Returns: the names of their types.
    private func sent(on connection: Connection) -> [String] {
        connection.state.withLockedValue { state in
            var names: [String] = []
            while case .single(let envelope) = state.session.queue.popFirst()?.message {
                names.append("\(type(of: envelope.body))")
            }
            return names
        }
    }

    // MARK: the order of attempts

    @Test func `a client pauses after a round in which every monitor has refused it`() throws {
        let hunt = Hunt([a, b, c])
        #expect(try hunt.refuseRound() == [a, b, c])
        hunt.loop.advanceTime(by: .milliseconds(99))
        #expect(hunt.current == nil)
        hunt.loop.advanceTime(by: .milliseconds(1))
        #expect(try hunt.refuseRound() == [a, b, c])
    }

    @Test func `the v1 addresses are tried separately only until there is a monmap`() throws {
        let both = Self.monitor(1, [.msgr2, .legacy])
        let hunt = Hunt([both])
        #expect(try hunt.refuseRound() == [both, Self.monitor(1, [.legacy])])
        hunt.loop.advanceTime(by: .milliseconds(100))
        try hunt.open()
        try hunt.refuse()
        #expect(try hunt.refuseRound().count == 1)
    }

    @Test func `a lost session starts a full round at once, with the lost monitor last`() throws {
        let hunt = Hunt([a, b, c])
        try hunt.open()
        try hunt.refuse()
        #expect(hunt.client.connection == nil)
        #expect(try hunt.refuseRound().map(\.front.nonce) == [2, 3, 1])
    }

    @Test func `each attempt that times out gives the next one half as much time again`() throws {
        let hunt = Hunt([a, b, c, Self.monitor(4)])
        for timeout: Int64 in [3000, 4500, 6750] {
            let connection = try #require(hunt.current)
            hunt.loop.advanceTime(by: .milliseconds(timeout - 1))
            #expect(hunt.current === connection)
            hunt.loop.advanceTime(by: .milliseconds(1))
            #expect(connection.isClosed)
        }
    }

    @Test func `the timer of a refused attempt does not extend later timeouts`() throws {
        let hunt = Hunt([a, b, c])
        hunt.loop.advanceTime(by: .seconds(1))
        try hunt.refuse()
        hunt.loop.advanceTime(by: .seconds(3))
        let third = try #require(hunt.current)
        #expect(third.peerAddresses == c)
        hunt.loop.advanceTime(by: .milliseconds(4500))
        #expect(third.isClosed)
    }

    @Test func `a client with a session does not hunt`() throws {
        let hunt = Hunt([a, b])
        let session = try hunt.open()
        hunt.client.hunt()
        #expect(hunt.client.connection === session)
    }

    @Test func `the rejection of an abandoned connection does not end the session`() throws {
        let hunt = Hunt([a, b])
        let abandoned = try #require(hunt.current)
        try hunt.refuse()
        let session = try hunt.open()
        hunt.client.lost(abandoned, .authenticationFailed(errno: 13))
        #expect(hunt.client.connection === session)
    }

    @Test func `after a rejection the next command starts a new round`() throws {
        let hunt = Hunt([a, b, c])
        hunt.client.lost(try #require(hunt.current), .authenticationFailed(errno: 13))
        #expect(hunt.current == nil)
        hunt.client.command("{}") { _ in }
        #expect(try hunt.refuseRound() == [a, b, c])
    }

    @Test(arguments: [false, true])
    func `a failure closes the session, and ends tell commands only if it is final`(isFinal: Bool) throws {
        let hunt = Hunt([a])
        let session = try hunt.open()
        let tell = try hunt.tell(.osd, at: b)
        hunt.client.fail(isFinal ? .shutDown : .noMonitors, isFinal: isFinal)
        #expect(session.isClosed)
        #expect(tell.isClosed == isFinal)
    }

    // MARK: opening a session

    @Test func `commands wait for the first monmap, and not for one from a later monitor`() throws {
        let hunt = Hunt([a, b])
        let first = try #require(hunt.current)
        hunt.client.ready(first)
        #expect(sent(on: first) == ["MMonSubscribe"])
        try hunt.sendMap()
        #expect(sent(on: first) == ["MMonCommand"])
        try hunt.refuse()
        let second = try #require(hunt.current)
        hunt.client.ready(second)
        #expect(sent(on: second) == ["MMonSubscribe", "MMonCommand"])
    }

    @Test func `each monitor of msgr v1 gets an authentication exchange of its own`() throws {
        let hunt = Hunt([Self.monitor(1, [.legacy]), Self.monitor(2, [.legacy])])
        let first = try #require(hunt.current)
        hunt.client.ready(first)
        #expect(sent(on: first) == ["MAuth"])
        try hunt.refuse()
        let second = try #require(hunt.current)
        hunt.client.ready(second)
        #expect(sent(on: second) == ["MAuth"])

        let reply = MessageEnvelope(MAuthReply(protocolNumber: AuthMethod.none.rawValue, globalID: 7))
        hunt.client.received(reply, on: first)
        #expect(hunt.client.globalID == 0)
        try hunt.sendMap()
        #expect(hunt.client.connection == nil)
        hunt.client.received(reply, on: second)
        #expect(hunt.client.globalID == 7)
        #expect(sent(on: second) == ["MMonSubscribe", "MMonCommand"])
        // The exchange is over, so a repeated reply has no effect.
        hunt.client.received(reply, on: second)
        #expect(sent(on: second).isEmpty)
    }

    @Test(arguments: [(4, 1), (5, 2), (6, 2)] as [(UInt32, Int)])
    func `a monmap replaces the known one unless it is older`(epoch: UInt32, count: Int) throws {
        let hunt = Hunt([a])
        try hunt.sendMap(epoch: 5, [a])
        try hunt.sendMap(epoch: epoch, [a, b])
        #expect(hunt.client.monMap?.monitors.count == count)
    }

    // MARK: keepalives

    @Test func `a keepalive is sent after every interval`() throws {
        let hunt = Hunt([a])
        let session = try hunt.open()
        for _ in 0..<3 {
            session.state.withLockedValue { $0.wantsKeepalive = false }
            hunt.loop.advanceTime(by: .seconds(9))
            #expect(session.state.withLockedValue { !$0.wantsKeepalive })
            hunt.loop.advanceTime(by: .seconds(1))
            #expect(session.state.withLockedValue { $0.wantsKeepalive })
        }
    }

    @Test(arguments: [(10, false), (7200, true)] as [(UInt32, Bool)])
    func `a monitor is left when its last keepalive reply is older than the timeout`(
        age: UInt32, isLeft: Bool
    ) throws {
        let hunt = Hunt([a, b])
        let session = try hunt.open()
        session.state.withLockedValue {
            $0.lastKeepaliveAcknowledgement = UTime(seconds: UTime.now.seconds - age)
        }
        hunt.loop.advanceTime(by: .seconds(10))
        #expect(session.isClosed == isLeft)
    }

    @Test func `the keepalive timer releases a connection that the client has left`() throws {
        let hunt = Hunt([a, b])
        weak var left: Connection?
        do {
            left = try hunt.open()
            try hunt.refuse()
        }
        try hunt.open()
        hunt.loop.advanceTime(by: .seconds(10))
        #expect(left == nil)
    }

    // MARK: commands for one daemon

    @Test(arguments: [
        (EntityType.mon, EntityAddress.Kind.legacy, "MAuth"), (.mon, .msgr2, "MCommand"),
        (.osd, .legacy, "MCommand"),
    ])
    func `only a monitor of msgr v1 needs authentication messages before a tell command`(
        type: EntityType, kind: EntityAddress.Kind, first: String
    ) throws {
        let hunt = Hunt([a])
        let connection = try hunt.tell(type, at: Self.monitor(9, [kind]))
        hunt.client.ready(connection)
        #expect(sent(on: connection) == [first])
    }

    @Test func `the authentication of a tell command does not open the session`() throws {
        let hunt = Hunt([a])
        try hunt.sendMap()
        let connection = try hunt.tell(.mon, at: Self.monitor(9, [.legacy]))
        hunt.client.ready(connection)
        hunt.client.received(
            MessageEnvelope(MAuthReply(protocolNumber: AuthMethod.none.rawValue, globalID: 7)), on: connection
        )
        #expect(sent(on: connection) == ["MAuth", "MCommand"])
        #expect(hunt.client.state.withLockedValue { !$0.isAuthenticated })
    }
}
