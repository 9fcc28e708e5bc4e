"""The command lines, and their inputs. Each runs once with Ceph's tool, and once with monstore-tool in its place."""

from dataclasses import dataclass, field, replace

RELEASES = ("pacific", "reef", "tentacle")
MON = "ceph-monstore-tool {store}"
KV = "ceph-kvstore-tool {engine} {store}/store.db"
OTHER_FSID = "11111111-2222-3333-4444-555555555555"


@dataclass(frozen=True)
class Case:
    """In the texts, {store} is a copy of the input store, {inputs} has the other inputs, and {case} has the case's files."""

    name: str
    commands: list[str]
    # The name of the store in the inputs.
    store: str = "single"
    # The ceph.conf of the tools and the monitors.
    configuration: str = "[global]\nfsid = {fsid}\n"
    # If the monitors cannot run with that file, whatever their store, they get an empty one.
    configures_monitors: bool = True
    # Commands that run once, before the store is copied. For them, {store} is the common original.
    setup: list[str] = field(default_factory=list)
    variables: dict[str, str] = field(default_factory=lambda: {"CEPH_CONF": "{case}/ceph.conf"})
    # The keys of the monitors and of the administrator.
    keyring: str = "keyring"
    # Whether the commands corrupt the store, so that `check` may report errors although the monitors start.
    corrupts: bool = False
    releases: tuple[str, ...] = RELEASES


def rebuild(name: str, text: str, options: str = "", keyring: str = "keyring", general: str = "", setup: str = "",
            variables: dict[str, str] | None = None) -> Case:
    """`text` is the ceph.conf, or only its lines after the fsid. `general` are the words before the `--`."""
    keys = f"--keyring {{inputs}}/{keyring}" if keyring else ""
    return Case(f"rebuild {name}", [f"{MON} rebuild {general} -- {keys} {options}"], store="maps",
                configuration=text if "[global]" in text else f"[global]\nfsid = {{fsid}}\n{text}\n",
                setup=[setup] if setup else [],
                variables={"CEPH_CONF": "{case}/ceph.conf"} if variables is None else variables,
                keyring=keyring if keyring == "keyring.aes" else "keyring")


ONE = "mon_host = 10.9.0.1"
UNSORTED = "mon_host = 10.9.0.13 10.9.0.1 10.9.0.12"
VECTORS = "mon_host = [v2:10.9.0.13:3300/0,v1:10.9.0.13:6789/0] [v2:10.9.0.1:3300/0,v1:10.9.0.1:6789/0]"
SECTIONS = "[mon.west]\nhost = west\nmon addr = 10.9.0.1:6789\n[mon.north]\nhost = north\nmon addr = 10.9.0.13:6790"
IPV6 = "ms_bind_ipv6 = true\nms_bind_ipv4 = false\n"
MONMAP = "monmaptool --create --fsid {fsid} --addv z [v2:10.9.0.1:3300,v1:10.9.0.1:6789] --add y 10.9.0.12:6789 {case}/monmap"

