// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options of the monitor: elections, OSD failure handling, health checks and trimming.
    static let monitor = """
        mon_enable_op_tracker bool advanced @mon =true
         Track requests in the monitor, for the 'ops' and 'dump_historic_ops' commands and SLOW_OPS
        mon_op_complaint_time secs advanced @mon =30
         Age at which an unfinished monitor request counts toward SLOW_OPS
        mon_op_log_threshold int advanced @mon =5
         Most slow requests that Ceph's monitor lists individually in one report
        mon_op_history_size uint advanced @mon =20
         Number of finished monitor requests kept for 'dump_historic_ops'
        mon_op_history_duration secs advanced @mon =600
         How long a finished monitor request stays in 'dump_historic_ops'
        mon_op_history_slow_op_size uint advanced @mon =20
         Number of finished monitor requests kept for 'dump_historic_slow_ops'
        mon_op_history_slow_op_threshold secs advanced @mon =10
         Duration from which a finished monitor request is kept for 'dump_historic_slow_ops'
        mon_data str advanced !no_mon_update @mon =/var/lib/ceph/mon/$cluster-$id
         The monitor's data directory, which holds its store and keyring
        mon_backup_path str advanced +umbrella !runtime @mon =/var/backups/ceph/mon/$cluster-$id
         Directory in which a monitor keeps backups of its store
        mon_backup_min_avail int advanced +umbrella !runtime @mon <0 >100 =10
         Skip a backup unless more than this percentage of the backups' file system is free
        mon_backup_keep_last uint advanced +umbrella !runtime @mon =6
         How many of the newest backups a cleanup keeps
        mon_backup_keep_hourly uint advanced +umbrella !runtime @mon =5
         For how many of the latest hours a cleanup keeps one backup each
        mon_backup_keep_daily uint advanced +umbrella !runtime @mon =7
         For how many of the latest days a cleanup keeps one backup each
        mon_backup_interval secs advanced +umbrella !runtime @mon
         Time between automatic backups; 0 makes none
        mon_backup_cleanup_interval secs advanced +umbrella !runtime @mon
         Time between automatic cleanups of backups; 0 makes none
        mon_initial_members str advanced !no_mon_update !cluster_create @mon
         Monitors of a new cluster of which a majority must be present to form the first quorum
        mon_compact_on_start bool advanced @mon
         Compact the whole store each time the monitor starts
        mon_compact_on_bootstrap bool advanced @mon
         Compact the whole store each time the monitor starts probing for a quorum
        mon_compact_on_trim bool advanced @mon =true
         Compact the key range of old versions after trimming them, to free their disk space
        mon_osdmap_full_prune_enabled bool advanced @mon &mon_osdmap_full_prune_min \
        &mon_osdmap_full_prune_interval &mon_osdmap_full_prune_txsize =true
         When osdmaps cannot be trimmed, delete most old full maps and rebuild them from incrementals
        mon_osdmap_full_prune_min uint advanced @mon &mon_osdmap_full_prune_enabled \
        &mon_osdmap_full_prune_interval &mon_osdmap_full_prune_txsize =10000
         Number of stored osdmap epochs, beyond those always kept, at which pruning starts
        mon_osdmap_full_prune_interval uint advanced @mon &mon_osdmap_full_prune_enabled \
        &mon_osdmap_full_prune_interval &mon_osdmap_full_prune_txsize =10
         Pruning keeps one full osdmap in this many epochs
        mon_osdmap_full_prune_txsize uint advanced @mon &mon_osdmap_full_prune_enabled \
        &mon_osdmap_full_prune_interval &mon_osdmap_full_prune_txsize =100
         Most full osdmaps that pruning deletes in one transaction
        mon_osd_cache_size int advanced @mon =500
         Number of encoded osdmaps that Ceph's monitor caches
        mon_osd_cache_size_min size advanced @mon =134217728
         Memory that Ceph's monitor leaves to its osdmap caches however it tunes them
        mon_memory_target size basic !runtime @mon =2147483648
         Memory use that Ceph's monitor aims for when it sizes its osdmap and RocksDB caches
        mon_memory_autotune bool basic !runtime @mon =true
         Let Ceph's monitor resize its caches to stay near mon_memory_target
        mon_cpu_threads int advanced @mon =4
         Number of threads with which Ceph's monitor computes PG mappings
        mon_osd_mapping_pgs_per_chunk int dev @mon =4096
        mon_clean_pg_upmaps_per_chunk uint dev @mon =256
        mon_osd_max_creating_pgs int advanced -tentacle @mon =1024
         Most PGs that the monitors ask OSDs to create at one time
        mon_osd_max_initial_pgs int advanced @mon =1024
         Most PGs that a new pool starts with; the manager then splits them up to the requested pg_num
        mon_tick_interval int advanced @mon =5
         Seconds between the monitor's rounds of periodic work, such as timeouts and trimming
        mon_session_timeout int advanced @mon =300
         Seconds without a keepalive after which the monitor closes a client's session
        mon_subscribe_interval float dev @mon =86400
         Seconds for which a subscription is granted to old clients that must renew it
        mon_use_min_delay_socket bool advanced +reef @mon &osd_heartbeat_use_min_delay_socket
         Mark packets between monitors for low-delay handling by the network
        nvmeof_mon_client_disconnect_panic secs advanced +tentacle @mon =100
         An NVMe-oF gateway's monitor client aborts after this long without a gateway map
        nvmeof_mon_client_tick_period secs advanced +tentacle @mon =1
         Time between the beacons that an NVMe-oF gateway sends to the monitors
        enable_availability_tracking bool advanced +tentacle !runtime @mon
         Record uptime and downtime per pool, for 'ceph osd pool availability-status'
        nvmeof_mon_client_connect_panic secs advanced +tentacle @mon =30
         A starting NVMe-oF gateway's monitor client aborts if its first map takes longer than this
        mon_netsplit_grace_period secs advanced +squid @mon =9
         How long a network partition between monitors must last before MON_NETSPLIT is raised
        pool_availability_update_interval float advanced +tentacle !runtime @mon =1
         Least number of seconds between updates of the pools' availability scores
        mon_delta_reset_interval float advanced @mon @mon =10
         Limits the time span of one sample of the I/O and recovery rates to twice this many seconds
        +quincy @mgr
        mon_osd_laggy_halflife int advanced @mon =3600
         Seconds after which an OSD's history of being wrongly marked down counts half as much
        mon_osd_laggy_weight float advanced @mon <0 >1 =0.3
         Weight (0 to 1) of the latest boot in the moving averages of an OSD's lagginess
        mon_osd_laggy_max_interval int advanced @mon =300
         Cap, in seconds, on the downtime that one incident adds to an OSD's laggy interval; 0 for none
        mon_osd_adjust_heartbeat_grace bool advanced @mon &mon_osd_laggy_halflife &mon_osd_laggy_weight \
        &mon_osd_laggy_max_interval =true
         Wait longer before marking an OSD down if it or its reporters have been laggy
        mon_osd_adjust_down_out_interval bool advanced @mon &mon_osd_adjust_heartbeat_grace =true
         Wait longer before marking a down OSD out if it has been laggy
        mon_osd_auto_mark_in bool advanced @mon
         Mark every OSD in when it boots, even one that an operator marked out
        mon_osd_auto_mark_auto_out_in bool advanced @mon &mon_osd_down_out_interval =true
         Mark an OSD in when it boots if the monitors had marked it out for being down
        mon_osd_auto_mark_new_in bool advanced @mon =true
         Mark a newly created OSD in when it first boots
        mon_osd_destroyed_out_interval int advanced @mon =600
         Seconds after which a destroyed OSD is marked out
        mon_osd_down_out_interval int advanced @mon =600
         Seconds after which a down OSD is marked out and its data is rebuilt elsewhere; 0 for never
        mon_osd_down_out_subtree_limit str advanced !runtime @mon &mon_osd_down_out_interval =rack
         If a whole CRUSH bucket of this type or larger is down, its OSDs are not marked out
        mon_osd_min_up_ratio float advanced @mon &mon_osd_down_out_interval =0.3
         Failure reports mark no more OSDs down once less than this fraction of all OSDs is up
        mon_osd_min_in_ratio float advanced @mon &mon_osd_down_out_interval =0.75
         Down OSDs are no longer marked out once less than this fraction of all OSDs is in
        mon_osd_warn_op_age float advanced @mgr =32
         Seconds after which a blocked request raises REQUEST_SLOW; applies only to pre-Mimic OSDs
        +quincy @mgr @mon
        mon_osd_warn_num_repaired uint advanced @mon =10
         Number of repaired reads on one OSD above which OSD_TOO_MANY_REPAIRS is raised
        mon_osd_err_op_age_ratio float advanced @mgr =128
         Multiple of mon_osd_warn_op_age after which a blocked request raises REQUEST_STUCK
        mgr_osd_upgrade_check_convergence_factor float advanced +tentacle @mgr <0.1 >0.9 =0.8
         Factor by which 'osd ok-to-upgrade' shrinks its set of OSDs until it is safe to stop
        mgr_test_metadata_error bool dev +tentacle @mgr
        mon_osd_prime_pg_temp bool dev @mon =true
         Add pg_temp entries to an osdmap that moves PGs, so that they stay on their current OSDs at first
        mon_osd_prime_pg_temp_max_time float dev @mon =0.5
        mon_osd_prime_pg_temp_max_estimate float advanced @mon =0.25
         If a change seems to affect more than this fraction of PGs, pg_temp priming examines them all
        mon_stat_smooth_intervals uint advanced @mgr <1 =6
         Number of recent samples over which client I/O and recovery rates are averaged
        mon_election_timeout float advanced @mon =5
         Seconds that a candidate waits for all monitors to vote before it settles for a majority
        mon_election_default_strategy uint advanced <1 >3 =1
         Election strategy of a new cluster: 1 classic, 2 disallow, 3 connectivity
        +quincy @mon
        mon_lease float advanced @mon =5
         Seconds for which a lease from the leader lets a peon serve reads; other timeouts scale with it
        mon_lease_renew_interval_factor float advanced @mon &mon_lease <0 >0.9999999 =0.6
         Fraction of mon_lease after which the leader renews the leases
        mon_lease_ack_timeout_factor float advanced @mon &mon_lease <1.0001 >100 =2
         Multiple of mon_lease after which a missing lease or lease ack causes an election
        mon_accept_timeout_factor float advanced @mon &mon_lease =2
         Multiple of mon_lease after which an unanswered Paxos round causes an election
        mon_elector_ping_timeout float advanced @mon &mon_elector_ping_divisor =2
         Seconds without a ping reply after which the link to another monitor is scored as dead
        mon_elector_ping_divisor uint advanced @mon &mon_elector_ping_timeout =2
         Number of pings sent to each other monitor per mon_elector_ping_timeout
        mon_con_tracker_persist_interval uint advanced @mon <1 >100000 =10
         Connectivity scores are written to the store once in this many updates
        mon_con_tracker_score_halflife uint advanced @mon <60 =43200
         Seconds of history that dominate a connectivity score; higher values react more slowly
        mon_elector_ignore_propose_margin float advanced @mon =0.0005
         Score lead over the current leader that a monitor outside the quorum needs to force an election
        mon_warn_on_degraded_stretch_mode bool advanced @mon =true
         Raise a health warning while a stretch cluster runs on one site or recovers from that
        mon_warn_on_colocated_monitors bool advanced +umbrella @mon
         Warn if several monitors share an IP address
        mon_stretch_cluster_recovery_ratio float advanced @mon <0.51 >1 =0.6
         Fraction of all OSDs that must be up for a degraded stretch cluster to begin recovery
        mon_stretch_recovery_min_wait float advanced @mon <1 =15
         Seconds that a stretch cluster stays in recovery before it may be declared healthy
        mon_stretch_pool_size uint dev @mon <3 >6 =4
         Number of replicas that pools get in stretch mode
        mon_stretch_pool_min_size uint dev @mon <2 >4 =2
         min_size that pools get in stretch mode while both sites are up
        mon_stretch_max_bucket_weight_delta float dev +squid @mon =0.1
         Fraction of the lighter site's CRUSH weight by which the sites of a stretch cluster may differ
        mon_clock_drift_allowed float advanced @mon =0.05
         Seconds by which a monitor's clock may differ from the leader's before MON_CLOCK_SKEW is raised
        mon_clock_drift_warn_backoff float advanced @mon =5
         Base of the growing delay between log warnings about Paxos messages stamped in the future
        mon_timecheck_interval float advanced @mon =300
         Seconds between the leader's comparisons of the monitors' clocks while they agree
        mon_timecheck_skew_interval float advanced @mon &mon_timecheck_interval =30
         Seconds until clocks are compared again after a skew is found; grows with each round
        mon_pg_stuck_threshold int advanced @mgr =60
         Seconds for which a PG must be inactive, unclean, undersized or stale to count as stuck
        mon_pg_warn_min_per_osd uint advanced @mgr
         Average number of PGs per in OSD below which TOO_FEW_PGS is raised; 0 turns the check off
        mon_max_pg_per_osd uint advanced @mgr <1 =250
         PGs per OSD above which pool creation and growth are refused and TOO_MANY_PGS is raised
        +quincy !runtime @mgr @mon
        +umbrella =500
        mon_target_pg_per_osd uint advanced <1 =100
         Number of PG replicas per OSD that the autoscaler aims for
        +quincy @mgr
        +umbrella =200
        mon_pg_warn_max_object_skew float advanced @mgr =10
         Raise MANY_OBJECTS_PER_PG for a pool with this many times the average objects per PG
        mon_pg_warn_min_objects int advanced @mgr =10000
         Number of objects that the cluster needs before MANY_OBJECTS_PER_PG is checked
        mon_pg_warn_min_pool_objects int advanced @mgr =1000
         Number of objects that a pool needs before MANY_OBJECTS_PER_PG is checked for it
        mon_pg_check_down_all_threshold float advanced @mgr =0.5
         If more than this fraction of OSDs goes down at once, all PGs are examined for staleness
        mon_cache_target_full_warn_ratio float advanced !no_mon_update !cluster_create @mgr =0.66
         Point between a cache pool's eviction threshold (0) and its limit (1) that raises a warning
        mon_osd_full_ratio float advanced !no_mon_update !cluster_create =0.95
         Usage at which an OSD blocks writes, for a new cluster; later use 'ceph osd set-full-ratio'
        mon_osd_backfillfull_ratio float advanced !no_mon_update !cluster_create =0.9
         Usage at which an OSD refuses backfill, for a new cluster; later use 'ceph osd \
        set-backfillfull-ratio'
        mon_osd_nearfull_ratio float advanced !no_mon_update !cluster_create =0.85
         Usage that raises OSD_NEARFULL, for a new cluster; later use 'ceph osd set-nearfull-ratio'
        mon_osd_initial_require_min_compat_client str advanced !no_mon_update !cluster_create =luminous
         Oldest client release that a new cluster promises to stay compatible with
        mon_allow_pool_delete bool advanced @mon
         Permit deleting pools; while false, every such request is refused
        mon_fake_pool_delete bool advanced @mon
         Rename a pool to NAME.ID.DELETED instead of deleting it, so that its data survives
        mon_globalid_prealloc uint advanced @mon =10000
         Number of global IDs for authenticating clients that one commit reserves
        mon_osd_report_timeout int advanced @mon =900
         Seconds without a beacon after which the monitors mark an OSD down
        mon_warn_on_insecure_global_id_reclaim bool advanced @mon \
        &mon_warn_on_insecure_global_id_reclaim_allowed &auth_allow_insecure_global_id_reclaim \
        &auth_expose_insecure_global_id_reclaim =true
         Raise a health warning that names clients that reclaim their global ID without proof
        mon_warn_on_insecure_global_id_reclaim_allowed bool advanced @mon \
        &mon_warn_on_insecure_global_id_reclaim &auth_allow_insecure_global_id_reclaim \
        &auth_expose_insecure_global_id_reclaim =true
         Raise a health warning while auth_allow_insecure_global_id_reclaim is true
        mon_warn_on_msgr2_not_enabled bool advanced @mon &ms_bind_msgr2 =true
         Raise MON_MSGR2_NOT_ENABLED while a monitor has no v2 address in the monmap
        mon_warn_on_legacy_crush_tunables bool advanced @mgr &mon_crush_min_required_version =true
         Raise OLD_CRUSH_TUNABLES if the tunables predate mon_crush_min_required_version
        +quincy @mon
        mon_crush_min_required_version str advanced @mgr &mon_warn_on_legacy_crush_tunables =hammer
         Oldest CRUSH tunables profile that does not raise OLD_CRUSH_TUNABLES
        +quincy @mon
        mon_warn_on_crush_straw_calc_version_zero bool advanced @mgr =true
         Raise OLD_CRUSH_STRAW_CALC_VERSION while the CRUSH map uses the flawed straw calculation
        +quincy @mon
        mon_warn_on_osd_down_out_interval_zero bool advanced @mgr &mon_osd_down_out_interval =true
         Raise OSD_NO_DOWN_OUT_INTERVAL while a monitor is set never to mark down OSDs out
        +quincy @mon
        mon_warn_on_cache_pools_without_hit_sets bool advanced @mgr =true
         Raise CACHE_POOL_NO_HIT_SET for cache pools that do not track object accesses
        +quincy @mon
        mon_warn_on_pool_no_app bool dev @mgr =true
        mon_warn_on_pool_no_app_grace secs dev +tentacle @mgr &mon_warn_on_pool_no_app =300
        mon_warn_on_pool_pg_num_not_power_of_two bool dev @mon =true
         Raise POOL_PG_NUM_NOT_POWER_OF_TWO for pools whose PGs are therefore uneven in size
        mon_warn_on_pool_no_redundancy bool advanced @mon &osd_pool_default_size &osd_pool_default_min_size \
        =true
         Raise POOL_NO_REDUNDANCY for pools that keep a single copy of their data
        mon_allow_pool_size_one bool advanced @mon
         Permit setting a pool's size to 1, which leaves its data without redundancy
        mon_warn_on_misplaced bool advanced @mgr
         Raise OBJECT_MISPLACED while objects wait to be moved to other OSDs
        mon_warn_on_too_few_osds bool advanced @mgr =true
         Raise TOO_FEW_OSDS while the cluster has fewer OSDs than osd_pool_default_size
        mon_warn_on_slow_ping_time float advanced @mgr &mon_warn_on_slow_ping_ratio
         Milliseconds of average OSD heartbeat latency that raise a warning; 0 uses \
        mon_warn_on_slow_ping_ratio
        +quincy @mgr @osd
        mon_warn_on_slow_ping_ratio float advanced @mgr &osd_heartbeat_grace &mon_warn_on_slow_ping_time =0.05
         Average OSD heartbeat latency that raises a warning, as a fraction of osd_heartbeat_grace
        +quincy @mgr @osd
        mon_max_snap_prune_per_epoch uint advanced @mon =100
         Most purged snapshots that one osdmap epoch drops from the queue of removed snapshots
        mon_min_osdmap_epochs int advanced @mon =500
         Number of recent osdmap epochs that trimming always keeps
        mon_max_log_epochs int advanced @mon =500
         Number of committed versions of the cluster log that trimming keeps
        mon_max_mdsmap_epochs int advanced @mon =500
         Number of FSMap epochs that trimming keeps
        mon_max_mgrmap_epochs int advanced @mon =500
         Number of manager map epochs that trimming keeps
        mon_max_nvmeof_epochs int advanced +tentacle @mon =500
         Number of NVMe-oF gateway map epochs that trimming keeps
        mon_max_osd int advanced @mon =10000
         Highest value that 'ceph osd setmaxosd' accepts
        mon_probe_timeout float advanced @mon =2
         Seconds that a monitor outside the quorum waits for replies before it probes its peers again
        mon_client_bytes size advanced @mon =104857600
         Total size of client messages that a monitor holds before it stops reading more
        mon_daemon_bytes size advanced @mon =419430400
         Total size of OSD and MDS messages that a monitor holds before it stops reading more
        mon_mgr_proxy_client_bytes_ratio float dev @mon =0.3
         Fraction of mon_client_bytes available to commands being relayed to the manager
        mon_log_max_summary uint advanced @mon =50
         Number of recent entries per channel in the cluster log's summary, used to detect duplicates
        mon_log_full_interval uint advanced +quincy @mon =50
         The cluster log's summary is written to the store once in this many versions
        mon_max_log_entries_per_event int advanced @mon =4096
         Number of pending cluster log entries that triggers a proposal without the usual delay
        mon_reweight_min_pgs_per_osd uint advanced @mgr =10
         'osd reweight-by-pg' refuses to run with fewer PGs per OSD than this on average
        mon_reweight_min_bytes_per_osd size advanced @mgr =104857600
         'osd reweight-by-utilization' refuses to run with less data per OSD than this on average
        mon_reweight_max_osds int advanced @mgr =4
         Default number of OSDs that one 'osd reweight-by-*' command may adjust
        mon_reweight_max_change float advanced @mgr =0.05
         Default limit on how far one 'osd reweight-by-*' command moves an OSD's weight
        mon_health_to_clog bool advanced @mon =true
         Record health changes and a periodic health summary in the cluster log
        mon_health_to_clog_interval int advanced @mon &mon_health_to_clog =600
         Seconds after which an unchanged health summary is repeated in the cluster log
        mon_health_to_clog_tick_interval float dev @mon =60
         Seconds between checks for a changed health summary to write to the cluster log
        mon_health_detail_to_clog bool dev =true
         Include the output of 'ceph health detail' when a changed health summary is logged
        +quincy @mon
        mon_warn_on_filestore_osds bool dev +quincy @mon =true
         Raise OSD_FILESTORE while any OSD still uses FileStore
        mon_health_max_detail uint advanced @mon =50
         Most items, such as PGs, that one check lists in 'ceph health detail'
        mon_health_log_update_period int dev @mon <0 =5
         Least number of seconds between cluster log entries about updates to one health check
        mon_data_avail_crit int advanced @mon =5
         Percentage of free disk space at which MON_DISK_CRIT is raised and a monitor refuses to start
        mon_data_avail_warn int advanced @mon =30
         Percentage of free space on the monitor's disk at which MON_DISK_LOW is raised
        mon_data_size_warn size advanced @mon =16106127360
         Size of the monitor's store at which MON_DISK_BIG is raised
        mon_warn_pg_not_scrubbed_ratio float advanced &osd_scrub_max_interval <0 =0.5
         Fraction of the maximum scrub interval by which a PG may be overdue before PG_NOT_SCRUBBED
        mon_warn_pg_not_deep_scrubbed_ratio float advanced &osd_deep_scrub_interval <0 =0.75
         Fraction of the deep scrub interval by which a PG may be overdue before PG_NOT_DEEP_SCRUBBED
        mon_scrub_interval secs advanced @mon =86400
         Time between comparisons of the monitors' stores by checksum; 0 turns them off
        mon_scrub_timeout int advanced @mon =300
         Seconds that the leader waits for the peons' checksums before it abandons a store scrub
        mon_scrub_max_keys int advanced @mon =100
         Number of keys that each step of a store scrub checksums
        mon_scrub_inject_crc_mismatch float dev @mon
        mon_scrub_inject_missing_keys float dev @mon
        mon_config_key_max_entry_size size advanced @mon =65536
         Largest value that 'ceph config-key set' accepts
        mon_sync_timeout float advanced @mon =60
         Seconds without progress after which a monitor abandons copying a peer's store and probes again
        mon_sync_max_payload_size size advanced @mon =1048576
         Size limit of each chunk sent to a monitor that is copying the store
        mon_sync_max_payload_keys int advanced @mon =2000
         Most keys in each chunk sent to a monitor that is copying the store
        mon_sync_debug bool dev @mon
        mon_inject_sync_get_chunk_delay float dev @mon
        mon_osd_min_down_reporters uint advanced @mon &mon_osd_reporter_subtree_level =2
         Number of distinct failure domains from which OSDs must report a peer before it is marked down
        mon_osd_reporter_subtree_level str advanced !runtime @mon =host
         CRUSH bucket type within which all OSDs count as one reporter of a failure
        mon_osd_snap_trim_queue_warn_on int advanced @mon =32768
         Length of a PG's snapshot trim queue that raises PG_SLOW_SNAP_TRIMMING; 0 turns the check off
        mon_osd_force_trim_to int dev @mon
         Trim osdmaps up to this epoch even if OSDs may still need them; 0 for normal trimming
        mon_mds_force_trim_to int dev @mon
         Trim FSMaps up to this epoch; 0 for normal trimming
        mon_fsmap_prune_threshold secs advanced +squid !runtime @mon =300
         How long past FSMaps stay in the monitor's memory, for queries such as 'mds last-seen'
        mds_beacon_mon_down_grace secs advanced =60
         While a monitor is down or the quorum is younger than this, a silent MDS gets this long \
        before replacement
        +quincy @mon
        """
}
