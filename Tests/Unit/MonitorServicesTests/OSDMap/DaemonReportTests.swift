import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// What OSDs say about themselves and about each other.
@Suite struct DaemonReportTests {
    private let cluster: OSDCluster
    private var monitor: StubMonitor { cluster.monitor }
    private var map: OSDMap { cluster.map }

    init() throws { cluster = try OSDCluster(osds: 3, settings: ["mon_osd_laggy_max_interval": "100"]) }

    private func markDown(_ osd: Int32) throws { try monitor.run("osd down", ["ids": .strings(["\(osd)"])]) }

    private func boot(_ osd: Int32, _ change: (inout MOSDBoot) -> Void) throws {
        var message = MOSDBoot(
            clusterAddresses: OSDCluster.addresses(osd, 6804), features: CephFeatures.all.rawValue)
        message.superblock.clusterFSID = monitor.monmap.fsid
        message.superblock.osdFSID = OSDCluster.uuid(osd)
        message.superblock.whoami = osd
        message.superblock.currentEpoch = map.epoch
        message.paxos.version = UInt64(map.epoch)
        change(&message)
        try cluster.tell(message, from: cluster.osd(osd))
    }

    @Test(arguments: [(40, 12), (200, 30)])
    func `an OSD that returns without a restart counts as laggy, up to a limit`(away: Int, interval: UInt32)
        throws
    {
        try markDown(0)
        try cluster.environment.advance(by: .seconds(away))
        try boot(0) { $0.bootEpoch = 2 }
        #expect(map.isUp(0))
        #expect(map.osdXInfos[0].laggyInterval == interval)
        #expect(abs(map.osdXInfos[0].laggyProbability - 0.3) < 0.001)
        try markDown(0)
        try boot(0) { $0.bootEpoch = 2 }
        #expect(abs(map.osdXInfos[0].laggyProbability - 0.51) < 0.001)
    }

    @Test func `an OSD without a required feature stays down, and the log names the feature`() throws {
        try markDown(0)
        try boot(0) { $0.features &= ~CephFeatures.osdRecoveryDeletes.rawValue }
        #expect(map.isDown(0))
        #expect(monitor.loggedLines.contains { $0.contains("lacks CEPH_FEATURE_OSD_RECOVERY_DELETES") })
    }

    @Test func `an OSD that is three releases older than the monitors stays down`() throws {
        let cluster = try OSDCluster(osds: 1, release: .tentacle)
        try cluster.monitor.run("osd down", ["ids": .strings(["0"])])
        var message = MOSDBoot(
            heartbeatBackAddresses: OSDCluster.addresses(0, 7200),
            clusterAddresses: OSDCluster.addresses(0, 6804),
            heartbeatFrontAddresses: OSDCluster.addresses(0, 7204),
            features: CephFeatures.all(of: .quincy).rawValue)
        message.superblock.clusterFSID = cluster.monitor.monmap.fsid
        try cluster.tell(message, from: cluster.osd(0))
        #expect(cluster.map.isDown(0))
        #expect(cluster.monitor.loggedLines.contains { $0.contains("lacks CEPH_FEATURE_SERVER_REEF") })
    }

    @Test(arguments: [false, true]) func `a new OSD is marked in at its boot, unless noin is set`(
        _ isHeld: Bool
    ) throws {
        if isHeld { try monitor.run("osd set", ["key": "noin"]) }
        try monitor.run("osd setmaxosd", ["newmax": 4])
        try boot(3) { _ in }
        #expect(map.isUp(3))
        #expect(map.isIn(3) != isHeld)
        #expect(map.osdUUIDs[3] == OSDCluster.uuid(3))
    }

    @Test func `a failure report counts only in its own cluster and without nodown`() throws {
        var report = cluster.failure(of: 0, for: 60, [.failed, .immediate])
        report.fsid = .zero
        try cluster.tell(report, from: cluster.osd(1))
        try monitor.run("osd set", ["key": "nodown"])
        try cluster.tell(cluster.failure(of: 0, for: 60, [.failed, .immediate]), from: cluster.osd(1))
        try cluster.environment.advance(by: .seconds(1900))
        #expect(map.upOSDCount == 3)
    }

