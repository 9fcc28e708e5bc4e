import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import ConsensusTypes

/// The parameters of a new pool.
struct NewPool {
    var name: String
    var isErasure = false
    /// The number of PGs; 0 for the default from the options.
    var pgNum: Int64 = 0
    var pgpNum: Int64 = 0
    var pgNumMin: Int64 = 0
    var pgNumMax: Int64 = 0
    /// The pool's size; 0 to take it from the options, or from the erasure code.
    var size: Int64 = 0
    /// The rule's number; nil to find it by name, or to use the default.
    var rule: UInt8?
    var ruleName = ""
    var profile = ""
    var expectedObjects: Int64 = 0
    var fastRead: Bool?
    var autoscaleMode = ""
    var isBulk = false
    /// Whether the pool is for crimson OSDs.
    var isCrimson = false
    var targetSizeBytes: Int64 = 0
    var targetSizeRatio: Double = 0
}

/// Validates the parameters of a new pool and adds the pool to the pending map.
struct PoolCreation: OSDMapComponent {
    let service: OSDMapService

    /// Adds a pool to the pending incremental (`prepare_new_pool`).
    /// - Throws: ``CommandError`` or ``Retry`` (its CRUSH rule must be committed first).
    /// - Returns: its number.
    @discardableResult
    func addPool(_ wanted: NewPool) throws -> Int64 {
        guard !wanted.name.isEmpty else { throw CommandError.plain(.invalid) }
        let isCrimson =
            wanted.isCrimson || context.release >= .reef && context.options.bool(.osd_pool_default_crimson)
        var wanted = wanted
        if isCrimson, wanted.autoscaleMode.isEmpty { wanted.autoscaleMode = "off" }
        let (pgNum, pgpNum) = try pgCounts(of: wanted)
        if isCrimson { try checkCrimson(wanted) }
        if !wanted.isErasure, wanted.fastRead == true {
            throw CommandError(.invalid, "'fast_read' can only apply to erasure coding pool")
        }
        let rule = try service.poolRules.rule(for: wanted)
        let code = wanted.isErasure ? try service.erasureCodes.erasureCode(wanted.profile) : nil
        let (size, minSize) = try sizes(of: wanted, code)
        try checkPGNum(nil, pgNum, size: size, rule: rule)
        try service.poolRules.checkRule(rule, isErasure: wanted.isErasure, size: size)
        var pool = PGPool()
        pool.type = (wanted.isErasure ? PGPool.Kind.erasure : .replicated).rawValue
        pool.size = size
        pool.minSize = minSize
        pool.crushRule = rule
        pool.fastRead =
            wanted.isErasure
            && (wanted.fastRead ?? context.options.bool(.osd_pool_default_ec_fast_read))
        pool.erasureCodeProfile = wanted.isErasure ? wanted.profile : ""
        pool.stripeWidth = try code.map { try service.erasureCodes.stripeWidth(of: $0) } ?? 0
        pool.expectedNumObjects = UInt64(clamping: wanted.expectedObjects)
        setCounts(&pool, pgNum: pgNum, pgpNum: pgpNum)
        setOptions(&pool, wanted)
        try setDefaults(&pool)
        pool.flags = defaultFlags(isBulk: wanted.isBulk)
        if isCrimson {
            pool.flags.formUnion(context.release >= .umbrella ? .crimson : [.crimson, .noPGChange])
        }
        if let code { try ECOptimizations(service: service).optimizeNewPool(&pool, code) }
        if next.requireOSDRelease >= .umbrella { pool.declareAbilities(code: code) }
        setStretch(&pool)
        return draft.addPool(pool, named: wanted.name, to: next)
    }

    /// Checks the restrictions on crimson pools, whose OSDs cannot split or merge PGs.
    private func checkCrimson(_ wanted: NewPool) throws {
        func refusal(_ reason: String) -> CommandError {
            CommandError(.invalid, "\(reason) (--crimson specified or osd_pool_default_crimson set)")
        }
        if wanted.isErasure, context.release < .squid {
            throw refusal("crimson-osd only supports replicated pools")
        }
        guard wanted.autoscaleMode == "off" else {
            throw refusal(
                "crimson-osd does not support changing pg_num or pgp_num, pg_autoscale_mode must be set to 'off'"
            )
        }
        guard next.allowCrimson else {
            throw refusal("set-allow-crimson must be set to create a pool with the crimson flag")
        }
    }

    /// The initial number of PGs if the command gives none. Since 17, an autoscaled pool starts with one.
    private func defaultPGNum(autoscaleMode: String) -> Int64 {
        let mode =
            autoscaleMode.isEmpty
            ? context.options.string(.osd_pool_default_pg_autoscale_mode) : autoscaleMode
        return context.release >= .quincy && mode == "on" ? 1 : context.options.int(.osd_pool_default_pg_num)
    }

