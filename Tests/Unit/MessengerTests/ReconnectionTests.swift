import CephAuth
import CephEncoding
import NIOConcurrencyHelpers
import NIOCore
import NIOEmbedded
import Testing

@testable import Messenger

/// How two messengers open, resume and end their sessions, in virtual time.
@Suite struct ReconnectionTests {
    private let keys = TestKeys(modes: [.crc])

    private func monitor(
        _ rank: Int64, isV1: Bool = false, _ change: (inout MessengerConfiguration) -> Void = { _ in }
    ) -> OfflineEndpoint {
        OfflineEndpoint(EntityName(.mon, rank), nonce: UInt32(rank + 1), keys: keys, isV1: isV1, change)
    }

    private func client(nonce: UInt32 = 50) -> OfflineEndpoint {
        OfflineEndpoint(EntityName(.client, -1), nonce: nonce, keys: keys)
    }

    // MARK: attempts

    @Test func `a failed attempt is reported, and repeated after a pause that doubles up to a second`() {
        let a = monitor(0)
        let connection = a.messenger.connect(to: OfflineEndpoint.addresses(9), type: .mon)
        // A monitor tries again only if it has something to send.
        a.loop.advanceTime(by: .seconds(10))
        #expect(a.failures == ["no answer"])
        connection.send(ping(1))
        for (index, pause) in [200, 400, 800, 1000, 1000].enumerated() {
            a.loop.advanceTime(by: .milliseconds(Int64(pause - 1)))
            #expect(a.failures.count == index + 2)
            a.loop.advanceTime(by: .milliseconds(1))
            #expect(a.failures.count == index + 3)
        }
        #expect(a.events.isEmpty)
    }

    @Test func `an attempt that is started early replaces the planned one`() {
        let a = client()
        a.messenger.connect(to: OfflineEndpoint.addresses(9), type: .mon).wake()
        #expect(a.failures.count == 2)
        a.loop.advanceTime(by: .milliseconds(399))
        #expect(a.failures.count == 2)
        a.loop.advanceTime(by: .milliseconds(1))
        #expect(a.failures.count == 3)
    }

    @Test func `each attempt has a higher global sequence number, which the peer learns`() throws {
        let (a, b) = (monitor(0), monitor(1))
        let before = a.messenger.nextGlobalSeq()
        #expect(a.messenger.nextGlobalSeq(atLeast: before + 100) == before + 101)
        // Both calls make an attempt.
        a.connect(to: b).send(ping(1))
        let link = try OfflineLink.open(from: a, to: b)
        #expect(link.incoming.connection.state.withLockedValue { $0.session.peerGlobalSeq } == before + 103)
        // The timer for the next attempt expires while the session is open.
        try link.advance(by: .seconds(1))
        #expect(link.outgoing.connection.state.withLockedValue { $0.globalSeq } == before + 103)
    }

    @Test func `a lossless peer has one connection, and each call opens another with a lossy peer`() {
        let (a, b) = (monitor(0) { $0.policies.byType[.osd] = .lossyClient() }, monitor(1))
        let lossless = a.connect(to: b)
        lossless.send(ping(1))
        #expect(a.connect(to: b) === lossless)
        #expect(a.failures.count == 2)
        let lossy = (0..<2).map { _ in a.messenger.connect(to: b.addresses, type: .osd) }
        #expect(Set((lossy + [lossless]).map(\.id)).count == 3)
        #expect(Set(a.messenger.connections) == Set(lossy + [lossless]))
        lossy[0].markDown()
        #expect(Set(a.messenger.connections) == [lossy[1], lossless])
        lossless.markDown()
        #expect(a.messenger.connections == [lossy[1]])
    }

