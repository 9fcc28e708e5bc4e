import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// A failure report counts until it is cancelled or stale, whichever monitor leads.
@Suite struct FailureReportTests {

    /// Three monitors, and four OSDs that are connected to one of them. osd.0 and osd.1 report osd.3.
    private struct Cluster {
        let quorum: SteppedQuorum
        let rank: Int
        private(set) var osds: [Session] = []
        var monitor: Monitor { quorum.monitors[rank] }
        var map: OSDMap { monitor.services.osdMaps.committed }

        init(osdsAt rank: Int) throws {
            quorum = try SteppedQuorum(settings: ["osd_heartbeat_grace": "60"])
            self.rank = rank
            let admin = quorum.connect(EntityName(.client, 1), at: EntityAddressVector(), to: 0)
            for osd in 0..<4 as Range<Int32> {
                let arguments = CommandArguments(
                    prefix: "osd new", ["uuid": .string("\(OSDCluster.uuid(osd))")])
                quorum.monitors[0].execute(arguments, session: admin) { _ in }
                try quorum.advance(seconds: 1)
                let session = quorum.connect(
                    EntityName(.osd, Int64(osd)), at: OSDCluster.addresses(osd, 6800), to: rank)
                var boot = MOSDBoot(
                    clusterAddresses: OSDCluster.addresses(osd, 6804), features: CephFeatures.all.rawValue)
                boot.superblock.clusterFSID = monitor.monmap.fsid
                boot.superblock.osdFSID = OSDCluster.uuid(osd)
                monitor.receive(MessageEnvelope(boot), on: session.connection)
                osds.append(session)
            }
            try quorum.advance(seconds: 2)
            try #require(map.upOSDCount == 4)
        }

        func report(_ flags: MOSDFailure.Flags) throws {
            let message = MOSDFailure(
                fsid: monitor.monmap.fsid, targetOSD: 3, targetAddresses: OSDCluster.addresses(3, 6800),
                epoch: map.epoch, flags: flags, failedFor: 10)
            for session in osds.prefix(2) {
                monitor.receive(MessageEnvelope(message), on: session.connection)
            }
            try quorum.advance(seconds: 1)
        }
    }

    @Test func `ops lists the reports that the leader holds, until they are cancelled`() throws {
        let cluster = try Cluster(osdsAt: 1)
        func listed() -> Int {
            var formatter = CephFormatter(.json)
            formatter.object("ops") { cluster.quorum.monitors[0].dumpOperations(to: &$0) }
            return formatter.text.ranges(of: "osd_failure(").count
        }
        try cluster.report(.failed)
        #expect(listed() == 2)
        try cluster.report([])
        #expect(listed() == 0)
    }

    @Test func `reports reach the next leader when their leader becomes a peon`() throws {
        let cluster = try Cluster(osdsAt: 1)
        cluster.quorum.isolated = 0
        try cluster.quorum.advance(seconds: 30)
        try #require(cluster.monitor.isLeader)
        try cluster.report(.failed)
        cluster.quorum.isolated = nil
        try cluster.quorum.advance(seconds: 30)
        try #require(cluster.monitor.isPeon && cluster.map.isUp(3))
        try cluster.quorum.advance(seconds: 30)
        #expect(cluster.map.isDown(3))
    }

    @Test func `reports outlive a leader that is lost`() throws {
        let cluster = try Cluster(osdsAt: 2)
        try cluster.report(.failed)
        cluster.quorum.isolated = 0
        try cluster.quorum.advance(seconds: 60)
        #expect(cluster.map.isDown(3))
        let maps = cluster.quorum.sent.filter { $0.connection == cluster.osds[0].connection }
        #expect(maps.contains { ($0.message.body as? MOSDMap)?.newestMap == cluster.map.epoch })
    }

    @Test func `a cancelled report is not replayed after an election`() throws {
        let cluster = try Cluster(osdsAt: 1)
        try cluster.report(.failed)
        try cluster.report([])
        cluster.quorum.isolated = 2
        try cluster.quorum.advance(seconds: 90)
        #expect(cluster.monitor.quorum.count == 2 && cluster.map.isUp(3))
    }