    @Test func `only an OSD itself can say that it is full or dead`() throws {
        let full = MOSDFull(mapEpoch: map.epoch, state: OSDState.full.rawValue)
        try cluster.tell(full, from: cluster.session(EntityName(.osd, 0), OSDCluster.addresses(1, 6800)))
        try cluster.tell(full, from: cluster.session(EntityName(.client, 0), OSDCluster.addresses(0, 6800)))
        #expect(!map.state(of: 0).contains(.full))
        try markDown(0)
        try cluster.tell(
            MOSDMarkMeDead(fsid: monitor.monmap.fsid, targetOSD: 0, epoch: map.epoch), from: cluster.client())
        #expect(map.osdXInfos[0].deadEpoch == 0)
    }

    @Test func `a primary sets and removes a temporary mapping, and a repeated request makes no epoch`()
        throws
    {
        try cluster.createPool("p", pgs: 1)
        let pg = PGID(pool: 1, seed: 0)
        func actingPrimary() -> Int32 {
            let mapper = monitor.services.osdMaps.facts.mapper
            mapper.locate(pg)
            return mapper.placement.actingPrimary
        }
        let others = [0, 1, 2].filter { $0 != actingPrimary() }
        func request(_ osds: [Int32]) throws -> UInt32 {
            let (primary, epoch) = (cluster.osd(actingPrimary()), map.epoch)
            #expect(
                try cluster.tell(MOSDPGTemp(mapEpoch: epoch, pgTemp: [pg: osds]), from: primary).contains {
                    $0 is MOSDMap
                })
            return map.epoch - epoch
        }
        #expect(try request([]) == 0)
        #expect(try request(others) == 1)
        #expect(map.pgTemp[pg] == others)
        #expect(try request(others) == 0)
        try monitor.editOSDMap { $0.draft.setPrimaryTemp(of: pg, to: others[1]) }
        #expect(try request(others) == 1)
        #expect(map.primaryTemp.isEmpty)
        #expect(try request([]) == 1)
        #expect(map.pgTemp.isEmpty)
    }

    @Test func `NUMA lists are shown as numbers`() throws {
        try markDown(0)
        try boot(0) {
            $0.metadata = ["network_numa_nodes": "0,1", "numa_node": "1", "numa_node_cpus": "0-2,8"]
        }
        let output = try monitor.output("osd numa-status", ["format": "json"])
        #expect(
            output.contains(#""network_numa_nodes":[0,1]"#) && output.contains(#""numa_node_cpus":[0,1,2,8]"#)
        )
    }

    @Test func `a FileStore OSD is reported from its boot until it returns with BlueStore`() throws {
        monitor.monmap.minMonRelease = .quincy
        for store in ["filestore", "bluestore"] {
            try markDown(0)
            try boot(0) { $0.metadata = ["osd_objectstore": store] }
            #expect(
                monitor.services.osdMaps.storedHealth.checks.contains("OSD_FILESTORE")
                    == (store == "filestore"))
        }
    }

    @Test func `daemons of an older version are reported after a delay, until they are upgraded`() throws {
        func isReported(after seconds: Int) throws -> Bool {
            try cluster.environment.advance(by: .seconds(seconds))
            return monitor.services.health.report.checks.checks["DAEMON_OLD_VERSION"] != nil
        }
        func restart(_ osd: Int32, at version: String) throws {
            try markDown(osd)
            try boot(osd) { $0.metadata = ["ceph_version_short": version] }
        }
        try monitor.run("config set", ["who": "mon", "name": "mon_warn_older_version_delay", "value": "30"])
        try restart(0, at: "15.2.1")
        #expect(try isReported(after: 45))
        try restart(0, at: "16.2.15")
        #expect(try !isReported(after: 6))
        try restart(0, at: "15.2.1")
        #expect(try !isReported(after: 6))
        #expect(try isReported(after: 45))
        try monitor.run("config set", ["who": "mon", "name": "mon_warn_on_older_version", "value": "false"])
        #expect(try !isReported(after: 6))
    }

    @Test func `an OSD that is down stays in if the interval is zero`() throws {
        try monitor.run("config set", ["who": "mon", "name": "mon_osd_down_out_interval", "value": "0"])
        try monitor.run("config set", ["who": "mon", "name": "mon_osd_min_in_ratio", "value": "0"])
        try markDown(0)
        try cluster.environment.advance(by: .seconds(30))
        #expect(map.isIn(0))
    }
}
