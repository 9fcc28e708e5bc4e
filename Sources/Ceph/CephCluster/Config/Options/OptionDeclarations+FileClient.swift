// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options for CephFS clients, cephfs-mirror and ceph-exporter.
    static let fileClient = """
        client_cache_size size basic @mds_client =16384
         Number of directory entries, with their inodes, that a CephFS client keeps cached
        client_cache_mid float advanced @mds_client =0.75
         Fraction of the CephFS client's metadata LRU list that forms its hot segment
        client_use_random_mds bool dev @mds_client
        client_mount_timeout secs advanced @mds_client =300
         How long a client waits for the monitors and MDS daemons while it connects or mounts
        client_tick_interval secs dev @mds_client =1
        client_trace str dev @mds_client
        client_readahead_min size advanced @mds_client =131072
         Smallest prefetch that a CephFS client issues for sequential reads
        client_readahead_max_bytes size advanced @mds_client
         Largest prefetch that a CephFS client issues; 0 leaves the limit to client_readahead_max_periods
        client_readahead_max_periods int advanced @mds_client =4
         Largest CephFS prefetch, in multiples of the file's object size times its stripe count
        client_reconnect_stale bool advanced @mds_client
         Open new MDS sessions after an eviction or blocklisting; unwritten data and open files are lost
        client_snapdir str advanced @mds_client =.snap
         Name of the hidden directory through which CephFS snapshots are listed and created
        client_mountpoint str advanced @mds_client =/
         Directory of the file system that ceph-fuse mounts as its root, like its -r flag
        client_mount_uid int advanced @mds_client =-1
         User id under which libcephfs performs operations; -1 uses the process's own
        client_mount_gid int advanced @mds_client =-1
         Group id under which libcephfs performs operations; -1 uses the process's own
        client_notify_timeout int dev @mds_client =10
        osd_client_watch_timeout int dev @mds_client =30
        client_caps_release_delay secs dev @mds_client =5
        client_quota_df bool advanced @mds_client =true
         Make df show the byte quota of the mounted directory, if it has one, instead of the cluster's \
        capacity
        client_oc bool advanced @mds_client =true
         Cache file data in the CephFS client's memory (the object cacher)
        client_oc_size size advanced !runtime @mds_client =209715200
         Memory for file data cached by a CephFS client
        client_oc_max_dirty size advanced !runtime @mds_client =104857600
         Unflushed file data at which a CephFS client makes new writes wait
        client_oc_target_dirty size advanced !runtime @mds_client =8388608
         Unflushed file data at which a CephFS client begins background writeback
        client_oc_max_dirty_age float advanced !runtime @mds_client =5
         Seconds that written data may stay in a CephFS client's cache before writeback begins
        client_oc_max_objects int advanced !runtime @mds_client =1000
         Number of RADOS objects whose data a CephFS client keeps cached
        client_debug_getattr_caps bool dev @mds_client
        client_debug_force_sync_read bool dev @mds_client
        client_debug_inject_tick_delay secs dev @mds_client
        client_debug_inject_features str dev +quincy !startup @mds_client
        client_max_inline_size size dev @mds_client =4096
        client_inject_release_failure bool dev @mds_client
        client_inject_fixed_oldest_tid bool dev @mds_client
        client_metadata str advanced @mds_client
         Extra comma-separated KEY=VALUE pairs that the client reports to the MDS, shown by 'session ls'
        client_acl_type str advanced @mds_client
         Set to posix_acl to enforce POSIX ACLs in the CephFS client; empty turns ACLs off
        client_permissions bool advanced @mds_client =true
         Enforce file ownership and mode bits in the CephFS client library
        +squid !runtime
        client_dirsize_rbytes bool advanced @mds_client =true
         Report the total size of all files under a directory as its size, instead of its entry count
        +reef !startup
        client_force_lazyio bool advanced @mds_client
         Open all files with LazyIO, which keeps caching under concurrent writers at the cost of coherence
        +squid -tentacle !startup
        client_inject_write_delay_secs secs dev +tentacle.5 @mds_client <0
        client_fscrypt_as bool advanced +umbrella !runtime @mds_client =true
         Apply fscrypt's rules of access to encrypted files
        client_fscrypt_dummy_encryption bool dev +umbrella !runtime @mds_client
         For tests: encrypt new files with a fixed fscrypt key
        client_max_retries_on_remount_failure uint advanced @mds_client =5
         Consecutive failures of the remount that drops kernel dentries before ceph-fuse treats it as fatal
        fuse_use_invalidate_cb bool advanced @mds_client =true
         Let ceph-fuse invalidate a file's pages in the kernel cache when it loses the right to cache them
        fuse_disable_pagecache bool advanced @mds_client
         Open files on ceph-fuse mounts with direct I/O, bypassing the kernel's page cache
        fuse_allow_other bool advanced @mds_client =true
         Give users other than the one who ran ceph-fuse access to the mount
        fuse_default_permissions bool advanced !startup @mds_client
         Have the kernel check file permissions on ceph-fuse mounts, instead of the client library
        fuse_splice_read bool advanced @mds_client =true
         Let libfuse receive requests from the kernel with splice(2), which avoids a copy
        fuse_splice_write bool advanced @mds_client =true
         Let libfuse send replies to the kernel with splice(2), which avoids a copy
        fuse_splice_move bool advanced @mds_client =true
         Let libfuse move pages instead of copying them when it splices
        fuse_big_writes bool advanced @mds_client =true
         Accept FUSE writes larger than one page; libfuse 3 always does
        fuse_max_write size advanced @mds_client
         Largest write request that the kernel sends to ceph-fuse; 0 keeps libfuse's default
        fuse_atomic_o_trunc bool advanced @mds_client =true
         Have the kernel pass O_TRUNC with the open request instead of sending a separate truncate
        fuse_debug bool advanced !no_mon_update !startup @mds_client
         Turn on libfuse's own debug output in ceph-fuse
        fuse_multithreaded bool advanced @mds_client =true
         Serve FUSE requests from several threads instead of one at a time
        fuse_require_active_mds bool advanced @mds_client =true
         Make ceph-fuse fail to mount, instead of waiting, when no MDS is available
        fuse_syncfs_on_mksnap bool advanced @mds_client =true
         Flush the ceph-fuse mount before creating a snapshot, so that the snapshot includes buffered writes
        fuse_set_user_groups bool advanced @mds_client =true
         Take the calling process's supplementary groups into account in ceph-fuse permission checks
        client_try_dentry_invalidate bool dev @mds_client
        client_die_on_failed_remount bool dev @mds_client
        client_die_on_failed_dentry_invalidate bool advanced @mds_client =true
         Abort ceph-fuse if it cannot make the kernel drop cached dentries
        client_check_pool_perm bool advanced @mds_client =true
         Test access to a data pool before the first I/O, so that missing caps fail at once instead of at \
        writeback
        client_use_faked_inos bool dev !no_mon_update !startup @mds_client
        client_fs str advanced !startup @mds_client
         Name of the CephFS file system to mount; empty selects the cluster's default
        client_mds_namespace str dev !startup @mds_client
        fake_statfs_for_testing int dev @mds_client
        debug_allow_any_pool_priority bool dev @mds_client
         Accept a pool recovery_priority outside the usual range of -10 to 10
        client_asio_thread_count uint advanced @mds_client #client <1 =2
         Threads that run asynchronous completions in a CephFS client
        client_quota bool advanced !runtime @mds_client =true
         Enforce CephFS directory quotas in this client
        client_respect_subvolume_snapshot_visibility bool advanced +umbrella !runtime @mds_client
         Hide the snapshots of a subvolume that is set to hide them
        client_file_blockdiff_max_concurrent_object_scans uint advanced +squid @mds_client <1 =16
         Objects examined in parallel to find the blocks of a file that differ between two snapshots
        client_shutdown_timeout secs advanced !runtime @mds_client #client <0 =30
         How long an unmounting client waits for its MDS sessions to close; 0 waits forever
        client_collect_and_send_global_metrics bool advanced !runtime @mds_client #client
         Send all client metrics even to an MDS that does not advertise support for them
        cephfs_mirror_max_concurrent_directory_syncs uint advanced @cephfs-mirror <1 =3
         Directories that cephfs-mirror copies to a peer at the same time, one thread each
        cephfs_mirror_max_datasync_threads uint advanced +umbrella @cephfs-mirror <1 =6
         How many threads copy the data of snapshots at the same time
        cephfs_mirror_distribute_datasync_threads bool advanced +umbrella @cephfs-mirror =true
         Give each snapshot that is being mirrored an equal share of the copying threads
        cephfs_mirror_datasync_files_per_batch uint advanced +umbrella @cephfs-mirror <1 =64
         How many files a copying thread handles before it turns to another snapshot
        cephfs_mirror_blockdiff_min_file_size size advanced +umbrella @cephfs-mirror =16777216
         Smaller files are copied whole, and larger ones only in their changed blocks
        cephfs_mirror_action_update_interval secs advanced @cephfs-mirror <1 =2
         How often cephfs-mirror applies pending changes, such as enabling mirroring for a file system
        cephfs_mirror_restart_mirror_on_blocklist_interval secs advanced @cephfs-mirror <0 =30
         Delay before cephfs-mirror restarts a mirroring instance that was blocklisted; 0 never restarts it
        cephfs_mirror_max_snapshot_sync_per_cycle uint advanced @cephfs-mirror <1 =3
         Snapshots of one directory that cephfs-mirror copies before it gives other directories a turn
        cephfs_mirror_directory_scan_interval uint advanced @cephfs-mirror <1 =10
         Seconds between cephfs-mirror's checks of mirrored directories for new snapshots
        cephfs_mirror_tick_interval secs advanced +umbrella @cephfs-mirror <1 =5
         Time between the periodic checks that the mirror daemon makes for each peer
        cephfs_mirror_max_consecutive_failures_per_directory uint advanced @cephfs-mirror <0 =10
         Sync errors in a row after which cephfs-mirror marks a directory as failed and retries it less often
        cephfs_mirror_retry_failed_directories_interval uint advanced @cephfs-mirror <1 =60
         Seconds before cephfs-mirror tries again to sync a directory marked as failed
        cephfs_mirror_restart_mirror_on_failure_interval secs advanced @cephfs-mirror <0 =20
         Delay before cephfs-mirror restarts a mirroring instance that failed; 0 never restarts it
        cephfs_mirror_mount_timeout secs advanced @cephfs-mirror <0 =10
         How long cephfs-mirror waits to mount the local or the remote file system
        cephfs_mirror_perf_stats_prio int advanced +reef @cephfs-mirror <0 >11 =5
         Priority of cephfs-mirror's perf counters; the manager collects those at or above mgr_stats_threshold
        crimson_cpu_set str advanced +umbrella !startup @osd
         CPUs to which a crimson OSD pins its reactors, as a cpuset(7) list
        crimson_cpu_num uint advanced +umbrella !startup @osd <0 >32
         Number of reactors of a crimson OSD that is not pinned to CPUs
        crimson_memory size advanced +umbrella !startup @osd
         Memory that Seastar manages in one crimson OSD
        crimson_reactor_backend str advanced +umbrella !startup @osd |io_uring |linux-aio |epoll
         The I/O mechanism of Seastar's reactors
        exporter_sock_dir str advanced +quincy !runtime @ceph-exporter =/var/run/ceph/
         Directory in which ceph-exporter looks for the admin sockets of the host's daemons
        exporter_addr str advanced +quincy @ceph-exporter =0.0.0.0
         IP address on which ceph-exporter serves Prometheus metrics
        exporter_http_port int advanced +quincy @ceph-exporter =9926
         TCP port on which ceph-exporter serves Prometheus metrics
        exporter_cert_file str advanced +tentacle @ceph-exporter
         Certificate file with which ceph-exporter serves HTTPS; needs exporter_key_file
        exporter_key_file str advanced +tentacle @ceph-exporter
         Private key file that belongs to exporter_cert_file
        exporter_prio_limit int advanced +quincy !runtime @ceph-exporter =5
         Lowest priority of perf counter that ceph-exporter publishes
        exporter_stats_period int advanced +quincy !runtime @ceph-exporter =5
         Seconds between ceph-exporter's polls of the daemons' perf counters
        exporter_sort_metrics bool advanced +quincy !runtime @ceph-exporter =true
         Group ceph-exporter's output by metric name, in sorted order
        """
}
