import CephCluster
import CephCommon
import CephEncoding
import CephPlacement

/// Maps store keys to record types, for the prefixes of the monmap, the file systems, the managers, health
/// and the monitor itself.
public enum ClusterStoreValues {
    /// The record at `prefix`/`key`; nil if the key has none or belongs to another family of records.
    public static func type(prefix: String, key: String) -> (any CephRecord.Type)? {
        switch prefix {
        case StorePrefix.monMap: key == "latest" ? LatestMonMap.self : versioned(key, MonMap.self)
        case StorePrefix.mdsMap: versioned(key, FSMap.self)
        case StorePrefix.mgr: key == "ever_had_active_mgr" ? StoredNumber.self : versioned(key, MgrMap.self)
        case StorePrefix.gateways: versioned(key, NVMeofMap.self)
        case StorePrefix.health: health(key)
        case StorePrefix.monitor: monitor(key)
        case StorePrefix.mkfs, StorePrefix.sync: bootstrap(key)
        case StorePrefix.monitorStore: key == "last_metadata" ? MonitorMetadata.self : nil
        case StorePrefix.mdsMetadata: key == "last_metadata" ? MDSMetadata.self : nil
        case StorePrefix.mdsHealth: MDSHealth.self
        case StorePrefix.osdMetadata, StorePrefix.mgrMetadata: DaemonMetadata.self
        case StorePrefix.snapshots: snapshots(key)
        case StorePrefix.mgrCommands: key.isEmpty ? CommandDescriptions.self : nil
        default: nil
        }
    }

    /// A Paxos service stores one value per version, and the bounds of its versions.
    private static func versioned(_ key: String, _ record: any CephRecord.Type) -> (
        any CephRecord.Type
    )? {
        switch key {
        case StoreKeyName.firstCommitted, StoreKeyName.lastCommitted: StoredNumber.self
        default: UInt64(key) == nil ? nil : record
        }
    }

    private static func snapshots(_ key: String) -> (any CephRecord.Type)? {
        switch SnapKey(key) {
        case .purgedEpoch: PurgedEpoch.self
        case .purgedSnap, .removedSnap: SnapRange.self
        case .removedEpoch, nil: nil
        }
    }

    private static func health(_ key: String) -> any CephRecord.Type {
        switch key {
        case StoreKeyName.firstCommitted, StoreKeyName.lastCommitted: StoredNumber.self
        case "mutes": HealthMutes.self
        case "quorum": QuorumHealth.self
        default: HealthCheckMap.self
        }
    }

    private static func monitor(_ key: String) -> (any CephRecord.Type)? {
        switch key {
        case StoreKeyName.magic, StoreKeyName.clusterUUID: StoredText.self
        case StoreKeyName.fingerprint: CephUUID.self
        case StoreKeyName.featureSet: CompatSet.self
        case StoreKeyName.connectivityScores: ConnectionTracker.self
        case StoreKeyName.electionEpoch, StoreKeyName.writeableTest, StoreKeyName.joined, "min_mon_release":
            StoredNumber.self
        default: nil
        }
    }

    /// The records that `ceph-mon --mkfs` writes for the first start, and those that a store sync keeps until
    /// it finishes.
    private static func bootstrap(_ key: String) -> (any CephRecord.Type)? {
        switch key {
        case "monmap", "latest_monmap", "temp_newer_monmap": MonMap.self
        case StoreKeyName.syncFloor: StoredNumber.self
        default: nil
        }
    }
}
