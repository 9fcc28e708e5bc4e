import CephEncoding
import CephMessages
import CephPlacement
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Tests pools with `allow_ec_optimizations`, whose pg_temp entries are stored with the primary-capable
/// shards first.
@Suite struct OptimizedPoolTests {

    private func world(_ settings: [String: String] = [:]) throws -> (world: OSDCluster, pool: Int64) {
        let world = try OSDCluster(osds: 5, settings: settings, release: .tentacle)
        _ = try world.monitor.ask(
            "osd erasure-code-profile set",
            ["name": .string("e"), "profile": .strings(["k=2", "m=2", "crush-failure-domain=osd"])])
        let reply = try world.monitor.ask(
            "osd pool create",
            [
                "pool": .string("ec"), "pg_num": .int(8), "pool_type": .string("erasure"),
                "erasure_code_profile": .string("e"),
            ])
        #expect(reply.code == 0, "\(reply.status)")
        let pool = try #require(world.map.pools.keys.last)
        for seed in 0..<8 as Range<UInt32> {
            try world.tell(MOSDPGCreated(pgid: PGID(pool: pool, seed: seed)), from: world.osd(0))
        }
        return (world, pool)
    }

    private func optimize(_ world: OSDCluster) throws -> CommandReply {
        try world.monitor.ask(
            "osd pool set",
            [
                "pool": .string("ec"), "var": .string("allow_ec_optimizations"), "val": .string("true"),
            ])
    }

    /// Makes a PG's primary request its OSDs in a different order.
    private func swap(_ pg: PGID, in world: OSDCluster) throws -> [Int32] {
        let now = world.map.placement(of: pg)
        let wanted = [now.acting[1], now.acting[0], now.acting[3], now.acting[2]]
        try world.tell(
            MOSDPGTemp(mapEpoch: world.map.epoch, pgTemp: [pg: wanted]), from: world.osd(now.actingPrimary))
        return wanted
    }

    /// Shards 0, 2 and 3 can be primary, but shard 1 cannot.
    private func leadersFirst(_ osds: [Int32]) -> [Int32] { [osds[0], osds[2], osds[3], osds[1]] }

    @Test
    func
        `a set that an OSD asks for is stored with the leaders first, and served in the order of the shards`()
        throws
    {
        let (world, pool) = try world()
        #expect(try optimize(world).code == 0)
        let pg = PGID(pool: pool, seed: 3)
        let wanted = try swap(pg, in: world)
        #expect(world.map.pgTemp[pg] == leadersFirst(wanted))
        #expect(world.map.placement(of: pg).acting == wanted)
        // Repeating the request changes nothing.
        let epoch = world.map.epoch
        try world.tell(
            MOSDPGTemp(mapEpoch: epoch, pgTemp: [pg: wanted]),
            from: world.osd(world.map.placement(of: pg).actingPrimary))
        #expect(world.map.epoch == epoch)
    }

    @Test func `when an OSD of such a set goes down, the others keep their shards`() throws {
        let (world, pool) = try world()
        #expect(try optimize(world).code == 0)
        let pg = PGID(pool: pool, seed: 3)
        let wanted = try swap(pg, in: world)
        _ = try world.monitor.ask("osd down", ["ids": .strings([String(wanted[1])])])
        #expect(world.map.isDown(wanted[1]))
        #expect(
            world.map.placement(of: pg).acting == [wanted[0], CrushMapper.none, wanted[2], wanted[3]])
    }

    @Test func `existing pg_temp entries are reordered when a pool is optimized`() throws {
        let (world, pool) = try world()
        let pg = PGID(pool: pool, seed: 3)
        let wanted = try swap(pg, in: world)
        #expect(world.map.pgTemp[pg] == wanted)
        #expect(try optimize(world).code == 0)
        #expect(world.map.pgTemp[pg] == leadersFirst(wanted))
        #expect(world.map.placement(of: pg).acting == wanted)
    }

    @Test func `an option enables the optimizations for new pools that support them`() throws {
        let (world, pool) = try world(["osd_pool_default_flag_ec_optimizations": "true"])
        #expect(world.map.pools[pool]?.allowsECOptimizations == true)
        #expect(world.map.pools[pool]?.nonprimaryShards == ShardSet([1]))
        _ = try world.monitor.ask("osd pool create", ["pool": .string("plain"), "pg_num": .int(8)])
        let plain = try #require(world.map.pools.keys.last)
        #expect(plain != pool && world.map.pools[plain]?.allowsECOptimizations == false)
    }

    @Test func `pg repeer writes a pg_temp with an entry for each shard`() throws {
        let (world, pool) = try world()
        #expect(try optimize(world).code == 0)
        let pg = PGID(pool: pool, seed: 3)
        let primary = world.map.placement(of: pg).actingPrimary
        #expect(try world.monitor.ask("pg repeer", ["pgid": .string("\(pg)")]).code == 0)
        #expect(world.map.pgTemp[pg] == [primary] + Array(repeating: CrushMapper.none, count: 3))
    }

    @Test func `a short pg_temp never reaches the OSDs of an optimized pool`() throws {
        let (world, pool) = try world()
        func setShort(_ pg: PGID) throws -> CommandReply {
            try world.monitor.ask("osd pg-temp", ["pgid": .string("\(pg)"), "id": .ints([0, 1, 2])])
        }
        let (earlier, later) = (PGID(pool: pool, seed: 1), PGID(pool: pool, seed: 2))
        #expect(try setShort(earlier).code == 0)
        #expect(try optimize(world).code == 0)
        #expect(world.map.pgTemp[earlier] == leadersFirst([0, 1, 2, CrushMapper.none]))
        #expect(try setShort(later).code == -22)
        try world.tell(
            MOSDPGTemp(mapEpoch: world.map.epoch, pgTemp: [later: [0, 1]]),
            from: world.osd(world.map.placement(of: later).actingPrimary))
        #expect(world.map.pgTemp[later] == nil)
    }

    @Test func `a clay profile with one parity chunk is refused at 20.2`() throws {
        let reply = try OSDCluster(osds: 1, release: .tentacle).monitor.ask(
            "osd erasure-code-profile set",
            ["name": .string("thin"), "profile": .strings(["plugin=clay", "k=2", "m=1"])])
        #expect(reply.code == -22 && reply.status == "value of d 2 must be within [3,2]")
    }
}
