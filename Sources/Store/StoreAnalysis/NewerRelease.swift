import CephCluster
import CephCommon
import CephEncoding
import MonitorStore

/// Recognizes a store of a Ceph release that is newer than any that this tool supports.
///
/// Neither the monmap nor the feature set has a checksum, so two facts must agree. Otherwise a single flipped bit would
/// make a corrupt store look like a newer one.
enum NewerRelease {
    /// Returns the warning for a store of a newer release, or nil for any other store.
    static func finding(in store: any KeyValueReader, files: StoreChecker.SmallFiles?) throws -> Finding? {
        if let (version, map) = try newestMonMap(in: store), map.minMonRelease > .newest {
            let hasNewFeature = !MonFeatures.supported(by: .newest).isSuperset(of: map.persistentFeatures)
            if hasNewFeature || files?.release == map.minMonRelease {
                return warning("monmap/\(version)", "requires Ceph \(map.minMonRelease.rawValue)")
            }
        }
        let features = try newFeatures(in: store)
        guard !features.isEmpty else { return nil }
        return warning("monitor/feature_set", "requires feature \(features.joined(separator: ", "))")
    }

    private static func warning(_ location: String, _ requirement: String) -> Finding {
        Finding(
            .warning, location,
            "\(requirement); the store is too new for this tool, which supports releases up to "
                + "\(CephRelease.newest.rawValue).2, so only the database checksums were verified",
            fix: .advice("use the ceph-mon and tools of the store's release, or a newer monstore-tool"))
    }

    private static func newestMonMap(in store: any KeyValueReader) throws -> (UInt64, MonMap)? {
        guard let counter = try store.value(of: .lastCommitted(StorePrefix.monMap)),
            let last = try? StoredNumber.decode(from: counter).number,
            let value = try store.value(of: StoreKey(StorePrefix.monMap, "\(last)")),
            let map = try? MonMap.decode(from: value)
        else { return nil }
        return (last, map)
    }

    /// The required features of which both the id and the name are unknown.
    private static func newFeatures(in store: any KeyValueReader) throws -> [String] {
        guard let value = try store.value(of: .featureSet),
            let features = try? CompatSet.decode(from: value)
        else { return [] }
        let known = CompatSet.monitorSupported(by: .newest).incompat.names.elements
        return features.incompat.names.elements
            .filter { feature in !known.contains { $0.key == feature.key || $0.value == feature.value } }
            .map { "\($0.key) (\($0.value))" }
    }
}
