import CephEncoding
import CephPlacement

/// The placement of all PGs, and the backfills in progress.
struct FleetPGs {
    var map = OSDMap()
    /// The OSDs of each PG, including those that are down.
    private(set) var placement: [PGID: [Int32]] = [:]
    private var byOSD: [Int32: [PGID]] = [:]
    /// The OSDs that still have the data of each PG that has moved.
    private(set) var backfills: [PGID: [Int32]] = [:]

    static func placement(in map: OSDMap) -> [PGID: [Int32]] {
        let mapper = PGMapper(map)
        let all = map.pools.flatMap { number, pool in (0..<pool.pgNum).map { PGID(pool: number, seed: $0) } }
        return Dictionary(uniqueKeysWithValues: all.map { ($0, mapper.rawSets(of: $0).upmapped) })
    }

    /// Adopts a placement, and drops the backfills of the previous one.
    /// - Parameter backfilling: whether the data is still where it was.
    mutating func move(to new: [PGID: [Int32]], backfilling: Bool) {
        backfills =
            backfilling ? placement.filter { pg, old in new[pg]?.allSatisfy(old.contains) == false } : [:]
        (placement, byOSD) = (new, [:])
        for (pg, osds) in new { for osd in osds { byOSD[osd, default: []].append(pg) } }
        for (pg, osds) in backfills {
            for osd in osds where new[pg]?.contains(osd) == false { byOSD[osd, default: []].append(pg) }
        }
    }

    mutating func finishBackfill(of pg: PGID) { backfills[pg] = nil }

    func primary(of pg: PGID) -> Int32? { (map.pgTemp[pg] ?? placement[pg])?.first { map.isUp($0) } }
    func held(by osd: Int32) -> [PGID] { byOSD[osd] ?? [] }
    func led(by osd: Int32) -> [PGID] { held(by: osd).filter { primary(of: $0) == osd } }
    func peers(of osd: Int32) -> Set<Int32> { Set(held(by: osd).flatMap { placement[$0] ?? [] }) }

    /// The pg_temp that the primary must request, which is empty for a removal; nil if the map is right.
    func wantedTemporary(of pg: PGID) -> [Int32]? {
        (backfills[pg] != nil) == map.pgTemp.contains(pg) ? nil : backfills[pg] ?? []
    }

    var isSettled: Bool { map.pgTemp.count == backfills.count }
}
