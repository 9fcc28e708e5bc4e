import CephAuth
import CephCommon
import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore
import NIOEmbedded
import Testing

@testable import Messenger

/// The reads, writes, timers and counters of one socket, in virtual time.
@Suite struct SocketHandlingTests {
    private let keys = TestKeys(modes: [.crc])

    private func monitor(
        _ rank: Int64, isV1: Bool = false, _ change: (inout MessengerConfiguration) -> Void = { _ in }
    ) -> OfflineEndpoint {
        OfflineEndpoint(EntityName(.mon, rank), nonce: UInt32(rank + 1), keys: keys, isV1: isV1, change)
    }

    private func client(isV1: Bool = false, _ change: (inout MessengerConfiguration) -> Void = { _ in })
        -> OfflineEndpoint
    {
        OfflineEndpoint(EntityName(.client, -1), nonce: 50, keys: keys, isV1: isV1, change)
    }

    private func unacknowledged(_ socket: OfflineEndpoint.Socket) -> Int {
        socket.connection.state.withLockedValue { $0.session.sent.count }
    }

    // MARK: the handshake

    @Test func `an outgoing handshake times out, but not before its time`() throws {
        let (a, b) = (monitor(0) { $0.readyTimeout = .seconds(16) }, monitor(1))
        let began = NIODeadline.now()
        let socket = try a.dial(a.connect(to: b))
        a.loop.advanceTime(to: began + .seconds(16))
        #expect(socket.isOpen)
        a.loop.advanceTime(to: .now() + .seconds(17))
        #expect(!socket.isOpen)
        #expect(a.lines(with: "the handshake timed out after 16000 ms").count == 1)
    }

    @Test(arguments: [false, true])
    func `the handshake authenticates a client of msgr v2, and not one of v1`(isV1: Bool) throws {
        let link = try OfflineLink.open(from: client(isV1: isV1), to: monitor(0, isV1: isV1))
        #expect(link.incoming.connection.isReady)
        #expect(link.incoming.handler.isAuthenticated == !isV1)
    }

    @Test func `the handshake continues when the auth server replies later`() throws {
        let monitor = monitor(0)
        monitor.authenticator.state.withLockedValue { $0.isDelaying = true }
        let link = try OfflineLink.open(from: client(), to: monitor)
        #expect(monitor.events.isEmpty)
        monitor.authenticator.sendDelayedReplies()
        try link.run()
        #expect(monitor.events == [.ready])
    }

    @Test(arguments: [false, true])
    func `a refusal is logged unless the peer has left meanwhile`(hasLeft: Bool) throws {
        let monitor = monitor(0)
        monitor.authenticator.state.withLockedValue {
            $0.isDelaying = true
            $0.refusals = 1
        }
        let link = try OfflineLink.open(from: client(), to: monitor)
        if hasLeft { link.cut() }
        monitor.authenticator.sendDelayedReplies()
        #expect(monitor.lines(with: "unknown key").count == (hasLeft ? 0 : 1))
    }

    @Test func `a new socket evicts the oldest unauthenticated one at the limit`() throws {
        let monitor = monitor(0) { $0.sockets.unauthenticated = 2 }
        let sockets = try (0..<3).map { _ in try monitor.accept() }
        #expect(sockets.map(\.isOpen) == [false, true, true])
    }

    @Test func `at the limit of peers a client is dropped before it authenticates, and a monitor is not`()
        throws
    {
        let full = monitor(0) { $0.sockets.peers = 0 }
        #expect(try !OfflineLink.open(from: client(), to: full).incoming.isOpen)
        #expect(full.authenticator.state.withLockedValue { $0.requests } == 0)
        #expect(try OfflineLink.open(from: monitor(1), to: full).incoming.connection.isReady)
    }

    @Test func `the limit of peers does not apply to outgoing connections`() throws {
        let manager = OfflineEndpoint(EntityName(.mgr, 0), nonce: 9, keys: keys)
        let full = monitor(0) {
            $0.sockets.peers = 0
            $0.policies.byType[.mgr] = .lossyClient()
        }
        let link = try OfflineLink(from: full, to: manager)
        try link.step()
        try link.outgoing.channel.writeInbound(link.incoming.takeOutput())
        #expect(link.outgoing.handler.wire.peerType == .mgr)
        #expect(link.outgoing.isOpen)
    }

