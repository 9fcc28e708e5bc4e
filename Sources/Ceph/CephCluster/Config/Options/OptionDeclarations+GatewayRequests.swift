// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// RGW options for request handling, outgoing HTTP, frontends and quotas.
    static let gatewayRequests = """
        rgw_s3_success_create_obj_status int advanced @rgw
         HTTP status, 201 or 204, to return for a successful S3 upload; 0 returns the usual 200
        rgw_s3_client_max_sig_ver int advanced +quincy @rgw =-1
         AWS signature version of RGW's outgoing S3 requests: 1 to 3 select v2, any other value v4
        rgw_resolve_cname bool advanced @rgw
         Look up the DNS CNAME of an unknown Host header, so that custom domains can point to buckets
        rgw_rest_conn_connect_to_resolved_ips bool advanced +umbrella @rgw &rgw_rest_conn_ip_fail_timeout_secs
         Spread requests to another zone over all addresses of its endpoint's name
        rgw_rest_conn_ip_fail_timeout_secs uint advanced +umbrella @rgw &rgw_rest_conn_connect_to_resolved_ips \
        =2
         Seconds for which an endpoint's address is avoided after a failure
        rgw_obj_stripe_size size advanced @rgw =4194304
         Size of the RADOS objects into which RGW splits the data of a large object
        rgw_extended_http_attrs str advanced @rgw
         Comma-separated extra HTTP headers that RGW stores with an object and returns on reads
        rgw_exit_timeout_secs int advanced @rgw =120
         Seconds that a shutdown may take before the gateway exits forcibly; 0 waits forever
        rgw_graceful_stop bool advanced +tentacle @rgw &rgw_exit_timeout_secs
         Let running requests finish at shutdown, within rgw_exit_timeout_secs, instead of closing their \
        connections
        rgw_get_obj_window_size size advanced @rgw =16777216
         Data of one download that RGW may have in flight from the OSDs
        rgw_get_obj_max_req_size size advanced @rgw =4194304
         Largest piece of a download that RGW reads in one RADOS operation
        rgw_relaxed_s3_bucket_names bool advanced @rgw
         Allow bucket names that are not valid in DNS, such as those with capitals or underscores
        rgw_defer_to_bucket_acls str advanced @rgw
         Let a bucket's ACL grant access to its objects: with the same permission (recurse) or only with \
        full_control
        rgw_list_buckets_max_chunk int advanced @rgw =1000
         Buckets fetched from RADOS at a time when RGW lists those of one user
        rgw_md_log_max_shards int advanced @rgw =64
         Shards of the multisite metadata log; all zones must agree, so do not change it once they sync
        rgw_curl_buffersize int dev @rgw <1024 >524288 =524288
        rgw_curl_wait_timeout_ms int dev @rgw =1000
        rgw_curl_low_speed_limit int advanced @rgw =1024
         Bytes per second below which an outgoing HTTP transfer counts as stalled; 0 turns the check off
        rgw_curl_low_speed_time int advanced @rgw =300
         Seconds that an outgoing HTTP transfer may stay under rgw_curl_low_speed_limit before it is aborted
        rgw_curl_tcp_keepalive int advanced +reef @rgw |0 |1
         Set to 1 to send TCP keepalives on the gateway's outgoing HTTP connections
        rgw_copy_obj_progress bool advanced @rgw =true
         Stream progress to the client during long object copies, which keeps its connection from timing out
        rgw_copy_obj_progress_every_bytes size advanced @rgw =1048576
         Data copied between two progress reports of rgw_copy_obj_progress
        rgw_max_copy_obj_concurrent_io int advanced +reef @rgw =10
         Reference count updates that a server-side object copy keeps in flight
        rgw_sync_obj_etag_verify bool advanced @rgw
         Recompute the ETag of each object replicated from another zone, and reject the copy on a mismatch
        rgw_obj_tombstone_cache_size int advanced @rgw =1000
         Recently deleted objects whose modification times a gateway remembers for multisite sync
        rgw_data_log_window int advanced @rgw =30
         Seconds within which further changes to a bucket shard share one entry in the multisite data log
        rgw_data_log_changes_size int dev @rgw =1000
        rgw_data_log_num_shards int advanced @rgw =128
         Shards of the multisite data log; all zones must agree, so do not change it once they sync
        rgw_data_log_obj_prefix str dev -tentacle @rgw =data_log
        rgw_data_sync_poll_interval int dev +reef @rgw &rgw_meta_sync_poll_interval =20
        rgw_meta_sync_poll_interval int dev +reef @rgw &rgw_data_sync_poll_interval =20
        rgw_bucket_sync_spawn_window int dev +reef @rgw &rgw_data_sync_spawn_window \
        &rgw_meta_sync_spawn_window =20
        rgw_data_sync_spawn_window int dev +reef @rgw &rgw_bucket_sync_spawn_window \
        &rgw_meta_sync_spawn_window =20
        rgw_meta_sync_spawn_window int dev +reef @rgw &rgw_bucket_sync_spawn_window \
        &rgw_data_sync_spawn_window =20
        rgw_bucket_quota_ttl int advanced @rgw =600
         Seconds for which a gateway enforces quotas from cached usage before it reads the usage again
        rgw_bucket_quota_cache_size int advanced @rgw =10000
         Buckets whose usage a gateway caches for quota checks
        rgw_bucket_default_quota_max_objects int basic @rgw =-1
         Object limit per bucket that new users get; negative sets none
        rgw_bucket_default_quota_max_size int advanced @rgw =-1
         Limit in bytes per bucket that new users get; negative sets none
        rgw_expose_bucket bool advanced @rgw
         Add a Bucket header with the bucket's name to HTTP responses
        rgw_frontends str basic @rgw =beast port=7480
         HTTP servers that the gateway runs, each with KEY=VALUE settings such as its port and TLS certificate
        rgw_frontend_defaults str advanced @rgw =beast ssl_certificate=config://rgw/cert/$realm/$zone.crt \
        ssl_private_key=config://rgw/cert/$realm/$zone.key
         Settings that a frontend gets when rgw_frontends does not give them
        rgw_beast_enable_async bool dev +quincy @rgw =true
        rgw_asio_assert_yielding bool dev +tentacle @rgw
        rgw_user_quota_bucket_sync_interval int advanced @rgw =180
         Seconds between updates of users' usage totals from recently modified buckets
        rgw_user_quota_sync_interval int advanced @rgw =86400
         Seconds between passes that recompute the usage totals of all users
        rgw_user_quota_sync_idle_users bool advanced @rgw
         Recompute usage totals even for users with no activity since the last pass
        rgw_user_quota_sync_wait_time int advanced @rgw =86400
         Minimum seconds between two full recomputations of one user's usage
        rgw_user_default_quota_max_objects int basic @rgw =-1
         Object limit across all buckets that new users get; negative sets none
        rgw_user_default_quota_max_size int basic @rgw =-1
         Limit in bytes across all buckets that new users get; negative sets none
        rgw_account_default_quota_max_objects int basic +squid @rgw =-1
         Object limit across all buckets that new accounts get; negative sets none
        rgw_account_default_quota_max_size int basic +squid @rgw =-1
         Limit in bytes across all buckets that new accounts get; negative sets none
        rgw_multipart_min_part_size size advanced @rgw =5242880
         Smallest part, other than the last, with which a multipart upload can be completed
        rgw_multipart_part_upload_limit int advanced @rgw =10000
         Most parts that one multipart upload can have
        rgw_max_slo_entries int advanced @rgw =1000
         Most segments that the manifest of a Swift static large object may list
        rgw_olh_pending_timeout_sec int dev @rgw =3600
        rgw_user_max_buckets int basic @rgw =1000
         Bucket limit that new users get; 0 is unlimited, and a negative value forbids creating buckets
        rgw_objexp_gc_interval uint advanced @rgw =600
         Seconds between passes that delete Swift objects whose X-Delete-At time has come
        """
}
