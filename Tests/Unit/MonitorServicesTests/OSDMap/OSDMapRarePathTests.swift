import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

/// Behaviour that needs an unusual configuration or an unusual history of the cluster.
@Suite struct OSDMapRarePathTests {
    private func makeLaggy(_ osd: Int32, in ceph: OSDMapConsole) throws {
        try ceph.monitor.editOSDMap {
            $0.draft.withXInfo(of: osd, in: $0.next) {
                $0.laggyInterval = 1000
                $0.laggyProbability = 1
            }
        }
    }

    @Test func `a subscriber behind the oldest map gets that map in full, then the incrementals`() throws {
        let ceph = try OSDMapConsole(settings: ["mon_min_osdmap_epochs": "2", "paxos_service_trim_min": "1"])
        for verb in ["set", "unset", "set", "unset"] { try ceph.run("osd \(verb) key=noout") }
        try ceph.wait(12)
        let first = UInt32(ceph.service.firstCommitted)
        try #require(first > 1 && first < ceph.map.epoch)
        let subscription = MMonSubscribe(what: ["osdmap": .init(start: 1)])
        let sent = try ceph.cluster.tell(subscription, from: ceph.cluster.client()).compactMap {
            $0 as? MOSDMap
        }
        #expect(sent.map(\.maps.keys) == [[first], []])
        #expect(sent.flatMap(\.incrementalMaps.keys) == Array(first + 1...ceph.map.epoch))
    }

    @Test func `without adjustment, a laggy OSD fails at exactly the heartbeat grace`() throws {
        let ceph = try OSDMapConsole(
            osds: 2,
            settings: [
                "mon_osd_adjust_heartbeat_grace": "false", "mon_osd_min_down_reporters": "1",
                "osd_heartbeat_grace": "20",
            ])
        try makeLaggy(0, in: ceph)
        let report = ceph.cluster.failure(of: 0, for: 20, [.failed])
        try ceph.cluster.tell(report, from: ceph.cluster.osd(1), wait: .zero)
        #expect(ceph.service.pending.next.isDown(0))
    }

    @Test func `nodown also holds back a failure that was reported before it was set`() throws {
        let ceph = try OSDMapConsole(osds: 2, settings: ["mon_osd_min_down_reporters": "1"])
        try ceph.cluster.tell(ceph.cluster.failure(of: 0, for: 1, [.failed]), from: ceph.cluster.osd(1))
        try ceph.run("osd set key=nodown")
        try ceph.wait(30)
        #expect(ceph.map.isUp(0))
    }

    @Test(arguments: [false, true])
    func `a laggy OSD is marked out on time if it is destroyed or adjustment is off`(isDestroyed: Bool) throws
    {
        let ceph = try OSDMapConsole(
            osds: 2,
            settings: [
                "mon_osd_adjust_down_out_interval": "\(isDestroyed)", "mon_osd_down_out_interval": "10",
                "mon_osd_destroyed_out_interval": "10", "mon_osd_down_out_subtree_limit": "osd",
            ])
        try ceph.run("osd down ids=[0]")
        try makeLaggy(0, in: ceph)
        if isDestroyed { try ceph.run("osd destroy-actual id=0 yes_i_really_mean_it=true") }
        try ceph.wait(20)
        #expect(ceph.map.isOut(0))
    }

    @Test(arguments: [0, 1])
    func `with FileStore, an expected number of objects excludes a positive merge threshold`(threshold: Int)
        throws
    {
        let ceph = try OSDMapConsole(settings: ["filestore_merge_threshold": "\(threshold)"])
        try ceph.run("osd create")
        var boot = MOSDBoot(
            clusterAddresses: OSDCluster.addresses(0, 6804), metadata: ["osd_objectstore": "filestore"],
            features: CephFeatures.all.rawValue)
        boot.superblock.clusterFSID = ceph.monitor.monmap.fsid
        try ceph.cluster.tell(boot, from: ceph.cluster.osd(0))
        try ceph.accepts("osd pool create pool=p pg_num=1", "pool 'p' created")
        let create = "osd pool create pool=q pg_num=1 expected_num_objects=5"
        guard threshold > 0 else { return try ceph.accepts(create, "pool 'q' created") }
        try ceph.refuses(create, .invalid, "requires 'filestore_merge_threshold < 0'")
    }

    @Test func `a Crimson pool has no autoscaler, and may be erasure-coded since Tentacle`() throws {
        let ceph = try OSDMapConsole(release: .tentacle)
        try ceph.monitor.editOSDMap { $0.draft.allowCrimson() }
        let create = "osd pool create pool=p pg_num=1 crimson=true"
        try ceph.refuses("\(create) autoscale_mode=on", .invalid, "pg_autoscale_mode must be set to 'off'")
        try ceph.accepts("\(create) pool_type=erasure", "pool 'p' created")
    }

    @Test func `a forced removal of snapshots lists at most a thousand ids`() throws {
        let ceph = try OSDMapConsole(pools: ["p"], release: .tentacle)
        try ceph.run("osd pool mksnap pool=p snap=s")
        try ceph.monitor.editOSDMap { editor in editor.withPool(1) { $0.snapSeq = 2000 } }
        let remove = "osd pool force-remove-snap pool=p lower_snapid_bound=2 upper_snapid_bound="
        #expect(try ceph.ask("\(remove)1002 dry_run=true").status.hasSuffix(",1000,1001"))
        #expect(try ceph.ask("\(remove)1003 dry_run=true").status.hasSuffix(",1001,… (1001 in all)"))
        #expect(try ceph.ask("\(remove)2").status.hasSuffix("no snapshots were removed"))
        #expect(ceph.map.newRemovedSnaps.isEmpty)
        #expect(try ceph.service.snapshots.isRemovedSnapshot(7, 1, in: ceph.map))
    }

    @Test func `a creating PG remembers an interval in which it may have served writes`() throws {
        let ceph = try OSDMapConsole(osds: 2, pools: ["p"])
        let epoch = ceph.map.epoch
        try ceph.monitor.editOSDMap { editor in
            for osd: Int32 in [0, 1] { editor.draft.setUpThru(of: osd, to: epoch) }
        }
        try ceph.run("osd down ids=[0]")
        let pg = try #require(ceph.service.pgCreation.creating.pgs[PGID(pool: 1, seed: 0)])
        #expect(pg.pastIntervals.content?.intervals.map(\.last) == [ceph.map.epoch - 1])
    }

    @Test func `a bucket is added at its location, and an OSD listed twice in it is shown once`() throws {
        let ceph = try OSDMapConsole(osds: 1)
        try ceph.accepts(
            "osd crush add-bucket name=r type=rack args=[root=default]",
            "added bucket r type rack to location {root=default}")
        var crush = ceph.map.crush
        #expect(crush.bucket(-1)?.items == [-2, -3])
        crush.buckets[1]?.items = [0, 0]
        crush.buckets[1]?.weights = .straw2(items: [1, 1])
        #expect(CrushTree(crush, roots: [-2]).nodes.map(\.id) == [-2, 0])
    }

    @Test func `removing all upmap primaries needs Reef clients`() throws {
        try OSDMapConsole(release: .tentacle).refuses(
            "osd rm-pg-upmap-primary-all", .operationNotPermitted, "< reef")
    }

    @Test func `a quota report ends with a newline`() throws {
        let ceph = try OSDMapConsole(pools: ["p"])
        try ceph.cluster.report(pool: 1) { $0.numObjects = 1 }
        #expect(
            try ceph.output("osd pool get-quota pool=p")
                == "quotas for pool 'p':\n  max objects: N/A\n  max bytes  : N/A\n")
    }
}
