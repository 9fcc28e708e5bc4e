// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// RGW options for STS, request scheduling, data caches, storage drivers and notifications.
    static let gatewayThreads = """
        rgw_s3_auth_use_sts bool advanced @rgw
         Accept temporary credentials from the Security Token Service in S3 requests
        rgw_sts_max_session_duration uint advanced @rgw =43200
         Longest lifetime in seconds that GetSessionToken grants to temporary credentials
        +squid &rgw_sts_min_session_duration
        rgw_sts_min_session_duration uint advanced @rgw =900
         Shortest lifetime in seconds that a client may request when it assumes a role
        +squid &rgw_sts_max_session_duration
        rgw_max_listing_results uint advanced @rgw @rgw <1 >100000 =1000
         Most entries that one page of a listing returns, whatever the client asks for
        +tentacle =5000
        rgw_sts_token_introspection_url str advanced @rgw
         Former OIDC endpoint for validating web identity tokens; current releases do not read it
        rgw_sts_client_id str advanced @rgw
         Former OIDC client id for token introspection; current releases do not read it
        rgw_sts_client_secret str advanced @rgw
         Former OIDC client secret for token introspection; current releases do not read it
        rgw_max_concurrent_requests int basic @rgw #performance &rgw_frontends =1024
         Requests that the Beast frontend serves at once before its scheduler holds back or rejects more; 0 \
        is unlimited
        +umbrella &rgw_frontends &rgw_thread_pool_size
        rgw_scheduler_type str advanced @rgw =throttler
         Admission control for requests: throttler caps their number, and the experimental dmclock shares \
        capacity by class
        rgw_dmclock_admin_res float advanced @rgw &rgw_dmclock_admin_wgt &rgw_dmclock_admin_lim =100
         Rate per second that the dmclock scheduler guarantees to admin API requests
        rgw_dmclock_admin_wgt float advanced @rgw &rgw_dmclock_admin_res &rgw_dmclock_admin_lim =100
         Relative share of spare capacity that the dmclock scheduler gives to admin API requests
        rgw_dmclock_admin_lim float advanced @rgw &rgw_dmclock_admin_res &rgw_dmclock_admin_wgt
         Rate per second at which the dmclock scheduler caps admin API requests; 0 is unlimited
        rgw_dmclock_auth_res float advanced @rgw &rgw_dmclock_auth_wgt &rgw_dmclock_auth_lim =200
         Rate per second that the dmclock scheduler guarantees to Swift authentication requests
        rgw_dmclock_auth_wgt float advanced @rgw &rgw_dmclock_auth_res &rgw_dmclock_auth_lim =100
         Relative share of spare capacity that the dmclock scheduler gives to Swift authentication requests
        rgw_dmclock_auth_lim float advanced @rgw &rgw_dmclock_auth_res &rgw_dmclock_auth_wgt
         Rate per second at which the dmclock scheduler caps Swift authentication requests; 0 is unlimited
        rgw_dmclock_data_res float advanced @rgw &rgw_dmclock_data_wgt &rgw_dmclock_data_lim =500
         Rate per second that the dmclock scheduler guarantees to object data requests
        rgw_dmclock_data_wgt float advanced @rgw &rgw_dmclock_data_res &rgw_dmclock_data_lim =500
         Relative share of spare capacity that the dmclock scheduler gives to object data requests
        rgw_dmclock_data_lim float advanced @rgw &rgw_dmclock_data_res &rgw_dmclock_data_wgt
         Rate per second at which the dmclock scheduler caps object data requests; 0 is unlimited
        rgw_dmclock_metadata_res float advanced @rgw &rgw_dmclock_metadata_wgt &rgw_dmclock_metadata_lim =500
         Rate per second that the dmclock scheduler guarantees to metadata requests
        rgw_dmclock_metadata_wgt float advanced @rgw &rgw_dmclock_metadata_res &rgw_dmclock_metadata_lim =500
         Relative share of spare capacity that the dmclock scheduler gives to metadata requests
        rgw_dmclock_metadata_lim float advanced @rgw &rgw_dmclock_metadata_res &rgw_dmclock_metadata_wgt
         Rate per second at which the dmclock scheduler caps metadata requests; 0 is unlimited
        rgw_default_data_log_backing str advanced -umbrella @rgw |fifo |omap =fifo
         Storage format of a newly created multisite data log; an existing log keeps its format
        rgw_d3n_l1_local_datacache_enabled bool advanced +quincy @rgw
         Cache object data that was read from RADOS on the gateway's local disk (D3N)
        rgw_d3n_l1_datacache_persistent_path str advanced +quincy @rgw =/tmp/rgw_datacache/
         Directory for the files of the D3N read cache, best on a fast local SSD
        rgw_d3n_l1_datacache_size size advanced +quincy @rgw =1073741824
         Disk space that the D3N read cache may fill
        rgw_d3n_l1_evict_cache_on_start bool advanced +quincy @rgw =true
         Empty the D3N cache directory when the gateway starts
        rgw_d3n_l1_fadvise int advanced +quincy @rgw =4
         Numeric posix_fadvise(2) advice for D3N cache files; 4 (DONTNEED) keeps them out of the page cache
        rgw_d3n_l1_eviction_policy str advanced +quincy @rgw |lru |random =lru
         How a full D3N cache chooses the data to drop
        rgw_d3n_libaio_aio_threads int advanced +quincy @rgw &rgw_thread_pool_size =20
         Most threads that POSIX AIO uses for D3N cache files
        rgw_d3n_libaio_aio_num int advanced +quincy @rgw &rgw_thread_pool_size =64
         Simultaneous D3N cache I/Os for which POSIX AIO is sized
        rgw_d4n_l1_datacache_persistent_path str advanced +tentacle @rgw =/tmp/rgw_d4n_datacache/
         Directory for this gateway's part of the D4N distributed cache
        rgw_d4n_l1_datacache_disk_reserve size advanced +umbrella @rgw =1073741824
         Space that the D4N cache leaves unused on its disk
        rgw_d4n_l1_datacache_size size advanced +tentacle -umbrella @rgw =1073741824
         Disk space that the D4N cache may fill on this gateway
        rgw_d4n_l1_evict_cache_on_start bool advanced +tentacle @rgw =true
         Empty the D4N cache directory when the gateway starts
        rgw_d4n_l1_fadvise int advanced +tentacle @rgw =4
         Numeric posix_fadvise(2) advice for D4N cache files; 4 (DONTNEED) keeps them out of the page cache
        rgw_d4n_l1_write_open_flags uint advanced +tentacle @rgw =1052672
         Numeric open(2) flags added when D4N writes a cache file; the default is O_SYNC on Linux
        +umbrella =4096
        rgw_d4n_libaio_aio_threads int advanced +tentacle @rgw &rgw_thread_pool_size =20
         Most threads that POSIX AIO uses for D4N cache files
        rgw_d4n_libaio_aio_num int advanced +tentacle @rgw &rgw_thread_pool_size =64
         Simultaneous D4N cache I/Os for which POSIX AIO is sized
        rgw_lfuda_sync_frequency int advanced +tentacle !startup @rgw =60
         Seconds between exchanges of D4N's eviction (LFUDA) age and weights with Redis
        d4n_writecache_enabled bool advanced +tentacle !startup @rgw
         Store uploads in the D4N cache first and write them to the backend later
        rgw_backend_store str advanced +quincy @rgw |rados |dbstore =rados
         Storage driver that holds the gateway's buckets and objects; all but rados are experimental
        +reef |rados |dbstore |motr |daos
        +umbrella |rados |dbstore |motr |daos |posix
        rgw_config_store str advanced +reef @rgw |rados |dbstore |json =rados
         Storage driver that holds the configuration of realms, zonegroups and zones
        rgw_filter str advanced +reef @rgw |none |base |trace =none
         Experimental layer to stack on top of the gateway's storage driver
        +squid |none |base |d4n |posix
        +umbrella |none |base |d4n
        dbstore_db_dir str advanced +reef @rgw =/var/lib/ceph/radosgw
         Directory for the SQLite files of RGW's dbstore driver
        dbstore_db_name_prefix str advanced +reef @rgw =dbstore
         Beginning of the names of the dbstore driver's SQLite files
        dbstore_config_uri str advanced +reef @rgw &rgw_config_store \
        =file:/var/lib/ceph/radosgw/dbstore-config.db
         SQLite URI of the database that is used when rgw_config_store is dbstore
        rgw_json_config str advanced +reef @rgw &rgw_config_store =/var/lib/ceph/radosgw/config.json
         File with the zone and zonegroup definitions that are used when rgw_config_store is json
        motr_profile_fid str advanced +reef @rgw =0x7000000000000001:0x0
         FID of the cluster profile that RGW's CORTX Motr driver uses
        motr_my_fid str advanced +reef @rgw =0x7200000000000001:0x0
         Process FID with which the gateway joins the Motr cluster
        motr_admin_fid str advanced +reef @rgw =0x7200000000000001:0x0
         Process FID with which radosgw-admin joins the Motr cluster
        motr_admin_endpoint str advanced +reef @rgw =192.168.180.182@tcp:12345:4:1
         Local network endpoint of radosgw-admin in the Motr cluster
        motr_my_endpoint str advanced +reef @rgw =192.168.180.182@tcp:12345:4:1
         Local network endpoint of the gateway in the Motr cluster
        motr_ha_endpoint str advanced +reef @rgw =192.168.180.182@tcp:12345:1:1
         Network endpoint of the Motr high-availability agent to connect to
        motr_tracing_enabled bool advanced +reef @rgw
         Turn on the Motr client library's own trace output
        rgw_posix_base_path str advanced +squid @rgw =/tmp/rgw_posix_driver
         Directory whose subdirectories RGW's POSIX driver serves as buckets
        rgw_posix_userdb_dir str advanced +umbrella @rgw =/var/lib/ceph/radosgw
         Where the POSIX backend keeps its database of users
        rgw_posix_database_root str advanced +squid @rgw =/var/lib/ceph/radosgw
         Directory for the LMDB databases in which the POSIX driver caches bucket listings
        rgw_posix_cache_max_buckets int advanced +squid @rgw =100
         Buckets whose sorted listings the POSIX driver keeps cached
        rgw_posix_cache_lanes int advanced +squid @rgw =3
         Independently locked LRU lists in the POSIX driver's listing cache
        rgw_posix_cache_partitions int advanced +squid @rgw =3
         Independently locked partitions of the lookup table in the POSIX driver's listing cache
        rgw_posix_cache_lmdb_count int advanced +squid @rgw =3
         LMDB environments over which the POSIX driver spreads cached listings
        rgw_luarocks_location str advanced !startup @rgw =/tmp/luarocks
         Directory into which the gateway installs the allowed LuaRocks packages for its scripts
        +squid =/tmp/rgw_luarocks/$name
        rgwlc_auto_session_clear bool advanced +reef @rgw =true
         Treat a bucket's lifecycle run that has not finished in two days as abandoned, so that it can start \
        again
        rgwlc_skip_bucket_step bool advanced +reef @rgw
         For testing: schedule lifecycle runs as usual but apply no rules to the buckets
        rgw_pending_bucket_index_op_expiration uint advanced +reef @rgw @osd =120
         Seconds after which an OSD treats an unfinished bucket index update as abandoned
        rgw_bucket_index_transaction_instrumentation bool dev +reef @rgw @osd
        rgw_allow_notification_secrets_in_cleartext bool advanced +reef @rgw &rgw_trust_forwarded_https
         Allow broker passwords for bucket notifications on connections without TLS, where they can be \
        intercepted
        daos_pool str advanced +reef @rgw =tank
         DAOS pool in which RGW's DAOS driver stores buckets
        rgw_policy_reject_invalid_principals bool basic +reef @rgw =true
         Refuse a new policy that has an unsupported principal, instead of ignoring that principal
        rgw_d4n_address str advanced +tentacle !startup @rgw =127.0.0.1:6379
         HOST:PORT of the Redis server that holds D4N's directory of cached data
        rgw_d4n_cache_cleaning_interval int advanced +tentacle !startup @rgw =1000
         Seconds that written objects stay in the D4N cache before they are flushed to the backend
        rgw_topic_persistency_time_to_live uint advanced +squid !startup @rgw
         Seconds before an undelivered persistent notification is dropped, unless its topic overrides it; 0 \
        keeps it forever
        rgw_topic_persistency_max_retries uint advanced +squid !startup @rgw
         Delivery retries before a persistent notification is dropped, unless its topic overrides it; 0 is \
        unlimited
        rgw_topic_persistency_sleep_duration uint advanced +squid !startup @rgw
         Minimum seconds between delivery attempts of a persistent notification, unless its topic overrides it
        rgw_relaxed_topic_names bool advanced +umbrella @rgw
         Accept topic names that AWS would refuse
        rgw_lua_max_memory_per_state uint advanced +squid @rgw =128000
         Bytes of memory that one running Lua script may allocate; 0 is unlimited
        rgw_topic_require_publish_policy bool basic +squid @rgw
         Let only its owner publish to a notification topic that has no policy, instead of everyone
        rgw_user_counters_cache bool dev +squid @rgw &rgw_user_counters_cache_size
        rgw_user_counters_cache_size uint advanced +squid @rgw &rgw_user_counters_cache =10000
         Users for which the gateway keeps labeled perf counters when rgw_user_counters_cache is on
        rgw_bucket_counters_cache bool dev +squid @rgw &rgw_bucket_counters_cache_size
        rgw_bucket_counters_cache_size uint advanced +squid @rgw &rgw_bucket_counters_cache =10000
         Buckets for which the gateway keeps labeled perf counters when rgw_bucket_counters_cache is on
        rgw_kafka_connection_idle uint advanced +quincy @rgw =300
         Seconds without traffic after which RGW closes a connection to a Kafka broker
        rgw_kafka_sleep_timeout uint advanced +squid @rgw =10
         Milliseconds that RGW's Kafka thread waits for acknowledgments in each poll; also scales its idle \
        sleep
        rgw_kafka_message_timeout uint advanced +quincy @rgw =5000
         Milliseconds, including retries, within which a notification must reach Kafka before it fails
        rgw_kafka_max_batch_size uint advanced +umbrella @rgw
         Largest batch of notifications for Kafka, in bytes
        rgw_http_notif_message_timeout uint advanced +umbrella @rgw =10
         Seconds after which the delivery of an HTTP notification fails
        rgw_http_notif_connection_timeout uint advanced +umbrella @rgw =5
         Seconds after which connecting to a notification's HTTP endpoint fails
        rgw_http_notif_max_inflight uint advanced +umbrella @rgw =8192
         How many HTTP notifications may be unanswered at a time
        rgw_d4n_local_rgw_address str advanced +umbrella !startup @rgw =127.0.0.1:8000
         The address under which D4N knows this gateway
        rgw_d4n_l1_datacache_address str advanced +tentacle !startup @rgw =127.0.0.1:6379
         HOST:PORT that identifies this gateway's local cache in the D4N directory
        rgw_bucket_logging_obj_roll_time uint advanced +tentacle @rgw =300
         Seconds that bucket access log records are collected in one object before it is delivered, unless \
        the bucket overrides it
        rgw_lua_max_runtime_per_state uint advanced +tentacle @rgw =1000
         Milliseconds that one Lua script may run before it is stopped; 0 is unlimited
        rgw_lua_enable bool advanced +tentacle !startup @rgw =true
         Run the installed Lua scripts on this gateway
        rgw_d4n_backend_address str advanced +tentacle !startup @rgw =127.0.0.1:6379
         HOST:PORT reserved for D4N's backend store; current releases do not read it
        rgw_bucket_eexist_override bool advanced +umbrella @rgw
         Answer 409 in every region when an owner creates a bucket again
        rgw_ratelimit_interval uint advanced +umbrella !startup @rgw <1 =60
         Seconds to which the rate limits refer
        rgw_redis_connection_pool_size int basic +umbrella @rgw =512
         How many connections to Redis D4N keeps
        rgw_bucket_persistent_notif_num_shards uint advanced +umbrella @rgw =11
         Into how many queues a new persistent topic is divided
        rgw_usage_log_key_transition bool advanced +umbrella @rgw &rgw_enable_usage_log =true
         Read the usage log under both its old and its new keys
        rgw_sigv4_insecure bool advanced +squid !runtime @rgw
         Accept SigV4 requests whose signature omits headers that must be signed, such as Host; this weakens \
        authentication
        """
}