    @Test func `a returning leader forgets reports that were cancelled in its absence`() throws {
        let cluster = try Cluster(osdsAt: 1)
        try cluster.report(.failed)
        cluster.quorum.isolated = 0
        try cluster.quorum.advance(seconds: 30)
        try cluster.report([])
        cluster.quorum.isolated = nil
        try cluster.quorum.advance(seconds: 50)
        #expect(cluster.quorum.monitors[0].isLeader && cluster.map.isUp(3))
    }

    @Test func `a stale report expires`() throws {
        let world = try OSDCluster(osds: 4, settings: ["osd_heartbeat_stale": "60"])
        try world.tell(world.failure(of: 3, for: 30, .failed), from: world.osd(0), wait: .seconds(60))
        try world.tell(world.failure(of: 3, for: 30, .failed), from: world.osd(1), wait: .seconds(10))
        #expect(world.map.isUp(3))
    }

    @Test func `a cancellation counts while nodown is set`() throws {
        let world = try OSDCluster(osds: 4)
        for osd in [0, 1] as [Int32] {
            try world.tell(world.failure(of: 3, for: 0, .failed), from: world.osd(osd))
        }
        _ = try world.monitor.ask("osd set", ["key": .string("nodown")])
        for osd in [0, 1] as [Int32] {
            try world.tell(world.failure(of: 3, for: 0, []), from: world.osd(osd))
        }
        _ = try world.monitor.ask("osd unset", ["key": .string("nodown")])
        try world.environment.advance(by: .seconds(60))
        #expect(world.map.isUp(3))
    }

    @Test func `a peon sends the maps that a ceph-mon leader delegates to it`() throws {
        let cluster = try Cluster(osdsAt: 1)
        let (peon, session) = (cluster.monitor, cluster.osds[0])
        session.osdEpoch = 0
        cluster.quorum.isolated = 0
        peon.receive(MessageEnvelope(MOSDPGCreated(pgid: PGID(pool: 1, seed: 0))), on: session.connection)
        let sent = try #require(peon.environment as? TestEnvironment).sentToMonitors
        let forward = try #require(sent.compactMap { $0.message.body as? MForward }.last)
        let route = MRoute(sessionMonTid: forward.tid, sendOSDMapFirst: 2)
        peon.receive(MessageEnvelope(route), on: ConnectionID(0))
        try cluster.quorum.advance(seconds: 1)
        let last = cluster.quorum.sent.last { $0.connection == session.connection }?.message.body as? MOSDMap
        #expect(last?.incrementalMaps.keys == Array(2...cluster.map.epoch))
    }

    @Test func `a peon sends its own copy of the maps to the OSDs that boot through it`() throws {
        let cluster = try Cluster(osdsAt: 1)
        let routes = cluster.quorum.peerMessages.compactMap { $0.message.body as? MRoute }
        #expect(routes.count { $0.sendOSDMapFirst > 0 } == 4)
        #expect(!routes.contains { $0.message?.message.body is MOSDMap })
        for (session, info) in zip(cluster.osds, cluster.map.osdInfos) {
            #expect(session.osdEpoch >= info.upFrom)
        }
    }

    @Test func `an OSD gets the maps for a request that committed just before the leader was lost`() throws {
        let cluster = try Cluster(osdsAt: 2)
        let (session, epoch) = (cluster.osds[0], cluster.map.epoch)
        cluster.quorum.loses = { $0 is MRoute }
        let alive = MOSDAlive(paxos: PaxosServiceHeader(version: UInt64(epoch)), want: epoch)
        cluster.monitor.receive(MessageEnvelope(alive), on: session.connection)
        try cluster.quorum.advance(seconds: 2)
        try #require(cluster.map.osdInfos[0].upThru == epoch && session.osdEpoch <= epoch)
        cluster.quorum.isolated = 0
        try cluster.quorum.advance(seconds: 10)
        #expect(session.osdEpoch > epoch)
    }
}
