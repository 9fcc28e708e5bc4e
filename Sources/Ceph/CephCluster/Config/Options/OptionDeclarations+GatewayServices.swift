// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// RGW options for multisite sync, resharding, encryption and torrents.
    static let gatewayServices = """
        rgw_objexp_hints_num_shards uint advanced @rgw =127
         Shards of the index of Swift objects that are scheduled to expire
        rgw_objexp_chunk_size uint dev @rgw =100
        rgw_enable_static_website bool basic @rgw
         Allow buckets to be configured and served as S3 static websites
        rgw_enable_mdsearch bool basic +tentacle @rgw =true
         Serve the S3 extension requests that configure metadata search on a bucket
        rgw_user_unique_email bool basic @rgw =true
         Refuse to give a user an email address that another user already has
        rgw_log_http_headers str basic @rgw
         Comma-separated request headers to add to operations log entries, written like http_x_forwarded_for
        rgw_num_async_rados_threads int advanced @rgw =32
         Threads that perform blocking RADOS calls for multisite sync
        rgw_md_notify_interval_msec int advanced @rgw =200
         Milliseconds between the master zone's notices to other zones that metadata has changed
        rgw_run_sync_thread bool advanced @rgw =true
         Pull multisite changes from other zones on this gateway; each replicating zone needs one that does
        rgw_sync_lease_period int dev @rgw =120
        rgw_sync_log_trim_interval int advanced @rgw =1200
         Seconds between passes that trim multisite log entries that all peer zones have applied
        rgw_sync_log_trim_max_buckets int advanced @rgw &rgw_sync_log_trim_interval \
        &rgw_sync_log_trim_min_cold_buckets &rgw_sync_log_trim_concurrent_buckets =16
         Buckets whose index logs are trimmed in one pass
        rgw_sync_log_trim_min_cold_buckets int advanced @rgw &rgw_sync_log_trim_interval \
        &rgw_sync_log_trim_max_buckets &rgw_sync_log_trim_concurrent_buckets =4
         Places in each index log trimming pass that are reserved for less active buckets
        rgw_sync_log_trim_concurrent_buckets int advanced @rgw &rgw_sync_log_trim_interval \
        &rgw_sync_log_trim_max_buckets &rgw_sync_log_trim_min_cold_buckets =4
         Buckets whose index logs are trimmed at the same time
        rgw_sync_data_inject_err_probability float dev @rgw
        rgw_sync_meta_inject_err_probability float dev @rgw
        rgw_sync_data_full_inject_err_probability float dev +reef @rgw
        rgw_inject_delay_sec float dev +squid @rgw &rgw_inject_delay_pattern
        rgw_inject_delay_pattern str dev +squid !runtime @rgw &rgw_inject_delay_sec
        rgw_sync_trace_history_size size advanced @rgw =4096
         Number of finished sync tasks kept for the 'sync trace history' admin socket command
        rgw_sync_trace_per_node_log_size int advanced @rgw =32
         Recent status messages kept for each traced sync task
        rgw_sync_trace_servicemap_update_interval int advanced @rgw =10
         Seconds between a gateway's reports of its running sync tasks to the manager's service map
        rgw_period_push_interval float advanced @rgw =2
         Seconds before the first retry of sending a new period to another zone; the delay then doubles
        rgw_period_push_interval_max float advanced @rgw =30
         Longest delay in seconds between retries of sending a period to another zone
        rgw_safe_max_objects_per_shard int advanced @rgw &rgw_shard_warning_threshold =102400
         Objects per index shard that 'radosgw-admin bucket limit check' counts as 100% full
        rgw_shard_warning_threshold float advanced @rgw &rgw_safe_max_objects_per_shard =90
         Percentage of rgw_safe_max_objects_per_shard at which 'radosgw-admin bucket limit check' warns
        rgw_swift_versioning_enabled bool advanced @rgw
         Let Swift containers archive old object versions with X-Versions-Location
        rgw_swift_custom_header str advanced @rgw
         Request header whose value a Swift upload stores as user data in the object's index entry
        rgw_swift_need_stats bool advanced @rgw =true
         Include object counts and sizes when listing the containers of a Swift account
        rgw_reshard_num_logs uint advanced @rgw @rgw <1 =16
         Shards of the queue of buckets that wait for resharding
        rgw_reshard_bucket_lock_duration uint advanced @rgw @rgw #performance <30 =360
         Seconds that a resharding lock on a bucket lasts unless its holder renews it
        rgw_debug_inject_latency_bi_unlink uint dev +quincy -reef +squid @rgw
        rgw_reshard_progress_judge_interval uint dev +tentacle @rgw =120
        rgw_reshard_progress_judge_ratio float dev +tentacle @rgw &rgw_reshard_progress_judge_interval =0.5
        rgw_reshardlog_threshold uint dev +tentacle @rgw @osd &rgw_reshard_progress_judge_interval =30000
        rgw_debug_inject_set_olh_err uint dev @rgw @rgw
        +quincy @rgw
        rgw_debug_inject_olh_cancel_modification_err bool dev @rgw @rgw
        +quincy @rgw
        rgw_reshard_batch_size uint advanced @rgw @rgw #performance <8 =64
         Index entries written to a new shard in one operation during resharding
        rgw_reshard_max_aio uint advanced @rgw @rgw #performance <16 =128
         Index writes that resharding keeps in flight
        rgw_trust_forwarded_https bool advanced @rgw &rgw_crypt_require_ssl
         Treat a request as encrypted if its Forwarded or X-Forwarded-Proto header says https; only safe \
        with a trusted proxy
        rgw_crypt_require_ssl bool advanced @rgw =true
         Reject server-side encryption requests that do not arrive over HTTPS
        rgw_crypt_sse_algorithm str advanced +tentacle.5 @rgw &rgw_crypt_require_ssl |aes-256-cbc \
        |aes-256-gcm =aes-256-cbc
         Cipher with which the gateway encrypts new objects
        rgw_s3_block_sse_c_by_default bool advanced +squid -tentacle +umbrella @rgw
         Make new buckets refuse uploads that are encrypted with the client's own key
        rgw_crypt_default_encryption_key str dev @rgw
        rgw_crypt_s3_kms_backend str advanced @rgw |barbican |vault |testing |kmip =barbican
         Key management service from which RGW gets SSE-KMS keys
        rgw_crypt_s3_kms_cache_enabled bool advanced +umbrella @rgw &rgw_crypt_s3_kms_cache_max_size \
        &rgw_crypt_s3_kms_cache_positive_ttl &rgw_crypt_s3_kms_cache_transient_error_ttl \
        &rgw_crypt_s3_kms_cache_negative_ttl =true
         Cache the keys that the gateway fetches from a key management service
        rgw_crypt_s3_kms_cache_max_size uint advanced +umbrella @rgw &rgw_crypt_s3_kms_cache_enabled =128
         How many such keys are cached
        rgw_crypt_s3_kms_cache_positive_ttl uint advanced +umbrella @rgw &rgw_crypt_s3_kms_cache_enabled <10 \
        >3600 =60
         Seconds for which a fetched key is cached
        rgw_crypt_s3_kms_encryption_keys str dev @rgw
        rgw_crypt_s3_kms_cache_transient_error_ttl uint advanced +umbrella @rgw &rgw_crypt_s3_kms_cache_enabled \
        <0 >3600 =10
         Seconds for which a temporary failure to fetch a key is cached
        rgw_crypt_s3_kms_cache_negative_ttl uint advanced +umbrella @rgw &rgw_crypt_s3_kms_cache_enabled <0 \
        >3600 =120
         Seconds for which a lasting failure to fetch a key is cached
        rgw_crypt_s3_kms_testing_delay uint dev +umbrella @rgw
         For tests: milliseconds that the testing backend takes to return a key
        rgw_crypt_vault_auth str advanced @rgw &rgw_crypt_s3_kms_backend &rgw_crypt_vault_addr \
        &rgw_crypt_vault_token_file |token |agent =token
         How RGW authenticates to Vault for SSE-KMS: with a token file or through a Vault agent
        rgw_crypt_vault_token_file str advanced @rgw &rgw_crypt_s3_kms_backend &rgw_crypt_vault_auth \
        &rgw_crypt_vault_addr
         File with the Vault token for SSE-KMS; only the gateway's user should be able to read it
        rgw_crypt_vault_addr str advanced @rgw &rgw_crypt_s3_kms_backend &rgw_crypt_vault_auth \
        &rgw_crypt_vault_prefix
         Base URL of the Vault server or agent for SSE-KMS
        rgw_crypt_vault_prefix str advanced @rgw &rgw_crypt_s3_kms_backend &rgw_crypt_vault_addr \
        &rgw_crypt_vault_auth
         URL path in Vault under which SSE-KMS key ids are looked up
        rgw_crypt_vault_secret_engine str advanced @rgw &rgw_crypt_s3_kms_backend &rgw_crypt_vault_auth \
        &rgw_crypt_vault_addr =transit
         Vault engine that holds SSE-KMS keys, kv or transit, optionally followed by its settings
        rgw_crypt_vault_namespace str advanced @rgw &rgw_crypt_s3_kms_backend &rgw_crypt_vault_auth \
        &rgw_crypt_vault_addr
         Vault Enterprise namespace that contains the SSE-KMS keys
        rgw_crypt_vault_verify_ssl bool advanced @rgw =true
         Check the TLS certificate of the Vault server for SSE-KMS
        rgw_crypt_vault_ssl_cacert str advanced @rgw
         CA certificate file against which the SSE-KMS Vault server is verified
        rgw_crypt_vault_ssl_clientcert str advanced @rgw
         Certificate file that RGW presents to the SSE-KMS Vault server
        rgw_crypt_vault_ssl_clientkey str advanced @rgw
         Private key file that belongs to rgw_crypt_vault_ssl_clientcert
        rgw_crypt_kmip_addr str advanced @rgw
         HOST[:PORT] of the KMIP server that holds SSE-KMS keys
        rgw_crypt_kmip_ca_path str advanced @rgw
         CA certificate file against which the KMIP server is verified
        rgw_crypt_kmip_username str advanced @rgw
         User name that RGW sends with its KMIP requests
        rgw_crypt_kmip_password str advanced @rgw
         Password of rgw_crypt_kmip_username
        rgw_crypt_kmip_client_cert str advanced @rgw
         Certificate file that RGW presents to the KMIP server
        rgw_crypt_kmip_client_key str advanced @rgw
         Private key file that belongs to rgw_crypt_kmip_client_cert
        rgw_crypt_kmip_kms_key_template str advanced @rgw
         Name of an SSE-KMS key on the KMIP server, with $keyid standing for the id in the request
        rgw_crypt_kmip_s3_key_template str advanced @rgw =$keyid
         Name pattern reserved for SSE-S3 keys on a KMIP server; current releases do not read it
        rgw_crypt_suppress_logs bool advanced @rgw =true
         Mask customer-provided encryption keys in the gateway's debug log
        rgw_crypt_sse_s3_backend str advanced +quincy @rgw |vault =vault
         Key management service in which RGW creates and keeps SSE-S3 keys
        rgw_crypt_sse_s3_vault_secret_engine str advanced +quincy @rgw &rgw_crypt_sse_s3_backend \
        &rgw_crypt_sse_s3_vault_auth &rgw_crypt_sse_s3_vault_addr =transit
         Vault engine that holds SSE-S3 keys, optionally followed by its settings
        rgw_crypt_sse_s3_key_template str advanced +quincy @rgw &rgw_crypt_sse_s3_backend \
        &rgw_crypt_sse_s3_vault_auth &rgw_crypt_sse_s3_vault_addr =%bucket_id
         Name of the SSE-S3 key for a bucket, in which %bucket_id and %owner_id are expanded
        rgw_crypt_sse_s3_vault_auth str advanced +quincy @rgw &rgw_crypt_sse_s3_backend \
        &rgw_crypt_sse_s3_vault_addr &rgw_crypt_sse_s3_vault_token_file |token |agent =token
         How RGW authenticates to Vault for SSE-S3: with a token file or through a Vault agent
        rgw_crypt_sse_s3_vault_token_file str advanced +quincy @rgw &rgw_crypt_sse_s3_backend \
        &rgw_crypt_sse_s3_vault_auth &rgw_crypt_sse_s3_vault_addr
         File with the Vault token for SSE-S3; only the gateway's user should be able to read it
        rgw_crypt_sse_s3_vault_addr str advanced +quincy @rgw &rgw_crypt_sse_s3_backend \
        &rgw_crypt_sse_s3_vault_auth &rgw_crypt_sse_s3_vault_prefix
         Base URL of the Vault server or agent for SSE-S3
        rgw_crypt_sse_s3_vault_prefix str advanced +quincy @rgw &rgw_crypt_sse_s3_backend \
        &rgw_crypt_sse_s3_vault_addr &rgw_crypt_sse_s3_vault_auth
         URL path in Vault under which SSE-S3 keys are kept
        rgw_crypt_sse_s3_vault_namespace str advanced +quincy @rgw &rgw_crypt_sse_s3_backend \
        &rgw_crypt_sse_s3_vault_auth &rgw_crypt_sse_s3_vault_addr
         Vault Enterprise namespace that contains the SSE-S3 keys
        rgw_crypt_sse_s3_vault_verify_ssl bool advanced +quincy @rgw =true
         Check the TLS certificate of the Vault server for SSE-S3
        rgw_crypt_sse_s3_vault_ssl_cacert str advanced +quincy @rgw
         CA certificate file against which the SSE-S3 Vault server is verified
        rgw_crypt_sse_s3_vault_ssl_clientcert str advanced +quincy @rgw
         Certificate file that RGW presents to the SSE-S3 Vault server
        rgw_crypt_sse_s3_vault_ssl_clientkey str advanced +quincy @rgw
         Private key file that belongs to rgw_crypt_sse_s3_vault_ssl_clientcert
        rgw_list_bucket_min_readahead int advanced @rgw =1000
         Fewest index entries that RGW fetches for an ordered bucket listing, even if the client asks for less
        rgw_rest_getusage_op_compat bool advanced @rgw
         Wrap the quota and totals of an S3 usage response in a Stats element, for clients that expect it
        rgw_torrent_flag bool advanced @rgw
         Compute BitTorrent metadata during uploads, so that GetObjectTorrent can return it
        rgw_torrent_tracker str advanced @rgw
         Comma-separated tracker URLs to announce in generated torrents
        rgw_torrent_createby str advanced @rgw
         Text of the 'created by' field in generated torrents
        rgw_torrent_comment str advanced @rgw
         Text of the 'comment' field in generated torrents
        rgw_torrent_encoding str advanced @rgw
         Character set named in the 'encoding' field of generated torrents
        rgw_data_notify_interval_msec int advanced @rgw =200
         Milliseconds between notices to other zones that bucket data has changed; 0 leaves them to poll
        +reef =0
        rgw_torrent_origin str advanced @rgw
         URL to announce in generated torrents when rgw_torrent_tracker is empty
        rgw_torrent_sha_unit size advanced @rgw =524288
         Piece length of generated torrents; each piece gets one SHA-1 hash
        rgw_torrent_max_size size advanced +squid @rgw &rgw_torrent_flag =5368709120
         Object size above which no torrent metadata is generated
        rgw_dynamic_resharding bool basic @rgw &rgw_max_objs_per_shard &rgw_max_dynamic_shards =true
         Reshard a bucket's index automatically when its shards exceed rgw_max_objs_per_shard
        rgw_dynamic_resharding_may_reduce bool advanced +tentacle @rgw &rgw_dynamic_resharding =true
         Let automatic resharding also lower the shard count of buckets that have shrunk
        rgw_dynamic_resharding_reduction_wait uint advanced +tentacle @rgw &rgw_dynamic_resharding \
        &rgw_dynamic_resharding_may_reduce <0 =120
         Hours to wait before lowering a bucket's shard count, in case the bucket grows again
        rgw_max_objs_per_shard uint basic @rgw &rgw_dynamic_resharding &rgw_max_dynamic_shards =100000
         Average objects per index shard above which a bucket is queued for automatic resharding
        rgw_max_dynamic_shards uint advanced @rgw &rgw_dynamic_resharding &rgw_max_objs_per_shard <1 =1999
         Most index shards that automatic resharding gives a bucket; manual resharding may exceed it
        rgw_reshard_thread_interval uint advanced @rgw <10 =600
         Seconds between passes over the queue of buckets that wait for resharding
        rgw_reshard_debug_interval int dev +tentacle @rgw &rgw_dynamic_resharding \
        &rgw_reshard_thread_interval &rgw_dynamic_resharding_reduction_wait =-1
        rgw_cache_expiry_interval uint advanced @rgw @rgw #performance =900
         Seconds after which cached metadata is read again, in case an invalidation was missed; 0 never \
        expires it
        rgw_inject_notify_timeout_probability float dev @rgw @rgw #fault_injection #testing <0 >1
        rgw_max_notify_retries uint advanced @rgw @rgw #error_recovery =10
         Retries of a cache invalidation that other gateways did not acknowledge in time
        rgw_sts_entry str advanced @rgw =sts
         Former URL path of the Security Token Service API; current releases do not read it
        rgw_sts_key str advanced @rgw =sts
         Secret that encrypts STS session tokens; all gateways that accept the tokens need the same one
        +squid =
        """
}
