import CephCommands
import CephCommon
import CephEncoding
import CephPlacement

/// `osd pool stretch`: commands that spread one pool over several sites, in a cluster that is not in stretch
/// mode.
struct PoolStretchCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        read("osd pool stretch show") { try $0.showStretch($1) },
        write("osd pool stretch set") { try $0.stretchPool($1) },
        write("osd pool stretch unset") { try $0.unstretchPool($1) },
    ]

    private func showStretch(_ call: CommandCall) throws -> CommandReply {
        let (number, pool, name) = try pool(call, in: committed)
        guard pool.isStretchPool else { throw CommandError(.noEntry, "\(name)  is not a stretch pool.") }
        let barrier =
            committed.crush.typeNames[Int32(truncatingIfNeeded: pool.peeringCrushBucketBarrier)] ?? ""
        let rule = committed.crush.ruleNames[Int32(pool.crushRule)] ?? "\(pool.crushRule)"
        let plain = """
            pool: \(name)
            pool_id: \(number)
            is_stretch_pool: 1
            peering_crush_bucket_count: \(pool.peeringCrushBucketCount)
            peering_crush_bucket_target: \(pool.peeringCrushBucketTarget)
            peering_crush_bucket_barrier: \(barrier)
            crush_rule: \(rule)
            size: \(pool.size)
            min_size: \(pool.minSize)

            """
        return call.reply(plain: plain) { formatter in
            formatter.object("pool") {
                $0.string("pool", name)
                $0.int("pool_id", number)
                $0.bool("is_stretch_pool", true)
                $0.int("peering_crush_bucket_count", pool.peeringCrushBucketCount)
                $0.int("peering_crush_bucket_target", pool.peeringCrushBucketTarget)
                $0.string("peering_crush_bucket_barrier", barrier)
                $0.string("crush_rule", rule)
                $0.int("size", pool.size)
                $0.int("min_size", pool.minSize)
            }
        }
    }

    private func stretchPool(_ call: CommandCall) throws -> RequestOutcome {
        let (number, pool, name) = try pool(call, in: next)
        let count = try bucketCount(call, "peering_crush_bucket_count")
        let target = try bucketCount(call, "peering_crush_bucket_target")
        let barrier = try barrier(call)
        let buckets = next.crush.nonShadowRoots.flatMap { next.crush.descendants(of: $0, type: barrier.type) }
        let isSure = try call.isSure()
        for (what, wanted) in [("count", count), ("target", target)] where wanted > buckets.count && !isSure {
            throw CommandError(
                .operationNotPermitted,
                "peering_crush_bucket_\(what)=\(wanted) > \(barrier.name)=\(buckets.count) can lead to data"
                    + " unavailability, pass --yes-i-really-mean-it to proceed")
        }
        let copies = try copies(call, of: pool)
        withPool(number) {
            $0.peeringCrushBucketCount = count
            $0.peeringCrushBucketTarget = target
            $0.peeringCrushBucketBarrier = UInt32(bitPattern: barrier.type)
            copies.apply(to: &$0)
        }
        return .propose("pool \(name) stretch values are set successfully")
    }

    private func unstretchPool(_ call: CommandCall) throws -> RequestOutcome {
        let (number, pool, name) = try pool(call, in: next)
        guard pool.isStretchPool else { throw CommandError(.noEntry, "pool \(name) is not a stretch pool") }
        // At 19.2 the pool keeps its rule and sizes.
        let copies = try call.release >= .tentacle ? copies(call, of: pool) : nil
        withPool(number) {
            $0.peeringCrushBucketCount = 0
            $0.peeringCrushBucketTarget = 0
            $0.peeringCrushBucketBarrier = 0
            copies?.apply(to: &$0)
        }
        return .propose(
            "pool \(name) is no longer a stretch pool, all stretch values are unset successfully")
    }

    private func bucketCount(_ call: CommandCall, _ name: String) throws -> UInt32 {
        guard let value = try call.arguments.int(name), value > 0, let count = UInt32(exactly: value) else {
            throw CommandError(
                .invalid,
                "\(name) must be >= 0! FYI use 'ceph osd pool stretch unset' to unset the stretch values")
        }
        return count
    }

    private func barrier(_ call: CommandCall) throws -> (type: Int32, name: String) {
        let argument = "peering_crush_bucket_barrier"
        guard let name = try call.arguments.string(argument), !name.isEmpty else {
            throw CommandError(.invalid, "\(argument) must be provided")
        }
        guard let type = next.crush.type(named: name) else {
            throw CommandError(.invalid, "\(argument) \(name) does not exist")
        }
        guard type != 0 else { throw CommandError(.invalid, "\(argument) \(name) is not a bucket type") }
        return (type, name)
    }

    /// A pool's CRUSH rule, size and minimum size.
    private struct Copies {
        let rule: UInt8
        let size: UInt8
        let minSize: UInt8

        func apply(to pool: inout PGPool) {
            (pool.crushRule, pool.size, pool.minSize) = (rule, size, minSize)
        }
    }

    /// Ceph accepts any size here, including 0 and a size that does not fit an erasure code.
    private func copies(_ call: CommandCall, of pool: PGPool) throws -> Copies {
        let rule = try poolRule(try call.arguments.string("crush_rule") ?? "", for: pool)
        let size = try call.arguments.int("size") ?? 0
        guard size >= 0 else { throw CommandError(.invalid, "pool size must be non-negative") }
        let minSize = try call.arguments.int("min_size") ?? 0
        guard minSize >= 0 else { throw CommandError(.invalid, "pool min_size must be non-negative") }
        guard pool.isReplicated || size == Int64(pool.size) else {
            throw CommandError(.notSupported, "can not change the size of an erasure-coded pool")
        }
        guard (1...10).contains(size) || size == Int64(pool.size) else {
            throw CommandError(.invalid, "pool size must be between 1 and 10")
        }
        guard minSize >= 1, minSize <= size else {
            throw CommandError(.invalid, "pool min_size must be between 1 and size, which is set to \(size)")
        }
        try service.crushValidator.smokeTest(rule: Int(rule), size: Int(size))
        return Copies(rule: rule, size: UInt8(size), minSize: UInt8(minSize))
    }

    private func poolRule(_ name: String, for pool: PGPool) throws -> UInt8 {
        guard !name.isEmpty else { throw CommandError(.invalid, "crush_rule must be provided") }
        guard let number = next.crush.rule(named: name), let rule = next.crush.rule(number) else {
            throw CommandError(.noEntry, "crush rule \(name) does not exist")
        }
        guard rule.suits(erasure: pool.isErasure) else {
            throw CommandError(.invalid, "crush rule \(number) type does not match pool")
        }
        return UInt8(truncatingIfNeeded: number)
    }
}
