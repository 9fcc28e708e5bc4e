import CephCommands
import CephEncoding
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

/// Creating, renaming and deleting pools, and managing their applications, profiles and snapshots.
@Suite struct PoolAdministrationTests {
    private let long = String(repeating: "x", count: 128)
    private let notEnabled = "application 'rgw' is not enabled on pool 'p'"

    private func app(_ rest: String) -> String { "osd pool application \(rest) pool=p" }

    @Test func `a second application needs confirmation, and a pool has at most four`() throws {
        let ceph = try OSDMapConsole(pools: ["p"])
        try ceph.run(app("enable app=rbd"), app("set app=rbd key=k value=v"))
        try ceph.refuses(app("enable app=b"), .operationNotPermitted, "already has an enabled application")
        try ceph.refuses(
            app("enable app=\(long)x yes_i_really_mean_it=true"), .invalid, "too long; max length 128")
        for name in ["b", "c", long] { try ceph.run(app("enable app=\(name) yes_i_really_mean_it=true")) }
        try ceph.refuses(
            app("enable app=e yes_i_really_mean_it=true"), .invalid, "too many enabled applications")
        try ceph.accepts(app("enable app=rbd"), "enabled application 'rbd' on pool 'p'")
        #expect(try ceph.pool("p").applicationMetadata["rbd"]?["k"] == "v")
    }

    @Test func `keys belong to an enabled application, and removing an absent one changes nothing`() throws {
        let ceph = try OSDMapConsole(pools: ["p"])
        try ceph.run(app("enable app=rbd"), app("set app=rbd key=\(long) value=v"))
        try ceph.refuses(app("set app=rbd key=\(long)x value=v"), .invalid, "too long; max length 128")
        try ceph.refuses(app("set app=rgw key=k value=v"), .noEntry, notEnabled)
        try ceph.refuses(app("rm app=rgw key=k"), .noEntry, notEnabled)
        try ceph.ignores(app("rm app=rbd key=k"), "application 'rbd' on pool 'p' does not have key 'k'")
        try ceph.accepts(app("rm app=rbd key=\(long)"), "removed application 'rbd' key '\(long)' on pool 'p'")
        #expect(try ceph.pool("p").applicationMetadata["rbd"]?.isEmpty == true)
        try ceph.refuses(app("disable app=rbd"), .operationNotPermitted, "Disabling an application")
        try ceph.ignores(app("disable app=rgw yes_i_really_mean_it=true"), notEnabled)
    }

    @Test func `a name that is reserved or taken is not given to a pool`() throws {
        let ceph = try OSDMapConsole(pools: ["p", "q"], release: .reef)
        let reserved = "pool names beginning with . are not allowed"
        try ceph.ignores("osd pool create pool=.x", reserved)
        try ceph.ignores("osd pool rename srcpool=p destpool=.x", reserved)
        try ceph.refuses("osd pool rename srcpool=p destpool=q", .exists, "pool 'q' already exists")
        try ceph.refuses(
            "osd pool create pool=p pool_type=erasure", .invalid, "cannot change to type erasure")
    }

    @Test func `a new pool takes its settings from the command and the defaults`() throws {
        let ceph = try OSDMapConsole(settings: [
            "osd_pool_default_cache_target_dirty_ratio": "0", "osd_pool_default_cache_target_full_ratio": "1",
        ])
        try ceph.refuses("osd pool create pool=p fast_read=1", .invalid, "only apply to erasure coding pool")
        try ceph.run("osd pool create pool=p pg_num=1 bulk=true erasure_code_profile=replicated_rule")
        let pool = try ceph.pool("p")
        #expect(pool.flags.contains(.bulk))
        #expect([pool.cacheTargetDirtyRatioMicro, pool.cacheTargetFullRatioMicro] == [0, 1_000_000])
    }

    @Test(arguments: [
        (CephRelease.pacific, "would mean 18 total pgs"), (.quincy, "6 cumulative PGs per OSD"),
    ])
    func `pools may reach mon_max_pg_per_osd, and not pass it`(release: CephRelease, reason: String) throws {
        let ceph = try OSDMapConsole(settings: ["mon_max_pg_per_osd": "4"], release: release)
        try ceph.refuses("osd pool create pool=p pg_num=9", .outOfRange, reason)
        try ceph.accepts("osd pool create pool=p pg_num=6", "pool 'p' created")
    }

