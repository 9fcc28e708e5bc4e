// swift-format-ignore-file: AlwaysUseLowerCamelCase
// The keys have Ceph's spelling, so that one search finds an option's declaration, its uses and its documentation.

import CephEncoding

/// The switches that the programs read.
package enum BoolOption: String, CaseIterable, Sendable {
    case auth_allow_insecure_global_id_reclaim, auth_expose_insecure_global_id_reclaim
    case cephx_cluster_require_signatures, cephx_require_signatures, cephx_service_require_signatures
    case cephx_sign_messages, daemonize, debug_allow_any_pool_priority, enable_availability_tracking
    case crimson_allow_pg_split, mon_warn_on_colocated_monitors
    case err_to_graylog, err_to_journald, err_to_stderr, err_to_syslog, fatal_signal_handlers
    case leveldb_compact_on_mount, leveldb_compression, log_coarse_timestamps, log_to_file, log_to_graylog
    case log_to_journald, log_to_stderr, log_to_syslog, mds_enforce_unique_name, mon_allow_pool_delete
    case mon_allow_pool_size_one, mon_auth_allow_insecure_key, mon_auth_validate_all_caps
    case mon_cluster_log_to_file, mon_cluster_log_to_stderr, mon_compact_on_bootstrap, mon_compact_on_start
    case mon_compact_on_trim, mon_debug_block_osdmap_trim, mon_debug_deprecated_as_obsolete
    case mon_debug_dump_json, mon_debug_dump_transactions, mon_debug_no_initial_persistent_features
    case mon_debug_no_require_bluestore_for_ec_overwrites, mon_debug_no_require_pacific
    case mon_debug_no_require_quincy, mon_debug_no_require_reef, mon_debug_no_require_squid
    case mon_debug_no_require_tentacle, mon_debug_no_require_umbrella
    case mon_debug_unsafe_allow_tier_with_nonempty_snaps
    case mon_enable_op_tracker, mon_fake_pool_delete, mon_fast_failover, mon_force_quorum_join
    case mon_health_detail_to_clog, mon_health_to_clog, mon_mds_skip_sanity
    case mon_osd_adjust_down_out_interval, mon_osd_adjust_heartbeat_grace, mon_osd_auto_mark_auto_out_in
    case mon_osd_auto_mark_in, mon_osd_auto_mark_new_in, mon_osd_crush_smoke_test, mon_osd_map_may_be_old
    case mon_osd_prime_pg_temp, mon_osdmap_full_prune_enabled, mon_self_repair, mon_slow_disk_failover
    case mon_use_min_delay_socket, mon_warn_on_cache_pools_without_hit_sets
    case mon_warn_on_crush_straw_calc_version_zero, mon_warn_on_degraded_stretch_mode
    case mon_warn_on_filestore_osds, mon_warn_on_insecure_global_id_reclaim
    case mon_warn_on_insecure_global_id_reclaim_allowed, mon_warn_on_legacy_crush_tunables
    case mon_warn_on_msgr2_not_enabled, mon_warn_on_older_version, mon_warn_on_osd_down_out_interval_zero
    case mon_warn_on_pool_no_redundancy, mon_warn_on_pool_pg_num_not_power_of_two, ms_bind_before_connect
    case ms_bind_ipv4, ms_bind_ipv6, ms_bind_msgr2, ms_compress_secure, ms_crc_data, ms_crc_header
    case ms_tcp_nodelay, osd_crush_update_weight_set, osd_pool_default_crimson
    case osd_pool_default_ec_fast_read, osd_pool_default_flag_bulk, osd_pool_default_flag_ec_optimizations
    case osd_pool_default_flag_hashpspool, osd_pool_default_flag_nodelete, osd_pool_default_flag_nopgchange
    case osd_pool_default_flag_nosizechange, osd_pool_use_gmt_hitset, throttler_perf_counter
}

