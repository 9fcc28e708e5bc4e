import CephCluster
import CephCommon
import CephEncoding
import ConsensusTypes
import StoreModel

extension MonitorMetadata {
    /// `MONITOR_STORE_PREFIX`
    package static let storeKey = StoreKey(StorePrefix.monitorStore, "last_metadata")

    /// The committed metadata of all monitors, by rank.
    package static func stored(in store: any KeyValueReader) throws -> MonitorMetadata {
        guard let value = try store.value(of: storeKey) else { return MonitorMetadata() }
        return try CephDecoder.decode(MonitorMetadata.self, from: value, named: "\(storeKey)")
    }
}

extension StoreTransaction {
    /// Adds a random number by which reports of one cluster are recognized (`prepare_new_fingerprint`).
    package mutating func putNewFingerprint(from environment: any BasicEnvironment) {
        var random = EnvironmentRandom(environment)
        put(.fingerprint, CephEncoder.encode(CephUUID.random(using: &random)))
    }
}
