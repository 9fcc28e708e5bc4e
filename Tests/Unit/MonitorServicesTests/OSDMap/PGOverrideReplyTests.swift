import CephCommands
import CephEncoding
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

/// Commands that override the placement of PG 1.0 in a cluster of three OSDs.
@Suite struct PGOverrideReplyTests {
    private let ceph: OSDMapConsole
    private let pg = PGID(pool: 1, seed: 0)
    private let primary: Int32
    private let replica: Int32
    private let spare: Int32
    private var map: OSDMap { ceph.map }

    init() throws {
        ceph = try OSDMapConsole(osds: 3, release: .reef)
        try ceph.cluster.createPool("p", pgs: 1)
        let acting = ceph.map.placement(of: pg).acting
        try #require(acting.count == 2)
        primary = acting[0]
        replica = acting[1]
        spare = 3 - primary - replica
    }

    @Test func `a pg_temp entry has between min_size and size existing OSDs, or none`() throws {
        try ceph.run("osd pool set pool=p var=min_size val=2")
        try ceph.refuses("osd pg-temp pgid=1.0 id=[0]", .invalid, "(1) < pool min size (2)")
        try ceph.refuses("osd pg-temp pgid=1.0 id=[0,1,2]", .invalid, "(3) > pool size (2)")
        try ceph.refuses("osd pg-temp pgid=1.0 id=[0,7]", .noEntry, "osd.7 does not exist")
        try ceph.run("osd pg-temp pgid=1.0 id=[\(spare),\(primary)]")
        #expect(map.pgTemp[pg] == [spare, primary])
        try ceph.accepts("osd pg-temp pgid=1.0", "done cleaning up pg_temp of 1.0")
        #expect(map.pgTemp.isEmpty)
    }

    @Test func `a temporary primary is an existing OSD, and has its own removal command since Reef`() throws {
        try ceph.refuses("osd primary-temp pgid=1.0 id=-1", .noEntry, "osd.-1 does not exist")
        try ceph.accepts(
            "osd primary-temp pgid=1.0 id=\(replica)", "set 1.0 primary_temp mapping to \(replica)")
        #expect(map.primaryTemp[pg] == replica)
        try ceph.accepts("osd rm-primary-temp pgid=1.0", "set 1.0 primary_temp mapping to -1")
        #expect(map.primaryTemp.isEmpty)
        let pacific = try OSDMapConsole(pools: ["p"])
        try pacific.accepts("osd primary-temp pgid=1.0 id=-1", "set 1.0 primary_temp mapping to -1")
    }

    @Test func `each override needs clients that understand it`() throws {
        let reef = "< reef, which is required for pg-upmap-primary"
        try ceph.monitor.editOSDMap { $0.draft.requireClients(.dumpling) }
        try ceph.refuses(
            "osd primary-temp pgid=1.0 id=0", .operationNotPermitted,
            "< firefly, which is required for primary-temp")
        try ceph.refuses(
            "osd rm-pg-upmap pgid=1.0", .operationNotPermitted, "< luminous, which is required for pg-upmap")
        try ceph.refuses(
            "osd crush weight-set create pool=p mode=flat", .operationNotPermitted, "required for per-pool")
        try ceph.refuses("osd rm-pg-upmap-primary pgid=1.0", .operationNotPermitted, reef)
        try ceph.monitor.editOSDMap { $0.draft.requireClients(.firefly) }
        try ceph.run("osd primary-temp pgid=1.0 id=\(replica)")
    }

    @Test func `upmaps are set and removed`() throws {
        try ceph.run("osd set-require-min-compat-client version=luminous yes_i_really_mean_it=true")
        try ceph.run("osd pg-upmap pgid=1.0 id=[\(spare),\(primary)]")
        #expect(map.pgUpmap[pg] == [spare, primary])
        try ceph.accepts("osd rm-pg-upmap pgid=1.0", "clear 1.0 pg_upmap mapping")
        #expect(map.pgUpmap.isEmpty)
        try ceph.accepts(
            "osd pg-upmap-items pgid=1.0 id=[1,1,\(replica),\(spare)]",
            "from osd.1 == to osd.1, set 1.0 pg_upmap_items mapping to [\(replica)->\(spare)]")
        #expect(map.placement(of: pg).up == [primary, spare])
        try ceph.accepts("osd rm-pg-upmap-items pgid=1.0", "clear 1.0 pg_upmap_items mapping")
        #expect(map.pgUpmapItems.isEmpty)
    }