    @Test(arguments: [false, true])
    func `only a monitor without msgr v2 drops the v2 address of its peers`(hasV2: Bool) {
        let a = monitor(0, isV1: true)
        let own = OfflineEndpoint.addresses(1).addresses + a.addresses.addresses
        if hasV2 { a.messenger.announce(EntityAddressVector(own)) }
        let legacy = OfflineEndpoint.addresses(9, isV1: true)
        let both = EntityAddressVector(OfflineEndpoint.addresses(9).addresses + legacy.addresses)
        #expect(a.messenger.connect(to: both, type: .mon).peerAddresses == (hasV2 ? both : legacy))
    }

    @Test func `the socket of an outdated attempt is closed unused`() throws {
        let (a, b) = (monitor(0), monitor(1))
        let socket = try a.dial(a.connect(to: b), attempt: 0)
        #expect(!socket.isOpen)
        #expect(try socket.takeOutput().readableBytes == 0)
    }

    // MARK: broken sockets

    @Test(arguments: [false, true])
    func `a session resumes with its features, and resends only what the peer has missed`(isV1: Bool) throws {
        let (a, b) = (monitor(0, isV1: isV1), monitor(1, isV1: isV1))
        let first = try OfflineLink.open(from: a, to: b)
        let (there, back) = (first.outgoing.connection, first.incoming.connection)
        there.send(ping(1))
        try first.run()
        there.send(ping(2))
        first.cut()
        // The side with a message to send reconnects without a pause.
        #expect(a.failures.count == 2)
        #expect(b.failures.isEmpty)

        let second = try OfflineLink.open(from: a, to: b)
        #expect(second.incoming.connection === back)
        #expect(a.events == [.ready, .interrupted, .ready])
        #expect(b.events == [.ready, .message(1), .interrupted, .ready, .message(2)])
        for connection in [there, back] {
            #expect(connection.features == .all(of: .newest))
            #expect(connection.mode == .crc)
        }
    }

    @Test func `an open session reconnects before its event loop runs other tasks`() throws {
        let (a, b) = (monitor(0), monitor(1))
        let link = try OfflineLink.open(from: a, to: b)
        link.outgoing.connection.send(ping(1))
        link.outgoing.channel.close(promise: nil)
        #expect(a.failures.count == 2)
    }

    @Test func `a lossy session is reset, not interrupted, when its socket breaks`() throws {
        let (client, monitor) = (client(), monitor(0))
        try OfflineLink.open(from: client, to: monitor).cut()
        for endpoint in [client, monitor] {
            #expect(endpoint.events == [.ready, .reset(.lossy)])
            #expect(endpoint.messenger.connections.isEmpty)
        }
    }

    @Test func `a socket that breaks in its handshake interrupts no session`() throws {
        let (a, b) = (monitor(0), monitor(1))
        let link = try OfflineLink(from: a, to: b)
        try link.step()
        #expect(link.incoming.connection.peerType == .mon)
        link.cut()
        #expect(a.events.isEmpty)
        #expect(b.events.isEmpty)
        #expect(!link.outgoing.connection.isClosed)
        #expect(link.incoming.connection.isClosed)
        #expect(link.incoming.connection.state.withLockedValue { $0.transport == nil })
    }

    @Test func `the loss of a former socket does not affect the session`() throws {
        let (a, b) = (monitor(0), monitor(1))
        let first = try OfflineLink.open(from: a, to: b)
        first.cut()
        first.outgoing.connection.send(ping(1))
        let second = try OfflineLink.open(from: a, to: b)
        a.messenger.lost(
            second.outgoing.connection, over: first.outgoing.handler.id, .end("late"), mustWait: false)
        #expect(second.outgoing.connection.isReady)
    }

    @Test func `a peer that must retry with a higher number loses no message`() throws {
        let (a, b) = (monitor(0), monitor(1))
        let first = try OfflineLink.open(from: a, to: b)
        first.cut()
        first.incoming.connection.state.withLockedValue { $0.session.connectSeq = 9 }
        first.outgoing.connection.send(ping(1))
        try OfflineLink.open(from: a, to: b)
        #expect(a.events == [.ready, .interrupted, .ready])
        #expect(b.events == [.ready, .interrupted, .ready, .message(1)])
    }

