import CephCluster
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct ConfigServiceTests {
    @Test func `config and config-key answer as Ceph's monitor does`() throws {
        let (monitor, environment) = try RecordedAnswers.newMonitor()
        try RecordedAnswers("config").replay(on: monitor)
        #expect(environment.failure == nil)
    }

    @Test func `A file without a final newline is assimilated`() throws {
        let (monitor, _) = try RecordedAnswers.newMonitor()
        let file = ByteBuffer(string: "[osd]\nosd_max_backfills = 7")
        #expect(try monitor.ask("config assimilate-conf", input: file).code == 0)
        let reply = try monitor.ask("config get", ["who": "osd", "key": "osd_max_backfills"])
        #expect(reply.output.cephText == "7\n")
    }

    private func subscriber(_ monitor: StubMonitor, _ name: String, to what: String) throws -> Session {
        let name = try #require(AuthEntityName(name))
        let session = Session(connection: ConnectionID(7), name: EntityName(name.type, 0), authName: name)
        session.isAuthenticated = true
        session.caps = .allowAll
        session.subscribe(to: what, Subscription(next: 0, isOneTime: false))
        monitor.sessionOpened(session)
        return session
    }

    @Test func `Subscribers are sent their options, and again only when these change`() throws {
        let (monitor, environment) = try RecordedAnswers.newMonitor()
        _ = try subscriber(monitor, "mds.a", to: "config")
        func news() -> [MConfig] { environment.sent.compactMap { $0.message.body as? MConfig } }
        func set(_ who: String, _ name: String, _ value: String) throws {
            let arguments: [String: CommandValue] = [
                "who": .string(who), "name": .string(name), "value": .string(value),
            ]
            #expect(try monitor.ask("config set", arguments).code == 0)
        }
        try set("mds", "mds_cache_memory_limit", "1G")
        #expect(news().last == MConfig(config: ["mds_cache_memory_limit": "1073741824"]))
        let count = news().count
        try set("osd", "osd_max_backfills", "3")
        #expect(news().count == count)
        try set("mds.a", "mds_cache_memory_limit", "2Gi")
        #expect(news().last == MConfig(config: ["mds_cache_memory_limit": "2147483648"]))
    }

    @Test func `Setting an option that this monitor does not use gives a warning`() throws {
        let (monitor, _) = try RecordedAnswers.newMonitor()
        func set(_ who: String, _ name: String, _ value: String) throws -> CommandReply {
            try monitor.ask(
                "config set", ["who": .string(who), "name": .string(name), "value": .string(value)])
        }
        let note =
            "mon_sync_debug is stored, and has no effect on this monitor: swift-ceph-mon doesn't use it"
        for who in ["mon", "mon.a", "global"] {
            #expect(try set(who, "mon_sync_debug", "true") == CommandReply(status: note))
        }
        // No warning is given if the option is set for other daemons, or if this monitor uses it.
        #expect(try set("osd", "ms_die_on_bug", "false") == CommandReply())
        #expect(try set("mon", "mon_lease", "6") == CommandReply())
        let help = try monitor.ask("config help", ["key": "mon_sync_debug"])
        #expect(String(buffer: help.output).hasSuffix("swift-ceph-mon doesn't use this option.\n"))
    }

    @Test func `A client gets its options before it has a key`() throws {
        let (monitor, environment) = try RecordedAnswers.newMonitor()
        let session = try subscriber(monitor, "client.x", to: "none")
        let arguments: [String: CommandValue] = [
            "who": .string("client"), "name": .string("rbd_cache"), "value": .string("false"),
        ]
        #expect(try monitor.ask("config set", arguments).code == 0)
        let name = try #require(AuthEntityName("client.x"))
        monitor.deliver(MessageEnvelope(MGetConfig(name: name)), on: session.connection)
        #expect(environment.sent.last?.message.body as? MConfig == MConfig(config: ["rbd_cache": "false"]))
    }

    @Test func `The monitor applies its own options as soon as they are committed`() throws {
        let (monitor, environment) = try RecordedAnswers.newMonitor()
        #expect(monitor.tunables.lease == .seconds(5))
        let arguments: [String: CommandValue] = [
            "who": .string("mon"), "name": .string("mon_lease"), "value": .string("7"),
        ]
        #expect(try monitor.ask("config set", arguments).code == 0)
        #expect(monitor.tunables.lease == .seconds(7))
        monitor.shutDown()
        let second = try StubMonitor.started(in: environment)
        #expect(second.tunables.lease == .seconds(7))
        #expect(try second.ask("config reset", ["num": .int(1)]).code == 0)
        #expect(second.tunables.lease == .seconds(5))
        let log = try second.ask("config log", ["num": .int(1)]).output
        #expect(String(buffer: log).hasSuffix(" --- reset to 1 ---\n- mon/mon_lease = 7.000000\n"))
    }

    @Test func `A reset that changes nothing does not describe the next change`() throws {
        let (monitor, _) = try StubMonitor.newCluster()
        let version = Int64(monitor.services.config.lastCommitted)
        #expect(try monitor.ask("config reset", ["num": .int(version)]).code == 0)
        #expect(
            try monitor.ask("config set", ["who": "osd", "name": "osd_max_backfills", "value": "2"]).code == 0
        )
        let log = String(buffer: try monitor.ask("config log", ["num": .int(1)]).output)
        #expect(log.hasSuffix("+ osd/osd_max_backfills = 2\n"))
        #expect(!log.contains("reset to"))
    }

    @Test func `A reset undoes a change that arrives just before it`() throws {
        let (monitor, environment) = try StubMonitor.newCluster()
        let session = Session(connection: ConnectionID(7), name: EntityName(.client, 7))
        session.caps = .allowAll
        let version = Int64(monitor.services.config.lastCommitted)
        var codes: [Int32] = []
        monitor.turn {
            for command in [
                CommandArguments(
                    prefix: "config set", ["who": "osd", "name": "osd_max_backfills", "value": "2"]),
                CommandArguments(prefix: "config reset", ["num": .int(version)]),
            ] {
                monitor.execute(command, session: session) { codes.append($0.code) }
            }
        }
        try environment.advance(by: .seconds(3))
        #expect(codes == [0, 0])
        #expect(
            try environment.store.value(of: StoreKey("mon_config_key", "config/osd/osd_max_backfills")) == nil
        )
    }

    @Test(arguments: [["1", ""], ["1", "", "2"], ["1", "2", ""]])
    func `Changes of one option that arrive together apply in order`(values: [String]) throws {
        let (monitor, environment) = try StubMonitor.newCluster()
        let session = Session(connection: ConnectionID(7), name: EntityName(.client, 7))
        session.caps = .allowAll
        var codes: [Int32] = []
        monitor.turn {
            for value in values {
                var arguments: [String: CommandValue] = ["who": "osd", "name": "osd_max_backfills"]
                if !value.isEmpty { arguments["value"] = .string(value) }
                let command = CommandArguments(prefix: value.isEmpty ? "config rm" : "config set", arguments)
                monitor.execute(command, session: session) { codes.append($0.code) }
            }
        }
        try environment.advance(by: .seconds(3))
        #expect(codes == values.map { _ in 0 })
        let stored = try environment.store.value(
            of: StoreKey("mon_config_key", "config/osd/osd_max_backfills"))
        let text = stored.map { String(buffer: $0) } ?? ""
        #expect(text == values.last)
    }

    @Test func `Outdated keys are migrated on a tick`() throws {
        let (monitor, environment) = try RecordedAnswers.newMonitor()
        monitor.shutDown()
        var transaction = StoreTransaction()
        transaction.put("mon_config_key", "config/mon_mds_blacklist_interval", ByteBuffer(string: "4000"))
        try environment.memory.apply(transaction)
        let second = try StubMonitor.started(in: environment)
        try environment.advance(by: .seconds(10))
        let keys = second.services.keyValues
        #expect(try keys.storedValue("config/mon_mds_blacklist_interval") == nil)
        #expect(try !keys.stored(beginningWith: "config/").isEmpty)
    }
}

