"""Clusters for the services: three monitors, a manager with its modules, and one OSD."""

import shutil
from dataclasses import dataclass
from pathlib import Path

from lab.cluster import Cluster
from lab.commands import output_of, run, wait_for
from lab.hosts import Switch
from lab.roots import Root, mount_new

# The monitors that run ceph-mon, for each value of --monitors.
CEPH_MONITORS = {"swift": "", "mixed": "b", "ceph": "abc"}
ADDRESS = "10.9.0.1"
OPTIONS = """
mon_keyvaluedb = rocksdb
mon_data_avail_warn = 1
mon_data_avail_crit = 1
mon_allow_pool_delete = true
mon_allow_pool_size_one = true
[global]
public_network = 10.9.0.0/24
log_file = $run_dir/$name.log
admin_socket =
mgr_data = $run_dir/$name
mgr_tick_period = 1
mgr_stats_period = 1
mds_data = $run_dir/$name
mds_beacon_interval = 1
osd_data = $run_dir/$name
osd_objectstore = memstore
osd_op_queue = wpq
osd_op_num_shards = 1
osd_crush_chooseleaf_type = 0
osd_pool_default_size = 1
osd_pool_default_pg_num = 4
osd_pool_default_pg_autoscale_mode = off
[mds]
# The thread of the admin socket also runs `tell` commands.
admin_socket = $run_dir/$name.asok
"""


class Site(Cluster):
    def create(self, own: list[str], release: str, of_ceph: str) -> None:
        # In a store of ceph-mon, swift-ceph-mon would stay at the release of this machine's Ceph.
        creator = self.root.command("ceph-mon") if of_ceph == "abc" else [*own, "--release", release]
        self.create_monitors(creator, OPTIONS, [ADDRESS] * 3)
        for name in "abc":
            self.start_daemons(f"mon.{name}", program=() if name in of_ceph else own)
        wait_for("a quorum of three", lambda: self.query("quorum_status")["quorum"] == [0, 1, 2], 90, 0.5)
        wait_for(f"the release {release}", lambda: self.query("mon dump")["min_mon_release_name"] == release, 30, 0.5)
        self.add_daemon("mgr.x")
        self.add_osd(0)
        self.wait_until("osd stat", "1 up")
        wait_for("the manager", lambda: self.query("mgr stat")["available"], 180, 1)

    def add_user(self, name: str, creator: str = "admin", **capabilities: str) -> None:
        """Adds client.NAME to the cluster and to its keyring."""
        words = [word for pair in capabilities.items() for word in pair]
        self.add_to_keyring(self.tool("ceph", "--id", creator, "auth", "get-or-create", f"client.{name}", *words))

    def add_bootstrap_key(self, kind: str) -> None:
        self.add_to_keyring(output_of(self.attempt(f"auth get client.bootstrap-{kind}")))

    def has_key(self, entity: str) -> bool:
        return any(entry["entity"] == entity for entry in self.query("auth ls")["auth_dump"])

    def command(self, program: str, *words: object) -> list[str]:
        """The command line of a Ceph program. With CEPH_CONF, it would also use this site's ceph.conf for another site."""
        return self.root.command("env", "-u", "CEPH_CONF", program, "--cluster", self.directory.name, *words)

    def tool(self, program: str, *words: object) -> str:
        return run(*self.command(program, *words), seconds=120, env=self.environment)

    def client(self, script: str, *words: object) -> list[object]:
        """The command line, inside the root, of a script in this directory."""
        return ["python3", shutil.copy(Path(__file__).with_name(script), self.directory), *words]

    def enable_modules(self, *names: str) -> None:
        before = self.query("mgr dump")["active_gid"]
        missing = set(names) - set(self.query("mgr dump")["modules"])
        self.must(*(f"mgr module enable {name} --force" for name in missing))
        if missing:
            wait_for("the manager's restart", lambda: (dump := self.query("mgr dump"))["available"] and dump["active_gid"] != before, 180)

    def create_volume(self, name: str) -> None:
        self.add_daemon(f"mds.{name}")
        wait_for(f"the volume {name}", lambda: output_of(self.attempt(f"fs volume create {name}")) is not None, 180)
        self.wait_until(f"fs get {name}", "up:active")

    def kill_leader(self) -> None:
        """Kills the leader, and returns at once, so that the next steps run during the election."""
        name = f"mon.{self.query('quorum_status')['quorum_leader_name']}"
        self.require_running(name)
        self.kill(name)

    def require_no_crash(self) -> None:
        self.require_running(*self.processes)


@dataclass
class Sites:
    """Creates the sites of one test. They share a bridge, to which a test may add hosts."""

    directory: Path
    root: Root
    programs: Path
    release: str
    monitors: str

    def __post_init__(self) -> None:
        mount_new(self.root / "etc/ceph")
        if self.release == "reef":
            # Debian's bcrypt cannot be loaded in the manager of 18.2. All its modules import it, but only the dashboard uses it.
            mount_new(self.root / "usr/lib/python3/dist-packages/bcrypt")
        self.switch = Switch()
        self.switch.create(ADDRESS)

    def create(self, name: str = "site") -> Site:
        site = Site(self.directory / name, self.root, str(self.programs / "monctl"))
        (self.root / f"etc/ceph/{name}.conf").symlink_to(site.conf)
        site.create([str(self.programs / "swift-ceph-mon")], self.release, CEPH_MONITORS[self.monitors])
        return site
