import CephEncoding
import CephPlacement

/// The risks that follow from the roots of the pools' rules.
struct CrushRisks {
    let before: OSDMap
    let after: OSDMap

    var all: [PlanRisk] {
        let overlapping = Self.overlappingRoots(in: after).subtracting(Self.overlappingRoots(in: before))
        let scales = after.pools.contains { $0.value.autoscaleMode == PGPool.AutoscaleMode.on.rawValue }
        return [
            PlanRisk(
                .degraded, "OSD_OUTSIDE_RULES", strandedOSDs, "OSD",
                "in, but out of reach of every pool's rule"),
            PlanRisk(
                .notice, "AUTOSCALER_STOPPED", scales ? overlapping.sorted() : [], "CRUSH root",
                "with shared OSDs, which stops the autoscaler"),
        ].compactMap(\.self)
    }

    /// The OSDs that leave the roots in use, or are added outside them.
    private var strandedOSDs: [String] {
        guard before.crush != after.crush, !after.pools.isEmpty else { return [] }
        let roots = Self.roots(in: after)
        let (old, new) = (Self.osds(below: roots, in: before), Self.osds(below: roots, in: after))
        return after.osdNumbers.filter {
            after.isIn($0) && !new.contains($0) && (old.contains($0) || !before.exists($0) && after.isUp($0))
        }.map { "osd.\($0)" }
    }

    private static func roots(in map: OSDMap) -> Set<String> {
        Set(
            map.pools.values.flatMap(map.steps).filter { $0.operation == .take }.compactMap {
                map.crush.itemNames[$0.argument1]
            })
    }

    private static func osds(below roots: Set<String>, in map: OSDMap) -> Set<Int32> {
        Set(roots.compactMap { map.crush.item(named: $0) }.flatMap(map.crush.devices(below:)))
    }

    private static func overlappingRoots(in map: OSDMap) -> Set<String> {
        let trees = roots(in: map).map { (name: $0, osds: osds(below: [$0], in: map)) }
        return Set(
            trees.filter { tree in
                trees.contains { $0.name != tree.name && !$0.osds.isDisjoint(with: tree.osds) }
            }.map(\.name))
    }
}