    @Test func `upmap items are pairs of different OSDs, and a target may be none`() throws {
        try ceph.run("osd set-require-min-compat-client version=luminous yes_i_really_mean_it=true")
        try ceph.refuses("osd pg-upmap-items pgid=1.0 id=[0,1,2]", .invalid, "must specify pairs")
        try ceph.refuses("osd pg-upmap-items pgid=1.0 id=[1,1]", .invalid, "no valid upmap items")
        try ceph.run(
            "osd pg-upmap-items pgid=1.0 id=[0,2147483647]", "osd pg-upmap pgid=1.0 id=[0,2147483647]")
    }

    @Test func `an upmap primary is another OSD of a replicated PG`() throws {
        try ceph.run(
            "osd set-require-min-compat-client version=reef yes_i_really_mean_it=true",
            "osd pool create pool=e pg_num=1 pool_type=erasure")
        try ceph.refuses("osd pg-upmap-primary pgid=1.0 id=\(primary)", .invalid, "is already primary")
        try ceph.refuses("osd rm-pg-upmap-primary pgid=2.0", .invalid, "only supported for replicated pools")
        try ceph.run("osd pg-upmap-primary pgid=1.0 id=\(replica)")
        #expect(map.pgUpmapPrimaries[pg] == replica)
        try ceph.accepts("osd rm-pg-upmap-primary pgid=1.0", "clear 1.0 pg_upmap_primary mapping")
        #expect(map.pgUpmapPrimaries.isEmpty)
    }

    @Test func `clearing the primaries of one pool keeps those of the others`() throws {
        try ceph.cluster.createPool("merging", pgs: 1)
        let other = try #require(map.placement(of: PGID(pool: 2, seed: 0)).acting.last)
        try ceph.run(
            "osd set-require-min-compat-client version=reef yes_i_really_mean_it=true",
            "osd pg-upmap-primary pgid=1.0 id=\(replica)", "osd pg-upmap-primary pgid=2.0 id=\(other)")
        let command = "osd rm-pg-upmap-primary-all"
        #expect(
            try ceph.monitor.ask(command, ["pool": .string("absent")]).status
                == "unrecognized pool name 'absent'")
        #expect(try ceph.monitor.ask(command, ["pool": .string("merging")]).code == 0)
        #expect(Array(map.pgUpmapPrimaries.keys) == [pg])
    }

    @Test func `a PG on one OSD repeers with a second OSD, and one without OSDs cannot`() throws {
        try ceph.run("osd pg-temp pgid=1.0 id=[0]", "pg repeer pgid=1.0")
        #expect(map.placement(of: pg).acting == [0, 1])
        try ceph.run("osd down ids=[all]")
        try ceph.refuses("pg repeer pgid=1.0", .again, "pg currently has no primary")
    }

    @Test func `a PG is recreated only with confirmation, and once`() throws {
        try ceph.refuses(
            "osd force-create-pg pgid=1.0", .operationNotPermitted, "This command will recreate a lost")
        try ceph.accepts("osd force-create-pg pgid=1.0 yes_i_really_mean_it=true", "pg 1.0 now creating, ok")
        try ceph.ignores("osd force-create-pg pgid=1.0 yes_i_really_mean_it=true", "pg 1.0 already creating")
    }

    @Test func `marking an OSD out cancels the upmaps that lead to it`() throws {
        try ceph.run(
            "osd set-require-min-compat-client version=luminous yes_i_really_mean_it=true",
            "osd pg-upmap-items pgid=1.0 id=[\(replica),\(spare)]")
        try #require(!map.pgUpmapItems.isEmpty)
        try ceph.run("osd out ids=[\(spare)]")
        #expect(map.pgUpmapItems.isEmpty)
    }

    @Test func `a pg_temp entry ends when CRUSH arrives at the same OSDs`() throws {
        var crush = map.crush
        _ = crush.adjustWeight(of: replica, to: 0, updatingWeightSets: true)
        var future = map
        future.crush = crush
        let up = future.placement(of: pg).up
        try ceph.run("osd pg-temp pgid=1.0 id=\(up.inBrackets)")
        try #require(map.pgTemp[pg] == up)
        ceph.cluster.environment.backgroundWork = []
        try ceph.monitor.editOSDMap { $0.draft.setCrush(crush) }
        #expect(map.pgTemp[pg] == up, "the epoch waits for the search")
        let work = ceph.cluster.environment.backgroundWork ?? []
        ceph.cluster.environment.backgroundWork = nil
        #expect(work.count == 1)
        for job in work { job()() }
        try ceph.cluster.environment.completeWrites()
        #expect(map.placement(of: pg).up == up)
        #expect(map.pgTemp.isEmpty)
    }
}
