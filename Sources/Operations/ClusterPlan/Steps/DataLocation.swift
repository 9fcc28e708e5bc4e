import CephEncoding
import CephPlacement
import Monitor

/// The OSDs that are known to have complete copies at a step of a plan. Data moves only while the plan waits for it.
struct DataLocation {
    /// The map whose acting sets have the data.
    private(set) var map: OSDMap { didSet { tracker = nil } }
    private(set) var usage: ClusterUsage
    private(set) var areAllPGsClean: Bool
    private(set) var areAllPGsActive: Bool
    /// Whether the data is still where the cluster has it now.
    private(set) var isInitial = true
    /// Nil after the data has changed its location.
    private var tracker: MovementTracker?

    init(_ map: OSDMap, _ usage: ClusterUsage) {
        (self.map, self.usage) = (map, usage)
        (areAllPGsClean, areAllPGsActive) = (usage.areAllPGs([.active, .clean]), usage.areAllPGs(.active))
    }

    /// Forgets the copies that a step makes unusable: OSDs delete those above a pool's size, and an OSD that boots has
    /// missed writes.
    mutating func noteStep(from old: OSDMap, to new: OSDMap) {
        for (id, pool) in old.pools where pool.size < map.pools[id]?.size ?? 0 {
            map.pools[id]?.size = pool.size
            map.pools[id]?.minSize = pool.minSize
            isInitial = false
        }
        for osd in map.osdNumbers where map.isUp(osd) && !old.isUp(osd) && new.isUp(osd) {
            map.osdStates[Int(osd)].remove(.up)
            (isInitial, areAllPGsClean) = (false, false)
        }
    }

    /// The movement of the data from here to the up sets of a map.
    mutating func movement(to planned: OSDMap) throws -> Movement {
        var tracker = tracker.take() ?? MovementTracker(from: map, usage)
        defer { self.tracker = tracker }
        return try tracker.movement(to: planned)
    }

    /// Moves all data to the up sets of a map.
    /// - Returns: the reason why the cluster cannot become clean; then nothing moves.
    mutating func recover(to planned: OSDMap) throws -> String? {
        var end = planned.withTargetPGCounts
        (end.pgTemp, end.primaryTemp) = ([:], [:])
        let movement = try movement(to: planned)
        if movement.problems[.down] != nil { return "some PGs are down" }
        if movement.undersizedPGs > 0 {
            return "CRUSH finds too few running OSDs for \(counted(movement.undersizedPGs, "PG"))"
        }
        // With norebalance, degraded PGs still recover.
        let isMisplaced = movement.osds.contains {
            $0.isUp && ($0.sums.pgsAfter < $0.sums.pgsBefore || $0.sums.pending < 0)
        }
        // An OSD that returns catches up from the PG logs, but a replacement needs backfill.
        let isReplaced = map.osdNumbers.contains { map.isIn($0) && !planned.isIn($0) }
        let flags = planned.flags.intersection(
            isMisplaced ? .pausingBackfill : isReplaced ? [.noRecover, .noBackfill] : .noRecover)
        if !flags.isEmpty, movement.pgs > 0 || !areAllPGsClean {
            return "\(flags.names(at: .pacific)) is set"
        }
        (map, usage) = (end, ClusterUsage(of: end, statistics: nil, digest: PGMapDigest()))
        (isInitial, areAllPGsClean, areAllPGsActive) = (false, true, true)
        return nil
    }
}

extension OSDMapFlags {
    static let pausingBackfill: OSDMapFlags = [.noBackfill, .noRebalance, .noRecover]
}
