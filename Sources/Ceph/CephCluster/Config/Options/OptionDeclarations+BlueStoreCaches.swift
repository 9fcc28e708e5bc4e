// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options for BlueStore's caches, throttles, consistency checks and health warnings.
    static let blueStoreCaches = """
        bluestore_cache_trim_interval float advanced =0.05
         Seconds between passes that shrink BlueStore's caches to their size limits
        bluestore_cache_trim_max_skip_pinned uint dev =1000
        bluestore_cache_type str dev |2q |lru =2q
        bluestore_2q_cache_kin_ratio float dev =0.5
        bluestore_2q_cache_kout_ratio float dev =0.5
        bluestore_cache_size size dev
        bluestore_cache_size_hdd size dev &bluestore_cache_size =1073741824
        bluestore_cache_size_ssd size dev &bluestore_cache_size =3221225472
        bluestore_cache_meta_ratio float dev &bluestore_cache_size =0.45
        bluestore_cache_meta_evict_limit int advanced +squid -tentacle +tentacle.5 &bluestore_cache_meta_ratio =10
         Onodes that a cache shard evicts at a time after it has shrunk; below 2, all excess ones go at once
        bluestore_cache_meta_evict_in_autotune bool advanced +squid -tentacle +tentacle.5 \
        &bluestore_cache_meta_evict_limit &bluestore_cache_autotune =true
         Evict excess onodes after each autotuning step, so that an idle OSD also releases memory
        bluestore_cache_kv_ratio float dev &bluestore_cache_size =0.45
        bluestore_cache_kv_onode_ratio float dev &bluestore_cache_size =0.04
        bluestore_cache_autotune bool dev &bluestore_cache_size &bluestore_cache_meta_ratio =true
        bluestore_cache_autotune_interval float dev &bluestore_cache_autotune =5
        bluestore_cache_age_bin_interval float dev +quincy &bluestore_cache_age_bins_kv \
        &bluestore_cache_age_bins_kv_onode &bluestore_cache_age_bins_meta &bluestore_cache_age_bins_data =1
        bluestore_cache_age_bins_kv str dev +quincy &bluestore_cache_age_bin_interval =1 2 6 24 120 720 0 0 0 0
        bluestore_cache_age_bins_kv_onode str dev +quincy &bluestore_cache_age_bin_interval =0 0 0 0 0 0 0 0 0 \
        720
        bluestore_cache_age_bins_meta str dev +quincy &bluestore_cache_age_bin_interval =1 2 6 24 120 720 0 0 \
        0 0
        bluestore_cache_age_bins_data str dev +quincy &bluestore_cache_age_bin_interval =1 2 6 24 120 720 0 0 \
        0 0
        bluestore_alloc_stats_dump_interval float dev =86400
        bluestore_kvbackend str dev !create =rocksdb
        bluestore_elastic_shared_blobs bool advanced +squid !create =true
         Let new OSDs extend existing shared blobs when cloning objects, so that snapshots create fewer of \
        them
        bluestore_write_v2 bool advanced +tentacle !startup
         Use BlueStore's second-generation write path, from the next start of the OSD
        bluestore_write_v2_random bool advanced +tentacle !startup &bluestore_write_v2
         For testing: choose between the two BlueStore write paths at random each time the OSD starts
        bluestore_allocator str advanced |bitmap |stupid |avl |hybrid |zoned =hybrid
         Data structure that tracks and allocates free space on an OSD's main device
        +quincy |bitmap |stupid |avl |btree |hybrid |zoned
        +reef.8 |bitmap |stupid |avl |btree |hybrid |zoned |hybrid_btree2
        +squid |bitmap |stupid |avl |btree |hybrid |hybrid_btree2
        bluestore_freelist_blocks_per_key size dev =128
        bluestore_bitmapallocator_blocks_per_zone size dev =1024
        bluestore_bitmapallocator_span_size size dev =1024
        bluestore_max_deferred_txc uint advanced =32
         Transactions queued on one PG above which its deferred writes are submitted without waiting for a \
        full batch
        bluestore_max_defer_interval float advanced =3
         Seconds after which pending deferred writes are submitted even if the batch is not full; 0 turns \
        this off
        bluestore_rocksdb_options str advanced \
        =compression=kNoCompression,max_write_buffer_number=4,min_write_buffer_number_to_merge=1,recycle_log\
        _file_num=4,write_buffer_size=268435456,writable_file_max_buffer_size=0,compaction_readahead_size=20\
        97152,max_background_compactions=2,max_total_wal_size=1073741824
         Comma-separated KEY=VALUE tuning for the RocksDB database that holds BlueStore's metadata
        +reef \
        =compression=kLZ4Compression,max_write_buffer_number=64,min_write_buffer_number_to_merge=6,compaction_style=kCompactionStyleLevel,write_buffer_size=16777216,max_background_jobs=4,level0_file_num_compaction_trigger=8,max_bytes_for_level_base=1073741824,max_bytes_for_level_multiplier=8,compaction_readahead_size=2MB,max_total_wal_size=1073741824,writable_file_max_buffer_size=0
        bluestore_rocksdb_options_annex str advanced
         RocksDB settings appended to bluestore_rocksdb_options, to change a few without repeating the rest
        bluestore_rocksdb_cf bool advanced =true
         Shard the RocksDB database of new OSDs into the column families listed in bluestore_rocksdb_cfs
        bluestore_rocksdb_cfs str dev =m(3) p(3,0-12) O(3,0-13)=block_cache={type=binned_lru} L P
        +reef =m(3) p(3,0-12) O(3,0-13)=block_cache={type=binned_lru} L=min_write_buffer_number_to_merge=32 \
        P=min_write_buffer_number_to_merge=32
        bluestore_async_db_compaction bool dev +quincy =true
        bluestore_qfsck_on_mount bool dev +quincy =true
        bluestore_fsck_on_mount bool dev
        bluestore_fsck_on_mount_deep bool dev
        bluestore_fsck_quick_fix_on_mount bool dev
        bluestore_fsck_on_umount bool dev
        bluestore_allocation_from_file bool dev +quincy =true
        bluestore_allocation_recovery_threads uint basic +umbrella !startup &bluestore_allocation_from_file
         Threads that rebuild the allocation map after an unclean stop
        bluestore_debug_fast_recovery_compare_chance float dev +umbrella !startup \
        &bluestore_allocation_recovery_threads
         For tests: how often both ways of rebuilding the allocation map run and are compared
        bluestore_debug_inject_allocation_from_file_failure float dev +quincy
        bluestore_fsck_on_umount_deep bool dev
        bluestore_fsck_on_mkfs bool dev =true
        bluestore_fsck_on_mkfs_deep bool dev
        bluestore_discard_on_mkfs bool advanced +umbrella !create &bdev_enable_discard =true
         Discard the whole device when an OSD is created
        bluestore_sync_submit_transaction bool dev
        bluestore_fsck_read_bytes_cap size advanced !runtime =67108864
         Largest single read that a deep fsck issues while it verifies an object
        bluestore_fsck_quick_fix_threads int advanced =2
         Extra threads that check objects during a shallow (quick-fix) fsck
        bluestore_fsck_shared_blob_tracker_size float dev !runtime &osd_memory_target =0.03125
        bluestore_throttle_bytes size advanced !runtime =67108864
         Total cost, in bytes plus a charge per I/O, of uncommitted transactions at which new ones wait
        bluestore_throttle_deferred_bytes size advanced !runtime =134217728
         Cost of unfinished deferred writes allowed on top of bluestore_throttle_bytes before new ones wait
        bluestore_throttle_cost_per_io size advanced !runtime
         Bytes that each I/O counts for in BlueStore's throttle, on top of its data; 0 uses the _hdd or _ssd \
        variant
        bluestore_throttle_cost_per_io_hdd uint advanced !runtime &bluestore_throttle_cost_per_io =670000
         Bytes that each I/O counts for in the throttle on HDDs, unless bluestore_throttle_cost_per_io is set
        bluestore_throttle_cost_per_io_ssd uint advanced !runtime &bluestore_throttle_cost_per_io =4000
         Bytes that each I/O counts for in the throttle on SSDs, unless bluestore_throttle_cost_per_io is set
        bluestore_deferred_batch_ops uint advanced !runtime <0 >65535
         Deferred writes collected before they are sent to the main device together; 0 uses the _hdd or _ssd \
        variant
        bluestore_deferred_batch_ops_hdd uint advanced !runtime &bluestore_deferred_batch_ops <0 >65535 =64
         Deferred writes per batch on HDDs, unless bluestore_deferred_batch_ops is set
        bluestore_deferred_batch_ops_ssd uint advanced !runtime &bluestore_deferred_batch_ops <0 >65535 =16
         Deferred writes per batch on SSDs, unless bluestore_deferred_batch_ops is set
        bluestore_nid_prealloc int dev =1024
        bluestore_blobid_prealloc uint dev =10240
        bluestore_clone_cow bool advanced !runtime =true
         Clone objects by sharing their extents instead of copying the data
        bluestore_default_buffered_read bool advanced !runtime =true
         Keep data in BlueStore's cache after reading it, unless the client hints that it will not be reused
        bluestore_default_buffered_write bool advanced !runtime
         Keep data in BlueStore's cache after writing it, unless the client hints that it will not be reused
        bluestore_debug_no_reuse_blocks bool dev
        bluestore_debug_small_allocations int dev
        bluestore_debug_too_many_blobs_threshold int dev =24576
        bluestore_debug_freelist bool dev
        bluestore_debug_prefill float dev -squid.1
        bluestore_debug_prefragment_max size dev =1048576
        bluestore_debug_inject_read_err bool dev
        bluestore_debug_randomize_serial_transaction int dev
        bluestore_debug_omit_block_device_write bool dev
        bluestore_debug_fsck_abort bool dev
        bluestore_debug_omit_kv_commit bool dev
        bluestore_debug_permit_any_bdev_label bool dev
        bluestore_debug_random_read_err float dev
        bluestore_debug_legacy_omap bool dev
        bluestore_debug_inject_bug21040 bool dev -squid
        bluestore_debug_inject_csum_err_probability float dev
        bluestore_fsck_error_on_no_per_pool_stats bool advanced
         Count missing per-pool usage statistics as an fsck error instead of a warning
        bluestore_warn_on_bluefs_spillover bool advanced =true
         Raise BLUEFS_SPILLOVER when metadata overflows from the DB device onto the main device
        bluestore_warn_on_legacy_statfs bool advanced =true
         Raise BLUESTORE_LEGACY_STATFS for OSDs that do not track their usage per pool
        bluestore_warn_on_spurious_read_errors bool advanced =true
         Raise BLUESTORE_SPURIOUS_READ_ERRORS when reads succeed only after a retry
        bluestore_warn_on_free_fragmentation float basic +squid !runtime \
        &bluestore_fragmentation_check_period =0.8
         Fragmentation score of free space, from 0 to 1, above which an OSD raises \
        BLUESTORE_FREE_FRAGMENTATION
        bluestore_fragmentation_check_period uint basic +squid !runtime \
        &bluestore_warn_on_free_fragmentation =3600
         Seconds between computations of the free-space fragmentation score; 0 turns them off
        bluestore_slow_ops_warn_lifetime uint advanced +quincy =86400
         Seconds for which a slow operation counts toward BLUESTORE_SLOW_OP_ALERT
        +reef &bluestore_slow_ops_warn_threshold &osd_op_complaint_time
        bluestore_slow_ops_warn_threshold uint advanced +quincy =1
         Slow operations within bluestore_slow_ops_warn_lifetime that raise BLUESTORE_SLOW_OP_ALERT
        +reef &bluestore_slow_ops_warn_lifetime &osd_op_complaint_time
        bluestore_slow_scrub_ops_warn_threshold uint advanced +umbrella &bluestore_slow_ops_warn_threshold =1
         How many slow scrub operations cause a health warning
        bluestore_fsck_error_on_no_per_pool_omap bool advanced
         Count omap data that is not keyed by pool as an fsck error instead of a warning
        bluestore_fsck_error_on_no_per_pg_omap bool advanced
         Count omap data that is not keyed by PG as an fsck error instead of a warning
        bluestore_warn_on_no_per_pool_omap bool advanced =true
         Raise BLUESTORE_NO_PER_POOL_OMAP for OSDs whose omap data is not keyed by pool
        bluestore_warn_on_no_per_pg_omap bool advanced
         Raise BLUESTORE_NO_PER_PG_OMAP for OSDs whose omap data is not keyed by PG
        bluestore_log_op_age float advanced =5
         Seconds after which a BlueStore operation is logged as slow
        bluestore_log_scrub_op_age float advanced +umbrella =5
         Seconds after which a scrub operation counts as slow and is logged
        bluestore_log_omap_iterator_age float advanced =5
         Seconds after which a step of an omap iteration is logged as slow
        bluestore_log_collection_list_age float advanced =60
         Seconds after which listing a PG's objects is logged as slow
        bluestore_debug_enforce_settings str dev |default |hdd |ssd =default
        +squid -tentacle +tentacle.5 |default |hybrid |ssd
        bluestore_allocator_lookup_policy str advanced +squid |hdd_optimized |ssd_optimized |auto =auto
         Where searches for free space begin: after the last allocation (hdd_optimized), at the device's \
        start (ssd_optimized), or by device type
        bluestore_avl_alloc_ff_max_search_count uint dev =100
        bluestore_avl_alloc_ff_max_search_bytes size dev =16777216
        bluestore_avl_alloc_bf_threshold uint dev &bluestore_avl_alloc_bf_free_pct =131072
        bluestore_avl_alloc_bf_free_pct uint dev &bluestore_avl_alloc_bf_threshold =4
        bluestore_hybrid_alloc_mem_cap uint dev =67108864
        bluestore_btree2_alloc_weight_factor float dev +reef.8 =2
        bluestore_volume_selection_policy str dev |rocksdb_original |use_some_extra |fit_to_fast \
        =use_some_extra
        +reef |rocksdb_original |use_some_extra |use_some_extra_enforced |fit_to_fast
        bluestore_volume_selection_reserved_factor float advanced !startup =2
         Multiplier on the expected size of RocksDB's levels when DB device space is reserved for them under \
        use_some_extra
        bluestore_volume_selection_reserved int advanced !startup
         Bytes of the DB device that use_some_extra withholds from RocksDB's overflowing levels; 0 uses the \
        reserved factor instead
        bdev_ioring bool advanced
         Submit block device I/O through io_uring where the kernel supports it, instead of libaio
        bdev_ioring_hipri bool advanced
         With io_uring, busy-poll for completions instead of waiting for interrupts
        bdev_ioring_sqthread_poll bool advanced
         With io_uring, let a kernel thread poll the submission queue, which saves system calls
        bluestore_kv_sync_util_logging_s float advanced !runtime =10
         Seconds between log lines on how idle BlueStore's RocksDB commit thread is; 0 turns them off
        bluestore_fail_eio bool dev +quincy !runtime
        bluestore_zero_block_detection bool dev +quincy !runtime
        bluestore_bluefs_warn_ratio float basic +umbrella !runtime =0.06
         Warn when BlueFS is larger than this share of the main device; 1 never warns
        """
}