@Suite struct LogServiceTests {
    @Test func `log writes at the level that the command names`() throws {
        let (monitor, environment) = try StubMonitor.newCluster()
        #expect(try monitor.ask(json: #"{"prefix":"log","level":"warn","logtext":["from rgw"]}"#).code == 0)
        try environment.advance(by: .seconds(2))
        #expect(environment.clusterLog.first { $0.message == "from rgw" }?.priority == .warn)
    }

    @Test func `log and log last answer as Ceph's monitor does`() throws {
        let (monitor, environment) = try RecordedAnswers.newMonitor()
        var recorded = try RecordedAnswers("log").answers
        // The recording has ceph-mon's own log lines in between.
        recorded.removeAll { $0.command.contains("\"level\": \"warn\"") }
        try RecordedAnswers(recorded).replay(on: monitor)
        #expect(environment.clusterLog.map(\.message).suffix(3) == ["hello", "hello world 3", ""])
    }

    @Test func `a module option can be set for one manager, and is checked like the option itself`() throws {
        let (monitor, _) = try StubMonitor.newCluster(release: .tentacle)
        try monitor.startManager(named: "x")
        func set(_ path: String, _ value: String) throws -> Int32 {
            try monitor.ask(
                "config set", ["who": "mgr", "name": .string("mgr/\(path)"), "value": .string(value)]
            ).code
        }
        func get(_ path: String) throws -> String {
            String(
                buffer: try monitor.ask("config get", ["who": "mgr", "key": .string("mgr/\(path)")]).output)
        }
        #expect(try set("prometheus/x/server_port", "9284") == 0)
        #expect(try set("prometheus/y/server_port", "9285") == 0)
        #expect(try set("prometheus/x/server_port", "many") == -22)
        #expect(try set("prometheus/x/no_such_option", "1") == -22)
        let values = try ["x/", "y/", "z/", ""].map { try get("prometheus/\($0)server_port") }
        #expect(values == ["9284\n", "9285\n", "9283\n", "9283\n"])
        let dump = String(buffer: try monitor.ask("config dump", ["format": "json"]).output)
        #expect(dump.contains(#""name":"mgr/prometheus/x/server_port","value":"9284","level":"advanced""#))
    }
}