/// The integers and sizes that the programs read.
package enum IntOption: String, CaseIterable, Sendable {
    case cephx_cluster_require_version, cephx_require_version, cephx_service_require_version
    case filestore_merge_threshold, heartbeat_interval, leveldb_block_size, leveldb_cache_size
    case leveldb_write_buffer_size, log_graylog_port, log_max_recent, mon_client_bytes
    case mon_backup_keep_daily, mon_backup_keep_hourly, mon_backup_keep_last, mon_backup_min_avail
    case mon_con_tracker_persist_interval, mon_config_key_max_entry_size, mon_daemon_bytes
    case mon_data_avail_crit, mon_data_avail_warn, mon_data_reserve, mon_data_size_warn
    case mon_election_default_strategy, mon_elector_ping_divisor, mon_globalid_prealloc
    case mon_health_log_update_period, mon_health_max_detail, mon_health_to_clog_interval
    case mon_log_full_interval, mon_log_max, mon_log_max_summary, mon_max_log_entries_per_event
    case mon_max_log_epochs, mon_max_mdsmap_epochs, mon_max_mgrmap_epochs, mon_max_nvmeof_epochs
    case mon_max_osd, mon_max_pg_per_osd, mon_max_pool_pg_num, mon_max_snap_prune_per_epoch
    case mon_mds_force_trim_to, mon_memory_target, mon_min_osdmap_epochs, mon_nvmeofgw_beacons_till_ack
    case mon_op_history_size, mon_op_history_slow_op_size, mon_osd_destroyed_out_interval
    case mon_osd_down_out_interval, mon_osd_force_trim_to, mon_osd_laggy_max_interval
    case mon_osd_max_creating_pgs, mon_osd_max_initial_pgs, mon_osd_min_down_reporters
    case mon_osd_report_timeout, mon_osdmap_full_prune_interval, mon_osdmap_full_prune_min
    case mon_osdmap_full_prune_txsize, mon_pg_stuck_threshold, mon_scrub_max_keys, mon_stretch_pool_min_size
    case mon_stretch_pool_size, mon_sync_max_payload_keys, mon_sync_max_payload_size, ms_async_op_threads
    case ms_bind_retry_count, ms_bind_retry_delay, ms_dispatch_throttle_bytes, ms_osd_compress_min_size
    case ms_tcp_listen_backlog, ms_tcp_rcvbuf, osd_crush_chooseleaf_type, osd_heartbeat_grace
    case osd_heartbeat_stale, osd_map_message_max, osd_map_message_max_bytes
    case osd_pool_default_cache_min_evict_age, osd_pool_default_cache_min_flush_age
    case osd_pool_default_crush_rule, osd_pool_default_flags, osd_pool_default_min_size
    case osd_pool_default_pg_num, osd_pool_default_pgp_num, osd_pool_default_size
    case osd_pool_erasure_code_stripe_unit, osd_tier_default_cache_hit_set_count
    case osd_tier_default_cache_hit_set_grade_decay_rate, osd_tier_default_cache_hit_set_period
    case osd_tier_default_cache_hit_set_search_last_n, osd_tier_default_cache_min_read_recency_for_promote
    case osd_tier_default_cache_min_write_recency_for_promote, paxos_max_join_drift, paxos_min
    case paxos_service_trim_max, paxos_service_trim_max_multiplier, paxos_service_trim_min
    case paxos_stash_full_interval, paxos_trim_max, paxos_trim_min
}

/// The ratios and times that the programs read. Times are in seconds.
package enum FloatOption: String, CaseIterable, Sendable {
    case auth_mon_ticket_ttl, auth_service_ticket_ttl, mds_beacon_grace, mds_beacon_interval
    case mds_beacon_mon_down_grace, mgr_connect_retry_interval, mgr_tick_period, mon_accept_timeout_factor
    case mon_backup_cleanup_interval, mon_backup_interval
    case mon_clock_drift_allowed, mon_clock_drift_warn_backoff, mon_con_tracker_score_halflife
    case mon_down_added_grace, mon_down_mkfs_grace, mon_down_uptime_grace, mon_election_timeout
    case mon_elector_ignore_propose_margin, mon_elector_ping_timeout, mon_fsmap_prune_threshold
    case mon_health_to_clog_tick_interval, mon_lease, mon_lease_ack_timeout_factor
    case mon_lease_renew_interval_factor, mon_mds_blocklist_interval, mon_mgr_beacon_grace
    case mon_mgr_blocklist_interval, mon_mgr_digest_period, mon_mgr_inactive_grace, mon_mgr_mkfs_grace
    case mon_mgr_proxy_client_bytes_ratio, mon_netsplit_grace_period, mon_nvmeofgw_beacon_grace
    case mon_nvmeofgw_delete_grace, mon_nvmeofgw_failback_delay, mon_nvmeofgw_skip_failovers_interval
    case mon_old_address_grace, mon_op_complaint_time, mon_op_history_duration
    case mon_op_history_slow_op_threshold, mon_osd_backfillfull_ratio, mon_osd_blocklist_default_expire
    case mon_osd_full_ratio, mon_osd_laggy_halflife, mon_osd_laggy_weight, mon_osd_min_in_ratio
    case mon_osd_min_up_ratio, mon_osd_nearfull_ratio, mon_probe_timeout, mon_scrub_interval
    case mon_scrub_timeout, mon_session_timeout, mon_short_lease, mon_stretch_cluster_recovery_ratio
    case mon_stretch_max_bucket_weight_delta, mon_stretch_recovery_min_wait, mon_subscribe_interval
    case mon_sync_timeout, mon_tick_interval, mon_timecheck_interval, mon_timecheck_skew_interval
    case mon_warn_older_version_delay, ms_connection_idle_timeout, ms_connection_ready_timeout
    case ms_initial_backoff, ms_max_backoff, osd_failsafe_full_ratio, osd_max_pg_per_osd_hard_ratio
    case osd_pool_default_cache_target_dirty_high_ratio, osd_pool_default_cache_target_dirty_ratio
    case osd_pool_default_cache_target_full_ratio, osd_pool_default_hit_set_bloom_fpp, paxos_min_wait
    case paxos_propose_interval, pool_availability_update_interval
}

