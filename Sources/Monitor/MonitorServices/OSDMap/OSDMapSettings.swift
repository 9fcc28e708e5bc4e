import CephCluster
import CephEncoding
import CephPlacement
import ConsensusTypes

/// The options of the OSD map's service, in the types that it needs.
package struct OSDMapSettings {
    let options: MonitorOptions

    package init(options: MonitorOptions) { self.options = options }

    /// Values above 1 are percentages.
    private func ratio(_ value: Double) -> Float {
        let value = Float(value)
        return value > 1 ? value / 100 : value
    }

    package var fullRatio: Float { ratio(options.float(.mon_osd_full_ratio)) }
    package var backfillFullRatio: Float { ratio(options.float(.mon_osd_backfillfull_ratio)) }
    package var nearFullRatio: Float { ratio(options.float(.mon_osd_nearfull_ratio)) }

    var health: OSDMap.HealthOptions {
        var health = OSDMap.HealthOptions()
        health.failsafeFullRatio = Float(options.float(.osd_failsafe_full_ratio))
        health.warnsOnLegacyTunables = options.bool(.mon_warn_on_legacy_crush_tunables)
        health.minRequiredCrushVersion = options.string(.mon_crush_min_required_version)
        health.warnsOnStrawCalcVersionZero = options.bool(.mon_warn_on_crush_straw_calc_version_zero)
        health.warnsOnCachePoolsWithoutHitSets = options.bool(.mon_warn_on_cache_pools_without_hit_sets)
        health.warnsOnOddPGCounts = options.bool(.mon_warn_on_pool_pg_num_not_power_of_two)
        health.warnsOnNoRedundancy = options.bool(.mon_warn_on_pool_no_redundancy)
        health.warnsOnDegradedStretchMode = options.bool(.mon_warn_on_degraded_stretch_mode)
        health.release = options.release
        health.publicNetwork = options.string(.public_network)
        return health
    }

    // MARK: OSDs

    var maxOSD: Int64 { options.int(.mon_max_osd) }
    var minUpRatio: Double { options.float(.mon_osd_min_up_ratio) }
    var minInRatio: Double { options.float(.mon_osd_min_in_ratio) }
    var reportTimeout: Int64 { options.int(.mon_osd_report_timeout) }
    package var downOutInterval: Int64 { options.int(.mon_osd_down_out_interval) }
    var destroyedOutInterval: Int64 { options.int(.mon_osd_destroyed_out_interval) }
    var downOutSubtreeLimit: String { options.string(.mon_osd_down_out_subtree_limit) }
    var adjustsDownOutInterval: Bool { options.bool(.mon_osd_adjust_down_out_interval) }
    var adjustsHeartbeatGrace: Bool { options.bool(.mon_osd_adjust_heartbeat_grace) }
    var heartbeatGrace: Int64 { options.int(.osd_heartbeat_grace) }
    var heartbeatStale: Int64 { options.int(.osd_heartbeat_stale) }
    var laggyHalfLife: Double { options.float(.mon_osd_laggy_halflife) }
    var laggyWeight: Double { options.float(.mon_osd_laggy_weight) }
    var laggyMaxInterval: Int64 { options.int(.mon_osd_laggy_max_interval) }
    var reporterSubtreeLevel: String { options.string(.mon_osd_reporter_subtree_level) }
    var minDownReporters: Int64 { options.int(.mon_osd_min_down_reporters) }
    var marksAutoOutIn: Bool { options.bool(.mon_osd_auto_mark_auto_out_in) }
    var marksNewIn: Bool { options.bool(.mon_osd_auto_mark_new_in) }
    var marksIn: Bool { options.bool(.mon_osd_auto_mark_in) }
    var blocklistExpiry: Double { options.float(.mon_osd_blocklist_default_expire) }

    // MARK: Maps

    var minOSDMapEpochs: UInt64 { options.int(.mon_min_osdmap_epochs) }
    var forceTrimTo: Int64 { options.int(.mon_osd_force_trim_to) }
    var blocksTrim: Bool { options.bool(.mon_debug_block_osdmap_trim) }
    var isPruneEnabled: Bool { options.bool(.mon_osdmap_full_prune_enabled) }
    var pruneMin: UInt64 { options.int(.mon_osdmap_full_prune_min) }
    var pruneInterval: UInt64 { options.int(.mon_osdmap_full_prune_interval) }
    var pruneTransactionSize: UInt64 { options.int(.mon_osdmap_full_prune_txsize) }
    var mapMessageMax: UInt32 { options.int(.osd_map_message_max) }
    var mapMessageMaxBytes: Int { options.int(.osd_map_message_max_bytes) }
    var maxCreatingPGs: Int { options.int(.mon_osd_max_creating_pgs) }
    var primesPGTemp: Bool { options.bool(.mon_osd_prime_pg_temp) }
    var maxSnapPrunePerEpoch: UInt64 { options.int(.mon_max_snap_prune_per_epoch) }

    // MARK: Pools

    var maxPoolPGNum: Int64 { options.int(.mon_max_pool_pg_num) }
    var maxPGPerOSD: UInt64 { options.int(.mon_max_pg_per_osd) }
    var maxInitialPGs: Int64 { options.int(.mon_osd_max_initial_pgs) }
    var allowsPoolDelete: Bool { options.bool(.mon_allow_pool_delete) }
    var fakesPoolDelete: Bool { options.bool(.mon_fake_pool_delete) }
    var allowsPoolSizeOne: Bool { options.bool(.mon_allow_pool_size_one) }
    var poolDefaultSize: Int64 { options.int(.osd_pool_default_size) }

    /// `get_osd_pool_default_min_size`: the configured value up to `size`; if unset, more than half of
    /// `size`.
    func poolDefaultMinSize(ofSize size: UInt8) -> UInt8 {
        let wanted: UInt8 = options.int(.osd_pool_default_min_size)
        return wanted > 0 ? min(wanted, size) : size - size / 2
    }

    var stretchPoolSize: Int64 { options.int(.mon_stretch_pool_size) }
    var stretchPoolMinSize: Int64 { options.int(.mon_stretch_pool_min_size) }
    var stretchRecoveryRatio: Double { options.float(.mon_stretch_cluster_recovery_ratio) }
    var stretchRecoveryWait: Duration { options.duration(.mon_stretch_recovery_min_wait) }
    var defaultProfile: String { options.string(.osd_pool_default_erasure_code_profile) }
    var pluginDirectory: String { options.string(.erasure_code_dir) }
    var bloomFalsePositives: Double { options.float(.osd_pool_default_hit_set_bloom_fpp) }
    var allowsTierWithSnapshots: Bool { options.bool(.mon_debug_unsafe_allow_tier_with_nonempty_snaps) }
}
