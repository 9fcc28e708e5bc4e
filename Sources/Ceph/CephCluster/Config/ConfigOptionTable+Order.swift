import CephCommon
import CephEncoding

extension ConfigOptionTable {
    /// The names in the order of `config ls`: declaration order up to release 17, and with the ``moved``
    /// options repositioned since 18.
    static func ordered(_ names: [String], at release: CephRelease) -> [String] {
        guard release >= .reef else { return names }
        var followers: [Substring: [Substring]] = [:]
        var isMoved: Set<Substring> = []
        for line in moved.split(separator: "\n") {
            var words = line.split(separator: " ")[...]
            if words.first?.hasPrefix("-") == true {
                guard var word = words.popFirst(), word.takeReleases(at: release) else { continue }
            }
            guard let place = words.popFirst() else { continue }
            isMoved.formUnion(words)
            followers[place] = Array(words)
        }
        // An option that this release lacks still anchors the options that follow it.
        var missing = Set(names)
        var ordered: [String] = []
        func append(_ name: Substring) {
            if let name = missing.remove(String(name)) { ordered.append(name) }
        }
        for text in OptionDeclarations.all {
            for line in text.split(separator: "\n") where line.first?.isLowercase == true {
                let name = line.prefix { $0 != " " }
                guard !isMoved.contains(name) else { continue }
                append(name)
                for follower in followers[name] ?? [] { append(follower) }
            }
        }
        return ordered
    }

