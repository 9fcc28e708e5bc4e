import CephAuth
import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import TestSupport
import Testing

@testable import Messenger

/// A client whose `mon_host` has only the msgr v1 address of its monitor.
@Suite(.ownThreads, .serialized) struct MoveToV2Tests {
    private let cluster: MonClientTests.Cluster
    private let client: MonClient
    private let legacy: EntityAddressVector

    init() async throws {
        cluster = try await MonClientTests.Cluster(1)
        let legacy = TestAddress.only(true, of: cluster.messengers[0].ownAddresses)
        self.legacy = legacy
        client = cluster.client {
            $0.monitors = [legacy]
            $0.subscriptions = ["osdmap": MMonSubscribe.Item(start: 3)]
        }
    }

    private var subscriptions: [[String: UInt64]] {
        cluster.scripts[0].state.withLockedValue { $0.subscriptions }
    }

    private func shutdown() async {
        await client.shutdown()
        await cluster.shutdown()
    }

    @Test func `a client moves to the v2 address before its first command or subscription`() async throws {
        #expect(try await client.command(MonClientTests.status).code == 0)
        #expect(client.connection?.isV2 == true)
        #expect(client.connection?.mode == .secure)
        #expect(cluster.scripts[0].state.withLockedValue { $0.commands.count } == 1)
        #expect(subscriptions == [["monmap": 2, "osdmap": 3]])
        await shutdown()
    }

    @Test func `a client stays at msgr v1 only until its monitor has a v2 address`() async throws {
        cluster.scripts[0].serve(at: legacy)
        #expect(try await client.command(MonClientTests.status).code == 0)
        let session = try #require(client.connection)
        #expect(!session.isV2)
        #expect(subscriptions.map { $0["osdmap"] } == [3])

        cluster.scripts[0].serve(at: cluster.messengers[0].ownAddresses)
        let map = cluster.scripts[0].state.withLockedValue { $0.monMap }
        client.received(MessageEnvelope(MMonMap(monMap: CephEncoder.encode(map))), on: session)
        #expect(try await client.command(MonClientTests.status).code == 0)
        #expect(client.connection?.isV2 == true)
        await shutdown()
    }
}
