import CephCommands
import CephEncoding
import CephPlacement
import CephTypes

/// `osd pool set`: validates and sets one variable of a pool (`prepare_command_pool_set`).
struct PoolSetCommand: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [write("osd pool set") { try $0.setPoolVariable($1) }]

    private var pgCounts: PGCountSetter { PGCountSetter(service: service) }
    private var options: PoolOptionSetter { PoolOptionSetter(service: service) }

    private func setPoolVariable(_ call: CommandCall) throws -> RequestOutcome {
        let (number, current, name) = try pool(call, in: next)
        let change = PoolChange(
            try call.arguments.required("var"), try call.arguments.required("val"),
            isSure: try call.isSure(), at: call.release)
        var pool = current
        // Every pool shows use_gmt_hitset, but only a tier can set it.
        if !pool.isTier,
            PoolVariable.named(change.variable)?.scope == .tiers || change.variable == "use_gmt_hitset"
        {
            throw CommandError.plain(.accessDenied)
        }
        guard try set(change, of: &pool, number, named: name) else { return .reply("") }
        pool.lastChange = next.epoch
        draft.setSettings(of: number, to: pool)
        return .propose(
            change.isUnset
                ? "unset pool \(number) \(change.variable)"
                : "set pool \(number) \(change.variable) to \(change.text)")
    }

    /// - Returns: false if the pool has this value already.
    private func set(
        _ change: PoolChange, of pool: inout PGPool, _ number: Int64, named name: String
    ) throws -> Bool {
        let declared = PoolVariable.named(change.variable)
        let isKnown = declared.map { $0.since <= context.release } ?? true
        guard isKnown else { throw CommandError(.invalid, "unrecognized variable '\(change.variable)'") }
        switch change.variable {
        case "size": try setSize(change, of: &pool, number)
        case "min_size": try setMinSize(change, of: &pool)
        case "pg_num_actual": return try pgCounts.setActualPGNum(change, of: &pool)
        case "pg_num": return try pgCounts.setPGNum(change, of: &pool, number)
        case "pgp_num_actual": try pgCounts.setActualPGPNum(change, of: &pool)
        case "pgp_num": try pgCounts.setPGPNum(change, of: &pool)
        case "pg_autoscale_mode": try setAutoscaleMode(change, of: &pool)
        case "crush_rule": try setRule(change, of: &pool)
        case "hashpspool":
            guard change.isSure else {
                throw CommandError(
                    .operationNotPermitted,
                    "are you SURE?  this will remap all placement groups in this pool, this triggers large"
                        + " data movement, pass --yes-i-really-mean-it if you really do.")
            }
            try setFlag(change, of: &pool)
        case "allow_ec_optimizations":
            try ECOptimizations(service: service).setOptimizations(change, of: &pool, number)
        case "allow_ec_overwrites": try allowOverwrites(change, of: &pool, number)
        case "set_pool_flags" where context.release >= .umbrella,
            "unset_pool_flags" where context.release >= .umbrella:
            try setRawFlags(change, of: &pool)
        case "fast_read":
            if pool.isReplicated {
                throw CommandError(.invalid, "fast read is not supported in replication pool")
            }
            pool.fastRead = try change.bool()
        case _ where declared?.flag != nil: try setFlag(change, of: &pool)
        default:
            if try options.setTierVariable(change, of: &pool) { break }
            guard let key = PoolOptions.Key(name: change.variable) else {
                throw CommandError(.invalid, "unrecognized variable '\(change.variable)'")
            }
            try options.setOption(key, change, of: &pool, named: name)
        }
        return true
    }

    private func setFlag(_ change: PoolChange, of pool: inout PGPool) throws {
        guard let flag = PoolVariable.named(change.variable)?.flag else { return }
        let isSet = try change.bool()
        // Before 21, crimson OSDs can neither split nor merge PGs.
        guard isSet || context.release >= .umbrella || flag != .noPGChange || !pool.flags.contains(.crimson)
        else {
            throw CommandError(.invalid, "cannot clear FLAG_NOPGCHANGE on a crimson pool")
        }
        if isSet { pool.flags.insert(flag) } else { pool.flags.remove(flag) }
    }

    private func setRawFlags(_ change: PoolChange, of pool: inout PGPool) throws {
        guard change.isSure else {
            throw CommandError(.invalid, "This is a development tool and should not be used in production.")
        }
        guard let bits = try? change.int() else { throw CommandError(.invalid, "expecting integer value") }
        var flags = PGPool.Flags(rawValue: UInt64(bitPattern: bits))
        // The older encoding would drop this flag.
        if next.requireOSDRelease < .umbrella { flags.remove(.splitReads) }
        if change.variable == "set_pool_flags" {
            pool.flags.formUnion(flags)
        } else {
            pool.flags.subtract(flags)
        }
    }

    // MARK: Size and rule

    private func setSize(_ change: PoolChange, of pool: inout PGPool, _ number: Int64) throws {
        if pool.flags.contains(.noSizeChange) {
            throw CommandError(
                .operationNotPermitted,
                "pool size change is disabled; you must unset nosizechange flag for the pool first")
        }
        if pool.isErasure {
            throw CommandError(.notSupported, "can not change the size of an erasure-coded pool")
        }
        let value = try change.int()
        guard value > 0, value <= 10 else {
            throw CommandError(.invalid, "pool size must be between 1 and 10")
        }
        if value == 1 {
            guard settings.allowsPoolSizeOne else {
                throw CommandError(
                    .operationNotPermitted, "configuring pool size as 1 is disabled by default.")
            }
            guard change.isSure else {
                throw CommandError(
                    .operationNotPermitted,
                    "WARNING: setting pool size 1 could lead to data loss without recovery. If you are"
                        + " *ABSOLUTELY CERTAIN* that is what you want, pass the flag --yes-i-really-mean-it."
                )
            }
        }
        let size = UInt8(value)
        try service.poolRules.checkRule(pool.crushRule, isErasure: pool.isErasure, size: size)
        // Since 17, reducing the size skips the PG limit check.
        if size > pool.size || context.release < .quincy {
            try service.poolCreation.checkPGNum(number, pool.pgNum, size: size, rule: pool.crushRule)
        }
        pool.size = size
        pool.minSize = settings.poolDefaultMinSize(ofSize: size)
    }

    private func setMinSize(_ change: PoolChange, of pool: inout PGPool) throws {
        if pool.flags.contains(.noSizeChange) {
            throw CommandError(
                .operationNotPermitted,
                "pool min size change is disabled; you must unset nosizechange flag for the pool first")
        }
        let value = try change.int()
        let least =
            pool.isErasure
            ? Int64(try service.erasureCodes.erasureCode(pool.erasureCodeProfile).dataChunks) : 1
        guard value >= least, value <= Int64(pool.size) else {
            throw CommandError(
                .invalid,
                "pool min_size must be between \(least) and size, which is set to \(pool.size)")
        }
        pool.minSize = UInt8(value)
    }

    private func setRule(_ change: PoolChange, of pool: inout PGPool) throws {
        guard let rule = next.crush.rule(named: change.text) else {
            throw CommandError(.noEntry, "crush rule \(change.text) does not exist")
        }
        let number = UInt8(truncatingIfNeeded: rule)
        try service.poolRules.checkRule(number, isErasure: pool.isErasure, size: pool.size)
        pool.crushRule = number
    }

    private func setAutoscaleMode(_ change: PoolChange, of pool: inout PGPool) throws {
        guard let mode = PGPool.AutoscaleMode(named: change.text) else {
            throw CommandError(.invalid, "specified invalid mode \(change.text)")
        }
        guard next.requireOSDRelease >= .nautilus else {
            throw CommandError(
                .invalid,
                "must set require_osd_release to nautilus or later before setting pg_autoscale_mode")
        }
        pool.autoscaleMode = mode.rawValue
    }

    private func allowOverwrites(_ change: PoolChange, of pool: inout PGPool, _ number: Int64) throws {
        guard pool.isErasure else {
            throw CommandError(.invalid, "ec overwrites can only be enabled for an erasure coded pool")
        }
        if !context.options.bool(.mon_debug_no_require_bluestore_for_ec_overwrites),
            let other = try osdWithoutBlueStore(of: pool, number)
        {
            throw CommandError(
                .invalid, "pool must only be stored on bluestore for scrubbing to work: \(other)")
        }
        guard try change.bool() else {
            if context.release >= .tentacle, !pool.flags.contains(.ecOverwrites) { return }
            throw CommandError(.invalid, "ec overwrites cannot be disabled once enabled")
        }
        pool.flags.insert(.ecOverwrites)
    }

    /// An OSD of the pool without BlueStore. Only a few PGs are checked, because other OSDs could join later anyway.
    private func osdWithoutBlueStore(of pool: PGPool, _ number: Int64) throws -> String? {
        let mapper = PGMapper(next)
        for seed in 0..<min(8, pool.pgNum) {
            for osd in mapper.placement(of: PGID(pool: number, seed: seed)).up {
                guard let kind = try service.metadataStore.metadata(of: osd)?["osd_objectstore"],
                    kind != "bluestore"
                else {
                    continue
                }
                return "osd.\(osd) uses \(kind)"
            }
        }
        return nil
    }
}
