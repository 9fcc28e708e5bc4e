import CephEncoding
import NIOCore
import Testing

@testable import Messenger

/// Tests when the monitor stops reading from a socket, and when it closes one, to limit received bytes.
@Suite struct IncomingBudgetTests {
    /// The id of a socket whose partial message is older than any other.
    private static let olderSocket: UInt64 = 999

    /// Sends the preamble of a message and `held` bytes of its segments.
    /// - Returns: the rest of the message.
    @discardableResult
    private func beginMessage(from peer: BudgetedMonitor.Peer, held: Int) throws -> ByteBuffer {
        var bytes = try peer.message(1, size: held + 100)
        try peer.send(try #require(bytes.readSlice(length: FramePreamble.size + held) as ByteBuffer?))
        return bytes
    }

    /// A monitor whose budget for partial messages is used up by ``olderSocket``.
    private func monitorWithFullBudget() -> BudgetedMonitor {
        let monitor = BudgetedMonitor { $0.maximumArrivingBytes = 1000 }
        _ = monitor.messenger.arrivals.hold(Self.olderSocket, 1000) {}
        return monitor
    }

    // MARK: Throttles

    @Test func `a socket is not read while any of its messages waits for a throttle`() throws {
        let monitor = BudgetedMonitor { $0.maximumRequests = 1 }
        let peer = try monitor.open()
        try peer.send(peer.message(1), peer.message(2), peer.message(3))
        #expect(monitor.tids == [1])
        #expect(!peer.isRead)
        monitor.releaseMessages()
        #expect(monitor.tids == [1, 2])
        #expect(!peer.isRead)
        monitor.releaseMessages()
        #expect(monitor.tids == [1, 2, 3])
        #expect(peer.isRead)
    }

    @Test func `a waiting message keeps waiting if the released capacity is too small`() throws {
        let throttle = MessageThrottle(name: "clients", maximumBytes: 15)
        let monitor = BudgetedMonitor { $0.throttles = [.client: throttle] }
        let peer = try monitor.open()
        try #require(throttle.take(1))
        try peer.send(peer.message(1), peer.message(2))
        throttle.give(1)
        try peer.exchange()
        #expect(monitor.tids == [1])
        #expect(!peer.isRead)
        monitor.releaseMessages()
        #expect(monitor.tids == [1, 2])
        #expect(peer.connection.requests.current == (10, 1))
    }

    @Test func `a socket that waits to change its event loop is not read when a throttle frees it`() throws {
        let monitor = BudgetedMonitor { $0.maximumRequests = 1 }
        let peer = try monitor.open()
        try peer.send(peer.message(1), peer.message(2))
        peer.stall()
        peer.connection.send(ping(1))
        try peer.exchange()
        peer.handler.mustMove = true
        monitor.releaseMessages()
        #expect(monitor.tids == [1, 2])
        #expect(!peer.isRead)
    }

    @Test func `only the messages of an authenticated peer take throttle capacity`() throws {
        let monitor = BudgetedMonitor(believes: false)
        let throttle = monitor.messenger.configuration.dispatchThrottle
        let peer = try monitor.open(isV1: true)
        try peer.send(peer.message(1))
        #expect(throttle.current == (0, 0))
        peer.connection.markAuthenticated()
        try peer.send(peer.message(2))
        #expect(throttle.current == (10, 1))
        #expect(monitor.tids == [1, 2])
    }

    // MARK: Partial messages

    @Test(arguments: [(65536, 0), (65537, 65537)])
    func `a partial message counts against the budget above 64 KiB`(held: Int, counted: Int) throws {
        let monitor = BudgetedMonitor()
        let peer = try monitor.open()
        try beginMessage(from: peer, held: held)
        #expect(monitor.messenger.arrivals.heldBytes == counted)
        #expect(peer.isRead)
    }

    @Test func `a partial control frame does not count against the budget`() throws {
        let monitor = BudgetedMonitor()
        let peer = try monitor.open()
        var writer = FrameWriter()
        var bytes = ByteBuffer()
        try writer.write(Frame(tag: .ack, first: ByteBuffer(repeating: 0, count: 64 << 10)), to: &bytes)
        bytes.moveWriterIndex(to: bytes.writerIndex - 1)
        try peer.send(bytes)
        #expect(peer.isOpen)
        #expect(monitor.messenger.arrivals.heldBytes == 0)
    }

    @Test func `a partial message on an outgoing socket does not count against the budget`() throws {
        let monitor = BudgetedMonitor()
        let peer = try monitor.openOutgoing()
        let rest = try beginMessage(from: peer, held: 70_000)
        #expect(monitor.messenger.arrivals.heldBytes == 0)
        try peer.send(rest)
        #expect(monitor.tids == [1])
    }

    @Test func `a socket is not read while older partial messages fill the budget`() throws {
        let monitor = monitorWithFullBudget()
        let peer = try monitor.open()
        let rest = try beginMessage(from: peer, held: 70_000)
        #expect(!peer.isRead)
        monitor.messenger.arrivals.release(Self.olderSocket)
        try peer.exchange()
        #expect(peer.isRead)
        try peer.send(rest)
        #expect(monitor.tids == [1])
    }

    @Test func `a socket that is changing its event loop is not read when the budget frees it`() throws {
        let monitor = monitorWithFullBudget()
        let peer = try monitor.open()
        try beginMessage(from: peer, held: 70_000)
        peer.handler.isMoving = true
        monitor.messenger.arrivals.release(Self.olderSocket)
        try peer.exchange()
        #expect(!peer.isRead)
    }

    @Test func `the timeout of a held-back message starts again when reading resumes`() throws {
        let monitor = monitorWithFullBudget()
        let peer = try monitor.open()
        try beginMessage(from: peer, held: 70_000)
        peer.handler.arrival?.began = .now() - .seconds(61)
        try monitor.advance(by: .seconds(60))
        #expect(peer.isOpen)
        monitor.messenger.arrivals.release(Self.olderSocket)
        try monitor.advance(by: .seconds(60))
        #expect(peer.isOpen)
        peer.handler.arrival?.began = .now() - .seconds(61)
        try monitor.advance(by: .seconds(60))
        #expect(!peer.isOpen)
    }

    @Test func `free budget does not resume a socket whose complete message waits for a throttle`() throws {
        let monitor = monitorWithFullBudget()
        let peer = try monitor.open()
        let rest = try beginMessage(from: peer, held: 70_000)
        try #require(monitor.messenger.configuration.dispatchThrottle.take(100 << 20))
        try peer.send(rest)
        #expect(monitor.messenger.arrivals.heldBytes == 1000)
        #expect(monitor.tids.isEmpty)
        #expect(!peer.isRead)
    }

    @Test func `a partial message is checked once a minute, however many reads bring its bytes`() throws {
        let monitor = BudgetedMonitor()
        let peer = try monitor.open()
        let rest = try beginMessage(from: peer, held: 100)
        try monitor.advance(by: .seconds(30))
        try peer.send(ByteBuffer(bytes: rest.readableBytesView.prefix(1)))
        try monitor.advance(by: .seconds(30))
        peer.handler.arrival?.began = .now() - .seconds(61)
        try monitor.advance(by: .seconds(59))
        #expect(peer.isOpen)
        try monitor.advance(by: .seconds(1))
        #expect(!peer.isOpen)
    }

    @Test func `the timeout of a message ends when it is complete`() throws {
        let monitor = BudgetedMonitor()
        let peer = try monitor.open()
        let rest = try beginMessage(from: peer, held: 100)
        peer.handler.arrival?.began = .now() - .seconds(61)
        try peer.send(rest, ByteBuffer(bytes: peer.message(2).readableBytesView.prefix(10)))
        try monitor.advance(by: .seconds(60))
        #expect(peer.isOpen)
        #expect(monitor.tids == [1])
    }

    @Test func `an aborted message does not time out, and the next one frees its budget`() throws {
        let monitor = BudgetedMonitor()
        let peer = try monitor.open()
        var rest = try beginMessage(from: peer, held: 70_000)
        // The late status precedes the three checksums of the epilogue.
        rest.setInteger(LateStatus.aborted, at: rest.writerIndex - 13)
        try peer.send(rest)
        peer.handler.arrival?.began = .now() - .seconds(61)
        try monitor.advance(by: .seconds(60))
        try #require(peer.isOpen)
        try beginMessage(from: peer, held: 100)
        #expect(monitor.messenger.arrivals.heldBytes == 0)
        #expect(monitor.tids.isEmpty)
    }

    // MARK: Unauthenticated peers

    @Test(arguments: [(5000, true), (5001, false)])
    func `an unauthenticated peer may not announce more than it may send`(size: Int, isOpen: Bool) throws {
        let monitor = BudgetedMonitor(believes: false) { $0.sockets.unauthenticatedBytes = 5000 }
        let peer = try monitor.open(isV1: true)
        let header = try peer.message(1, size: size).readableBytesView.prefix(1 + V1MessageHeader.size)
        try peer.send(ByteBuffer(bytes: header))
        #expect(peer.isOpen == isOpen)
    }

    @Test(arguments: [(8192, true), (8193, false)])
    func `a peer is protected from eviction for its first 8 KiB`(count: Int, isOpen: Bool) throws {
        let monitor = BudgetedMonitor {
            $0.sockets.protectedUnauthenticated = 1
            $0.sockets.unauthenticated = 0
        }
        let peer = try monitor.accept()
        #expect(peer.handler.countUnauthenticated(count) == isOpen)
        #expect(peer.isOpen == isOpen)
    }

    @Test func `an outgoing socket neither evicts an unauthenticated peer nor is evicted`() throws {
        let monitor = BudgetedMonitor { $0.sockets.unauthenticated = 1 }
        let first = try monitor.accept()
        let outgoing = try monitor.openOutgoing()
        #expect(first.isOpen)
        let second = try monitor.accept()
        #expect([first.isOpen, outgoing.isOpen, second.isOpen] == [false, true, true])
    }

    @Test func `a peer that authenticates after the last slot was taken is closed`() throws {
        let monitor = BudgetedMonitor(believes: false) { $0.sockets.peers = 1 }
        let first = try monitor.open(isV1: true)
        let second = try monitor.open(isV1: true)
        // A peer that authenticates again keeps its slot.
        for peer in [first, first, second] { peer.connection.markAuthenticated() }
        #expect([first.isOpen, second.isOpen] == [true, false])
    }

    @Test func `an authentication that finishes after the socket has closed takes no slot`() throws {
        let monitor = BudgetedMonitor(believes: false) { $0.sockets.peers = 1 }
        let peer = try monitor.open(isV1: true)
        peer.connection.markDown()
        peer.handler.markAuthenticated()
        #expect(!monitor.messenger.sockets.isFull)
    }
}
