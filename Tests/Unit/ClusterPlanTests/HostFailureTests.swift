import CephCluster
import CephEncoding
import CephPlacement
import Testing

@testable import ClusterPlan

final class HostFailureTests {
    private var cluster: ModelCluster

    init() throws { cluster = try ModelCluster() }

    private func fail(_ target: String) throws -> PlanReport {
        try cluster.plan(arguments: "osd set noout --fail \(target) --gate outage")
    }

    @Test func `a host takes its MDS daemons with it`() throws {
        var map = FSMap()
        map.epoch = 5
        let fscid = map.createFilesystem(named: "files", metadataPool: 1, dataPool: 2, at: .zero)
        for (gid, name) in [(UInt64(1), "m"), (2, "n")] {
            var info = MDSInfo()
            (info.globalID, info.name, info.compat) = (gid, name, map.defaultCompat)
            map.insert(info)
        }
        _ = map.promote(1, in: fscid, rank: 0)
        cluster.fsMap = map
        cluster.nodes["mds"] = ["h0.example.org": ["m", "n"]]
        #expect(try fail("host h0").codes.first == "FS_RANK_DOWN")
        #expect(try fail("host h1").exitStatus == 0)
        cluster.nodes["mds"] = ["h0": ["m"], "h1": ["n"]]
        #expect(try fail("host h0").items(of: "MDS_FAILOVER") == ["files"])
    }

    @Test func `a host takes its monitor with it, whatever its CRUSH bucket is called`() throws {
        cluster.quorum = ["a", "b"]
        cluster.nodes["osd"] = ["m1": ["0", "1"], "m2": ["2", "3"]]
        #expect(try fail("host h0").codes.first == "MON_QUORUM_LOST")
        #expect(try fail("host m0").codes.first == "MON_QUORUM_LOST")
        #expect(try fail("osd 0").exitStatus == 0)
    }

    @Test func `a daemon that cannot be located is not judged`() throws {
        cluster.setup = ["osd crush move h0 rack=r0 root=default"]
        #expect(try fail("rack r0").notJudged.joined().contains("mon.a"))
        cluster.nodes["mon"]?["m2"] = nil
        #expect(try fail("host h0").notJudged.joined().contains("mon.c"))
    }

    @Test func `a reboot does not revive a dead OSD`() throws {
        cluster.map.osdStates[1].remove(.up)
        let report = try cluster.plan("osd set noout # plan: fail host h0", "# plan: start host h0")
        #expect(report.movement?.osds.prefix(2).map(\.isUp) == [true, false])
    }

    @Test(arguments: ["osd set noout", "osd set nobackfill", "osd set-backfillfull-ratio 0.01"])
    func `a wait that never ends is not judged`(command: String) throws {
        // OSDs ignore a backfillfull ratio below the nearfull ratio.
        cluster.map.nearFullRatio = 0.01
        let report = try cluster.plan(command, "# plan: fail osd.0", "wait until clean")
        #expect(report.codes.contains("NEVER_CLEAN") && !report.notJudged.isEmpty)
    }
}
