// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options of the OSD: placement, pool defaults, cache tiering and osdmaps.
    static let osd = """
        osd_calc_pg_upmaps_aggressively bool advanced !runtime =true
         Let the upmap balancer shuffle PGs and retry when stuck, for a more even result at more CPU time
        osd_calc_pg_upmaps_aggressively_fast bool advanced +reef !runtime =true
         Shorten the aggressive upmap search by skipping OSDs that it has already failed to improve
        osd_calc_pg_upmaps_local_fallback_retries uint advanced !runtime =100
         Number of other candidates that the aggressive upmap search tries after a change fails to help
        osd_numa_prefer_iface bool advanced !startup &osd_numa_auto_affinity =true
         Prefer a network address whose interface is on the NUMA node of the OSD's storage
        +quincy @osd
        osd_numa_auto_affinity bool advanced !startup =true
         Pin an OSD to a NUMA node if its storage and network interfaces are all on that node
        +quincy @osd
        osd_numa_node int advanced !startup &osd_numa_auto_affinity =-1
         NUMA node to whose CPUs the OSD is pinned; -1 leaves it to osd_numa_auto_affinity
        +quincy @osd
        set_keepcaps bool advanced +reef !startup @osd
         Retain Linux capabilities when dropping root, for block device plugins that need them
        osd_smart_report_timeout uint advanced =5
         Seconds that an OSD lets smartctl run when it collects device health data
        +quincy @osd
        osd_check_max_object_name_len_on_startup bool dev =true
        +quincy @osd
        osd_max_backfills uint advanced !runtime =1
         Number of PGs that an OSD backfills or recovers at once as primary, and again as target
        +quincy @osd
        +reef &osd_mclock_override_recovery_settings
        osd_min_recovery_priority int advanced
         Recovery and backfill reservations with a priority below this are not granted
        +quincy @osd
        osd_backfill_retry_interval float advanced =30
         Seconds before a PG asks again for a backfill that a too full OSD refused
        +quincy @osd
        osd_recovery_retry_interval float advanced =30
         Seconds before a PG tries again a recovery that a full OSD blocked
        +quincy @osd
        osd_agent_max_ops int advanced =4
         Concurrent flushes per OSD while a cache pool is above its high dirty ratio
        +quincy @osd
        osd_agent_max_low_ops int advanced =2
         Concurrent flushes per OSD while no cache pool is above its high dirty ratio
        +quincy @osd
        osd_agent_min_evict_effort float advanced <0 >0.99 =0.1
         Lowest effort (0 to 1) with which the cache tier agent evicts once eviction has begun
        +quincy @osd
        osd_agent_quantize_effort float advanced =0.1
         Step to which the cache tier agent rounds its eviction effort, so that it changes less often
        +quincy @osd
        osd_agent_delay_time float advanced =5
         Seconds for which the cache tier agent leaves a PG alone after finding no work in it
        +quincy @osd
        osd_find_best_info_ignore_history_les bool dev
        +quincy @osd
        osd_agent_hist_halflife int advanced =1000
         Number of agent passes after which the histogram of object temperatures is halved
        +quincy @osd
        osd_agent_slop float advanced =0.02
         Hysteresis around a cache pool's flush and evict targets, as a fraction of each target
        +quincy @osd
        osd_uuid uuid advanced !create
         UUID that --mkfs gives a new OSD
        +quincy @osd
        osd_data str advanced !no_mon_update =/var/lib/ceph/osd/$cluster-$id
         The OSD's data directory, which holds its keyring and its data or links to its devices
        +quincy @osd
        osd_journal str advanced !no_mon_update =/var/lib/ceph/osd/$cluster-$id/journal
         File or block device that holds a FileStore OSD's journal
        +quincy @osd
        osd_journal_size size advanced !create =5120
         Size of a new FileStore journal in megabytes; 0 uses the whole block device
        +quincy @osd
        osd_journal_flush_on_shutdown bool advanced =true
         Apply everything in the FileStore journal to the store when the OSD stops
        +quincy @osd
        osd_compact_on_start bool advanced
         Compact the OSD's key-value database each time the OSD starts
        +quincy @osd
        osd_os_flags uint dev
        +quincy @osd
        osd_max_write_size size advanced <4 =90
         Largest write that an OSD accepts in one request, in megabytes
        +quincy @osd
        osd_max_pgls uint advanced =1024
         Most objects that one request to list a PG returns
        +quincy @osd
        osd_client_message_size_cap size advanced =524288000
         Total size of client requests that an OSD holds before it stops reading more
        +quincy @osd
        osd_client_message_cap uint advanced =256
         Number of client requests that an OSD holds before it stops reading more; 0 for no limit
        +quincy @osd
        osd_crush_update_weight_set bool advanced =true
         Give an OSD its CRUSH weight in weight sets too; if false, a new OSD starts at 0 there
        +quincy @mon
        osd_crush_chooseleaf_type int dev !cluster_create =1
         CRUSH type ID across which a new cluster's default rule spreads replicas: 0 OSD, 1 host
        osd_pool_use_gmt_hitset bool dev =true
         Name the hit set objects of new pools by UTC instead of local time
        osd_crush_update_on_start bool advanced =true
         Let a starting OSD move itself to its configured CRUSH location
        +quincy @osd
        osd_class_update_on_start bool advanced =true
         Let a starting OSD set its device class (hdd, ssd) if it has none yet
        +quincy @osd
        osd_crush_initial_weight float advanced =-1
         CRUSH weight with which a new OSD adds itself; negative uses its capacity in TiB
        +quincy @osd
        osd_pool_default_ec_fast_read bool advanced @mon
         Set fast_read on new erasure-coded pools: read all shards and decode from the first to arrive
        osd_pool_default_crush_rule int advanced @mon =-1
         ID of the CRUSH rule for new replicated pools; -1 takes the lowest replicated rule
        osd_pool_erasure_code_stripe_unit size advanced @mon =4096
         Data per shard in each stripe of a new erasure-coded pool whose profile has no stripe_unit
        +umbrella =0
        osd_pool_default_crimson bool advanced +reef !runtime @mon
         Create pools with the crimson flag, which restricts them to what Crimson OSDs support
        osd_pool_default_size uint advanced !runtime @mon <0 >10 =3
         Number of copies of each object in a new replicated pool
        osd_pool_default_min_size uint advanced !runtime @mon &osd_pool_default_size <0 >255
         Copies that a PG of a new replicated pool needs to serve I/O; 0 means half of size, rounded up
        osd_pool_default_pg_num uint advanced !runtime @mon =32
         pg_num of a pool that is created without one
        +quincy &osd_pool_default_pg_autoscale_mode
        osd_pool_default_pgp_num uint advanced !runtime @mon &osd_pool_default_pg_num
         pgp_num of a pool that is created without one; 0 makes it equal to pg_num
        +reef &osd_pool_default_pg_num &osd_pool_default_pg_autoscale_mode
        osd_pool_default_type str advanced !runtime @mon |replicated |erasure =replicated
         Type of a pool that is created without one
        osd_pool_default_erasure_code_profile str advanced !runtime @mon =plugin=jerasure \
        technique=reed_sol_van k=2 m=2
         Settings of the erasure code profile named 'default', and the base for new profiles
        +tentacle =plugin=isa technique=reed_sol_van k=2 m=2
        osd_pool_default_read_ratio uint advanced +squid !runtime @mon =70
         Percentage of I/O that the read balancer assumes to be reads in pools without a read_ratio
        osd_erasure_code_plugins str advanced !startup @mon @osd =jerasure lrc isa
         Erasure code plugins that a daemon loads at startup instead of on first use
        +reef =jerasure lrc
        +squid =jerasure lrc isa
        osd_allow_recovery_below_min_size bool dev @osd =true
        osd_pool_default_flags int dev @mon
         Bit mask of flags set on every new pool
        osd_pool_default_flag_hashpspool bool advanced @mon =true
         Mix the pool ID into the placement of new pools, so that pools do not share the same OSD sets
        osd_pool_default_flag_nodelete bool advanced @mon
         Protect new pools against deletion with the nodelete flag
        osd_pool_default_flag_nopgchange bool advanced @mon
         Lock pg_num and pgp_num of new pools with the nopgchange flag
        osd_pool_default_flag_nosizechange bool advanced @mon
         Lock size and min_size of new pools with the nosizechange flag
        osd_pool_default_flag_bulk bool advanced @mon
         Flag new pools as bulk, so that the autoscaler gives them many PGs from the start
        osd_pool_default_flag_ec_optimizations bool advanced +tentacle @mon
         Turn on allow_ec_optimizations for new erasure-coded pools that support it
        osd_pool_default_hit_set_bloom_fpp float advanced @mon &osd_tier_default_cache_hit_set_type =0.05
         False positive rate that a pool gets when its hit_set_type is set to bloom
        osd_pool_default_cache_target_dirty_ratio float advanced =0.4
         Dirty fraction of a cache pool at which flushing starts; initial value for new pools
        osd_pool_default_cache_target_dirty_high_ratio float advanced =0.6
         Dirty fraction of a cache pool at which flushing speeds up; initial value for new pools
        osd_pool_default_cache_target_full_ratio float advanced =0.8
         Used fraction of a cache pool at which eviction starts; initial value for new pools
        osd_pool_default_cache_min_flush_age int advanced
         Seconds since its last change before a cached object may be flushed; initial value for new pools
        osd_pool_default_cache_min_evict_age int advanced
         Seconds since its last change before a cached object may be evicted; initial value for new pools
        osd_pool_default_cache_max_evict_check_size int advanced =10
         Number of objects that the cache tier agent examines in one pass over a PG
        osd_pool_default_pg_autoscale_mode str advanced !runtime |off |warn |on =on
         Whether the autoscaler adjusts pg_num of new pools (on), only advises (warn) or ignores them (off)
        osd_pool_default_read_lease_ratio float dev !runtime &osd_heartbeat_grace =0.8
        osd_hit_set_min_size int advanced =1000
         Lower bound on the number of objects for which a Bloom filter hit set is sized
        osd_hit_set_max_size int advanced =100000
         Upper bound on the number of objects for which a Bloom filter hit set is sized
        osd_hit_set_namespace str advanced =.ceph-internal
         RADOS namespace in which OSDs store archived hit sets
        osd_tier_promote_max_objects_sec uint advanced =25
         Objects per second that one OSD may promote into cache pools
        osd_tier_promote_max_bytes_sec size advanced =5242880
         Data per second that one OSD may promote into cache pools
        osd_tier_default_cache_mode str advanced !runtime |none |writeback |forward |readonly |readforward \
        |readproxy |proxy =writeback
         Cache mode that 'ceph osd tier add-cache' sets
        osd_tier_default_cache_hit_set_count uint advanced =4
         Number of hit sets kept by a cache pool set up with 'ceph osd tier add-cache'
        osd_tier_default_cache_hit_set_period uint advanced =1200
         Seconds covered by each hit set of a cache pool set up with 'ceph osd tier add-cache'
        osd_tier_default_cache_hit_set_type str advanced !runtime |bloom |explicit_hash |explicit_object \
        =bloom
         Kind of hit set used by a cache pool set up with 'ceph osd tier add-cache'
        osd_tier_default_cache_min_read_recency_for_promote uint advanced =1
         Recent hit sets that must contain an object for a read to promote it; set by 'osd tier add-cache'
        osd_tier_default_cache_min_write_recency_for_promote uint advanced =1
         Recent hit sets that must contain an object for a write to promote it; set by 'osd tier add-cache'
        osd_tier_default_cache_hit_set_grade_decay_rate uint advanced =20
         Percentage by which each older hit set adds less to an object's temperature; set by 'osd \
        tier add-cache'
        osd_tier_default_cache_hit_set_search_last_n uint advanced =1
         Most hits in past hit sets that add to an object's temperature; set by 'osd tier add-cache'
        osd_objecter_finishers int advanced !startup =1
         Number of threads that complete an OSD's own requests to other OSDs, as for tiering and copies
        osd_map_dedup bool advanced =true
         Save memory by sharing unchanged parts between the osdmaps that an OSD caches
        osd_map_cache_size int advanced =50
         Number of osdmap epochs that an OSD keeps in memory
        +quincy @osd
        osd_map_message_max int advanced =40
         Most osdmap epochs sent in one message
        +quincy @osd @mon
        osd_map_message_max_bytes size advanced =10485760
         Size at which no further osdmap epochs are added to a message
        +quincy @osd @mon
        osd_map_share_max_epochs int advanced =40
         Most osdmap epochs that an OSD sends at once to a peer or client with an old map
        +quincy @osd
        osd_pg_epoch_max_lag_factor float advanced &osd_map_cache_size =2
         An OSD stops taking in maps while a PG lags by more than this multiple of osd_map_cache_size epochs
        +quincy @osd
        osd_inject_bad_map_crc_probability float dev
        +quincy @osd
        osd_inject_failure_on_pg_removal bool dev
        +quincy @osd
        osd_max_markdown_period int advanced =600
         Window, in seconds, within which osd_max_markdown_count applies
        +quincy @osd
        osd_max_markdown_count int advanced =5
         A running OSD exits when marked down more often than this within osd_max_markdown_period
        +quincy @osd
        """
}
