import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore
import Testing

@testable import Messenger

@Suite struct HandlerTests {
    @Test func `a peer that does not finish its handshake is closed and forgotten`() throws {
        let socket = try EmbeddedSocket(peer: .client)
        try socket.advance(by: .seconds(9))
        #expect(socket.isOpen)
        try socket.advance(by: .seconds(600))
        #expect(!socket.isOpen)
        #expect(socket.connection.isClosed)
        #expect(socket.messenger.registry.withLockedValue { $0.accepting.isEmpty })
        #expect(socket.served.state.withLockedValue { $0.resets }.isEmpty)
    }

    @Test(arguments: [false, true])
    func `a duplicate is dropped, and several messages get one acknowledgement`(isV1: Bool) throws {
        let socket = try EmbeddedSocket(peer: .mon, isV1: isV1)
        try socket.open()
        for seq: UInt64 in [1, 2, 2] { try socket.receive(socket.message(seq)) }
        #expect(socket.tids == [1, 2])
        #expect(socket.pair.clientEvents.acknowledgements == [])
        try socket.advance(by: .milliseconds(50))
        try socket.receive(socket.message(3))
        try socket.advance(by: .seconds(1))
        #expect(socket.pair.clientEvents.acknowledgements == [2, 3])
    }

    @Test func `a flush writes the queued messages at once, and the loop does not repeat them`() throws {
        let socket = try EmbeddedSocket(peer: .mon)
        try socket.open()
        let handler = try socket.handler()
        let before = handler.writtenBytes
        socket.connection.send(ping(1))
        socket.connection.send(ping(2))
        #expect(handler.writtenBytes == before)
        socket.connection.flush()
        #expect(handler.writtenBytes > before)
        socket.connection.send(ping(3))
        try socket.exchange()
        #expect(socket.pair.clientEvents.messages.map(\.header.tid) == [1, 2, 3])
    }

    @Test func `a reply carries the acknowledgement, and a keepalive does not`() throws {
        let socket = try EmbeddedSocket(peer: .mon)
        try socket.open()
        try socket.receive(socket.message(1))
        socket.connection.send(ping(1))
        try socket.advance(by: .seconds(1))
        try socket.receive(socket.message(2))
        socket.connection.sendKeepalive()
        try socket.advance(by: .seconds(1))
        #expect(socket.pair.clientEvents.acknowledgements == [1, 2])
        #expect(socket.pair.clientEvents.count { "\($0)" == "keepalive" } == 1)
    }

    @Test(arguments: [EntityType.client, .mon])
    func `a client's messages wait for the dispatch throttle, and a monitor's do not`(peer: EntityType) throws
    {
        let throttle = MessageThrottle(name: "dispatch", maximumBytes: 15)
        let socket = try EmbeddedSocket(peer: peer) { $0.dispatchThrottle = throttle }
        try socket.open()
        for seq: UInt64 in 1...3 { try socket.receive(socket.message(seq)) }
        #expect(socket.tids == (peer == .mon ? [1, 2, 3] : [1]))
        socket.served.state.withLockedValue { $0.reservations }.first?.handedOver()
        try socket.exchange()
        #expect(socket.tids == (peer == .mon ? [1, 2, 3] : [1, 2]))
        // The waiting message has passed the other throttles, and must give them back too.
        socket.connection.markDown()
        socket.served.state.withLockedValue { $0.reservations = [] }
        let throttles =
            [throttle, socket.connection.requests] + socket.messenger.configuration.throttles.values
        #expect(throttles.allSatisfy { $0.current == (0, 0) })
    }

    @Test(arguments: [(1, true), (61, false)])
    func `a message must arrive within a minute of its start`(age: Int64, isOpen: Bool) throws {
        let socket = try EmbeddedSocket(peer: .client) { $0.idleTimeout = .hours(100) }
        try socket.open()
        var bytes = try socket.message(1, size: 200_000)
        try socket.receive(try #require(bytes.readSlice(length: 100_000) as ByteBuffer?))
        #expect(socket.messenger.arrivals.heldBytes > 99_000)
        // The idle check follows the real clock, and would be due again at once.
        let handler = try socket.handler()
        handler.link.handler = nil
        try socket.advance(by: .seconds(30))
        handler.link.handler = handler
        try socket.advance(by: .seconds(31))
        handler.arrival?.began = .now() - .seconds(age)
        try socket.advance(by: .seconds(60))
        #expect(socket.isOpen == isOpen)
        if isOpen { try socket.receive(bytes) }
        #expect(socket.tids == (isOpen ? [1] : []))
        #expect(socket.messenger.arrivals.heldBytes == 0)
    }

    @Test func `an unauthenticated peer's bytes count over all reads`() throws {
        let socket = try EmbeddedSocket(peer: .client) { $0.sockets.unauthenticatedBytes = 100 }
        try socket.receive(ByteBuffer(bytes: WireV2.banner + [0xff, 0]))
        try socket.receive(ByteBuffer(repeating: 0, count: 90))
        #expect(socket.isOpen)
        try socket.receive(ByteBuffer(repeating: 0, count: 1))
        #expect(!socket.isOpen)
    }

    @Test func `an authenticated peer's bytes do not count against that limit`() throws {
        let socket = try EmbeddedSocket(peer: .client) { $0.sockets.unauthenticatedBytes = 2000 }
        try socket.open()
        try socket.receive(socket.message(1, size: 5000))
        #expect(socket.tids == [1])
    }

    @Test func `a monitor that shuts down authenticates nobody`() throws {
        let socket = try EmbeddedSocket(peer: .client)
        socket.messenger.refuseNewPeers()
        try socket.startPeer()
        #expect(!socket.isOpen)
        #expect(!socket.pair.client.isReady)
    }

    @Test func `large maps are sent one after another, and each once`() throws {
        let socket = try EmbeddedSocket(peer: .client)
        try socket.open()
        var maps = MOSDMap(fsid: .zero, encodeFeatures: .all, oldestMap: 1, newestMap: 1)
        maps.incrementalMaps[1] = ByteBuffer(repeating: 0, count: 300_000)
        for tid: UInt64 in 1...2 {
            socket.connection.send(MessageEnvelope(maps, tid: tid))
            try socket.exchange()
        }
        #expect(socket.pair.messagesToClient.isEmpty)
        try socket.advance(by: .seconds(1))
        #expect(socket.pair.messagesToClient.map(\.header.tid) == [1, 2])
        #expect(socket.messenger.mapSends.sentCount == 2)
        #expect(socket.messenger.waitingBytes == 0)
    }
}
