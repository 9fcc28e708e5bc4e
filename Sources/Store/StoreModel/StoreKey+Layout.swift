import CephCommon

/// The well-known keys of `StorePrefix` and `StoreKeyName`, each under the prefix that it belongs to.
extension StoreKey {
    package static func firstCommitted(_ prefix: String) -> Self { Self(prefix, StoreKeyName.firstCommitted) }
    package static func lastCommitted(_ prefix: String) -> Self { Self(prefix, StoreKeyName.lastCommitted) }
    package static func fullLatest(_ prefix: String) -> Self { Self(prefix, StoreKeyName.fullLatest) }
    package static func formatVersion(_ prefix: String) -> Self { Self(prefix, StoreKeyName.formatVersion) }
    package static func full(_ prefix: String, _ version: some BinaryInteger) -> Self {
        Self(prefix, StoreKeyName.full(version))
    }

    package static let magic = Self(StorePrefix.monitor, StoreKeyName.magic)
    package static let clusterUUID = Self(StorePrefix.monitor, StoreKeyName.clusterUUID)
    package static let featureSet = Self(StorePrefix.monitor, StoreKeyName.featureSet)
    package static let joined = Self(StorePrefix.monitor, StoreKeyName.joined)
    package static let electionEpoch = Self(StorePrefix.monitor, StoreKeyName.electionEpoch)
    package static let connectivityScores = Self(StorePrefix.monitor, StoreKeyName.connectivityScores)
    package static let fingerprint = Self(StorePrefix.monitor, StoreKeyName.fingerprint)

    package static let initialMonMap = Self(StorePrefix.mkfs, StoreKeyName.initialMonMap)
    package static let initialKeyring = Self(StorePrefix.mkfs, StoreKeyName.initialKeyring)

    package static let inSync = Self(StorePrefix.sync, StoreKeyName.inSync)
    package static let forceSync = Self(StorePrefix.sync, StoreKeyName.forceSync)
    package static let syncFloor = Self(StorePrefix.sync, StoreKeyName.syncFloor)
    package static let monMapBeforeSync = Self(StorePrefix.sync, StoreKeyName.monMapBeforeSync)
    package static let newerMonMap = Self(StorePrefix.sync, StoreKeyName.newerMonMap)

    package static let pendingVersion = Self(StorePrefix.paxos, StoreKeyName.pendingVersion)
    package static let pendingPN = Self(StorePrefix.paxos, StoreKeyName.pendingPN)
    package static let lastPN = Self(StorePrefix.paxos, StoreKeyName.lastPN)
    package static let acceptedPN = Self(StorePrefix.paxos, StoreKeyName.acceptedPN)
}
