import CephCluster
import CephEncoding
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Tests the checks on rules, profiles and sizes that keep pools readable. The expected messages are those of
/// ceph-mon 16.2.15, 18.2.7 and 20.2.4.
@Suite struct PoolSafetyTests {
    private let cluster: FileSystemCluster
    private var map: OSDMap { cluster.osdMaps.committed }

    init() throws { cluster = try FileSystemCluster(settings: ["mon_allow_pool_delete": "true"]) }

    private func ask(_ prefix: String, _ arguments: [String: CommandValue]) throws -> String {
        let answer = try cluster.ask(prefix, arguments)
        return "\(answer.code) \(answer.status)"
    }

    private func create(_ name: String, _ more: [String: CommandValue] = [:]) throws -> PGPool {
        let answer = try ask("osd pool create", more.merging(["pool": .string(name)]) { $1 })
        try #require(answer == "0 pool '\(name)' created")
        return try #require(map.pool(named: name).flatMap { map.pools[$0] })
    }

    private func setProfile(_ words: [String], _ more: [String: CommandValue] = [:]) throws -> String {
        try ask(
            "osd erasure-code-profile set", more.merging(["name": "k2", "profile": .strings(words)]) { $1 })
    }

    @Test(arguments: [CephRelease.reef, .tentacle])
    func `overriding a profile requires confirmation`(_ release: CephRelease) throws {
        cluster.monitor.monmap.minMonRelease = release
        #expect(
            try setProfile(["k=2", "m=2"], ["force": .bool(true)])
                == "-1 overriding erasure code profile can be DANGEROUS; add --yes-i-really-mean-it to do it anyway"
        )
        #expect(map.erasureCodeProfiles["k2"]?["m"] == "1")
        _ = try setProfile(["k=2", "m=2"], ["force": .bool(true), "yes_i_really_mean_it": .bool(true)])
        #expect(map.erasureCodeProfiles["k2"]?["m"] == "2")
    }

    @Test(arguments: [CephRelease.reef, .tentacle])
    func `Since 20.2 overwrites can be set to false on a pool that never had them`(release: CephRelease)
        throws
    {
        let (monitor, _) = try StubMonitor.newCluster(release: release)
        let create = #"{"prefix":"osd pool create","pool":"ec","pg_num":8,"pool_type":"erasure"}"#
        try #require(try monitor.ask(json: create).code == 0)
        func set(_ value: String) throws -> Int32 {
            try monitor.ask(
                "osd pool set", ["pool": "ec", "var": "allow_ec_overwrites", "val": .string(value)]
            ).code
        }
        #expect(try set("false") == (release == .tentacle ? 0 : -22))
        #expect(try set("true") == 0)
        #expect(try set("false") == -22)
    }

    @Test func `a cluster of 16 refuses a profile with which a pool could not be read`() throws {
        #expect(
            try setProfile(["k=2", "m=2"], ["force": .bool(true)]).hasPrefix(
                "-16 ec, ecow would become unreadable")
        )
        #expect(map.erasureCodeProfiles["k2"]?["m"] == "1")
        // A change of only the placement settings is allowed.
        _ = try setProfile(["k=2", "m=1", "crush-failure-domain=osd"], ["force": .bool(true)])
        #expect(map.erasureCodeProfiles["k2"]?["crush-failure-domain"] == "osd")
    }

    @Test(arguments: [CephRelease.reef, .tentacle])
    func `deleting an erasure-coded pool deletes its own rule`(_ release: CephRelease) throws {
        cluster.monitor.monmap.minMonRelease = release
        #expect(map.crush.rule(named: "ec") != nil)
        #expect(
            try ask(
                "osd pool rm", ["pool": "ec", "pool2": "ec", "yes_i_really_really_mean_it": .bool(true)])
                == "0 pool 'ec' removed")
        #expect((map.crush.rule(named: "ec") == nil) == (release == .tentacle))
        #expect(map.crush.rule(named: "ecow") != nil)
    }

    @Test func `a rule that another pool uses is kept`() throws {
        cluster.monitor.monmap.minMonRelease = .tentacle
        let other = try create("ec2", ["pool_type": "erasure", "erasure_code_profile": "k2", "rule": "ec"])
        _ = try ask("osd pool rm", ["pool": "ec", "pool2": "ec", "yes_i_really_really_mean_it": .bool(true)])
        #expect(map.crush.rule(named: "ec") == Int(other.crushRule))
    }

    @Test func `upmap primaries apply only to replicated pools, and are removed with them`() throws {
        cluster.monitor.monmap.minMonRelease = .tentacle
        cluster.osdMaps.committed.requireMinCompatClient = .reef
        try cluster.osdMaps.createPending()
        let number = try #require(map.pool(named: "ec"))
        #expect(
            try ask("osd pg-upmap-primary", ["pgid": .string("\(number).0"), "id": .int(0)])
                == "-22 pg-upmap-primary is only supported for replicated pools")
        let replicated = try #require(map.pool(named: "bulk"))
        cluster.osdMaps.committed.pgUpmapPrimaries = [PGID(pool: replicated, seed: 1): 0]
        try cluster.osdMaps.createPending()
        _ = try ask(
            "osd pool rm", ["pool": "bulk", "pool2": "bulk", "yes_i_really_really_mean_it": .bool(true)])
        #expect(map.pool(named: "bulk") == nil && map.pgUpmapPrimaries.isEmpty)
    }

    @Test func `since 17 a pool starts with one PG, and the autoscaler adds more`() throws {
        #expect(try create("old").pgNumTarget == 32)
        cluster.monitor.monmap.minMonRelease = .reef
        #expect(try create("new").pgNumTarget == 1)
        #expect(try create("fixed", ["autoscale_mode": "off"]).pgNumTarget == 32)
        #expect(try create("given", ["pg_num": .int(4)]).pgNumTarget == 4)
    }

    @Test func `reducing the size is allowed even if there are too many PGs`() throws {
        cluster.monitor.monmap.minMonRelease = .tentacle
        _ = try ask("config set", ["who": "mon", "name": "mon_max_pg_per_osd", "value": "10"])
        func size(_ value: String) throws -> String {
            try ask("osd pool set", ["pool": "m", "var": "size", "val": .string(value)])
        }
        #expect(try size("2") == "0 set pool 1 size to 2")
        // Nine pools of eight PGs, eight of them with three replicas.
        #expect(
            try size("3")
                == "-34 pool id 1 pg_num 8 size 3 for this pool would result in 72 cumulative PGs per OSD (216 total PG"
                + " replicas on 3 'in' root OSDs by crush rule) which exceeds the mon_max_pg_per_osd value of 10"
        )
    }

    @Test(arguments: [CephRelease.pacific, .reef, .tentacle])
    func `a new pool in a stretch cluster has replicas at both sites`(_ release: CephRelease) throws {
        cluster.monitor.monmap.minMonRelease = release
        #expect(
            try ask("osd crush rule create-replicated", ["name": "sites", "root": "default", "type": "host"])
                .hasPrefix("0"))
        let rule = UInt8(try #require(map.crush.rule(named: "sites")))
        let service = cluster.osdMaps
        for number in [1, 2] as [Int64] {
            service.committed.pools[number]?.crushRule = rule
            service.committed.pools[number]?.peeringCrushBucketCount = 2
        }
        service.committed.stretchModeEnabled = true
        service.committed.stretchBucketCount = 2
        try service.createPending()
        let pool = try create("after", ["pg_num": .int(8)])
        #expect(pool.crushRule == rule && pool.size == 4 && pool.minSize == 2 && pool.isStretchPool)
        #expect(try create("chosen", ["pg_num": .int(8), "rule": "replicated_rule"]).crushRule == 0)
    }

    /// With `pool_snaps`, the tier's OSDs would ignore the snapshot context of RBD and CephFS clients.
    @Test func `a new cache tier gives up its own snapshot mode`() throws {
        try #require(try ask("osd pool rmsnap", ["pool": "snap", "snap": "s"]).hasPrefix("0 "))
        let tier = try #require(map.pool(named: "snap"))
        try #require(map.pools[tier]?.flags.contains(.poolSnaps) == true)
        #expect(
            try ask("osd tier add-cache", ["pool": "r", "tierpool": "snap", "size": .int(0)]).hasPrefix("0 "))
        #expect(map.pools[tier]?.flags.contains(.poolSnaps) == false)
    }

    @Test func `pgp_num cannot exceed pg_num`() throws {
        let monitor = try OSDCluster(osds: 1).monitor
        _ = try monitor.ask("osd pool create", ["pool": "p", "pg_num": .int(4)])
        let reply = try monitor.ask("osd pool set", ["pool": "p", "var": "pgp_num_actual", "val": "5"])
        #expect(reply.status == "specified pgp_num 5 > pg_num 4")
    }
}
