import CephCommon
import CephEncoding
import CephPlacement

/// A setting of a pool. `osd pool get`, `osd pool set`, `history`, `blame` and `undelete` share these declarations.
package struct PoolVariable: Sendable {
    package enum Scope: Sendable { case any, tiers, erasure, replicated }

    enum Value {
        case number(Int64)
        case unsigned(UInt64)
        case text(String)
        /// Shown as `true` and `false`.
        case flag(Bool)
        /// A boolean in JSON, but 1 or 0 in plain text.
        case switched(Bool)
        case float(Double)
        /// A ratio in millionths. JSON shows both the integer and the ratio.
        case micro(UInt32)
    }

    package let name: String
    package var scope = Scope.any
    /// The first release whose monitors show it.
    package var since = CephRelease.unknown
    /// The last release that shows it at this position in the list, if there is one.
    package var until: CephRelease?
    /// The flag that stores the variable.
    package private(set) var flag: PGPool.Flags?
    /// Reads the variable's value; returns nil if there is nothing to show.
    let value: @Sendable (PGPool, OSDMap) -> Value?

    init(
        _ name: String, _ scope: Scope = .any, _ value: @escaping @Sendable (PGPool, OSDMap) -> Value?
    ) {
        self.name = name
        self.scope = scope
        self.value = value
    }

    static func flag(_ name: String, _ scope: Scope = .any, as stored: PGPool.Flags? = nil) -> PoolVariable {
        let flag = stored ?? PGPool.Flags(name: name)
        var variable = PoolVariable(name, scope) { pool, _ in flag.map { .flag(pool.flags.contains($0)) } }
        variable.flag = flag
        return variable
    }

    func shown(since release: CephRelease) -> PoolVariable {
        var variable = self
        variable.since = release
        return variable
    }

    func shown(until release: CephRelease) -> PoolVariable {
        var variable = self
        variable.until = release
        return variable
    }

    /// A variable that is stored in ``PoolOptions``. Most pools leave these unset.
    static func option(_ name: String) -> PoolVariable {
        PoolVariable(name) { pool, _ in
            switch PoolOptions.Key(name: name).flatMap({ pool.options[$0] }) {
            case .string(let text): .text(text)
            case .int(let number):
                name == "csum_type" ? .text(checksumName(number)) : .number(number)
            case .double(let number): .float(number)
            case nil: nil
            }
        }
    }

    package func applies(to pool: PGPool) -> Bool {
        switch scope {
        case .any: true
        case .tiers: pool.isTier
        case .erasure: pool.isErasure
        case .replicated: pool.isReplicated
        }
    }

    package var isOption: Bool { PoolOptions.Key(name: name) != nil }

    package func dump(_ pool: PGPool, _ map: OSDMap, to formatter: inout CephFormatter) {
        switch value(pool, map) {
        case .number(let number): formatter.int(name, number)
        case .unsigned(let number): formatter.int(name, number)
        case .text(let text): formatter.string(name, text)
        case .flag(let value), .switched(let value): formatter.bool(name, value)
        case .float(let number): formatter.float(name, number)
        case .micro(let millionths):
            formatter.int("\(name)_micro", millionths)
            formatter.float(name, Double(Float(millionths) / 1_000_000))
        case nil: break
        }
    }

    /// The value as `osd pool get` prints it; nil if it is unset.
    package func text(_ pool: PGPool, _ map: OSDMap) -> String? {
        switch value(pool, map) {
        case .number(let number): "\(number)"
        case .unsigned(let number): "\(number)"
        case .text(let text): text
        case .flag(let value): "\(value)"
        case .switched(let value): value ? "1" : "0"
        case .float(let number): CephNumber.general(number)
        case .micro(let millionths): CephNumber.general(Double(Float(millionths) / 1_000_000))
        case nil: nil
        }
    }

    /// The argument with which `osd pool set` restores the value exactly.
    package func argument(_ pool: PGPool, _ map: OSDMap) -> String {
        switch (name, value(pool, map)) {
        case ("pg_num", _): "\(pool.pgNumTarget)"
        case ("pgp_num", _): "\(pool.pgpNumTarget)"
        case ("fast_read", _): "\(pool.fastRead)"
        case ("dedup_tier", .number(let number)): map.poolNames[number] ?? "\(number)"
        case (_, .float(let number)): Int32(exactly: number).map(String.init) ?? "\(number)"
        // 0 clears a numeric option, and "unset" clears a string option.
        default:
            text(pool, map)
                ?? (PoolOptions.Key(name: name)?.kind == .string || name == "csum_type" ? "unset" : "0")
        }
    }
}

extension PoolVariable {
    /// All variables, in the order in which `osd pool get POOL all` shows them.
    package static let all: [PoolVariable] = changeable + abilities

    private static let changeable = placement + hitSets + caching + options

    private static let placement: [PoolVariable] = [
        PoolVariable("size") { pool, _ in .number(Int64(pool.size)) },
        PoolVariable("min_size") { pool, _ in .number(Int64(pool.minSize)) },
        PoolVariable("pg_num") { pool, _ in .number(Int64(pool.pgNum)) },
        PoolVariable("pgp_num") { pool, _ in .number(Int64(pool.pgpNum)) },
        PoolVariable("crush_rule") { pool, map in
            .text(map.crush.ruleNames[Int32(pool.crushRule)] ?? String(pool.crushRule))
        },
        .flag("hashpspool"),
        .flag("allow_ec_overwrites", .erasure, as: .ecOverwrites),
        .flag("nodelete"), .flag("nopgchange"), .flag("nosizechange"), .flag("write_fadvise_dontneed"),
        .flag("noscrub"), .flag("nodeep-scrub"),
    ]

