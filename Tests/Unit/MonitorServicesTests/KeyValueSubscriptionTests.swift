import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct KeyValueSubscriptionTests {
    private let cluster: OSDCluster
    private let client: Session

    init() throws {
        cluster = try OSDCluster(osds: 0)
        client = cluster.client()
        for key in ["a/1", "a/2", "b/1"] { try set(key) }
    }

    private func set(_ key: String) throws {
        try cluster.monitor.run("config-key set", ["key": .string(key), "val": "v"])
    }

    private func subscribe(_ name: String, isOneTime: Bool) {
        client.subscribe(to: name, Subscription(next: 0, isOneTime: isOneTime))
        cluster.monitor.turn {
            for service in cluster.monitor.services.all { service.checkSubscriptions(of: client) }
        }
    }

    private var updates: [MKVData] { cluster.environment.sent.compactMap { $0.message.body as? MKVData } }

    @Test func `a subscriber gets the keys with its prefix, and then their changes in every version`() throws
    {
        subscribe("kv:a/", isOneTime: false)
        try set("b/2")
        try cluster.monitor.run("config-key rm", ["key": "a/1"])
        try set("a/3")
        let value = ByteBuffer(string: "v")
        #expect(updates.map(\.values) == [["a/1": value, "a/2": value], [:], ["a/1": nil], ["a/3": value]])
        #expect(
            updates.map(\.isIncremental) == [false, true, true, true]
                && updates.allSatisfy { $0.prefix == "a/" })
        let first = try #require(updates.first?.version)
        #expect(updates.map(\.version) == [first, first + 1, first + 2, first + 3])
    }

    @Test(arguments: ["kv:none/", "config"]) func `a one-time subscription ends with its answer`(
        _ name: String
    ) throws {
        subscribe(name, isOneTime: true)
        #expect(client.subscriptions[name] == nil)
        #expect(updates.count == (name == "config" ? 0 : 1))
    }
}
