// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options for BlueStore's block devices, BlueFS, allocation and compression.
    static let blueStore = """
        bdev_debug_inflight_ios bool dev
        bdev_inject_crash int dev
        bdev_inject_crash_flush_delay int dev =2
        bdev_aio bool advanced =true
         Use asynchronous I/O on BlueStore's block devices; the kernel device driver does not work without it
        bdev_aio_poll_ms int advanced =250
         Milliseconds that a block device's completion thread waits for events in each poll
        bdev_aio_max_queue_depth int advanced =1024
         Asynchronous I/Os that can be in flight on one block device
        bdev_aio_reap_max int advanced =16
         Completed I/Os collected from the kernel in one call
        bdev_aio_submit_retry_max int advanced +tentacle =16
         Retries of an I/O submission that the kernel refuses with EAGAIN
        bdev_aio_submit_retry_initial_delay_us int advanced +tentacle =125
         Microseconds before the first retry of a refused I/O submission; the delay doubles each time
        bdev_block_size size advanced =4096
         Unit to which BlueStore aligns all I/O on a block device
        bdev_read_buffer_alignment size advanced +quincy =4096
         Memory alignment of the buffers that receive block device reads
        bdev_read_preallocated_huge_buffers str advanced +quincy &bluestore_max_blob_size
         Huge-page read buffers to reserve, as comma-separated SIZE=COUNT pairs with sizes in bytes
        bdev_debug_aio bool dev
        bdev_debug_aio_suicide_timeout float dev =60
        bdev_debug_aio_log_age float dev =5
        bdev_nvme_unbind_from_kernel bool advanced
         Meant to detach an NVMe device from its kernel driver for SPDK; current releases do not read it
        bdev_enable_discard bool advanced
         Send discard (TRIM) commands to the device for space that BlueStore frees
        +reef !runtime &bdev_async_discard_threads
        +umbrella &bdev_async_discard_threads &bluestore_discard_on_mkfs
        bdev_async_discard_threads uint advanced +reef !runtime &bdev_enable_discard <0
         Background threads per device that send discards; 0 sends them inline unless bdev_async_discard is \
        set
        +squid &bdev_enable_discard &bdev_async_discard_max_pending
        bdev_async_discard_max_pending uint advanced +reef.8 !runtime &bdev_async_discard_threads <0 \
        =1000000
         Extents that may wait for a background discard; further ones are freed without it, and 0 is unlimited
        bdev_max_discard_length uint advanced +umbrella !runtime &bdev_enable_discard =2147483648
         Largest range that one discard covers
        bdev_discard_max_bytes size advanced +squid -tentacle +tentacle.5 &bdev_async_discard_max_pending \
        =10737418240
         Data waiting to be discarded on a device at which the OSD raises a health warning
        bdev_debug_discard_sleep uint dev +squid -tentacle +tentacle.5
        bdev_async_discard bool advanced -reef
         Send discards from a background thread instead of inline; needs bdev_enable_discard
        bdev_async_discard bool advanced +reef.8 !runtime &bdev_enable_discard &bdev_async_discard_threads
         Send discards from a background thread instead of inline; needs bdev_enable_discard
        bdev_flock_retry_interval float advanced =0.1
         Seconds between attempts to lock a block device that another process, such as udev, has locked
        bdev_flock_retry uint advanced =3
         Retries before opening a locked block device fails; 0 retries forever
        bluefs_alloc_size size advanced =1048576
         BlueFS allocation unit on dedicated DB and WAL devices
        bluefs_shared_alloc_size size advanced =65536
         BlueFS allocation unit on the main device, which it shares with object data
        bluefs_failed_shared_alloc_cooldown float advanced =600
         Seconds that BlueFS keeps to the smaller BlueStore allocation unit after finding no free extent of \
        its own unit
        bluefs_max_prefetch size advanced =1048576
         Amount that BlueFS reads ahead in sequentially read files
        bluefs_min_log_runway size advanced =1048576
         Unused space in the BlueFS journal below which the journal is extended
        bluefs_max_log_runway size advanced =4194304
         Space added to the BlueFS journal each time it is extended
        bluefs_log_compact_min_ratio float advanced =5
         Compact the BlueFS journal once it is this many times its estimated compacted size
        bluefs_log_compact_min_size size advanced =16777216
         Size below which the BlueFS journal is never compacted automatically
        bluefs_min_flush_size size advanced =524288
         Data that BlueFS buffers for a file before writing it out, unless a flush is forced
        bluefs_compact_log_sync bool advanced
         Block BlueFS writes for the whole of a journal compaction, instead of compacting concurrently
        bluefs_buffered_io bool advanced =true
         Route BlueFS I/O through the kernel's page cache instead of using direct I/O
        bluefs_sync_write bool advanced
         Make BlueFS wait for each device write instead of submitting it asynchronously
        bluefs_wal_envelope_mode bool advanced +tentacle =true
         Frame RocksDB WAL writes with their length, which saves a BlueFS metadata sync; older releases \
        cannot read it
        bluefs_allocator str dev |bitmap |stupid |avl |hybrid =hybrid
        +quincy |bitmap |stupid |avl |btree |hybrid
        +reef.8 |bitmap |stupid |avl |btree |hybrid |hybrid_btree2
        bluefs_log_replay_check_allocations bool advanced =true
         Detect extents that are allocated or freed twice while BlueFS replays its journal at mount
        bluefs_replay_recovery bool dev
        bluefs_replay_recovery_disable_compact bool advanced
         Never compact the BlueFS journal, to leave it untouched while a corrupt OSD is being recovered
        bluefs_check_for_zeros bool dev !runtime &bluestore_retry_disk_reads
        bluefs_spillover_cleaner bool advanced +tentacle.5 !runtime &bluefs_spillover_idle_time \
        &bluefs_spillover_cleaner_work_ratio
         Move BlueFS files that have spilled to the slow device back in the background
        bluefs_spillover_idle_time uint advanced +tentacle.5 !runtime &bluefs_spillover_cleaner <0 =1200
         Seconds between two searches for BlueFS files that have spilled to the slow device
        bluefs_spillover_cleaner_work_ratio float advanced +tentacle.5 !runtime <0.01 >1 =0.1
         Share of its time that the thread which moves spilled BlueFS files may work
        bluefs_debug_force_slow bool dev +tentacle.5 !runtime
        bluefs_check_volume_selector_on_mount bool dev +tentacle !runtime
        bluefs_check_volume_selector_on_umount bool dev -tentacle !runtime
        bluefs_check_volume_selector_often bool dev !startup &bluefs_check_volume_selector_on_umount
        +tentacle &bluefs_check_volume_selector_on_mount
        bluestore_bluefs bool dev !create =true
        bluestore_bluefs_env_mirror bool dev !create
        bluestore_bluefs_max_free size advanced +quincy =10737418240
         Former cap on unused space assigned to BlueFS on the main device; current releases do not read it
        bluestore_bluefs_alloc_failure_dump_interval float advanced
         Minimum seconds between log dumps of the allocator's state when BlueFS cannot allocate; 0 never dumps
        bluestore_spdk_mem size dev =512
        bluestore_spdk_coremask str dev =0x1
        bluestore_spdk_max_io_completion uint dev
        bluestore_spdk_io_sleep uint dev =5
        bluestore_block_path str dev !create
        bluestore_block_size size dev !create =107374182400
        bluestore_block_create bool dev !create &bluestore_block_path &bluestore_block_size =true
        bluestore_block_db_path str dev !create
        bluestore_block_db_size uint dev !create
        +quincy size dev =0
        bluestore_block_db_create bool dev !create &bluestore_block_db_path &bluestore_block_db_size
        bluestore_block_wal_path str dev !create
        bluestore_block_wal_size size dev !create =100663296
        bluestore_block_wal_create bool dev !create &bluestore_block_wal_path &bluestore_block_wal_size
        bluestore_use_ebd bool advanced +tentacle &osd_extblkdev_plugins =true
         Load extended block device plugins, such as VDO's, and check that the OSD's device still has its \
        plugin
        bluestore_bdev_label_multi bool advanced +squid !create =true
         Write copies of the label at several offsets of a new OSD's main device, so that it survives an \
        overwrite
        bluestore_bdev_label_require_all bool advanced +squid !runtime &bluestore_bdev_label_multi =true
         Refuse to start an OSD unless every copy of its device label is intact
        bluestore_bdev_label_multi_upgrade bool advanced +squid !startup
         Let a BlueStore repair add label copies to a main device that has only one label
        bluestore_block_preallocate_file bool dev !create
        bluestore_ignore_data_csum bool dev !runtime
        bluestore_csum_type str advanced !runtime |none |crc32c |crc32c_16 |crc32c_8 |xxhash32 |xxhash64 \
        =crc32c
         Checksum stored with newly written object data and verified on each read; a pool's csum_type \
        overrides it
        bluestore_retry_disk_reads uint advanced !runtime <0 >255 =3
         Times that BlueStore reads data again after a checksum mismatch before it returns EIO
        bluestore_min_alloc_size uint advanced !create
         Allocation unit in bytes, fixed when the OSD is created; 0 uses the _hdd or _ssd variant
        bluestore_min_alloc_size_hdd size advanced !create &bluestore_min_alloc_size =4096
         Allocation unit of OSDs created on HDDs, unless bluestore_min_alloc_size is set
        bluestore_min_alloc_size_ssd size advanced !create &bluestore_min_alloc_size =4096
         Allocation unit of OSDs created on SSDs, unless bluestore_min_alloc_size is set
        bluestore_debug_enforce_min_alloc_size uint dev +tentacle !startup &bluestore_min_alloc_size
        bluestore_use_optimal_io_size_for_min_alloc_size bool advanced +quincy !create \
        &bluestore_min_alloc_size
         Take a new OSD's allocation unit from the optimal I/O size that its device reports
        bluestore_max_alloc_size size advanced !create
         Meant to cap the length of one allocated extent; current releases only log its value
        bluestore_prefer_deferred_size size advanced !runtime
         Writes below this size are committed to the WAL first and reach the main device later; 0 uses the \
        _hdd or _ssd variant
        bluestore_prefer_deferred_size_hdd size advanced !runtime &bluestore_prefer_deferred_size =65536
         On HDDs, writes below this size go through the WAL, unless bluestore_prefer_deferred_size is set
        bluestore_prefer_deferred_size_ssd size advanced !runtime &bluestore_prefer_deferred_size
         On SSDs, writes below this size go through the WAL, unless bluestore_prefer_deferred_size is set
        bluestore_compression_mode str advanced !runtime |none |passive |aggressive |force =none
         Writes to compress unless the pool overrides it: none, those hinted compressible (passive), all not \
        hinted incompressible (aggressive) or all (force)
        bluestore_compression_algorithm str advanced !runtime | |snappy |zlib |zstd |lz4 =snappy
         Algorithm that compresses object data in pools without their own compression_algorithm
        bluestore_compression_min_blob_size size advanced !runtime
         Chunk size for compressing objects that may be accessed randomly; 0 uses the _hdd or _ssd variant
        bluestore_compression_min_blob_size_hdd size advanced !runtime &bluestore_compression_min_blob_size \
        =8192
         Compression chunk size for randomly accessed objects on HDDs, unless \
        bluestore_compression_min_blob_size is set
        +umbrella =65536
        bluestore_compression_min_blob_size_ssd size advanced !runtime &bluestore_compression_min_blob_size \
        =8192
         Compression chunk size for randomly accessed objects on SSDs, unless \
        bluestore_compression_min_blob_size is set
        +quincy =65536
        bluestore_compression_max_blob_size size advanced !runtime
         Chunk size for compressing objects hinted as sequentially read and never overwritten; 0 uses the \
        _hdd or _ssd variant
        bluestore_compression_max_blob_size_hdd size advanced !runtime &bluestore_compression_max_blob_size \
        =65536
         Compression chunk size for sequentially read objects on HDDs, unless \
        bluestore_compression_max_blob_size is set
        bluestore_compression_max_blob_size_ssd size advanced !runtime &bluestore_compression_max_blob_size \
        =65536
         Compression chunk size for sequentially read objects on SSDs, unless \
        bluestore_compression_max_blob_size is set
        bluestore_recompression_min_gain float advanced +tentacle !runtime \
        &bluestore_compression_max_blob_size =1.2
         Ratio of space freed to space written above which an overwrite also recompresses neighboring data
        bluestore_frag_runtime bool advanced +umbrella !runtime &bluestore_frag_static
         Measure how fragmented objects are when they are read
        bluestore_frag_static bool advanced +umbrella !runtime &bluestore_frag_runtime
         Measure how fragmented objects are when they are scrubbed
        bluestore_gc_enable_blob_threshold int dev !runtime
        bluestore_gc_enable_total_threshold int dev !runtime
        bluestore_max_blob_size size dev !runtime
        bluestore_max_blob_size_hdd size dev !runtime &bluestore_max_blob_size =65536
        bluestore_max_blob_size_ssd size dev !runtime &bluestore_max_blob_size =65536
        bluestore_compression_required_ratio float advanced !runtime =0.875
         Largest ratio of compressed to original size at which data is stored compressed
        bluestore_extent_map_shard_max_size size dev =1200
        bluestore_extent_map_shard_target_size size dev =500
        bluestore_extent_map_shard_min_size size dev =150
        bluestore_extent_map_shard_target_size_slop float dev =0.2
        bluestore_extent_map_inline_shard_prealloc_size size dev =256
        bluestore_debug_extent_map_encode_check bool dev +tentacle !startup
        """
}
