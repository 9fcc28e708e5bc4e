import ByteText

/// One entry of `mon_rocksdb_options`, such as `write_buffer_size=4M`.
///
/// The RocksDB in `ceph-mon` may be older than the linked library, and is built with fewer algorithms. It refuses some files that
/// the library can write, and silently drops a compressed log. An entry is therefore applied only if it is known to be portable:
/// every `ceph-mon` reads the files that result. An option that a newer library adds is ignored until it is listed here.
struct RocksDBSetting {
    let text: String

    /// Splits a list as Ceph does: at commas, semicolons and newlines, except within braces.
    static func all(in list: String) -> [RocksDBSetting] {
        var depth = 0
        let parts = list.split { character in
            if character == "{" { depth += 1 } else if character == "}" { depth = max(0, depth - 1) }
            return depth == 0 && ",;\n".contains(character)
        }
        return parts.filter { !$0.allSatisfy(\.isCephSpace) }.map { RocksDBSetting(text: String($0)) }
    }

    var name: String { String(text.prefix { $0 != "=" }.filter { !$0.isCephSpace }) }
    var value: String { String(text.drop { $0 != "=" }.dropFirst().filter { !$0.isCephSpace }) }

    /// Whether Ceph interprets the entry itself. RocksDB's parser rejects it.
    var isInterpretedByCeph: Bool {
        ["compaction_threads", "flusher_threads", "compact_on_mount", "disableWAL"].contains(name)
    }

    var isPortable: Bool {
        // `compression_opts.level` sets one field of an option.
        let option = name.prefix { $0 != "." }
        guard Self.compressionOptions.contains(option) else { return Self.portableOptions.contains(option) }
        return value.split { ":{}".contains($0) }.allSatisfy(Self.portableCompressions.contains)
    }

    private static let compressionOptions = words("compression bottommost_compression compression_per_level")

    /// Ceph builds its RocksDB without Zstandard and bzip2.
    private static let portableCompressions = words(
        """
        kNoCompression kDisableCompressionOption kSnappyCompression kLZ4Compression kLZ4HCCompression kZlibCompression
        """)

    private static let portableOptions = words(
        [layout, memory, compaction, inputOutput, threads, checks, diagnostics].joined(separator: " "))

    /// These options decide where files are, or how they are read. `ceph-mon` obeys them too, so ignoring one would hide its
    /// data from swift-ceph-mon, or the other way round.
    private static let layout = "wal_dir num_levels compaction_style wal_recovery_mode"

    private static let memory = """
        write_buffer_size db_write_buffer_size max_write_buffer_number min_write_buffer_number_to_merge
        max_write_buffer_number_to_maintain max_write_buffer_size_to_maintain arena_block_size memtable_huge_page_size
        memtable_prefix_bloom_size_ratio memtable_whole_key_filtering bloom_locality optimize_filters_for_hits
        max_open_files table_cache_numshardbits max_sequential_skip_in_iterations
        """

    private static let compaction = """
        disable_auto_compactions compaction_pri compaction_options_universal compaction_options_fifo ttl
        periodic_compaction_seconds level0_file_num_compaction_trigger level0_slowdown_writes_trigger
        level0_stop_writes_trigger level_compaction_dynamic_level_bytes level_compaction_dynamic_file_size
        max_bytes_for_level_base max_bytes_for_level_multiplier max_bytes_for_level_multiplier_additional
        target_file_size_base target_file_size_multiplier max_compaction_bytes ignore_max_compaction_bytes_for_input
        soft_pending_compaction_bytes_limit hard_pending_compaction_bytes_limit delayed_write_rate
        compression_opts bottommost_compression_opts sample_for_compression
        """

    private static let inputOutput = """
        allow_fallocate allow_mmap_reads use_direct_reads use_direct_io_for_flush_and_compaction use_fsync bytes_per_sync
        wal_bytes_per_sync strict_bytes_per_sync compaction_readahead_size log_readahead_size advise_random_on_open
        access_hint_on_compaction_start random_access_max_buffer_size writable_file_max_buffer_size
        rate_limiter_bytes_per_sec max_total_wal_size max_manifest_file_size manifest_preallocation_size
        delete_obsolete_files_period_micros avoid_unnecessary_blocking_io avoid_flush_during_shutdown is_fd_close_on_exec
        WAL_ttl_seconds WAL_size_limit_MB max_bgerror_resume_count bgerror_resume_retry_interval
        """

    private static let threads = """
        max_background_jobs max_background_compactions max_background_flushes max_subcompactions max_file_opening_threads
        use_adaptive_mutex allow_concurrent_memtable_write enable_pipelined_write enable_write_thread_adaptive_yield
        write_thread_max_yield_usec write_thread_slow_yield_usec max_write_batch_group_size_bytes
        """

    private static let checks = """
        paranoid_checks paranoid_file_checks force_consistency_checks flush_verify_memtable_count
        check_flush_compaction_key_order verify_sst_unique_id_in_manifest memtable_protection_bytes_per_key
        skip_stats_update_on_db_open skip_checking_sst_file_sizes_on_db_open fail_if_options_file_error
        """

    private static let diagnostics = """
        info_log_level db_log_dir keep_log_file_num max_log_file_size log_file_time_to_roll stats_dump_period_sec
        stats_persist_period_sec stats_history_buffer_size report_bg_io_stats dump_malloc_stats enable_thread_tracking
        """

    private static func words(_ list: String) -> Set<Substring> {
        Set(list.split(whereSeparator: \.isCephSpace))
    }
}