/// The options that the programs read as text.
package enum StringOption: String, CaseIterable, Sendable {
    case admin_socket, admin_socket_mode, auth_client_required, auth_cluster_required, auth_service_required
    case auth_supported, chdir, clog_to_graylog, clog_to_graylog_host, clog_to_graylog_port
    case clog_to_monitors, clog_to_syslog, clog_to_syslog_facility, clog_to_syslog_level, crash_dir
    case debug_auth, debug_mon, debug_paxos, enable_experimental_unrecoverable_data_corrupting_features
    case erasure_code_dir, fsid, heartbeat_file, key, keyfile, keyring
    case mon_backup_path, mon_metrics_addr, mon_rocksdb_options
    case log_file, log_graylog_host, log_stderr_prefix
    case mgr_initial_modules, mon_auth_emergency_allowed_ciphers, mon_cluster_log_file
    case mon_cluster_log_file_level, mon_cluster_log_level, mon_cluster_log_to_graylog
    case mon_cluster_log_to_graylog_host, mon_cluster_log_to_graylog_port, mon_cluster_log_to_journald
    case mon_cluster_log_to_syslog, mon_cluster_log_to_syslog_facility, mon_cluster_log_to_syslog_level
    case mon_crush_min_required_version, mon_data, mon_debug_dump_location, mon_dns_srv_name, mon_host
    case mon_host_override, mon_initial_members, mon_keyvaluedb, mon_osd_down_out_interval
    case mon_osd_down_out_subtree_limit, mon_osd_initial_require_min_compat_client
    case mon_osd_reporter_subtree_level, monmap, ms_client_mode, ms_cluster_mode, ms_mon_client_mode
    case ms_mon_cluster_mode, ms_mon_service_mode, ms_osd_compress_mode, ms_osd_compression_algorithm
    case ms_public_type, ms_service_mode, ms_type, osd_pool_default_erasure_code_profile
    case osd_pool_default_pg_autoscale_mode, osd_pool_default_type, osd_tier_default_cache_hit_set_type
    case osd_tier_default_cache_mode, pid_file, public_addr, public_addrv, public_bind_addr, public_network
    case public_network_interface, run_dir, service_unique_id, setgroup, setuser, setuser_match_path
    case tmp_file_template
}

/// The options of ceph-mon that need no key and no warning: RocksDB's, which are passed on by name, and those that clusters set
/// for other daemons.
enum KeylessOption: String, CaseIterable {
    case cluster_addr, container_image, crush_location, host, mds_session_blocklist_on_evict
    case mds_session_blocklist_on_timeout, no_config_file, osd_objectstore
    case rbd_blocklist_expire_seconds, rbd_blocklist_on_break_lock, rocksdb_block_size
    case rocksdb_bloom_bits_per_key, rocksdb_cache_index_and_filter_blocks
    case rocksdb_cache_index_and_filter_blocks_with_high_priority, rocksdb_cache_shard_bits
    case rocksdb_cache_size, rocksdb_cf_compact_on_deletion, rocksdb_cf_compact_on_deletion_sliding_window
    case rocksdb_cf_compact_on_deletion_trigger, rocksdb_index_type, rocksdb_metadata_block_size
    case rocksdb_partition_filters, rocksdb_pin_l0_filter_and_index_blocks_in_cache
}

extension MonitorOptions {
    package func bool(_ key: BoolOption) -> Bool { bool(key.rawValue) }
    package func int(_ key: IntOption) -> Int { int(key.rawValue) }
    package func int<Number: FixedWidthInteger>(_ key: IntOption) -> Number { int(key.rawValue) }
    package func float(_ key: FloatOption) -> Double { float(key.rawValue) }
    package func string(_ key: StringOption) -> String { string(key.rawValue) }
    package var fsid: CephUUID { uuid(StringOption.fsid.rawValue) }

    package func isSet(_ key: BoolOption) -> Bool { isSet(key.rawValue) }
    package func isSet(_ key: IntOption) -> Bool { isSet(key.rawValue) }
    package func isSet(_ key: FloatOption) -> Bool { isSet(key.rawValue) }
    package func isSet(_ key: StringOption) -> Bool { isSet(key.rawValue) }
}
