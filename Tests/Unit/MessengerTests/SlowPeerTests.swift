import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore
import Testing

@testable import Messenger

/// Tests how the monitor treats peers whose sockets are full. A peer is checked every five seconds.
@Suite struct SlowPeerTests {
    private static let mapSize = 70_000

    /// Queues batches of 32 messages of 100 bytes.
    private func send(batches: Int, to peer: BudgetedMonitor.Peer) throws {
        for _ in 0..<32 * batches { peer.connection.send(ping(1, size: 100)) }
        try peer.exchange()
    }

    private func map(_ tid: UInt64, size: Int = Self.mapSize) -> MessageEnvelope {
        var message = MOSDMap(fsid: .zero, encodeFeatures: .all, oldestMap: 1, newestMap: 1)
        message.incrementalMaps[1] = ByteBuffer(repeating: 0, count: size)
        return MessageEnvelope(message, tid: tid)
    }

    private func stalledPeer(
        of monitor: BudgetedMonitor, _ type: EntityType = .client, batches: Int
    ) throws -> BudgetedMonitor.Peer {
        let peer = try monitor.open(type)
        peer.stall()
        try send(batches: batches, to: peer)
        return peer
    }

    // MARK: Backlogs

    @Test(arguments: [(EntityType.client, false), (.mon, true)])
    func `a stalled peer above its limit is closed, unless its session is lossless`(
        type: EntityType, isOpen: Bool
    ) throws {
        let monitor = BudgetedMonitor { $0.maximumQueuedBytes = 1000 }
        let peer = try stalledPeer(of: monitor, type, batches: 2)
        try monitor.advance(by: .seconds(4))
        #expect(peer.isOpen)
        try monitor.advance(by: .seconds(1))
        #expect(peer.isOpen == isOpen)
        #expect(monitor.served.state.withLockedValue { $0.resets } == (isOpen ? [] : [.lossy]))
        #expect(monitor.log.contains { $0.contains("the peer is not reading") } == !isOpen)
    }

    @Test(arguments: [(0, false), (1, true)])
    func `the limit counts the queue and the bytes in the socket`(margin: Int, isOpen: Bool) throws {
        // One batch is framed in the socket, and one is queued.
        let backlog = 32 * (100 + FramePreamble.size + MessageHeader2.size + 17) + 32 * 100
        let monitor = BudgetedMonitor { $0.maximumQueuedBytes = backlog + margin }
        let peer = try stalledPeer(of: monitor, batches: 2)
        try monitor.advance(by: .seconds(60))
        #expect(peer.isOpen == isOpen)
    }

    @Test func `a peer above its limit stays for as long as its backlog shrinks between checks`() throws {
        let monitor = BudgetedMonitor { $0.maximumQueuedBytes = 1000 }
        let peer = try stalledPeer(of: monitor, batches: 4)
        try monitor.advance(by: .seconds(2))
        try peer.read()
        try monitor.advance(by: .seconds(7))
        #expect(peer.isOpen)
        try monitor.advance(by: .seconds(1))
        #expect(!peer.isOpen)
    }

    @Test func `a peer above its limit is closed if it reads more slowly than messages are queued`() throws {
        let monitor = BudgetedMonitor { $0.maximumQueuedBytes = 1000 }
        let peer = try stalledPeer(of: monitor, batches: 2)
        try peer.read()
        try send(batches: 2, to: peer)
        try monitor.advance(by: .seconds(5))
        #expect(!peer.isOpen)
    }

    @Test func `a peer whose socket has drained is not judged until it is full again`() throws {
        let monitor = BudgetedMonitor { $0.maximumQueuedBytes = 1000 }
        let peer = try stalledPeer(of: monitor, batches: 1)
        try peer.read(staysStalled: false)
        // The large map waits for its turn, so it is still queued at the check.
        try monitor.advance(by: .seconds(5) - .microseconds(1))
        peer.connection.send(map(2))
        try monitor.advance(by: .microseconds(1))
        #expect(peer.isOpen)
        try monitor.advance(by: .seconds(1))
        #expect(peer.tids.last == 2)
        peer.stall()
        try send(batches: 1, to: peer)
        try monitor.advance(by: .seconds(5))
        #expect(!peer.isOpen)
    }

    @Test func `a stalled peer below its own limit is closed when all backlogs exceed theirs`() throws {
        let monitor = BudgetedMonitor { $0.maximumQueuedBytesOfAll = 6400 }
        let peer = try stalledPeer(of: monitor, batches: 2)
        try monitor.advance(by: .seconds(60))
        #expect(peer.isOpen)
        peer.connection.send(ping(1, size: 1))
        try monitor.advance(by: .seconds(5))
        #expect(!peer.isOpen)
    }

    @Test(arguments: [false, true])
    func `a peer with shared maps queued is closed after six checks in a row without progress`(
        readsOnce: Bool
    ) throws {
        let monitor = BudgetedMonitor { $0.maximumQueuedBytesOfAll = 20_000 }
        let peer = try stalledPeer(of: monitor, batches: 2)
        peer.connection.send(map(2))
        if readsOnce {
            try monitor.advance(by: .seconds(25))
            try peer.read()
            try monitor.advance(by: .seconds(5))
        }
        try monitor.advance(by: .seconds(29))
        #expect(peer.isOpen)
        try monitor.advance(by: .seconds(1))
        #expect(!peer.isOpen)
    }

