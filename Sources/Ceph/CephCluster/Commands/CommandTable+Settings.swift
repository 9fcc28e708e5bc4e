// The table format is described in CommandTable.swift.
extension CommandTable {
    /// Commands for configuration, managers and NVMe-oF gateways.
    static let settings = """
        config-key get key:String
         config-key r print the value stored under a key
        config-key set key:String val:String?
         config-key rw store a value under a key, from <val> or the file given with -i
         plan: none
        !deprecated config-key put key:String val:String?
         config-key rw deprecated; use 'config-key set'
         plan: none
        !deprecated config-key del key:String
         config-key rw deprecated; use 'config-key rm'
         plan: none
        config-key rm key:String
         config-key rw delete a key and its value
         plan: none
        config-key exists key:String
         config-key r test whether a key is stored; fails with ENOENT if it is not
        !deprecated config-key list
         config-key r deprecated; use 'config-key ls'
        config-key ls
         config-key r list all stored keys, without their values
        config-key dump key:String?
         config-key r print all keys with their values, or those that begin with <key>
        mgr stat
         mgr r print the active manager's name and availability, and the number of standbys
        mgr dump epoch:Int?,range=0
         mgr r print the mgrmap, at the current or a given epoch
        +quincy mgr set var:Choices,strings=down val:String
         mgr rw with 'down true', fail the active manager and promote no standby; 'false' resumes
         plan: daemons
        mgr fail who:String?
         mgr rw drop the named or the active manager from the mgrmap, so that a standby takes over
         plan: daemons
        mgr module ls
         mgr r list manager modules: always on, enabled and disabled
        mgr services
         mgr r print the URLs that manager modules serve
        mgr module enable module:String -quincy:force:Choices?,strings=--force +quincy:force:Bool?
         mgr rw turn on a manager module; --force skips the check that all managers can run it
         plan: none
        mgr module disable module:String
         mgr rw turn off a manager module
         plan: none
        +squid mgr module force disable module:String yes_i_really_mean_it:Bool?
         mgr rw turn off a manager module that is normally always on
         plan: none
        mgr metadata who:String?
         mgr r print host and version details of one manager, or of all
        mgr count-metadata property:String
         mgr r count managers by the value of one metadata property
        mgr versions
         mgr r count managers by version
        config set who:String name:String value:String force:Bool?
         config rw store an option in the configuration database for <who>, e.g. global, osd or osd.3
         plan: none
        config rm who:String name:String
         config rw delete an option of <who> from the configuration database
         plan: none
        config get who:String -quincy:key:String,req=False +quincy:key:String?
         config r print the stored options that apply to <who>, or the value of one option
        config dump
         mon r print the whole configuration database
        config help key:String
         config r print an option's purpose, type, default and limits
        config ls
         config r list the names of all known options
        config assimilate-conf
         config rw import the ceph.conf given with -i, and print what has to stay in the file
         plan: none
        config log -quincy:num:Int,req=False +quincy:num:Int?
         config r print the latest <num> changes to the configuration database
        config reset num:Int,range=0
         config rw roll the configuration database back to version <num> of 'config log'
         plan: none
        config generate-minimal-conf
         config r print a ceph.conf with just enough to reach the monitors
        +tentacle nvme-gw create id:String pool:String group:String
         mgr rw register an NVMe-oF gateway in a gateway group
         plan: harmless
        +tentacle nvme-gw delete id:String pool:String group:String
         mgr rw unregister an NVMe-oF gateway from its gateway group
         plan: daemons
        +tentacle nvme-gw show pool:String group:String
         mon r print the gateways of a group with their availability and ANA states
        +umbrella nvme-gw show-all
         mon r print the gateways of all groups
        +tentacle nvme-gw listeners pool:String group:String
         mon r print the listeners of each subsystem in a gateway group
        +tentacle nvme-gw enable id:String pool:String group:String
         mgr rw put an NVMe-oF gateway back into service after 'nvme-gw disable'
         plan: harmless
        +tentacle nvme-gw disable id:String pool:String group:String
         mgr rw take an NVMe-oF gateway out of service without unregistering it
         plan: daemons
        +tentacle nvme-gw set-location id:String pool:String group:String location:String
         mgr rw record the site of an NVMe-oF gateway, for location-aware failover
         plan: daemons
        +tentacle nvme-gw disaster-set pool:String group:String location:String
         mgr rw declare a site of a gateway group lost
         plan: daemons
        +tentacle nvme-gw disaster-clear pool:String group:String location:String
         mgr rw declare a lost site of a gateway group usable again, which permits failback
         plan: daemons
        +tentacle nvme-gw set var:Choices,strings=beacon-diff val:String
         mgr rw turn incremental gateway beacons (beacon-diff) on or off
         plan: harmless
        """

    /// Commands for an individual monitor, sent to its admin socket or with `ceph tell`.
    static let tellCommands = """
        !noforward !hidden injectargs injected_args:String*
         mon rw change options of this monitor until it restarts, given as --NAME=VALUE
         plan: none
        !noforward !hidden smart devid:String?
         mon rw print SMART data of this monitor's drive; swift-ceph-mon reports none
         plan: harmless
        !noforward !hidden mon_status
         mon r print this monitor's state, rank and monmap; works without a quorum
        !noforward !hidden heap heapcmd:Choices,strings=dump|start_profiler|stop_profiler|release|stats \
        value:String?
         mon rw print allocator statistics (stats) or return free memory to the system (release)
         plan: harmless
        !noforward !hidden connection scores dump
         mon rwx print the link scores that the connectivity election strategy uses
         plan: harmless
        !noforward !hidden connection scores reset
         mon rwx forget the link scores and start measuring again
         plan: harmless
        !noforward !hidden sync_force -quincy:validate:Choices?,strings=--yes-i-really-mean-it \
        +quincy:yes_i_really_mean_it:Bool?
         mon rw discard this monitor's store at its next start and copy it from a peer
         plan: none
        !noforward !hidden add_bootstrap_peer_hint addr:IPAddr
         mon rw give this monitor one more address to probe while it looks for a quorum
         plan: harmless
        !noforward !hidden add_bootstrap_peer_hintv addrv:String
         mon rw like add_bootstrap_peer_hint, with a list of v1 and v2 addresses
         plan: harmless
        !noforward !hidden quorum enter
         mon rw let this monitor take part in elections again after 'quorum exit'
         plan: harmless
        !noforward !hidden quorum exit
         mon rw make this monitor leave the quorum and stay out of elections
         plan: none
        !noforward !hidden ops
         mon r list the requests that this monitor is handling now
        !noforward !hidden sessions
         mon r list the clients and daemons connected to this monitor
        !noforward !hidden dump_historic_ops
         mon r list recently completed requests with their timelines
        +squid !noforward !hidden dump_historic_ops_by_duration
         mon r list recently completed requests, slowest first
        !noforward !hidden dump_historic_slow_ops
         mon r list recently completed requests that exceeded the slow threshold
        +squid !noforward !hidden dump_ops_in_flight
         mon r same as 'ops'
        """
}
