// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options for debugging and limiting the OSD, and the options of LevelDB and RocksDB.
    static let osdDebugging = """
        osd_debug_shutdown bool dev
        osd_debug_crash_on_ignored_backoff bool dev
        osd_debug_inject_dispatch_delay_probability float dev
        osd_debug_inject_dispatch_delay_duration float dev =0.1
        osd_debug_drop_ping_probability float dev
        osd_debug_drop_ping_duration int dev
        osd_debug_op_order bool dev
        osd_debug_verify_missing_on_start bool dev
        osd_debug_verify_snaps bool dev
        osd_debug_verify_stray_on_activate bool dev
        osd_debug_skip_full_check_in_backfill_reservation bool dev
        osd_debug_reject_backfill_probability float dev
        osd_debug_inject_copyfrom_error bool dev
        osd_debug_misdirected_ops bool dev
        osd_debug_skip_full_check_in_recovery bool dev
        osd_debug_random_push_read_error float dev
        osd_debug_verify_cached_snaps bool dev
        osd_debug_deep_scrub_sleep float dev
        osd_debug_no_acting_change bool dev
        osd_debug_no_purge_strays bool dev
        osd_skip_check_past_interval_bounds bool dev +reef -squid +tentacle
        osd_debug_pretend_recovery_active bool dev
        osd_enable_op_tracker bool advanced =true
         Track requests in the OSD, for 'dump_ops_in_flight', 'dump_historic_ops' and SLOW_OPS
        osd_num_op_tracker_shard uint advanced =32
         Number of independently locked lists in which an OSD tracks requests in flight
        osd_op_history_size uint advanced =20
         Number of finished OSD requests kept for 'dump_historic_ops'
        osd_op_history_duration uint advanced =600
         Seconds that a finished OSD request stays in 'dump_historic_ops'
        osd_op_history_slow_op_size uint advanced =20
         Number of finished OSD requests kept for 'dump_historic_slow_ops'
        osd_op_history_slow_op_threshold float advanced =10
         Duration, in seconds, from which a finished OSD request is kept for 'dump_historic_slow_ops'
        osd_target_transaction_size int advanced =30
         Number of items per transaction in bulk work such as deleting a PG or trimming osdmaps
        +umbrella uint advanced =30
        osd_delete_sleep float advanced !runtime
         Seconds of pause between the batches that delete a PG; 0 uses the value for the device type
        +quincy @osd
        osd_delete_sleep_hdd float advanced !runtime =5
         Seconds of pause between the batches that delete a PG from an HDD OSD
        +quincy @osd
        osd_delete_sleep_ssd float advanced !runtime =1
         Seconds of pause between the batches that delete a PG from an SSD OSD
        +quincy @osd
        osd_delete_sleep_hybrid float advanced !runtime =1
         Seconds of pause between the batches that delete a PG from an HDD OSD with its WAL on an SSD
        +quincy @osd
        osd_rocksdb_iterator_bounds_enabled bool dev =true
        +quincy @osd
        osd_failsafe_full_ratio float advanced =0.97
         Usage at which an OSD drops writes by itself, whatever the osdmap's full ratio says
        osd_fast_shutdown bool advanced =true
         Exit quickly on SIGTERM or SIGINT instead of tearing down every PG and subsystem in order
        osd_fast_shutdown_timeout int advanced +quincy <0 =15
         Seconds that a fast shutdown may take before the OSD aborts; 0 for no limit
        osd_fast_shutdown_notify_mon bool advanced &osd_fast_shutdown &osd_mon_shutdown_timeout =true
         Ask the monitors to mark the OSD down before a fast shutdown, so that clients move on sooner
        osd_fast_fail_on_connection_refused bool advanced =true
         Report a peer as failed as soon as it refuses a connection, without waiting for the heartbeat grace
        osd_pg_object_context_cache_count int advanced =64
         Number of objects per PG whose metadata stays cached between requests
        osd_tracing bool advanced
         Load the LTTng tracepoints for OSD operations
        osd_function_tracing bool advanced
         Load the LTTng tracepoints for function entry and exit, in builds instrumented for it
        osd_fast_info bool advanced =true
         Persist only the frequently changing part of a PG's info on most writes
        osd_debug_pg_log_writeout bool dev
        osd_loop_before_reset_tphandle uint advanced =64
         Iterations of a long loop after which an OSD worker resets its stuck-thread timer
        threadpool_default_timeout int advanced =60
         Seconds after which an idle thread pool worker that does not wake up counts as stuck
        threadpool_empty_queue_max_wait int advanced =2
         Seconds that an idle thread pool worker sleeps before it checks its queue again
        leveldb_log_to_ceph_log bool advanced -squid =true
         Write LevelDB's own messages to the daemon's log
        leveldb_write_buffer_size size advanced -squid =8388608
         Amount of writes that LevelDB collects in memory before it writes a table file
        leveldb_cache_size size advanced -squid =134217728
         Memory for LevelDB's cache of uncompressed blocks
        leveldb_block_size size advanced -squid
         Uncompressed size of the blocks in LevelDB's table files; 0 uses LevelDB's default
        leveldb_bloom_size int advanced -squid
         Bits per key in LevelDB's Bloom filters; 0 writes no filters
        leveldb_max_open_files int advanced -squid
         Number of files that LevelDB keeps open; 0 uses LevelDB's default
        leveldb_compression bool advanced -squid =true
         Compress LevelDB's table blocks with Snappy
        leveldb_paranoid bool advanced -squid
         Make LevelDB stop with an error at the first sign of corruption
        leveldb_log str advanced -squid =/dev/null
         File for LevelDB's own messages
        leveldb_compact_on_mount bool advanced -squid
         Compact a whole LevelDB database each time it is opened
        rocksdb_log_to_ceph_log bool advanced =true
         Write RocksDB's own messages to the daemon's log instead of its LOG file
        rocksdb_cache_size size advanced !runtime =536870912
         Memory for RocksDB's caches, unless the daemon sizes them itself
        rocksdb_cache_row_ratio float advanced
         Fraction of rocksdb_cache_size used to cache rows instead of blocks
        rocksdb_cache_shard_bits int advanced =4
         Log2 of the number of independently locked parts of RocksDB's block cache
        +umbrella !startup
        rocksdb_cache_type str advanced =binned_lru
         Implementation of RocksDB's block cache: binned_lru, lru or clock
        rocksdb_block_size size advanced =4096
         Uncompressed size of the data blocks in RocksDB's table files
        rocksdb_perf bool advanced
         Collect RocksDB's internal statistics, at some cost in speed; the rocksdb_collect_* options need it
        rocksdb_collect_compaction_stats bool advanced
         Include compaction figures per level when RocksDB's statistics are dumped
        rocksdb_collect_extended_stats bool advanced
         Include all of RocksDB's counters and histograms when its statistics are dumped
        rocksdb_collect_memory_stats bool advanced
         Include the memory use of caches and memtables when RocksDB's statistics are dumped
        rocksdb_delete_range_threshold uint advanced =1048576
         Number of keys from which a range is deleted with one range tombstone instead of key by key
        rocksdb_bloom_bits_per_key uint advanced =20
         Size of RocksDB's Bloom filters per key; more bits avoid more disk reads, and 0 writes no filters
        rocksdb_cache_index_and_filter_blocks bool dev =true
         Keep index and filter blocks in RocksDB's block cache, which bounds the memory that they use
        rocksdb_cache_index_and_filter_blocks_with_high_priority bool dev
         Evict data blocks from RocksDB's block cache before index and filter blocks
        rocksdb_pin_l0_filter_and_index_blocks_in_cache bool dev
         Never evict the index and filter blocks of level 0 files from RocksDB's block cache
        rocksdb_index_type str dev =binary_search
         Index format of RocksDB's table files: binary_search, hash_search or two_level
        rocksdb_partition_filters bool dev
         Split each table file's Bloom filter into parts that are loaded on demand
        rocksdb_metadata_block_size size dev =4096
         Target size of each part of a partitioned RocksDB index or filter
        rocksdb_cf_compact_on_deletion bool dev &rocksdb_cf_compact_on_deletion_sliding_window \
        &rocksdb_cf_compact_on_deletion_trigger
         Schedule a RocksDB table file for compaction when it is dense with tombstones
        +quincy =true
        rocksdb_cf_compact_on_deletion_sliding_window int dev &rocksdb_cf_compact_on_deletion =32768
         Number of consecutive entries in which rocksdb_cf_compact_on_deletion counts tombstones
        rocksdb_cf_compact_on_deletion_trigger int dev &rocksdb_cf_compact_on_deletion =16384
         Number of tombstones within the sliding window that schedules a file for compaction
        mon_rocksdb_options str advanced \
        =write_buffer_size=33554432,compression=kNoCompression,level_compaction_dynamic_level_bytes=true
         RocksDB settings for the monitor's store, as comma-separated NAME=VALUE pairs
        +quincy @mon
        osd_client_op_priority uint advanced =63
         Weight of client requests in the wpq scheduler, from 1 to 63
        osd_recovery_op_priority uint advanced =3
         Weight of recovery messages in the wpq scheduler, unless the pool sets recovery_op_priority
        osd_peering_op_priority uint dev =255
        osd_snap_trim_priority uint advanced =5
         Weight of snapshot trimming in the wpq scheduler, relative to osd_client_op_priority
        osd_snap_trim_cost size advanced =1048576
         Amount of I/O that the scheduler charges for one round of snapshot trimming
        osd_pg_delete_priority uint advanced =5
         Weight of PG deletion in the wpq scheduler, relative to osd_client_op_priority
        osd_pg_delete_cost size advanced =1048576
         Amount of I/O that the scheduler charges for one round of deleting a PG
        osd_scrub_priority uint advanced =5
         Weight of scheduled scrubs in the wpq scheduler, unless the pool sets scrub_priority
        osd_scrub_cost size advanced =52428800
         Amount of I/O that the wpq scheduler charges for one step of a scrub
        osd_scrub_event_cost size advanced +quincy =4096
         Amount of I/O that mClock charges for a scrub event that reads no objects
        osd_requested_scrub_priority uint advanced =120
         Weight in the wpq scheduler of scrubs that an operator requested; Ceph 20.2 does not read it
        +reef =5
        osd_recovery_priority uint advanced =5
         Weight in the wpq scheduler of the work that starts recovery operations
        osd_recovery_cost size advanced =20971520
         Amount of I/O that the wpq scheduler charges for one round of recovery
        osd_recovery_op_warn_multiple uint advanced =16
         Factor by which warnings about slow low-priority operations, such as recovery, are delayed
        osd_mon_shutdown_timeout float advanced =5
         Seconds that a stopping OSD waits for the monitors to mark it down
        osd_shutdown_pgref_assert bool advanced
         Abort if a PG is still referenced when the OSD shuts down, to find leaks
        osd_max_object_size size advanced =134217728
         Largest RADOS object that an OSD allows; writes beyond it fail with EFBIG
        osd_max_object_name_len uint advanced =2048
         Longest object name that an OSD accepts, in bytes
        osd_max_object_namespace_len uint advanced =256
         Longest RADOS namespace name that an OSD accepts, in bytes
        osd_max_attr_name_len uint advanced =100
         Longest xattr name that an OSD accepts, in bytes
        osd_max_attr_size uint advanced
         Largest xattr value that an OSD accepts, in bytes; 0 for no limit
        osd_max_omap_entries_per_request uint advanced =1024
         Most omap entries that one read returns; the client must ask again for the rest
        osd_max_omap_bytes_per_request size advanced =1073741824
         Most omap data that one read returns; the client must ask again for the rest
        osd_max_write_op_reply_len size advanced =64
         Most data that one operation of a write may return, since the PG log has to keep it
        osd_objectstore str advanced !create |bluestore |filestore |memstore |kstore =bluestore
         Storage backend with which a new OSD is created
        +quincy |bluestore |filestore |memstore |kstore |seastore |cyanstore
        +umbrella |bluestore |filestore |memstore |seastore |cyanstore
        osd_objectstore_ideal_list_max uint advanced +tentacle &osd_memory_target =64
         Number of objects that an OSD lists from its backend in one batch
        osd_objectstore_tracing bool advanced
         Load the LTTng tracepoints for the object store
        osd_objectstore_fuse bool advanced
         Mount the OSD's object store with FUSE under its data directory, for debugging
        osd_bench_small_size_max_iops uint advanced =100
         IOPS assumed when limiting the amount that 'ceph tell osd.N bench' writes in blocks under 1 MiB
        osd_bench_large_size_max_throughput size advanced =104857600
         Throughput per second assumed when limiting the amount that an OSD bench writes in larger blocks
        osd_bench_max_block_size size advanced =67108864
         Largest block size that 'ceph tell osd.N bench' accepts
        osd_bench_duration uint advanced =30
         Seconds of work, at the assumed rates, to which the size of an OSD bench is limited
        osd_blkin_trace_all bool advanced
         Start a Blkin (Zipkin) trace for every request that an OSD receives
        osdc_blkin_trace_all bool advanced
         Start a Blkin (Zipkin) trace for every request that a client sends to an OSD
        osd_discard_disconnected_ops bool advanced =true
         Drop queued requests from clients that have disconnected, since they resend them
        osd_memory_target size basic !runtime &bluestore_cache_autotune &osd_memory_cache_min \
        &osd_memory_base &osd_memory_target_autotune <939524096 =4294967296
         Memory use that a BlueStore OSD aims for by resizing its caches; not a hard limit
        osd_memory_target_autotune bool advanced &osd_memory_target
         Let cephadm derive osd_memory_target from the host's RAM and the daemons on it
        osd_memory_target_cgroup_limit_ratio float advanced &osd_memory_target <0 >1 =0.8
         Fraction of a container's memory limit used as the default osd_memory_target; 0 ignores the limit
        osd_memory_base size dev !runtime &bluestore_cache_autotune =805306368
        osd_memory_expected_fragmentation float dev !runtime &bluestore_cache_autotune <0 >1 =0.15
        osd_memory_cache_min size dev !runtime &bluestore_cache_autotune <134217728 =134217728
        osd_memory_cache_resize_interval float dev &bluestore_cache_autotune =1
        memstore_device_bytes size advanced =1073741824
         Capacity that an OSD with the in-memory test backend reports
        memstore_page_set bool advanced
         Let the in-memory test backend hold object data in fixed-size pages instead of buffer lists
        memstore_page_size size advanced =65536
         Size of the pages used with memstore_page_set
        memstore_debug_omit_block_device_write bool dev &bluestore_debug_omit_block_device_write
        objectstore_blackhole bool advanced
         For tests: silently discard every transaction submitted to the object store
        """
}
