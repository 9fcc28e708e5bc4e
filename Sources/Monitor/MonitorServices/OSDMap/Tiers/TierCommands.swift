import CephCluster
import CephCommands
import CephEncoding
import CephPlacement

/// Commands for cache tiers: pools that cache the objects of a base pool.
struct TierCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        write("osd tier add") { try $0.addTier($1) },
        tierRemoval("osd tier rm"),
        tierRemoval("osd tier remove"),
        write("osd tier cache-mode") { try $0.setCacheMode($1) },
        write("osd tier set-overlay") { try $0.setOverlay($1) },
        overlayRemoval("osd tier rm-overlay"),
        overlayRemoval("osd tier remove-overlay"),
        write("osd tier add-cache") { try $0.addCache($1) },
    ]

    private static func tierRemoval(_ prefix: String) -> Command<OSDMapService> {
        write(prefix) { try $0.removeTier($1) }
    }

    private static func overlayRemoval(_ prefix: String) -> Command<OSDMapService> {
        write(prefix) { try $0.removeOverlay($1) }
    }

    private func addTier(_ call: CommandCall) throws -> RequestOutcome {
        try service.checkClusterFeatures(.osdCachePool)
        let (number, base, name) = try pool(call, in: next)
        let (tierNumber, tier, tierName) = try pool(call, "tierpool", in: next)
        if let done = try checkBecomesTier(number, base, tierNumber, tier) { return done }
        let isForced =
            try call.release >= .quincy
            ? call.arguments.boolOrString("force_nonempty")
            : call.arguments.string("force_nonempty") == "--force-nonempty"
        if let sum = service.poolSum(tierNumber), sum.numObjects != 0, !isForced {
            throw CommandError(
                .notEmpty, "tier pool '\(tierName)' is not empty; --force-nonempty to force")
        }
        if tier.isErasure {
            throw CommandError(
                .notSupported, "tier pool '\(tierName)' is an ec pool, which cannot be a tier")
        }
        if !tier.removedSnaps.isEmpty || !tier.snaps.isEmpty,
            !isForced || !settings.allowsTierWithSnapshots
        {
            throw CommandError(
                .notEmpty,
                "tier pool '\(tierName)' has snapshot state; it cannot be added as a tier without breaking"
                    + " the pool")
        }
        link(tierNumber, to: number)
        return .propose("pool '\(tierName)' is now (or already was) a tier of '\(name)'")
    }

    private func link(_ tierNumber: Int64, to number: Int64) {
        let epoch = next.epoch
        withPool(number) {
            $0.tiers.insert(UInt64(bitPattern: tierNumber))
            // The tier takes over the snapshots.
            $0.snapEpoch = epoch
        }
        withPool(tierNumber) { $0.tierOf = number }
    }

    /// - Returns: the reply if the pool is this tier already.
    private func checkBecomesTier(
        _ number: Int64, _ base: PGPool, _ tierNumber: Int64, _ tier: PGPool
    ) throws -> RequestOutcome? {
        let (name, tierName) = (next.poolName(number), next.poolName(tierNumber))
        for (name, pool) in [(tierName, tier), (name, base)] where pool.flags.contains(.crimson) {
            throw CommandError(
                .invalid, "pool '\(name)' is a crimson pool, tiering features are not supported")
        }
        if service.dependencies.isUsedByFileSystem(tierNumber) {
            throw CommandError(.busy, "pool '\(tierName)' is in use by CephFS")
        }
        if base.tiers.contains(UInt64(bitPattern: tierNumber)) {
            return .reply("pool '\(tierName)' is now (or already was) a tier of '\(name)'")
        }
        if base.isTier {
            throw CommandError(
                .invalid,
                "pool '\(name)' is already a tier of '\(next.poolName(base.tierOf))', multiple tiers are not yet"
                    + " supported.")
        }
        if !tier.tiers.isEmpty {
            let tiers = tier.tiers.map { "'\(next.poolName(Int64(bitPattern: $0)))'," }.joined()
            throw CommandError(
                .invalid,
                "pool '\(tierName)' has following tier(s) already:\(tiers) multiple tiers are not yet"
                    + " supported.")
        }
        if tier.isTier {
            throw CommandError(
                .invalid, "tier pool '\(tierName)' is already a tier of '\(next.poolName(tier.tierOf))'")
        }
        return nil
    }

    private func checkRemovesTier(_ number: Int64, _ base: PGPool, _ tier: PGPool?) throws {
        guard service.dependencies.isUsedByFileSystem(number) else { return }
        let name = next.poolName(number)
        if base.isErasure, !base.flags.contains(.ecOverwrites) {
            throw CommandError(
                .busy,
                "pool '\(name)' does not allow EC overwrites and is in use by CephFS via its tier")
        }
        if tier?.cacheMode == PGPool.CacheMode.writeback.rawValue {
            throw CommandError(
                .busy,
                "pool '\(name)' is in use by CephFS, and this tier is still in use as a writeback cache."
                    + "  Change the cache mode and flush the cache before removing it")
        }
    }

    private func removeTier(_ call: CommandCall) throws -> RequestOutcome {
        let (number, base, name) = try pool(call, in: next)
        let (tierNumber, tier, tierName) = try pool(call, "tierpool", in: next)
        let tierID = UInt64(bitPattern: tierNumber)
        try checkRemovesTier(number, base, tier)
        let done = "pool '\(tierName)' is now (or already was) not a tier of '\(name)'"
        guard base.tiers.contains(tierID) else { return .reply(done) }
        guard tier.tierOf == number else {
            throw CommandError(
                .invalid,
                "tier pool '\(tierName)' is a tier of '\(next.poolName(tier.tierOf))':"
                    + " THIS SHOULD NOT HAVE HAPPENED AT ALL")
        }
        if base.readTier == tierNumber {
            throw CommandError(
                .busy,
                "tier pool '\(tierName)' is the overlay for '\(name)'; please remove-overlay first")
        }
        withPool(number) { $0.tiers.remove(tierID) }
        withPool(tierNumber) { $0.clearTier() }
        return .propose(done)
    }

    private func setOverlay(_ call: CommandCall) throws -> RequestOutcome {
        try service.checkClusterFeatures(.osdCachePool)
        let (number, base, name) = try pool(call, in: next)
        let (overlayNumber, overlay, overlayName) = try pool(call, "overlaypool", in: next)
        guard base.tiers.contains(UInt64(bitPattern: overlayNumber)) else {
            throw CommandError(.invalid, "tier pool '\(overlayName)' is not a tier of '\(name)'")
        }
        var status = "overlay for '\(name)' is now (or already was) '\(overlayName)'"
        if base.readTier == overlayNumber { return .reply(status) }
        if base.readTier >= 0 {
            throw CommandError(
                .invalid,
                "pool '\(name)' has overlay '\(next.poolName(base.readTier))'; please remove-overlay first"
            )
        }
        let epoch = next.epoch
        withPool(number) {
            $0.readTier = overlayNumber
            $0.writeTier = overlayNumber
            $0.forceResend(epoch)
        }
        withPool(overlayNumber) { $0.forceResend(epoch) }
        if overlay.cacheMode == PGPool.CacheMode.none.rawValue {
            status += " (WARNING: overlay pool cache_mode is still NONE)"
        }
        return .propose(status)
    }

    private func removeOverlay(_ call: CommandCall) throws -> RequestOutcome {
        let (number, base, name) = try pool(call, in: next)
        let status = "there is now (or already was) no overlay for '\(name)'"
        guard base.readTier >= 0 else { return .reply(status) }
        try checkRemovesTier(number, base, nil)
        let epoch = next.epoch
        for tier in [base.readTier, base.writeTier] where tier >= 0 {
            withPool(tier) { $0.forceResend(epoch) }
        }
        withPool(number) {
            $0.readTier = -1
            $0.writeTier = -1
            $0.forceResend(epoch)
        }
        return .propose(status)
    }

    private func addCache(_ call: CommandCall) throws -> RequestOutcome {
        try service.checkClusterFeatures(.osdCachePool)
        let (number, base, name) = try pool(call, in: next)
        let (tierNumber, tier, tierName) = try pool(call, "tierpool", in: next)
        if let done = try checkBecomesTier(number, base, tierNumber, tier) { return done }
        let size = try call.arguments.requiredInt("size")
        if let sum = service.poolSum(tierNumber), sum.numObjects != 0 {
            throw CommandError(.notEmpty, "tier pool '\(tierName)' is not empty")
        }
        let modeName = context.options.string(.osd_tier_default_cache_mode)
        guard let mode = PGPool.CacheMode(named: modeName) else {
            throw CommandError(
                .invalid, "osd tier cache default mode '\(modeName)' is not a valid cache mode")
        }
        let typeName = context.options.string(.osd_tier_default_cache_hit_set_type)
        let types: [String: HitSetParams] = [
            "bloom": .bloom(PoolOptionSetter(service: service).defaultBloom), "explicit_hash": .explicitHash,
            "explicit_object": .explicitObject,
        ]
        guard let hitSet = types[typeName] else {
            throw CommandError(
                .invalid, "osd tier cache default hit set type '\(typeName)' is not a known type")
        }
        link(tierNumber, to: number)
        let epoch = next.epoch
        withPool(number) {
            $0.readTier = tierNumber
            $0.writeTier = tierNumber
            $0.forceResend(epoch)
        }
        let options = context.options
        withPool(tierNumber) {
            $0.forceResend(epoch)
            $0.cacheMode = mode.rawValue
            $0.hitSetCount = options.int(.osd_tier_default_cache_hit_set_count)
            $0.hitSetPeriod = options.int(.osd_tier_default_cache_hit_set_period)
            $0.minReadRecencyForPromote = options.int(.osd_tier_default_cache_min_read_recency_for_promote)
            $0.minWriteRecencyForPromote = options.int(.osd_tier_default_cache_min_write_recency_for_promote)
            $0.hitSetGradeDecayRate = options.int(.osd_tier_default_cache_hit_set_grade_decay_rate)
            $0.hitSetSearchLastN = options.int(.osd_tier_default_cache_hit_set_search_last_n)
            $0.hitSetParams = hitSet
            $0.targetMaxBytes = UInt64(bitPattern: size)
        }
        return .propose("pool '\(tierName)' is now (or already was) a cache tier of '\(name)'")
    }

    private func setCacheMode(_ call: CommandCall) throws -> RequestOutcome {
        try service.checkClusterFeatures(.osdCachePool)
        let (number, pool, name) = try pool(call, in: next)
        guard pool.isTier else { throw CommandError(.invalid, "pool '\(name)' is not a tier") }
        let modeName = try call.arguments.required("mode")
        guard let mode = PGPool.CacheMode(named: modeName) else {
            throw CommandError(.invalid, "'\(modeName)' is not a valid cache mode")
        }
        try checkSupported(mode, isSure: call.isSure())
        let done = "set cache-mode for pool '\(name)' to \(mode.name)"
        if pool.cacheMode == mode.rawValue { return .reply(done) }
        try checkTransition(from: pool, to: mode, number, name)
        withPool(number) {
            $0.cacheMode = mode.rawValue
            $0.flags.insert(.incompleteClones)
        }
        guard mode == .none, let base = next.pools[pool.tierOf],
            base.readTier == number || base.writeTier == number
        else { return .propose(done) }
        return .propose(done + " (WARNING: pool is still configured as read or write tier)")
    }

    private func checkSupported(_ mode: PGPool.CacheMode, isSure: Bool) throws {
        switch mode {
        case .forward, .readforward:
            throw CommandError(
                .operationNotPermitted, "'\(mode.name)' is no longer a supported cache mode")
        case .readonly where !isSure:
            throw CommandError(
                .operationNotPermitted,
                "'\(mode.name)' is not a well-supported cache mode and may corrupt your data."
                    + "  pass --yes-i-really-mean-it to force.")
        default: break
        }
    }

    /// Checks a change of cache mode: a tier that may hold dirty objects must keep writing them back.
    private func checkTransition(
        from pool: PGPool, to mode: PGPool.CacheMode, _ number: Int64, _ name: String
    ) throws {
        let old = PGPool.CacheMode(rawValue: pool.cacheMode) ?? .none
        if old == .writeback, mode != .proxy, mode != .readproxy {
            throw CommandError(
                .invalid,
                "unable to set cache-mode '\(mode.name)' on a '\(old.name)' pool;"
                    + " only 'proxy','readproxy' allowed.")
        }
        let harmless: [PGPool.CacheMode: Set<PGPool.CacheMode>] = [
            .readforward: [.writeback, .proxy, .readproxy], .readproxy: [.writeback, .proxy],
            .proxy: [.writeback, .readproxy], .forward: [.writeback, .proxy, .readproxy],
        ]
        guard let allowed = harmless[old], !allowed.contains(mode) else { return }
        if let sum = service.poolSum(number), sum.numObjectsDirty > 0 {
            throw CommandError(
                .busy,
                "unable to set cache-mode '\(mode.name)' on pool '\(name)': dirty objects found")
        }
    }
}

extension PGPool {
    /// Removes the pool's properties as a tier.
    mutating func clearTier() {
        tierOf = -1
        readTier = -1
        writeTier = -1
        if cacheMode != CacheMode.none.rawValue { flags.insert(.incompleteClones) }
        cacheMode = CacheMode.none.rawValue
        targetMaxBytes = 0
        targetMaxObjects = 0
        cacheTargetDirtyRatioMicro = 0
        cacheTargetDirtyHighRatioMicro = 0
        cacheTargetFullRatioMicro = 0
        hitSetParams = .none
        hitSetPeriod = 0
        hitSetCount = 0
        hitSetGradeDecayRate = 0
        hitSetSearchLastN = 0
    }

    /// Makes clients resend the operations that are under way.
    mutating func forceResend(_ epoch: UInt32) {
        lastForceOpResend = epoch
        lastForceOpResendPreNautilus = epoch
        lastForceOpResendPreLuminous = epoch
    }
}

extension PGPool.CacheMode {
    init?(named name: String) {
        guard let mode = Self.allCases.first(where: { String(describing: $0) == name }) else { return nil }
        self = mode
    }

    var name: String { String(describing: self) }
}
