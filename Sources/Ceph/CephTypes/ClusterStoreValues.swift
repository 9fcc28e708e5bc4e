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
        case "monmap": key == "latest" ? LatestMonMap.self : versioned(key, MonMap.self)
        case "mdsmap": versioned(key, FSMap.self)
        case "mgr": key == "ever_had_active_mgr" ? StoredNumber.self : versioned(key, MgrMap.self)
        case "nvmeofgw": versioned(key, NVMeofMap.self)
        case "health": health(key)
        case "monitor": monitor(key)
        case "mkfs", "mon_sync": bootstrap(key)
        case "monitor_store": key == "last_metadata" ? MonitorMetadata.self : nil
        case "mds_metadata": key == "last_metadata" ? MDSMetadata.self : nil
        case "mds_health": MDSHealth.self
        case "osd_metadata", "mgr_metadata": DaemonMetadata.self
        case "osd_snap": snapshots(key)
        case "mgr_command_descs": key.isEmpty ? CommandDescriptions.self : nil
        default: nil
        }
    }

    /// A Paxos service stores one value per version, and the bounds of its versions.
    private static func versioned(_ key: String, _ record: any CephRecord.Type) -> (
        any CephRecord.Type
    )? {
        switch key {
        case "first_committed", "last_committed": StoredNumber.self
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
        case "first_committed", "last_committed": StoredNumber.self
        case "mutes": HealthMutes.self
        case "quorum": QuorumHealth.self
        default: HealthCheckMap.self
        }
    }

    private static func monitor(_ key: String) -> (any CephRecord.Type)? {
        switch key {
        case "magic", "cluster_uuid": StoredText.self
        case "cluster_fingerprint": CephUUID.self
        case "feature_set": CompatSet.self
        case "connectivity_scores": ConnectionTracker.self
        case "election_epoch", "election_writeable_test", "joined", "min_mon_release": StoredNumber.self
        default: nil
        }
    }

    /// The records that `ceph-mon --mkfs` writes for the first start, and those that a store sync keeps until
    /// it finishes.
    private static func bootstrap(_ key: String) -> (any CephRecord.Type)? {
        switch key {
        case "monmap", "latest_monmap", "temp_newer_monmap": MonMap.self
        case "last_committed_floor": StoredNumber.self
        default: nil
        }
    }
}
