import CephCluster
import CephCommands
import CephEncoding
import CephPlacement

/// `allow_ec_optimizations`: the erasure coding layout that is new in 20.2. Only the first shard and the parity shards
/// then have an object's complete metadata and can be primary.
struct ECOptimizations: OSDMapComponent {
    let service: OSDMapService

    func setOptimizations(_ change: PoolChange, of pool: inout PGPool, _ number: Int64) throws {
        let isWanted = try change.bool()
        try checkOptimizations(of: pool)
        guard isWanted else {
            guard !pool.allowsECOptimizations else {
                throw CommandError(.invalid, "allow_ec_optimizations cannot be disabled once enabled")
            }
            return
        }
        let hadThem = pool.allowsECOptimizations
        let code = try service.erasureCodes.erasureCode(pool.erasureCodeProfile)
        try optimize(&pool, code)
        if next.requireOSDRelease >= .umbrella { pool.declareAbilities(code: code) }
        guard !hadThem else { return }
        reorderTemporaries(of: pool, number)
    }

    /// Gives a new pool the optimizations if options ask for them and it can have them. Since 21, a crimson pool needs them.
    func optimizeNewPool(_ pool: inout PGPool, _ code: ErasureCode) throws {
        let areNeeded = context.release >= .umbrella && pool.flags.contains(.crimson)
        guard areNeeded || areDefault else { return }
        do {
            try checkOptimizations(of: pool)
            try optimize(&pool, code)
        } catch {
            if areNeeded { throw error }
        }
    }

    var areDefault: Bool {
        context.release >= .tentacle && context.options.bool(.osd_pool_default_flag_ec_optimizations)
    }

    private func checkOptimizations(of pool: PGPool) throws {
        guard pool.isErasure else {
            throw CommandError(
                .invalid, "allow_ec_optimizations can only be enabled for an erasure coded pool")
        }
        guard next.requireOSDRelease >= .tentacle else {
            throw CommandError(
                .invalid,
                "All OSDs must be upgraded to tentacle or later before setting allow_ec_optimizations")
        }
    }

    private func optimize(_ pool: inout PGPool, _ code: ErasureCode) throws {
        guard code.allowsOptimizations else {
            throw CommandError(.invalid, "ec optimizations not currently supported for pool profile.")
        }
        guard code.dataChunks > 0, code.chunkSize(stripeWidth: Int(pool.stripeWidth)) % 4096 == 0 else {
            throw CommandError(
                .invalid, "stripe_unit must be divisible by 4096 to enable ec optimizations")
        }
        pool.flags.insert(.ecOptimizations)
        pool.nonprimaryShards = ShardSet(1..<code.dataChunks)
    }

    /// pg_temp entries from before the change are in the order of the shards.
    private func reorderTemporaries(of pool: PGPool, _ number: Int64) {
        for (pg, osds) in next.pgTemp where pg.pool == number {
            draft.setPGTemp(of: pg, to: pool.leadersFirst(pool.resized(osds)))
        }
    }
}

extension PGPool {
    /// A pg_temp with exactly one entry for each shard or replica.
    func resized(_ osds: [Int32]) -> [Int32] {
        (0..<Int(size)).map { $0 < osds.count ? osds[$0] : CrushMapper.none }
    }
}
