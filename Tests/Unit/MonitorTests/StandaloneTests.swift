import CephCluster
import CephEncoding
import ConsensusTypes
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

@Suite struct StandaloneTests {
    @Test func `a new cluster's only monitor leads and commits the first monmap`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        #expect(environment.failure == nil)
        #expect(monitor.isLeader)
        #expect(monitor.electionEpoch == 3)
        #expect(monitor.monmap.epoch == 1)
        #expect(monitor.paxos.isActive)
        #expect(try environment.memory.version("monmap", "last_committed") == 1)
        #expect(try environment.memory.version("paxos", "first_committed") == 1)
        #expect(environment.memory.value(of: StoreKey("mkfs", "monmap")) == nil)
        #expect(
            try monitor.ask("fsid").output == ByteBuffer(string: "01234567-89ab-cdef-fedc-ba9876543210\n"))
    }

    @Test func `an unknown command is refused as Ceph refuses it`() throws {
        let (monitor, _) = try TestEnvironment.newCluster()
        let answer = try monitor.ask("osd fly")
        #expect(answer.code == -22)
        #expect(answer.status == "command not known")
    }

    @Test func `a restarted monitor resumes from its stored state`() throws {
        let (first, environment) = try TestEnvironment.newCluster()
        let committed = first.paxos.lastCommitted
        first.shutDown()
        let second = try TestEnvironment.start(environment)
        #expect(second.isLeader)
        #expect(second.electionEpoch == 5)
        #expect(second.paxos.lastCommitted >= committed)
        #expect(second.monmap.epoch == 1)
    }

    @Test func `a value accepted before a crash is committed after it`() throws {
        let (first, environment) = try TestEnvironment.newCluster()
        let next = first.paxos.lastCommitted + 1
        first.shutDown()
        var value = StoreTransaction()
        value.put("kv-test", "key", version: 7)
        try environment.memory.apply(
            first.paxos.acceptanceTransaction(
                for: CephEncoder.encode(value), as: next, pn: first.paxos.acceptedPN))
        let second = try TestEnvironment.start(environment)
        #expect(second.paxos.lastCommitted >= next)
        #expect(try environment.memory.version("kv-test", "key") == 7)
    }

    @Test func `a log whose first version is 0 is trimmed too`() throws {
        let (first, environment) = try TestEnvironment.newCluster()
        first.shutDown()
        var damage = StoreTransaction()
        damage.put("paxos", "first_committed", version: 0)
        try environment.memory.apply(damage)
        let second = try TestEnvironment.start(environment)
        (second.tunables.paxosMin, second.tunables.paxosTrimMin) = (2, 1)
        for number in 0..<5 {
            let value = CommandValue.string("\(number)")
            #expect(try second.ask("config-key set", ["key": .string("key"), "val": value]).code == 0)
        }
        #expect(environment.failure == nil)
        #expect(try environment.memory.version("paxos", "first_committed") ?? 0 > 0)
    }

    @Test func `the store is compacted on bootstrap when the option asks for it, and only then`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        #expect(environment.compactions == 0)
        monitor.tunables.compactOnBootstrap = true
        monitor.turn { monitor.member.bootstrap() }
        try environment.completeWrites()
        #expect(environment.compactions == 1)
        #expect(monitor.isLeader)
        #expect(environment.lines.contains { $0.contains("finished compaction") })
    }
}

@Suite struct DamagedCounterTests {
    @Test(arguments: ["paxos", "kv", "logm", "auth", "osdmap"])
    func `a counter that no cluster reaches keeps the monitor from starting, and is named`(_ prefix: String)
        throws
    {
        let (monitor, environment) = try TestEnvironment.newCluster()
        monitor.shutDown()
        var damage = StoreTransaction()
        damage.put(prefix, "last_committed", version: .max)
        try environment.memory.apply(damage)
        let error = #expect(throws: MonitorStartError.self) { try TestEnvironment.start(environment) }
        let text = try #require(error).description
        #expect(text.contains("\(prefix)/last_committed is 18446744073709551615"))
        #expect(text.contains("monstore-tool PATH check"))
    }

    /// ceph-mon runs on such stores.
    @Test(arguments: ["logm", "osdmap", "auth", "monmap"])
    func `a first version above the last one does not prevent startup`(_ prefix: String) throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        monitor.shutDown()
        var damage = StoreTransaction()
        damage.put(prefix, "first_committed", version: 1000)
        try environment.memory.apply(damage)
        let second = try TestEnvironment.start(environment)
        #expect(second.isLeader)
        #expect(try second.ask("log", ["logtext": .strings(["hello"])]).code == 0)
        #expect(environment.failure == nil)
        #expect(environment.lines.contains { $0.contains("\(prefix)/first_committed is 1000, but") })
    }

    @Test func `rebuilding an earlier state does not hang on a huge last_committed`() throws {
        let (_, environment) = try TestEnvironment.newCluster()
        var damage = StoreTransaction()
        damage.put("paxos", "last_committed", version: .max)
        try environment.memory.apply(damage)
        let (past, _) = try PastStore.make(from: environment.memory, at: 1)
        #expect(try past.version("paxos", "last_committed") == 1)
    }
}
