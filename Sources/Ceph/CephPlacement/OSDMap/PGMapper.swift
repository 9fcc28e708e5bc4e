import CephEncoding

/// The OSDs of a PG. -1 stands for no primary, and ``CrushMapper/none`` for a position without an OSD.
public struct PGPlacement: Hashable, Sendable {
    /// The result of CRUSH, restricted to OSDs that exist.
    public var raw: [Int32] = []
    public var rawPrimary: Int32 = -1
    /// The up set: the raw set with upmaps applied and without OSDs that are down.
    public var up: [Int32] = []
    public var upPrimary: Int32 = -1
    /// The acting set: the OSDs that currently serve the PG.
    public var acting: [Int32] = []
    public var actingPrimary: Int32 = -1

    public init() {}
}

extension PGPlacement: CustomStringConvertible {
    /// As `osdmaptool --test-map-pgs-dump-all` prints it: `raw ([1,2], p1) up ([1], p1) acting ([1], p1)`.
    public var description: String {
        func set(_ osds: [Int32], _ primary: Int32) -> String {
            "([\(osds.map(String.init).joined(separator: ","))], p\(primary))"
        }
        return "raw \(set(raw, rawPrimary)) up \(set(up, upPrimary)) acting \(set(acting, actingPrimary))"
    }
}

/// Finds the OSDs of PGs (`OSDMap::pg_to_up_acting_osds` in src/osd/OSDMap.cc).
///
/// The map is laid out once, so that mapping a PG allocates nothing. A mapper belongs to one thread, and keeps using
/// the map from which it was made.
public final class PGMapper {
    let map: OSDMap
    private let crush: CrushMapper
    private let workspace = CrushWorkspace()
    private let weights: [UInt32]
    private var current: PoolContext?
    /// The last PG's placement; its arrays are reused for the next PG.
    public private(set) var placement = PGPlacement()

    /// The values shared by all PGs of a pool.
    private struct PoolContext {
        let number: Int64
        let pool: PGPool
        let rule: Int?
        let arguments: CrushMapperArguments?
        let pgNumMask: UInt32
        let pgpNumMask: UInt32
        let size: Int
        let canShift: Bool
        let hashesPool: Bool
    }

    /// - Parameter crush: an existing mapper for this map's CRUSH map, to reuse.
    public init(_ map: OSDMap, crush: CrushMapper? = nil) {
        self.map = map
        self.crush = crush ?? CrushMapper(map.crush)
        weights = map.osdWeights
    }

    /// The PG's placement, which has no OSDs if its pool does not exist.
    public func placement(of pg: PGID) -> PGPlacement {
        locate(pg)
        return placement
    }

    /// Stores the PG's placement in ``placement``. A seed beyond the pool's pg_num is folded onto an existing PG.
    public func locate(_ pg: PGID) {
        clear()
        guard let context = context(of: pg.pool) else { return }
        let pg = PGID(
            pool: pg.pool, seed: PGPool.stableMod(pg.seed, context.pool.pgNum, context.pgNumMask))
        let seed = placementSeed(pg, context)
        findRaw(seed, context)
        findUp(pg, seed, context)
        findActing(pg, context)
    }

    private func clear() {
        placement.raw.removeAll(keepingCapacity: true)
        placement.up.removeAll(keepingCapacity: true)
        placement.acting.removeAll(keepingCapacity: true)
        placement.rawPrimary = -1
        placement.upPrimary = -1
        placement.actingPrimary = -1
    }

    private func context(of number: Int64) -> PoolContext? {
        if let current, current.number == number { return current }
        guard let pool = map.pools[number] else { return nil }
        let context = PoolContext(
            number: number, pool: pool,
            rule: map.ruleNumber(of: pool),
            arguments: crush.arguments(forPool: number), pgNumMask: pool.pgNumMask,
            pgpNumMask: pool.pgpNumMask,
            size: Int(pool.size), canShift: pool.canShiftOSDs, hashesPool: pool.flags.contains(.hashPSPool))
        current = context
        return context
    }

    private func placementSeed(_ pg: PGID, _ context: PoolContext) -> UInt32 {
        let seed = PGPool.stableMod(pg.seed, context.pool.pgpNum, context.pgpNumMask)
        let pool = UInt32(truncatingIfNeeded: pg.pool)
        return context.hashesPool ? CrushHash.hash(seed, pool) : seed &+ pool
    }

    // MARK: Raw

    private func findRaw(_ seed: UInt32, _ context: PoolContext) {
        guard let rule = context.rule, context.size > 0 else { return }
        let crush = crush
        let workspace = workspace
        let weights = weights
        withUnsafeTemporaryAllocation(of: Int32.self, capacity: context.size) { buffer in
            let count = weights.withUnsafeBufferPointer {
                crush.map(
                    rule: rule, x: Int32(bitPattern: seed), into: buffer, weights: $0,
                    arguments: context.arguments, workspace: workspace)
            }
            for osd in buffer.prefix(count) { append(osd, if: map.exists(osd), context, to: \.raw) }
        }
        placement.rawPrimary = Self.first(of: placement.raw)
    }

    /// Appends a usable OSD. An unusable OSD leaves a gap in pools where positions matter.
    private func append(
        _ osd: Int32, if usable: Bool, _ context: PoolContext, to set: WritableKeyPath<PGPlacement, [Int32]>
    ) {
        if usable {
            placement[keyPath: set].append(osd)
        } else if !context.canShift {
            placement[keyPath: set].append(CrushMapper.none)
        }
    }

    private static func first(of osds: [Int32]) -> Int32 {
        osds.first { $0 != CrushMapper.none } ?? -1
    }

