// The table format is described in CommandTable.swift.
extension CommandTable {
    /// MDS and file system commands.
    static let fileSystems = """
        !hidden mds stat
         mds r print a one-line summary of MDS ranks and standbys
        -quincy !obsolete mds dump epoch:Int?,range=0
         mds r obsolete; use 'fs dump'
        +squid mds last-seen id:String,req=true
         mds r print how long ago an MDS was last in the FSMap
        fs dump epoch:Int?,range=0
         mds r print the FSMap, at the current or a given epoch
        -quincy !obsolete mds getmap epoch:Int?,range=0
         mds r obsolete; use 'fs dump'
        mds metadata who:String?
         mds r print host and version details of one MDS, or of all
        mds count-metadata property:String
         mds r count MDS daemons by the value of one metadata property
        mds versions
         mds r count MDS daemons by version
        -quincy !obsolete mds tell who:String args:String*
         mds rw obsolete; use 'tell mds.NAME'
        -quincy !obsolete mds stop role:String
         mds rw obsolete; use 'fs set FS max_mds'
        -quincy !obsolete mds deactivate role:String
         mds rw obsolete; use 'fs set FS max_mds'
        mds ok-to-stop ids:String*
         mds r test that all file systems stay available if the given MDS daemons stop
        -quincy !obsolete mds set_max_mds maxmds:Int,range=0
         mds rw obsolete; use 'fs set FS max_mds'
        -quincy !obsolete mds set var:Choices,strings=max_mds|max_file_size|inline_data|allow_new_snaps|\
        allow_multimds|allow_multimds_snaps|allow_dirfrags val:String yes_i_really_mean_it:Bool?
         mds rw obsolete; use 'fs set'
        !hidden mds freeze role_or_gid:String val:String
         mds rw set whether an MDS is exempt from automatic replacement
         plan: none
        !hidden mds set_state gid:Int,range=0 state:Int,range=0|20
         mds rw overwrite the state of an MDS in the FSMap (for testing)
         plan: none
        mds fail role_or_gid:String +reef:yes_i_really_mean_it:Bool?
         mds rw remove an MDS from its rank and blocklist it, so that a standby can take over
         plan: filesystems health
        mds repaired role:String
         mds rw clear the damaged flag of a rank, so that an MDS may take it again
         plan: filesystems health
        mds rm gid:Int,range=0
         mds rw drop an MDS that holds no rank from the FSMap
         plan: filesystems health
        !hidden mds rmfailed role:String yes_i_really_mean_it:Bool?
         mds rw drop a rank from the set of failed ranks (can corrupt the file system)
         plan: none
        -quincy !obsolete mds cluster_down
         mds rw obsolete; use 'fs set FS joinable false'
        -quincy !obsolete mds cluster_up
         mds rw obsolete; use 'fs set FS joinable true'
        !deprecated mds compat show
         mds r print the compat set that new file systems start with
        fs compat show fs_name:String
         mds r print the compat set of a file system
        !deprecated mds compat rm_compat feature:Int,range=0
         mds rw drop a compat feature from the set that new file systems start with
         plan: none
        !deprecated mds compat rm_incompat feature:Int,range=0
         mds rw drop an incompat feature from the set that new file systems start with
         plan: none
        -quincy !obsolete mds add_data_pool pool:String
         mds rw obsolete; use 'fs add_data_pool'
        -quincy !obsolete mds rm_data_pool pool:String
         mds rw obsolete; use 'fs rm_data_pool'
        -quincy !obsolete mds remove_data_pool pool:String
         mds rw obsolete; use 'fs rm_data_pool'
        -quincy !obsolete mds newfs metadata:Int,range=0 data:Int,range=0 yes_i_really_mean_it:Bool?
         mds rw obsolete; use 'fs new'
        fs new fs_name:String,goodchars=[A-Za-z0-9-_.] metadata:String data:String force:Bool? \
        allow_dangerous_metadata_overlay:Bool? fscid:Int?,range=0 recover:Bool? \
        +tentacle:yes_i_really_really_mean_it:Bool? +tentacle:set:String*?
         fs rw create a file system on an existing metadata pool and data pool
         plan: filesystems pools removal
        fs fail fs_name:String +reef:yes_i_really_mean_it:Bool?
         fs rw take a file system offline: fail all its ranks and let no MDS join
         plan: filesystems health
        fs rm fs_name:String yes_i_really_mean_it:Bool?
         fs rw delete a file system from the FSMap; its pools are kept
         plan: filesystems pools removal
        fs reset fs_name:String yes_i_really_mean_it:Bool?
         fs rw reduce a file system's map to a single rank, as a step of disaster recovery
         plan: filesystems pools removal
        fs ls
         fs r list file systems with their pools
        fs get fs_name:String
         fs r print the MDSMap of one file system
        fs set fs_name:String -reef:var:Choices,strings=max_mds|max_file_size|allow_new_snaps|inline_data|\
        cluster_down|allow_dirfrags|balancer|standby_count_wanted|session_timeout|session_autoclose|\
        allow_standby_replay|down|joinable|min_compat_client \
        +reef:var:Choices,strings=max_mds|allow_dirfrags|allow_new_snaps|allow_standby_replay|bal_rank_mask|\
        balance_automate|balancer|cluster_down|down|inline_data|joinable|max_file_size|max_xattr_size|\
        min_compat_client|refuse_client_session|refuse_standby_for_another_fs|session_autoclose|session_timeout|\
        standby_count_wanted val:String yes_i_really_mean_it:Bool? yes_i_really_really_mean_it:Bool?
         mds rw change a setting of a file system
         plan: filesystems health
        fs flag set flag_name:Choices,strings=enable_multiple val:String yes_i_really_mean_it:Bool?
         fs rw change a flag that applies to all file systems
         plan: harmless
        fs feature ls
         mds r list the CephFS client features by number and name
        +quincy fs lsflags fs_name:String
         fs r print which flags a file system has enabled
        fs compat fs_name:String subop:Choices,strings=rm_compat|rm_incompat|add_compat|add_incompat feature:Int \
        feature_str:String?
         fs rw add or drop a feature in the compat set of a file system
         plan: none
        fs required_client_features fs_name:String subop:Choices,strings=add|rm val:String
         mds rw add or drop a feature that clients must have to mount a file system
         plan: filesystems health
        fs add_data_pool fs_name:String pool:String
         mds rw let a file system store file data in another pool
         plan: filesystems pools removal
        fs rm_data_pool fs_name:String pool:String
         mds rw detach an additional data pool from a file system
         plan: filesystems pools removal
        !deprecated fs set_default fs_name:String
         fs rw deprecated; use 'fs set-default'
         plan: filesystems health
        fs set-default fs_name:String
         fs rw choose the file system for clients that mount without naming one
         plan: filesystems health
        fs mirror enable fs_name:String
         mds rw allow snapshot mirroring of a file system
         plan: harmless
        fs mirror disable fs_name:String
         mds rw turn off snapshot mirroring of a file system and forget its peers
         plan: filesystems health
        fs mirror peer_add fs_name:String uuid:String remote_cluster_spec:String remote_fs_name:String
         mds rw register a remote file system as a mirroring target
         plan: harmless
        fs mirror peer_remove fs_name:String uuid:String
         mds rw unregister a mirroring target by its UUID
         plan: filesystems health
        +quincy fs rename fs_name:String new_fs_name:String,goodchars=[A-Za-z0-9-_.] yes_i_really_mean_it:Bool?
         mds rw give a file system a new name; client caps must be updated afterwards
         plan: filesystems pools removal
        +reef fs swap fs1_name:String fs1_id:Int,range=0 fs2_name:String fs2_id:Int,range=0 \
        swap_fscids:Choices,req=true,strings=yes|no yes_i_really_mean_it:Bool?
         mds rw exchange the names of two file systems, and optionally their ids
         plan: filesystems pools removal
        """

