import CephCommon
import CephEncoding

// Health checks for OSDs that are down but in, and for hosts, racks and other buckets that are entirely down.

extension OSDMap {
    /// Adds `OSD_DOWN`, `OSD_HOST_DOWN` and similar checks, and `OSD_ORPHAN`.
    func addDownChecks(to checks: inout HealthCheckMap) {
        // An OSD that has never been up is not reported.
        let down = osdNumbers.filter {
            exists($0) && isIn($0) && !isUp($0) && !state(of: $0).contains(.new)
        }
        if !down.isEmpty {
            let parents = CrushParents(crush)
            var search = DownSubtrees(self, parents)
            for osd in down { search.climb(from: osd) }
            search.report(to: &checks)
            checks.add(
                "OSD_DOWN", .warning, "\(down.count) osds down", count: Int64(down.count),
                detail: down.map { "osd.\($0) (\(parents.locationText(of: $0))) is down" })
        }
        let orphans = osdNumbers.filter { !exists($0) && crush.itemExists($0) }
        guard !orphans.isEmpty else { return }
        checks.add(
            "OSD_ORPHAN", .warning, "\(orphans.count) osds exist in the crush map but not in the osdmap",
            count: Int64(orphans.count),
            detail: orphans.map { "osd.\($0) exists in crush map but not in osdmap" })
    }

    /// Whether no OSD below an item is up (`OSDMap::subtree_is_down`); an empty bucket counts as down.
    public func isSubtreeDown(_ item: Int32) -> Bool {
        // A hostile hierarchy may have cycles, so each item is visited once.
        crush.subtree(of: item).allSatisfy { $0 < 0 || isDown($0) }
    }
}

/// Finds and caches the buckets whose OSDs are all down.
public struct DownSubtrees {
    private let map: OSDMap
    private let parents: CrushParents
    /// The down buckets by type. Each set is sorted by id, which is their order in the report.
    private var down: CephMap<Int32, CephSet<Int32>> = [:]
    private var up: Set<Int32> = []
    /// The cached results for the OSDs of a bucket, by bucket and type.
    private var known: [Pair<Int32, Int32>: Bool] = [:]

    public init(_ map: OSDMap, _ parents: CrushParents) { (self.map, self.parents) = (map, parents) }

    /// Whether an OSD is in an entirely down bucket of at least the given type
    /// (`containing_subtree_is_down`).
    public mutating func isAllDown(around osd: Int32, upTo type: Int32) -> Bool {
        guard map.isDown(osd), let parent = parents[osd] else { return false }
        if let known = known[Pair(parent, type)] { return known }
        let isAllDown = isAllDown(above: osd, upTo: type)
        known[Pair(parent, type)] = isAllDown
        return isAllDown
    }

    private mutating func isAllDown(above osd: Int32, upTo type: Int32) -> Bool {
        for bucket in parents.ancestors(of: osd) {
            let itsType = Int32(bucket.type)
            guard isDown(bucket.id, type: itsType, depth: 0) else { return false }
            if itsType >= type { return true }
        }
        return false
    }

    /// Walks up from a down OSD for as long as the whole bucket is down, at most to a bucket of the highest type.
    fileprivate mutating func climb(from osd: Int32) {
        let highest = map.crush.typeNames.last?.key ?? 0
        var current = osd
        for _ in 0...map.crush.buckets.count {
            guard let parent = parents[current], !up.contains(parent),
                let bucket = map.crush.bucket(parent)
            else { return }
            guard isDown(parent, type: Int32(bucket.type), depth: 0), bucket.type < highest else { return }
            current = parent
        }
    }

    /// Whether all OSDs below an item are down (`subtree_type_is_down`). An empty bucket counts as down.
    private mutating func isDown(_ item: Int32, type: Int32, depth: Int) -> Bool {
        if item >= 0 { return map.isDown(item) }
        if down[type]?.contains(item) ?? false { return true }
        if up.contains(item) || depth > 100 { return false }
        for child in map.crush.children(of: item) {
            let childType = child >= 0 ? 0 : Int32(map.crush.bucket(child)?.type ?? 0)
            guard isDown(child, type: childType, depth: depth + 1) else {
                up.insert(item)
                return false
            }
        }
        down[type, default: []].insert(item)
        return true
    }

    fileprivate func report(to checks: inout HealthCheckMap) {
        let counts = deviceCounts
        let highest = map.crush.typeNames.last?.key ?? 0
        for (type, buckets) in down.elements.reversed() where type > 0 && !buckets.isEmpty {
            guard let name = map.crush.typeNames[type] else { continue }
            let sum = buckets.reduce(0) { Self.sum($0, counts[$1] ?? 0) }
            let detail = buckets.reversed().map { bucket in
                let place = type == highest ? "" : " (\(parents.locationText(of: bucket)))"
                return
                    "\(name) \(map.crush.itemNames[bucket] ?? "")\(place) (\(counts[bucket] ?? 0) osds) is down"
            }
            checks.add(
                "OSD_\(name.uppercased())_DOWN", .warning,
                "\(buckets.count) \(name)\(buckets.count > 1 ? "s" : "") (\(sum) osds) down",
                count: Int64(buckets.count), detail: detail)
        }
    }

    /// Adds without overflow. A bucket that is linked in several places counts its OSDs repeatedly.
    private static func sum(_ left: Int, _ right: Int) -> Int {
        let (sum, overflow) = left.addingReportingOverflow(right)
        return overflow ? .max : sum
    }

    /// The number of OSDs in each down bucket, computed from the lowest type up.
    private var deviceCounts: [Int32: Int] {
        var counts: [Int32: Int] = [:]
        for (_, buckets) in down {
            for bucket in buckets {
                counts[bucket] = map.crush.children(of: bucket).reduce(0) { sum, child in
                    Self.sum(sum, child >= 0 ? 1 : counts[child] ?? 0)
                }
            }
        }
        return counts
    }
}
