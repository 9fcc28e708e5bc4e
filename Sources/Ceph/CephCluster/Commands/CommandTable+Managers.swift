// The table format is described in CommandTable.swift.
extension CommandTable {
    /// The manager's built-in commands, advertised until a manager reports its own list.
    static let managers = """
        !manager pg stat
         pg r print a one-line summary of PG states, capacity and client I/O
        !manager pg getmap
         pg r write the encoded PG map to the output
        !manager pg dump dumpcontents:Choices*?,strings=all|summary|sum|delta|pools|osds|pgs|pgs_brief
         pg r print PG, pool and OSD statistics, or only the named sections
        !manager pg dump_json dumpcontents:Choices*?,strings=all|summary|sum|pools|osds|pgs
         pg r print the named sections of the PG statistics as JSON
        !manager pg dump_pools_json
         pg r print per-pool PG statistics as JSON
        !manager pg ls-by-pool poolstr:String states:String*?
         pg r list the PGs of a pool, optionally only those in the given states
        !manager pg ls-by-primary osd:OsdName pool:Int? states:String*?
         pg r list the PGs whose primary is the given OSD
        !manager pg ls-by-osd osd:OsdName pool:Int? states:String*?
         pg r list the PGs that are mapped to the given OSD
        !manager pg ls pool:Int? states:String*?
         pg r list PGs, optionally filtered by pool id and state
        !manager pg dump_stuck stuckops:Choices*?,strings=inactive|unclean|stale|undersized|degraded \
        threshold:Int?
         pg r list PGs that have been in a bad state for more than <threshold> seconds
        !manager pg debug debugop:Choices,strings=unfound_objects_exist|degraded_pgs_exist
         pg r print TRUE or FALSE: whether any object is unfound, or any PG degraded
        !manager pg scrub pgid:Pgid
         pg rw ask a PG's primary to compare object metadata across its replicas
         plan: harmless
        !manager pg deep-scrub pgid:Pgid
         pg rw ask a PG's primary to read and checksum all data on its replicas
         plan: harmless
        !manager pg repair pgid:Pgid
         pg rw ask a PG's primary to scrub it and fix the inconsistencies found
         plan: none
        !manager pg force-recovery pgid:Pgid*
         pg rw move PGs to the front of the recovery queue
         plan: harmless
        !manager pg force-backfill pgid:Pgid*
         pg rw move PGs to the front of the backfill queue
         plan: harmless
        !manager pg cancel-force-recovery pgid:Pgid*
         pg rw undo 'pg force-recovery'
         plan: harmless
        !manager pg cancel-force-backfill pgid:Pgid*
         pg rw undo 'pg force-backfill'
         plan: harmless
        !manager osd perf
         osd r print the commit and apply latency of each OSD
        !manager osd df output_method:Choices?,strings=plain|tree filter_by:Choices?,strings=class|name \
        filter:String?
         osd r print capacity, usage and PG count per OSD, as a list or a CRUSH tree
        !manager osd blocked-by
         osd r list the OSDs that PGs are waiting for in order to peer
        !manager osd pool stats pool_name:Poolname?
         osd r print client and recovery I/O rates per pool
        !manager osd pool scrub who:Poolname*
         osd rw schedule a scrub of every PG in the given pools
         plan: harmless
        !manager osd pool deep-scrub who:Poolname*
         osd rw schedule a deep scrub of every PG in the given pools
         plan: harmless
        !manager osd pool repair who:Poolname*
         osd rw schedule a repair of every PG in the given pools
         plan: none
        !manager osd pool force-recovery who:Poolname*
         osd rw move the PGs of the given pools to the front of the recovery queue
         plan: harmless
        !manager osd pool force-backfill who:Poolname*
         osd rw move the PGs of the given pools to the front of the backfill queue
         plan: harmless
        !manager osd pool cancel-force-recovery who:Poolname*
         osd rw undo 'osd pool force-recovery'
         plan: harmless
        !manager osd pool cancel-force-backfill who:Poolname*
         osd rw undo 'osd pool force-backfill'
         plan: harmless
        !manager osd reweight-by-utilization oload:Int? max_change:Float? max_osds:Int? \
        -quincy:no_increasing:Choices?,strings=--no-increasing +quincy:no_increasing:Bool?
         osd rw lower the override weight of OSDs that are fuller than <oload> percent of the average
         plan: none
        !manager osd test-reweight-by-utilization oload:Int? max_change:Float? max_osds:Int? no_increasing:Bool?
         osd r print what 'osd reweight-by-utilization' would change
        !manager osd reweight-by-pg oload:Int? max_change:Float? max_osds:Int? pools:Poolname*?
         osd rw lower the override weight of OSDs with over <oload> percent of the average PG count
         plan: none
        !manager osd test-reweight-by-pg oload:Int? max_change:Float? max_osds:Int? pools:Poolname*?
         osd r print what 'osd reweight-by-pg' would change
        !manager osd destroy id:OsdName force:Bool? yes_i_really_mean_it:Bool?
         osd rw delete an OSD's keys for good, but keep its id and CRUSH entry for a replacement
         plan: removal placement
        !manager osd purge id:OsdName force:Bool? yes_i_really_mean_it:Bool?
         osd rw delete an OSD for good: its keys, its CRUSH entry and its id
         plan: removal placement
        !manager osd safe-to-destroy ids:String*
         osd r test that no PG still depends on data held by the given OSDs
        !manager osd ok-to-stop ids:String* max:Int?
         osd r test that all PGs stay active if the given OSDs stop
        +tentacle !manager osd ok-to-upgrade crush_bucket:String ceph_version:String max:Int?
         osd r find OSDs under a CRUSH bucket that still need an upgrade and can restart together
        !manager osd scrub who:String
         osd rw schedule a scrub of the PGs of one OSD, or of every OSD with 'all'
         plan: harmless
        !manager osd deep-scrub who:String
         osd rw schedule a deep scrub of the PGs of one OSD, or of every OSD with 'all'
         plan: harmless
        !manager osd repair who:String
         osd rw schedule a repair of the PGs of one OSD, or of every OSD with 'all'
         plan: none
        !manager service dump
         service r print the service map: RGW, rbd-mirror and other registered daemons
        !manager service status
         service r print the last status that each registered service daemon reported
        !manager config show who:String -quincy:key:String,req=False +quincy:key:String?
         mgr r print the options in effect in a running daemon, or one of them
        !manager config show-with-defaults who:String
         mgr r print every option of a running daemon, also those left at their default
        !manager device ls
         mgr r list the physical drives that daemons have reported
        !manager device info devid:String
         mgr r print the location, daemons and life expectancy of one drive
        !manager device ls-by-daemon who:String
         mgr r list the drives that a daemon uses
        !manager device ls-by-host host:String
         mgr r list the drives in a host
        !manager device set-life-expectancy devid:String from:String \
        -quincy:to:String,req=False +quincy:to:String?
         mgr rw record the period in which a drive is expected to fail
         plan: harmless
        !manager device rm-life-expectancy devid:String
         mgr rw forget the expected failure period of a drive
         plan: harmless
        """

