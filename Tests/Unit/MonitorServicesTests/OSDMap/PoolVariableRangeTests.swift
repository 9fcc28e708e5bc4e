import CephCommands
import CephEncoding
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

/// The values that `osd pool set` accepts, and how `osd pool get` shows them.
@Suite struct PoolVariableRangeTests {
    private func set(_ name: String, _ value: String, of pool: String = "p") -> String {
        "osd pool set pool=\(pool) var=\(name) val=\(value)"
    }

    private func tier() throws -> OSDMapConsole {
        let ceph = try OSDMapConsole(pools: ["p", "base"])
        try ceph.run("osd tier add pool=base tierpool=p")
        return ceph
    }

    @Test func `hit set counts are not negative, and stay within their limits`() throws {
        let ceph = try tier()
        try ceph.refuses(set("hit_set_count", "-1"), .invalid, "hit_set_count should be non-negative")
        try ceph.run(set("hit_set_period", "0"), set("hit_set_count", "3"), set("hit_set_search_last_n", "3"))
        try ceph.refuses(set("hit_set_search_last_n", "4"), .invalid, "valid range is 0 - hit_set_count")
        try ceph.refuses(set("hit_set_grade_decay_rate", "-1"), .invalid, "valid range is 0 - 100")
        try ceph.refuses(set("hit_set_grade_decay_rate", "101"), .invalid, "valid range is 0 - 100")
        try ceph.run(set("hit_set_grade_decay_rate", "0"), set("hit_set_grade_decay_rate", "100"))
        let pool = try ceph.pool("p")
        #expect([pool.hitSetCount, pool.hitSetSearchLastN, pool.hitSetGradeDecayRate] == [3, 3, 100])
    }

    @Test func `cache ratios and the false positive rate are between 0 and 1`() throws {
        let ceph = try tier()
        try ceph.run(set("hit_set_type", "bloom"))
        for value in ["-0.1", "1.1"] {
            try ceph.refuses(set("cache_target_full_ratio", value), .outOfRange, "range 0..1")
            try ceph.refuses(set("hit_set_fpp", value), .invalid, "range 0..1")
        }
        for (value, micro) in [("0", UInt32(0)), ("1", 1_000_000), ("0.25", 250_000)] {
            try ceph.run(set("cache_target_full_ratio", value), set("hit_set_fpp", value))
            #expect(try ceph.pool("p").cacheTargetFullRatioMicro == micro)
            #expect(try ceph.pool("p").hitSetParams == .bloom(.init(falsePositiveMicro: micro)))
        }
    }

    @Test(arguments: [
        ("compression_required_ratio", ["0", "1"], ["-0.1", "1.1"], "out of range (0-1)"),
        ("target_size_ratio", ["0", "2"], ["-1"], "cannot be negative"),
        ("pg_num_min", ["4"], ["5"], "pg_num_min 5 > pg_num 4"),
        ("pg_num_max", ["0", "4"], ["3"], "pg_num_max 3 < pg_num 4"),
        ("recovery_priority", ["-10", "10"], ["-11", "11"], "between -10 and 10"),
        ("pg_autoscale_bias", ["0", "1000"], ["-1", "1001"], "between 0 and 1000"),
        ("csum_type", ["none", "crc32c"], ["", "md5"], "unrecognized csum_type"),
        ("size", ["2", "10"], ["0", "11"], "between 1 and 10"),
        ("min_size", ["2", "1"], ["0", "3"], "between 1 and size, which is set to 2"),
    ])
    func `a variable takes the values within its limits`(
        name: String, good: [String], bad: [String], reason: String
    ) throws {
        let ceph = try OSDMapConsole(pools: ["p"])
        for value in bad { try ceph.refuses(set(name, value), .invalid, reason) }
        for value in good { try ceph.accepts(set(name, value), "set pool 1 \(name) to \(value)") }
        #expect(try ceph.output("osd pool get pool=p var=\(name)") == "\(name): \(good.last ?? "")\n")
    }

    @Test func `only a variable that is set and applies to the pool can be read`() throws {
        let ceph = try OSDMapConsole(pools: ["p"])
        try ceph.run(set("csum_type", "crc32c"))
        try ceph.accepts(set("csum_type", "unset"), "unset pool 1 csum_type")
        try ceph.refuses("osd pool get pool=p var=csum_type", .noEntry, "'csum_type' is not set on pool 'p'")
        try ceph.refuses("osd pool get pool=p var=hit_set_count", .accessDenied, "is not a tier pool")
        let json = try ceph.output("osd pool get pool=p var=size format=json")
        #expect(json.contains(#"{"pool":"p","pool_id":1,"size":2}"#))
    }

    @Test func `a tier without a Bloom filter has no false positive rate`() throws {
        try tier().refuses("osd pool get pool=p var=hit_set_fpp", .invalid, "not of type Bloom")
    }

    @Test func `some variables suit only one type of pool`() throws {
        let ceph = try OSDMapConsole(pools: ["p"], release: .tentacle)
        try ceph.run("osd pool create pool=e pg_num=1 pool_type=erasure")
        try ceph.refuses(set("read_ratio", "50", of: "e"), .accessDenied, "Permission denied")
        try ceph.refuses(set("size", "3", of: "e"), .notSupported, "size of an erasure-coded pool")
        try ceph.refuses(set("dedup_tier", "p", of: "e"), .notSupported, "is an ec pool")
        try ceph.refuses(set("dedup_tier", "2"), .invalid, "expecting value 'pool name'")
        try ceph.refuses(set("fast_read", "1"), .invalid, "not supported in replication pool")
        for name in ["allow_ec_overwrites", "allow_ec_optimizations"] {
            try ceph.refuses(set(name, "true"), .invalid, "only be enabled for an erasure coded pool")
        }
        try ceph.run(set("read_ratio", "50"), set("dedup_tier", "e"), set("fast_read", "1", of: "e"))
        #expect(try ceph.pool("e").fastRead)
        let key = try #require(PoolOptions.Key(name: "dedup_tier"))
        #expect(try ceph.pool("p").options[key] == .int(2))
    }