    @Test func `tiers, the nodelete flag and the configuration each prevent a deletion`() throws {
        let ceph = try OSDMapConsole(pools: ["base", "t", "p"], settings: ["mon_fake_pool_delete": "true"])
        func delete(_ name: String) -> String {
            "osd pool rm pool=\(name) pool2=\(name) yes_i_really_really_mean_it=true"
        }
        try ceph.run("osd tier add pool=base tierpool=t", "osd pool set pool=p var=nodelete val=1")
        try ceph.refuses(delete("t"), .busy, "pool 't' is a tier of 'base'")
        try ceph.refuses(delete("base"), .busy, "pool 'base' has tiers t")
        try ceph.refuses(delete("p"), .operationNotPermitted, "unset nodelete flag")
        try ceph.run("osd pool set pool=p var=nodelete val=0", delete("p"))
        #expect(ceph.map.pools.count == 2)
        let locked = try OSDMapConsole(pools: ["p"], settings: ["mon_allow_pool_delete": "false"])
        try locked.refuses(delete("p"), .operationNotPermitted, "mon_allow_pool_delete")
    }

    @Test func `a profile changes only by force, and is removed only if no pool uses it`() throws {
        let ceph = try OSDMapConsole()
        let set = "osd erasure-code-profile set name=e"
        try ceph.run("\(set) profile=[k=2,m=1]")
        try ceph.ignores("\(set) profile=[k=2,m=1]", "")
        try ceph.refuses(
            "\(set) profile=[k=3,m=1]", .operationNotPermitted, "will not override erasure code profile e")
        try ceph.refuses("\(set) profile=[stripe_unit=2048]", .invalid, "multiple of 4096 bytes")
        try ceph.run("\(set) profile=[k=3,m=1] force=true")
        #expect(ceph.map.erasureCodeProfiles["e"]?["k"] == "3")
        try ceph.run("osd pool create pool=p pg_num=1 pool_type=erasure erasure_code_profile=e")
        try ceph.refuses("osd erasure-code-profile rm name=e", .busy, "p pool(s) are using")
        try ceph.ignores("osd erasure-code-profile rm name=x", "erasure-code-profile x does not exist")
        #expect(try ceph.output("osd erasure-code-profile ls") == "default\ne\n")
        #expect(try ceph.output("osd erasure-code-profile ls format=json") == "[\"default\",\"e\"]\n")
    }

    @Test func `several chunks per failure domain give a multi-step rule below the class's root`() throws {
        let ceph = try OSDMapConsole(osds: 1, release: .tentacle)
        try ceph.run("osd crush set-device-class class=ssd ids=[0]")
        try ceph.monitor.editOSDMap { $0.draft.requireClients(.squid) }
        let fields = "k=2,m=1,crush-osds-per-failure-domain=3,crush-num-failure-domains"
        try ceph.run(
            "osd erasure-code-profile set name=a profile=[\(fields)=1,crush-device-class=ssd]",
            "osd erasure-code-profile set name=b profile=[\(fields)=1]",
            "osd erasure-code-profile set name=c profile=[\(fields)=0]")
        try ceph.refuses("osd crush rule create-erasure name=c profile=c", .invalid, "must be >= 1")
        for (name, root) in [("a", "default~ssd"), ("b", "default")] {
            try ceph.run("osd crush rule create-erasure name=\(name) profile=\(name)")
            let crush = ceph.map.crush
            let rule = try #require(crush.rule(named: name).flatMap { crush.rule($0) })
            #expect(rule.type == CrushRule.msrIndep)
            #expect(rule.takenItems.map { crush.itemNames[$0] } == [root])
        }
    }

    @Test func `a snapshot is made once, never on a tier, and queued for the OSDs when removed`() throws {
        let ceph = try OSDMapConsole(pools: ["p", "t"], release: .reef)
        try ceph.run("osd tier add pool=p tierpool=t", "osd pool mksnap pool=p snap=s")
        try ceph.ignores("osd pool mksnap pool=p snap=s", "pool p snap s already exists")
        try ceph.refuses("osd pool mksnap pool=t snap=u", .invalid, "pool t is a cache tier")
        try ceph.accepts("osd pool rmsnap pool=p snap=s", "removed pool p snap s")
        #expect(ceph.map.removedSnapsQueue[1]?.contains(1) == true)
    }
}