    @Test func `an accepted socket that closes frees its slot and its authentication state`() throws {
        let (a, b) = (monitor(0), monitor(1) { $0.sockets.peers = 1 })
        let link = try OfflineLink.open(from: a, to: b)
        #expect(b.messenger.sockets.isFull)
        link.cut()
        #expect(!b.messenger.sockets.isFull)
        #expect(b.authenticator.state.withLockedValue { $0.closed } == [link.incoming.handler.id])
        #expect(a.authenticator.state.withLockedValue { $0.closed }.isEmpty)
    }

    // MARK: counters and activity

    @Test func `the counters report the messages and bytes of a socket`() throws {
        let link = try OfflineLink.open(from: client(), to: monitor(0))
        let (sender, receiver) = (link.outgoing.handler.counters, link.incoming.handler.counters)
        let before = sender.sentBytes.value
        for tid: UInt64 in 1...3 { link.outgoing.connection.send(ping(tid, size: 1000)) }
        try link.run()
        #expect(sender.sentBytes.value > before + 3000)
        #expect(receiver.receivedBytes.value == sender.sentBytes.value)
        #expect(UInt64(link.outgoing.handler.writtenBytes) == sender.sentBytes.value)
        #expect(
            [sender.sentMessages.value, sender.queueing.times, receiver.receivedMessages.value] == [3, 3, 3])
    }

    @Test func `a socket counts as active only from the opening of its session to its end`() throws {
        let monitor = monitor(0)
        let socket = try OfflineLink.open(from: client(), to: monitor).incoming
        let counters = socket.handler.counters
        try monitor.accept().connection.markDown()
        #expect([counters.createdConnections.value, counters.activeConnections.value] == [2, 1])
        for _ in 0..<2 { socket.handler.abandon() }
        #expect([counters.createdConnections.value, counters.activeConnections.value] == [2, 0])
    }

    @Test func `both sending and receiving postpone the idle timeout`() throws {
        let link = try OfflineLink.open(from: client(), to: monitor(0))
        let handlers = [link.outgoing.handler, link.incoming.handler]
        for handler in handlers { handler.lastActivity = .distantPast }
        let began = NIODeadline.now()
        link.outgoing.connection.send(ping(1))
        try link.run()
        #expect(handlers.map { $0.lastActivity >= began } == [true, true])
    }

    // MARK: reading

    @Test(arguments: [false, true])
    func `a partial message holds its budget until it is complete or its socket closes`(isCut: Bool) throws {
        let (client, monitor) = (client(), monitor(0))
        let link = try OfflineLink.open(from: client, to: monitor)
        link.outgoing.connection.send(ping(1, size: 100_000))
        client.loop.run()
        var bytes = try link.outgoing.takeOutput()
        try link.incoming.channel.writeInbound(try #require(bytes.readSlice(length: 80_000) as ByteBuffer?))
        #expect(monitor.messenger.arrivals.heldBytes > 79_000)
        if isCut { link.cut() } else { try link.incoming.channel.writeInbound(bytes) }
        #expect(monitor.messenger.arrivals.heldBytes == 0)
        #expect(monitor.events == [.ready, isCut ? .reset(.lossy) : .message(1)])
    }

    @Test func `the replies to the messages of one read leave in one write`() throws {
        let (client, monitor) = (client(), monitor(0))
        let link = try OfflineLink.open(from: client, to: monitor)
        monitor.journal.state.withLockedValue {
            $0.onMessage = { message, connection in
                connection.send(ping(message.tid))
                // A dispatcher may call back into the socket while it handles a message.
                connection.markAuthenticated()
                connection.flush()
            }
        }
        let before = link.incoming.valve.writes
        for tid: UInt64 in 1...3 { link.outgoing.connection.send(ping(tid)) }
        try link.run()
        #expect(client.events == [.ready, .message(1), .message(2), .message(3)])
        #expect(link.incoming.valve.writes == before + 1)
    }

    @Test func `pending output is sent before a protocol error closes the socket`() throws {
        let client = client()
        let link = try OfflineLink.open(from: client, to: monitor(0))
        link.outgoing.connection.sendKeepalive()
        client.loop.run()
        var bytes = try link.outgoing.takeOutput()
        bytes.writeRepeatingByte(0xff, count: 64)
        try link.incoming.channel.writeInbound(bytes)
        #expect(!link.incoming.isOpen)
        try link.run()
        #expect(!link.outgoing.connection.lastKeepaliveAcknowledgement.isZero)
    }

    // MARK: acknowledgements

    @Test func `an acknowledgement waits for the full delay after the first message that it covers`() throws {
        let link = try OfflineLink.open(from: monitor(0), to: monitor(1))
        for tid: UInt64 in 1...3 {
            link.outgoing.connection.send(ping(tid))
            try link.run()
            try link.advance(by: .milliseconds(25))
        }
        // The messages came at 0, 25 and 50 ms, so the acknowledgements are due at 50 and 100 ms.
        try link.advance(by: .milliseconds(24))
        #expect(unacknowledged(link.outgoing) == 1)
        try link.advance(by: .milliseconds(1))
        #expect(unacknowledged(link.outgoing) == 0)
    }

    @Test func `a duplicate does not start the delay of the next acknowledgement`() throws {
        let socket = try EmbeddedSocket(peer: .mon)
        try socket.open()
        try socket.receive(socket.message(1))
        try socket.advance(by: .milliseconds(50))
        try socket.receive(socket.message(1))
        try socket.advance(by: .milliseconds(40))
        try socket.receive(socket.message(2))
        try socket.advance(by: .milliseconds(49))
        #expect(socket.pair.clientEvents.acknowledgements == [1])
    }

    @Test func `a reply of msgr v1 does not replace the acknowledgement`() throws {
        let link = try OfflineLink.open(from: monitor(0, isV1: true), to: monitor(1, isV1: true))
        link.outgoing.connection.send(ping(1))
        try link.run()
        link.incoming.connection.send(ping(2))
        try link.run()
        try link.advance(by: .milliseconds(50))
        #expect(unacknowledged(link.outgoing) == 0)
    }

    // MARK: writing

    @Test func `the messages in a full socket count as queued until it drains`() throws {
        let (client, monitor) = (client(), monitor(0))
        let link = try OfflineLink.open(from: client, to: monitor)
        link.incoming.valve.isShut = true
        link.incoming.connection.send(ping(1, size: 1000))
        try link.run()
        link.incoming.connection.send(ping(2, size: 30))
        link.incoming.channel.pipeline.fireChannelWritabilityChanged()
        try link.run()
        #expect(link.incoming.connection.waitingBytes == 30)
        #expect(monitor.messenger.waitingBytes == 1030)
        link.incoming.drain()
        try link.run()
        #expect(monitor.messenger.waitingBytes == 0)
        #expect(client.events == [.ready, .message(1), .message(2)])
    }

    @Test(arguments: [(1024, 1024), (1023, 0)])
    func `an output buffer is kept for the next write only up to a capacity`(limit: Int, kept: Int) {
        var wire = WirePair(isV1: false, keys: keys).client
        wire.output = ByteBufferAllocator().buffer(capacity: 1024)
        #expect(wire.takeOutput() == nil)
        wire.start()
        var sent = wire.takeOutput() ?? ByteBuffer()
        wire.reuse(output: &sent, upTo: limit)
        #expect(wire.output.capacity == kept)
        #expect(wire.output.readableBytes == 0)
    }

    @Test func `several messages request one flush, and the next message requests another`() throws {
        let link = try OfflineLink.open(from: client(), to: monitor(0))
        func requestsFlush() -> Bool {
            if case .flush = link.outgoing.connection.state.withLockedValue({ $0.work() }) {
                true
            } else {
                false
            }
        }
        #expect([requestsFlush(), requestsFlush()] == [true, false])
        link.outgoing.connection.flush()
        #expect(requestsFlush())
    }
}
