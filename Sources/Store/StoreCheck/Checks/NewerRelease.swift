import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ClusterFounding
import MonitorStore
import ToolAdvice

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

extension KeyValueReader {
    /// Refuses a store of a newer release, before a command writes records that it would encode for an older one.
    /// - Parameter name: the store, as the user knows it.
    package func requireKnownRelease(named name: String) throws {
        // The command reports what it cannot read. Collected OSD maps have no monmap.
        let isNewer = (try? NewerRelease.finding(in: self, files: nil)) != nil
        guard isNewer || ((try? newestFullOSDMap()?.requireOSDRelease) ?? .unknown) > .newest else { return }
        throw StoreError(
            .unsupported,
            "nothing changed: \(name) is from a Ceph release after \(CephRelease.newest.rawValue).2, which this tool does not "
                + "know; use the tools of that release, or a newer version of this one")
    }
}
