extension ConfigOption {
    /// Whether swift-ceph-mon ignores this option although ceph-mon reads it. `config set` and `config help`
    /// say so, so that an operator does not expect an effect.
    public var isUnusedByMonitor: Bool { Self.unused.contains(name) }

    private static let unused = readByCephMon.subtracting(keys)

    /// The names of all options that have a key.
    static var keys: [String] {
        [
            BoolOption.allCases.map(\.rawValue), IntOption.allCases.map(\.rawValue),
            FloatOption.allCases.map(\.rawValue), StringOption.allCases.map(\.rawValue),
            KeylessOption.allCases.map(\.rawValue),
        ].flatMap(\.self)
    }

    /// The options that ceph-mon reads, except those that only affect clients or other daemons.
    static let readByCephMon: Set<String> = Set(
        """
        admin_socket admin_socket_mode auth_allow_insecure_global_id_reclaim auth_client_required
        auth_cluster_required auth_debug auth_expose_insecure_global_id_reclaim auth_mon_ticket_ttl
        auth_service_required auth_service_ticket_ttl cephx_cluster_require_signatures
        cephx_cluster_require_version cephx_require_signatures cephx_require_version
        cephx_service_require_signatures cephx_service_require_version chdir clog_to_graylog
        clog_to_graylog_host clog_to_graylog_port clog_to_monitors clog_to_syslog clog_to_syslog_facility
        clog_to_syslog_level cluster_addr compressor_zlib_isal compressor_zlib_level compressor_zlib_winsize
        compressor_zstd_level container_image crash_dir crush_location crush_location_hook
        crush_location_hook_timeout daemonize debug_allow_any_pool_priority debug_asok_assert_abort
        debug_deliberately_leak_memory enable_availability_tracking
        enable_experimental_unrecoverable_data_corrupting_features erasure_code_dir err_to_graylog
        err_to_journald err_to_stderr err_to_syslog fatal_signal_handlers fsid gss_ktab_client_file
        heartbeat_file heartbeat_inject_failure heartbeat_interval host inject_early_sigterm key keyfile
        keyring leveldb_bloom_size leveldb_log_to_ceph_log leveldb_max_open_files leveldb_paranoid lockdep
        log_coarse_timestamps log_file log_flush_on_exit log_graylog_host log_graylog_port log_max_new
        log_max_recent log_stderr_prefix log_to_file log_to_graylog log_to_journald log_to_stderr
        log_to_syslog mds_beacon_grace mds_beacon_interval mds_beacon_mon_down_grace mds_enforce_unique_name
        mds_session_blocklist_on_evict mds_session_blocklist_on_timeout mempool_debug mgr_initial_modules
        mgr_tick_period mon_accept_timeout_factor mon_allow_pool_delete mon_allow_pool_size_one
        mon_auth_allow_insecure_key mon_auth_emergency_allowed_ciphers mon_auth_validate_all_caps
        mon_clean_pg_upmaps_per_chunk mon_client_bytes mon_client_max_log_entries_per_message
        mon_clock_drift_allowed mon_clock_drift_warn_backoff mon_cluster_log_file mon_cluster_log_level
        mon_cluster_log_to_file mon_cluster_log_to_graylog mon_cluster_log_to_graylog_host
        mon_cluster_log_to_graylog_port mon_cluster_log_to_journald mon_cluster_log_to_stderr
        mon_cluster_log_to_syslog mon_cluster_log_to_syslog_facility mon_compact_on_bootstrap
        mon_compact_on_start mon_compact_on_trim mon_con_tracker_persist_interval
        mon_con_tracker_score_halflife mon_config_key_max_entry_size mon_cpu_threads mon_daemon_bytes
        mon_data mon_data_avail_crit mon_data_avail_warn mon_data_size_warn mon_debug_block_osdmap_trim
        mon_debug_deprecated_as_obsolete mon_debug_dump_json mon_debug_dump_location
        mon_debug_dump_transactions mon_debug_extra_checks mon_debug_no_initial_persistent_features
        mon_debug_no_require_bluestore_for_ec_overwrites mon_debug_no_require_squid
        mon_debug_no_require_tentacle mon_debug_unsafe_allow_tier_with_nonempty_snaps mon_dns_srv_name
        breakpad crimson_allow_pg_split mon_backup_cleanup_interval mon_backup_interval mon_backup_keep_daily
        mon_backup_keep_hourly mon_backup_keep_last mon_backup_min_avail mon_backup_path
        mon_debug_no_require_umbrella mon_warn_on_colocated_monitors openssl_conf
        mon_down_added_grace mon_down_mkfs_grace mon_down_uptime_grace mon_election_default_strategy
        mon_election_timeout mon_elector_ignore_propose_margin mon_elector_ping_divisor
        mon_elector_ping_timeout mon_enable_op_tracker mon_fake_pool_delete mon_force_quorum_join
        mon_fsmap_prune_threshold mon_globalid_prealloc mon_health_detail_to_clog
        mon_health_log_update_period mon_health_max_detail mon_health_to_clog mon_health_to_clog_interval
        mon_health_to_clog_tick_interval mon_host mon_host_override mon_initial_members
        mon_inject_pg_merge_bounce_probability mon_inject_sync_get_chunk_delay
        mon_inject_transaction_delay_max mon_inject_transaction_delay_probability mon_keyvaluedb mon_lease
        mon_lease_ack_timeout_factor mon_lease_renew_interval_factor mon_log_full_interval mon_log_max
        mon_log_max_summary mon_max_log_entries_per_event mon_max_log_epochs mon_max_mdsmap_epochs
        mon_max_mgrmap_epochs mon_max_nvmeof_epochs mon_max_osd mon_max_pg_per_osd mon_max_pool_pg_num
        mon_max_snap_prune_per_epoch mon_mds_blocklist_interval mon_mds_force_trim_to mon_mds_skip_sanity
        mon_memory_autotune mon_memory_target mon_mgr_beacon_grace mon_mgr_blocklist_interval
        mon_mgr_digest_period mon_mgr_inactive_grace mon_mgr_mkfs_grace mon_mgr_proxy_client_bytes_ratio
        mon_min_osdmap_epochs mon_netsplit_grace_period mon_nvmeofgw_beacon_grace
        mon_nvmeofgw_beacons_till_ack mon_nvmeofgw_delete_grace mon_nvmeofgw_failback_delay
        mon_nvmeofgw_skip_failovers_interval mon_op_complaint_time mon_op_history_duration
        mon_op_history_size mon_op_history_slow_op_size mon_op_history_slow_op_threshold
        mon_op_log_threshold mon_osd_adjust_down_out_interval mon_osd_adjust_heartbeat_grace
        mon_osd_auto_mark_auto_out_in mon_osd_auto_mark_in mon_osd_auto_mark_new_in
        mon_osd_backfillfull_ratio mon_osd_blocklist_default_expire mon_osd_cache_size
        mon_osd_cache_size_min mon_osd_crush_smoke_test mon_osd_destroyed_out_interval
        mon_osd_down_out_interval mon_osd_down_out_subtree_limit mon_osd_force_trim_to mon_osd_full_ratio
        mon_osd_initial_require_min_compat_client mon_osd_laggy_halflife mon_osd_laggy_max_interval
        mon_osd_laggy_weight mon_osd_mapping_pgs_per_chunk mon_osd_max_initial_pgs
        mon_osd_min_down_reporters mon_osd_min_in_ratio mon_osd_min_up_ratio mon_osd_nearfull_ratio
        mon_osd_prime_pg_temp mon_osd_prime_pg_temp_max_estimate mon_osd_prime_pg_temp_max_time
        mon_osd_report_timeout mon_osd_reporter_subtree_level mon_osdmap_full_prune_enabled
        mon_osdmap_full_prune_interval mon_osdmap_full_prune_min mon_osdmap_full_prune_txsize
        mon_probe_timeout mon_rocksdb_options mon_scrub_inject_crc_mismatch mon_scrub_inject_missing_keys
        mon_scrub_interval mon_scrub_max_keys mon_scrub_timeout mon_session_timeout mon_smart_report_timeout
        mon_stretch_cluster_recovery_ratio mon_stretch_max_bucket_weight_delta mon_stretch_pool_min_size
        mon_stretch_pool_size mon_stretch_recovery_min_wait mon_subscribe_interval mon_sync_debug
        mon_sync_max_payload_keys mon_sync_max_payload_size mon_sync_provider_kill_at
        mon_sync_requester_kill_at mon_sync_timeout mon_tick_interval mon_timecheck_interval
        mon_timecheck_skew_interval mon_use_min_delay_socket mon_warn_older_version_delay
        mon_warn_on_insecure_global_id_reclaim mon_warn_on_insecure_global_id_reclaim_allowed
        mon_warn_on_msgr2_not_enabled mon_warn_on_older_version mon_warn_on_osd_down_out_interval_zero
        monmap ms_async_op_threads ms_async_reap_threshold ms_bind_before_connect ms_bind_ipv4 ms_bind_ipv6
        ms_bind_msgr1 ms_bind_msgr2 ms_bind_prefer_ipv4 ms_bind_retry_count ms_bind_retry_delay
        ms_blackhole_client ms_blackhole_mds ms_blackhole_mon ms_blackhole_osd ms_client_mode
        ms_client_throttle_retry_time_interval ms_cluster_mode ms_compress_secure ms_connection_idle_timeout
        ms_connection_ready_timeout ms_crc_data ms_crc_header ms_die_on_bad_msg ms_die_on_bug
        ms_die_on_old_message ms_die_on_skipped_message ms_die_on_unhandled_msg ms_dispatch_throttle_bytes
        ms_dump_corrupt_message_level ms_dump_on_send ms_initial_backoff ms_inject_delay_max
        ms_inject_delay_probability ms_inject_delay_type ms_inject_internal_delays
        ms_inject_network_congestion ms_inject_socket_failures ms_learn_addr_from_peer
        ms_max_accept_failures ms_max_backoff ms_mon_client_mode ms_mon_cluster_mode ms_mon_service_mode
        ms_osd_compress_min_size ms_osd_compress_mode ms_osd_compression_algorithm
        ms_pq_max_tokens_per_priority ms_pq_min_cost ms_public_type ms_service_mode ms_shutdown_timeout
        ms_tcp_listen_backlog ms_tcp_nodelay ms_tcp_prefetch_max_size ms_tcp_rcvbuf
        ms_time_events_min_wait_interval ms_type no_config_file openssl_engine_opts
        osd_crush_update_weight_set osd_erasure_code_plugins osd_heartbeat_grace osd_heartbeat_stale
        osd_map_message_max osd_map_message_max_bytes osd_objectstore osd_pool_default_cache_min_evict_age
        osd_pool_default_cache_min_flush_age osd_pool_default_cache_target_dirty_high_ratio
        osd_pool_default_cache_target_dirty_ratio osd_pool_default_cache_target_full_ratio
        osd_pool_default_crimson osd_pool_default_crush_rule osd_pool_default_ec_fast_read
        osd_pool_default_erasure_code_profile osd_pool_default_flag_bulk
        osd_pool_default_flag_ec_optimizations osd_pool_default_flag_hashpspool
        osd_pool_default_flag_nodelete osd_pool_default_flag_nopgchange osd_pool_default_flag_nosizechange
        osd_pool_default_flags osd_pool_default_hit_set_bloom_fpp osd_pool_default_pg_autoscale_mode
        osd_pool_default_pg_num osd_pool_default_pgp_num osd_pool_default_size osd_pool_default_type
        osd_pool_erasure_code_stripe_unit osd_pool_use_gmt_hitset osd_tier_default_cache_hit_set_count
        osd_tier_default_cache_hit_set_grade_decay_rate osd_tier_default_cache_hit_set_period
        osd_tier_default_cache_hit_set_search_last_n osd_tier_default_cache_hit_set_type
        osd_tier_default_cache_min_read_recency_for_promote
        osd_tier_default_cache_min_write_recency_for_promote osd_tier_default_cache_mode paxos_kill_at
        paxos_max_join_drift paxos_min paxos_min_wait paxos_propose_interval paxos_service_trim_max
        paxos_service_trim_max_multiplier paxos_service_trim_min paxos_stash_full_interval paxos_trim_max
        paxos_trim_min perf pid_file plugin_dir pool_availability_update_interval public_addr public_addrv
        public_bind_addr public_network public_network_interface qat_compressor_enabled
        rbd_blocklist_expire_seconds rbd_blocklist_on_break_lock rocksdb_block_size
        rocksdb_bloom_bits_per_key rocksdb_cache_index_and_filter_blocks
        rocksdb_cache_index_and_filter_blocks_with_high_priority rocksdb_cache_row_ratio
        rocksdb_cache_shard_bits rocksdb_cache_size rocksdb_cache_type rocksdb_cf_compact_on_deletion
        rocksdb_cf_compact_on_deletion_sliding_window rocksdb_cf_compact_on_deletion_trigger
        rocksdb_collect_compaction_stats rocksdb_collect_extended_stats rocksdb_collect_memory_stats
        rocksdb_delete_range_threshold rocksdb_index_type rocksdb_log_to_ceph_log
        rocksdb_metadata_block_size rocksdb_partition_filters rocksdb_perf
        rocksdb_pin_l0_filter_and_index_blocks_in_cache run_dir service_unique_id set_keepcaps setgroup
        setuser setuser_match_path thp threadpool_default_timeout threadpool_empty_queue_max_wait
        throttler_perf_counter tmp_file_template uadk_compressor_enabled
        """.split(whereSeparator: \.isWhitespace).map(String.init))
}
