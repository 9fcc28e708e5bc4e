// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// RGW options for NFS, zones and realms, logging and garbage collection.
    static let gatewayIdentity = """
        rgw_num_control_oids int advanced @rgw =8
         RADOS objects through which gateways notify each other of metadata cache invalidations
        +tentacle &rgw_cache_enabled &rgw_max_control_aio
        rgw_max_control_aio int advanced +tentacle @rgw &rgw_num_control_oids =8
         Control objects that a gateway sets up or releases in parallel at startup and shutdown
        rgw_num_rados_handles uint advanced -quincy @rgw =1
         Former number of librados connections per gateway; current releases do not read it
        rgw_verify_ssl bool advanced @rgw &rgw_keystone_verify_ssl =true
         Check TLS certificates when the gateway makes HTTPS requests, such as to other zones
        rgw_enable_jwks_url_verification bool advanced +reef.8 @rgw
         Match an OIDC provider's thumbprints against its JWKS endpoint's TLS certificate instead of its \
        signing certificates
        rgw_nfs_lru_lanes int advanced @rgw =5
         Independently locked LRU lists that recycle file handles in RGW's NFS export
        rgw_nfs_lru_lane_hiwat int advanced @rgw =911
         File handles per LRU list above which RGW's NFS export reclaims unused ones
        rgw_nfs_fhcache_partitions int advanced @rgw =3
         Independently locked partitions of the NFS file handle lookup table
        rgw_nfs_fhcache_size int advanced @rgw =2017
         Slots in each partition of the NFS file handle lookup table
        rgw_nfs_namespace_expire_secs int advanced @rgw <1 =300
         Seconds before cached NFS directory entries expire, so that changes made through S3 become visible
        rgw_nfs_max_gc int advanced @rgw <1 =300
         Cached NFS directory entries that one cleanup cycle examines for expiry
        rgw_nfs_write_completion_interval_s int advanced @rgw =10
         Seconds without a write after which an upload through stateless NFS (v3) is finalized
        rgw_nfs_s3_fast_attrs bool advanced @rgw
         Speed up NFS listings by taking size and time from the bucket index; stored Unix owners and modes \
        are not shown
        rgw_nfs_run_gc_threads bool advanced @rgw
         Let NFS (librgw) instances run garbage collection too
        rgw_nfs_run_lc_threads bool advanced @rgw
         Let NFS (librgw) instances apply bucket lifecycle rules too
        rgw_nfs_run_quota_threads bool advanced @rgw
         Let NFS (librgw) instances refresh quota usage statistics too
        +umbrella =true
        rgw_nfs_run_restore_threads bool advanced +tentacle @rgw
         Let NFS (librgw) instances process restores from cloud tiers too
        rgw_nfs_run_sync_thread bool advanced @rgw
         Let NFS (librgw) instances take part in multisite replication too
        rgw_nfs_frontends str basic +reef @rgw &rgw_frontends =rgw-nfs
         Frontends that an NFS (librgw) instance starts, in the syntax of rgw_frontends
        rgw_rados_pool_autoscale_bias float advanced @rgw <0.01 >100000 =4
         pg_autoscale_bias that RGW sets on the omap-heavy metadata pools it creates
        rgw_rados_pool_recovery_priority uint advanced @rgw <18446744073709551606 >10 =5
         recovery_priority that RGW sets on the omap-heavy metadata pools it creates
        rgw_zone str advanced @rgw &rgw_zonegroup &rgw_realm
         Name of the zone that this gateway serves; empty selects the default zone
        rgw_zone_id str advanced +quincy @rgw &rgw_zone &rgw_zonegroup &rgw_realm
         Zone that this gateway serves, given by id instead of by name
        rgw_zone_root_pool str advanced @rgw &rgw_zonegroup_root_pool &rgw_realm_root_pool \
        &rgw_period_root_pool =.rgw.root
         Pool that stores the configuration of zones
        rgw_default_zone_info_oid str advanced @rgw =default.zone
         RADOS object that records which zone is the default
        rgw_region str advanced @rgw &rgw_zonegroup
         Region of this gateway; regions predate zonegroups, so set rgw_zonegroup instead
        rgw_region_root_pool str advanced @rgw &rgw_zonegroup_root_pool =.rgw.root
         Pool of pre-zonegroup region data; also the fallback when a realm, period or zonegroup root pool is \
        empty
        rgw_default_region_info_oid str advanced @rgw &rgw_default_zonegroup_info_oid =default.region
         RADOS object that recorded the default region before zonegroups replaced regions
        rgw_zonegroup str advanced @rgw &rgw_zone &rgw_realm
         Name of the zonegroup that this gateway belongs to; empty selects the default zonegroup
        rgw_zonegroup_id str advanced +quincy @rgw &rgw_zone &rgw_zonegroup &rgw_realm
         Zonegroup that this gateway belongs to, given by id instead of by name
        rgw_zonegroup_root_pool str advanced @rgw &rgw_zone_root_pool &rgw_realm_root_pool \
        &rgw_period_root_pool =.rgw.root
         Pool that stores the configuration of zonegroups
        rgw_default_zonegroup_info_oid str advanced @rgw =default.zonegroup
         RADOS object that records which zonegroup is the default
        rgw_realm str advanced @rgw
         Name of the multisite realm that this gateway belongs to; empty selects the default realm
        rgw_realm_id str advanced +quincy @rgw
         Realm that this gateway belongs to, given by id instead of by name
        rgw_realm_root_pool str advanced @rgw &rgw_zonegroup_root_pool &rgw_zone_root_pool \
        &rgw_period_root_pool =.rgw.root
         Pool that stores the configuration of realms
        rgw_default_realm_info_oid str advanced @rgw =default.realm
         RADOS object that records which realm is the default
        rgw_period_root_pool str advanced @rgw &rgw_zonegroup_root_pool &rgw_zone_root_pool \
        &rgw_realm_root_pool =.rgw.root
         Pool that stores periods, the versions of a realm's multisite configuration
        rgw_period_latest_epoch_info_oid str dev @rgw =.latest_epoch
        rgw_log_nonexistent_bucket bool advanced @rgw &rgw_enable_ops_log
         Include requests for buckets that do not exist in the operations log
        rgw_log_object_name str advanced @rgw &rgw_enable_ops_log =%Y-%m-%d-%H-%i-%n
         Name pattern of operations log objects: strftime codes, %i for the bucket's id and %n for its name
        rgw_log_object_name_utc bool advanced @rgw &rgw_enable_ops_log &rgw_log_object_name
         Expand the date in rgw_log_object_name in UTC instead of local time
        rgw_usage_max_shards int advanced @rgw &rgw_enable_usage_log =32
         RADOS objects over which the usage log is spread
        rgw_usage_max_user_shards int advanced @rgw &rgw_enable_usage_log <1 =1
         Usage log objects over which one user's records are spread
        rgw_enable_ops_log bool advanced @rgw &rgw_log_nonexistent_bucket &rgw_log_object_name \
        &rgw_ops_log_rados &rgw_ops_log_socket_path
         Record every request in the operations log, which goes to RADOS, a file or a socket
        +quincy &rgw_log_nonexistent_bucket &rgw_log_object_name &rgw_ops_log_rados &rgw_ops_log_socket_path \
        &rgw_ops_log_file_path
        rgw_enable_usage_log bool advanced @rgw &rgw_usage_max_shards
         Record request and byte counts per user and bucket, for 'radosgw-admin usage show'
        rgw_ops_log_rados bool advanced @rgw &rgw_enable_ops_log =true
         Store the operations log in the zone's log pool, where it is not trimmed automatically
        +reef &rgw_enable_ops_log &rgw_log_object_name_utc &rgw_log_object_name =false
        rgw_ops_log_socket_path str advanced @rgw &rgw_enable_ops_log &rgw_ops_log_data_backlog
         Unix socket on which the gateway streams its operations log
        rgw_ops_log_file_path str advanced @rgw &rgw_enable_ops_log &rgw_ops_log_data_backlog
         File to which the gateway appends its operations log
        +quincy &rgw_enable_ops_log
        +reef ~/var/log/ceph/ops-log-$cluster-$name.log
        rgw_ops_log_data_backlog size advanced @rgw &rgw_enable_ops_log &rgw_ops_log_socket_path \
        &rgw_ops_log_file_path =5242880
         Operations log data buffered for a slow socket or file before entries are dropped
        +quincy &rgw_enable_ops_log &rgw_ops_log_socket_path
        rgw_fcgi_socket_backlog int advanced -quincy @rgw &rgw_host &rgw_socket_path =1024
         Length of the listen queue of the FastCGI frontend's socket
        rgw_usage_log_flush_threshold int advanced @rgw &rgw_enable_usage_log &rgw_usage_log_tick_interval \
        =1024
         Buffered usage records above which the gateway writes them out ahead of schedule
        rgw_usage_log_tick_interval int advanced @rgw &rgw_enable_usage_log &rgw_usage_log_flush_threshold =30
         Seconds between writes of buffered usage records to RADOS
        rgw_init_timeout int basic @rgw =300
         Seconds that a gateway may take to start before it gives up and exits
        rgw_mime_types_file str basic @rgw =/etc/mime.types
         Table of file extensions from which RGW guesses the Content-Type of Swift uploads
        rgw_gc_max_objs int advanced @rgw &rgw_gc_obj_min_wait &rgw_gc_processor_max_time \
        &rgw_gc_processor_period &rgw_gc_max_concurrent_io =32
         Shards of the garbage collection queue; do not change it on a zone in use
        +squid !startup
        rgw_gc_obj_min_wait int advanced @rgw &rgw_gc_max_objs &rgw_gc_processor_max_time \
        &rgw_gc_processor_period &rgw_gc_max_concurrent_io =7200
         Seconds that the data of a deleted or overwritten object is kept, so that running reads can finish
        rgw_gc_processor_max_time int advanced @rgw &rgw_gc_max_objs &rgw_gc_obj_min_wait \
        &rgw_gc_processor_period &rgw_gc_max_concurrent_io =3600
         Seconds that a gateway may lock and work on one garbage collection shard
        rgw_gc_processor_period int advanced @rgw &rgw_gc_max_objs &rgw_gc_obj_min_wait \
        &rgw_gc_processor_max_time &rgw_gc_max_concurrent_io &rgw_gc_max_trim_chunk =3600
         Seconds between the starts of garbage collection passes
        rgw_gc_max_concurrent_io int advanced @rgw &rgw_gc_max_objs &rgw_gc_obj_min_wait \
        &rgw_gc_processor_max_time &rgw_gc_max_trim_chunk =10
         RADOS operations that garbage collection keeps in flight
        rgw_gc_max_trim_chunk int advanced @rgw &rgw_gc_max_objs &rgw_gc_obj_min_wait \
        &rgw_gc_processor_max_time &rgw_gc_max_concurrent_io =16
         Finished entries removed from an omap-based garbage collection shard in one operation
        rgw_gc_max_deferred_entries_size uint advanced @rgw =3072
         Bytes reserved in each garbage collection queue's header for postponed entries
        rgw_gc_max_queue_size uint advanced @rgw &osd_max_object_size &rgw_gc_max_deferred_entries_size \
        =134213632
         Capacity in bytes of each garbage collection shard; it must fit within osd_max_object_size
        rgw_gc_max_deferred uint advanced @rgw =50
         Postponed entries that each garbage collection queue can track
        """
}
