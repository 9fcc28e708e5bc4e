import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

/// A stretch cluster that has lost its western site, and its way back to health.
@Suite struct StretchRecoveryStepTests {
    private let ceph: OSDMapConsole
    private let recover = "osd force_recovery_stretch_mode yes_i_really_mean_it=true"
    private let heal = "osd force_healthy_stretch_mode yes_i_really_mean_it=true"
    private let enable =
        "mon enable_stretch_mode tiebreaker_mon=c new_crush_rule=wide dividing_bucket=datacenter"
    private var modes: [UInt32] { [ceph.map.degradedStretchMode, ceph.map.recoveringStretchMode] }

    init() throws {
        ceph = try OSDMapConsole(osds: 2, pools: ["p"], settings: ["mon_stretch_recovery_min_wait": "1"])
        try ceph.run(
            "osd crush move name=host0 args=[root=default,datacenter=east]",
            "osd crush move name=host1 args=[root=default,datacenter=west]",
            "osd crush rule create-replicated name=wide root=default type=host",
            "mon add name=b addr=127.0.0.2", "mon add name=c addr=127.0.0.3",
            "mon set_location name=a args=[datacenter=east]",
            "mon set_location name=b args=[datacenter=west]",
            "mon set_location name=c args=[datacenter=north]",
            "mon set election_strategy strategy=connectivity")
    }

    /// Ends with no site absent from the quorum, and osd.1 still down.
    private func degrade() throws {
        try ceph.run(enable, "osd down ids=[1]")
        try ceph.wait(6)
        try #require(modes == [1, 0])
        #expect(ceph.monitor.monmap.stretchMarkedDownMonitors == ["b"])
        // The quorum is always mon.a alone, so mon.b moves to its site.
        try ceph.run("mon set_location name=b args=[datacenter=east]")
    }

    private func boot(without missing: CephFeatures = []) throws {
        var message = MOSDBoot(
            clusterAddresses: OSDCluster.addresses(1, 6804),
            features: CephFeatures.all.rawValue & ~missing.rawValue)
        message.superblock.clusterFSID = ceph.monitor.monmap.fsid
        message.superblock.osdFSID = OSDCluster.uuid(1)
        message.superblock.whoami = 1
        message.superblock.currentEpoch = ceph.map.epoch
        message.paxos.version = UInt64(ceph.map.epoch)
        try ceph.cluster.tell(message, from: ceph.cluster.osd(1), wait: .seconds(8))
    }

    private func expectHealthy() throws {
        let pool = try ceph.pool("p")
        #expect(modes == [0, 0])
        #expect(pool.peeringCrushBucketCount == 2)
        #expect(pool.peeringCrushMandatoryMember == PGPool.noItem)
        #expect(pool.minSize == 2)
        #expect(ceph.monitor.monmap.stretchMarkedDownMonitors.isEmpty)
    }

    @Test func `recovery begins when enough OSDs are up, and ends with a clean report`() throws {
        try degrade()
        try ceph.wait(6)
        #expect(modes == [1, 0])
        try boot()
        #expect(modes == [1, 1])
        try ceph.wait(6)
        try ceph.cluster.report(pool: 1) { $0.numObjects = 1 }
        try expectHealthy()
    }

    @Test func `an operator forces recovery first, and health afterwards`() throws {
        try degrade()
        try ceph.refuses(
            "osd force_recovery_stretch_mode", .operationNotPermitted, "will increase pool sizes")
        try ceph.refuses("osd force_healthy_stretch_mode", .operationNotPermitted, "will require peering")
        try ceph.ignores(heal, "Triggering healthy stretch mode")
        try ceph.accepts(recover, "Triggering recovery stretch mode")
        #expect(modes == [1, 1])
        try ceph.ignores(recover, "Triggering recovery stretch mode")
        try ceph.accepts(heal, "Triggering healthy stretch mode")
        try expectHealthy()
    }

    @Test func `a healthy cluster ignores forced recovery, and a new pool spans both sites`() throws {
        try ceph.run(enable, "osd pool create pool=q pg_num=1")
        try ceph.ignores(recover, "Triggering recovery stretch mode")
        #expect(try ceph.pool("q").size == 4)
        #expect(try ceph.pool("q").peeringCrushBucketCount == 2)
    }

    @Test func `an OSD without support for stretch mode stays down`() throws {
        try ceph.run(enable, "osd down ids=[1]")
        // A feature's mask includes shared incarnation bits, so only its lowest bit is cleared.
        try boot(without: CephFeatures(rawValue: 1 << CephFeatures.stretchMode.rawValue.trailingZeroBitCount))
        #expect(ceph.map.isDown(1))
        #expect(ceph.monitor.loggedLines.contains { $0.contains("stretch mode is on and OSD lacks support") })
    }

    @Test func `stretch mode needs sites of equal weight, and replicated pools`() throws {
        try ceph.run("osd crush reweight name=osd.0 weight=2.0")
        try ceph.refuses(enable, .invalid, "have differing weights")
        try ceph.run(
            "osd crush reweight name=osd.0 weight=1.0", "osd pool create pool=e pg_num=1 pool_type=erasure")
        try ceph.refuses(enable, .invalid, "'e' is erasure-coded")
    }
}