    // MARK: Up

    private func findUp(_ pg: PGID, _ seed: UInt32, _ context: PoolContext) {
        if map.pgUpmap.isEmpty && map.pgUpmapItems.isEmpty && map.pgUpmapPrimaries.isEmpty {
            for osd in placement.raw { append(osd, if: map.isUp(osd), context, to: \.up) }
        } else {
            for osd in upmapped(pg) { append(osd, if: map.isUp(osd), context, to: \.up) }
        }
        placement.upPrimary = Self.first(of: placement.up)
        if !map.osdPrimaryAffinities.isEmpty { applyPrimaryAffinity(seed, context) }
    }

    /// A PG's raw CRUSH set, and that set with upmaps applied, including OSDs that are down
    /// (`OSDMap::pg_to_raw_upmap`).
    public func rawSets(of pg: PGID) -> (raw: [Int32], upmapped: [Int32]) {
        locate(pg)
        guard let pool = map.pools[pg.pool] else { return ([], []) }
        return (placement.raw, upmapped(pool.actualPG(pg)))
    }

    /// The primary that a temporary mapping must differ from to be useful (`OSDMap::pg_to_raw_up`). Unlike the up
    /// primary, it may be down, unless primary affinity has chosen it.
    func primaryWithoutTemporaries(of pg: PGID) -> Int32 {
        let osds = rawSets(of: pg).upmapped
        return upSetHasPrimaryAffinity ? placement.upPrimary : Self.first(of: osds)
    }

    /// The raw set with upmaps applied. An upmap to an OSD that is out is ignored.
    private func upmapped(_ pg: PGID) -> [Int32] {
        var osds = placement.raw
        if let whole = map.pgUpmap[pg] {
            guard !whole.contains(where: isMarkedOut) else { return osds }
            osds = whole
        }
        for item in map.pgUpmapItems[pg] ?? [] {
            guard !osds.contains(item.second), !isMarkedOut(item.second),
                let place = osds.firstIndex(of: item.first)
            else { continue }
            osds[place] = item.second
        }
        if let leader = map.pgUpmapPrimaries[pg], leader >= 0, leader < map.maxOSD,
            map.weight(of: leader) != OSDWeight.out, let place = osds.dropFirst().firstIndex(of: leader)
        {
            osds.swapAt(0, place)
        }
        return osds
    }

    private func isMarkedOut(_ osd: Int32) -> Bool {
        osd != CrushMapper.none && osd >= 0 && osd < map.maxOSD && map.weight(of: osd) == OSDWeight.out
    }

    private var upSetHasPrimaryAffinity: Bool {
        placement.up.contains {
            $0 != CrushMapper.none && map.primaryAffinity(of: $0) != OSDWeight.defaultPrimaryAffinity
        }
    }

    /// Applies primary affinity: an OSD accepts the primary role if a hash of the PG and OSD is below its affinity. If
    /// all OSDs decline, the first one is used.
    private func applyPrimaryAffinity(_ seed: UInt32, _ context: PoolContext) {
        guard upSetHasPrimaryAffinity else { return }
        var chosen: Int?
        for (place, osd) in placement.up.enumerated() where osd != CrushMapper.none {
            let limit = map.primaryAffinity(of: osd)
            let refuses =
                limit < OSDWeight.maxPrimaryAffinity
                && CrushHash.hash(seed, UInt32(bitPattern: osd)) >> 16 >= limit
            if !refuses {
                chosen = place
                break
            }
            chosen = chosen ?? place
        }
        guard let chosen else { return }
        placement.upPrimary = placement.up[chosen]
        guard context.canShift, chosen > 0 else { return }
        placement.up.remove(at: chosen)
        placement.up.insert(placement.upPrimary, at: 0)
    }

    // MARK: Acting

    private func findActing(_ pg: PGID, _ context: PoolContext) {
        if !map.pgTemp.isEmpty, let temporary = map.pgTemp[pg] {
            for osd in temporary { append(osd, if: map.isUp(osd), context, to: \.acting) }
        }
        // Take the first OSD in stored order, even if that differs from shard order.
        let first = Self.first(of: placement.acting)
        if context.pool.allowsECOptimizations && !placement.acting.isEmpty {
            placement.acting = context.pool.inShardOrder(placement.acting)
        }
        if !map.primaryTemp.isEmpty, let primary = map.primaryTemp[pg] {
            placement.actingPrimary = primary
        } else {
            placement.actingPrimary = first
        }
        guard placement.acting.isEmpty else { return }
        placement.acting.append(contentsOf: placement.up)
        if placement.actingPrimary == -1 { placement.actingPrimary = placement.upPrimary }
    }
}

extension OSDMap {
    /// The placement of one PG. For many PGs, use a ``PGMapper``.
    public func placement(of pg: PGID) -> PGPlacement { PGMapper(self).placement(of: pg) }

    /// The raw PG of an object, with a 32-bit seed; ``PGPool/actualPG(_:)`` folds it onto an existing PG. Nil
    /// if the pool does not exist.
    /// - Parameters:
    ///   - key: the object locator key. Unless it is empty, it is hashed instead of the name.
    ///   - hash: an explicit seed, which overrides the name and key.
    public func pg(
        ofObject name: String, pool number: Int64, key: String = "", namespace: String = "",
        hash: UInt32? = nil
    ) -> PGID? {
        guard let pool = pools[number] else { return nil }
        return PGID(pool: number, seed: hash ?? pool.hashKey(key.isEmpty ? name : key, namespace: namespace))
    }
}
