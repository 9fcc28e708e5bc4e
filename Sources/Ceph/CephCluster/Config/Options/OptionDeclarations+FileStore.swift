// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options for KStore, FileStore and its journal, librados and manager modules.
    static let fileStore = """
        kstore_max_ops uint advanced -umbrella =512
         Operations in flight at which the experimental KStore backend makes new transactions wait
        kstore_max_bytes size advanced -umbrella =67108864
         Data in flight at which the experimental KStore backend makes new transactions wait
        kstore_backend str advanced -umbrella =rocksdb
         Key-value database in which KStore keeps objects and their metadata
        kstore_rocksdb_options str advanced -umbrella =compression=kNoCompression
         Comma-separated KEY=VALUE tuning for KStore's RocksDB database
        kstore_fsck_on_mount bool advanced -umbrella
         Run KStore's consistency check each time the OSD starts
        kstore_fsck_on_mount_deep bool advanced -umbrella =true
         Request a deep check when kstore_fsck_on_mount is on
        kstore_nid_prealloc uint advanced -umbrella =1024
         Object ids that KStore reserves with one database update
        kstore_sync_transaction bool advanced -umbrella
         Commit each KStore transaction in the submitting thread instead of batching commits
        kstore_sync_submit_transaction bool advanced -umbrella
         Hand KStore transactions to the database in the submitting thread, and batch only the sync
        kstore_onode_map_size uint advanced -umbrella =1024
         Objects per PG whose metadata KStore keeps cached
        kstore_default_stripe_size size advanced -umbrella =65536
         Size of the pieces, one per database value, into which KStore splits object data
        filestore_rocksdb_options str dev \
        =max_background_jobs=10,compaction_readahead_size=2097152,compression=kNoCompression
        filestore_omap_backend str dev |leveldb |rocksdb =rocksdb
        filestore_omap_backend_path str dev
        filestore_wbthrottle_enable bool advanced =true
         Flush FileStore's written data in the background, to bound the work left for each sync
        filestore_wbthrottle_btrfs_bytes_start_flusher size advanced =41943040
         Unflushed data at which FileStore on Btrfs begins background writeback
        filestore_wbthrottle_btrfs_bytes_hard_limit size advanced =419430400
         Unflushed data at which FileStore on Btrfs blocks new writes
        filestore_wbthrottle_btrfs_ios_start_flusher uint advanced =500
         Unflushed writes at which FileStore on Btrfs begins background writeback
        filestore_wbthrottle_btrfs_ios_hard_limit uint advanced =5000
         Unflushed writes at which FileStore on Btrfs blocks new writes
        filestore_wbthrottle_btrfs_inodes_start_flusher uint advanced =500
         Files with unflushed data at which FileStore on Btrfs begins background writeback
        filestore_wbthrottle_xfs_bytes_start_flusher size advanced =41943040
         Unflushed data at which FileStore on XFS begins background writeback
        filestore_wbthrottle_xfs_bytes_hard_limit size advanced =419430400
         Unflushed data at which FileStore on XFS blocks new writes
        filestore_wbthrottle_xfs_ios_start_flusher uint advanced =500
         Unflushed writes at which FileStore on XFS begins background writeback
        filestore_wbthrottle_xfs_ios_hard_limit uint advanced =5000
         Unflushed writes at which FileStore on XFS blocks new writes
        filestore_wbthrottle_xfs_inodes_start_flusher uint advanced =500
         Files with unflushed data at which FileStore on XFS begins background writeback
        filestore_wbthrottle_btrfs_inodes_hard_limit uint advanced =5000
         Files with unflushed data at which FileStore on Btrfs blocks new writes
        filestore_wbthrottle_xfs_inodes_hard_limit uint advanced =5000
         Files with unflushed data at which FileStore on XFS blocks new writes
        filestore_odsync_write bool dev
        filestore_index_retry_probability float dev
        filestore_debug_inject_read_err bool dev
        filestore_debug_random_read_err float dev -tentacle
        filestore_debug_omap_check bool dev
        filestore_omap_header_cache_size size dev =1024
        filestore_max_inline_xattr_size size dev
        filestore_max_inline_xattr_size_xfs size dev =65536
        filestore_max_inline_xattr_size_btrfs size dev =2048
        filestore_max_inline_xattr_size_other size dev =512
        filestore_max_inline_xattrs uint dev
        filestore_max_inline_xattrs_xfs uint dev =10
        filestore_max_inline_xattrs_btrfs uint dev =10
        filestore_max_inline_xattrs_other uint dev =2
        filestore_max_xattr_value_size size dev
        filestore_max_xattr_value_size_xfs size dev =65536
        filestore_max_xattr_value_size_btrfs size dev =65536
        filestore_max_xattr_value_size_other size dev =1024
        filestore_sloppy_crc bool dev
        filestore_sloppy_crc_block_size size dev =65536
        filestore_max_alloc_hint_size size dev =1048576
        filestore_max_sync_interval float advanced =5
         Longest time in seconds between the file system syncs that let FileStore trim its journal
        filestore_min_sync_interval float dev =0.01
        filestore_btrfs_snap bool dev =true
        filestore_btrfs_clone_range bool advanced =true
         Clone objects on Btrfs by sharing extents instead of copying the data
        filestore_zfs_snap bool dev
        filestore_fsync_flushes_journal_data bool dev
        filestore_fiemap bool advanced
         Find the holes in sparse FileStore objects with the FIEMAP ioctl
        filestore_punch_hole bool advanced
         Zero ranges of FileStore objects by deallocating them with fallocate(2)
        filestore_seek_data_hole bool advanced
         Find the holes in sparse FileStore objects with SEEK_DATA and SEEK_HOLE
        filestore_splice bool advanced
         Copy data between FileStore's files with splice(2)
        filestore_fadvise bool advanced =true
         Drop data from the page cache after FileStore flushes it, if the client hinted that it is not needed
        filestore_collect_device_partition_information bool advanced =true
         Include the partition and device that hold a FileStore in the OSD's metadata
        filestore_xfs_extsize bool advanced
         Turn allocation hints into XFS extent size hints, to reduce fragmentation
        filestore_journal_parallel bool dev
        filestore_journal_writeahead bool dev
        filestore_journal_trailing bool dev
        filestore_queue_max_ops uint advanced =50
         Operations waiting to be applied at which FileStore blocks new ones
        filestore_queue_max_bytes size advanced =104857600
         Data waiting to be applied at which FileStore blocks new operations
        filestore_caller_concurrency int dev =10
        filestore_expected_throughput_bytes float advanced =209715200
         Bytes per second that the disk is assumed to sustain; scales the delays of FileStore's throttles
        filestore_expected_throughput_ops float advanced =200
         Operations per second that the disk is assumed to sustain; scales the delays of FileStore's queue \
        throttle
        filestore_queue_max_delay_multiple float dev
        filestore_queue_high_delay_multiple float dev
        filestore_queue_max_delay_multiple_bytes float dev
        filestore_queue_high_delay_multiple_bytes float dev
        filestore_queue_max_delay_multiple_ops float dev
        filestore_queue_high_delay_multiple_ops float dev
        filestore_queue_low_threshhold float dev =0.3
        filestore_queue_high_threshhold float dev =0.9
        filestore_op_threads int advanced =2
         Threads that apply FileStore transactions to the file system
        filestore_op_thread_timeout int advanced =60
         Seconds on one operation after which a FileStore thread is reported as stuck
        filestore_op_thread_suicide_timeout int advanced =180
         Seconds that a FileStore thread may be stuck before the OSD aborts
        filestore_commit_timeout float advanced =600
         Seconds that a FileStore sync may take before the OSD aborts
        filestore_fiemap_threshold size dev =4096
        filestore_merge_threshold int dev =-10
         File count below which FileStore merges subdirectories; negative turns merging off, as \
        expected_num_objects requires
        filestore_split_multiple int dev =2
        filestore_split_rand_factor uint dev =20
        filestore_update_to int dev =1000
        filestore_blackhole bool dev
        filestore_fd_cache_size int dev =128
        filestore_fd_cache_shards int dev =16
        filestore_ondisk_finisher_threads int dev =1
        filestore_apply_finisher_threads int dev =1
        filestore_dump_file str dev
        filestore_kill_at int dev
        filestore_inject_stall int dev
        filestore_fail_eio bool dev =true
        filestore_debug_verify_split bool dev
        journal_dio bool dev =true
        journal_aio bool dev =true
        journal_force_aio bool dev
        journal_block_size size dev =4096
        journal_block_align bool dev =true
        journal_write_header_frequency uint dev
        journal_max_write_bytes size advanced =10485760
         Most data that FileStore combines into one journal write
        journal_max_write_entries int advanced =100
         Most transactions that FileStore combines into one journal write
        journal_throttle_low_threshhold float dev =0.6
        journal_throttle_high_threshhold float dev =0.9
        journal_throttle_high_multiple float dev
        journal_throttle_max_multiple float dev
        journal_align_min_size size dev =65536
        journal_replay_from int dev
        mgr_stats_threshold int advanced <0 >11 =5
         Lowest priority of perf counter that daemons report to the manager
        +quincy @mgr
        mgr_module_monitor_interval int advanced +umbrella @mgr <0 =5
         Seconds between samples of the CPU and memory that manager modules use
        journal_zero_on_create bool dev
        journal_ignore_corruption bool dev
        journal_discard bool dev
        fio_dir str advanced =/tmp/fio
         Data directory for benchmarks that drive an object store through Ceph's fio engine
        rados_mon_op_timeout secs advanced !runtime <0
         How long librados waits for a monitor's reply before it fails with ETIMEDOUT; 0 waits forever
        rados_osd_op_timeout secs advanced !runtime <0
         How long librados waits for an OSD's reply before it fails with ETIMEDOUT; 0 waits forever
        rados_replica_read_policy str advanced +tentacle !runtime |default |balance |localize =default
         Replica that serves librados reads: the primary (default), a random one (balance) or the nearest \
        (localize)
        rados_replica_read_policy_on_objclass bool advanced +tentacle
         Let object class calls be served by replicas too, instead of always by the primary OSD
        rados_tracing bool advanced
         Load the LTTng tracepoints for librados API calls
        cephadm_path str advanced @mgr =/usr/sbin/cephadm
         Location of the cephadm executable that the manager's cephadm module deploys to hosts
        mgr_max_pg_num_change int advanced @mgr =128
         Most PGs by which the manager lets a pool's pg_num run ahead of its pgp_num while splitting
        mgr_max_pg_creating uint advanced +tentacle @mgr =1024
         Most PGs that the manager lets be in creation at once while it raises pg_num
        mgr_module_path str advanced @mgr =/usr/share/ceph/mgr
         Directory from which the manager loads its Python modules
        mgr_standby_modules bool advanced =true
         Run modules such as the dashboard on standby managers too, where they typically redirect to the \
        active one
        +quincy @mgr
        mgr_disabled_modules str advanced !startup @mgr &mgr_module_path =diskprediction_local
         Comma-separated modules that the manager skips when it scans mgr_module_path
        +quincy =
        mgr_subinterpreter_modules str advanced +tentacle !startup @mgr
         Manager modules that each run in their own Python subinterpreter; * selects all
        mgr_initial_modules str basic !no_mon_update !cluster_create @mon =restful iostat nfs
         Space-separated manager modules enabled when a cluster is created; later changes have no effect
        +quincy @mon @common @mgr
        +tentacle =iostat nfs nvmeof
        mgr_module_load_delay millisecs dev +squid !runtime @mgr &mgr_module_load_delay_name
        mgr_module_load_delay_name str dev +squid !runtime @mgr &mgr_module_load_delay
        mgr_module_load_expiration millisecs dev +squid !runtime @mgr =20000
        """
}