    private func pgCounts(of wanted: NewPool) throws -> (pgNum: UInt32, pgpNum: UInt32) {
        let pgNum =
            wanted.pgNum == 0 ? defaultPGNum(autoscaleMode: wanted.autoscaleMode) : wanted.pgNum
        var pgpNum = wanted.pgpNum == 0 ? context.options.int(.osd_pool_default_pgp_num) : wanted.pgpNum
        if pgpNum == 0 { pgpNum = pgNum }
        guard pgNum <= settings.maxPoolPGNum, let count = UInt32(exactly: pgNum) else {
            throw tooManyPGs
        }
        guard pgpNum <= pgNum, let placements = UInt32(exactly: pgpNum) else {
            throw CommandError(
                .outOfRange,
                "'pgp_num' must be greater than 0 and lower or equal than 'pg_num', which in this case is \(pgNum)"
            )
        }
        return (count, placements)
    }

    var tooManyPGs: CommandError {
        CommandError(
            .outOfRange,
            "'pg_num' must be greater than 0 and less than or equal to \(settings.maxPoolPGNum)"
                + " (you may adjust 'mon max pool pg num' for higher values)")
    }

    /// Checks that OSDs do not get too many PGs (`check_pg_num`).
    /// - Parameters:
    ///   - pool: nil for a new pool.
    ///   - rule: which OSDs the pool uses. Since 17 only they count, and the pools with this rule.
    func checkPGNum(_ pool: Int64?, _ pgNum: UInt32, size: UInt8, rule: UInt8) throws {
        guard context.release < .quincy else {
            return try checkPGNumByRule(pool, pgNum, size: size, rule: rule)
        }
        let osds = UInt64(max(next.inOSDCount, 3))
        let limit = settings.maxPGPerOSD.multipliedReportingOverflow(by: osds).partialValue
        let own = UInt64(pgNum) * UInt64(size)
        var projected = pool == nil ? own : 0
        for (number, other) in next.pools {
            projected &+= number == pool ? own : UInt64(other.pgNumTarget) * UInt64(other.size)
        }
        guard projected > limit else { return }
        throw CommandError(
            .outOfRange,
            "\(pool.map { "pool id \($0)" } ?? "") pg_num \(pgNum) size \(size) would mean \(projected)"
                + " total pgs, which exceeds max \(limit)"
                + " (mon_max_pg_per_osd \(settings.maxPGPerOSD) * num_in_osds \(osds))")
    }

    private func checkPGNumByRule(_ pool: Int64?, _ pgNum: UInt32, size: UInt8, rule: UInt8) throws {
        let crush = next.crush
        let devices = crush.rule(Int(rule))?.takenItems.reduce(into: Set<Int32>()) { all, root in
            all.formUnion(root >= 0 ? [root] : Array(crush.devices(below: root)))
        }
        let osds = UInt64(max(devices?.count ?? 0, 3))
        let own = UInt64(pgNum) * UInt64(size)
        var projected = pool == nil ? own : 0
        for (number, other) in next.pools where other.crushRule == rule {
            projected &+= number == pool ? own : UInt64(other.pgNumTarget) * UInt64(other.size)
        }
        guard projected / osds > settings.maxPGPerOSD else { return }
        throw CommandError(
            .outOfRange,
            "\(pool.map { "pool id \($0)" } ?? "") pg_num \(pgNum) size \(size) for this pool would result in"
                + " \(projected / osds) cumulative PGs per OSD (\(projected) total PG replicas on"
                + " \(osds) 'in' root OSDs by crush rule) which exceeds the"
                + " mon_max_pg_per_osd value of \(settings.maxPGPerOSD)")
    }

    private func sizes(of wanted: NewPool, _ code: ErasureCode?) throws -> (size: UInt8, minSize: UInt8) {
        if let code {
            if next.stretchModeEnabled {
                throw CommandError(
                    .invalid, "prepare_pool_size: we are in stretch mode; cannot create EC pools!")
            }
            guard let size = UInt8(exactly: code.chunks) else {
                throw CommandError(.invalid, "a pool cannot have \(code.chunks) chunks")
            }
            return (size, UInt8(clamping: code.dataChunks + min(1, code.codingChunks - 1)))
        }
        var size = UInt8(truncatingIfNeeded: wanted.size)
        if next.stretchModeEnabled {
            let stretched = UInt8(clamping: settings.stretchPoolSize)
            if size == 0 { size = stretched }
            guard size == stretched else {
                throw CommandError(
                    .invalid, "prepare_pool_size: we are in stretch mode but size \(size) does not match!")
            }
            return (size, UInt8(clamping: settings.stretchPoolMinSize))
        }
        if size == 0 { size = UInt8(truncatingIfNeeded: settings.poolDefaultSize) }
        return (size, settings.poolDefaultMinSize(ofSize: size))
    }

