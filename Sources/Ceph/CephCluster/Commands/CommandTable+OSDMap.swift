// The table format is described in CommandTable.swift.
extension CommandTable {
    /// Commands for CRUSH and for the osdmap's flags and limits.
    static let placement = """
        osd stat
         osd r print how many OSDs exist, are up and are in
        osd dump epoch:Int?,range=0
         osd r print the osdmap, at the current or a given epoch
        osd info id:OsdName?
         osd r print the osdmap entry of one OSD, or of all
        osd tree epoch:Int?,range=0 states:Choices*?,strings=up|down|in|out|destroyed
         osd r print the CRUSH hierarchy with the state and weight of each OSD
        osd tree-from epoch:Int?,range=0 bucket:String states:Choices*?,strings=up|down|in|out|destroyed
         osd r like 'osd tree', but only the part under one bucket
        osd ls epoch:Int?,range=0
         osd r list the ids of all OSDs
        osd getmap epoch:Int?,range=0
         osd r write the encoded osdmap to the output
        osd getcrushmap epoch:Int?,range=0
         osd r write the encoded CRUSH map to the output
        osd getmaxosd
         osd r print max_osd, the number of OSD id slots in the osdmap
        osd ls-tree epoch:Int?,range=0 name:String,req=true
         osd r list the ids of the OSDs under a CRUSH bucket
        osd find id:OsdName
         osd r print the addresses, host and CRUSH location of an OSD
        osd metadata id:OsdName?
         osd r print host, device and version details of one OSD, or of all
        osd count-metadata property:String
         osd r count OSDs by the value of one metadata property
        osd versions
         osd r count OSDs by version
        osd numa-status
         osd r print the NUMA nodes of each OSD's network, storage and CPU affinity
        osd map pool:Poolname object:Objectname nspace:String?
         osd r print the PG and the OSDs that an object name maps to
        !deprecated osd lspools
         osd r list pool ids and names
        !deprecated osd crush rule list
         osd r deprecated; use 'osd crush rule ls'
        osd crush rule ls
         osd r list the names of all CRUSH rules
        osd crush rule ls-by-class class:String,goodchars=[A-Za-z0-9-_.]
         osd r list the CRUSH rules that use a device class
        osd crush rule dump name:String?,goodchars=[A-Za-z0-9-_.]
         osd r print the steps of one CRUSH rule, or of all
        osd crush dump
         osd r print the whole CRUSH map: devices, buckets, rules and tunables
        osd setcrushmap prior_version:Int?
         osd rw replace the CRUSH map with the compiled map given with -i
         plan: placement access monitors
        osd crush set prior_version:Int?
         osd rw same as 'osd setcrushmap'
         plan: placement access monitors
        osd crush add-bucket name:String,goodchars=[A-Za-z0-9-_.] type:String \
        args:String*?,goodchars=[A-Za-z0-9-_.=]
         osd rw create an empty CRUSH bucket, optionally at a location (TYPE=NAME pairs)
         plan: placement access monitors
        osd crush rename-bucket srcname:String,goodchars=[A-Za-z0-9-_.] dstname:String,goodchars=[A-Za-z0-9-_.]
         osd rw give a CRUSH bucket a new name
         plan: placement access monitors
        osd crush set id:OsdName weight:Float,range=0.0 args:String*,goodchars=[A-Za-z0-9-_.=]
         osd rw change the CRUSH weight and location of an OSD
         plan: placement access monitors
        osd crush add id:OsdName weight:Float,range=0.0 args:String*,goodchars=[A-Za-z0-9-_.=]
         osd rw insert an OSD into the CRUSH map at a location (TYPE=NAME pairs)
         plan: placement access monitors
        osd crush set-all-straw-buckets-to-straw2
         osd rw switch every straw bucket to the straw2 algorithm; may move some data
         plan: placement access monitors
        osd crush class create -quincy:+reef:-tentacle:class:String,goodchars=[A-Za-z0-9-_] \
        +quincy:-reef:+tentacle:class:String,goodchars=[A-Za-z0-9-_.]
         osd rw define a device class without assigning any OSD to it
         plan: harmless
        osd crush class rm -quincy:+reef:-tentacle:class:String,goodchars=[A-Za-z0-9-_] \
        +quincy:-reef:+tentacle:class:String,goodchars=[A-Za-z0-9-_.]
         osd rw delete a device class that no rule or erasure code profile uses
         plan: harmless
        osd crush set-device-class -quincy:+reef:-tentacle:class:String \
        +quincy:-reef:+tentacle:class:String,goodchars=[A-Za-z0-9-_.] ids:String*
         osd rw assign a device class to OSDs that have none
         plan: placement access monitors
        osd crush rm-device-class ids:String*
         osd rw clear the device class of the given OSDs
         plan: placement access monitors
        osd crush class rename srcname:String,goodchars=[A-Za-z0-9-_] dstname:String,goodchars=[A-Za-z0-9-_]
         osd rw give a device class a new name
         plan: placement access monitors
        osd crush create-or-move id:OsdName weight:Float,range=0.0 args:String*,goodchars=[A-Za-z0-9-_.=]
         osd rw place an OSD at a CRUSH location; <weight> applies only if it is new
         plan: placement access monitors
        osd crush move name:String,goodchars=[A-Za-z0-9-_.] args:String*,goodchars=[A-Za-z0-9-_.=]
         osd rw move a CRUSH bucket or OSD to another location (TYPE=NAME pairs)
         plan: placement access monitors
        osd crush swap-bucket source:String,goodchars=[A-Za-z0-9-_.] dest:String,goodchars=[A-Za-z0-9-_.] \
        yes_i_really_mean_it:Bool?
         osd rw exchange the children of two CRUSH buckets
         plan: placement access monitors
        osd crush link name:String args:String*,goodchars=[A-Za-z0-9-_.=]
         osd rw add a bucket at another CRUSH location, keeping its present ones
         plan: placement access monitors
        osd crush rm name:String,goodchars=[A-Za-z0-9-_.] ancestor:String?,goodchars=[A-Za-z0-9-_.]
         osd rw delete an OSD or empty bucket from the CRUSH map, or only from under <ancestor>
         plan: placement access monitors
        !deprecated osd crush remove name:String,goodchars=[A-Za-z0-9-_.] \
        ancestor:String?,goodchars=[A-Za-z0-9-_.]
         osd rw deprecated; use 'osd crush rm'
         plan: placement access monitors
        osd crush unlink name:String,goodchars=[A-Za-z0-9-_.] ancestor:String?,goodchars=[A-Za-z0-9-_.]
         osd rw detach an item from all its parents, or only under <ancestor>; buckets are kept
         plan: placement access monitors
        osd crush reweight-all
         osd rw recompute each bucket's weight as the sum of its children
         plan: placement access monitors
        osd crush reweight name:String,goodchars=[A-Za-z0-9-_.] weight:Float,range=0.0
         osd rw change the CRUSH weight of one OSD
         plan: placement access monitors
        osd crush reweight-subtree name:String,goodchars=[A-Za-z0-9-_.] weight:Float,range=0.0
         osd rw give every OSD under a bucket the same CRUSH weight
         plan: placement access monitors
        osd crush tunables profile:Choices,strings=legacy|argonaut|bobtail|firefly|hammer|jewel|optimal|default
         osd rw apply a profile of CRUSH tunables; may move a lot of data
         plan: placement access monitors
        osd crush set-tunable tunable:Choices,strings=straw_calc_version value:Int
         osd rw change a single CRUSH tunable
         plan: placement access monitors
        osd crush get-tunable tunable:Choices,strings=straw_calc_version
         osd r print a single CRUSH tunable
        osd crush show-tunables
         osd r print all CRUSH tunables and the client release that they require
        osd crush rule create-simple name:String,goodchars=[A-Za-z0-9-_.] root:String,goodchars=[A-Za-z0-9-_.] \
        type:String,goodchars=[A-Za-z0-9-_.] mode:Choices?,strings=firstn|indep
         osd rw create a rule that picks OSDs under <root>, one per bucket of <type>
         plan: harmless
        osd crush rule create-replicated name:String,goodchars=[A-Za-z0-9-_.] \
        root:String,goodchars=[A-Za-z0-9-_.] type:String,goodchars=[A-Za-z0-9-_.] \
        class:String?,goodchars=[A-Za-z0-9-_.]
         osd rw create a replication rule with failure domain <type>, optionally for one device class
         plan: harmless
        osd crush rule create-erasure name:String,goodchars=[A-Za-z0-9-_.] \
        profile:String?,goodchars=[A-Za-z0-9-_.=]
         osd rw create a rule that fits an erasure code profile
         plan: harmless
        osd crush rule rm name:String,goodchars=[A-Za-z0-9-_.]
         osd rw delete a CRUSH rule that no pool uses
         plan: harmless
        osd crush rule rename srcname:String,goodchars=[A-Za-z0-9-_.] dstname:String,goodchars=[A-Za-z0-9-_.]
         osd rw give a CRUSH rule a new name
         plan: harmless
        osd crush tree -quincy:shadow:Choices?,strings=--show-shadow +quincy:show_shadow:Bool?
         osd r print the CRUSH hierarchy with weights, optionally with the per-class shadow trees
        osd crush ls node:String,goodchars=[A-Za-z0-9-_.]
         osd r list the direct children of a CRUSH bucket
        osd crush class ls
         osd r list the names of the device classes
        osd crush class ls-osd -quincy:+reef:-tentacle:class:String,goodchars=[A-Za-z0-9-_] \
        +quincy:-reef:+tentacle:class:String,goodchars=[A-Za-z0-9-_.]
         osd r list the ids of the OSDs in a device class
        osd crush get-device-class ids:String*
         osd r print the device class of each given OSD
        osd crush weight-set ls
         osd r list the pools that have a weight set, and the compat set if it exists
        osd crush weight-set dump
         osd r print the weights in all weight sets
        osd crush weight-set create-compat
         osd rw create the weight set that all pools share and that old clients understand
         plan: placement access monitors
        osd crush weight-set create pool:Poolname mode:Choices,strings=flat|positional
         osd rw give a pool its own weight set, with one weight per item or per replica position
         plan: placement access monitors
        osd crush weight-set rm pool:Poolname
         osd rw delete a pool's own weight set
         plan: placement access monitors
        osd crush weight-set rm-compat
         osd rw delete the weight set that all pools share
         plan: placement access monitors
        osd crush weight-set reweight pool:Poolname item:String weight:Float*,range=0.0
         osd rw change an item's weights in a pool's own weight set
         plan: placement access monitors
        osd crush weight-set reweight-compat item:String weight:Float*,range=0.0
         osd rw change an item's weight in the weight set that all pools share
         plan: placement access monitors
        osd setmaxosd newmax:Int,range=0
         osd rw change max_osd, the number of OSD id slots in the osdmap
         plan: placement
        osd set-full-ratio ratio:Float,range=0.0|1.0
         osd rw choose how full an OSD may get before client writes stop
         plan: health placement
        osd set-backfillfull-ratio ratio:Float,range=0.0|1.0
         osd rw choose how full an OSD may get before it refuses backfill
         plan: health placement
        osd set-nearfull-ratio ratio:Float,range=0.0|1.0
         osd rw choose how full an OSD may get before a health warning is raised
         plan: health placement
        osd get-require-min-compat-client
         osd r print the oldest client release that the cluster must keep supporting
        osd set-require-min-compat-client version:String yes_i_really_mean_it:Bool?
         osd rw declare the oldest client release to support, which permits newer map features
         plan: access
        osd pause
         osd rw block all client reads and writes
         plan: health placement
        osd unpause
         osd rw resume client reads and writes after 'osd pause'
         plan: health placement
        osd erasure-code-profile set name:String,goodchars=[A-Za-z0-9-_.] profile:String*? force:Bool? \
        +reef:yes_i_really_mean_it:Bool?
         osd rw define an erasure code profile from KEY=VALUE pairs; --force overwrites one
         plan: pools
        osd erasure-code-profile get name:String,goodchars=[A-Za-z0-9-_.]
         osd r print the settings of an erasure code profile
        osd erasure-code-profile rm name:String,goodchars=[A-Za-z0-9-_.]
         osd rw delete an erasure code profile that no pool uses
         plan: harmless
        osd erasure-code-profile ls
         osd r list the names of the erasure code profiles
        osd set key:Choices,strings=full|pause|noup|nodown|noout|noin|nobackfill|norebalance|norecover|noscrub|\
        nodeep-scrub|notieragent|nosnaptrim|pglog_hardlimit|+quincy:noautoscale yes_i_really_mean_it:Bool?
         osd rw turn on a cluster-wide osdmap flag
         plan: health placement
        osd unset key:Choices,strings=full|pause|noup|nodown|noout|noin|nobackfill|norebalance|norecover|noscrub|\
        nodeep-scrub|notieragent|nosnaptrim|+quincy:noautoscale
         osd rw turn off a cluster-wide osdmap flag
         plan: health placement
        osd require-osd-release release:Choices,strings=-quincy:luminous|-quincy:mimic|-quincy:nautilus|octopus|pacific|\
        +quincy:quincy|+reef:reef|+squid:squid|+tentacle:tentacle|+umbrella:umbrella yes_i_really_mean_it:Bool?
         osd rw refuse OSDs older than <release> and enable its features; last step of an upgrade
         plan: daemons
        osd down ids:String* definitely_dead:Bool?
         osd rw mark OSDs down; those still running will boot again
         plan: health placement
        osd stop ids:String*
         osd rw mark OSDs down and make their daemons exit
         plan: health placement
        osd out ids:String*
         osd rw mark OSDs out, so that their data moves to other OSDs
         plan: placement
        """
}
