import CephCluster
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

@Suite struct KeyValueTests {
    @Test func `a scan that is too long for the monitor's thread returns every key once`() throws {
        let (monitor, _) = try TestEnvironment.newCluster()
        let value = String(repeating: "v", count: 60_000)
        for index in 0..<8 {
            _ = try monitor.ask("config-key set", ["key": .string("big/\(index)"), "val": .string(value)])
        }
        let listed = String(buffer: try monitor.ask("config-key ls", ["format": "json"]).output)
        #expect(listed.contains((0..<8).map { "\"big/\($0)\"" }.joined(separator: ",")))
        let dumped = try monitor.ask("config-key dump", ["key": "big/", "format": "json"]).output
        #expect((480_000..<481_000).contains(dumped.readableBytes))
    }

    @Test func `config-key answers as Ceph 16·2 does`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        let set = try monitor.ask("config-key set", ["key": .string("core/a"), "val": .string("x")])
        #expect(set == CommandReply(status: "set core/a"))
        #expect(
            try monitor.ask("config-key get", ["key": .string("core/a")]).output == ByteBuffer(string: "x"))
        #expect(
            try monitor.ask("config-key exists", ["key": .string("core/a")]).status == "key 'core/a' exists")
        let exists = try monitor.ask("config-key exists", ["key": .string("none")])
        #expect(exists == CommandReply(code: -2, status: "key 'none' doesn't exist"))
        #expect(try monitor.ask("config-key get", ["key": .string("none")]) == CommandReply(code: -2))
        #expect(try monitor.ask("config-key set") == CommandReply(code: -22, status: "must specify a key"))
        let ls = try monitor.ask("config-key ls")
        #expect(ls.output == ByteBuffer(string: "[\n    \"core/a\"\n]\n"))
        #expect(try monitor.ask("config-key rm", ["key": .string("core/a")]).status == "key deleted")
        #expect(
            try monitor.ask("config-key ls", ["format": .string("json")]).output == ByteBuffer(string: "[]\n")
        )
        let long = try monitor.ask(
            "config-key set", ["key": .string("k"), "val": .string(String(repeating: "x", count: 70_000))])
        #expect(long.code == -27)
        // Each version's changes must match those in a real store.
        let second = environment.memory.value(of: StoreKey("kv", "2"))
        #expect(
            second
                == ByteBuffer(
                    bytes: [1, 0, 0, 0, 6, 0, 0, 0] + Array("core/a".utf8) + [1, 1, 0, 0, 0, 0x78]))
    }

    @Test func `batched changes share one round, and none is acknowledged before its commit`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        let before = monitor.paxos.lastCommitted
        let session = Session(connection: ConnectionID(9), name: EntityName(.client, 9))
        session.caps = .allowAll
        var answers: [String] = []
        monitor.isGathering = true
        for key in ["a", "b", "c"] {
            let command = CommandArguments(prefix: "config-key set", ["key": .string(key)])
            monitor.execute(command, session: session) { answers.append($0.status) }
            try environment.completeWrites()
        }
        #expect(answers.isEmpty)
        monitor.isGathering = false
        try environment.completeWrites()
        #expect(answers == ["set a", "set b", "set c"])
        #expect(monitor.paxos.lastCommitted == before + 1)
    }

    @Test(arguments: ["last_committed", "first_committed", "format_version", "full_latest", "7", "full_7"])
    func `A key may have a name that means something elsewhere in the store`(_ name: String) throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        let version = monitor.services.keyValues.lastCommitted
        for value in ["x", "", "12345678"] {
            #expect(
                try monitor.ask("config-key set", ["key": .string(name), "val": .string(value)]).code == 0)
            #expect(
                try monitor.ask("config-key get", ["key": .string(name)]).output == ByteBuffer(string: value))
        }
        #expect(monitor.isLeader && monitor.services.keyValues.lastCommitted == version + 3)
        monitor.shutDown()
        let again = try TestEnvironment.start(environment)
        #expect(
            try again.ask("config-key get", ["key": .string(name)]).output == ByteBuffer(string: "12345678"))
    }

    @Test func `A change that is too large for the peons is rejected`() throws {
        let options = MonitorOptions(["mon_config_key_max_entry_size": "200000000"])
        let (monitor, _) = try TestEnvironment.newCluster(options: options)
        // The Paxos value contains the data twice: under the key, and in the list of changes.
        func set(_ bytes: Int) throws -> CommandReply {
            try monitor.ask("config-key set", ["key": "k"], input: ByteBuffer(repeating: 0x61, count: bytes))
        }
        #expect(try set(60 << 20).code == -27)
        #expect(try monitor.ask("config-key exists", ["key": "k"]).code != 0)
        #expect(try set(1 << 20).code == 0)
    }

    @Test func `changes that come while a round is in flight go into one round together`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        let session = Session(connection: ConnectionID(1), name: EntityName(.client, 1))
        session.caps = .allowAll
        let before = monitor.paxos.counters.commits
        var answers = 0
        monitor.turn {
            for number in 0..<32 {
                let key = CommandValue.string("k\(number)")
                monitor.execute(
                    CommandArguments(prefix: "config-key set", ["key": key, "val": key]), session: session
                ) {
                    if $0.code == 0 { answers += 1 }
                }
            }
        }
        #expect(answers == 0)
        try environment.completeWrites()
        #expect(answers == 32)
        #expect(monitor.paxos.counters.commits - before <= 2)
        #expect(try environment.memory.keys(of: "mon_config_key").count == 32)
    }

    @Test func `a logged line is committed, and log last shows it after a restart`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        #expect(try monitor.ask("log", ["logtext": .strings(["hello", "there"])]) == CommandReply())
        monitor.shutDown()
        let second = try TestEnvironment.start(environment)
        let last = String(buffer: try second.ask("log last", ["num": .int(1)]).output)
        #expect(last.contains(" : cluster [INF] hello there\n"))
        #expect(try second.ask("log last", ["level": .string("bogus")]).status == "Invalid severity 'bogus'")
    }

    @Test func `the Paxos log is trimmed, and keeps what the options say`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        monitor.tunables.paxosMin = 20
        monitor.tunables.paxosTrimMin = 10
        for number in 0..<60 {
            _ = try monitor.ask("config-key set", ["key": .string("k"), "val": .string("\(number)")])
        }
        let first = monitor.paxos.firstCommitted
        #expect(first > 1)
        #expect(monitor.paxos.lastCommitted - first <= 31)
        #expect(environment.memory.value(of: StoreKey("paxos", String(first - 1))) == nil)
        #expect(environment.memory.value(of: StoreKey("paxos", String(first))) != nil)
    }

    /// After an election the client's requests may run again, and would take the key back through the values of their version.
    @Test func `a version has one change of a key by each client, and keeps the order of the requests`()
        throws
    {
        let (monitor, environment) = try TestEnvironment.newCluster()
        let before = monitor.services.keyValues.lastCommitted
        var versions: [UInt64] = []
        monitor.isGathering = true
        for (client, key) in [(1, "a"), (2, "a"), (1, "b"), (1, "a"), (1, "c"), (1, "a")] {
            let session = Session(
                connection: ConnectionID(UInt64(client)), name: EntityName(.client, Int64(client)))
            session.caps = .allowAll
            monitor.execute(
                CommandArguments(prefix: "config-key set", ["key": .string(key)]), session: session
            ) { _ in
                versions.append(monitor.services.keyValues.lastCommitted - before)
            }
        }
        monitor.isGathering = false
        try environment.advance(by: .seconds(1))
        #expect(versions == [1, 1, 1, 2, 2, 3])
    }
}