    private func setCounts(_ pool: inout PGPool, pgNum: UInt32, pgpNum: UInt32) {
        let most = settings.maxInitialPGs
        pool.pgNum = most > 0 ? min(pgNum, UInt32(clamping: max(1, most))) : pgNum
        pool.pgNumPending = pool.pgNum
        pool.pgNumTarget = pgNum
        pool.pgpNum = pool.pgNum
        pool.pgpNumTarget = pgpNum
    }

    private func setOptions(_ pool: inout PGPool, _ wanted: NewPool) {
        func set(_ name: String, _ value: PoolOptions.Value, if wanted: Bool) {
            guard wanted, next.requireOSDRelease >= .nautilus, let key = PoolOptions.Key(name: name) else {
                return
            }
            pool.options[key] = value
        }
        set("pg_num_min", .int(wanted.pgNumMin), if: wanted.pgNumMin != 0)
        set("pg_num_max", .int(wanted.pgNumMax), if: wanted.pgNumMax != 0)
        set("target_size_bytes", .int(wanted.targetSizeBytes), if: wanted.targetSizeBytes != 0)
        // Ceph stores the ratio as a float.
        let ratio = Double(Float(wanted.targetSizeRatio))
        set("target_size_ratio", .double(ratio), if: ratio > 0)
        let fallback = context.options.string(.osd_pool_default_pg_autoscale_mode)
        pool.autoscaleMode =
            (PGPool.AutoscaleMode(named: wanted.autoscaleMode) ?? .init(named: fallback) ?? .off).rawValue
    }

    private func setDefaults(_ pool: inout PGPool) throws {
        pool.createTime = environment.now
        pool.objectHash = PGPool.ObjectHash.rjenkins.rawValue
        pool.lastChange = next.epoch
        pool.useGMTHitSet = context.options.bool(.osd_pool_use_gmt_hitset)
        func micro(_ name: FloatOption) throws -> UInt32 {
            let ratio = context.options.float(name)
            guard ratio >= 0, ratio <= 1 else {
                throw CommandError(
                    .invalid, "\(name) is \(ratio); set it to a ratio between 0 and 1, then create the pool")
            }
            return UInt32(ratio * 1_000_000)
        }
        pool.cacheTargetDirtyRatioMicro = try micro(.osd_pool_default_cache_target_dirty_ratio)
        pool.cacheTargetDirtyHighRatioMicro = try micro(
            .osd_pool_default_cache_target_dirty_high_ratio)
        pool.cacheTargetFullRatioMicro = try micro(.osd_pool_default_cache_target_full_ratio)
        pool.cacheMinFlushAge = context.options.int(.osd_pool_default_cache_min_flush_age)
        pool.cacheMinEvictAge = context.options.int(.osd_pool_default_cache_min_evict_age)
    }

    private func setStretch(_ pool: inout PGPool) {
        guard next.stretchModeEnabled else { return }
        pool.peeringCrushBucketCount = next.stretchBucketCount
        pool.peeringCrushBucketTarget = next.stretchBucketCount
        pool.peeringCrushBucketBarrier = UInt32(bitPattern: next.stretchModeBucket)
        pool.peeringCrushMandatoryMember = PGPool.noItem
        guard next.degradedStretchMode != 0 else { return }
        pool.peeringCrushBucketCount = next.degradedStretchMode
        // Only half of the sites are up. The size and the target stay, because a recovery would not restore them.
        pool.minSize /= 2
    }

    /// The flags of a new pool, from the options.
    private func defaultFlags(isBulk: Bool) -> PGPool.Flags {
        let options = context.options
        var flags = PGPool.Flags(rawValue: options.int(.osd_pool_default_flags))
        let switches: [(isOn: Bool, flag: PGPool.Flags)] = [
            (options.bool(.osd_pool_default_flag_hashpspool), .hashPSPool),
            (options.bool(.osd_pool_default_flag_nodelete), .noDelete),
            (options.bool(.osd_pool_default_flag_nopgchange), .noPGChange),
            (options.bool(.osd_pool_default_flag_nosizechange), .noSizeChange),
            (options.bool(.osd_pool_default_flag_bulk), .bulk),
        ]
        for (isOn, flag) in switches where isOn { flags.insert(flag) }
        if isBulk { flags.insert(.bulk) }
        flags.insert(.creating)
        return flags
    }
}

extension PGPool.AutoscaleMode {
    init?(named name: String) {
        guard let mode = Self.allCases.first(where: { String(describing: $0) == name }) else { return nil }
        self = mode
    }
}
