import CephCluster
import CephEncoding

/// The options that consensus reads, in the types that it needs. Each is looked up when it is first
/// read. A monitor replaces this object whenever its options change.
open class ConsensusTunables {
    package let options: MonitorOptions

    package init(_ options: MonitorOptions = MonitorOptions()) { self.options = options }

    /// Reads a timeout or interval and enforces a minimum. With a smaller value the quorum could commit
    /// nothing, not even the change that reverts the option.
    package func time(_ name: FloatOption, atLeast least: Duration = .milliseconds(100)) -> Duration {
        max(options.duration(name), least)
    }

    /// `mon_lease`: how long peons may answer reads without hearing from the leader.
    package final lazy var lease = time(.mon_lease)
    /// `mon_short_lease` (not in Ceph); 0 leaves failure detection to Ceph's timeouts.
    package final lazy var shortLease = max(options.duration(.mon_short_lease), .zero)
    /// `mon_lease_renew_interval_factor`
    package final lazy var leaseRenewIntervalFactor = options.float(.mon_lease_renew_interval_factor)
    /// `mon_lease_ack_timeout_factor`
    package final lazy var leaseAckTimeoutFactor = options.float(.mon_lease_ack_timeout_factor)
    /// `mon_accept_timeout_factor`
    package final lazy var acceptTimeoutFactor = options.float(.mon_accept_timeout_factor)
    /// `mon_election_timeout`
    package final lazy var electionTimeout = time(.mon_election_timeout)
    /// `mon_probe_timeout`
    package final lazy var probeTimeout = time(.mon_probe_timeout)
    /// `mon_sync_timeout`
    package final lazy var syncTimeout = time(.mon_sync_timeout)
    /// `mon_sync_max_payload_size`
    package final lazy var syncMaxPayloadSize = max(options.int(.mon_sync_max_payload_size), 4096)
    /// `mon_sync_max_payload_keys`
    package final lazy var syncMaxPayloadKeys = max(options.int(.mon_sync_max_payload_keys), 1)
    /// `paxos_min`: the number of versions that always stay in the log.
    package final lazy var paxosMin: UInt64 = options.int(.paxos_min)
    /// `paxos_trim_min`: the smallest number of versions that is worth a trim.
    package final lazy var paxosTrimMin: UInt64 = options.int(.paxos_trim_min)
    /// `paxos_trim_max`: the largest number of versions in one trim.
    package final lazy var paxosTrimMax: UInt64 = options.int(.paxos_trim_max)
    /// `paxos_max_join_drift`
    package final lazy var maxJoinDrift: UInt64 = options.int(.paxos_max_join_drift)
    /// `mon_compact_on_bootstrap`
    package final lazy var compactOnBootstrap = options.bool(.mon_compact_on_bootstrap)
    /// `mon_compact_on_trim`
    package final lazy var compactOnTrim = options.bool(.mon_compact_on_trim)
    /// `mon_timecheck_interval`
    package final lazy var timeCheckInterval = time(.mon_timecheck_interval)
    /// `mon_timecheck_skew_interval`
    package final lazy var timeCheckSkewInterval = time(.mon_timecheck_skew_interval)
    /// `mon_clock_drift_allowed`
    package final lazy var clockDriftAllowed = options.duration(.mon_clock_drift_allowed)
    /// `mon_elector_ping_timeout`
    package final lazy var electorPingTimeout = time(.mon_elector_ping_timeout)
    /// `mon_con_tracker_score_halflife`
    package final lazy var electorScoreHalfLife = options.float(.mon_con_tracker_score_halflife)
    /// `mon_con_tracker_persist_interval`
    package final lazy var electorScorePersistInterval: UInt64 = options.int(
        .mon_con_tracker_persist_interval)
    /// `mon_elector_ping_divisor`: the number of pings within a timeout.
    package final lazy var electorPingDivisor = max(options.int(.mon_elector_ping_divisor), 1)
    /// `mon_elector_ignore_propose_margin`
    package final lazy var electorIgnoreProposeMargin = options.float(.mon_elector_ignore_propose_margin)
    /// `mon_force_quorum_join`: asks to be added again to a monmap from which this monitor was removed.
    package final lazy var forceQuorumJoin = options.bool(.mon_force_quorum_join)
    /// `mon_fast_failover` (not in Ceph): elects at once when nothing listens at a lost peer's address any
    /// more.
    package final lazy var fastFailover = options.bool(.mon_fast_failover)
    /// `mon_slow_disk_failover` (not in Ceph): leaves the quorum while the disk is stalled or slow.
    package final lazy var slowDiskFailover = options.bool(.mon_slow_disk_failover)
    /// `mon_self_repair` (not in Ceph)
    package final lazy var selfRepair = options.bool(.mon_self_repair)
    /// The shortest wait for a running monitor in an election.
    package var voteDelay = Duration.milliseconds(250)
    /// `mon_scrub_interval`
    package final lazy var scrubInterval = options.duration(.mon_scrub_interval)
    /// `mon_scrub_timeout`
    package final lazy var scrubTimeout = time(.mon_scrub_timeout)
    /// `mon_scrub_max_keys`
    package final lazy var scrubMaxKeys = max(options.int(.mon_scrub_max_keys), 1)

    /// The shortest silence after which a member is given up. Faster heartbeats would only waste CPU time.
    package var silenceTimeout: Duration { max(shortLease, .milliseconds(100)) }
    /// How long a leader waits for `accept`.
    package var acceptTimeout: Duration { max(lease.scaled(by: acceptTimeoutFactor), .seconds(1)) }
    /// How long a leader waits for lease acknowledgements, and a peon for a lease.
    package var leaseAckTimeout: Duration { lease.scaled(by: max(leaseAckTimeoutFactor, 1)) }
    /// The interval at which a leader renews leases.
    package var leaseRenewInterval: Duration {
        lease.scaled(by: min(max(leaseRenewIntervalFactor, 0.05), 0.95))
    }
}
