import CephCluster
import ConsensusTypes

/// The cached options of consensus, and those that the rest of the monitor reads often.
package final class MonitorTunables: ConsensusTunables {
    /// `mon_tick_interval`
    package lazy var tickInterval = time(.mon_tick_interval)
    /// `mon_subscribe_interval`
    package lazy var subscribeInterval = options.duration(.mon_subscribe_interval)
    /// `paxos_propose_interval`: how long changes are gathered after a commit.
    package lazy var proposeInterval = options.duration(.paxos_propose_interval)
    /// Whether `paxos_propose_interval` was set explicitly.
    lazy var proposeIntervalIsSet = options.isSet(.paxos_propose_interval)
    /// `paxos_min_wait`: how long changes are gathered after a period of inactivity.
    package lazy var minWait = options.duration(.paxos_min_wait)
    lazy var minWaitIsSet = options.isSet(.paxos_min_wait)
    /// `paxos_service_trim_min`
    package lazy var serviceTrimMin: UInt64 = options.int(.paxos_service_trim_min)
    /// `paxos_service_trim_max`
    package lazy var serviceTrimMax: UInt64 = options.int(.paxos_service_trim_max)
    /// `paxos_service_trim_max_multiplier`
    package lazy var serviceTrimMaxMultiplier: UInt64 = options.int(.paxos_service_trim_max_multiplier)
    /// `paxos_stash_full_interval`
    package lazy var stashFullInterval: UInt64 = options.int(.paxos_stash_full_interval)
    /// `mon_max_log_entries_per_event`
    lazy var mostLogEntriesAtOnce: Int = options.int(.mon_max_log_entries_per_event)
    /// `mon_session_timeout`
    package lazy var sessionTimeout = time(.mon_session_timeout, atLeast: .seconds(10))
    /// `clog_to_monitors`
    package lazy var commitsOwnLog = ChannelValues(options.string(.clog_to_monitors))
    /// `mon_config_key_max_entry_size`
    package lazy var longestConfigKey: Int = options.int(.mon_config_key_max_entry_size)
}
