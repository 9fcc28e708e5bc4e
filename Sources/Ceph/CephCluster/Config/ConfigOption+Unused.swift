extension ConfigOption {
    /// Whether swift-ceph-mon ignores this option although ceph-mon reads it. `config set` and `config help`
    /// say so, so that an operator does not expect an effect.
    public var isUnusedByMonitor: Bool { Self.unused.contains(name) }

    /// The ignored options. Nearly all are for debugging, or for caches, threads and queues that
    /// swift-ceph-mon does not have.
    private static let unused: Set<String> = Set(
        """
        auth_debug compressor_zlib_isal compressor_zlib_level compressor_zlib_winsize compressor_zstd_level
        crush_location_hook crush_location_hook_timeout debug_asok_assert_abort debug_deliberately_leak_memory
        gss_ktab_client_file heartbeat_inject_failure inject_early_sigterm leveldb_bloom_size leveldb_log_to_ceph_log
        leveldb_max_open_files leveldb_paranoid lockdep log_flush_on_exit log_max_new mempool_debug
        mon_clean_pg_upmaps_per_chunk mon_client_max_log_entries_per_message mon_cpu_threads mon_debug_extra_checks
        mon_inject_pg_merge_bounce_probability mon_inject_sync_get_chunk_delay mon_inject_transaction_delay_max
        mon_inject_transaction_delay_probability mon_memory_autotune mon_op_log_threshold
        mon_osd_cache_size mon_osd_cache_size_min mon_osd_mapping_pgs_per_chunk mon_osd_prime_pg_temp_max_estimate
        mon_osd_prime_pg_temp_max_time mon_scrub_inject_crc_mismatch mon_scrub_inject_missing_keys
        mon_smart_report_timeout mon_sync_debug mon_sync_provider_kill_at mon_sync_requester_kill_at
        ms_async_reap_threshold ms_bind_msgr1 ms_bind_prefer_ipv4 ms_blackhole_client ms_blackhole_mds
        ms_blackhole_mon ms_blackhole_osd ms_client_throttle_retry_time_interval ms_die_on_bad_msg ms_die_on_bug
        ms_die_on_old_message ms_die_on_skipped_message ms_die_on_unhandled_msg ms_dump_corrupt_message_level
        ms_dump_on_send ms_inject_delay_max ms_inject_delay_probability ms_inject_delay_type ms_inject_internal_delays
        ms_inject_network_congestion ms_inject_socket_failures ms_learn_addr_from_peer ms_max_accept_failures
        ms_pq_max_tokens_per_priority ms_pq_min_cost ms_shutdown_timeout ms_tcp_prefetch_max_size
        ms_time_events_min_wait_interval openssl_engine_opts osd_erasure_code_plugins paxos_kill_at perf plugin_dir
        qat_compressor_enabled rocksdb_cache_row_ratio rocksdb_cache_type rocksdb_collect_compaction_stats
        rocksdb_collect_extended_stats rocksdb_collect_memory_stats rocksdb_delete_range_threshold
        rocksdb_log_to_ceph_log rocksdb_perf set_keepcaps thp threadpool_default_timeout
        threadpool_empty_queue_max_wait uadk_compressor_enabled
        """.split(whereSeparator: \.isWhitespace).map(String.init))
}
