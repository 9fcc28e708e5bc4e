import CephEncoding
import CephPlacement

/// The conditions besides `min_size` under which a set of OSDs can serve a PG of a pool.
struct PeeringRules: Sendable {
    private let pool: PGPool
    /// The number of shards that always suffices, or that LRC needs at least.
    private let shardsNeeded: Int
    /// The layers of an LRC code, the global one first. `D` marks a layer's data shards, and `c` its parity.
    private let layers: [[Character]]
    /// The site of each OSD, for a stretch pool.
    private let sites: [Int32]

    init(_ pool: PGPool, in map: OSDMap) {
        self.pool = pool
        let profile = pool.isErasure ? map.erasureCodeProfiles[pool.erasureCodeProfile] ?? [:] : [:]
        // SHEC guarantees only the loss of c shards.
        let tolerated =
            profile["plugin"] == "shec" ? Int(profile["c"].flatMap { UInt8($0) } ?? 2) : Int(pool.size)
        shardsNeeded = max(map.dataShards(of: pool), Int(pool.size) - tolerated)
        layers = profile["plugin"] == "lrc" ? Self.layers(of: profile).filter { $0.count == pool.size } : []
        sites =
            pool.isStretchPool
            ? map.buckets(ofType: Int32(bitPattern: pool.peeringCrushBucketBarrier), CrushParents(map.crush))
            : []
    }

    private static func layers(of profile: CephMap<String, String>) -> [[Character]] {
        let numbers = ["k", "m", "l"].compactMap { profile[$0].flatMap { UInt8($0) }.map(Int.init) }
        guard numbers.count == 3, numbers[2] > 0, case let groups = (numbers[0] + numbers[1]) / numbers[2],
            groups > 0
        else {
            return (profile["layers"] ?? "").split(separator: "\"").filter { $0.allSatisfy("Dc_".contains) }
                .map(Array.init)
        }
        let (width, data) = (numbers[2] + 1, numbers[0] / groups)
        let shards = 0..<groups * width
        func global(_ position: Int) -> Character { position < data ? "D" : position < width - 1 ? "c" : "_" }
        func local(_ position: Int) -> Character { position < width - 1 ? "D" : "c" }
        return [shards.map { global($0 % width) }]
            + (0..<groups).map { group in shards.map { $0 / width == group ? local($0 % width) : "_" } }
    }

    /// Whether every shard can be rebuilt. OSDs try each LRC layer once, the local ones first.
    /// - Parameter osds: the OSD of each shard, with holes.
    func canRecover(from osds: [Int32]) -> Bool {
        guard osds.count(where: { $0 != CrushMapper.none }) >= shardsNeeded else { return false }
        guard !layers.isEmpty else { return true }
        var missing = Set((0..<Int(pool.size)).filter { $0 >= osds.count || osds[$0] == CrushMapper.none })
        for layer in layers.reversed() {
            let own = missing.filter { layer[$0] != "_" }
            if own.count <= layer.count(where: { $0 == "c" }) { missing.subtract(own) }
        }
        return missing.isEmpty
    }

    /// Whether the OSDs are in the sites that a stretch pool requires. An acting set takes only its share from each site.
    func spansSites(_ osds: [Int32]) -> Bool {
        guard pool.isStretchPool else { return true }
        let bySite = Dictionary(grouping: osds.filter { $0 >= 0 && $0 < sites.count }) { sites[Int($0)] }
        let target = Int(max(1, pool.peeringCrushBucketTarget))
        let usable = bySite.values.reduce(0) { $0 + min($1.count, (Int(pool.size) + target - 1) / target) }
        let mandatory = pool.peeringCrushMandatoryMember
        return bySite.count >= pool.peeringCrushBucketCount && usable >= pool.minSize
            && (mandatory == PGPool.noItem || bySite[mandatory] != nil)
    }
}