    @Test func `a variable of a later release is unknown`() throws {
        try OSDMapConsole(pools: ["p"]).refuses(set("read_ratio", "5"), .invalid, "unrecognized variable")
    }

    @Test func `flags and confirmations guard a pool until they are lifted`() throws {
        let ceph = try OSDMapConsole(pools: ["p"], settings: ["mon_allow_pool_size_one": "false"])
        try ceph.run(set("nosizechange", "true"))
        try ceph.refuses(set("size", "3"), .operationNotPermitted, "pool size change is disabled")
        try ceph.refuses(set("min_size", "2"), .operationNotPermitted, "pool min size change is disabled")
        try ceph.run(set("nosizechange", "false"), set("size", "3"))
        try ceph.refuses(
            set("size", "1") + " yes_i_really_mean_it=true", .operationNotPermitted, "size as 1 is disabled")
        try ceph.refuses(
            set("hashpspool", "false"), .operationNotPermitted, "this will remap all placement groups")
        try ceph.run(set("hashpspool", "false") + " yes_i_really_mean_it=true")
        #expect(try !ceph.pool("p").flags.contains(.hashPSPool))
    }

    @Test func `the autoscaler's settings need Nautilus OSDs`() throws {
        let ceph = try OSDMapConsole(pools: ["p"])
        try ceph.monitor.editOSDMap { $0.draft.requireOSDs(.mimic) }
        try ceph.refuses(set("pg_autoscale_mode", "warn"), .invalid, "require_osd_release to nautilus")
        try ceph.refuses(set("target_size_bytes", "5"), .invalid, "require_osd_release to nautilus")
        try ceph.run(set("pgp_num", "3"), "osd pool create pool=old pg_num=2 pg_num_min=2")
        #expect(try ceph.pool("p").pgpNum == 3)
        #expect(try ceph.pool("old").options.isEmpty)

        try ceph.monitor.editOSDMap { $0.draft.requireOSDs(.nautilus) }
        try ceph.run(set("pg_autoscale_mode", "warn"), set("target_size_bytes", "5"))
        try ceph.run(
            set("pgp_num", "2"), set("pg_num", "8"), "osd pool create pool=new pg_num=2 pg_num_min=2")
        let pool = try ceph.pool("p")
        #expect(pool.autoscaleModeName == "warn")
        #expect([pool.pgNum, pool.pgNumTarget, pool.pgpNum, pool.pgpNumTarget] == [4, 8, 3, 2])
        #expect(try ceph.output("osd pool get pool=new var=pg_num_min") == "pg_num_min: 2\n")
    }

    @Test func `PG counts stay between 1 and mon_max_pool_pg_num`() throws {
        let ceph = try OSDMapConsole(pools: ["p"], settings: ["mon_max_pool_pg_num": "8"])
        try ceph.refuses(set("pg_num", "9"), .outOfRange, "less than or equal to 8")
        try ceph.refuses(set("pgp_num", "0"), .invalid, "pgp_num must > 0")
        try ceph.refuses(set("pgp_num", "5"), .invalid, "pgp_num 5 > pg_num 4")
        try ceph.refuses(set("pg_num_actual", "-1"), .outOfRange, "less than or equal to 8")
        try ceph.refuses(set("pg_num_actual", "8"), .busy, "initial PGs are being created")
        try ceph.refuses("osd pool create pool=q pg_num=9", .outOfRange, "less than or equal to 8")
        try ceph.refuses("osd pool create pool=q pg_num=2 pgp_num=3", .outOfRange, "in this case is 2")
        try ceph.run(set("pg_num", "8"), "osd pool create pool=q pg_num=8")
        #expect(try ceph.pool("p").pgpNumTarget == 8)
    }

    @Test func `EC optimizations need a suitable profile, and cannot be disabled`() throws {
        let ceph = try OSDMapConsole(release: .tentacle)
        let profiles = [
            ("e", "plugin=isa"), ("cauchy", "plugin=jerasure,technique=cauchy_good"),
            ("narrow", "plugin=isa,stripe_unit=2048"),
        ]
        for (name, fields) in profiles {
            try ceph.run(
                "osd erasure-code-profile set name=\(name) force=true profile=[k=2,m=1,\(fields)]",
                "osd pool create pool=\(name) pg_num=1 pool_type=erasure erasure_code_profile=\(name)")
        }
        let name = "allow_ec_optimizations"
        try ceph.refuses(set(name, "true", of: "cauchy"), .invalid, "not currently supported")
        try ceph.refuses(set(name, "true", of: "narrow"), .invalid, "divisible by 4096")
        try ceph.run(set(name, "false", of: "e"))
        #expect(try !ceph.pool("e").allowsECOptimizations)
        try ceph.run(set(name, "true", of: "e"))
        try ceph.refuses(set(name, "false", of: "e"), .invalid, "cannot be disabled once enabled")
    }
}
