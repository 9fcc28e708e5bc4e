import CephAuth
import CephCommon
import CephEncoding
import Glibc
import NIOConcurrencyHelpers
import NIOCore
import NIOEmbedded
import NIOPosix
import TestSupport
import Testing

@testable import Messenger

/// Direct writes to a socket's descriptor, and the move of an authenticated socket to another event loop.
@Suite struct SocketHandoverTests {
    /// A pair of connected descriptors.
    private final class Descriptors {
        let own: CInt
        private let peer: CInt

        init() throws {
            var pair: [CInt] = [-1, -1]
            let type = SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue
            let result = socketpair(AF_UNIX, CInt(type), 0, &pair)
            try #require(result == 0)
            (own, peer) = (pair[0], pair[1])
        }

        deinit {
            close(own)
            close(peer)
        }

        /// The bytes that were written to ``own`` since the last call.
        func take() -> ByteBuffer {
            var bytes = [UInt8](repeating: 0, count: 4096)
            let count = recv(peer, &bytes, bytes.count, 0)
            return ByteBuffer(bytes: bytes.prefix(max(count, 0)))
        }
    }

    /// A client's embedded socket at a monitor that moves authenticated sockets to a real event loop.
    private struct Handover {
        let destination = TestNetwork.group.next()
        let client: OfflineEndpoint
        let monitor: OfflineEndpoint
        let link: OfflineLink

        /// A client of msgr v1 is left with an open session, and one of v2 just after its authentication.
        init(isV1: Bool = true, _ change: (inout MessengerConfiguration) -> Void = { _ in }) throws {
            let keys = TestKeys(modes: [.crc])
            client = OfflineEndpoint(EntityName(.client, -1), nonce: 50, keys: keys, isV1: isV1)
            monitor = OfflineEndpoint(
                EntityName(.mon, 0), nonce: 1, keys: keys, isV1: isV1, destination: destination, change)
            link = try OfflineLink(from: client, to: monitor)
            while !handler.isAuthenticated, try link.step() {}
            if isV1 { try link.run() }
        }

        var handler: ConnectionHandler { link.incoming.handler }
        var connection: Connection { link.incoming.connection }
        /// The number of attempts to move that found no descriptor.
        var failedMoves: Int { monitor.lines(with: "stays on the event loop").count }
        var activeAtDestination: UInt64 {
            monitor.messenger.counters(of: destination).activeConnections.value
        }

        /// Gives the socket a descriptor, and lets a due move happen.
        func move(with descriptor: CInt) {
            handler.descriptor = descriptor
            monitor.loop.run()
        }

        func awaitArrival() throws {
            try waitUntil("the socket has moved", every: 0.002) {
                connection.state.withLockedValue { $0.transport }?.channel.eventLoop === destination
            }
            try destination.submit {}.wait()
        }

        func awaitReset() throws {
            try waitUntil("the connection is reset", every: 0.002) { monitor.events.contains(.reset(.lossy)) }
            try destination.submit {}.wait()
        }
    }

    // MARK: direct writes

    @Test func `a direct write never overtakes bytes that wait in the channel`() throws {
        let (scene, descriptors) = (try Handover(), try Descriptors())
        let socket = scene.link.incoming
        func sendKeepalive() throws {
            try scene.handler.wire.writeKeepalive(at: UTime(seconds: 5))
            scene.handler.writeOutput()
        }
        socket.valve.isShut = true
        try sendKeepalive()
        scene.handler.descriptor = descriptors.own
        try sendKeepalive()
        #expect(descriptors.take().readableBytes == 0)
        socket.drain()
        let waited = try socket.takeOutput().readableBytes
        #expect(waited > 0)
        try sendKeepalive()
        #expect(descriptors.take().readableBytes == waited / 2)
        #expect(try socket.takeOutput().readableBytes == 0)
    }

    @Test func `nothing is written to the descriptor of a closed socket`() throws {
        let (scene, descriptors) = (try Handover(), try Descriptors())
        scene.handler.descriptor = descriptors.own
        try scene.handler.wire.writeKeepalive(at: UTime(seconds: 5))
        scene.link.cut()
        #expect(descriptors.take().readableBytes == 0)
    }

    // MARK: before the move

    @Test func `a socket that cannot move tries once, and keeps working`() throws {
        let scene = try Handover()
        for _ in 0..<2 { scene.connection.markAuthenticated() }
        scene.link.outgoing.connection.send(ping(1))
        try scene.link.run()
        #expect(scene.failedMoves == 1)
        #expect(scene.monitor.events == [.ready, .message(1)])
    }

