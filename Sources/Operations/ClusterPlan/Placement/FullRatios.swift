import CephCluster
import CephPlacement

/// The full ratios that OSDs apply, which can be higher than those of the map.
///
/// An OSD uses at least the nearfull ratio for backfillfull, and at least the backfillfull ratio for full.
struct FullRatios {
    let nearFull: Double
    let backfillFull: Double
    let full: Double

    init(_ map: OSDMap, _ options: MonitorOptions) {
        guard map.nearFullRatio > 0 else {
            // An OSD then takes all ratios for invalid, and uses its failsafe ratio, which may be a percentage.
            let failsafe = options.float(.osd_failsafe_full_ratio)
            full = max(
                failsafe > 1 ? failsafe / 100 : failsafe, Double(max(map.fullRatio, map.backfillFullRatio)))
            (nearFull, backfillFull) = (full, full)
            return
        }
        nearFull = Double(map.nearFullRatio)
        backfillFull = max(Double(map.backfillFullRatio), nearFull)
        full = max(Double(map.fullRatio), backfillFull)
    }
}
