"""The cluster under test: three monitors, a manager, two OSDs and two MDS daemons, with a pool for RBD and a file system."""

import contextlib
import shutil
from collections.abc import Iterator
from pathlib import Path

from lab.cluster import Cluster
from lab.commands import wait_for
from lab.roots import Root

# The monitors that run ceph-mon, for each value of --monitors.
CEPH_MONITORS = {"swift": "", "mixed": "b", "ceph": "abc"}
ADDRESS = "10.9.0.1"
OSDS = (0, 1)
DATA_POOLS = ("rbd", "data")
# Linux renews a ticket in the last quarter of its lifetime, and checks every 10 s. It recovers from an expired service ticket,
# but it needs a valid monitor ticket to keep its global id.
SERVICE_TICKET_SECONDS = 15
MONITOR_TICKET_SECONDS = 60
OPTIONS = f"""
mon_keyvaluedb = rocksdb
mon_data_avail_warn = 1
mon_data_avail_crit = 1
mon_allow_pool_size_one = true
mon_tick_interval = 1
mon_lease = 3
mon_election_timeout = 2
paxos_propose_interval = 0.02
paxos_min_wait = 0.001
paxos_service_trim_min = 1
[global]
public_network = 10.9.0.0/24
log_file = $run_dir/$name.log
admin_socket = $run_dir/$name.asok
auth_service_ticket_ttl = {SERVICE_TICKET_SECONDS}
auth_mon_ticket_ttl = {MONITOR_TICKET_SECONDS}
mon_client_hunt_interval = 1
mon_client_ping_interval = 1
mgr_data = $run_dir/$name
mgr_module_path = $run_dir/mgr.x
mgr_tick_period = 1
mgr_stats_period = 1
target_max_misplaced_ratio = 1
mds_data = $run_dir/$name
mds_beacon_interval = 1
osd_data = $run_dir/$name
osd_objectstore = memstore
osd_op_queue = wpq
osd_op_num_shards = 1
osd_client_watch_timeout = 10
osd_max_markdown_count = 100
osd_crush_chooseleaf_type = 0
osd_pool_default_size = 1
osd_pool_default_pg_autoscale_mode = off
[client]
admin_socket =
log_file =
"""


class Servers(Cluster):
    def __init__(self, directory: Path, root: Root, programs: Path, monitors: str) -> None:
        super().__init__(directory, root, str(programs / "monctl"))
        self._own = [str(programs / "swift-ceph-mon")]
        self._of_ceph = CEPH_MONITORS[monitors]
        self.keys: dict[str, str] = {}
        self.addresses: list[dict[str, str]] = []

    def create(self, release: str) -> None:
        self._create_quorum(release)
        self.add_daemon("mgr.x")
        for number in OSDS:
            self.add_osd(number)
        self.add_daemon("mds.x")
        self.add_daemon("mds.y")
        self._wait_for_osds()
        self.must(*(f"osd pool create {pool} 4" for pool in (*DATA_POOLS, "metadata")))
        self.must("osd pool application enable rbd rbd", "fs new cephfs metadata data")
        self._add_user("rbd", "mon 'profile rbd' osd 'profile rbd pool=rbd'")
        self._add_user("cephfs", "mon 'allow r fsname=cephfs' mds 'allow rw fsname=cephfs' osd 'allow rw tag cephfs data=cephfs'")
        self.wait_for_mds()

    def _create_quorum(self, release: str) -> None:
        # In a store of ceph-mon, swift-ceph-mon would stay at the release of this machine's Ceph.
        creator = self.root.command("ceph-mon") if self._of_ceph == "abc" else [*self._own, "--release", release]
        self.create_monitors(creator, OPTIONS, [ADDRESS] * 3)
        for name in "abc":
            self.start_monitor(name)
        self.wait_for_full_quorum()
        wait_for(f"the release {release}", lambda: self.query("mon dump")["min_mon_release_name"] == release, 90, 0.3)
        for monitor in self.query("mon dump")["mons"]:
            self.addresses.append({entry["type"]: entry["addr"] for entry in monitor["public_addrs"]["addrvec"]})

    def _add_user(self, name: str, capabilities: str) -> None:
        self.keys[name] = self.query(f"auth get-or-create client.{name} {capabilities}")[0]["key"]

    def start_monitor(self, name: str) -> None:
        self.start_daemons(f"mon.{name}", program=() if name in self._of_ceph else self._own)

    def wait_for_full_quorum(self) -> None:
        wait_for("a quorum of three", lambda: self.query("quorum_status")["quorum"] == [0, 1, 2], 180, 0.3)

    def wait_for_mds(self) -> str:
        """Returns the name of the active MDS."""
        active: list[str] = []

        def is_active() -> bool:
            daemons = self.query("fs get cephfs")["mdsmap"]["info"].values()
            active.extend(f"mds.{daemon['name']}" for daemon in daemons if daemon["state"] == "up:active")
            return bool(active)

        wait_for("an active MDS", is_active, 180, 0.3)
        return active[0]

    def epoch(self) -> int:
        return int(self.query("osd stat")["epoch"])

    def add_epochs(self, count: int) -> None:
        # Only Debian's Python has librados.
        self.run("/usr/bin/python3", shutil.copy(Path(__file__).with_name("epochs.py"), self.directory), count)

    def blocklist(self) -> set[str]:
        return set(self.query("osd dump")["blocklist"])

    def mark_osds_down(self) -> None:
        """Returns when the OSDs are up again. They then ignore the requests of a client whose osdmap is older."""
        epoch = self.epoch()
        self.must(f"osd down {' '.join(map(str, OSDS))}")
        # An OSD usually learns from its peers that it is down, but here none is up.
        for number in OSDS:
            self.ask_daemon(f"osd.{number}", "get_latest_osdmap")
        self._wait_for_osds(epoch)

    def _wait_for_osds(self, after: int = 0) -> None:
        def are_up() -> bool:
            return all(osd["up"] and osd["up_from"] > after for osd in self.query("osd dump")["osds"])

        wait_for("the boot of the OSDs", are_up, 180, 0.3)

    @contextlib.contextmanager
    def monitor_options(self, **options: int) -> Iterator[None]:
        self.must(*(f"config set mon {name} {value}" for name, value in options.items()))
        yield
        self.must(*(f"config rm mon {name}" for name in options))