    @Test func `maps that were sent no longer hide other messages from the budget`() {
        let budget = OutgoingBudget(maximumBytes: 100)
        for isShared in [true, false] { _ = budget.charge(50, isShared: isShared) }
        var charges = [budget.charge(100, isShared: false)]
        #expect([budget.isExceeded, budget.isExceededByCopies] == [false, false])
        charges.append(budget.charge(1, isShared: false))
        #expect([budget.isExceeded, budget.isExceededByCopies] == [true, true])
        extendLifetime(charges)
    }

    @Test func `a released message leaves the count of shared bytes alone`() {
        let budget = OutgoingBudget(maximumBytes: 100)
        let shared = budget.charge(500, isShared: true)
        _ = budget.charge(200, isShared: false)
        #expect(!budget.isExceededByCopies)
        extendLifetime(shared)
    }

    // MARK: Large maps

    @Test func `large maps are sent one at a time, to OSDs and other peers in turn`() throws {
        let monitor = BudgetedMonitor()
        let types: [EntityType] = [.osd, .osd, .osd, .client, .client]
        let peers = try types.map { try monitor.open($0, isV1: true) }
        for peer in peers { peer.connection.send(map(1)) }
        try monitor.advance(by: .zero)
        var order: [Int] = []
        for count in 1...peers.count {
            try monitor.advance(by: .microseconds(20))
            order += peers.indices.filter { !peers[$0].tids.isEmpty && !order.contains($0) }
            #expect(order.count == count)
        }
        #expect(order == [0, 3, 1, 4, 2])
    }

    @Test func `a peer waits for one turn, however often its queue is flushed`() throws {
        let monitor = BudgetedMonitor()
        let peer = try monitor.open()
        peer.connection.send(map(1))
        for _ in 0..<3 { peer.connection.flush() }
        try monitor.advance(by: .seconds(1))
        #expect(peer.tids == [1])
        #expect(monitor.messenger.mapSends.sentCount == 1)
    }

    @Test(arguments: [(0, false), (1, true)])
    func `no large map is sent while unread copies take an eighth of the budget`(margin: Int, isSent: Bool)
        throws
    {
        let monitor = BudgetedMonitor { $0.maximumQueuedBytesOfAll = 8 * (Self.mapSize + margin) }
        let stalled = try stalledPeer(of: monitor, batches: 0)
        let reader = try monitor.open()
        for peer in [stalled, reader] { peer.connection.send(map(1)) }
        try monitor.advance(by: .seconds(1))
        #expect(monitor.messenger.mapSends.isFull == !isSent)
        #expect(reader.tids == (isSent ? [1] : []))
        try stalled.read()
        try monitor.advance(by: .seconds(1))
        #expect([stalled.tids, reader.tids] == [[1], [1]])
    }

    @Test func `a peer with an unread copy is closed after a period in which no map was sent`() throws {
        let monitor = BudgetedMonitor { $0.maximumQueuedBytesOfAll = 8 * (Self.mapSize + 1) }
        let first = try stalledPeer(of: monitor, batches: 0)
        let second = try stalledPeer(of: monitor, batches: 0)
        first.connection.send(map(1))
        try monitor.advance(by: .seconds(1))
        second.connection.send(map(1))
        try monitor.advance(by: .milliseconds(4500))
        #expect([first.isOpen, second.isOpen] == [true, true])
        try monitor.advance(by: .seconds(1))
        #expect([first.isOpen, second.isOpen] == [true, false])
        // The remaining copy leaves free space for other peers' maps.
        try monitor.advance(by: .seconds(60))
        #expect(first.isOpen)
    }

    @Test func `a peer that reads is not closed while another peer's copy blocks the maps`() throws {
        let monitor = BudgetedMonitor { $0.maximumQueuedBytesOfAll = 8 * Self.mapSize }
        let reader = try stalledPeer(of: monitor, batches: 0)
        let blocker = try stalledPeer(of: monitor, batches: 0)
        // The reader's socket fills after the map has got its turn, and just before the blocker's does.
        blocker.connection.send(map(1))
        try blocker.exchange()
        try send(batches: 4, to: reader)
        try monitor.advance(by: .seconds(1))
        try reader.read()
        try monitor.advance(by: .seconds(5))
        #expect([reader.isOpen, blocker.isOpen] == [true, false])
    }

    @Test func `peers that wait for a large map get none after the queue is cleared`() throws {
        let monitor = BudgetedMonitor()
        let peers = try [EntityType.client, .client, .osd].map { try monitor.open($0, isV1: true) }
        for peer in peers { peer.connection.send(map(1)) }
        try monitor.advance(by: .zero)
        monitor.messenger.mapSends.removeAll()
        try monitor.advance(by: .seconds(1))
        #expect(peers.map(\.tids) == [[1], [], []])
    }
}
