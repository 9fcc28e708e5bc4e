// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options of the MDS: balancing, fragmentation, limits and fault injection.
    static let metadataBalancing = """
        mds_bal_export_pin bool advanced @mds =true
         Honor the ceph.dir.pin attribute, which ties a subtree to one MDS rank
        +tentacle !runtime
        mds_export_ephemeral_random bool advanced !runtime @mds =true
         Honor the ceph.dir.pin.random attribute, which pins a share of subdirectories to ranks by hash
        mds_export_ephemeral_random_max float advanced !runtime @mds &mds_export_ephemeral_random <0 >1 =0.01
         Highest probability that ceph.dir.pin.random may be set to
        mds_export_ephemeral_distributed bool advanced !runtime @mds =true
         Honor the ceph.dir.pin.distributed attribute, which spreads a directory's children over the ranks
        mds_export_ephemeral_distributed_factor float advanced !runtime @mds <1 >100 =2
         Least number of fragments per active rank into which a directory with a distributed pin is split
        mds_bal_sample_interval float advanced @mds =3
         Seconds between the samples of a directory's read popularity that decide whether to replicate it
        +tentacle !runtime
        mds_bal_replicate_threshold float advanced @mds =8000
         Read popularity above which a directory fragment is replicated to the other ranks
        +tentacle !runtime
        mds_bal_unreplicate_threshold float advanced @mds
         Read popularity below which a directory fragment is no longer replicated
        +tentacle !runtime
        mds_bal_split_size int advanced @mds =10000
         Number of entries above which a directory fragment is split
        +tentacle !runtime
        mds_bal_split_rd float advanced @mds =25000
         Read popularity above which a directory fragment is split
        +tentacle !runtime
        mds_bal_split_wr float advanced @mds =10000
         Write popularity above which a directory fragment is split
        +tentacle !runtime
        mds_bal_split_bits int advanced @mds <1 >24 =3
         Log2 of the number of pieces into which a directory fragment is split
        +tentacle !runtime
        mds_bal_merge_size int advanced @mds =50
         Number of entries below which a directory fragment is merged with its siblings
        +tentacle !runtime
        mds_bal_interval int advanced @mds =10
         Seconds between the rounds in which MDS ranks compare load and migrate subtrees; 0 for none
        +tentacle !runtime
        mds_bal_fragment_interval int advanced @mds =5
         Seconds between finding that a fragment should be split or merged and doing so
        +tentacle !runtime
        mds_bal_fragment_size_max int advanced @mds =100000
         Number of entries in one directory fragment at which creating more fails with ENOSPC
        mds_allow_batched_ops bool advanced +reef.8 !runtime @mds =true
         Answer concurrent identical getattr or lookup requests together, taking the locks only once
        mds_bal_fragment_fast_factor float advanced @mds =1.5
         Multiple of mds_bal_split_size at which a fragment is split without the usual delay
        +tentacle !runtime
        mds_bal_fragment_dirs bool advanced @mds =true
         Let the MDS split large or busy directories into fragments and merge them again
        +tentacle !runtime
        mds_bal_idle_threshold float advanced @mds
         Load below which an imported subtree goes back to the rank of its parent; 0 for never
        +tentacle !runtime
        mds_bal_max int dev @mds =-1
        +tentacle !runtime
        mds_bal_max_until int dev @mds =-1
        +tentacle !runtime
        mds_bal_mode int dev @mds
        +tentacle !runtime
        mds_bal_min_rebalance float dev @mds =0.1
        +tentacle !runtime
        mds_bal_overload_epochs int dev +squid @mds =2
        mds_bal_min_start float dev @mds =0.2
        +tentacle !runtime
        mds_bal_need_min float dev @mds =0.8
        +tentacle !runtime
        mds_bal_need_max float dev @mds =1.2
        +tentacle !runtime
        mds_bal_midchunk float dev @mds =0.3
        +tentacle !runtime
        mds_bal_minchunk float dev @mds =0.001
        +tentacle !runtime
        mds_bal_target_decay float advanced @mds =10
         Half-life, in seconds, with which an MDS forgets the ranks that it recently exported to
        +tentacle !runtime
        mds_oft_prefetch_dirfrags bool advanced !startup @mds
         During recovery, also load the directory fragments listed in the open file table
        mds_replay_interval float advanced @mds =1
         Seconds between a standby-replay MDS's reads of the active MDS's journal
        mds_shutdown_check int dev @mds
        mds_thrash_exports int dev @mds
        mds_thrash_fragments int dev @mds
        mds_allow_async_dirops bool advanced +reef.8 @mds =true
         Grant clients the caps to create and unlink files without waiting for the MDS
        mds_dump_cache_on_map bool dev @mds
        mds_dump_cache_after_rejoin bool dev @mds
        mds_verify_scatter bool dev @mds
        mds_debug_scatterstat bool dev @mds
        mds_debug_frag bool dev @mds
        mds_debug_auth_pins bool dev @mds
        mds_debug_subtrees bool dev @mds
        mds_abort_on_newly_corrupt_dentry bool advanced @mds =true
         Abort the MDS instead of writing a dentry that has become corrupt in memory
        mds_go_bad_corrupt_dentry bool advanced !runtime @mds =true
         Record a corrupt dentry in the damage table, which makes accesses to it fail
        mds_inject_rename_corrupt_dentry_first float dev !runtime @mds
        mds_inject_journal_corrupt_dentry_first float dev !runtime @mds
        +squid !
        mds_kill_shutdown_at uint dev +squid !runtime @mds
        mds_kill_mdstable_at int dev @mds
        mds_max_export_size size dev @mds =20971520
        mds_kill_export_at int dev @mds
        mds_kill_import_at int dev @mds
        mds_kill_dirfrag_at int dev +tentacle !runtime @mds
        mds_kill_link_at int dev @mds
        mds_kill_rename_at int dev @mds
        mds_kill_openc_at int dev @mds
        mds_kill_journal_at int dev @mds
        mds_kill_journal_expire_at int dev @mds
        mds_kill_journal_replay_at int dev @mds
        mds_journal_format uint dev @mds =1
        mds_kill_create_at int dev @mds
        mds_inject_health_dummy bool dev @mds
        mds_kill_after_journal_logs_flushed bool dev +reef @mds
        mds_kill_skip_replaying_inotable bool dev -reef @mds
        mds_inject_skip_replaying_inotable bool dev @mds
        mds_inject_traceless_reply_probability float dev @mds
        mds_wipe_sessions bool dev @mds
        mds_wipe_ino_prealloc bool dev @mds
        mds_skip_ino int dev @mds
        mds_enable_op_tracker bool advanced @mds =true
         Track requests in the MDS, for 'dump_ops_in_flight', 'dump_historic_ops' and MDS_SLOW_REQUEST
        mds_op_history_size uint advanced @mds =20
         Number of finished MDS requests kept for 'dump_historic_ops'
        mds_op_history_duration uint advanced @mds =600
         Seconds that a finished MDS request stays in 'dump_historic_ops'
        mds_op_history_slow_op_size uint advanced +quincy @mds =20
         Number of finished MDS requests kept in the history of slow requests
        mds_op_history_slow_op_threshold uint advanced +quincy @mds =10
         Duration, in seconds, from which a finished MDS request enters the history of slow requests
        mds_op_complaint_time float advanced @mds =30
         Seconds after which an unfinished MDS request counts toward MDS_SLOW_REQUEST
        mds_op_log_threshold int dev @mds =5
        mds_snap_min_uid uint advanced @mds
         Lowest user ID that may create, rename or delete CephFS snapshots
        mds_snap_max_uid uint advanced @mds =4294967294
         Highest user ID that may create, rename or delete CephFS snapshots
        mds_snap_rstat bool advanced @mds
         Maintain recursive statistics for snapshots of directories too
        mds_verify_backtrace uint dev @mds =1
        mds_max_completed_flushes uint dev @mds =100000
        mds_max_completed_requests uint dev @mds =100000
        mds_action_on_write_error uint advanced @mds =1
         Reaction to a failed metadata write: 0 ignore it, 1 make the file system read-only, 2 restart the MDS
        mds_mon_shutdown_timeout float advanced @mds =5
         Seconds that a stopping MDS waits for the monitors to acknowledge its last beacon
        mds_max_purge_files uint advanced @mds =64
         Number of deleted files whose objects an MDS removes at the same time
        mds_max_purge_ops uint advanced @mds =8192
         Upper limit on the RADOS operations in flight for purging deleted files
        mds_max_purge_ops_per_pg float advanced @mds =0.5
         RADOS operations in flight for purging deleted files, per PG of the data pools
        mds_purge_queue_busy_flush_period float dev @mds =1
        mds_root_ino_uid int advanced @mds
         User ID that owns the root directory of a new file system
        mds_root_ino_gid int advanced @mds
         Group ID that owns the root directory of a new file system
        mds_max_scrub_ops_in_progress int advanced @mds =5
         Number of inodes and directory fragments that an MDS scrubs at the same time
        mds_forward_all_requests_to_auth bool advanced !runtime @mds
         Pass every request to the authoritative rank instead of answering from replicated metadata
        mds_damage_table_max_entries int advanced @mds =10000
         Number of recorded metadata faults above which the whole rank is marked damaged
        mds_client_writeable_range_max_inc_objs uint advanced @mds =1024
         Most objects by which the size that a client may write a file up to grows in one step
        mds_min_caps_per_client uint advanced @mds =100
         Number of caps that recalls always leave to a client
        mds_min_caps_working_set uint advanced !runtime @mds =10000
         A client that holds no more caps than this never raises MDS_CLIENT_RECALL
        mds_max_caps_per_client uint advanced @mds =1048576
         Number of caps above which an MDS recalls them from a client even without cache pressure
        mds_hack_allow_loading_invalid_metadata bool advanced @mds
         Load metadata that fails sanity checks, as a last resort in disaster recovery; may crash the MDS
        mds_defer_session_stale bool dev @mds =true
        mds_inject_migrator_session_race bool dev @mds
        mds_request_load_average_decay_rate float advanced @mds =60
         Half-life, in seconds, of the request load average shown for each client session
        mds_cap_revoke_eviction_timeout float advanced @mds
         Seconds after which a client that does not give back revoked caps is evicted; 0 for never
        mds_dump_cache_threshold_formatter size dev @mds =1073741824
        mds_dump_cache_threshold_file size dev @mds
        mds_task_status_update_interval float dev @mds =2
        mds_max_snaps_per_dir uint advanced !runtime @mds <0 >4096 =100
         Number of snapshots that one directory may have
        mds_use_global_snaprealm_seq_for_subvol bool advanced +umbrella !runtime @mds =true
         Use the global snapshot sequence to decide when a subvolume's inodes are copied on write
        mds_asio_thread_count uint advanced @mds #mds <1 =2
         Meant as the number of MDS threads for asynchronous completions; Ceph 18 and later do not read it
        mds_ping_grace secs advanced !runtime @mds =15
         Time without a reply to rank 0's pings after which a rank's metrics are treated as lagging
        mds_ping_interval secs advanced !runtime @mds =5
         Time between the pings that rank 0 sends to the other ranks to collect metrics
        mds_sleep_rank_change float dev !runtime @mds
        mds_connect_bootstrapping bool dev !runtime @mds
        mds_symlink_recovery bool advanced +quincy !runtime @mds =true
         Store each symlink's target in the data pool too, so that cephfs-data-scan can restore it
        mds_extraordinary_events_dump_interval secs advanced +reef !runtime @mds <0 >60
         Time between checks for events, such as missed beacons, that dump the in-memory log; 0 for never
        mds_metrics_update_interval secs advanced !runtime @mds =2
         Time between the client metrics updates that each rank sends to rank 0
        mds_dir_max_entries uint advanced !runtime @mds
         Number of entries in one directory at which creating more fails with ENOSPC; 0 for no limit
        defer_client_eviction_on_laggy_osds bool advanced !runtime @mds =true
         Do not evict unresponsive CephFS clients while an OSD is laggy, since it may be the cause
        +quincy =false
        mds_scrub_stats_review_period uint advanced +tentacle @mds <1 >60 =1
         Number of days for which an MDS keeps the statistics of past scrubs
        mds_session_metadata_threshold size advanced !runtime @mds =16777216
         Encoded size of a client's session above which the client is evicted, to keep the session \
        map writable
        mds_log_trim_threshold size advanced +squid !runtime @mds &mds_log_max_events \
        &mds_log_max_segments <1 =128
         Number of recently trimmed journal segments at which an MDS pauses trimming
        mds_log_trim_decay_rate float advanced +squid !runtime @mds &mds_log_max_events \
        &mds_log_max_segments <0.01 =1
         Half-life, in seconds, of the counter limited by mds_log_trim_threshold; higher trims more slowly
        mds_log_trim_upkeep_interval millisecs advanced +squid @mds =1000
         Time between an MDS's attempts to trim its journal
        +squid -tentacle !runtime
        mds_delay_journal_replay_for_testing millisecs dev +tentacle !runtime @mds
        mds_server_dispatch_killpoint_random float dev +tentacle !runtime @mds
        mds_server_dispatch_client_request_delay millisecs dev +tentacle !runtime @mds
        mds_log_minor_segments_per_major_segment uint advanced +squid @mds <4 =16
         Number of journal segments after which an MDS writes one with a subtree map, where replay can start
        +squid -tentacle <8
        mds_file_blockdiff_max_concurrent_object_scans uint advanced +squid @mds <1 =16
         Number of objects examined in parallel to find the blocks of a file that differ between snapshots
        subv_metrics_window_interval secs dev +umbrella @mds <30 =30
         Period over which an MDS aggregates the metrics of a subvolume
        """
}
