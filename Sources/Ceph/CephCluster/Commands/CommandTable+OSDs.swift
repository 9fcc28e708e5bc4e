// The table format is described in CommandTable.swift.
extension CommandTable {
    /// Commands for OSDs, pools and cache tiers.
    static let osds = """
        osd in ids:String*
         osd rw mark OSDs in, so that data is placed on them again
         plan: placement
        !deprecated osd rm ids:String*
         osd rw delete down OSDs from the osdmap only; see 'osd purge'
         plan: removal placement
        !deprecated osd add-noup ids:String*
         osd rw deprecated; use 'osd set-group noup'
         plan: health placement
        !deprecated osd add-nodown ids:String*
         osd rw deprecated; use 'osd set-group nodown'
         plan: health placement
        !deprecated osd add-noin ids:String*
         osd rw deprecated; use 'osd set-group noin'
         plan: health placement
        !deprecated osd add-noout ids:String*
         osd rw deprecated; use 'osd set-group noout'
         plan: health placement
        !deprecated osd rm-noup ids:String*
         osd rw deprecated; use 'osd unset-group noup'
         plan: health placement
        !deprecated osd rm-nodown ids:String*
         osd rw deprecated; use 'osd unset-group nodown'
         plan: health placement
        !deprecated osd rm-noin ids:String*
         osd rw deprecated; use 'osd unset-group noin'
         plan: health placement
        !deprecated osd rm-noout ids:String*
         osd rw deprecated; use 'osd unset-group noout'
         plan: health placement
        osd set-group flags:String who:String*
         osd rw turn on noup, nodown, noin or noout for OSDs, CRUSH buckets or device classes
         plan: health placement
        osd unset-group flags:String who:String*
         osd rw turn off noup, nodown, noin or noout for OSDs, CRUSH buckets or device classes
         plan: health placement
        osd reweight id:OsdName weight:Float,range=0.0|1.0
         osd rw change an OSD's override weight, from 0 (out) to 1 (full CRUSH weight)
         plan: placement
        osd reweightn weights:String
         osd rw change several override weights at once, from a JSON object of ids and weights
         plan: placement
        osd force-create-pg pgid:Pgid yes_i_really_mean_it:Bool?
         osd rw recreate a lost PG as empty, giving up its data
         plan: removal
        osd pg-temp pgid:Pgid id:OsdName*?
         osd rw override the acting set of a PG temporarily (for testing)
         plan: none
        osd pg-upmap pgid:Pgid id:OsdName*
         osd rw pin a PG to an explicit list of OSDs instead of the CRUSH result
         plan: placement access
        osd rm-pg-upmap pgid:Pgid
         osd rw undo 'osd pg-upmap' for a PG
         plan: placement
        osd pg-upmap-items pgid:Pgid id:OsdName*
         osd rw substitute OSDs in the CRUSH result of a PG; the ids are FROM TO pairs
         plan: placement access
        osd rm-pg-upmap-items pgid:Pgid
         osd rw undo 'osd pg-upmap-items' for a PG
         plan: placement
        +reef osd pg-upmap-primary pgid:Pgid id:OsdName
         osd rw choose which of a PG's OSDs is its primary, to balance reads
         plan: placement access
        +reef osd rm-pg-upmap-primary pgid:Pgid
         osd rw undo 'osd pg-upmap-primary' for a PG
         plan: placement
        +reef osd rm-pg-upmap-primary-all
         osd rw undo 'osd pg-upmap-primary' for every PG
         plan: placement
        osd primary-temp pgid:Pgid id:OsdName
         osd rw override the acting primary of a PG temporarily (for testing)
         plan: none
        +reef osd rm-primary-temp pgid:Pgid
         osd rw undo 'osd primary-temp' for a PG
         plan: harmless
        osd primary-affinity id:OsdName weight:Float,range=0.0|1.0
         osd rw change how likely an OSD is to be chosen as primary, from 0 to 1
         plan: placement access
        !hidden osd destroy-actual id:OsdName yes_i_really_mean_it:Bool?
         osd rw carry out 'osd destroy' without the manager's safety check
         plan: removal placement
        osd purge-new id:OsdName yes_i_really_mean_it:Bool?
         osd rw roll back 'osd new' for an OSD that has never booted
         plan: removal placement
        !hidden osd purge-actual id:OsdName yes_i_really_mean_it:Bool?
         osd rw carry out 'osd purge' without the manager's safety check
         plan: removal placement
        osd lost id:OsdName yes_i_really_mean_it:Bool?
         osd rw stop waiting for a dead OSD; writes that only it holds are lost for good
         plan: removal placement
        !deprecated osd create uuid:UUID? id:OsdName?
         osd rw allocate an OSD id without keys; see 'osd new'
         plan: placement
        osd new uuid:UUID,req=true id:OsdName?
         osd rw allocate an OSD id, or reuse a destroyed one, with the secrets given as JSON with -i
         plan: placement
        osd blocklist range:String?,goodchars=[range] blocklistop:Choices,strings=add|rm addr:EntityAddr \
        expire:Float?,range=0.0
         osd rw fence a client address or CIDR range off the OSDs for <expire> seconds, or lift that
         plan: access
        osd blocklist ls
         osd r list blocklisted addresses and when each entry expires
        osd blocklist clear
         osd rw delete every entry of the blocklist
         plan: harmless
        !deprecated osd blacklist blacklistop:Choices,strings=add|rm addr:EntityAddr expire:Float?,range=0.0
         osd rw deprecated; use 'osd blocklist'
         plan: access
        !deprecated osd blacklist ls
         osd r deprecated; use 'osd blocklist ls'
        !deprecated osd blacklist clear
         osd rw deprecated; use 'osd blocklist clear'
         plan: harmless
        osd pool mksnap pool:Poolname snap:String
         osd rw take a snapshot of a whole pool
         plan: pools
        osd pool rmsnap pool:Poolname snap:String
         osd rw delete a pool snapshot
         plan: removal
        +quincy osd pool force-remove-snap pool:Poolname lower_snapid_bound:Int?,range=0 \
        upper_snapid_bound:Int?,range=0 dry_run:Bool?
         osd rw mark a range of snapshot ids as removed again, so that OSDs trim leaked clones
         plan: removal
        osd pool ls detail:Choices?,strings=detail
         osd r list pool names; 'detail' adds their settings
        osd pool create pool:Poolname pg_num:Int?,range=0 pgp_num:Int?,range=0 \
        pool_type:Choices?,strings=replicated|erasure erasure_code_profile:String?,goodchars=[A-Za-z0-9-_.] \
        rule:String? expected_num_objects:Int?,range=0 size:Int?,range=0 pg_num_min:Int?,range=0 \
        pg_num_max:Int?,range=0 autoscale_mode:Choices?,strings=on|off|warn bulk:Bool? \
        target_size_bytes:Int?,range=0 target_size_ratio:Float?,range=0.0 +reef:yes_i_really_mean_it:Bool?
         osd rw create a replicated or erasure-coded pool
         plan: pools placement
        !deprecated osd pool delete pool:Poolname pool2:Poolname? yes_i_really_really_mean_it:Bool? \
        yes_i_really_really_mean_it_not_faking:Bool?
         osd rw deprecated; use 'osd pool rm'
         plan: removal
        osd pool rm pool:Poolname pool2:Poolname? yes_i_really_really_mean_it:Bool? \
        yes_i_really_really_mean_it_not_faking:Bool?
         osd rw delete a pool and all its data; give the name twice, and set mon_allow_pool_delete
         plan: removal
        osd pool rename srcpool:Poolname destpool:Poolname +reef:yes_i_really_mean_it:Bool?
         osd rw give a pool a new name
         plan: pools
        -umbrella osd pool get pool:Poolname var:Choices,strings=size|min_size|pg_num|pgp_num|crush_rule|hashpspool|\
        nodelete|nopgchange|nosizechange|write_fadvise_dontneed|noscrub|nodeep-scrub|hit_set_type|hit_set_period|\
        hit_set_count|hit_set_fpp|use_gmt_hitset|target_max_objects|target_max_bytes|cache_target_dirty_ratio|\
        cache_target_dirty_high_ratio|cache_target_full_ratio|cache_min_flush_age|cache_min_evict_age|\
        erasure_code_profile|min_read_recency_for_promote|all|min_write_recency_for_promote|fast_read|\
        hit_set_grade_decay_rate|hit_set_search_last_n|scrub_min_interval|scrub_max_interval|deep_scrub_interval|\
        recovery_priority|recovery_op_priority|scrub_priority|compression_mode|compression_algorithm|\
        compression_required_ratio|compression_max_blob_size|compression_min_blob_size|csum_type|csum_min_block|\
        csum_max_block|allow_ec_overwrites|fingerprint_algorithm|pg_autoscale_mode|pg_autoscale_bias|pg_num_min|\
        pg_num_max|target_size_bytes|target_size_ratio|dedup_tier|dedup_chunk_algorithm|dedup_cdc_chunk_size|\
        +quincy:eio|bulk|+squid:read_ratio|+tentacle:pct_update_delay|+tentacle:allow_ec_optimizations
         osd r print one setting of a pool, or 'all'
        +umbrella osd pool get pool:Poolname var:Choices,strings=all|allow_ec_optimizations|allow_ec_overwrites|\
        bulk|cache_min_evict_age|cache_min_flush_age|cache_target_dirty_high_ratio|cache_target_dirty_ratio|\
        cache_target_full_ratio|compression_algorithm|compression_max_blob_size|compression_min_blob_size|\
        compression_mode|compression_required_ratio|crush_rule|csum_max_block|csum_min_block|csum_type|\
        deep_scrub_interval|dedup_cdc_chunk_size|dedup_chunk_algorithm|dedup_tier|ec_coding_shard_count|\
        ec_data_shard_count|eio|erasure_code_profile|fast_read|fingerprint_algorithm|hashpspool|hit_set_count|\
        hit_set_fpp|hit_set_grade_decay_rate|hit_set_period|hit_set_search_last_n|hit_set_type|\
        min_read_recency_for_promote|min_size|min_write_recency_for_promote|nodeep-scrub|nodelete|nopgchange|\
        noscrub|nosizechange|pct_update_delay|pg_autoscale_bias|pg_autoscale_mode|pg_num|pg_num_max|pg_num_min|\
        pgp_num|read_ratio|recovery_op_priority|recovery_priority|scrub_max_interval|scrub_min_interval|\
        scrub_priority|size|supports_omap|target_max_bytes|target_max_objects|target_size_bytes|\
        target_size_ratio|use_gmt_hitset|write_fadvise_dontneed
         osd r print one setting of a pool, or 'all'
        -umbrella osd pool set pool:Poolname var:Choices,strings=size|min_size|pg_num|pgp_num|pgp_num_actual|crush_rule|\
        hashpspool|nodelete|nopgchange|nosizechange|write_fadvise_dontneed|noscrub|nodeep-scrub|hit_set_type|\
        hit_set_period|hit_set_count|hit_set_fpp|use_gmt_hitset|target_max_bytes|target_max_objects|\
        cache_target_dirty_ratio|cache_target_dirty_high_ratio|cache_target_full_ratio|cache_min_flush_age|\
        cache_min_evict_age|min_read_recency_for_promote|min_write_recency_for_promote|fast_read|\
        hit_set_grade_decay_rate|hit_set_search_last_n|scrub_min_interval|scrub_max_interval|deep_scrub_interval|\
        recovery_priority|recovery_op_priority|scrub_priority|compression_mode|compression_algorithm|\
        compression_required_ratio|compression_max_blob_size|compression_min_blob_size|csum_type|csum_min_block|\
        csum_max_block|allow_ec_overwrites|fingerprint_algorithm|pg_autoscale_mode|pg_autoscale_bias|pg_num_min|\
        pg_num_max|target_size_bytes|target_size_ratio|dedup_tier|dedup_chunk_algorithm|dedup_cdc_chunk_size|\
        +quincy:eio|bulk|+squid:read_ratio|+tentacle:pct_update_delay|+tentacle:allow_ec_optimizations \
        val:String yes_i_really_mean_it:Bool?
         osd rw change a setting of a pool
         plan: pools placement
        +umbrella osd pool set pool:Poolname var:Choices,strings=allow_ec_optimizations|allow_ec_overwrites|bulk|\
        cache_min_evict_age|cache_min_flush_age|cache_target_dirty_high_ratio|cache_target_dirty_ratio|\
        cache_target_full_ratio|compression_algorithm|compression_max_blob_size|compression_min_blob_size|\
        compression_mode|compression_required_ratio|crush_rule|csum_max_block|csum_min_block|csum_type|\
        deep_scrub_interval|dedup_cdc_chunk_size|dedup_chunk_algorithm|dedup_tier|eio|fast_read|\
        fingerprint_algorithm|hashpspool|hit_set_count|hit_set_fpp|hit_set_grade_decay_rate|hit_set_period|\
        hit_set_search_last_n|hit_set_type|min_read_recency_for_promote|min_size|min_write_recency_for_promote|\
        nodeep-scrub|nodelete|nopgchange|noscrub|nosizechange|pct_update_delay|pg_autoscale_bias|\
        pg_autoscale_mode|pg_num|pg_num_max|pg_num_min|pgp_num|pgp_num_actual|read_ratio|recovery_op_priority|\
        recovery_priority|scrub_max_interval|scrub_min_interval|scrub_priority|set_pool_flags|size|\
        target_max_bytes|target_max_objects|target_size_bytes|target_size_ratio|unset_pool_flags|use_gmt_hitset|\
        write_fadvise_dontneed \
        val:String yes_i_really_mean_it:Bool?
         osd rw change a setting of a pool
         plan: pools placement
        osd pool set-quota pool:Poolname field:Choices,strings=max_objects|max_bytes val:String
         osd rw limit the objects or bytes in a pool; 0 removes the limit
         plan: pools
        osd pool get-quota pool:Poolname
         osd r print a pool's quotas and current usage
        osd pool application enable pool:Poolname app:String,goodchars=[A-Za-z0-9-_.] yes_i_really_mean_it:Bool?
         osd rw tag a pool with the application that uses it, such as rbd, rgw or cephfs
         plan: pools
        osd pool application disable pool:Poolname app:String yes_i_really_mean_it:Bool?
         osd rw remove an application tag and its metadata from a pool
         plan: pools
        osd pool application set pool:Poolname app:String key:String,goodchars=[A-Za-z0-9-_.] \
        value:String,goodchars=[A-Za-z0-9-_.=]
         osd rw store a key and value under an application tag of a pool
         plan: pools
        osd pool application rm pool:Poolname app:String key:String
         osd rw delete a key under an application tag of a pool
         plan: pools
        osd pool application get pool:Poolname,req=fasle app:String? key:String?
         osd r print application tags and their metadata, by pool, application or key
        +squid osd pool stretch show pool:Poolname
         osd r print the stretch settings of a pool
        +squid osd pool stretch set pool:Poolname peering_crush_bucket_count:Int,range=0 \
        peering_crush_bucket_target:Int,range=0 peering_crush_bucket_barrier:String crush_rule:String \
        size:Int,range=0 min_size:Int,range=0 yes_i_really_mean_it:Bool?
         osd rw require a pool's PGs to span several CRUSH buckets before they go active
         plan: pools placement
        +squid osd pool stretch unset pool:Poolname +tentacle:crush_rule:String +tentacle:size:Int,range=0 \
        +tentacle:min_size:Int,range=0
         osd rw make a stretch pool an ordinary pool
         plan: pools placement
        +tentacle osd pool availability-status
         osd r print uptime, downtime and an availability score for each pool
        +tentacle osd pool clear-availability-status pool:Poolname
         osd r restart the availability statistics of a pool from zero
         plan: harmless
        osd utilization
         osd r print how evenly PGs are spread over the OSDs
        osd force_healthy_stretch_mode yes_i_really_mean_it:Bool?
         osd rw end stretch mode recovery now, so that PGs need both sites again (dangerous)
         plan: none
        osd force_recovery_stretch_mode yes_i_really_mean_it:Bool?
         osd rw move a degraded stretch cluster into recovery now (dangerous)
         plan: none
        +reef osd set-allow-crimson yes_i_really_mean_it:Bool?
         osd rw permit experimental Crimson OSDs and pools; cannot be undone
         plan: harmless
        osd tier add pool:Poolname tierpool:Poolname -quincy:force_nonempty:Choices?,strings=--force-nonempty \
        +quincy:force_nonempty:Bool?
         osd rw attach <tierpool> to the base pool <pool> as a cache tier
         plan: pools
        osd tier rm pool:Poolname tierpool:Poolname
         osd rw detach the cache tier <tierpool> from the base pool <pool>
         plan: pools
        !deprecated osd tier remove pool:Poolname tierpool:Poolname
         osd rw deprecated; use 'osd tier rm'
         plan: pools
        osd tier cache-mode pool:Poolname mode:Choices,strings=writeback|proxy|readproxy|readonly|none \
        yes_i_really_mean_it:Bool?
         osd rw choose how a cache tier handles reads and writes
         plan: pools
        osd tier set-overlay pool:Poolname overlaypool:Poolname
         osd rw redirect the client I/O of a base pool to its cache tier
         plan: pools
        osd tier rm-overlay pool:Poolname
         osd rw send client I/O directly to a base pool again
         plan: pools
        !deprecated osd tier remove-overlay pool:Poolname
         osd rw deprecated; use 'osd tier rm-overlay'
         plan: pools
        osd tier add-cache pool:Poolname tierpool:Poolname size:Int,range=0
         osd rw attach a cache tier of <size> bytes and redirect client I/O to it, in one step
         plan: pools
        """
}