    /// The options whose position changed in release 18. On each line, they follow the option that is named
    /// first.
    private static let moved = """
        mon_debug_dump_location mon_debug_no_require_quincy mon_debug_no_require_reef
        osd_beacon_report_interval osd_pg_stat_report_interval_max
        bluefs_check_for_zeros bluefs_check_volume_selector_on_umount
        bluestore_debug_inject_csum_err_probability bluestore_debug_legacy_omap
        cephsqlite_blocklist_dead_locker bdev_type bdev_stalled_read_warn_lifetime \
        bdev_stalled_read_warn_threshold bluestore_cleaner_sleep_interval bluestore_onode_segment_size \
        bluestore_debug_onode_segmentation_random jaeger_tracing_enable jaeger_agent_port \
        mgr_ttl_cache_expire_seconds objectstore_debug_throw_on_failed_txc ceph_assert_supresssions \
        ec_extent_cache_size ec_pdw_write_mode service_unique_id crimson_osd_objectstore
        crimson_alien_op_num_threads crimson_seastar_smp
        seastore_disable_end_to_end_data_protection mgr_data mgr_pool mgr_stats_period \
        mgr_stats_period_autotune mgr_stats_period_autotune_queue_threshold mgr_client_bytes \
        mgr_client_messages mgr_osd_bytes mgr_osd_messages mgr_mds_bytes mgr_mds_messages mgr_mon_bytes \
        mgr_mon_messages mgr_service_beacon_grace mgr_debug_aggressive_pg_num_changes mgr_max_pg_num_change \
        mgr_max_pg_creating mgr_module_path mgr_standby_modules mgr_disabled_modules \
        mgr_subinterpreter_modules mgr_initial_modules mgr_module_load_delay mgr_module_load_delay_name \
        mgr_module_load_expiration cephadm_path mon_delta_reset_interval mon_stat_smooth_intervals \
        mon_pool_quota_warn_threshold mon_pool_quota_crit_threshold mon_cache_target_full_warn_ratio \
        mon_pg_check_down_all_threshold mon_pg_stuck_threshold mon_pg_warn_min_per_osd \
        mon_pg_warn_max_object_skew mon_pg_warn_min_objects mon_pg_warn_min_pool_objects \
        mon_warn_on_misplaced mon_warn_on_pool_no_app mon_warn_on_pool_no_app_grace mon_warn_on_too_few_osds \
        mon_target_pg_per_osd mon_reweight_min_pgs_per_osd mon_reweight_min_bytes_per_osd \
        mon_reweight_max_osds mon_reweight_max_change mgr_stats_threshold mgr_tick_period \
        mon_osd_err_op_age_ratio mgr_osd_upgrade_check_convergence_factor mgr_test_metadata_error \
        osd_crush_update_weight_set osd_pool_erasure_code_stripe_unit osd_pool_default_crimson \
        mon_max_pool_pg_num mon_mgr_digest_period mon_down_mkfs_grace mon_down_added_grace \
        mon_down_uptime_grace mon_mgr_beacon_grace mon_nvmeofgw_beacon_grace \
        mon_nvmeofgw_skip_failovers_interval mon_nvmeofgw_set_group_id_retry mon_nvmeofgw_beacons_till_ack \
        mon_nvmeofgw_delete_grace mon_nvmeofgw_failback_delay mon_nvmeofgw_wrong_map_ignore_sec \
        mon_mgr_inactive_grace mon_mgr_mkfs_grace mon_mgr_proxy_client_bytes_ratio mon_cluster_log_to_stderr \
        mon_cluster_log_to_syslog mon_cluster_log_to_syslog_facility mon_cluster_log_to_file \
        mon_cluster_log_file mon_cluster_log_level mon_cluster_log_to_graylog \
        mon_cluster_log_to_graylog_host mon_cluster_log_to_graylog_port mon_cluster_log_to_journald \
        mon_log_max mon_log_max_summary mon_log_full_interval mon_max_log_entries_per_event \
        mon_health_to_clog mon_health_to_clog_interval mon_health_to_clog_tick_interval \
        mon_health_detail_to_clog mon_warn_on_filestore_osds mon_health_max_detail \
        mon_health_log_update_period mon_data_avail_crit mon_data_avail_warn mon_data_size_warn \
        mon_daemon_bytes mon_election_timeout mon_election_default_strategy mon_lease \
        mon_lease_renew_interval_factor mon_lease_ack_timeout_factor mon_accept_timeout_factor \
        mon_elector_ping_timeout mon_elector_ping_divisor mon_con_tracker_persist_interval \
        mon_con_tracker_score_halflife mon_elector_ignore_propose_margin \
        mon_warn_on_cache_pools_without_hit_sets mon_warn_on_pool_pg_num_not_power_of_two \
        mon_allow_pool_size_one mon_warn_on_crush_straw_calc_version_zero mon_warn_on_pool_no_redundancy \
        mon_warn_on_osd_down_out_interval_zero mon_warn_on_legacy_crush_tunables \
        mon_crush_min_required_version mon_warn_on_degraded_stretch_mode mon_stretch_cluster_recovery_ratio \
        mon_stretch_recovery_min_wait mon_stretch_pool_size mon_stretch_pool_min_size \
        mon_stretch_max_bucket_weight_delta mon_clock_drift_allowed mon_clock_drift_warn_backoff \
        mon_timecheck_interval mon_timecheck_skew_interval paxos_stash_full_interval paxos_max_join_drift \
        paxos_propose_interval paxos_min_wait paxos_min paxos_trim_min paxos_trim_max paxos_service_trim_min \
        paxos_service_trim_max paxos_service_trim_max_multiplier paxos_kill_at mon_auth_allow_insecure_key \
        mon_auth_emergency_allowed_ciphers mon_auth_validate_all_caps mon_mds_force_trim_to \
        mon_fsmap_prune_threshold mds_beacon_mon_down_grace mon_mds_skip_sanity mon_mds_blocklist_interval \
        mon_mgr_blocklist_interval mon_osd_laggy_halflife mon_osd_laggy_weight mon_osd_laggy_max_interval \
        mon_osd_adjust_heartbeat_grace mon_osd_adjust_down_out_interval mon_osd_auto_mark_in \
        mon_osd_auto_mark_auto_out_in mon_osd_auto_mark_new_in mon_osd_destroyed_out_interval \
        mon_osd_down_out_interval mon_osd_down_out_subtree_limit mon_osd_min_up_ratio mon_osd_min_in_ratio \
        mon_osd_warn_op_age mon_osd_warn_num_repaired mon_osd_prime_pg_temp mon_osd_prime_pg_temp_max_time \
        mon_osd_prime_pg_temp_max_estimate mon_osd_blocklist_default_expire mon_osd_crush_smoke_test \
        mon_smart_report_timeout mon_warn_on_older_version mon_warn_older_version_delay mon_data \
        mon_rocksdb_options mon_enable_op_tracker mon_compact_on_start mon_compact_on_bootstrap \
        mon_compact_on_trim mon_op_complaint_time mon_op_log_threshold mon_op_history_size \
        mon_op_history_duration mon_op_history_slow_op_size mon_op_history_slow_op_threshold \
        mon_osdmap_full_prune_enabled mon_osdmap_full_prune_min mon_osdmap_full_prune_interval \
        mon_osdmap_full_prune_txsize mon_osd_cache_size mon_osd_cache_size_min mon_osd_mapping_pgs_per_chunk \
        mon_clean_pg_upmaps_per_chunk mon_osd_max_creating_pgs mon_osd_max_initial_pgs mon_memory_target \
        mon_memory_autotune mon_cpu_threads mon_tick_interval mon_session_timeout mon_subscribe_interval \
        mon_use_min_delay_socket nvmeof_mon_client_disconnect_panic nvmeof_mon_client_tick_period \
        enable_availability_tracking nvmeof_mon_client_connect_panic mon_netsplit_grace_period \
        pool_availability_update_interval osd_numa_prefer_iface osd_numa_auto_affinity osd_numa_node \
        set_keepcaps osd_smart_report_timeout osd_check_max_object_name_len_on_startup osd_max_backfills \
        osd_min_recovery_priority osd_backfill_retry_interval osd_recovery_retry_interval osd_recovery_sleep \
        osd_recovery_sleep_hdd osd_recovery_sleep_ssd osd_recovery_sleep_hybrid osd_recovery_sleep_degraded \
        osd_recovery_sleep_degraded_hdd osd_recovery_sleep_degraded_ssd osd_recovery_sleep_degraded_hybrid \
        osd_snap_trim_sleep osd_snap_trim_sleep_hdd osd_snap_trim_sleep_ssd osd_snap_trim_sleep_hybrid \
        osd_scrub_invalid_stats osd_max_scrubs osd_scrub_during_recovery osd_repair_during_recovery \
        osd_debug_trim_objects osd_scrub_begin_hour osd_scrub_end_hour osd_scrub_begin_week_day \
        osd_scrub_end_week_day osd_scrub_load_threshold osd_scrub_min_interval osd_scrub_max_interval \
        osd_scrub_interval_randomize_ratio osd_scrub_backoff_ratio osd_scrub_chunk_min osd_scrub_chunk_max \
        osd_shallow_scrub_chunk_min osd_shallow_scrub_chunk_max osd_scrub_sleep osd_scrub_extended_sleep \
        osd_scrub_auto_repair osd_scrub_auto_repair_num_errors osd_scrub_max_preemptions \
        osd_deep_scrub_interval osd_deep_scrub_interval_cv osd_deep_scrub_randomize_ratio \
        osd_deep_scrub_stride osd_deep_scrub_keys osd_deep_scrub_update_digest_min_age \
        osd_deep_scrub_large_omap_object_key_threshold osd_deep_scrub_large_omap_object_value_sum_threshold \
        osd_blocked_scrub_grace_period osd_stats_update_period_scrubbing \
        osd_stats_update_period_not_scrubbing osd_scrub_slow_reservation_response \
        osd_scrub_reservation_timeout osd_scrub_retry_delay osd_scrub_retry_after_noscrub \
        osd_scrub_retry_pg_state osd_scrub_retry_trimming osd_scrub_retry_new_interval \
        osd_scrub_disable_reservation_queuing osd_class_dir osd_open_classes_on_start osd_class_load_list \
        osd_class_default_list osd_agent_max_ops osd_agent_max_low_ops osd_agent_min_evict_effort \
        osd_agent_quantize_effort osd_agent_delay_time osd_agent_hist_halflife osd_agent_slop \
        osd_find_best_info_ignore_history_les osd_uuid osd_data osd_journal osd_journal_size \
        osd_journal_flush_on_shutdown osd_compact_on_start osd_os_flags osd_max_write_size osd_max_pgls \
        osd_client_message_size_cap osd_client_message_cap osd_crush_update_on_start \
        osd_class_update_on_start osd_crush_initial_weight osd_allow_recovery_below_min_size \
        osd_map_share_max_epochs osd_map_cache_size osd_pg_epoch_max_lag_factor \
        osd_inject_bad_map_crc_probability osd_inject_failure_on_pg_removal osd_max_markdown_period \
        osd_max_markdown_count osd_op_thread_timeout osd_op_thread_suicide_timeout \
        osd_op_pq_max_tokens_per_priority osd_op_pq_min_cost osd_recover_clone_overlap osd_num_cache_shards \
        osd_aggregated_slow_ops_logging osd_op_num_threads_per_shard osd_op_num_threads_per_shard_hdd \
        osd_op_num_threads_per_shard_ssd osd_op_num_shards osd_op_num_shards_hdd osd_op_num_shards_ssd \
        osd_skip_data_digest osd_op_queue osd_op_queue_cut_off osd_mclock_scheduler_client_res \
        osd_mclock_scheduler_client_wgt osd_mclock_scheduler_client_lim \
        osd_mclock_scheduler_background_recovery_res osd_mclock_scheduler_background_recovery_wgt \
        osd_mclock_scheduler_background_recovery_lim osd_mclock_scheduler_background_best_effort_res \
        osd_mclock_scheduler_background_best_effort_wgt osd_mclock_scheduler_background_best_effort_lim \
        osd_mclock_scheduler_anticipation_timeout osd_mclock_max_sequential_bandwidth_hdd \
        osd_mclock_max_sequential_bandwidth_ssd osd_mclock_max_capacity_iops_hdd \
        osd_mclock_max_capacity_iops_ssd osd_mclock_force_run_benchmark_on_init osd_mclock_skip_benchmark \
        osd_mclock_profile osd_mclock_override_recovery_settings osd_mclock_iops_capacity_threshold_hdd \
        osd_mclock_iops_capacity_low_threshold_hdd osd_mclock_iops_capacity_threshold_ssd \
        osd_mclock_iops_capacity_low_threshold_ssd osd_read_ec_check_for_errors osd_ec_partial_reads \
        osd_recovery_delay_start osd_recovery_max_active osd_recovery_max_active_hdd \
        osd_recovery_max_active_ssd osd_recovery_max_single_start osd_recovery_max_chunk \
        osd_recovery_max_omap_entries_per_chunk osd_copyfrom_max_chunk osd_push_per_object_cost \
        osd_max_push_cost osd_max_push_objects osd_recover_clone_overlap_limit osd_debug_feed_pullee \
        osd_backfill_scan_min osd_backfill_scan_max osd_extblkdev_plugins osd_heartbeat_min_peers \
        osd_delete_sleep osd_delete_sleep_hdd osd_delete_sleep_ssd osd_delete_sleep_hybrid \
        osd_rocksdb_iterator_bounds_enabled
        mds_beacon_grace mds_heartbeat_reset_grace
        mds_ping_interval mds_metrics_update_interval mds_dir_max_entries
        client_try_dentry_invalidate client_max_retries_on_remount_failure
        client_asio_thread_count client_shutdown_timeout client_collect_and_send_global_metrics
        -tentacle mds_extraordinary_events_dump_interval mds_session_metadata_threshold
        """
}
