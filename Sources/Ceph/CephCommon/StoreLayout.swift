/// The prefixes of a monitor's store, in the order of docs/store-format.md. A service's prefix is also its name.
///
/// These are strings, because a store may have prefixes that only a newer program knows.
package enum StorePrefix {
    // MARK: The monitor's own state

    package static let monitor = "monitor"
    package static let mkfs = "mkfs"
    package static let sync = "mon_sync"
    package static let paxos = "paxos"
    /// Records that the quorum shares, and that belong to no service.
    package static let monitorStore = "monitor_store"

    // MARK: Services, each followed by the prefixes that it also writes

    package static let monMap = "monmap"

    package static let osdMap = "osdmap"
    package static let snapshots = "osd_snap"
    package static let creatingPGs = "osd_pg_creating"
    package static let osdMetadata = "osd_metadata"

    package static let mdsMap = "mdsmap"
    package static let mdsMetadata = "mds_metadata"
    package static let mdsHealth = "mds_health"

    package static let mgr = "mgr"
    package static let mgrMetadata = "mgr_metadata"
    package static let mgrCommands = "mgr_command_descs"

    package static let mgrStat = "mgrstat"

    package static let pgMap = "pgmap"
    package static let pgMapMeta = "pgmap_meta"
    package static let pgStats = "pgmap_pg"
    package static let osdStats = "pgmap_osd"

    package static let log = "logm"

    package static let auth = "auth"

    package static let config = "config"
    package static let keyValues = "kv"
    /// The values of `config-key`. Users choose these keys, so the names in ``StoreKeyName`` have no special meaning here.
    package static let configKeys = "mon_config_key"

    package static let health = "health"

    package static let gateways = "nvmeofgw"
}

/// The well-known keys within the prefixes. `StoreKey` has a member for each, which adds the prefix.
package enum StoreKeyName {
    // MARK: Paxos and every service

    package static let firstCommitted = "first_committed"
    package static let lastCommitted = "last_committed"
    package static let fullLatest = "full_latest"
    package static let formatVersion = "format_version"

    /// The text before the version in the key of a full state.
    package static let fullStem = "full_"
    package static func full(_ version: some BinaryInteger) -> String { "\(fullStem)\(version)" }

    /// The version of a full state; nil for any other key.
    package static func version(ofFull key: String) -> UInt64? {
        key.hasPrefix(fullStem) ? UInt64(key.dropFirst(fullStem.count)) : nil
    }

    // MARK: monitor

    package static let magic = "magic"
    package static let clusterUUID = "cluster_uuid"
    package static let featureSet = "feature_set"
    package static let joined = "joined"
    package static let electionEpoch = "election_epoch"
    package static let writeableTest = "election_writeable_test"
    package static let connectivityScores = "connectivity_scores"
    package static let fingerprint = "cluster_fingerprint"

    // MARK: mkfs

    package static let initialMonMap = "monmap"
    package static let initialKeyring = "keyring"

    // MARK: mon_sync

    package static let inSync = "in_sync"
    package static let forceSync = "force_sync"
    package static let syncFloor = "last_committed_floor"
    package static let monMapBeforeSync = "latest_monmap"
    package static let newerMonMap = "temp_newer_monmap"

    // MARK: paxos

    package static let pendingVersion = "pending_v"
    package static let pendingPN = "pending_pn"
    package static let lastPN = "last_pn"
    package static let acceptedPN = "accepted_pn"
}