    @Test func `a move waits for unfinished writes, and later output waits for the move`() throws {
        let scene = try Handover()
        scene.link.incoming.valve.isShut = true
        scene.connection.send(ping(1))
        try scene.link.run()
        let written = scene.handler.writtenBytes
        scene.connection.markAuthenticated()
        scene.link.incoming.channel.isWritable = true
        scene.connection.send(ping(2, size: 30))
        try scene.handler.wire.writeKeepalive(at: UTime(seconds: 5))
        scene.handler.process()
        try scene.link.run()
        #expect(scene.failedMoves == 0)
        #expect(scene.handler.writtenBytes == written)
        #expect(scene.connection.waitingBytes == 30)
        scene.link.incoming.drain()
        try scene.link.run()
        #expect(scene.failedMoves == 1)
        #expect(scene.client.events == [.ready, .message(1), .message(2)])
    }

    @Test func `a move waits while the arrival budget holds the socket back`() throws {
        let scene = try Handover()
        scene.handler.arrival = ConnectionHandler.Arrival(size: 100, began: .now(), isHeldBack: true)
        scene.connection.markAuthenticated()
        try scene.link.run()
        #expect(scene.failedMoves == 0)
        scene.handler.arrival?.isHeldBack = false
        scene.handler.process()
        try scene.link.run()
        #expect(scene.failedMoves == 1)
    }

    @Test func `a socket that closes before its move is left alone`() throws {
        let scene = try Handover()
        scene.connection.markAuthenticated()
        scene.connection.markDown()
        try scene.link.run()
        #expect(scene.failedMoves == 0)
    }

    // MARK: the move

    @Test(arguments: [false, true])
    func `a moved socket counts as active on its new loop only, if it has a session`(isV1: Bool) throws {
        let (scene, descriptors) = (try Handover(isV1: isV1), try Descriptors())
        scene.connection.markAuthenticated()
        scene.move(with: descriptors.own)
        try scene.awaitArrival()
        #expect(scene.handler.counters.activeConnections.value == 0)
        #expect(scene.activeAtDestination == (isV1 ? 1 : 0))
    }

    @Test func `a message that is queued during the move is sent from the new loop`() throws {
        let (scene, descriptors) = (try Handover(), try Descriptors())
        scene.connection.markAuthenticated()
        scene.connection.send(ping(1))
        scene.move(with: descriptors.own)
        try scene.awaitArrival()
        try scene.link.outgoing.channel.writeInbound(descriptors.take())
        #expect(scene.client.events == [.ready, .message(1)])
    }

    @Test func `a partial message counts once against the arrival budget after a move`() throws {
        let (scene, descriptors) = (try Handover(), try Descriptors())
        scene.link.outgoing.connection.send(ping(1, size: 100_000))
        scene.client.loop.run()
        let bytes = try scene.link.outgoing.takeOutput()
        try scene.link.incoming.channel.writeInbound(ByteBuffer(bytes.readableBytesView.prefix(80_000)))
        let held = scene.monitor.messenger.arrivals.heldBytes
        #expect(held > 0)
        scene.connection.markAuthenticated()
        scene.move(with: descriptors.own)
        try scene.awaitArrival()
        #expect(scene.monitor.messenger.arrivals.heldBytes == held)
    }

    @Test func `the idle timeout applies after the move`() throws {
        let descriptors = try Descriptors()
        let scene = try Handover {
            $0.readyTimeout = .milliseconds(1)
            $0.idleTimeout = .zero
        }
        scene.connection.markAuthenticated()
        scene.move(with: descriptors.own)
        try scene.awaitReset()
        #expect(scene.monitor.lines(with: "idle for 0 s").count == 1)
    }

    @Test func `a socket whose connection closed during the move is closed on arrival`() throws {
        let (scene, descriptors) = (try Handover(), try Descriptors())
        scene.connection.markDown()
        let handler = scene.handler
        scene.monitor.messenger.receive(
            MovingSocket(
                descriptor: fcntl(descriptors.own, F_DUPFD_CLOEXEC, 3), id: handler.id,
                connection: scene.connection, wire: handler.wire, peerAddress: handler.peerAddress,
                arriving: nil))
        // Both the old handler and the new one report the end of the socket.
        try waitUntil("the new socket is closed", every: 0.002) {
            scene.monitor.authenticator.state.withLockedValue { $0.closed } == [handler.id, handler.id]
        }
        #expect(scene.activeAtDestination == 0)
    }

    @Test func `the dump has no TCP statistics for a socket that is not TCP`() throws {
        let (scene, descriptors) = (try Handover(), try Descriptors())
        scene.connection.markAuthenticated()
        scene.move(with: descriptors.own)
        try scene.awaitArrival()
        var formatter = CephFormatter(.json)
        formatter.object("messenger") { scene.monitor.messenger.dump(to: &$0, parts: ["all"], withTCP: true) }
        #expect(!formatter.text.contains(#""socket_fd":null"#))
        #expect(formatter.text.contains(#""tcp_info":null"#))
    }
}
