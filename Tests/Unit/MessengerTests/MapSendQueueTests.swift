import CephAuth
import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore
import TestSupport
import Testing

@testable import Messenger

@Suite(.ownThreads) struct MapSendQueueTests {
    @Test func `a large map waits while unread copies fill the budget, until the stalled peer is closed`()
        async throws
    {
        let network = TestNetwork(modes: [.crc])
        let (served, heard) = (Recorder(), Recorder())
        let monitor = try await network.monitor(0, served) {
            ($0.maximumQueuedBytesOfAll, $0.slowPeerTimeout) = (20 << 20, .seconds(2))
        }
        let stalled = network.client(Recorder(keepsReservations: true)) {
            $0.dispatchThrottle = MessageThrottle(name: "slow", maximumBytes: 10_000)
        }
        let reader = network.client(heard)
        for (index, client) in [stalled, reader].enumerated() {
            _ = client.connect(to: monitor.ownAddresses, type: .mon)
            try await served.wait { $0.ready == index + 1 }
        }
        let connections = served.state.withLockedValue { $0.connections }
        for size in [9_000, 9_000, 16 << 20] { connections[0].send(maps(size: size)) }
        // On a slow host, the peer may be closed before this test sees the full budget.
        try await eventually("the socket holds the copy") {
            monitor.mapSends.isFull || connections[0].isClosed
        }
        for size in [100, 100_000, 100] { connections[1].send(maps(size: size)) }
        try await heard.wait { $0.tids == [100, 100_000, 100] }
        #expect(connections[0].isClosed && !connections[1].isClosed)
        for messenger in [stalled, reader, monitor] { await messenger.shutdown() }
    }

    private func maps(size: Int) -> MessageEnvelope {
        var message = MOSDMap(fsid: .zero, encodeFeatures: .all, oldestMap: 1, newestMap: 1)
        message.incrementalMaps[1] = ByteBuffer(repeating: 0, count: size)
        return MessageEnvelope(message, tid: UInt64(size))
    }
}
