import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

/// Messages from OSDs that repeat a known state, are outdated, or come from an OSD that is down.
@Suite struct OSDMessageEdgeTests {
    private let ceph: OSDMapConsole
    private var cluster: OSDCluster { ceph.cluster }
    private var map: OSDMap { ceph.map }
    private var seen: PaxosServiceHeader { PaxosServiceHeader(version: UInt64(map.epoch)) }

    init() throws { ceph = try OSDMapConsole(osds: 2, settings: ["mon_osd_laggy_max_interval": "0"]) }

    /// Sends a message on a new session, and returns the epochs of the incrementals in the reply.
    @discardableResult private func send(_ message: any CephMessage, from osd: Int32) throws -> [UInt32] {
        let session = cluster.session(EntityName(.osd, Int64(osd)), OSDCluster.addresses(osd, 6800))
        return try cluster.tell(message, from: session).compactMap { $0 as? MOSDMap }.flatMap(
            \.incrementalMaps.keys)
    }

    private func boot(_ osd: Int32) throws {
        var message = MOSDBoot(
            clusterAddresses: OSDCluster.addresses(osd, 6804), features: CephFeatures.all.rawValue)
        message.superblock.clusterFSID = ceph.monitor.monmap.fsid
        message.superblock.osdFSID = OSDCluster.uuid(osd)
        message.superblock.whoami = osd
        message.superblock.currentEpoch = map.epoch
        message.paxos = seen
        message.bootEpoch = 2
        try send(message, from: osd)
    }

    @Test func `an OSD that is down gets newer maps for its beacon, and changes nothing`() throws {
        let old = seen
        try ceph.run("osd down ids=[0]")
        let epoch = map.epoch
        #expect(try send(MOSDBeacon(paxos: old, lastPurgedSnapsScrub: UTime(seconds: 5)), from: 0) == [epoch])
        try send(MOSDAlive(paxos: seen, want: epoch), from: 0)
        #expect(map.epoch == epoch)
        let other = cluster.session(EntityName(.osd, 1), OSDCluster.addresses(5, 6800))
        #expect(try cluster.tell(MOSDBeacon(paxos: old), from: other).isEmpty)
    }

    @Test func `a beacon records the last scrub of purged snapshots, and the clean epoch of its PGs`() throws
    {
        try cluster.createPool("p", pgs: 1)
        let beacon = MOSDBeacon(
            paxos: seen, pgs: [PGID(pool: 1, seed: 0)], minLastEpochClean: 4,
            lastPurgedSnapsScrub: UTime(seconds: 5))
        try send(beacon, from: 0)
        #expect(map.osdXInfos[0].lastPurgedSnapsScrub == UTime(seconds: 5))
        #expect(ceph.service.history.minLastEpochClean == 4)
    }

    @Test func `a known fullness state is answered with the map, without a new epoch`() throws {
        let epoch = map.epoch
        #expect(try send(MOSDFull(paxos: seen, mapEpoch: epoch, state: 0), from: 0) == [epoch])
        #expect(map.epoch == epoch)
    }

    @Test func `an OSD that marks itself down gets an acknowledgement only on request`() throws {
        var message = MOSDMarkMeDown(
            fsid: ceph.monitor.monmap.fsid, targetOSD: 0, targetAddresses: OSDCluster.addresses(0, 6800),
            epoch: map.epoch)
        for _ in 0..<2 {
            #expect(try !cluster.tell(message, from: cluster.osd(0)).contains { $0 is MOSDMarkMeDown })
            #expect(map.isDown(0))
        }
        message.fsid = .zero
        #expect(try send(message, from: 0) == [])
        try send(MOSDMarkMeDead(fsid: .zero, targetOSD: 0, epoch: map.epoch), from: 0)
        #expect(map.osdXInfos[0].deadEpoch == 0)
    }

    @Test func `a report about an OSD that is already down is answered with the maps since`() throws {
        let report = cluster.failure(of: 0, for: 60, [.failed])
        try ceph.run("osd down ids=[0]")
        #expect(try send(report, from: 1) == [map.epoch])
    }

    @Test func `an OSD that was marked out automatically returns with its old weight`() throws {
        try ceph.run("osd reweight id=0 weight=0.5", "osd down ids=[0]")
        try ceph.monitor.editOSDMap {
            $0.draft.markOut(0, in: $0.next)
            $0.draft.toggle(0, .autoOut)
        }
        try ceph.wait(20)
        try boot(0)
        #expect(map.weight(of: 0) == 0x8000)
        #expect(map.osdXInfos[0].laggyInterval == 6, "a limit of zero is no limit")
    }

    @Test func `an OSD without a UUID takes the one from its boot, and an id beyond max_osd is ignored`()
        throws
    {
        try boot(2)
        #expect(map.maxOSD == 2)
        try ceph.run("osd create")
        try boot(2)
        #expect(map.isUp(2))
        #expect(map.osdUUIDs[2] == OSDCluster.uuid(2))
        #expect(map.osdXInfos[2].laggyInterval == 0)
    }
}
