import CephCluster
import CephEncoding
import CephPlacement
import MonitorHarness
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// Tests the commands of 20.2 for stretch pools and for force-removing snapshots. The expected messages are
/// those of ceph-mon 20.2.4.
@Suite struct PoolStretchTests {
    private let monitor: Monitor
    private let environment: TestEnvironment
    private var map: OSDMap { monitor.osdMap }

    /// Two datacenters and two pools, `p` and `q`.
    init() throws {
        (monitor, environment) = try TestEnvironment.newCluster()
        monitor.uncommittedMonMap.minMonRelease = .tentacle
        for name in ["dc1", "dc2"] {
            try done("osd crush add-bucket", ["name": .string(name), "type": .string("datacenter")])
            try done("osd crush move", ["name": .string(name), "args": .strings(["root=default"])])
        }
        for name in ["p", "q"] { try done("osd pool create", ["pool": .string(name), "pg_num": .int(8)]) }
    }

    private func done(_ prefix: String, _ arguments: [String: CommandValue]) throws {
        let answer = try monitor.ask(prefix, arguments)
        try #require(answer.code == 0, "\(prefix): \(answer.status)")
    }

    private func answer(_ prefix: String, _ arguments: [String: CommandValue] = [:]) throws -> String {
        let answer = try monitor.ask(prefix, arguments)
        return "\(answer.code) \(answer.status)"
    }

    private func stretch(
        count: Int64 = 2, target: Int64 = 2, barrier: String = "datacenter", rule: String = "replicated_rule",
        size: Int64 = 4, minSize: Int64 = 2, isSure: Bool = false
    ) throws -> String {
        try answer(
            "osd pool stretch set",
            [
                "pool": .string("p"), "peering_crush_bucket_count": .int(count),
                "peering_crush_bucket_target": .int(target), "peering_crush_bucket_barrier": .string(barrier),
                "crush_rule": .string(rule), "size": .int(size), "min_size": .int(minSize),
                "yes_i_really_mean_it": .bool(isSure),
            ])
    }

    @Test func `a single pool can be stretched over two sites, and unstretched`() throws {
        let pool = ["pool": CommandValue.string("p")]
        #expect(try answer("osd pool stretch show", pool) == "-2 p  is not a stretch pool.")
        #expect(try stretch() == "0 pool p stretch values are set successfully")
        #expect(
            String(buffer: try monitor.ask("osd pool stretch show", pool).output) == """
                pool: p
                pool_id: 1
                is_stretch_pool: 1
                peering_crush_bucket_count: 2
                peering_crush_bucket_target: 2
                peering_crush_bucket_barrier: datacenter
                crush_rule: replicated_rule
                size: 4
                min_size: 2

                """)
        let back: [String: CommandValue] = [
            "pool": .string("p"), "crush_rule": .string("replicated_rule"), "size": .int(3),
            "min_size": .int(2),
        ]
        #expect(
            try answer("osd pool stretch unset", back)
                == "0 pool p is no longer a stretch pool, all stretch values are unset successfully")
        #expect(map.pools[1]?.isStretchPool == false && map.pools[1]?.size == 3)
        #expect(try answer("osd pool stretch unset", back) == "-2 pool p is not a stretch pool")
    }

    @Test func `a pool cannot be stretched with nonexistent or invalid settings`() throws {
        #expect(try stretch(count: 0).hasPrefix("-22 peering_crush_bucket_count must be >= 0! FYI use"))
        #expect(try stretch(barrier: "moon") == "-22 peering_crush_bucket_barrier moon does not exist")
        #expect(try stretch(barrier: "osd") == "-22 peering_crush_bucket_barrier osd is not a bucket type")
        #expect(try stretch(rule: "nix") == "-2 crush rule nix does not exist")
        #expect(
            try stretch(target: 3)
                == "-1 peering_crush_bucket_target=3 > datacenter=2 can lead to data unavailability, pass"
                + " --yes-i-really-mean-it to proceed")
        #expect(try stretch(target: 3, isSure: true).hasPrefix("0 "))
        // Ceph would truncate these to 0 and 44 replicas.
        #expect(try stretch(size: 0, minSize: 0) == "-22 pool size must be between 1 and 10")
        #expect(try stretch(size: 300) == "-22 pool size must be between 1 and 10")
        #expect(map.pools[1]?.size == 4)
    }

    @Test func `a forced removal of snapshots needs a snapshot mode and ordered bounds`() throws {
        let pool = ["pool": CommandValue.string("p")]
        #expect(try answer("osd pool force-remove-snap", pool) == "-22 pool p invalid snaps mode")
        for name in ["s1", "s2", "s3"] {
            try done("osd pool mksnap", ["pool": .string("p"), "snap": .string(name)])
        }
        let range = "force removing snap ids in the range of [1,3) from pool 1. no snapshots were removed"
        #expect(
            try answer("osd pool force-remove-snap", ["pool": .string("p"), "dry_run": .bool(true)])
                == "0 Dry run: \(range)")
        #expect(try answer("osd pool force-remove-snap", pool) == "0 \(range)")
        #expect(map.removedSnapsQueue[1] == nil)
        #expect(
            try answer(
                "osd pool force-remove-snap",
                ["pool": .string("p"), "lower_snapid_bound": .int(3), "upper_snapid_bound": .int(2)])
                == "-2 error, lower bound can't be higher than higher bound")
    }

    @Test func `a cluster that is not in stretch mode cannot leave it`() throws {
        #expect(try answer("mon disable_stretch_mode") == "-22 stretch mode is already disabled")
    }

    @Test func `leaving stretch mode restores the pool sizes and lets all monitors lead`() throws {
        let (site, rule) = (map.crush.type(named: "datacenter") ?? 0, "one-site")
        try done(
            "osd crush rule create-simple",
            ["name": .string(rule), "root": .string("default"), "type": .string("osd")])
        let (osdMaps, monMaps) = (monitor.services.osdMaps, monitor.services.monMaps)
        try osdMaps.stretch.enableStretchMode(dividingBucket: "datacenter", ruleName: "replicated_rule")
        monMaps.pending.minMonRelease = .tentacle
        monMaps.pending.stretchModeEnabled = true
        monMaps.pending.tiebreakerMonitor = "gone"
        osdMaps.proposeNow()
        monMaps.proposeNow()
        try environment.advance(by: .seconds(2))
        #expect(map.stretchModeEnabled && map.pools[2]?.peeringCrushBucketBarrier == UInt32(site))
        func leave(_ rule: String, isSure: Bool = true) throws -> String {
            try answer(
                "mon disable_stretch_mode",
                ["crush_rule": .string(rule), "yes_i_really_mean_it": .bool(isSure)])
        }
        let warning = try leave(rule, isSure: false)
        #expect(warning.hasPrefix("-1  This command will disable stretch mode"), "\(warning)")
        #expect(try leave("nix") == "-22 unrecognized crush rule nix")
        #expect(
            try leave("replicated_rule")
                == "-22 You can't disable stretch mode with the same crush rule you are using")
        #expect(try leave(rule) == "0 ")
        #expect(!map.stretchModeEnabled && !monitor.monmap.stretchModeEnabled)
        #expect(monitor.monmap.tiebreakerMonitor.isEmpty && monitor.member.elector.disallowed.isEmpty)
        let pool = try #require(map.pools[2])
        #expect(!pool.isStretchPool && pool.size == 3 && pool.minSize == 2)
        #expect(Int(pool.crushRule) == map.crush.rule(named: rule))
    }
}
