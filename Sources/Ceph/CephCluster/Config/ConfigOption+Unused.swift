extension ConfigOption {
    /// Whether swift-ceph-mon ignores this option although ceph-mon reads it. `config set` and `config help`
    /// say so, so that an operator does not expect an effect.
    public var isUnusedByMonitor: Bool { Self.unused.contains(name) }

    /// The ignored options. Nearly all are for debugging, or for caches, threads and queues that
    /// swift-ceph-mon does not have.
    private static let unused: Set<String> = Set(
        """
        auth_debug chdir clog_to_graylog clog_to_graylog_host clog_to_graylog_port clog_to_monitors clog_to_syslog
        clog_to_syslog_facility clog_to_syslog_level debug_asok_assert_abort debug_deliberately_leak_memory
        fatal_signal_handlers gss_ktab_client_file inject_early_sigterm lockdep log_coarse_timestamps log_flush_on_exit
        log_max_new mempool_debug mon_clean_pg_upmaps_per_chunk mon_clock_drift_warn_backoff
        mon_con_tracker_persist_interval mon_cpu_threads mon_debug_dump_json mon_debug_dump_location
        mon_debug_dump_transactions mon_debug_extra_checks
        mon_inject_pg_merge_bounce_probability mon_inject_sync_get_chunk_delay mon_inject_transaction_delay_max
        mon_inject_transaction_delay_probability mon_memory_autotune mon_memory_target
        mon_op_log_threshold mon_osd_cache_size mon_osd_cache_size_min
        mon_osd_mapping_pgs_per_chunk mon_osd_prime_pg_temp_max_estimate mon_osd_prime_pg_temp_max_time
        mon_scrub_inject_crc_mismatch mon_scrub_inject_missing_keys mon_sync_debug mon_sync_provider_kill_at
        mon_sync_requester_kill_at mon_use_min_delay_socket ms_async_reap_threshold ms_bind_before_connect ms_bind_msgr1
        ms_bind_prefer_ipv4 ms_bind_retry_count ms_bind_retry_delay ms_blackhole_client ms_blackhole_mds
        ms_blackhole_mon ms_blackhole_osd ms_client_throttle_retry_time_interval ms_crc_data ms_crc_header
        ms_die_on_bad_msg ms_die_on_bug ms_die_on_old_message ms_die_on_skipped_message ms_die_on_unhandled_msg
        ms_dump_corrupt_message_level ms_dump_on_send ms_inject_delay_max ms_inject_delay_probability
        ms_inject_delay_type ms_inject_internal_delays ms_inject_network_congestion ms_inject_socket_failures
        ms_learn_addr_from_peer ms_max_accept_failures ms_pq_max_tokens_per_priority ms_pq_min_cost ms_public_type
        ms_shutdown_timeout ms_tcp_prefetch_max_size ms_time_events_min_wait_interval ms_type paxos_kill_at perf
        rocksdb_cache_row_ratio rocksdb_cache_type rocksdb_collect_compaction_stats rocksdb_collect_extended_stats
        rocksdb_collect_memory_stats rocksdb_log_to_ceph_log rocksdb_perf service_unique_id set_keepcaps thp
        throttler_perf_counter
        """.split(whereSeparator: \.isWhitespace).map(String.init))
}
