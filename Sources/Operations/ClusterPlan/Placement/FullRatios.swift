import CephCluster
import CephPlacement
import MonitorServices

/// The full ratios that OSDs apply, which can be higher than those of the map.
///
/// An OSD uses at least the nearfull ratio for backfillfull, and at least the backfillfull ratio for full.
struct FullRatios {
    let nearFull: Double
    let backfillFull: Double
    let full: Double

    init(_ map: OSDMap, _ options: MonitorOptions) {
        // In the next epoch, the monitor replaces a ratio of 0 with its option.
        func lasting(_ ratio: Float, or initial: Float) -> Double { Double(ratio > 0 ? ratio : initial) }
        let settings = OSDMapSettings(options: options)
        nearFull = lasting(map.nearFullRatio, or: settings.nearFullRatio)
        backfillFull = max(lasting(map.backfillFullRatio, or: settings.backfillFullRatio), nearFull)
        full = max(lasting(map.fullRatio, or: settings.fullRatio), backfillFull)
    }
}
