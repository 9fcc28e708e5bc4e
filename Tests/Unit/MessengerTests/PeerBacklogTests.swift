import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore
import TestSupport
import Testing

@testable import Messenger

/// The queue to another monitor.
@Suite(.ownThreads) struct PeerBacklogTests {
    private let network = TestNetwork()

    @Test(arguments: [false, true])
    func `a peer that returns after its backlog was dropped gets the later messages`(isV1: Bool) async throws
    {
        let monitor = try await network.monitor(0, Recorder())
        let gone = try await network.monitor(1, Recorder())
        let addresses = TestAddress.only(isV1, of: gone.ownAddresses)
        try await gone.shutdownAndFreePorts()
        let old = monitor.connect(to: addresses, type: .mon)
        for tid in 1...monitor.configuration.maximumMessagesWithoutSocket {
            #expect(!old.closeIfBackedUp { true })
            old.send(ping(UInt64(tid)))
        }
        #expect(!old.closeIfBackedUp { false })
        #expect(old.closeIfBackedUp { true })

        let received = Recorder()
        let back = try await network.monitor(1, received, at: gone.ownAddresses)
        monitor.connect(to: addresses, type: .mon).send(ping(1000))
        try await received.wait { !$0.tids.isEmpty }
        #expect(received.state.withLockedValue { $0.tids } == [1000])
        for messenger in [back, monitor] { await messenger.shutdown() }
    }

    @Test func `the backlog counts each message and its bytes until the peer acknowledges it`() {
        var session = MessengerSession()
        var chunk = MMonSync(op: .chunk, cookie: 1)
        chunk.chunk = ByteBuffer(repeating: 1, count: 1000)
        for _ in 0..<4 {
            let message = QueuedMessage.single(MessageEnvelope(chunk))
            session.queue.append(OutgoingQueue.Item(message, size: message.size, nil), priority: 127)
        }
        for _ in 0..<3 { _ = session.next(isLossy: false) }
        #expect(session.backlog == (4, 4000))
        session.acknowledge(1)
        session.interrupt()
        #expect(session.backlog == (3, 3000))
        session.resume(acknowledged: 2)
        _ = session.next(isLossy: false)
        #expect(session.backlog == (2, 2000))
        session.acknowledge(3)
        #expect(session.backlog == (1, 1000))
    }

    @Test func `one message that exceeds the limit is no backlog, and a second one is`() async throws {
        let monitor = try await network.monitor(0, Recorder()) { $0.maximumQueuedBytes = 1000 }
        let gone = try await network.monitor(1, Recorder())
        await gone.shutdown()
        let connection = monitor.connect(to: gone.ownAddresses, type: .mon)
        var chunk = MMonSync(op: .chunk, cookie: 1)
        chunk.chunk = ByteBuffer(repeating: 1, count: 5000)
        connection.send(ping(1))
        connection.send(MessageEnvelope(chunk))
        #expect(!connection.closeIfBackedUp { true })
        connection.send(MessageEnvelope(chunk))
        #expect(connection.closeIfBackedUp { true })
        await monitor.shutdown()
    }
}
