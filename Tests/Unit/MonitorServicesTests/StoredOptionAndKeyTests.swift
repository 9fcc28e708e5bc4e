import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct StoredOptionAndKeyTests {
    private let bench: ServiceBench
    private var config: ConfigService { bench.services.config }
    private var keys: KeyValueService { bench.services.keyValues }

    init() throws { bench = try ServiceBench(.pacific, ["mon_config_key_max_entry_size": "4"]) }

    private func updates(from version: UInt64) -> [MKVData] {
        let session = ServiceBench.session()
        session.subscribe(to: "kv:a", Subscription(next: version, isOneTime: false))
        bench.effects = []
        keys.checkSubscriptions(of: session)
        return bench.sent(MKVData.self)
    }

    @Test func `an option that is needed to reach the monitors cannot be stored by them`() throws {
        #expect(
            try bench.ask("config set", ["who": "global", "name": "mon_host", "value": "a"])
                == CommandReply(code: -22, status: "mon_host is special and cannot be stored by the mon"))
    }

    @Test func `a reset to version zero removes every option`() throws {
        try bench.ask("config set", ["who": "osd", "name": "osd_max_backfills", "value": "3"])
        #expect(try keys.stored(beginningWith: "config/").count == 1)
        #expect(try bench.ask("config reset", ["num": 0]) == CommandReply())
        #expect(try keys.stored(beginningWith: "config/").isEmpty)
    }

    @Test func `the options are applied once for each version`() throws {
        try config.updateFromPaxos()
        #expect(bench.effects.isEmpty)
    }

    @Test func `a key without a section is repaired when both services can be written`() throws {
        try bench.store {
            for key in ["config/osd_max_backfills", "config/global/osd_max_backfills"] {
                $0.put(StorePrefix.configKeys, key, ByteBuffer(string: "3"))
            }
        }
        try config.reload()
        for service: ServiceState in [config, keys] {
            service.hasPending = false
            config.tick()
            #expect(keys.pending.changes.isEmpty)
            service.hasPending = true
        }
        config.tick()
        try bench.commit()
        #expect(try keys.stored(beginningWith: "config/").map(\.key) == ["config/global/osd_max_backfills"])
        #expect(try config.changeSet(config.lastCommitted).changes.keys == ["osd_max_backfills"])
    }

    @Test func `a value may have exactly the configured size`() throws {
        #expect(
            try bench.ask("config-key set", ["key": "a", "val": "1234"]) == CommandReply(status: "set a"))
        #expect(try bench.ask("config-key set", ["key": "a", "val": "12345"]).code == -27)
        #expect(try keys.storedValue("a") == ByteBuffer(string: "1234"))
    }

    @Test(arguments: [(1, "reply"), (0, "later")])
    func `a scan moves to another thread after 256 KiB`(_ spare: Int, _ step: String) throws {
        bench.environment.backgroundWork = []
        try bench.store {
            // A key costs 256 bytes besides its name and value.
            $0.put(StorePrefix.configKeys, "A", ByteBuffer(repeating: 0, count: (256 << 10) - 257 - spare))
            $0.put(StorePrefix.configKeys, "B", ByteBuffer(string: "x"))
        }
        let scan = try KeyScan(of: keys.store, beginningWith: "", keepsValues: false)
        try #require(try bench.environment.memory.keys(of: StorePrefix.configKeys).count == 2)
        let outcome = try scan.reply(try bench.call("config-key ls")) { _ in CommandReply() }
        #expect(ServiceBench.step(outcome) == step)
    }

    @Test func `a subscriber gets all keys unless the version before its next one is stored`() throws {
        for key: CommandValue in ["a1", "a2", "a3"] {
            try bench.ask("config-key set", ["key": key, "val": "v"])
        }
        let last = keys.lastCommitted
        keys.firstCommitted = last - 1
        #expect(updates(from: last + 1).isEmpty)
        #expect(updates(from: last).map(\.values.keys) == [["a3"]])
        #expect(updates(from: last - 1).map(\.values.keys) == [["a1", "a2", "a3"]])
        #expect(updates(from: last - 1).map(\.isIncremental) == [false])
        keys.firstCommitted = 0
        #expect(updates(from: 1).map(\.isIncremental) == [false])
    }

    @Test func `a value without a channel applies to all other channels`() {
        #expect(ChannelValues("true audit=false").all == ["default": "true", "audit": "false"])
    }
}
