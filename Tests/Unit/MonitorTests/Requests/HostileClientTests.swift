import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import MonitorHarness
import NIOCore
import TestClusters
import TestSupport
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// A short run of `monfuzz clients`, and regression tests from longer runs.
@Suite(.tier(.slow)) struct HostileClientTests {
    @Test(arguments: 0..<8)
    func `Hostile clients leave a monitor alive, its store clean, and others served`(_ number: Int) throws {
        let cluster = try PreparedCluster()
        var run = try HostileRun(on: cluster)
        try run.run(HostileSequence(seed: 13, number: number, length: 80, on: cluster))
    }

    @Test func `An oversized command is rejected before it is parsed`() throws {
        let (monitor, _) = try TestEnvironment.newCluster()
        func answer(_ length: Int) throws -> CommandReply {
            let text = String(repeating: "a", count: length)
            return CommandReply(catching: {
                try monitor.ask(json: #"{"prefix":"log","logtext":["\#(text)"]}"#)
            })
        }
        #expect(try answer(CommandArguments.longest / 2).code == 0)
        let refusal = try answer(CommandArguments.longest)
        #expect(refusal.code == -7)
        #expect(refusal.status.count < 200)
    }

    @Test func `The audit log has the beginning of a long command`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        let session = Session(connection: ConnectionID(1), name: EntityName(.client, 1))
        session.caps = .allowAll
        session.isAuthenticated = true
        monitor.sessionOpened(session)
        let text = #"{"prefix":"osd pool ls","detail":"\#(String(repeating: "a", count: 100_000))"}"#
        let command = MMonCommand(fsid: monitor.monmap.fsid, command: [text])
        monitor.receive(MessageEnvelope(command, tid: 1), on: session.connection)
        try environment.advance(by: .seconds(10))
        let line = try #require(environment.clusterLog.last { $0.message.contains("osd pool ls") }?.message)
        #expect(line.utf8.count < 5000)
        #expect(line.contains("(\(text.utf8.count) bytes in all)"))
    }

    @Test(arguments: ["1e300", "-1e300", "0"])
    func `A huge factor still gives a valid timeout`(_ factor: String) throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        let set = try monitor.ask(
            "config set",
            ["who": "mon", "name": "mon_accept_timeout_factor", "value": .string(factor)])
        #expect(set.code == 0, "\(set.status)")
        #expect(monitor.tunables.acceptTimeoutFactor == Double(factor))
        #expect(monitor.tunables.acceptTimeout >= .zero)
        #expect(environment.failure == nil)
    }

    @Test func `An OSD whose metadata lists excessive CPU ranges is shown without them`() throws {
        let world = try OSDCluster(osds: 1)
        func status(_ cpus: String) throws -> String {
            var boot = MOSDBoot(
                heartbeatBackAddresses: OSDCluster.addresses(0, 7200),
                clusterAddresses: OSDCluster.addresses(0, 6804), bootEpoch: world.map.epoch,
                metadata: ["hostname": "h", "numa_node_cpus": cpus], features: CephFeatures.all.rawValue)
            boot.superblock.clusterFSID = world.monitor.monmap.fsid
            boot.superblock.osdFSID = OSDCluster.uuid(0)
            boot.superblock.whoami = 0
            boot.superblock.currentEpoch = world.map.epoch
            try world.tell(boot, from: world.osd(0), wait: .seconds(5))
            return String(buffer: try world.monitor.ask("osd numa-status", ["format": "json"]).output)
        }
        let repeated = Array(repeating: "0-1023", count: 1000).joined(separator: ",")
        #expect(try status(repeated).utf8.count < 1000)
    }
}
