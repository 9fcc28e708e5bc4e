import CephEncoding
import CephPlacement

/// The movement from one map to each of a plan's successive maps. A step that changes only upmaps maps only their PGs.
struct MovementTracker {
    private let origin: OSDMap
    private let usage: ClusterUsage
    private var latest: (maps: PlacementComparison, tally: PlacementTally, movement: Movement, epoch: UInt32)?
    /// The number of PGs that were mapped for all steps so far.
    private(set) var mappedPGs = 0

    init(from origin: OSDMap, _ usage: ClusterUsage) {
        self.origin = origin
        self.usage = usage
    }

    mutating func movement(to planned: OSDMap) throws(PlanError) -> Movement {
        if let latest, latest.epoch == planned.epoch { return latest.movement }
        let maps = try PlacementComparison(from: origin, to: planned, usage)
        let tally = tally(of: maps)
        let movement = Movement(maps, tally)
        latest = (maps, tally, movement, planned.epoch)
        return movement
    }

    private mutating func tally(of maps: PlacementComparison) -> PlacementTally {
        guard let latest, let pgs = maps.after.overriddenPGs(since: latest.maps.after) else {
            mappedPGs += maps.after.pools.reduce(0) { $0 + Int($1.value.pgNum) }
            return maps.run()
        }
        mappedPGs += 2 * pgs.count
        var tally = latest.tally
        tally.subtract(latest.maps.run(only: pgs))
        tally.merge(maps.run(only: pgs))
        return tally
    }
}
