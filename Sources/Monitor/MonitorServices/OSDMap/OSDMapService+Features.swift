import CephCommands
import CephEncoding

extension OSDMapService {
    /// Checks that the monitors, and all OSDs that are up, have these features
    /// (`check_cluster_features`).
    func checkClusterFeatures(_ features: CephFeatures) throws {
        var lacking: [String] = []
        if !context.quorum.terms.features.contains(features) { lacking.append("the monitor cluster") }
        let next = pending.next
        for osd in next.osdNumbers where next.isUp(osd) {
            let own = CephFeatures(rawValue: next.osdXInfos[Int(osd)].features)
            if !own.contains(features) { lacking.append("osd.\(osd)") }
        }
        guard lacking.isEmpty else {
            throw CommandError(
                .notSupported,
                "features \(features.rawValue) unsupported by: \(lacking.joined(separator: ", "))")
        }
    }
}
