// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options of the OSD: heartbeats, recovery, scrubbing and object classes.
    static let osdServices = """
        osd_heartbeat_stale int advanced =600
         Seconds beyond the grace after which a failure report is forgotten; older ping times show as stale
        osd_heartbeat_min_peers int advanced =10
         Number of peers that an OSD exchanges heartbeats with even if it shares PGs with fewer
        +quincy @osd
        osd_heartbeat_use_min_delay_socket bool advanced
         Mark OSD heartbeat packets for low-delay handling by the network
        osd_heartbeat_min_size size advanced =2000
         Size to which heartbeats are padded, so that they expose MTU mismatches
        osd_min_split_replica_read_size uint dev +umbrella
        osd_pg_max_concurrent_snap_trims uint advanced <1 =2
         Number of clones that one PG trims in parallel after a snapshot is deleted
        osd_max_trimming_pgs uint advanced =2
         Number of PGs for which one primary OSD trims snapshots at the same time
        osd_heartbeat_min_healthy_ratio float advanced =0.33
         Fraction of its heartbeat peers that an OSD must reach before it rejoins after being marked down
        osd_mon_heartbeat_interval int advanced =30
         Seconds after which an OSD without heartbeat peers asks the monitors for a newer osdmap
        osd_mon_heartbeat_stat_stale int advanced =3600
         Seconds without an update after which the ping times for a peer are no longer reported
        osd_mon_report_interval int advanced =5
         Seconds between an OSD's reports of failed peers and its own fullness to the monitors
        osd_mon_report_max_in_flight int advanced =2
         Legacy limit on unacknowledged statistics reports; Ceph 18 and later do not read it
        osd_beacon_report_interval int advanced =300
         Seconds between the beacons by which an OSD shows the monitors that it is alive
        osd_pg_stat_report_interval_max_seconds int advanced +squid =5
         Seconds after which a PG republishes its statistics even if they are unchanged
        osd_pg_stat_report_interval_max_epochs int advanced +squid =500
         Number of osdmap epochs after which a PG republishes its statistics even if they are unchanged
        osd_pg_stat_report_interval_max int advanced -squid =500
         Number of seconds, or of osdmap epochs, after which a PG republishes unchanged statistics
        osd_max_snap_prune_intervals_per_epoch uint dev =512
        osd_default_data_pool_replay_window int advanced =45
         Legacy: seconds for clients to replay requests after peering; Ceph 18 and later do not read it
        osd_auto_mark_unfound_lost bool advanced
         Meant to give up on unfound objects automatically; Ceph only logs that this is not implemented
        osd_recovery_delay_start float advanced
         Seconds that an OSD postpones recovery after it starts, or after this option is changed
        +quincy @osd
        osd_recovery_max_active uint advanced !runtime &osd_recovery_max_active_hdd \
        &osd_recovery_max_active_ssd
         Number of recovery operations that an OSD runs at once; 0 uses the _hdd or _ssd value
        +quincy @osd
        +reef &osd_recovery_max_active_hdd &osd_recovery_max_active_ssd \
        &osd_mclock_override_recovery_settings
        osd_recovery_max_active_hdd uint advanced !runtime &osd_recovery_max_active \
        &osd_recovery_max_active_ssd =3
         Number of recovery operations that an HDD OSD runs at once
        +quincy @osd
        +reef &osd_recovery_max_active &osd_recovery_max_active_ssd &osd_mclock_override_recovery_settings
        osd_recovery_max_active_ssd uint advanced !runtime &osd_recovery_max_active \
        &osd_recovery_max_active_hdd =10
         Number of recovery operations that an SSD OSD runs at once
        +quincy @osd
        +reef &osd_recovery_max_active &osd_recovery_max_active_hdd &osd_mclock_override_recovery_settings
        osd_recovery_max_single_start uint advanced =1
         Most recovery operations that a PG starts each time it is scheduled
        +quincy @osd
        osd_recovery_max_chunk size advanced =8388608
         Most object data that recovery transfers in one step; larger objects take several
        +quincy @osd
        osd_recovery_max_omap_entries_per_chunk uint advanced =8096
         Most omap entries that recovery transfers in one step
        +quincy @osd
        osd_copyfrom_max_chunk size advanced =8388608
         Most data fetched in one step when an OSD copies an object, as for copy-from or a promotion
        +quincy @osd
        osd_push_per_object_cost size advanced =1000
         Cost added for each object, on top of its size, when recovery pushes are batched and queued
        +quincy @osd
        osd_max_push_cost size advanced =8388608
         Total cost at which a batch of recovery pushes is closed and sent
        +quincy @osd
        osd_max_push_objects uint advanced =10
         Most objects in one batch of recovery pushes
        +quincy @osd
        osd_max_scrubs int advanced =1
         Number of scrubs that one OSD takes part in at the same time
        +quincy @osd =3
        osd_scrub_during_recovery bool advanced
         Let an OSD start scheduled scrubs while it is recovering PGs
        +quincy @osd
        osd_debug_trim_objects bool advanced +squid @osd
         Debugging switch for the trimming of snapshot clones; Ceph 20.2's OSD does not read it
        osd_repair_during_recovery bool advanced -tentacle
         Let an OSD start requested repairs while it is recovering PGs
        +quincy @osd
        osd_scrub_begin_hour int advanced &osd_scrub_end_hour <0 >23
         Local hour at which the daily window for scheduled scrubs opens; equal to the end hour means all day
        +quincy @osd
        osd_scrub_end_hour int advanced &osd_scrub_begin_hour <0 >23
         Local hour at which the daily window for scheduled scrubs closes; that hour is excluded
        +quincy @osd
        osd_scrub_begin_week_day int advanced &osd_scrub_end_week_day <0 >6
         First weekday (0 is Sunday) for scheduled scrubs; equal to the end day means all week
        +quincy @osd
        osd_scrub_end_week_day int advanced &osd_scrub_begin_week_day <0 >6
         Weekday (0 is Sunday) on which the window for scheduled scrubs closes; that day is excluded
        +quincy @osd
        osd_scrub_load_threshold float advanced =0.5
         Load average per CPU above which an OSD postpones scheduled scrubs
        +quincy @osd
        +tentacle =10
        osd_scrub_queued_snaptrims_limit uint advanced +umbrella @osd =500
         Postpone regular scrubs while an OSD has more snapshots than this to trim
        osd_scrub_min_interval float advanced &osd_scrub_max_interval =86400
         Seconds after its last scrub at which a PG becomes due for another
        +quincy @osd
        osd_scrub_max_interval float advanced &osd_scrub_min_interval =604800
         Seconds after its last scrub at which a PG is overdue; the base for PG_NOT_SCRUBBED
        +quincy @osd
        osd_scrub_interval_randomize_ratio float advanced &osd_scrub_min_interval =0.5
         Largest random delay added to a scrub, as a fraction of osd_scrub_min_interval
        +quincy @osd
        osd_scrub_backoff_ratio float dev =0.66
        +quincy @osd
        osd_scrub_chunk_min int advanced &osd_scrub_chunk_max =5
         Lower bound on the objects that a scrub checks in one step; since Reef, for deep scrubs only
        +quincy @osd
        osd_scrub_chunk_max int advanced &osd_scrub_chunk_min =25
         Upper bound on the objects that a scrub locks and checks in one step; since Reef, for deep \
        scrubs only
        +quincy @osd
        +reef =15
        osd_shallow_scrub_chunk_min int advanced +reef @osd &osd_shallow_scrub_chunk_max \
        &osd_scrub_chunk_min =50
         Lower bound on the objects that a shallow scrub checks in one step
        osd_shallow_scrub_chunk_max int advanced +reef @osd &osd_shallow_scrub_chunk_min \
        &osd_scrub_chunk_max =100
         Upper bound on the objects that a shallow scrub locks and checks in one step
        osd_scrub_sleep float advanced !runtime
         Seconds of pause between the steps of a scrub; not for mClock
        +quincy @osd
        osd_scrub_extended_sleep float advanced &osd_scrub_begin_hour &osd_scrub_end_hour \
        &osd_scrub_begin_week_day &osd_scrub_end_week_day
         Seconds of pause between the steps of a scrub that has run past the permitted hours
        +quincy @osd
        osd_scrub_auto_repair bool advanced
         Repair the inconsistencies that a scrub finds without waiting for 'ceph pg repair'
        +quincy @osd
        osd_scrub_auto_repair_num_errors uint advanced &osd_scrub_auto_repair =5
         A scrub that finds more damaged objects than this leaves the repair to the operator
        +quincy @osd
        osd_scrub_max_preemptions uint advanced <0 >30 =5
         Number of times client writes may interrupt one step of a scrub before they have to wait
        +quincy @osd
        osd_deep_scrub_interval float advanced =604800
         Seconds between deep scrubs of a PG, which read all data and compare checksums
        +quincy @osd
        osd_deep_scrub_interval_cv float advanced +reef.8 @osd <0 >0.4 =0.2
         Random spread of deep scrub times: their standard deviation as a fraction of the interval
        osd_deep_scrub_randomize_ratio float advanced =0.15
         Probability that a scheduled scrub is made deep before that is due; Ceph 20.2 does not read it
        +quincy @osd
        osd_deep_scrub_stride size advanced =524288
         Size of each read of object data in a deep scrub
        +quincy @osd
        +umbrella =4194304
        osd_deep_scrub_keys int advanced =1024
         Number of omap entries in each read of a deep scrub
        +quincy @osd
        osd_deep_scrub_update_digest_min_age int advanced =7200
         Seconds for which an object must be unmodified before a deep scrub records its checksum
        +quincy @osd
        osd_deep_scrub_large_omap_object_key_threshold uint advanced @osd \
        &osd_deep_scrub_large_omap_object_value_sum_threshold =200000
         Number of omap keys in one object above which a deep scrub raises LARGE_OMAP_OBJECTS
        +quincy @osd @mds
        osd_deep_scrub_large_omap_object_value_sum_threshold size advanced @osd \
        &osd_deep_scrub_large_omap_object_key_threshold =1073741824
         Total omap size of one object above which a deep scrub raises LARGE_OMAP_OBJECTS
        osd_blocked_scrub_grace_period int advanced +reef @osd =120
         Seconds that a scrub may wait for a locked object before it is reported as blocked; 0 for never
        osd_stats_update_period_scrubbing int advanced +reef @osd =15
         Seconds between refreshes of a PG's published statistics while it is scrubbing
        osd_stats_update_period_not_scrubbing int advanced +reef @osd =120
         Seconds between refreshes of a PG's published statistics and scrub schedule between scrubs
        osd_scrub_retry_delay int advanced +tentacle @osd &osd_scrub_retry_pg_state \
        &osd_scrub_retry_after_noscrub &osd_scrub_retry_new_interval &osd_scrub_retry_trimming <1 =30
         Seconds before a PG retries a failed scrub attempt when no more specific delay applies
        osd_scrub_retry_after_noscrub int advanced +tentacle @osd &osd_scrub_retry_delay <1 =60
         Seconds before a PG retries a scrub that the noscrub or nodeep-scrub flag prevented
        osd_scrub_retry_pg_state int advanced +tentacle @osd &osd_scrub_retry_delay <1 =60
         Seconds before a PG retries a scrub that could not start because it was not active and clean
        osd_scrub_retry_trimming int advanced +tentacle @osd &osd_scrub_retry_delay <1 =10
         Seconds before a PG retries a scrub that could not start because it was trimming snapshots
        osd_scrub_retry_new_interval int advanced +tentacle @osd &osd_scrub_retry_delay <1 =10
         Seconds before a PG retries a scrub that was aborted because the PG peered again
        osd_scrub_disable_reservation_queuing bool advanced +squid @osd
         Make a busy replica refuse a scrub reservation at once instead of queuing it
        osd_scrub_slow_reservation_response millisecs advanced +reef -squid @osd \
        &osd_scrub_reservation_timeout <500 =2200
         Wait for a replica's reply to a scrub reservation after which a warning is logged
        +reef.8 =22000
        osd_scrub_reservation_timeout millisecs advanced +reef -squid @osd \
        &osd_scrub_slow_reservation_response <2000 =5000
         Wait for the replicas' scrub reservations after which the primary gives up the attempt
        +reef.8 =50000
        osd_class_dir str advanced =/usr/lib/x86_64-linux-gnu/rados-classes
         Directory that holds the shared libraries of RADOS object classes
        +quincy @osd
        +reef =lib/x86_64-linux-gnu/rados-classes
        osd_open_classes_on_start bool advanced =true
         Load all permitted object classes when the OSD starts instead of on first use
        +quincy @osd
        osd_class_load_list str advanced =cephfs hello journal lock log numops otp rbd refcount rgw rgw_gc \
        timeindex user version cas cmpomap queue 2pc_queue fifo
         Object classes that an OSD may load, or * for all
        +quincy @osd
        +tentacle =cephfs hello journal lock log numops otp rbd refcount rgw rgw_gc timeindex user version \
        cas cmpomap queue 2pc_queue fifo sem_set
        osd_class_default_list str advanced =cephfs hello journal lock log numops otp rbd refcount rgw \
        rgw_gc timeindex user version cas cmpomap queue 2pc_queue fifo
         Object classes that clients may call without caps that name the class, or * for all
        +quincy @osd
        +tentacle =cephfs hello journal lock log numops otp rbd refcount rgw rgw_gc timeindex user version \
        cas cmpomap queue 2pc_queue fifo sem_set
        osd_check_for_log_corruption bool advanced
         Run the hook for checking an active PG's log on each new osdmap; a debugging aid
        osd_use_stale_snap bool advanced
         Let FileStore on btrfs start from an older snapshot even though that loses newer data
        osd_rollback_to_cluster_snap str advanced
         Cluster snapshot to which FileStore on btrfs reverts when it mounts
        osd_default_notify_timeout uint advanced =30
         Seconds that a notify waits for watchers to acknowledge if the client gives no timeout
        osd_kill_backfill_at int dev
        osd_pg_epoch_persisted_max_stale uint advanced =40
         Number of osdmap epochs after which an idle PG writes its current epoch to disk
        osd_target_pg_log_entries_per_osd uint dev &osd_max_pg_log_entries &osd_min_pg_log_entries =300000
        osd_min_pg_log_entries uint dev @osd &osd_max_pg_log_entries &osd_pg_log_dups_tracked \
        &osd_target_pg_log_entries_per_osd =250
        osd_max_pg_log_entries uint dev @osd &osd_min_pg_log_entries &osd_pg_log_dups_tracked \
        &osd_target_pg_log_entries_per_osd =10000
        osd_pg_log_dups_tracked uint dev @osd &osd_min_pg_log_entries &osd_max_pg_log_entries =3000
        osd_object_clean_region_max_num_intervals int dev @osd =10
        osd_force_recovery_pg_log_entries_factor float dev =1.3
        osd_pg_log_trim_min uint dev &osd_max_pg_log_entries &osd_min_pg_log_entries =100
        osd_force_auth_primary_missing_objects uint advanced =100
         Estimated missing objects above which an up-to-date OSD acts as primary in place of the regular one
        osd_async_recovery_min_cost uint advanced !runtime =100
         Log entries and missing objects by which a replica must lag to recover without blocking writes
        osd_max_pg_per_osd_hard_ratio float advanced &mon_max_pg_per_osd <1 =3
         Multiple of mon_max_pg_per_osd at which an OSD refuses new PGs, which then stay activating
        osd_pg_log_trim_max uint advanced @osd &osd_min_pg_log_entries &osd_max_pg_log_entries =10000
         Most PG log entries removed in one trim
        osd_op_complaint_time float advanced =30
         Seconds after which an unfinished OSD request counts toward SLOW_OPS
        osd_command_max_records int advanced =256
         Most objects that one 'ceph pg PGID list_unfound' returns
        osd_max_pg_blocked_by uint advanced =16
         Most OSDs listed as blocked_by in a PG's statistics
        osd_op_log_threshold int advanced =5
         Most slow requests that an OSD lists individually in one report
        osd_backoff_on_unfound bool advanced =true
         Tell clients to hold requests for unfound objects instead of queuing them on the OSD
        osd_backoff_on_degraded bool advanced
         Tell clients to hold requests for degraded objects instead of queuing them on the OSD
        osd_backoff_on_peering bool advanced
         Tell clients to hold requests for peering PGs instead of queuing them on the OSD
        """
}
