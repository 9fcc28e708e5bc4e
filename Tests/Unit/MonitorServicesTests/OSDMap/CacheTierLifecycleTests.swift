import CephCommands
import CephEncoding
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

@Suite struct CacheTierLifecycleTests {
    private let ceph: OSDMapConsole
    private let removed = "pool 't' is now (or already was) not a tier of 'base'"

    init() throws {
        ceph = try OSDMapConsole(pools: ["base", "t", "other"])
        try ceph.run("osd tier add pool=base tierpool=t")
    }

    @Test func `a removed tier loses all its cache settings`() throws {
        try ceph.monitor.editOSDMap { editor in
            editor.withPool(2) {
                $0.cacheMode = PGPool.CacheMode.writeback.rawValue
                $0.targetMaxBytes = 1
                $0.targetMaxObjects = 1
                $0.hitSetParams = .explicitHash
                $0.hitSetPeriod = 1
                $0.hitSetCount = 1
                $0.hitSetGradeDecayRate = 1
                $0.hitSetSearchLastN = 1
            }
        }
        try #require(try ceph.pool("t").hitSetCount == 1)
        try ceph.accepts("osd tier rm pool=base tierpool=t", removed)
        let pool = try ceph.pool("t")
        #expect(try ceph.pool("base").tiers.isEmpty)
        #expect([pool.tierOf, pool.readTier, pool.writeTier] == [-1, -1, -1])
        #expect(pool.cacheModeName == "none")
        #expect(pool.flags.contains(.incompleteClones))
        #expect([pool.targetMaxBytes, pool.targetMaxObjects] == [0, 0])
        #expect(pool.cacheTargetDirtyRatioMicro == 0)
        #expect(pool.cacheTargetDirtyHighRatioMicro == 0)
        #expect(pool.cacheTargetFullRatioMicro == 0)
        #expect(pool.hitSetParams == HitSetParams.none)
        #expect([pool.hitSetPeriod, pool.hitSetCount] == [0, 0])
        #expect([pool.hitSetGradeDecayRate, pool.hitSetSearchLastN] == [0, 0])
    }

    @Test func `a tier that never cached has complete clones, and repeated commands change nothing`() throws {
        try ceph.ignores(
            "osd tier add pool=base tierpool=t", "pool 't' is now (or already was) a tier of 'base'")
        try ceph.ignores("osd tier cache-mode pool=t mode=none", "set cache-mode for pool 't' to none")
        try ceph.accepts("osd tier rm pool=base tierpool=t", removed)
        #expect(try !ceph.pool("t").flags.contains(.incompleteClones))
        try ceph.ignores("osd tier rm pool=base tierpool=t", removed)
    }

    @Test func `an overlay must be a tier, and stays one until the overlay is removed`() throws {
        let set = "overlay for 'base' is now (or already was) 't'"
        let unset = "there is now (or already was) no overlay for 'base'"
        try ceph.refuses(
            "osd tier set-overlay pool=base overlaypool=other", .invalid, "is not a tier of 'base'")
        try ceph.run("osd tier cache-mode pool=t mode=writeback")
        try ceph.accepts("osd tier set-overlay pool=base overlaypool=t", set)
        try ceph.ignores("osd tier set-overlay pool=base overlaypool=t", set)
        try ceph.refuses("osd tier rm pool=base tierpool=t", .busy, "please remove-overlay first")
        try ceph.accepts("osd tier rm-overlay pool=base", unset)
        let base = try ceph.pool("base")
        #expect([base.readTier, base.writeTier] == [-1, -1])
        #expect(base.lastForceOpResend == ceph.map.epoch)
        #expect(try ceph.pool("t").lastForceOpResend == ceph.map.epoch)
        try ceph.ignores("osd tier rm-overlay pool=base", unset)
    }

    @Test func `a writeback tier may change only to a proxy mode`() throws {
        try ceph.refuses("osd tier cache-mode pool=other mode=proxy", .invalid, "pool 'other' is not a tier")
        try ceph.run("osd tier cache-mode pool=t mode=writeback")
        try ceph.refuses("osd tier cache-mode pool=t mode=none", .invalid, "only 'proxy','readproxy' allowed")
        for mode in ["proxy", "writeback", "readproxy"] {
            try ceph.accepts(
                "osd tier cache-mode pool=t mode=\(mode)", "set cache-mode for pool 't' to \(mode)")
        }
    }

    @Test func `an erasure pool or a base cannot become a tier`() throws {
        try ceph.run("osd pool create pool=e pg_num=1 pool_type=erasure")
        try ceph.refuses("osd tier add pool=other tierpool=e", .notSupported, "is an ec pool")
        try ceph.refuses(
            "osd tier add pool=other tierpool=base", .invalid, "has following tier(s) already:'t'")
    }

    @Test(arguments: ["add", "add-cache"]) func `a pool that is reported empty becomes a tier`(verb: String)
        throws
    {
        try ceph.cluster.report(pool: 3) { $0.numObjects = 0 }
        try ceph.run("osd tier \(verb) pool=base tierpool=other size=100")
        #expect(try ceph.pool("other").tierOf == 1)
    }

    @Test func `an erasure pool of CephFS keeps its overlay until it allows overwrites`() throws {
        try ceph.run(
            "osd tier rm pool=base tierpool=t", "osd pool create pool=e pg_num=1 pool_type=erasure",
            "osd tier add-cache pool=e tierpool=t size=100",
            "fs new fs_name=f metadata=other data=e force=true")
        try ceph.refuses("osd tier rm-overlay pool=e", .busy, "does not allow EC overwrites")
        try ceph.run("osd pool set pool=e var=allow_ec_overwrites val=true", "osd tier rm-overlay pool=e")
        #expect(try ceph.pool("e").readTier == -1)
    }

    @Test func `a pool that stops being a tier has no overlay`() {
        var pool = PGPool()
        pool.readTier = 3
        pool.writeTier = 3
        pool.clearTier()
        #expect([pool.readTier, pool.writeTier] == [-1, -1])
    }
}
