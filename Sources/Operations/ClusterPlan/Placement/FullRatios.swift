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
        // In the next epoch, the monitor replaces a ratio of 0 with its option, which may be a percentage.
        func lasting(_ ratio: Float, _ option: FloatOption) -> Double {
            let initial = options.float(option)
            return ratio > 0 ? Double(ratio) : initial > 1 ? initial / 100 : initial
        }
        nearFull = lasting(map.nearFullRatio, .mon_osd_nearfull_ratio)
        backfillFull = max(lasting(map.backfillFullRatio, .mon_osd_backfillfull_ratio), nearFull)
        full = max(lasting(map.fullRatio, .mon_osd_full_ratio), backfillFull)
    }
}
