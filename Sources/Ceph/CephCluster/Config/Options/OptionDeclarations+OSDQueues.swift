// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options of the OSD's operation queues, schedulers and throttles.
    static let osdQueues = """
        osd_op_pq_max_tokens_per_priority uint advanced =4194304
         Token bucket size per priority, passed to the priority-based operation queue
        +quincy @osd
        osd_op_pq_min_cost size advanced =65536
         Lowest cost charged for an operation, passed to the priority-based operation queue
        +quincy @osd
        osd_recover_clone_overlap bool advanced =true
         Recover the ranges that an object shares with its clones by local cloning instead of transfer
        +quincy @osd
        osd_num_cache_shards size advanced !startup =32
         Number of independently locked parts into which the object store's cache is split
        +quincy @osd
        osd_aggregated_slow_ops_logging bool advanced =true
         Report slow requests to the cluster log as counts by type instead of one entry each
        +quincy @osd
        osd_op_num_threads_per_shard int advanced !startup
         Worker threads for each shard of the operation queue; 0 uses the _hdd or _ssd value
        +quincy @osd
        osd_op_num_threads_per_shard_hdd int advanced !startup &osd_op_num_threads_per_shard =1
         Worker threads for each shard of the operation queue on an HDD OSD
        +quincy @osd
        +reef =5
        osd_op_num_threads_per_shard_ssd int advanced !startup &osd_op_num_threads_per_shard =2
         Worker threads for each shard of the operation queue on an SSD OSD
        +quincy @osd
        osd_op_num_shards int advanced !startup
         Number of operation queues over which an OSD spreads its PGs; 0 uses the _hdd or _ssd value
        +quincy @osd
        osd_op_num_shards_hdd int advanced !startup &osd_op_num_shards =5
         Number of operation queues over which an HDD OSD spreads its PGs
        +quincy @osd
        +reef =1
        osd_op_num_shards_ssd int advanced !startup &osd_op_num_shards =8
         Number of operation queues over which an SSD OSD spreads its PGs
        +quincy @osd
        osd_skip_data_digest bool dev
        +quincy @osd
        osd_op_queue str advanced &osd_op_queue_cut_off |wpq |mclock_scheduler |debug_random =wpq
         Scheduler that divides an OSD's time among client I/O, recovery and other background work
        +quincy @osd =mclock_scheduler
        osd_op_queue_cut_off str advanced &osd_op_queue |low |high |debug_random =high
         Priority from which operations skip fair scheduling; with low, replication operations skip it too
        +quincy @osd
        osd_mclock_scheduler_client_res uint advanced &osd_op_queue =1
         Capacity guaranteed to client I/O by the custom mClock profile, in IOPS
        +quincy float advanced @osd <0 >1 =0
         Fraction of OSD capacity guaranteed to client I/O by the custom mClock profile
        +umbrella &osd_op_queue &osd_mclock_profile
        osd_mclock_scheduler_client_wgt uint advanced &osd_op_queue =1
         Weight of client I/O when the custom mClock profile divides spare capacity
        +quincy @osd
        +umbrella &osd_op_queue &osd_mclock_profile
        osd_mclock_scheduler_client_lim uint advanced &osd_op_queue =999999
         Ceiling on client I/O in the custom mClock profile, in IOPS
        +quincy float advanced @osd <0 >1 =0
         Ceiling on client I/O in the custom mClock profile, as a fraction of OSD capacity; 0 for none
        +umbrella &osd_op_queue &osd_mclock_profile
        osd_mclock_scheduler_background_recovery_res uint advanced &osd_op_queue =1
         Capacity guaranteed to recovery by the custom mClock profile, in IOPS
        +quincy float advanced @osd <0 >1 =0
         Fraction of OSD capacity guaranteed to recovery by the custom mClock profile
        +umbrella &osd_op_queue &osd_mclock_profile
        osd_mclock_scheduler_background_recovery_wgt uint advanced &osd_op_queue =1
         Weight of recovery when the custom mClock profile divides spare capacity
        +quincy @osd
        +umbrella &osd_op_queue &osd_mclock_profile
        osd_mclock_scheduler_background_recovery_lim uint advanced &osd_op_queue =999999
         Ceiling on recovery in the custom mClock profile, in IOPS
        +quincy float advanced @osd <0 >1 =0
         Ceiling on recovery in the custom mClock profile, as a fraction of OSD capacity; 0 for none
        +umbrella &osd_op_queue &osd_mclock_profile
        osd_mclock_scheduler_background_best_effort_res uint advanced &osd_op_queue =1
         Capacity guaranteed to scrubs and similar work by the custom mClock profile, in IOPS
        +quincy float advanced @osd <0 >1 =0
         Fraction of OSD capacity guaranteed to scrubs and similar work by the custom mClock profile
        +umbrella &osd_op_queue &osd_mclock_profile
        osd_mclock_scheduler_background_best_effort_wgt uint advanced &osd_op_queue =1
         Weight of scrubs and similar work when the custom mClock profile divides spare capacity
        +quincy @osd
        +umbrella &osd_op_queue &osd_mclock_profile
        osd_mclock_scheduler_background_best_effort_lim uint advanced &osd_op_queue =999999
         Ceiling on scrubs and similar work in the custom mClock profile, in IOPS
        +quincy float advanced @osd <0 >1 =0
         Ceiling on scrubs and similar work in the custom mClock profile, as a fraction of \
        capacity; 0 for none
        +umbrella &osd_op_queue &osd_mclock_profile
        osd_mclock_scheduler_anticipation_timeout float advanced
         Seconds of pause between requests for which mClock still treats their source as continuously busy
        +quincy @osd
        osd_mclock_max_sequential_bandwidth_hdd size basic +quincy !runtime @osd =157286400
         Sequential throughput per second that mClock assumes for an HDD OSD when it prices operations
        osd_mclock_max_sequential_bandwidth_ssd size basic +quincy !runtime @osd =1258291200
         Sequential throughput per second that mClock assumes for an SSD OSD when it prices operations
        osd_mclock_cost_per_io_usec float dev -quincy.7 !runtime
        osd_mclock_cost_per_io_usec_hdd float dev -quincy.7 !runtime =25000
        osd_mclock_cost_per_io_usec_ssd float dev -quincy.7 !runtime =50
        osd_mclock_cost_per_byte_usec float dev -quincy.7 !runtime
        osd_mclock_cost_per_byte_usec_hdd float dev -quincy.7 !runtime =5.2
        osd_mclock_cost_per_byte_usec_ssd float dev -quincy.7 !runtime =0.011
        osd_mclock_max_capacity_iops_hdd float basic !runtime =315
         Random 4 KiB write IOPS that mClock assumes for an HDD OSD; normally measured at first start
        +quincy @osd
        osd_mclock_max_capacity_iops_ssd float basic !runtime =21500
         Random 4 KiB write IOPS that mClock assumes for an SSD OSD; normally measured at first start
        +quincy @osd
        osd_mclock_force_run_benchmark_on_init bool advanced !startup &osd_mclock_max_capacity_iops_hdd \
        &osd_mclock_max_capacity_iops_ssd
         Measure the OSD's IOPS at startup even if an earlier result is stored
        +quincy @osd
        osd_mclock_skip_benchmark bool dev !runtime &osd_mclock_max_capacity_iops_hdd \
        &osd_mclock_max_capacity_iops_ssd
        +quincy @osd
        osd_mclock_profile str advanced !runtime &osd_op_queue |balanced |high_recovery_ops |high_client_ops \
        |custom =high_client_ops
         Preset that sets mClock's shares for clients and recovery; custom uses osd_mclock_scheduler_*
        +quincy @osd =balanced
        osd_mclock_max_starve_time_hdd float advanced +squid -tentacle +tentacle.5 @osd &osd_op_queue \
        &osd_mclock_profile <0.1 >0.5 =0.25
         Seconds for which high-priority work may keep all mClock-scheduled work waiting on a hard disk
        osd_mclock_override_recovery_settings bool advanced +quincy !runtime @osd &osd_recovery_max_active_hdd \
        &osd_recovery_max_active_ssd &osd_max_backfills
         Honor changes to osd_max_backfills and osd_recovery_max_active*, which mClock otherwise reverts
        osd_mclock_iops_capacity_threshold_hdd float basic +quincy !runtime @osd =500
         Startup benchmark results above this many IOPS are discarded as implausible for an HDD
        +reef &osd_mclock_max_capacity_iops_hdd
        osd_mclock_iops_capacity_low_threshold_hdd float basic +reef !runtime @osd \
        &osd_mclock_max_capacity_iops_hdd =50
         Startup benchmark results below this many IOPS are discarded as implausible for an HDD
        osd_mclock_iops_capacity_threshold_ssd float basic +quincy !runtime @osd =80000
         Startup benchmark results above this many IOPS are discarded as implausible for an SSD
        +reef &osd_mclock_max_capacity_iops_ssd
        osd_mclock_iops_capacity_low_threshold_ssd float basic +reef !runtime @osd \
        &osd_mclock_max_capacity_iops_ssd =1000
         Startup benchmark results below this many IOPS are discarded as implausible for an SSD
        osd_ignore_stale_divergent_priors bool advanced
         Tolerate outdated records of divergent entries when loading a PG log, instead of aborting
        osd_read_ec_check_for_errors bool advanced
         Fail an erasure-coded read on a shard error even if the other shards could supply the data
        +quincy @osd
        osd_ec_partial_reads bool advanced +tentacle @osd =true
         Serve a small erasure-coded read from just the shards that hold it, not from the whole stripe
        osd_recover_clone_overlap_limit uint advanced !runtime =10
         Most shared ranges for which recovery uses local cloning; beyond that it transfers the data
        +quincy @osd
        osd_debug_feed_pullee int dev =-1
        +quincy @osd
        osd_backfill_scan_min int advanced =64
         Lower bound on the objects that backfill lists in one scan of a PG
        +quincy @osd
        osd_backfill_scan_max int advanced =512
         Upper bound on the objects that backfill lists in one scan of a PG
        +quincy @osd
        osd_extblkdev_plugins str advanced +reef !startup @osd =vdo
         Plugins to load that report the physical usage of thin or compressing devices, such as VDO
        +tentacle =vdo fcm
        osd_op_thread_timeout int advanced =15
         Seconds that an OSD worker may spend on one item before the OSD stops answering heartbeats
        +quincy @osd
        osd_op_thread_suicide_timeout int advanced =150
         Seconds that an OSD worker may spend on one item before the OSD aborts
        +quincy @osd
        osd_recovery_sleep float advanced !runtime
         Seconds of pause between recovery operations; 0 uses the value for the device type; not for mClock
        +quincy @osd
        osd_recovery_sleep_hdd float advanced !runtime =0.1
         Seconds of pause between recovery operations on an HDD OSD
        +quincy @osd
        osd_recovery_sleep_ssd float advanced !runtime &osd_recovery_sleep
         Seconds of pause between recovery operations on an SSD OSD
        +quincy @osd
        osd_recovery_sleep_hybrid float advanced !runtime &osd_recovery_sleep =0.025
         Seconds of pause between recovery operations on an HDD OSD with its journal or WAL on an SSD
        +quincy @osd
        osd_recovery_sleep_degraded float advanced +reef.8 !runtime @osd
         Seconds of pause between recovery operations of degraded PGs; 0 uses the value for the device type
        osd_recovery_sleep_degraded_hdd float advanced +reef.8 !runtime @osd =0.1
         Seconds of pause between recovery operations of degraded PGs on an HDD OSD
        osd_recovery_sleep_degraded_ssd float advanced +reef.8 !runtime @osd &osd_recovery_sleep_degraded
         Seconds of pause between recovery operations of degraded PGs on an SSD OSD
        osd_recovery_sleep_degraded_hybrid float advanced +reef.8 !runtime @osd \
        &osd_recovery_sleep_degraded =0.025
         Seconds of pause between recovery operations of degraded PGs on an HDD OSD with its WAL on an SSD
        osd_snap_trim_sleep float advanced !runtime
         Seconds of pause between snapshot trims; 0 uses the value for the device type; not for mClock
        +quincy @osd
        osd_snap_trim_sleep_hdd float advanced !runtime =5
         Seconds of pause between snapshot trims on an HDD OSD
        +quincy @osd
        osd_snap_trim_sleep_ssd float advanced !runtime
         Seconds of pause between snapshot trims on an SSD OSD
        +quincy @osd
        osd_snap_trim_sleep_hybrid float advanced !runtime =2
         Seconds of pause between snapshot trims on an HDD OSD with its journal or WAL on an SSD
        +quincy @osd
        osd_scrub_invalid_stats bool advanced =true
         Scrub a PG promptly when its statistics are marked invalid, as after a split
        +quincy @osd
        osd_command_thread_timeout int advanced -quincy =600
         Legacy: seconds after which an OSD's command thread counted as stuck
        osd_command_thread_suicide_timeout int advanced -quincy =900
         Legacy: seconds after which a stuck command thread aborted the OSD
        osd_heartbeat_interval int dev <1 >60 =6
        osd_heartbeat_grace int advanced =20
         Seconds without a heartbeat reply before an OSD counts as failed; OSDs and monitors both read it
        """
}