    // MARK: identity

    @Test(arguments: [false, true])
    func `a client with a monitor's address never takes over its session`(isRegistered: Bool) throws {
        let a = monitor(0)
        let b = monitor(1) { $0.policies.standard.registersLossyClients = isRegistered }
        let session = try OfflineLink.open(from: a, to: b).incoming.connection
        let link = try OfflineLink.open(from: client(nonce: 1), to: b)
        #expect(link.incoming.connection.isReady == !isRegistered)
        #expect(b.lines(with: "belongs to another peer").count == (isRegistered ? 1 : 0))
        #expect(b.messenger.connections.count == (isRegistered ? 1 : 2))
        link.incoming.connection.markDown()
        #expect(b.messenger.connections == [session])
        #expect(session.isReady)
    }

    @Test(arguments: [false, true])
    func `a monitor's former address serves clients and refuses monitors`(isMonitor: Bool) throws {
        let (peer, moved) = (isMonitor ? monitor(0) : client(), monitor(1))
        moved.messenger.announce(OfflineEndpoint.addresses(9))
        try OfflineLink.open(from: peer, to: moved)
        #expect(moved.events == (isMonitor ? [] : [.ready]))
        #expect(moved.lines(with: "this monitor has moved").count == (isMonitor ? 1 : 0))
    }

    @Test func `a client adopts the first usable address that a peer reports, with its own nonce`() {
        let client = client(nonce: 77)
        client.messenger.announce(EntityAddressVector())
        client.messenger.learn(EntityAddress(kind: .msgr2))
        #expect(client.messenger.ownAddresses.addresses.isEmpty)
        client.messenger.learn(TestAddress.v2(40000))
        client.messenger.learn(EntityAddress(kind: .msgr2, socket: .ipv4(127, 0, 0, 2, port: 40001)))
        #expect(client.messenger.ownAddresses.addresses == [TestAddress.v2(0, nonce: 77).with(kind: .any)])
    }

    // MARK: closing

    @Test func `a new address closes the connections with monitors after their queues are sent`() throws {
        let (a, b) = (monitor(0), monitor(1))
        let link = try OfflineLink.open(from: a, to: b)
        a.messenger.announce(a.addresses)
        #expect(link.outgoing.connection.isReady)
        link.outgoing.connection.send(ping(1))
        a.messenger.announce(OfflineEndpoint.addresses(9))
        #expect(link.outgoing.connection.isClosed)
        try link.run()
        #expect(a.events == [.ready, .reset(.lossy)])
        #expect(b.events == [.ready, .message(1), .interrupted])
    }

    @Test func `closing a connection drops its queue, and notifies the dispatcher once`() {
        let (a, b) = (monitor(0), monitor(1))
        let connection = a.connect(to: b)
        connection.send(ping(1))
        for _ in 0..<2 { a.messenger.close(connection, notifying: .lossy) }
        a.loop.advanceTime(by: .seconds(10))
        #expect(a.events == [.reset(.lossy)])
        #expect(a.failures.count == 2)
        #expect(connection.state.withLockedValue { $0.session.queue.isEmpty })
    }

    @Test func `an accepted connection that is closed in its handshake is forgotten`() throws {
        let a = monitor(0)
        let socket = try a.accept()
        socket.connection.markDown()
        #expect(!socket.isOpen)
        #expect(a.messenger.registry.withLockedValue { $0.accepting.isEmpty })
    }

    @Test func `a monitor gives up a dead socket sooner than a client does`() {
        let settings = [monitor(0), client()].map(\.messenger.configuration)
        #expect(settings.map(\.connectTimeout) == [.seconds(2), .seconds(10)])
        #expect(settings.map(\.unsentTimeout) == [.seconds(5), .seconds(30)])
    }
}
