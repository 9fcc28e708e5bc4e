import CephCommands
import CephEncoding
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

/// Cluster-wide settings of the OSD map, and the blocklist.
@Suite struct OSDMapSettingReplyTests {
    @Test(arguments: [Float(0), 0.5]) func `the full ratios are set, also within one epoch`(ratio: Float)
        throws
    {
        var later = OSDMap.Incremental()
        later.newFullRatio = ratio
        later.newNearFullRatio = ratio
        later.newBackfillFullRatio = ratio
        later.newFlags = 0
        later.newMaxOSD = 0
        var merged = OSDMap.Incremental()
        merged.merge(later, from: OSDMap(), to: OSDMap())
        #expect(
            [merged.newFullRatio, merged.newNearFullRatio, merged.newBackfillFullRatio] == [
                ratio, ratio, ratio,
            ])
        #expect([merged.newFlags, merged.newMaxOSD] == [0, 0])

        let ceph = try OSDMapConsole()
        try ceph.run("osd set-full-ratio ratio=0.0", "osd set-full-ratio ratio=\(ratio)")
        #expect(ceph.map.fullRatio == ratio)
    }

    @Test func `clients must be required to support the features in use`() throws {
        let ceph = try OSDMapConsole()
        let require = "osd set-require-min-compat-client version="
        try ceph.refuses("\(require)hammer", .operationNotPermitted, "features that require jewel")
        ceph.cluster.client().features = .all
        try ceph.accepts("\(require)jewel", "set require_min_compat_client to jewel")
        #expect(ceph.map.requireMinCompatClient == .jewel)
    }

    @Test func `the required OSD release is never lowered`() throws {
        let require = "osd require-osd-release release="
        let pacific = try OSDMapConsole()
        try pacific.ignores("\(require)pacific", "")
        try pacific.refuses(
            "\(require)mimic yes_i_really_mean_it=true", .operationNotPermitted, "cannot be lowered")
        try pacific.refuses(
            "\(require)luminous yes_i_really_mean_it=true", .operationNotPermitted,
            "not supported for this release yet")
        let reef = try OSDMapConsole(release: .reef)
        try reef.refuses(
            "\(require)octopus yes_i_really_mean_it=true", .operationNotPermitted,
            "not supported for this release")
        try reef.refuses(
            "\(require)quincy yes_i_really_mean_it=true", .operationNotPermitted, "cannot be lowered")
    }

    @Test func `a blocklisted range needs a prefix length that fits, and no port`() throws {
        let ceph = try OSDMapConsole()
        let add = "osd blocklist range=range blocklistop=add addr="
        try ceph.refuses("\(add)10.0.0.0/0", .invalid, "does not parse as a CIDR range")
        try ceph.refuses("\(add)10.0.0.0:5/8", .invalid, "does not parse as a CIDR range")
        try ceph.refuses("\(add)10.0.0.0/33", .invalid, "Too many bits")
        try ceph.run("\(add)10.0.0.0/32", "osd blocklist blocklistop=add addr=10.1.1.1:0/5")
        let listed = try ceph.output("osd blocklist ls format=json")
        #expect(listed.contains(#""addr":"10.1.1.1:0/5""#))
        #expect(listed.contains(#""range":"10.0.0.0:0/32""#))
        try ceph.run("osd blocklist range=range blocklistop=rm addr=10.0.0.0/32")
        #expect(ceph.map.rangeBlocklist.isEmpty)
        try ceph.ignores("osd blocklist blocklistop=rm addr=10.1.1.2:0/5", "10.1.1.2:0/5 isn't blocklisted")
    }

    @Test func `the trim obstacle is named once more epochs than the minimum are stored`() throws {
        let ceph = try OSDMapConsole(settings: ["mon_min_osdmap_epochs": "4"])
        func commit(upTo epoch: UInt32) throws {
            for ratio in stride(from: ceph.map.epoch, to: epoch, by: 1) {
                try ceph.run("osd set-full-ratio ratio=0.9\(ratio)1")
            }
        }
        try ceph.run("osd pool create pool=p pg_num=1")
        try commit(upTo: 5)
        #expect(ceph.service.trimObstacle == nil)
        try commit(upTo: 6)
        #expect(ceph.service.trimObstacle == "PGs are still being created")
        try ceph.monitor.run(
            "config set", ["who": "mon", "name": "mon_debug_block_osdmap_trim", "value": "true"])
        #expect(ceph.service.trimObstacle == "mon_debug_block_osdmap_trim is set")
    }

    @Test func `a PG's clean epoch never falls, and PGs beyond the pool are ignored`() {
        var map = OSDMap()
        var pool = PGPool()
        pool.pgNum = 1
        map.epoch = 20
        map.pools[1] = pool
        var clean = LastEpochClean()
        clean.report(PGID(pool: 1, seed: 0), 9, limit: 1)
        clean.report(PGID(pool: 1, seed: 0), 5, limit: 1)
        clean.report(PGID(pool: 1, seed: 1), 3, limit: 1)
        #expect(clean.lowerBound(map) == 9)
    }
}
