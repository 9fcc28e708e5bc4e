import CephCommands
import CephEncoding
import CephPlacement
import ConsensusTypes

extension OSDMapService {
    /// Checks that the monitors, and all OSDs that are up, have these features
    /// (`check_cluster_features`).
    func checkClusterFeatures(_ features: CephFeatures) throws {
        var lacking: [String] = []
        if !context.quorum.terms.features.contains(features) { lacking.append("the monitor cluster") }
        lacking += upOSDs(without: features).map { "osd.\($0)" }
        guard lacking.isEmpty else {
            throw CommandError(
                .notSupported,
                "features \(features.rawValue) unsupported by: \(lacking.joined(separator: ", "))")
        }
    }

    private func upOSDs(without features: CephFeatures) -> [Int32] {
        func lacksThem(_ info: OSDXInfo) -> Bool { !CephFeatures(rawValue: info.features).contains(features) }
        // The balancer sends thousands of commands, and each would scan all OSDs. Every boot writes an xinfo.
        if facts.featuresOfUpOSDs.contains(features),
            !pending.incremental.newXInfo.contains(where: { lacksThem($0.value) })
        {
            return []
        }
        let next = pending.next
        return next.osdNumbers.filter { next.isUp($0) && lacksThem(next.osdXInfos[Int($0)]) }
    }
}
