import CephPlacement

/// The ratios that OSDs apply. An OSD raises each ratio of its map to the one below it, so a lower value has no effect.
struct FullRatios {
    let nearFull: Double
    let backfillFull: Double
    let full: Double

    init(_ map: OSDMap) {
        nearFull = Double(map.nearFullRatio)
        backfillFull = max(Double(map.backfillFullRatio), nearFull)
        full = max(Double(map.fullRatio), backfillFull)
    }
}
