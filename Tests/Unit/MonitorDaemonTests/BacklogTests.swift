import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import Foundation
import MonitorServices
import NIOCore
import NIOPosix
import TestSupport
import Testing

@testable import Messenger
@testable import Monitor
@testable import MonitorDaemon

@Suite(.ownThreads) struct BacklogTests {
    /// Records the ID of each reply, and takes longer than a slice for it.
    private final class SlowTransport: MessageTransport {
        let replies = AsyncStream.makeStream(of: UInt64.self)

        func send(_ message: MessageEnvelope, on connection: ConnectionID) {
            Thread.sleep(forTimeInterval: 0.02)
            replies.continuation.yield(message.tid)
        }

        func send(_ message: MessageEnvelope, toMonitor addresses: EntityAddressVector) {}
        func close(_ connection: ConnectionID) {}
        func didAuthenticate(_ connection: ConnectionID) {}
        func rename(to rank: Int) {}
        func probe(
            _ addresses: EntityAddressVector, completion: @escaping @Sendable (PeerReachability) -> Void
        ) {}
    }

    private let loop = MultiThreadedEventLoopGroup.singleton.next()
    private let osds = [EntityType](repeating: .osd, count: 10)

    /// Wakes one request for each of `waiting`, and then lets one more arrive. They are numbered from 0.
    private func replyOrder(waiting: [EntityType], arriving: EntityType) async throws -> [UInt64] {
        let (directory, transport) = (try TemporaryDirectory(), SlowTransport())
        let standalone = try StandaloneMonitor.create(in: "\(directory.path)/a", on: loop, synced: false)
        loop.execute {
            let monitor = standalone.monitor
            standalone.environment.transport = transport
            monitor.turn {
                for (number, type) in zip(UInt64(0)..., waiting) {
                    let session = Session(connection: ConnectionID(1), name: EntityName(type, 1))
                    monitor.redispatch(
                        Request(MessageEnvelope(MPing(), tid: number), session: session, received: .zero))
                }
            }
            receive(MessageEnvelope(MPing(), tid: UInt64(waiting.count)), from: arriving, in: standalone)
        }
        let order = await transport.replies.stream.prefix(waiting.count + 1).reduce([]) { $0 + [$1] }
        try withExtendedLifetime(directory) { try standalone.stop() }
        return order
    }

    private func receive(_ message: MessageEnvelope, from type: EntityType, in standalone: StandaloneMonitor)
    {
        let network = MonitorNetwork(
            loop: loop, polledTasks: standalone.environment.polledTasks, group: loop,
            monitor: standalone.monitor)
        let messenger = Messenger(
            group: loop, configuration: MessengerConfiguration(name: EntityName(.mon, 0), policies: .monitor),
            dispatcher: network)
        let state = ConnectionState(
            policy: messenger.policy(for: type), phase: .connecting, peer: EntityName(type, 1),
            addresses: EntityAddressVector())
        let connection = Connection(id: 1, messenger: messenger, target: nil, state: state)
        network.messengerReady(connection)
        network.received(message, on: connection, reservation: MessageReservation([], dispatch: nil, 0))
    }

    @Test(arguments: [EntityType.mgr, .mds, .client])
    func `A backlog of OSD requests does not hold back other senders`(sender: EntityType) async throws {
        #expect(try await replyOrder(waiting: osds, arriving: sender).prefix(3).contains(10))
    }

    @Test func `A request that was woken with those of OSDs does not wait for them`() async throws {
        let order = try await replyOrder(waiting: osds + [.mgr], arriving: .mgr)
        #expect(order.prefix(6).filter { $0 >= 10 } == [10, 11])
    }

    @Test(arguments: [EntityType.osd, .client])
    func `A new request does not overtake the postponed ones of its sender`(sender: EntityType) async throws {
        #expect(try await replyOrder(waiting: osds.map { _ in sender }, arriving: sender) == Array(0...10))
    }
}
