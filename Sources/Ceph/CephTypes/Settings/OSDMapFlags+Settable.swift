import CephEncoding
import CephPlacement

extension OSDMapFlags {
    /// The flags that `osd set` and `osd unset` switch, by their names in these commands.
    package static func settable(at release: CephRelease) -> [(name: String, flags: OSDMapFlags)] {
        let single: [OSDMapFlags] = [
            .noUp, .noDown, .noOut, .noIn, .noBackfill, .noRebalance, .noRecover, .noScrub, .noDeepScrub,
            .noTierAgent, .noSnapTrim, .noAutoscale,
        ]
        return [("pause", [.pauseRead, .pauseWrite])]
            + single.map { ($0.names(at: release), $0) }.filter { !$0.0.isEmpty }
    }
}
