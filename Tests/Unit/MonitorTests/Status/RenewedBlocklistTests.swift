import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import ClusterRecovery
@testable import Consensus
@testable import Monitor
@testable import MonitorServices
@testable import StoreBlame
@testable import StoreHistory

@Suite struct RenewedBlocklistTests {
    private static func entry(seconds: Double) -> [String: CommandValue] {
        ["blocklistop": "add", "addr": "10.0.0.1:0/5", "expire": .float(seconds)]
    }

    private func entries(of monitor: Monitor) -> Int { monitor.services.osdMaps.committed.blocklist.count }

    @Test(arguments: [false, true])
    func `the reply states the later expiry, unless ceph-mon is in the quorum`(withCephMon: Bool) throws {
        let (first, environment) = try TestEnvironment.newCluster()
        first.shutDown()
        let program = withCephMon ? MonitorProgram.cephMon(.pacific) : .swiftCephMon(upTo: .pacific)
        let monitor = try TestEnvironment.start(environment, program: program)
        _ = try monitor.ask("osd blocklist", Self.entry(seconds: 100))
        let status = try monitor.ask("osd blocklist", Self.entry(seconds: 10000)).status
        let listed = try #require(monitor.services.osdMaps.committed.blocklist.map(\.time).first)
        #expect(status.contains("until \(listed) ") == withCephMon)
        #expect(status.hasSuffix("(10000 sec)") == !withCephMon)
    }

    @Test(arguments: [false, true])
    func `a monitor outside the quorum counts with its last report`(keepsRenewals: Bool) throws {
        let quorum = try SteppedQuorum(settings: [:])
        try quorum.run("osd blocklist", Self.entry(seconds: 1000))
        quorum.isolated = 2
        try quorum.advance(seconds: 40)
        let leader = quorum.monitors[0]
        try #require(leader.quorum == [0, 1])
        if !keepsRenewals {
            let report = DaemonMetadata([MonitorProgram.metadataKey: "swift-ceph-mon"])
            leader.turn { MonitorMetadataStore(monitor: leader).propose([2: report]) }
            try quorum.run("config-key set", ["key": "k"])
        }
        var status = ""
        let command = CommandArguments(prefix: "osd blocklist", Self.entry(seconds: 10000))
        leader.execute(command, session: .localAdministrator) { status = $0.status }
        try quorum.advance(seconds: 5)
        #expect(status.hasPrefix("blocklisting "))
        #expect(status.hasSuffix("(10000 sec)") == keepsRenewals)
    }

    @Test func `a renewed entry holds until its new expiry across a restart`() throws {
        let (first, environment) = try TestEnvironment.newCluster()
        for seconds in [20.0, 200] { _ = try first.ask("osd blocklist", Self.entry(seconds: seconds)) }
        first.shutDown()
        let monitor = try TestEnvironment.start(environment)
        try environment.advance(by: .seconds(150))
        #expect(entries(of: monitor) == 1)
        try environment.advance(by: .seconds(70))
        #expect(entries(of: monitor) == 0)
    }

    @Test func `the store of a monitor lists the same expiry as the monitor`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        for seconds in [20.0, 200] { _ = try monitor.ask("osd blocklist", Self.entry(seconds: seconds)) }
        let offline = try Monitor.offline(store: environment.store, name: nil, now: UTime())
        let reply = try #require(offline.answer(CommandArguments(prefix: "osd blocklist ls")))
        #expect(try reply.output == monitor.ask("osd blocklist ls").output)
    }

    @Test func `the history names a renewal`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        for seconds in [20.0, 200] { _ = try monitor.ask("osd blocklist", Self.entry(seconds: seconds)) }
        var changes: [String] = []
        try StoreHistory(reader: environment.store).forEach { changes += $0.changes }
        #expect(changes.count { $0.hasPrefix("renewal of blocklist entry 10.0.0.1:0/5 until ") } == 1)
    }

    @Test func `a store that is rescued from a monitor's store keeps the renewal`() throws {
        let (old, oldEnvironment) = try TestEnvironment.newCluster()
        for seconds in [20.0, 200] { _ = try old.ask("osd blocklist", Self.entry(seconds: seconds)) }
        var inputs = Rescue.Inputs()
        inputs.old = [try StoreSource(name: "old", oldEnvironment.memory)]
        inputs.members = [("a", "127.0.0.1")]
        let environment = TestEnvironment()
        try Rescue(inputs).write { try environment.memory.apply($0) }
        let monitor = try TestEnvironment.start(environment)
        #expect(try monitor.ask("osd blocklist ls").output == old.ask("osd blocklist ls").output)
    }

    @Test func `a renewed entry holds until its new expiry under another leader`() throws {
        let quorum = try SteppedQuorum(settings: [:])
        for seconds in [40.0, 200] { try quorum.run("osd blocklist", Self.entry(seconds: seconds)) }
        let lists = try quorum.monitors.map { monitor in
            var output = ""
            let command = CommandArguments(prefix: "osd blocklist ls")
            monitor.execute(command, session: .localAdministrator) { output = String(buffer: $0.output) }
            try quorum.advance(seconds: 1)
            return output
        }
        #expect(Set(lists).count == 1)
        quorum.isolated = 0
        try quorum.advance(seconds: 150)
        try #require(quorum.monitors[1].isLeader)
        #expect(entries(of: quorum.monitors[1]) == 1)
        try quorum.advance(seconds: 60)
        #expect(entries(of: quorum.monitors[1]) == 0)
    }

    @Test func `a renewal of version 0·11·0, which holds a full map, is not blamed for the state of an OSD`()
        throws
    {
        let (monitor, environment) = try TestEnvironment.newCluster()
        _ = try monitor.ask("osd new", ["uuid": "6f1ea28c-5a0c-4d5e-9d4e-2f1f1b1c9e11"])
        func blame() throws -> [String] {
            try Blame(BlameSubject(["osd", "0"]), in: environment.store).changes(last: 1).shown.map {
                "\($0.title) \($0.version)"
            }
        }
        let before = try blame()
        try #require(!before.isEmpty)
        _ = try monitor.ask("osd blocklist", Self.entry(seconds: 100))
        let service = monitor.services.osdMaps
        let epoch = service.lastCommitted
        var renewal = try OSDMap.Incremental.decode(from: try #require(try service.value(epoch)))
        renewal.fullMap = try #require(try service.value(service.fullKey(epoch)))
        var transaction = StoreTransaction()
        transaction.put(service.name, epoch, renewal.encodedWithCRC(features: renewal.encodeFeatures).bytes)
        try environment.memory.apply(transaction)
        #expect(try blame() == before)
    }
}