MEMBERS = [
    rebuild("one address", ONE),
    rebuild("unsorted", UNSORTED),
    rebuild("unsorted with ids", UNSORTED, "--mon-ids a b c"),
    rebuild("unsorted with unsorted ids", UNSORTED, "--mon-ids west north south"),
    rebuild("sorted with reversed ids", "mon host = 10.9.0.1, 10.9.0.12, 10.9.0.13", "--mon-ids c b a"),
    rebuild("ids without the option", "mon_host = 10.9.0.12 10.9.0.1", general="x y"),
    rebuild("too few ids", UNSORTED, "--mon-ids a b"),
    rebuild("repeated ids", "mon_host = 10.9.0.12 10.9.0.1", "--mon-ids a a"),
    rebuild("port 6789", "mon_host = 10.9.0.13:6789,10.9.0.1:6789"),
    rebuild("port 3300", "mon_host = 10.9.0.13:3300;10.9.0.1:3300"),
    rebuild("other ports", "mon_host = 10.9.0.1:7001,10.9.0.1:7000,10.9.0.1:10000", "--mon-ids a b c"),
    rebuild("v1 only", "mon_host = v1:10.9.0.13:6789 v1:10.9.0.1"),
    rebuild("v2 only", "mon_host = v2:10.9.0.13:3300 v2:10.9.0.1"),
    rebuild("vectors", VECTORS, "--mon-ids south north"),
    rebuild("vectors without ports", "mon_host = [v2:10.9.0.13,v1:10.9.0.13],[v2:10.9.0.1,v1:10.9.0.1]"),
    rebuild("vector with v1 first", "mon_host = [v1:10.9.0.1:6789,v2:10.9.0.1:3300]"),
    rebuild("mixed notations", "mon_host = v2:10.9.0.1:3300 [v2:10.9.0.13:3300,v1:10.9.0.13:6789] 10.9.0.12"),
    rebuild("repeated address", "mon_host = 10.9.0.1 10.9.0.12 10.9.0.1"),
    rebuild("IPv6", IPV6 + "mon_host = [fd00::13] [fd00::1]:6789"),
    rebuild("IPv6 without brackets", IPV6 + "mon_host = fd00::13,fd00::1"),
    rebuild("IPv6 vectors", IPV6 + "mon_host = [v2:[fd00::13]:3300,v1:[fd00::13]:6789],[v2:[fd00::1]:3300,v1:[fd00::1]:6789]"),
    rebuild("localhost", "mon_host = localhost"),
    rebuild("host names", "mon_host = north, south, west:6789", "--mon-ids south west north"),
    rebuild("unknown host name", "mon_host = nowhere.invalid"),
    rebuild("sections", SECTIONS),
    rebuild("sections with ids", SECTIONS, "--mon-ids a b"),
    rebuild("sections and mon_host", f"mon_host = 10.9.0.13 10.9.0.1\n{SECTIONS}"),
    rebuild("section with weight", "[mon.a]\nmon addr = 10.9.0.1\nmon priority = 3\nmon weight = 7\n[mon.b]\nhost = b"),
    rebuild("mon_host in several sections", f"mon_host = 10.9.0.13\n[mon]\n{ONE}\n[client]\nmon_host = 10.9.0.12"),
    rebuild("mon_host_override", f"{UNSORTED}\nmon_host_override = 10.9.0.12"),
    rebuild("mon_initial_members", f"{UNSORTED}\nmon_initial_members = north, south, west", "--mon-ids south west north"),
    replace(rebuild("mon_initial_members without ids", f"{ONE}\nmon_initial_members = south"), configures_monitors=False),
    rebuild("no monitors", ""),
]

CONFIGURATIONS = [
    rebuild("no fsid", f"[global]\n{ONE}\n"),
    rebuild("another fsid", f"[global]\nfsid = {OTHER_FSID}\n{ONE}\n"),
    rebuild("CRLF", f"[global]\r\nfsid = {{fsid}}\r\n{ONE}\r\n"),
    replace(rebuild("BOM", f"\ufeff[global]\nfsid = {{fsid}}\n{ONE}\n"), configures_monitors=False),
    replace(rebuild("BOM and CRLF", f"\ufeff[global]\r\nfsid = {{fsid}}\r\n{ONE}\r\n"), configures_monitors=False),
    rebuild("cephadm's file", f"# minimal ceph.conf\n[global]\n\tfsid = {{fsid}}\n\t{VECTORS}\n"),
    rebuild("quotes and comments", 'mon  host = "10.9.0.12, 10.9.0.1" ; two\n# mon_host = 10.9.0.13'),
    rebuild("continued line", "mon_host = 10.9.0.12, \\\n    10.9.0.1"),
    rebuild("mgr_initial_modules", f"{ONE}\n[mon]\nmgr_initial_modules = iostat prometheus"),
    rebuild("--conf", ONE, general="--conf={case}/ceph.conf", variables={}),
    rebuild("--mon-host and --fsid", f"[global]\n{UNSORTED}\n", general="--mon-host=10.9.0.12 --fsid={fsid}"),
    rebuild("-m", ONE, general="-m 10.9.0.12"),
    rebuild("CEPH_ARGS", "[global]\n", variables={"CEPH_CONF": "{case}/ceph.conf", "CEPH_ARGS": "-m 10.9.0.12,10.9.0.1 --fsid {fsid}"}),
    rebuild("CEPH_ARGS with -c", ONE, variables={"CEPH_ARGS": "-c {case}/ceph.conf"}),
    rebuild("--monmap", UNSORTED, "--monmap {case}/monmap", setup=MONMAP),
    rebuild("--monmap with ids", "", "--monmap {case}/monmap --mon-ids a b", setup=MONMAP),
    rebuild("--monmap with all features", "", "--monmap {case}/monmap", setup=f"{MONMAP} --enable-all-features"),
    rebuild("--monmap of the old cluster", "", "--monmap {inputs}/monmap"),
    rebuild("--monmap that is none", ONE, "--monmap {inputs}/crush"),
    rebuild("monmap in ceph.conf", "monmap = {case}/monmap", setup=MONMAP),
]

