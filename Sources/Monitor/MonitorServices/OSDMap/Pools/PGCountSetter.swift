import CephCluster
import CephCommands
import CephEncoding
import CephPlacement

/// Validates and sets the actual and target `pg_num` and `pgp_num` of a pool, for `osd pool set`.
struct PGCountSetter: OSDMapComponent {
    let service: OSDMapService

    private func checkPGChange(_ pool: PGPool, _ what: String) throws {
        guard pool.flags.contains(.noPGChange) else { return }
        throw CommandError(
            .operationNotPermitted,
            "pool \(what) change is disabled; you must unset nopgchange flag for the pool first")
    }

    /// Since 21, crimson OSDs can split PGs, but they cannot merge them.
    private func checkCrimson(_ change: PoolChange, of pool: PGPool, from current: UInt32) throws {
        guard context.release >= .umbrella, pool.flags.contains(.crimson) else { return }
        let (name, value) = (change.variable, try change.int())
        guard value >= current else {
            let remark = name == "pg_num_actual" ? " (shrinking)" : ""
            throw CommandError(.notSupported, "crimson-osd does not support decreasing \(name)\(remark)")
        }
        guard value == current || context.options.bool(.crimson_allow_pg_split) else {
            let remark = name == "pg_num" ? " for crimson pool" : ""
            throw CommandError(
                .operationNotPermitted, "crimson_allow_pg_split is false; \(name) increase denied\(remark)")
        }
    }

    /// Sets the actual number of PGs, which the manager brings to the target step by step.
    func setActualPGNum(_ change: PoolChange, of pool: inout PGPool) throws -> Bool {
        if context.release >= .reef { try checkPGChange(pool, "pg_num") }
        try checkCrimson(change, of: pool, from: pool.pgNum)
        let value = try change.int()
        if value == Int64(pool.pgNum) { return false }
        guard value >= 0, value <= settings.maxPoolPGNum, let count = UInt32(exactly: value) else {
            throw service.poolCreation.tooManyPGs
        }
        if pool.flags.contains(.creating) {
            throw CommandError(.busy, "cannot adjust pg_num while initial PGs are being created")
        }
        if count > pool.pgNum {
            if pool.pgNum != pool.pgNumPending { pool.lastForceOpResendPreNautilus = next.epoch }
            pool.pgNum = count
            pool.pgNumPending = count
        } else {
            guard next.requireOSDRelease >= .nautilus else {
                throw CommandError(
                    .operationNotPermitted, "nautilus OSDs are required to adjust pg_num_pending")
            }
            guard count >= pool.pgpNum else {
                throw CommandError(.invalid, "specified pg_num \(value) < pgp_num \(pool.pgpNum)")
            }
            guard count &+ 1 >= pool.pgNum else {
                throw CommandError(
                    .invalid,
                    "specified pg_num \(value) < pg_num (\(pool.pgNum)) - 1; only single pg decrease is"
                        + " currently supported")
            }
            pool.pgNumPending = count
            // Clients older than nautilus do not notice that PGs merge.
            pool.lastForceOpResendPreNautilus = next.epoch
        }
        // Clients older than luminous do not notice that PGs split.
        pool.lastForceOpResendPreLuminous = next.epoch
        return true
    }

    func setPGNum(_ change: PoolChange, of pool: inout PGPool, _ number: Int64) throws -> Bool {
        try checkPGChange(pool, "pg_num")
        try checkCrimson(change, of: pool, from: pool.pgNumTarget)
        let value = try change.int()
        if value == Int64(pool.pgNumTarget) { return false }
        guard value > 0, value <= settings.maxPoolPGNum, let count = UInt32(exactly: value) else {
            throw service.poolCreation.tooManyPGs
        }
        if count > pool.pgNumTarget {
            try service.poolCreation.checkPGNum(number, count, size: pool.size, rule: pool.crushRule)
            if pool.cacheMode != PGPool.CacheMode.none.rawValue, !change.isSure {
                throw CommandError(
                    .operationNotPermitted,
                    "splits in cache pools must be followed by scrubs and leave sufficient free space to"
                        + " avoid overfilling.  use --yes-i-really-mean-it to force.")
            }
        } else if next.requireOSDRelease < .nautilus {
            throw CommandError(.operationNotPermitted, "nautilus OSDs are required to decrease pg_num")
        }
        let least = option("pg_num_min", of: pool)
        if let least, value < least {
            throw CommandError(.invalid, "specified pg_num \(value) < pg_num_min \(least)")
        }
        let most = option("pg_num_max", of: pool)
        if let most, value > most {
            throw CommandError(.invalid, "specified pg_num \(value) < pg_num_max \(most)")
        }
        if next.requireOSDRelease < .nautilus {
            pool.lastForceOpResendPreNautilus = next.epoch
            pool.lastForceOpResendPreLuminous = next.epoch
            pool.pgNum = count
            pool.pgNumPending = count
        } else {
            // The manager does the rest. pgp_num follows pg_num if the two targets were equal.
            if pool.pgNumTarget == pool.pgpNumTarget { pool.pgpNumTarget = count }
            pool.pgNumTarget = count
        }
        return true
    }

    private func option(_ name: String, of pool: PGPool) -> Int64? {
        guard let key = PoolOptions.Key(name: name), case .int(let value)? = pool.options[key] else {
            return nil
        }
        return value
    }

    func setActualPGPNum(_ change: PoolChange, of pool: inout PGPool) throws {
        try checkPGChange(pool, "pgp_num")
        try checkCrimson(change, of: pool, from: pool.pgpNum)
        let value = try change.int()
        guard value > 0 else {
            throw CommandError(.invalid, "specified pgp_num must > 0, but you set to \(value)")
        }
        guard value <= Int64(pool.pgNum) else {
            throw CommandError(.invalid, "specified pgp_num \(value) > pg_num \(pool.pgNum)")
        }
        guard value <= Int64(pool.pgNumPending) else {
            throw CommandError(.invalid, "specified pgp_num \(value) > pg_num_pending \(pool.pgNumPending)")
        }
        pool.pgpNum = UInt32(value)
    }

    func setPGPNum(_ change: PoolChange, of pool: inout PGPool) throws {
        try checkPGChange(pool, "pgp_num")
        try checkCrimson(change, of: pool, from: pool.pgpNumTarget)
        let value = try change.int()
        guard value > 0 else {
            throw CommandError(.invalid, "specified pgp_num must > 0, but you set to \(value)")
        }
        guard value <= Int64(pool.pgNumTarget) else {
            throw CommandError(.invalid, "specified pgp_num \(value) > pg_num \(pool.pgNumTarget)")
        }
        if next.requireOSDRelease < .nautilus {
            pool.pgpNum = UInt32(value)
        } else {
            pool.pgpNumTarget = UInt32(value)
        }
    }
}
