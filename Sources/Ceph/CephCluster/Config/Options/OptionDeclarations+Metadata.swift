// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options of the MDS: cache, client sessions and journal.
    static let metadata = """
        mds_alternate_name_max size advanced !runtime @mds =8192
         Longest alternate name, used for long encrypted file names, that a directory entry may carry
        mds_fscrypt_last_block_max_size size advanced +reef !runtime @mds =4096
         Largest encrypted final block that a client may send when it truncates an fscrypt file
        mds_valgrind_exit bool dev !runtime @mds
        mds_standby_replay_damaged bool dev !runtime @mds
        mds_numa_node int advanced !startup @mds =-1
         NUMA node to whose CPUs the MDS is pinned; -1 for no pinning
        mds_data str advanced !no_mon_update @mds =/var/lib/ceph/mds/$cluster-$id
         The MDS's data directory, which holds its keyring
        mds_join_fs str basic !runtime @mds
         File system for which the monitors prefer this MDS when they fill a rank
        mds_max_xattr_pairs_size size advanced -reef @mds =65536
         Total size of the xattr names and values that one inode may have
        mds_cache_trim_interval secs advanced !runtime @mds =1
         Time between an MDS's rounds of trimming its cache and recalling caps
        mds_cache_quiesce_delay millisecs dev +squid !runtime @mds
        mds_cache_quiesce_splitauth bool advanced +squid !runtime @mds =true
         Permit quiescing a subtree whose inodes are spread over several MDS ranks
        mds_cache_release_free_interval secs dev !runtime @mds =10
        mds_cache_memory_limit size basic !runtime @mds =4294967296
         Memory that an MDS aims to use for cached metadata; the process as a whole uses more
        mds_cache_reservation float advanced !runtime @mds =0.05
         Fraction of mds_cache_memory_limit that the MDS keeps free by trimming and recalling caps
        mds_health_cache_threshold float advanced @mds =1.5
         Multiple of mds_cache_memory_limit at which MDS_CACHE_OVERSIZED is raised
        mds_cache_mid float advanced @mds =0.7
         Fraction of the MDS cache's LRU list that lies above the point where prefetched entries are inserted
        mds_cache_trim_decay_rate float advanced !runtime @mds =1
         Half-life, in seconds, of the counter limited by mds_cache_trim_threshold; higher trims more slowly
        mds_cache_trim_threshold size advanced !runtime @mds =262144
         Number of recently trimmed dentries at which an MDS pauses trimming its cache
        mds_cache_quiesce_decay_rate float advanced +squid !runtime @mds =1
         Half-life, in seconds, of the counter limited by mds_cache_quiesce_threshold
        mds_cache_quiesce_threshold size advanced +squid !runtime @mds =524288
         Number of recently quiesced inodes at which an MDS pauses quiescing
        mds_cache_quiesce_sleep millisecs advanced +squid !runtime @mds =200
         Length of the pause when mds_cache_quiesce_threshold is reached
        mds_max_file_recover uint advanced @mds =32
         Number of files whose size an MDS recovers in parallel after their writer has failed
        mds_dir_max_commit_size int advanced @mds =10
         Megabytes of directory updates in one RADOS write; larger commits are split
        mds_dir_keys_per_op int advanced @mds =16384
         Number of directory entries that an MDS reads from RADOS in one request
        mds_decay_halflife float advanced @mds =5
         Half-life, in seconds, of the popularity counters that drive balancing and fragmentation
        mds_beacon_interval float advanced @mds =4
         Seconds between the beacons that an MDS sends to the monitors
        mds_beacon_grace float advanced @mds =15
         Seconds without a beacon after which an MDS is laggy and is replaced if a standby exists
        mds_heartbeat_grace float advanced @mds =15
         Seconds that an MDS may make no internal progress before it stops sending beacons
        mds_heartbeat_reset_grace uint advanced @mds =1000
         Iterations of a long loop after which an MDS resets its internal heartbeat
        mds_enforce_unique_name bool advanced @mds =true
         When an MDS starts, fail any earlier instance that has the same name
        mds_session_blocklist_on_timeout bool advanced @mds =true
         Blocklist a client that is evicted because its session timed out
        mds_session_blocklist_on_evict bool advanced @mds =true
         Blocklist a client that is evicted by command, so that it cannot write to the OSDs any more
        mds_sessionmap_keys_per_op uint advanced @mds =1024
         Number of client sessions that an MDS reads or writes in one RADOS request
        mds_recall_max_caps size advanced !runtime @mds =30000
         Most caps that an MDS asks one client to release in one recall
        mds_recall_max_decay_rate float advanced !runtime @mds =1.5
         Half-life, in seconds, of the counters that throttle cap recalls
        mds_recall_max_decay_threshold size advanced !runtime @mds =131072
         Number of caps recently recalled from one client at which recalls from it pause
        mds_recall_global_max_decay_threshold size advanced !runtime @mds =131072
         Number of caps recently recalled from all clients at which recalls pause
        mds_recall_warning_threshold size advanced !runtime @mds =262144
         Number of recalled but unreleased caps of one client at which MDS_CLIENT_RECALL is raised
        mds_recall_warning_decay_rate float advanced !runtime @mds =60
         Half-life, in seconds, of the counter compared with mds_recall_warning_threshold
        mds_session_cache_liveness_decay_rate float advanced !runtime @mds \
        &mds_session_cache_liveness_magnitude =300
         Half-life, in seconds, of the counter that measures how actively a client uses its caps
        mds_session_cache_liveness_magnitude size advanced !runtime @mds \
        &mds_session_cache_liveness_decay_rate =10
         A client is idle and has caps recalled when its activity is below its cap count divided by \
        2 to this power
        mds_session_cap_acquisition_decay_rate float advanced !runtime @mds =30
         Half-life, in seconds, of the counter of caps that a client gained through readdir
        mds_session_cap_acquisition_throttle uint advanced @mds =100000
         Number of caps recently gained through readdir at which a client with too many caps is delayed
        mds_session_max_caps_throttle_ratio float advanced @mds =1.1
         Multiple of mds_max_caps_per_client that a client must hold before its readdirs can be delayed
        mds_cap_acquisition_throttle_retry_request_timeout float advanced @mds =0.5
         Seconds for which a throttled readdir is delayed before it is tried again
        mds_freeze_tree_timeout float dev @mds =30
        mds_health_summarize_threshold int advanced @mds =10
         Number of clients with the same problem from which one health message replaces the individual ones
        mds_reconnect_timeout float advanced @mds =45
         Seconds that a recovering MDS waits for clients to reconnect before it evicts the rest
        mds_deny_all_reconnect bool advanced !runtime @mds
         Refuse all clients that reconnect after a failover, which speeds up recovery and ends their sessions
        mds_dir_prefetch bool advanced +reef !runtime @mds =true
         Load a whole directory fragment when a lookup misses the cache, not just the one entry
        mds_tick_interval float advanced @mds =5
         Seconds between an MDS's rounds of periodic work, such as finding stale sessions
        mds_dirstat_min_interval float dev @mds =1
        mds_scatter_nudge_interval float advanced @mds =5
         Seconds after which changed directory statistics are propagated toward the root
        mds_client_prealloc_inos int advanced @mds =1000
         Number of inode numbers that an MDS reserves for each client session
        mds_client_delegate_inos_pct uint advanced !runtime @mds =50
         Percentage of a session's reserved inode numbers handed to the client for asynchronous creates
        mds_early_reply bool advanced @mds =true
         Send clients a provisional reply to a change before the journal has made it durable
        mds_replay_unsafe_with_closed_session bool advanced !startup @mds
         After a failover, replay uncommitted requests even from clients whose session has closed
        mds_default_dir_hash int advanced @mds =2
         Hash that assigns the names in new directories to fragments: 1 Linux dcache, 2 rjenkins
        mds_log_pause bool dev @mds
        mds_log_event_large_threshold uint advanced +squid @mds <1024 =524288
         Size in bytes from which an MDS journal event is logged and counted as large
        mds_log_skip_corrupt_events bool dev @mds
        +squid !runtime
        mds_log_skip_unbounded_events bool dev +squid !runtime @mds
        mds_log_max_events int advanced @mds =-1
         Number of events in the MDS journal above which it is trimmed; -1 for no limit
        mds_log_events_per_segment int advanced @mds =1024
         Number of events after which an MDS starts a new journal segment
        +squid uint advanced <1 =1024
        mds_log_segment_size size advanced @mds
         Size of the RADOS objects of a new MDS journal; 0 uses the default file layout
        mds_log_max_segments uint advanced @mds =128
         Number of segments in the MDS journal above which the oldest are flushed and trimmed
        +squid <8
        mds_log_warn_factor float advanced !runtime @mds <1 =2
         Multiple of mds_log_max_segments at which MDS_TRIM is raised
        """
}