KEYRINGS = [
    rebuild("no keyring", ONE, keyring=""),
    *(rebuild(f"keyring {kind}", ONE, keyring=f"keyring.{kind}")
      for kind in ("aes", "mixed", "admin", "monitor", "crlf", "no-caps", "no-monitor-caps", "empty", "missing")),
    Case("rebuild twice", [f"{MON} rebuild -- --keyring {{inputs}}/keyring"] * 2, "maps", f"[global]\nfsid = {{fsid}}\n{ONE}\n"),
]

NOTE = "mon_config_key notes/third"
EDITS = [
    Case("set", [f"{KV} set {NOTE} in {{inputs}}/crush", f"{KV} set monitor election_epoch ver 40"]),
    Case("set escaped names", [f"{KV} set mon_config_key a%20b%25%c3%bc ver 1", f"{KV} set mon%5fconfig_key ü+ ver 2"]),
    Case("set a negative version", [f"{KV} set {NOTE} ver -1"]),
    Case("set a version with a sign and zeros", [f"{KV} set {NOTE} ver +010"]),
    Case("set a version that is none", [f"{KV} set {NOTE} ver 1x"]),
    Case("set a key that begins with a dash", [f"{KV} set mon_config_key -note ver 1"]),
    Case("set an empty value", [f"{KV} set {NOTE} in /dev/null"]),
    Case("set an empty key", [f"{KV} set mon_config_key '' ver 1"]),
    Case("set an empty prefix", [f"{KV} set '' key ver 1"]),
    Case("set a bad escape", [f"{KV} set mon_config_key 100% ver 1"]),
    Case("set from a missing file", [f"{KV} set {NOTE} in {{case}}/missing"]),
    Case("set a wrong osdmap epoch", [f"{KV} set osdmap last_committed ver 99"], corrupts=True),
    Case("set a wrong magic", [f"{KV} set monitor magic ver 1"], corrupts=True),
    Case("set a wrong fsid", [f"{KV} set monitor cluster_uuid ver 1"], corrupts=True),
    Case("set another fsid", [f"{KV} set monitor cluster_uuid in {{case}}/fsid"], corrupts=True,
         setup=[f"/bin/sh -c 'echo {OTHER_FSID} > {{case}}/fsid'"]),
    Case("set unreadable features", [f"{KV} set monitor feature_set ver 1"], corrupts=True),
    Case("set in a quorum", [f"{KV} set {NOTE} ver 1"], "quorum"),
    Case("rm", [f"{KV} rm monitor connectivity_scores", f"{KV} rm mon_config_key missing"]),
    Case("rm a key that begins with a dash", [f"{KV} rm mon_config_key -note"], setup=[f"{KV} set mon_config_key %2dnote ver 1"]),
    Case("rm a config-key", [f"{KV} rm mon_config_key notes%2ffirst"], corrupts=True),
    Case("rm the magic", [f"{KV} rm monitor magic"], corrupts=True),
    Case("rm the fsid", [f"{KV} rm monitor cluster_uuid"], corrupts=True),
    Case("rm the features", [f"{KV} rm monitor feature_set"], corrupts=True),
    Case("rm the newest monmap", [f"{KV} rm monmap 2"], corrupts=True),
    Case("rm an old osdmap", [f"{KV} rm osdmap full_5"], corrupts=True),
    Case("rm full_latest", [f"{KV} rm osdmap full_latest"], corrupts=True),
    Case("rm an empty key", [f"{KV} rm mgr_command_descs ''"], corrupts=True),
    Case("rm-prefix", [f"{KV} set mon key ver 1", f"{KV} rm-prefix mon", f"{KV} rm-prefix missing"]),
    *(Case(f"rm-prefix {prefix}", [f"{KV} rm-prefix {prefix}"], corrupts=True)
      for prefix in ("logm", "health", "mgr", "mgrstat", "mdsmap", "osdmap", "monmap", "auth", "paxos", "config", "osd_pg_creating")),
    Case("rm-prefix of an empty prefix", [f"{KV} rm-prefix ''"]),
    Case("remove-key", [f"{MON} remove-key monitor connectivity_scores", f"{MON} remove-key monitor missing"], releases=("tentacle",)),
    Case("remove-key with a percent sign", [f"{MON} remove-key mon_config_key a%20b", f"{MON} remove-key mon_config_key 100%"],
         setup=[f"{KV} set mon_config_key {key} ver 1" for key in ("a%20b", "a%2520b", "100%25")], releases=("tentacle",)),
]