    /// Monmap commands.
    static let monitorMap = """
        mon dump epoch:Int?,range=0
         mon r print the monmap, at the current or a given epoch
        mon stat
         mon r print a one-line summary of the monmap, leader and quorum
        mon getmap epoch:Int?,range=0
         mon r write the encoded monmap to the output
        mon add name:String addr:IPAddr location:String*?,goodchars=[A-Za-z0-9-_.=]
         mon rw add a monitor to the monmap, optionally with a CRUSH location
         plan: monitors
        mon rm name:String
         mon rw remove a monitor from the monmap
         plan: monitors
        !deprecated mon remove name:String
         mon rw deprecated; use 'mon rm'
         plan: monitors
        mon feature ls -quincy:with_value:Choices?,strings=--with-value +quincy:with_value:Bool?
         mon r list the monitor features that are supported, and those set in the monmap
        mon feature set feature_name:String yes_i_really_mean_it:Bool?
         mon rw enable a persistent feature in the monmap; cannot be undone
         plan: none
        mon set-rank name:String rank:Int
         mon rw move a monitor to another rank; lower ranks are preferred as leader
         plan: monitors
        mon set-addrs name:String addrs:String
         mon rw replace a monitor's addresses in the monmap
         plan: monitors
        mon set-weight name:String weight:Int,range=0|65535
         mon rw change how likely clients are to pick a monitor when they connect
         plan: harmless
        mon enable-msgr2
         mon rw add a v2 address on port 3300 to monitors that only have v1 on port 6789
         plan: harmless
        mon set election_strategy strategy:String
         mon rw choose how the leader is elected: classic, disallow or connectivity
         plan: monitors
        mon add disallowed_leader name:String
         mon rw bar a monitor from becoming leader
         plan: monitors
        mon rm disallowed_leader name:String
         mon rw let a barred monitor become leader again
         plan: monitors
        mon set_location name:String args:String*,goodchars=[A-Za-z0-9-_.=]
         mon rw record a monitor's CRUSH location, as TYPE=NAME pairs
         plan: monitors
        +tentacle mon set name:Choices,strings=auth_service_cipher|auth_allowed_ciphers|auth_preferred_cipher \
        value:String
         mon rw choose the cephx ciphers that are allowed, preferred, or used for service keys
         plan: access
        mon enable_stretch_mode -umbrella:tiebreaker_mon:String +umbrella:tiebreaker_mon:String? \
        new_crush_rule:String dividing_bucket:String
         mon rw turn the cluster into a two-site stretch cluster with a tiebreaker monitor
         plan: monitors placement pools
        +squid mon disable_stretch_mode crush_rule:String? yes_i_really_mean_it:Bool?
         mon rw leave stretch mode, and move all pools to the given or the default CRUSH rule
         plan: monitors placement pools
        mon set_new_tiebreaker name:String yes_i_really_mean_it:Bool?
         mon rw replace the tiebreaker monitor of a stretch cluster
         plan: monitors
        """
}
