import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct PoolCreationTests {
    @Test func `a crimson pool needs the cluster's consent, which is given once`() throws {
        let option = "enable_experimental_unrecoverable_data_corrupting_features"
        let cluster = try OSDCluster(osds: 2, settings: [option: "crimson"], release: .reef)
        let (monitor, pool) = (cluster.monitor, ["pool": "p", "crimson": true] as [String: CommandValue])
        #expect(
            try monitor.refusal("osd pool create", pool)?.hasPrefix("set-allow-crimson must be set") == true)
        let epoch = cluster.map.epoch
        for _ in 0..<2 { try monitor.run("osd set-allow-crimson", ["yes_i_really_mean_it": true]) }
        #expect(cluster.map.epoch == epoch + 1)
        let erasure = pool.merging(["pool_type": "erasure"]) { $1 }
        #expect(try monitor.refusal("osd pool create", erasure)?.contains("only supports replicated") == true)
        try monitor.run("osd pool create", pool)
        #expect(try monitor.pool("p").flags.isSuperset(of: [.crimson, .noPGChange]))
    }

    @Test func `a replicated pool takes its rule and object count one argument earlier`() throws {
        let monitor = try OSDCluster(osds: 2).monitor
        try monitor.run(
            "osd pool create", ["pool": "p", "erasure_code_profile": "replicated_rule", "rule": "1000"])
        #expect(try monitor.pool("p").expectedNumObjects == 1000)
    }

    @Test func `a default cache ratio below zero is refused`() throws {
        let monitor = try OSDCluster(osds: 2, settings: ["osd_pool_default_cache_target_full_ratio": "-1"])
            .monitor
        #expect(try monitor.refusal("osd pool create", ["pool": "p"])?.contains("between 0 and 1") == true)
    }

    @Test func `the optimizations of erasure coding need Tentacle OSDs`() throws {
        let monitor = try OSDCluster(osds: 4, release: .tentacle).monitor
        try monitor.run("osd pool create", ["pool": "e", "pool_type": "erasure", "pg_num": 1])
        try monitor.editOSDMap { $0.draft.requireOSDs(.squid) }
        let status = try monitor.refusal(
            "osd pool set", ["pool": "e", "var": "allow_ec_optimizations", "val": "true"])
        #expect(status?.hasPrefix("All OSDs must be upgraded") == true)
    }

    @Test func `the PGs of a new pool are created a limited number at a time`() throws {
        let cluster = try OSDCluster(osds: 2, settings: ["mon_osd_max_creating_pgs": "1"])
        let creation = cluster.monitor.services.osdMaps.pgCreation
        try cluster.monitor.run("osd pool create", ["pool": "p", "pg_num": 4])
        #expect(creation.creating.pgs.keys == [PGID(pool: 1, seed: 0)])
        try cluster.tell(MOSDPGCreated(pgid: PGID(pool: 1, seed: 0)), from: cluster.osd(0))
        #expect(creation.creating.pgs.keys == [PGID(pool: 1, seed: 1)])
    }
}