# If a command has made a store here, the copy is its result.
COPY = "{store}.copy"
WHOLE_STORES = [
    Case("compact", [f"{MON} compact", f"{KV} compact-prefix paxos", f"{KV} compact-range osdmap 1 full_9", f"{KV} compact"]),
    Case("compact with options", [f"{MON} compact --debug-rocksdb=0 --mon-rocksdb-options=write_buffer_size=33554432"]),
    Case("compact-prefix", [f"{KV} compact-prefix logm", f"{KV} compact-prefix missing"]),
    Case("compact-range backwards", [f"{KV} compact-range osdmap z a"]),
    Case("destructive-repair", [f"{KV} destructive-repair"]),
    Case("destructive-repair without a manifest", [f"{KV} destructive-repair"], corrupts=True,
         setup=["/bin/sh -c '/bin/rm {store}/store.db/MANIFEST-*'"]),
    Case("store-copy", [f"{MON} store-copy {COPY}"]),
    Case("store-copy with mon_keyvaluedb", [f"{MON} store-copy {COPY} --mon-keyvaluedb=rocksdb"]),
    Case("store-copy with mon_keyvaluedb in ceph.conf", [f"{MON} store-copy {COPY}"],
         configuration="[global]\nfsid = {fsid}\n[mon]\nmon keyvaluedb = rocksdb\n"),
    Case("store-copy onto a store", [f"{MON} store-copy {COPY}"],
         setup=[f"/bin/cp -r {{inputs}}/maps {{case}}/{side}.copy" for side in ("theirs", "ours")]),
    Case("store-copy of a database", [f"{KV} store-copy {COPY}/store.db 7"]),
    Case("store-copy of a database to RocksDB", [f"{KV} store-copy {COPY}/store.db 1000 rocksdb"]),
    Case("store-copy without keys per transaction", [f"{KV} store-copy {COPY}/store.db 0"]),
    Case("replay-trace", [f"{MON} replay-trace {{inputs}}/trace"]),
    Case("replay-trace twice", [f"{MON} replay-trace {{inputs}}/trace -- --num-replays 2"]),
    Case("replay-trace of a missing file", [f"{MON} replay-trace {{case}}/missing"]),
    Case("random-gen", [f"{MON} random-gen -- --num-keys 2 --size 10 --ntrans 3"]),
    Case("random-gen beyond z", [f"{MON} random-gen -- -k 1 -s 0 -n 28"]),
    Case("rewrite-crush", [f"{MON} rewrite-crush"]),
    Case("rewrite-crush in a quorum", [f"{MON} rewrite-crush -- --good-epoch 19 --crush {{inputs}}/crush"], "quorum"),
    Case("rewrite-crush backwards", [f"{MON} rewrite-crush -- --good-epoch=-3"], "quorum"),
    Case("rewrite-crush of nothing", [f"{MON} rewrite-crush -- --good-epoch 0", f"{MON} rewrite-crush -- --good-epoch 99"]),
    Case("rewrite-crush before the first epoch", [f"{MON} rewrite-crush -- --good-epoch=-99"]),
    Case("rewrite-crush with a missing file", [f"{MON} rewrite-crush -- --crush {{case}}/missing"]),
]

CASES = MEMBERS + CONFIGURATIONS + KEYRINGS + EDITS + WHOLE_STORES

# The cases of `--quick`.
QUICK = {
    "pacific": ["rebuild unsorted with unsorted ids", "rebuild sections", "set", "set a negative version", "rm-prefix",
                "destructive-repair", "random-gen", "rewrite-crush", "rewrite-crush of nothing"],
    "tentacle": ["rebuild one address", "rebuild vectors", "rebuild keyring mixed", "rebuild --monmap", "rebuild no fsid", "rm the magic",
                 "remove-key with a percent sign", "compact", "store-copy", "replay-trace"],
}