    /// Commands for the monitors, for authentication and for the cluster as a whole.
    static let cluster = """
        pg map pgid:Pgid
         pg r print the up and acting OSD sets of a PG
        pg repeer pgid:Pgid
         osd rw restart peering for a PG by changing its acting set briefly
         plan: harmless
        osd last-stat-seq id:OsdName
         osd r print the sequence number of the latest statistics received from an OSD
        auth export entity:String?
         auth rx print a keyring with all entities, or with one
        auth get entity:String
         auth rx print an entity's key and caps in keyring format
        auth get-key entity:String
         auth rx print only the secret key of an entity
        auth print-key entity:String
         auth rx same as 'auth get-key'
        auth print_key entity:String
         auth rx same as 'auth get-key'
        !deprecated auth list
         auth rx deprecated; use 'auth ls'
        auth ls
         auth rx list all entities with their keys and caps
        auth import
         auth rwx add or replace the entities in the keyring given with -i
         plan: access removal
        auth add entity:String caps:String*? +tentacle:key_type:String?,positional=false
         auth rwx create an entity with the given caps and a new key, or with the key given with -i
         plan: access removal
        +squid auth rotate entity:String +tentacle:key_type:String?,positional=false
         auth rwx replace an entity's key with a new one and print it
         plan: access removal
        +tentacle auth dump-keys
         auth rwx print the cipher and age of all keys (needs a format such as JSON)
         plan: harmless
        +tentacle auth wipe-rotating-service-keys
         auth rwx replace all rotating service keys, which invalidates existing service tickets
         plan: none
        auth get-or-create-key entity:String caps:String*? +tentacle:key_type:String?,positional=false
         auth rwx print an entity's secret key, creating the entity first if it does not exist
         plan: access removal
        auth get-or-create entity:String caps:String*? +tentacle:key_type:String?,positional=false
         auth rwx print an entity's keyring, creating the entity first if it does not exist
         plan: access removal
        +quincy auth get-or-create-pending entity:String
         auth rwx print an entity's pending key, creating one if needed; first step of a key rotation
         plan: harmless
        +quincy auth clear-pending entity:String
         auth rwx discard an entity's pending key
         plan: access removal
        +quincy auth commit-pending entity:String
         auth rwx make an entity's pending key its active key
         plan: access removal
        fs authorize filesystem:String entity:String caps:String* +tentacle:key_type:String?,positional=false
         auth rwx give a client access to CephFS paths; <caps> are pairs such as '/ rw'
         plan: access removal
        auth caps entity:String caps:String*
         auth rwx replace all caps of an entity
         plan: access removal
        !deprecated auth del entity:String
         auth rwx deprecated; use 'auth rm'
         plan: access removal
        auth rm entity:String
         auth rwx delete an entity with its key and caps
         plan: access removal
        !noforward !hidden compact
         mon rw compact this monitor's store to reclaim disk space
         plan: harmless
        -quincy !obsolete scrub
         mon rw obsolete; use 'mon scrub'
        fsid
         mon r print the UUID that identifies this cluster
        log logtext:String*
         mon rw append a message to the cluster log
         plan: harmless
        log last num:Int?,range=1 level:Choices?,strings=debug|info|sec|warn|error \
        channel:Choices?,strings=*|cluster|audit|cephadm
         mon r print recent cluster log entries, filtered by level and channel
        status
         mon r print an overview of health, daemons, capacity and I/O
        health detail:Choices?,strings=detail
         mon r print the cluster's health checks; 'detail' lists the affected items
        health mute code:String ttl:String? sticky:Bool?
         mon w silence a health check, optionally for <ttl>; --sticky keeps the mute after it clears
         plan: harmless
        health unmute code:String?
         mon w remove the mute of one health check, or of all
         plan: harmless
        time-sync-status
         mon r print the clock skew and latency of each monitor relative to the leader
        df detail:Choices?,strings=detail
         mon r print raw capacity and per-pool usage
        report tags:String*?
         mon r print the cluster's maps, health and statistics as one JSON document
        features
         mon r count connected daemons and clients by release and feature bits
        quorum_status
         mon r print the quorum's members, its leader and the monmap
        mon ok-to-stop ids:String*
         mon r test that the quorum survives if the given monitors stop
        mon ok-to-add-offline
         mon r test that the quorum survives adding a monitor that is not running yet
        mon ok-to-rm id:String
         mon r test that the quorum survives removing the given monitor
        tell target:Name args:String*
         mon rw run an admin command in one daemon, or in all of a type with TYPE.*
         plan: none
        !noforward !hidden version
         mon r print this monitor's version
        node ls type:Choices?,strings=all|osd|mon|mds|mgr
         mon r list daemons by host
        mon scrub
         mon rw compare checksums of the stores of all monitors in the quorum
         plan: harmless
        mon metadata id:String?
         mon r print host and version details of one monitor, or of all
        mon count-metadata property:String
         mon r count monitors by the value of one metadata property
        mon versions
         mon r count monitors by version
        versions
         mon r count daemons of every type by version
        """
}
