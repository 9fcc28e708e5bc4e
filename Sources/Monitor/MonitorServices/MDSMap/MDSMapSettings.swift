import CephCluster
import ConsensusTypes

/// The options of the service for file systems, under Ceph's names.
struct MDSMapSettings {
    let options: MonitorOptions

    /// How long an MDS may go without a beacon before it is replaced.
    var beaconGrace: Duration { options.duration(.mds_beacon_grace) }
    /// How often MDS daemons send beacons.
    var beaconInterval: Duration { options.duration(.mds_beacon_interval) }
    /// The grace period while an MDS may be connected to a monitor outside the quorum.
    var beaconMonitorDownGrace: Duration { options.duration(.mds_beacon_mon_down_grace) }
    /// How long a failed MDS is blocklisted.
    var blocklistInterval: Duration { options.duration(.mon_mds_blocklist_interval) }
    /// Whether an MDS that boots replaces the one of the same name.
    var enforcesUniqueNames: Bool { options.bool(.mds_enforce_unique_name) }
    /// The first version to keep; 0 for no such limit.
    var forcedTrimTarget: UInt64 { options.int(.mon_mds_force_trim_to) }
    /// Whether to accept an inconsistent map.
    var skipsSanity: Bool { options.bool(.mon_mds_skip_sanity) }
}
