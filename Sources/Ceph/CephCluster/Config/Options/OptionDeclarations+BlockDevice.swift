// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options for RBD, rbd-mirror and the immutable object cache.
    static let blockDevice = """
        rbd_default_pool str advanced @rbd =rbd
         Pool that the rbd tool uses when an image spec names none
        rbd_default_data_pool str advanced @rbd
         Separate pool, often erasure-coded, for the data objects of new images; empty uses the image's own \
        pool
        rbd_default_features str advanced !runtime @rbd \
        =layering,exclusive-lock,object-map,fast-diff,deep-flatten
         Features that new format 2 images get, as comma-separated names or a bit mask
        rbd_op_threads uint advanced @rbd =1
         Size of librbd's worker thread pool
        rbd_op_thread_timeout uint advanced @rbd =60
         Seconds a librbd work item may run before its thread is reported as stuck
        rbd_disable_zero_copy_writes bool advanced @rbd =true
         Copy each write buffer on submission, in case the application modifies it while the write is in \
        flight
        rbd_non_blocking_aio bool advanced @rbd =true
         Queue asynchronous I/O for a librbd thread, so that submitting it never blocks the caller
        rbd_cache bool advanced @rbd =true
         Use librbd's in-memory cache, in the mode that rbd_cache_policy selects
        rbd_cache_policy str advanced @rbd |writethrough |writeback |writearound =writearound
         librbd cache mode: writethrough caches reads, writearound buffers writes, writeback does both
        rbd_cache_writethrough_until_flush bool advanced @rbd =true
         Do not buffer writes until the guest has sent one flush, which protects guests that never flush
        rbd_cache_size size advanced @rbd =33554432
         Memory for the librbd cache of each open image
        rbd_cache_max_dirty size advanced @rbd =25165824
         Unflushed data per image at which new writes wait for writeback; 0 makes the cache writethrough
        rbd_cache_target_dirty size advanced @rbd =16777216
         Unflushed data per image at which background writeback begins; keep it below rbd_cache_max_dirty
        rbd_cache_max_dirty_age float advanced @rbd =1
         Seconds that written data may stay in the librbd cache before writeback begins
        rbd_cache_max_dirty_object uint advanced @rbd
         Number of objects the librbd cache tracks per image; 0 derives it from rbd_cache_size
        rbd_cache_block_writes_upfront bool advanced @rbd
         When the cache is full of unflushed data, block the submitting thread instead of delaying the \
        completion
        rbd_parent_cache_enabled bool advanced @rbd
         Read the parent images of clones through the host's ceph-immutable-object-cache daemon
        rbd_concurrent_management_ops uint advanced @rbd <1 =10
         Objects processed in parallel by whole-image operations such as remove, resize and flatten
        rbd_balance_snap_reads bool advanced @rbd
         Spread reads of snapshots over all replicas instead of using only the primary OSD
        +quincy &rbd_read_from_replica_policy
        rbd_localize_snap_reads bool advanced @rbd
         Read snapshots from the nearest replica, going by the client's crush_location
        +quincy &rbd_read_from_replica_policy
        rbd_balance_parent_reads bool advanced @rbd
         Spread reads of a clone's parent image over all replicas instead of using only the primary OSD
        +quincy &rbd_read_from_replica_policy
        rbd_localize_parent_reads bool advanced @rbd
         Read a clone's parent image from the nearest replica, going by the client's crush_location
        +quincy &rbd_read_from_replica_policy
        rbd_sparse_read_threshold_bytes size advanced @rbd =65536
         Smallest extent that librbd fetches with a sparse read, which omits holes; 0 means the object size
        rbd_readahead_trigger_requests uint advanced @rbd =10
         Consecutive sequential reads after which librbd starts to prefetch
        rbd_readahead_max_bytes size advanced @rbd =524288
         Largest prefetch that librbd issues; 0 turns readahead off
        rbd_readahead_disable_after_bytes size advanced @rbd =52428800
         Stop prefetching once this much of an open image was read, leaving readahead to the booted guest; 0 \
        never stops
        rbd_clone_copy_on_read bool advanced @rbd
         Copy a parent's object into the clone when it is first read, not only when it is first written
        rbd_blocklist_on_break_lock bool advanced @rbd =true
         Blocklist the previous owner when breaking an image's exclusive lock, so that it can no longer write
        rbd_blocklist_expire_seconds uint advanced @rbd
         Seconds that the owner of a broken lock stays blocklisted; 0 leaves the duration to the monitors
        +tentacle &mon_osd_blocklist_default_expire
        rbd_request_timed_out_seconds uint advanced @rbd =30
         Seconds without progress from the lock owner before a forwarded operation, such as a resize, is \
        retried
        rbd_skip_partial_discard bool advanced @rbd =true
         Ignore the parts of a discard that are smaller than rbd_discard_granularity_bytes, instead of \
        zeroing them
        rbd_discard_granularity_bytes uint advanced @rbd <4096 >33554432 =65536
         Boundary in bytes, a power of two, to which rbd_skip_partial_discard shrinks each discard
        rbd_enable_alloc_hint bool advanced @rbd =true
         Send the expected object size with writes, so that OSDs can allocate space to suit it
        rbd_compression_hint str basic !runtime @rbd |none |compressible |incompressible =none
         Mark writes as compressible or incompressible, for pools in passive or aggressive compression mode
        rbd_read_from_replica_policy str basic !runtime @rbd |default |balance |localize =default
         Replica that serves image reads: the primary (default), a random one (balance) or the nearest \
        (localize)
        rbd_tracing bool advanced @rbd
         Load the LTTng tracepoints for librbd API calls
        rbd_blkin_trace_all bool advanced @rbd
         Start a Blkin (Zipkin) trace for every librbd I/O request
        rbd_validate_pool bool advanced @rbd =true
         Check that a pool supports self-managed snapshots and overwrites before its first image is created
        +quincy bool dev =true
        rbd_validate_names bool advanced @rbd =true
         Make the rbd tool reject pool, image and snapshot names that contain '/' or '@'
        rbd_invalidate_object_map_on_timeout bool dev @rbd =true
        rbd_auto_exclusive_lock_until_manual_request bool advanced @rbd =true
         Hand the exclusive lock to other clients on request, unless the application acquired it explicitly
        rbd_move_to_trash_on_remove bool basic @rbd
         Make image removal recoverable by sending the image to the RBD trash
        rbd_move_to_trash_on_remove_expire_seconds uint basic @rbd
         Seconds that an image trashed by rbd_move_to_trash_on_remove is protected from purging
        rbd_move_parent_to_trash_on_remove bool basic @rbd
         Let an image with clones be removed: it stays in the trash until its last clone is gone
        rbd_mirroring_resync_after_disconnect bool advanced @rbd
         Start a full resync when a mirrored image was disconnected from the journal for lagging too far
        rbd_mirroring_delete_delay uint advanced @rbd
         Seconds that rbd-mirror keeps its copy in the trash after the primary image is deleted
        rbd_mirroring_replay_delay uint advanced @rbd
         Seconds by which rbd-mirror deliberately lags the primary when it replays a journal
        rbd_mirroring_max_mirroring_snapshots uint advanced @rbd <3 =5
         Mirror snapshots kept per image; at the limit, a new one displaces an existing one
        rbd_default_format uint advanced @rbd =2
         Format of new images: 2, or the deprecated 1, which has no clones or other features
        rbd_default_order uint advanced @rbd =22
         Object size of new images as a power of two; 22 gives 4 MiB objects
        rbd_default_stripe_count uint advanced @rbd
         Objects that one stripe of a new image spans; 0 means no striping across objects
        rbd_default_stripe_unit size advanced @rbd
         Data that a new image writes to one object before moving to the next in the stripe; 0 means the \
        object size
        rbd_default_map_options str advanced @rbd
         Comma-separated kernel RBD options that 'rbd map' applies unless its command line overrides them
        rbd_default_clone_format str advanced !runtime @rbd |1 |2 |auto =auto
         Format of new clones: 1 needs a protected snapshot, 2 needs Mimic clients, auto follows \
        require-min-compat-client
        rbd_journal_order uint advanced @rbd <12 >26 =24
         Size of an image journal's objects as a power of two; 24 gives 16 MiB
        rbd_journal_splay_width uint advanced @rbd =4
         Objects over which an image journal spreads its appends at any one time
        rbd_journal_commit_age float advanced @rbd =5
         Seconds between saves of librbd's commit position in an image journal
        rbd_journal_object_writethrough_until_flush bool advanced @rbd =true
         Do not batch journal appends until the application has sent one flush
        rbd_journal_object_flush_interval uint advanced @rbd
         Batched journal events that trigger a write to the journal object; 0 sets no limit by count
        rbd_journal_object_flush_bytes size advanced @rbd =1048576
         Amount of batched journal data that triggers a write to the journal object
        rbd_journal_object_flush_age float advanced @rbd
         Seconds that journal events may stay batched before they are written; 0 sets no limit by age
        rbd_journal_object_max_in_flight_appends uint advanced @rbd
         Unacknowledged appends allowed on one journal object; 0 is unlimited
        rbd_journal_pool str advanced @rbd
         Pool for the data objects of new image journals; empty uses the image's own pool
        rbd_journal_max_payload_bytes size advanced @rbd =16384
         Largest journal event; bigger writes are recorded as several events
        rbd_journal_max_concurrent_object_sets uint advanced @rbd
         Object sets by which a journal reader such as rbd-mirror may lag before it is disconnected; 0 is \
        unlimited
        rbd_qos_iops_limit uint advanced @rbd
         Reads and writes per second allowed on an open image; 0 is unlimited
        rbd_qos_bps_limit uint advanced @rbd
         Bytes per second, read and written together, allowed on an open image; 0 is unlimited
        rbd_qos_read_iops_limit uint advanced @rbd
         Reads per second allowed on an open image; 0 is unlimited
        rbd_qos_write_iops_limit uint advanced @rbd
         Writes per second allowed on an open image; 0 is unlimited
        rbd_qos_read_bps_limit uint advanced @rbd
         Bytes per second that may be read from an open image; 0 is unlimited
        rbd_qos_write_bps_limit uint advanced @rbd
         Bytes per second that may be written to an open image; 0 is unlimited
        rbd_qos_iops_burst uint advanced @rbd
         Peak operations per second briefly allowed above rbd_qos_iops_limit; 0 allows no bursts
        rbd_qos_bps_burst uint advanced @rbd
         Peak bytes per second briefly allowed above rbd_qos_bps_limit; 0 allows no bursts
        rbd_qos_read_iops_burst uint advanced @rbd
         Peak reads per second briefly allowed above rbd_qos_read_iops_limit; 0 allows no bursts
        rbd_qos_write_iops_burst uint advanced @rbd
         Peak writes per second briefly allowed above rbd_qos_write_iops_limit; 0 allows no bursts
        rbd_qos_read_bps_burst uint advanced @rbd
         Peak bytes per second briefly allowed above rbd_qos_read_bps_limit; 0 allows no bursts
        rbd_qos_write_bps_burst uint advanced @rbd
         Peak bytes per second briefly allowed above rbd_qos_write_bps_limit; 0 allows no bursts
        rbd_qos_iops_burst_seconds uint advanced @rbd <1 =1
         Seconds for which an image can sustain the rate in rbd_qos_iops_burst
        rbd_qos_bps_burst_seconds uint advanced @rbd <1 =1
         Seconds for which an image can sustain the rate in rbd_qos_bps_burst
        rbd_qos_read_iops_burst_seconds uint advanced @rbd <1 =1
         Seconds for which an image can sustain the rate in rbd_qos_read_iops_burst
        rbd_qos_write_iops_burst_seconds uint advanced @rbd <1 =1
         Seconds for which an image can sustain the rate in rbd_qos_write_iops_burst
        rbd_qos_read_bps_burst_seconds uint advanced @rbd <1 =1
         Seconds for which an image can sustain the rate in rbd_qos_read_bps_burst
        rbd_qos_write_bps_burst_seconds uint advanced @rbd <1 =1
         Seconds for which an image can sustain the rate in rbd_qos_write_bps_burst
        rbd_qos_schedule_tick_min uint advanced @rbd <1 =50
         Shortest interval, in milliseconds, at which librbd's QoS throttles release waiting I/O
        rbd_qos_exclude_ops str advanced +quincy !runtime @rbd
         Operations that bypass the QoS limits, as a bit mask or comma-separated names such as discard
        rbd_discard_on_zeroed_write_same bool advanced @rbd =true
         Treat a write-same of zeros as a discard, which frees the space
        rbd_mtime_update_interval uint advanced @rbd <0 =60
         Minimum seconds between updates of an image's modification time; 0 stops the updates
        rbd_atime_update_interval uint advanced @rbd <0 =60
         Minimum seconds between updates of an image's access time; 0 stops the updates
        rbd_io_scheduler str advanced @rbd |none |simple =simple
         Whether librbd delays and merges adjacent writes to an object (simple) or sends each at once (none)
        rbd_io_scheduler_simple_max_delay uint advanced @rbd <0
         Milliseconds the simple scheduler may hold a write for merging; 0 derives the delay from measured \
        latency
        rbd_persistent_cache_mode str advanced @rbd |disabled |rwl |ssd =disabled
         Medium of the host-local persistent write-back cache: rwl for persistent memory, ssd for flash
        rbd_persistent_cache_size uint advanced @rbd <1073741824 =1073741824
         Size in bytes of each image's persistent write-back cache file
        rbd_persistent_cache_path str advanced @rbd =/tmp
         Directory for the persistent write-back cache files; use a DAX mount in rwl mode
        rbd_quiesce_notification_attempts uint dev @rbd <1 =10
        rbd_default_snapshot_quiesce_mode str advanced @rbd |required |ignore-error |skip =required
         Whether snapshot creation needs clients to quiesce I/O, tolerates their failure to, or does not ask
        rbd_plugins str advanced @rbd
         Comma-separated plugins, such as parent_cache or pwl_cache, that librbd loads when it opens an image
        rbd_config_pool_override_update_timestamp uint dev @rbd
        rbd_mirror_journal_commit_age float advanced @rbd-mirror =5
         Seconds between saves of rbd-mirror's replay position in the remote journal
        rbd_mirror_journal_poll_age float advanced @rbd-mirror =5
         Seconds between rbd-mirror's checks of an idle remote journal for new entries
        rbd_mirror_sync_point_update_age float advanced @rbd-mirror =30
         Seconds between checkpoints of a full image sync, from which an interrupted sync resumes
        rbd_mirror_concurrent_image_syncs uint advanced @rbd-mirror =5
         Full image syncs that rbd-mirror runs at the same time
        rbd_mirror_pool_replayers_refresh_interval uint advanced @rbd-mirror =30
         Seconds between rbd-mirror's scans for mirrored pools and their peers
        rbd_mirror_concurrent_image_deletions uint advanced @rbd-mirror <1 =1
         Images that rbd-mirror deletes at the same time
        rbd_mirror_delete_retry_interval float advanced @rbd-mirror =30
         Seconds before rbd-mirror tries a failed image deletion again
        rbd_mirror_image_state_check_interval uint advanced @rbd-mirror <1 =30
         Seconds between rbd-mirror's passes that restart stopped image replayers
        rbd_mirror_leader_heartbeat_interval uint advanced @rbd-mirror <1 =5
         Seconds between heartbeats from a pool's leading rbd-mirror daemon to the others
        rbd_mirror_leader_max_missed_heartbeats uint advanced @rbd-mirror =2
         Leader heartbeats that may be missed before another rbd-mirror daemon tries to take over
        rbd_mirror_leader_max_acquire_attempts_before_break uint advanced @rbd-mirror =3
         Failed attempts to take the leader lock after which an rbd-mirror daemon breaks it
        rbd_mirror_image_policy_type str advanced @rbd-mirror |none |simple =simple
         How images are assigned to a pool's rbd-mirror daemons; simple gives each an equal number
        rbd_mirror_image_policy_migration_throttle uint advanced @rbd-mirror =300
         Seconds that an image stays with one rbd-mirror daemon before rebalancing may move it again
        rbd_mirror_image_policy_update_throttle_interval float advanced @rbd-mirror <1 =1
         Seconds over which changes in the assignment of images to rbd-mirror daemons are batched
        rbd_mirror_image_policy_rebalance_timeout float advanced @rbd-mirror
         Idle seconds after which images are redistributed among rbd-mirror daemons; 0 turns this off
        rbd_mirror_perf_stats_prio int advanced @rbd-mirror <0 >11 =5
         Priority of rbd-mirror's daemon-wide perf counters; the manager collects those at or above \
        mgr_stats_threshold
        rbd_mirror_image_perf_stats_prio int advanced @rbd-mirror <0 >11 =5
         Priority of rbd-mirror's per-image perf counters; the manager collects those at or above \
        mgr_stats_threshold
        rbd_mirror_memory_autotune bool dev @rbd-mirror &rbd_mirror_memory_target =true
        rbd_mirror_memory_target size basic @rbd-mirror &rbd_mirror_memory_autotune =4294967296
         Memory use that rbd-mirror aims for by resizing its caches, if rbd_mirror_memory_autotune is on
        rbd_mirror_memory_base size dev @rbd-mirror &rbd_mirror_memory_autotune =805306368
        rbd_mirror_memory_expected_fragmentation float dev @rbd-mirror &rbd_mirror_memory_autotune <0 >1 =0.15
        rbd_mirror_memory_cache_min size dev @rbd-mirror &rbd_mirror_memory_autotune =134217728
        rbd_mirror_memory_cache_resize_interval float dev @rbd-mirror &rbd_mirror_memory_autotune =5
        rbd_mirror_memory_cache_autotune_interval float dev @rbd-mirror &rbd_mirror_memory_autotune =30
        immutable_object_cache_path str advanced @immutable-objet-cache =/tmp/ceph_immutable_object_cache
         Directory in which ceph-immutable-object-cache stores the objects of parent images
        +quincy @immutable-object-cache
        immutable_object_cache_sock str advanced @immutable-objet-cache \
        =/var/run/ceph/immutable_object_cache_sock
         Unix socket on which librbd clients reach ceph-immutable-object-cache
        +quincy @immutable-object-cache
        immutable_object_cache_max_size size advanced @immutable-objet-cache =1073741824
         Disk space that ceph-immutable-object-cache may fill
        +quincy @immutable-object-cache
        immutable_object_cache_max_inflight_ops uint advanced @immutable-objet-cache =128
         Objects that ceph-immutable-object-cache fetches from RADOS at the same time
        +quincy @immutable-object-cache
        immutable_object_cache_client_dedicated_thread_num uint advanced @immutable-objet-cache =2
         Threads in each client that handle replies from ceph-immutable-object-cache
        +quincy @immutable-object-cache
        immutable_object_cache_watermark float advanced @immutable-objet-cache =0.9
         Fraction of immutable_object_cache_max_size at which least recently used objects are evicted
        +quincy @immutable-object-cache
        immutable_object_cache_qos_schedule_tick_min millisecs advanced @immutable-objet-cache <1 =50
         Shortest interval at which the immutable object cache's throttles are refilled
        +quincy @immutable-object-cache
        immutable_object_cache_qos_iops_limit uint advanced @immutable-objet-cache
         Objects per second that the immutable object cache may fetch from RADOS; 0 is unlimited
        +quincy @immutable-object-cache
        immutable_object_cache_qos_iops_burst uint advanced @immutable-objet-cache
         Peak fetches per second briefly allowed above immutable_object_cache_qos_iops_limit
        +quincy @immutable-object-cache
        immutable_object_cache_qos_iops_burst_seconds secs advanced @immutable-objet-cache <1 =1
         How long the cache can sustain the rate in immutable_object_cache_qos_iops_burst
        +quincy @immutable-object-cache
        immutable_object_cache_qos_bps_limit uint advanced @immutable-objet-cache
         Bytes per second that the immutable object cache may fetch from RADOS; 0 is unlimited
        +quincy @immutable-object-cache
        immutable_object_cache_qos_bps_burst uint advanced @immutable-objet-cache
         Peak bytes per second briefly allowed above immutable_object_cache_qos_bps_limit
        +quincy @immutable-object-cache
        immutable_object_cache_qos_bps_burst_seconds secs advanced @immutable-objet-cache <1 =1
         How long the cache can sustain the rate in immutable_object_cache_qos_bps_burst
        +quincy @immutable-object-cache
        """
}
