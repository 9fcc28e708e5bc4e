// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options of the manager, and of smaller components such as NVMe-oF, Crimson and SeaStore.
    static let manager = """
        mgr_data str advanced !no_mon_update @mgr =/var/lib/ceph/mgr/$cluster-$id
         The manager's data directory, which holds its keyring
        mgr_pool bool dev +quincy !startup @mgr =true
        mgr_tick_period secs advanced @mgr =2
         Time between a manager's beacons to the monitors, which also paces its periodic work
        +quincy @mgr @mon
        mgr_stats_period int basic @mgr =5
         Seconds between the performance reports that each daemon sends to the manager
        +quincy @mgr @common
        mgr_stats_period_autotune bool basic +squid @mgr &mgr_stats_period =true
         Let the manager lengthen mgr_stats_period while it cannot keep up with the reports
        mgr_stats_period_autotune_queue_threshold int advanced +squid @mgr &mgr_stats_period =100
         Number of messages queued in the manager above which it lengthens mgr_stats_period
        mgr_dispatch_throttle_bytes size advanced +umbrella @mgr &ms_dispatch_throttle_bytes =1073741824
         Most bytes of received messages that a manager queues
        mgr_client_bytes size dev @mgr =134217728
        +squid -tentacle &mgr_client_messages
        +umbrella &mgr_client_messages &mgr_dispatch_throttle_bytes
        mgr_client_messages uint dev @mgr =512
        +squid -tentacle &mgr_client_bytes
        +umbrella &mgr_client_bytes
        mgr_osd_bytes size dev @mgr =536870912
        +squid -tentacle &mgr_osd_messages
        +umbrella &mgr_osd_messages &mgr_dispatch_throttle_bytes
        mgr_osd_messages uint dev @mgr =8192
        +squid -tentacle &mgr_osd_bytes &mgr_stats_period_autotune_queue_threshold
        +umbrella &mgr_osd_bytes &mgr_stats_period_autotune_queue_threshold
        mgr_mds_bytes size dev @mgr =134217728
        +squid -tentacle &mgr_mds_messages
        +umbrella &mgr_mds_messages &mgr_dispatch_throttle_bytes
        mgr_mds_messages uint dev @mgr =128
        +squid -tentacle &mgr_mds_bytes &mgr_stats_period_autotune_queue_threshold
        +umbrella &mgr_mds_bytes &mgr_stats_period_autotune_queue_threshold
        mgr_mon_bytes size dev @mgr =134217728
        +squid -tentacle &mgr_mon_messages
        +umbrella &mgr_mon_messages &mgr_dispatch_throttle_bytes
        mgr_mon_messages uint dev @mgr =128
        +squid -tentacle &mgr_mon_bytes &mgr_stats_period_autotune_queue_threshold
        +umbrella &mgr_mon_bytes &mgr_stats_period_autotune_queue_threshold
        mgr_connect_retry_interval float dev @common =1
         Least number of seconds between attempts to connect to the active manager
        mgr_service_beacon_grace float advanced @mgr =60
         Seconds of silence after which a daemon such as RGW is dropped from the service map
        mgr_client_service_daemon_unregister_timeout float dev =1
        mgr_enable_op_tracker bool advanced +squid =true
         Track requests in the manager, for 'dump_ops_in_flight' and 'dump_historic_ops'
        mgr_map_cache_enabled bool dev +umbrella !runtime @mgr =true
         Cache the cluster maps that manager modules ask for
        mgr_num_op_tracker_shard uint advanced +squid =32
         Number of independently locked lists in which the manager tracks requests in flight
        mgr_op_complaint_time float advanced +squid =30
         Seconds after which an unfinished manager request counts as slow
        mgr_op_log_threshold int advanced +squid =5
         Most slow requests that the manager lists individually in one report
        mgr_op_history_size uint advanced +squid =20
         Number of finished manager requests kept for 'dump_historic_ops'
        mgr_op_history_duration uint advanced +squid =600
         Seconds that a finished manager request stays in 'dump_historic_ops'
        mgr_op_history_slow_op_size uint advanced +squid =20
         Number of finished manager requests kept for 'dump_historic_slow_ops'
        mgr_op_history_slow_op_threshold float advanced +squid =10
         Duration, in seconds, from which a finished manager request is kept for 'dump_historic_slow_ops'
        mgr_debug_aggressive_pg_num_changes bool dev @mgr
        mon_mgr_digest_period int dev @mon =5
         Seconds between the health and monitor status digests that a monitor sends to the manager
        mon_down_mkfs_grace secs advanced @mon =60
         Time after the cluster's creation during which missing monitors do not raise MON_DOWN
        +squid !runtime
        mon_down_added_grace secs advanced +squid !runtime @mon =180
         Time after a monitor is added to the monmap during which its absence does not raise MON_DOWN
        mon_down_uptime_grace secs advanced +reef !runtime @mon =60
         Time after the leader's own start during which missing monitors do not raise MON_DOWN
        mon_mgr_beacon_grace secs advanced @mon =30
         Time without a beacon after which a manager is dropped and, if active, replaced by a standby
        mon_nvmeofgw_beacon_grace secs advanced +tentacle @mon =7
         Time without a beacon after which an NVMe-oF gateway is unavailable and its groups fail over
        mon_nvmeofgw_skip_failovers_interval secs advanced +tentacle @mon =16
         How long failovers in an NVMe-oF group are held back when its gateways seem to be redeployed
        mon_nvmeofgw_set_group_id_retry uint advanced +tentacle @mon =1000
         Microseconds between a monitor client's attempts to give its NVMe-oF gateway its ANA group ID
        mon_nvmeofgw_beacons_till_ack uint advanced +tentacle @mon =15
         The monitor acknowledges one in this many routine beacons of an NVMe-oF gateway
        mon_nvmeofgw_delete_grace secs advanced +tentacle @mon =900
         Time that an NVMe-oF gateway may stay in the deleting state before a health warning is raised
        mon_nvmeofgw_failback_delay secs advanced +tentacle @mon
         Wait before an NVMe-oF gateway that is available again gets its ANA group back
        mon_nvmeofgw_wrong_map_ignore_sec uint advanced +tentacle @mon =15
         Seconds after its start during which an NVMe-oF gateway ignores maps with an outdated state for it
        mon_mgr_inactive_grace int advanced @mon =60
         Seconds without an active manager after which MGR_DOWN turns from a warning into an error
        mon_mgr_mkfs_grace int advanced @mon =120
         Seconds that a new cluster has to start its first manager before MGR_DOWN is raised
        throttler_perf_counter bool advanced =true
         Give each internal throttle its own set of performance counters
        event_tracing bool advanced
         Load the LTTng tracepoints that time functions and object events
        bluestore_tracing bool advanced
         Load the LTTng tracepoints for BlueStore
        bluestore_throttle_trace_rate float advanced
         Number of BlueStore transactions per second sampled for tracing
        debug_deliberately_leak_memory bool dev
        debug_asserts_on_shutdown bool dev
        debug_asok_assert_abort bool dev
        target_max_misplaced_ratio float basic =0.05
         Fraction of misplaced objects up to which the balancer and pgp_num changes may move more data
        device_failure_prediction_mode str basic !runtime |none |local |cloud =none
         Source of disk life expectancy: none, the diskprediction_local module, or a cloud service
        gss_ktab_client_file str advanced @mon @osd =/var/lib/ceph/$name/gss_client_$name.ktab
         Kerberos keytab with which this entity authenticates through GSSAPI
        gss_target_name str advanced @mon @osd =ceph
         Kerberos service name that clients authenticate to through GSSAPI
        debug_disable_randomized_ping bool dev
        debug_heartbeat_testing_span int dev
        librados_thread_count uint advanced #client <1 =2
         Number of threads that run asynchronous completions in each librados client
        osd_asio_thread_count uint advanced #osd <1 =2
         Number of threads that run an OSD's asynchronous completions, such as monitor replies
        cephsqlite_lock_renewal_interval millisecs advanced #client &cephsqlite_lock_renewal_timeout <100 \
        =2000
         Time between renewals of the RADOS lock that libcephsqlite holds on a database
        cephsqlite_lock_renewal_timeout millisecs advanced #client &cephsqlite_lock_renewal_interval <100 \
        =30000
         Time after which libcephsqlite's lock on a database expires unless it is renewed
        cephsqlite_blocklist_dead_locker bool advanced #client =true
         Blocklist the previous holder of an expired database lock, so that it cannot corrupt the database
        cephsqlite_inject_stat_error_probability float dev +tentacle.5 -umbrella #client
        crimson_osd_obc_lru_size uint advanced =10
         Number of object contexts that a Crimson OSD keeps in each of its caches
        +quincy @osd
        +squid =512
        crimson_osd_scheduler_concurrency uint advanced
         Number of operations that a Crimson OSD's scheduler admits at once; 0 for no limit
        +quincy @osd
        crimson_alien_op_num_threads uint advanced +quincy -umbrella !startup @osd =6
         Number of ordinary threads on which a Crimson OSD runs BlueStore
        crimson_seastar_cpu_cores str advanced +squid -umbrella !startup @osd
         CPU cores, in cpuset notation, to which a Crimson OSD pins its reactors, one on each
        crimson_seastar_smp uint advanced +reef -squid !startup @osd =1
         Number of Seastar reactors, and thus cores, that a Crimson OSD uses
        crimson_alien_thread_cpu_cores str advanced +quincy -umbrella @osd
         CPU cores, in cpuset notation, on which a Crimson OSD runs its BlueStore threads
        +squid !startup
        crimson_seastar_num_threads uint advanced +squid -umbrella !startup @osd <0 >32
         Number of unpinned reactors that a Crimson OSD runs if crimson_seastar_cpu_cores is empty
        crimson_reactor_task_quota_ms float advanced +tentacle !startup @osd =0.5
         Milliseconds for which a Seastar reactor runs tasks before it polls for I/O
        crimson_reactor_idle_poll_time_us uint advanced +tentacle !startup @osd =200
         Microseconds for which an idle Seastar reactor keeps polling before it sleeps
        crimson_reactor_io_latency_goal_ms float advanced +tentacle !startup @osd
         Disk latency in milliseconds that Seastar's I/O scheduler aims for; 0 uses Seastar's default
        crimson_osd_stat_interval int advanced +squid @osd
         Seconds between the load statistics that a Crimson OSD logs; 0 logs none
        crimson_poll_mode bool advanced +umbrella !startup @osd
         Keep the reactors busy polling, which occupies their CPUs fully
        crimson_osd_max_send_buffers uint advanced +umbrella @osd <1 >65535 =1024
         Most buffers that a crimson OSD passes to one socket write
        crimson_allow_pg_split bool advanced +umbrella @osd @mon =true
         Permit a higher pg_num for a crimson pool
        crimson_bluestore_num_threads uint advanced +umbrella !startup @osd =6
         Size of the thread pool in which a crimson OSD runs BlueStore
        crimson_bluestore_cpu_set str advanced +umbrella !startup @osd
         CPUs for the BlueStore threads of a crimson OSD, as a cpuset(7) list
        seastore_segment_size size advanced +quincy @osd =67108864
         Size of the segments that SeaStore writes sequentially and reclaims as a unit
        seastore_device_size size dev +quincy @osd =107374182400
        +reef =53687091200
        seastore_block_create bool dev +quincy @osd &seastore_device_size =true
        seastore_init_rewrite_segments_num_per_device uint dev +quincy -reef @osd =6
        seastore_journal_batch_capacity uint dev +quincy @osd =16
        seastore_journal_batch_flush_size size dev +quincy @osd =16777216
        seastore_journal_iodepth_limit uint dev +quincy @osd =5
        seastore_journal_batch_preferred_fullness float dev +quincy @osd =0.95
        seastore_default_max_object_size uint dev +quincy @osd =16777216
        seastore_default_object_metadata_reservation uint dev +quincy -umbrella @osd =16777216
        seastore_full_integrity_check bool dev +squid @osd
        seastore_max_data_allocation_size size advanced +squid @osd
         Largest extent that SeaStore allocates for object data; 0 for no limit
        +squid -tentacle =32768
        seastore_cachepin_size_pershard size advanced +umbrella @osd =2147483648
         Size of each reactor's extent cache in SeaStore
        seastore_cachepin_type str dev +umbrella @osd |LRU |2Q =LRU
         Eviction policy of SeaStore's extent cache
        seastore_cachepin_2q_in_ratio float advanced +umbrella @osd =0.5
         Share of the 2Q cache that holds extents which were used only once
        seastore_cachepin_2q_out_ratio float advanced +umbrella @osd =0.5
         Size of the 2Q cache's list of evicted extents, relative to the cache
        seastore_cache_lru_size size advanced +quincy -umbrella @osd =67108864
         Memory for SeaStore's cache of clean extents in each reactor
        +tentacle =2147483648
        seastore_obj_data_write_amplification float advanced +reef -umbrella @osd =1.25
         Write amplification above which SeaStore splits an extent instead of rewriting all of it
        seastore_max_concurrent_transactions uint advanced +reef @osd =8
         Number of transactions that SeaStore admits at once in each reactor
        +tentacle =128
        seastore_main_device_type str dev +reef @osd =SSD
        seastore_cbjournal_size size dev +reef @osd =5368709120
        seastore_multiple_tiers_stop_evict_ratio float advanced +reef @osd =0.5
         Usage of SeaStore's main tier below which no data is moved to the cold tier
        seastore_multiple_tiers_default_evict_ratio float advanced +reef @osd =0.6
         Usage of SeaStore's main tier above which cold data starts moving to the cold tier
        seastore_multiple_tiers_fast_evict_ratio float advanced +reef @osd =0.7
         Usage of SeaStore's main tier above which data moves to the cold tier at full speed
        seastore_hot_tier_generations uint advanced +umbrella @osd <5 =5
         How many age classes SeaStore has on its fast or only devices
        seastore_cold_tier_generations uint advanced +umbrella @osd =3
         How many age classes SeaStore has on its slow devices
        seastore_segment_cleaner_gc_formula str advanced +umbrella @osd |greedy |cost_benefit |benefit \
        =cost_benefit
         How SeaStore ranks segments for garbage collection
        seastore_segment_cleaner_gc_autotune bool advanced +umbrella @osd =true
         Collect the emptiest segment instead if the ranked choice would free much less
        seastore_segment_cleaner_gc_autotune_ratio float advanced +umbrella @osd <1 =2
         How many times more the emptiest segment must free to be preferred
        seastore_data_delta_based_overwrite size dev +squid @osd
        seastore_disable_end_to_end_data_protection bool dev +squid @osd =true
        seastore_require_partition_count_match_reactor_count bool advanced +umbrella !startup @osd =true
         Refuse to start SeaStore with another number of reactors than it was created with
        bdev_type str advanced |aio |spdk |pmem |hm_smr
         Driver for BlueStore's block devices; empty detects it from the device
        +squid |aio |spdk |pmem
        bdev_stalled_read_warn_lifetime uint advanced +quincy =86400
         Seconds for which a stalled read counts toward BlueStore's stalled read health warnings
        bdev_stalled_read_warn_threshold uint advanced +quincy =1
         Number of stalled reads within bdev_stalled_read_warn_lifetime that raises a health warning
        bluestore_cleaner_sleep_interval float advanced +quincy =5
         Seconds that BlueStore's cleaner for zoned devices sleeps when no zone needs cleaning
        bluestore_onode_segment_size size advanced +tentacle &bluestore_extent_map_shard_max_size \
        &bluestore_extent_map_shard_target_size &bluestore_debug_onode_segmentation_random
         Size of the object ranges that BlueStore blobs never span, which eases resharding; 0 turns it off
        bluestore_debug_onode_segmentation_random bool dev +tentacle !startup &bluestore_onode_segment_size
        jaeger_tracing_enable bool advanced +quincy @rgw @osd
         Emit OpenTelemetry spans for requests to a Jaeger agent
        jaeger_agent_port int advanced +reef @rgw @osd =6799
         UDP port of the Jaeger agent on the local host
        mgr_ttl_cache_expire_seconds uint dev -umbrella !startup @mgr
        +quincy !
        objectstore_debug_throw_on_failed_txc bool dev +quincy
        ceph_assert_supresssions str dev +tentacle
        ec_extent_cache_size uint advanced +tentacle @osd =10485760
         Bytes of recently used erasure-coded stripes that each OSD shard caches for partial writes
        ec_pdw_write_mode uint dev +tentacle
        service_unique_id str advanced +squid !no_mon_update !startup @common #service
         Identifier that a daemon publishes in its performance counters, so that metrics can tell \
        instances apart
        crimson_osd_objectstore str advanced +tentacle -umbrella !create @osd |bluestore |seastore |cyanstore \
        =bluestore
         Storage backend of a Crimson OSD
        """
}