    private static let hitSets: [PoolVariable] = [
        PoolVariable("hit_set_type", .tiers) { pool, _ in .text(pool.hitSetParams.typeName) },
        PoolVariable("hit_set_period", .tiers) { pool, _ in .number(Int64(pool.hitSetPeriod)) },
        PoolVariable("hit_set_count", .tiers) { pool, _ in .number(Int64(pool.hitSetCount)) },
        PoolVariable("hit_set_fpp", .tiers) { pool, _ in
            guard case .bloom(let bloom) = pool.hitSetParams else { return nil }
            return .float(bloom.falsePositiveProbability)
        },
        PoolVariable("use_gmt_hitset") { pool, _ in .switched(pool.useGMTHitSet) },
    ]

    private static let caching: [PoolVariable] = [
        PoolVariable("target_max_objects", .tiers) { pool, _ in .unsigned(pool.targetMaxObjects) },
        PoolVariable("target_max_bytes", .tiers) { pool, _ in .unsigned(pool.targetMaxBytes) },
        PoolVariable("cache_target_dirty_ratio", .tiers) { pool, _ in
            .micro(pool.cacheTargetDirtyRatioMicro)
        },
        PoolVariable("cache_target_dirty_high_ratio", .tiers) { pool, _ in
            .micro(pool.cacheTargetDirtyHighRatioMicro)
        },
        PoolVariable("cache_target_full_ratio", .tiers) { pool, _ in .micro(pool.cacheTargetFullRatioMicro) },
        PoolVariable("cache_min_flush_age", .tiers) { pool, _ in .unsigned(UInt64(pool.cacheMinFlushAge)) },
        PoolVariable("cache_min_evict_age", .tiers) { pool, _ in .unsigned(UInt64(pool.cacheMinEvictAge)) },
        PoolVariable("erasure_code_profile", .erasure) { pool, _ in .text(pool.erasureCodeProfile) },
        PoolVariable("min_read_recency_for_promote", .tiers) { pool, _ in
            .number(Int64(pool.minReadRecencyForPromote))
        },
        PoolVariable("min_write_recency_for_promote", .tiers) { pool, _ in
            .number(Int64(pool.minWriteRecencyForPromote))
        },
        PoolVariable("fast_read") { pool, _ in .number(pool.fastRead ? 1 : 0) },
        PoolVariable("hit_set_grade_decay_rate", .tiers) { pool, _ in
            .number(Int64(pool.hitSetGradeDecayRate))
        },
        PoolVariable("hit_set_search_last_n", .tiers) { pool, _ in .number(Int64(pool.hitSetSearchLastN)) },
    ]

    private static let options: [PoolVariable] =
        [
            "scrub_min_interval", "scrub_max_interval", "deep_scrub_interval", "recovery_priority",
            "recovery_op_priority", "scrub_priority", "compression_mode", "compression_algorithm",
            "compression_required_ratio", "compression_max_blob_size", "compression_min_blob_size",
            "csum_type", "csum_max_block", "csum_min_block", "fingerprint_algorithm",
        ].map(PoolVariable.option)
        + [
            PoolVariable("pg_autoscale_mode") { pool, _ in .text(pool.autoscaleModeName) }
        ]
        + [
            "pg_num_min", "target_size_bytes", "target_size_ratio", "pg_autoscale_bias", "dedup_tier",
            "dedup_chunk_algorithm", "dedup_cdc_chunk_size",
        ].map(PoolVariable.option)
        + [
            .option("pg_num_max").shown(until: .pacific), .flag("eio").shown(since: .quincy), .flag("bulk"),
            .option("pg_num_max").shown(since: .quincy),
            PoolVariable("read_ratio", .replicated, option("read_ratio").value).shown(since: .squid),
            .flag("allow_ec_optimizations", .erasure, as: .ecOptimizations).shown(since: .tentacle),
        ]

    /// What a pool has from its type and its erasure code. `osd pool set` cannot change these.
    private static let abilities: [PoolVariable] = [
        PoolVariable("ec_data_shard_count", .erasure) { pool, _ in .unsigned(UInt64(pool.dataShardCount ?? 0))
        },
        PoolVariable("ec_coding_shard_count", .erasure) { pool, _ in
            .unsigned(UInt64(pool.codingShardCount ?? 0))
        },
        PoolVariable("supports_omap") { pool, _ in
            .flag(pool.isReplicated || pool.flags.contains(.supportsOmap))
        },
    ].map { $0.shown(since: .umbrella) }

    /// Each variable that can be set, once, including those that `osd pool get` does not show.
    package static let settings =
        changeable.filter { $0.until == nil } + [.option("pct_update_delay").shown(since: .tentacle)]

    package static func named(_ name: String) -> PoolVariable? {
        all.first { $0.name == name } ?? settings.first { $0.name == name }
    }

    /// `Checksummer::get_csum_type_string`
    package static let checksumNames = [
        "", "none", "xxhash32", "xxhash64", "crc32c", "crc32c_16", "crc32c_8",
    ]

    private static func checksumName(_ number: Int64) -> String {
        Int(exactly: number).flatMap {
            checksumNames.indices.contains($0) && $0 > 0 ? checksumNames[$0] : nil
        }
            ?? "???"
    }
}
