// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options of Paxos, authentication and the monitor client, and further options of the monitor.
    static let monitorServices = """
        mon_mds_skip_sanity bool advanced @mon
         Do not check FSMaps for consistency, so that a monitor can run with an inconsistent one
        mon_debug_extra_checks bool dev @mon
        mon_debug_block_osdmap_trim bool dev @mon
         For tests: never trim osdmaps
        mon_debug_deprecated_as_obsolete bool dev @mon
         For tests: reject deprecated commands as if they had been removed
        mon_debug_dump_transactions bool dev @mon &mon_debug_dump_location
        mon_debug_dump_json bool dev @mon &mon_debug_dump_transactions
        mon_debug_dump_location str dev @mon &mon_debug_dump_transactions =/var/log/ceph/$cluster-$name.tdump
        mon_debug_no_require_squid bool dev +squid -umbrella !cluster_create @mon
         For tests: with mon_debug_no_require_tentacle, a new cluster requires only Reef OSDs
        mon_debug_no_require_tentacle bool dev +tentacle !cluster_create @mon
         For tests: a new cluster does not require Tentacle OSDs
        mon_debug_no_require_umbrella bool dev +umbrella !cluster_create @mon
         For tests: a new cluster does not require Umbrella OSDs
        mon_debug_no_require_quincy bool dev +quincy -squid !cluster_create @mon
         For tests: with mon_debug_no_require_reef, a new cluster requires only Pacific OSDs
        mon_debug_no_require_reef bool dev +reef -tentacle !cluster_create @mon
         For tests: a new cluster does not require Reef OSDs
        mon_debug_no_require_octopus bool dev -quincy !cluster_create @mon
        mon_debug_no_require_pacific bool dev -reef !cluster_create @mon
         For tests: a new cluster does not require Pacific OSDs
        mon_debug_no_require_bluestore_for_ec_overwrites bool dev @mon
         For tests: accept allow_ec_overwrites on pools whose OSDs do not use BlueStore
        mon_debug_no_initial_persistent_features bool dev !cluster_create @mon
         For tests: the first monmap of a new cluster has no persistent features
        mon_inject_transaction_delay_max float dev @mon =10
        mon_inject_transaction_delay_probability float dev @mon
        mon_inject_pg_merge_bounce_probability float dev @mon
        mon_sync_provider_kill_at int dev @mon
        mon_sync_requester_kill_at int dev @mon
        mon_force_quorum_join bool advanced @mon
         Start a monitor even though it was once in a quorum and has since been removed from the monmap
        mon_keyvaluedb str advanced !create @mon |leveldb |rocksdb =rocksdb
         Key-value engine for a store created by --mkfs; an existing store keeps its engine
        +squid |rocksdb
        mon_debug_unsafe_allow_tier_with_nonempty_snaps bool dev @mon
         For tests: let a pool that has snapshots become a cache tier
        mon_osd_blocklist_default_expire float advanced @mon =3600
         Seconds for which 'ceph osd blocklist add' bans a client if no duration is given
        mon_mds_blocklist_interval float dev !runtime @mon <3600 =86400
         Seconds for which a failed or replaced MDS stays on the blocklist
        mon_mgr_blocklist_interval float dev !runtime @mon <3600 =86400
         Seconds for which a failed or replaced manager stays on the blocklist
        mon_osd_crush_smoke_test bool advanced @mon =true
         Run trial mappings through a new CRUSH map or a new pool's rule before accepting it
        mon_smart_report_timeout uint advanced @mon =5
         Seconds that a monitor lets smartctl run when it collects device health data
        mon_auth_validate_all_caps bool advanced !runtime @mon =true
         Check the syntax of OSD, MDS and manager caps in auth commands, not only of monitor caps
        mon_warn_on_older_version bool advanced @mon =true
         Raise DAEMON_OLD_VERSION when daemons keep running different Ceph versions
        mon_warn_older_version_delay secs advanced @mon =604800
         How long daemons may run mixed versions, as in an upgrade, before DAEMON_OLD_VERSION is raised
        paxos_stash_full_interval int advanced @mon =25
         A service that keeps a full copy of its state rewrites that copy after this many versions
        paxos_max_join_drift int advanced @mon =10
         Most Paxos versions that a monitor may lag and still join an election without syncing first
        paxos_propose_interval float advanced @mon =1
         Seconds after a commit during which further changes are batched into the next proposal
        paxos_min_wait float advanced @mon =0.05
         Seconds for which changes are batched when the last commit is older than paxos_propose_interval
        paxos_min int advanced @mon =500
         Number of recent Paxos versions that trimming always keeps, for lagging monitors to catch up from
        paxos_trim_min int advanced @mon =250
         Number of surplus Paxos versions that must accumulate before any are trimmed
        paxos_trim_max int advanced @mon =500
         Most Paxos versions that one trim removes
        paxos_service_trim_min uint advanced @mon =250
         Number of surplus versions, such as old maps, that a service accumulates before it trims
        paxos_service_trim_max uint advanced @mon =500
         Most versions that a service normally removes in one trim; 0 for no limit
        paxos_service_trim_max_multiplier uint advanced !runtime @mon <0 =20
         Multiple of paxos_service_trim_max that one trim may reach to clear a backlog; 0 for no cap
        paxos_kill_at int dev @mon
        mon_auth_allow_insecure_key bool advanced +squid !runtime @mon
         Permit creating cephx keys with a cipher that is considered insecure
        mon_auth_emergency_allowed_ciphers str advanced +squid !no_mon_update !startup @mon
         cephx ciphers to accept instead of those in the monmap, to regain access after a lockout
        auth_cluster_required str advanced =cephx
         Authentication methods (cephx, none) that daemons accept from each other
        +squid !runtime
        auth_exit_on_failure int dev +squid !runtime =-1
        auth_service_required str advanced =cephx
         Authentication methods (cephx, none) that daemons accept from clients
        +squid !runtime
        auth_client_required str advanced !minimal_conf =cephx, none
         Authentication methods (cephx, none) that a client is willing to use
        +squid !runtime
        auth_supported str advanced -squid.6 +tentacle -tentacle.4
         Legacy setting that, if not empty, overrides all three auth_*_required options
        max_rotating_auth_attempts int advanced =10
         Number of times a starting daemon waits for its rotating service keys before it exits
        rotating_keys_bootstrap_timeout int advanced =30
         Seconds that each of a starting daemon's waits for its rotating service keys lasts
        rotating_keys_renewal_timeout int advanced =10
         Meant as the seconds to wait for renewed service keys; Ceph 18 and later do not read it
        cephx_require_signatures bool advanced
         Refuse every peer that cannot sign its messages
        cephx_require_version int advanced =2
         Oldest cephx protocol version accepted from any peer; version 2 resists replay attacks
        cephx_cluster_require_signatures bool advanced
         Refuse other daemons that cannot sign their messages
        cephx_cluster_require_version int advanced =2
         Oldest cephx protocol version accepted between daemons
        cephx_service_require_signatures bool advanced
         Require signed messages between clients and daemons
        cephx_service_require_version int advanced =2
         Oldest cephx protocol version accepted between clients and daemons
        cephx_sign_messages bool advanced =true
         Sign msgr1 messages with the session key whenever the peer supports it
        auth_mon_ticket_ttl float advanced =259200
         Seconds for which a ticket for the monitors is valid; a client needs one to keep its global ID
        +squid !runtime
        auth_service_ticket_ttl float advanced =3600
         Seconds for which tickets for OSDs, MDSs and managers are valid; also paces key rotation
        +squid !runtime
        auth_allow_insecure_global_id_reclaim bool advanced &mon_warn_on_insecure_global_id_reclaim \
        &mon_warn_on_insecure_global_id_reclaim_allowed &auth_expose_insecure_global_id_reclaim =true
         Let a reconnecting client keep its global ID without showing its old ticket (CVE-2021-20288)
        auth_expose_insecure_global_id_reclaim bool advanced &mon_warn_on_insecure_global_id_reclaim \
        &mon_warn_on_insecure_global_id_reclaim_allowed &auth_allow_insecure_global_id_reclaim =true
         Make new clients reconnect once, which reveals those that reclaim their global ID insecurely
        auth_debug bool dev
        mon_client_hunt_parallel uint advanced =3
         Number of monitors that a client tries at once when it needs a session
        mon_client_target_rank int advanced +reef !runtime <-1 =-1
         Rank of the only monitor that this client connects to; -1 for any
        mon_client_hunt_interval float advanced =3
         Seconds that a client waits for a monitor session before it tries other monitors
        mon_client_log_interval float advanced =1
         Seconds between a daemon's submissions of cluster log entries to its monitor
        mon_client_ping_interval float advanced =10
         Seconds between the keepalives that a client sends to its monitor
        mon_client_ping_timeout float advanced =30
         Seconds without a keepalive reply after which a client looks for another monitor
        mon_client_hunt_interval_backoff float advanced =1.5
         Factor by which the wait for a monitor session grows after each failed attempt
        mon_client_hunt_interval_min_multiple float advanced =1
         Shortest wait for a monitor session, as a multiple of mon_client_hunt_interval
        mon_client_hunt_interval_max_multiple float advanced =10
         Longest wait for a monitor session, as a multiple of mon_client_hunt_interval
        mon_client_hunt_on_resend bool advanced +tentacle =true
         Let a client resend a command to any monitor; if false, it returns to the one that first got it
        mon_client_max_log_entries_per_message int advanced =1000
         Most cluster log entries that a daemon submits in one message
        mon_client_directed_command_retry int dev =2
        mon_max_pool_pg_num uint advanced =65536
         Highest pg_num that a single pool may be given
        +quincy @mon
        mon_pool_quota_warn_threshold int advanced @mgr
         Percentage of a pool's quota at which POOL_NEAR_FULL is raised; 0 turns the check off
        mon_pool_quota_crit_threshold int advanced @mgr
         Percentage of a pool's quota at which its usage becomes a health error; 0 turns the check off
        crush_location str advanced
         Position of this process in the CRUSH hierarchy, such as 'root=default rack=r1 host=h1'
        crush_location_hook str advanced
         Program, run at startup, whose output is used as the CRUSH location
        crush_location_hook_timeout int advanced =10
         Seconds that crush_location_hook may run before it is killed
        objecter_tick_interval float dev =5
        objecter_timeout float advanced =10
         Seconds after which a client regards an OSD request as laggy, pings the OSD and asks for a new map
        objecter_inflight_op_bytes size advanced =104857600
         Total size of a client's unanswered OSD requests at which further requests block
        objecter_inflight_ops uint advanced =1024
         Number of a client's unanswered OSD requests at which further requests block
        objecter_completion_locks_per_session uint dev =32
        objecter_inject_no_watch_ping bool dev
        objecter_retry_writes_after_first_reply bool dev
        objecter_debug_inject_relock_delay bool dev
        filer_max_purge_ops uint advanced =10
         Number of objects deleted in parallel when a range of a CephFS file or journal is purged
        filer_max_truncate_ops uint advanced =128
         Number of objects processed in parallel when a CephFS file is truncated
        journaler_write_head_interval int advanced =15
         Seconds between updates of the header object of an MDS journal
        journaler_prefetch_periods uint advanced <2 =10
         How far an MDS reads ahead in a journal, in stripe periods
        journaler_prezero_periods uint advanced <2 =5
         How far an MDS clears a journal ahead of the write position, in stripe periods
        """
}
