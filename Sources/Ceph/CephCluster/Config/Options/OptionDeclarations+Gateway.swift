// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// RGW options for request limits, APIs and lifecycle processing.
    static let gateway = """
        rgw_acl_grants_max_num int advanced @rgw =100
         Most grants that RGW accepts in one S3 ACL
        rgw_user_policies_max_num int advanced +reef @rgw =100
         Most inline IAM policies that one user can have
        rgw_cors_rules_max_num int advanced @rgw =100
         Most rules that RGW accepts in a bucket's CORS configuration
        rgw_delete_multi_obj_max_num int advanced @rgw =1000
         Most keys that one S3 DeleteObjects request may list
        rgw_website_routing_rules_max_num int advanced @rgw =50
         Most redirect rules that RGW accepts in a bucket's website configuration
        rgw_disable_s3select bool advanced +squid @rgw
         Refuse S3 Select (SelectObjectContent) requests
        +squid -tentacle =true
        +umbrella =true
        rgw_d4n_host str advanced +squid -tentacle !startup @rgw =127.0.0.1
         Host of the directory service of the D4N cache
        rgw_d4n_port int advanced +squid -tentacle !startup @rgw =6379
         Port of the directory service of the D4N cache
        rgw_gcors_allow_origins str advanced +tentacle.5 @rgw
         Origins that CORS responses allow for all buckets
        rgw_gcors_allow_headers str advanced +tentacle.5 @rgw
         Request headers that CORS preflight responses allow for all buckets
        rgw_gcors_allow_methods str advanced +tentacle.5 @rgw
         Methods that CORS responses allow for all buckets
        rgw_gcors_expose_headers str advanced +tentacle.5 @rgw
         Response headers that CORS responses expose to scripts for all buckets
        rgw_copious_policy_logging bool advanced +tentacle.5 !runtime @rgw
         Log every step in the evaluation of access policies
        rgw_parquet_buffer_size size advanced +squid @rgw =16777216
         Read buffer that S3 Select uses for Parquet objects
        rgw_rados_tracing bool advanced @rgw
         Load the LTTng tracepoints in RGW's RADOS layer
        rgw_op_tracing bool advanced @rgw
         Load the LTTng tracepoints in RGW's request handlers
        rgw_dedup_split_obj_head bool advanced +umbrella @rgw =true
         Let deduplication move the data out of an object's head, so that it can be shared
        rgw_dedup_min_obj_size_for_dedup size advanced +umbrella @rgw =65536
         Deduplication skips objects below this size
        rgw_max_chunk_size size advanced @rgw =4194304
         Largest piece of an upload that RGW writes in one RADOS operation; also the most data kept in a \
        head object
        rgw_put_obj_min_window_size size advanced @rgw &rgw_put_obj_max_window_size &rgw_max_chunk_size \
        =16777216
         Data of one upload that RGW may have in flight to the OSDs
        rgw_put_obj_max_window_size size advanced @rgw &rgw_put_obj_min_window_size &rgw_max_chunk_size \
        =67108864
         Former ceiling for the growing write window of an upload; current releases do not read it
        rgw_max_put_size size advanced @rgw =5368709120
         Largest object or part that one PUT can upload; bigger objects need a multipart upload
        rgw_max_put_param_size size advanced @rgw =1048576
         Largest XML or JSON body of a request that sets configuration, such as an ACL or lifecycle rules
        rgw_max_attr_size size advanced @rgw
         Largest value of one user metadata item; 0 sets no limit
        rgw_max_attr_name_len size advanced @rgw
         Longest name of one user metadata item; 0 sets no limit
        rgw_max_attrs_num_in_req uint advanced @rgw
         Most user metadata items that one request may set; 0 sets no limit
        rgw_override_bucket_index_max_shards uint dev @rgw
        rgw_bucket_index_max_aio uint advanced @rgw =128
         Index shards that RGW accesses in parallel when an operation spans a whole bucket
        rgw_multi_obj_del_max_aio uint advanced @rgw =16
         Objects that one S3 DeleteObjects request removes in parallel
        rgw_enable_quota_threads bool advanced @rgw &rgw_enable_gc_threads &rgw_enable_lc_threads =true
         Refresh quota usage statistics in the background on this gateway; each zone needs one that does
        +tentacle &rgw_enable_gc_threads &rgw_enable_lc_threads &rgw_enable_restore_threads
        rgw_enable_gc_threads bool advanced @rgw &rgw_enable_quota_threads &rgw_enable_lc_threads =true
         Run garbage collection on this gateway; each zone needs one that does, or deleted data is never freed
        +tentacle &rgw_enable_quota_threads &rgw_enable_lc_threads &rgw_enable_restore_threads
        rgw_enable_lc_threads bool advanced @rgw &rgw_enable_gc_threads &rgw_enable_quota_threads =true
         Apply bucket lifecycle rules on this gateway; each zone needs one that does, or objects never expire
        +tentacle &rgw_enable_gc_threads &rgw_enable_quota_threads &rgw_enable_restore_threads
        rgw_enable_restore_threads bool advanced +tentacle @rgw &rgw_enable_gc_threads \
        &rgw_enable_quota_threads &rgw_enable_lc_threads =true
         Process pending restores of objects from cloud tiers on this gateway
        rgw_data str advanced !no_mon_update @rgw =/var/lib/ceph/radosgw/$cluster-$id
         Data directory of the gateway, where it looks for its keyring by default
        rgw_enable_apis str advanced @rgw =s3, s3website, swift, swift_auth, admin, sts, iam, notifications
         Comma-separated APIs that this gateway serves
        +umbrella =s3, s3control, s3website, swift, swift_auth, admin, sts, iam, notifications
        rgw_cache_enabled bool advanced @rgw &rgw_cache_lru_size =true
         Cache user, bucket and other metadata in the gateway's memory
        rgw_cache_lru_size int advanced @rgw &rgw_cache_enabled =10000
         Entries that the gateway's metadata cache holds before it evicts the least recently used
        +squid =25000
        rgw_socket_path str advanced -quincy @rgw &rgw_fcgi_socket_backlog
         Unix socket on which the FastCGI frontend listens
        rgw_host str advanced -quincy @rgw &rgw_port &rgw_fcgi_socket_backlog
         Address on which the FastCGI frontend listens for TCP connections
        rgw_port str basic -quincy @rgw &rgw_host &rgw_fcgi_socket_backlog
         TCP port of the FastCGI frontend; other frontends take theirs from rgw_frontends
        rgw_dns_name str advanced @rgw
         Domain of the S3 endpoint, so that RGW recognizes BUCKET.DOMAIN host names as buckets
        rgw_dns_s3website_name str advanced @rgw
         Domain under which RGW serves buckets as static websites
        rgw_numa_node int advanced !startup @rgw =-1
         NUMA node to whose CPUs the gateway is pinned; -1 does not pin it
        rgw_service_provider_name str advanced @rgw
         Value of the Server header in the gateway's HTTP responses
        rgw_content_length_compat bool advanced @rgw
         Accept FastCGI requests that carry both CONTENT_LENGTH and HTTP_CONTENT_LENGTH
        rgw_relaxed_region_enforcement bool advanced @rgw
         Create buckets even if the request's location constraint names no known zonegroup
        rgw_lifecycle_work_time str advanced @rgw =00:00-06:00
         Daily window, as HH:MM-HH:MM in local time, in which lifecycle processing may run
        rgw_lc_lock_max_time int dev @rgw =90
        rgw_lc_thread_delay int advanced @rgw
         Milliseconds that lifecycle processing pauses between batches of listed objects, to reduce its load
        rgw_lc_max_worker int advanced @rgw =3
         Lifecycle workers per gateway, which sets how many buckets are processed in parallel
        rgw_lc_max_wp_worker int advanced @rgw =3
         Parallelism within each lifecycle worker, which speeds up buckets with many objects
        +umbrella =128
        rgw_lc_max_objs int advanced @rgw =32
         Shards of the list of buckets that have lifecycle rules; do not change it on a zone in use
        rgw_lc_max_rules uint advanced @rgw =1000
         Most rules that RGW accepts in a bucket's lifecycle configuration
        rgw_lc_debug_interval int dev @rgw =-1
        rgw_lc_ordered_list_threshold uint dev +umbrella @rgw <0 =500
         Number of index shards up to which lifecycle processing lists a bucket in order
        rgw_lc_list_cnt uint dev +umbrella @rgw <100 =1000
         Page size of the bucket listings of lifecycle processing
        rgw_lc_counters_cache bool advanced +umbrella @rgw
         Count lifecycle work for each bucket
        rgw_lc_counters_cache_size uint advanced +umbrella @rgw =10000
         How many buckets have lifecycle counters at a time
        rgw_lc_counters_batch_size uint advanced +umbrella @rgw &rgw_lc_counters_cache <1 =5000
         How many objects are processed between updates of a bucket's lifecycle counters
        rgw_restore_debug_interval int dev +tentacle @rgw =-1
        rgw_read_through_timeout_ms int advanced +umbrella @rgw <0 =10000
         Milliseconds that a GET waits for an object to return from a cloud tier
        rgw_restore_max_objs int advanced +tentacle @rgw =32
         Shards of the queue of pending restores from cloud tiers
        rgw_restore_lock_max_time int dev +tentacle @rgw =90
        rgw_restore_processor_period int advanced +tentacle @rgw =900
         Seconds between the starts of passes over pending restores from cloud tiers
        rgw_mp_lock_max_time int advanced @rgw =600
         Seconds that completing a multipart upload locks it against a concurrent completion or abort
        +umbrella <120
        rgw_mp_lock_inject_delay int dev +umbrella @rgw
         For tests: pause while holding the lock of a multipart upload
        rgw_mp_lock_inject_renewal_error int dev +umbrella @rgw
         For tests: fail the renewal of that lock with this error number
        rgw_script_uri str dev @rgw
        rgw_request_uri str dev @rgw
        rgw_ignore_get_invalid_range bool advanced @rgw
         Return the entire object, instead of an error, when a GET has an invalid Range header
        rgw_swift_url str advanced @rgw &rgw_swift_auth_entry
         Scheme and host of the storage URL that Swift authentication returns; empty derives them from the \
        request
        rgw_swift_url_prefix str advanced @rgw =swift
         First path component of Swift API URLs; / serves Swift at the root, which excludes S3
        rgw_swift_auth_url str advanced @rgw
         External Swift v1 authentication service that validates tokens; empty uses none
        """
}
