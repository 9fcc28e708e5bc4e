"""Small clusters of Ceph's own daemons."""

import json
import shutil
import time
from pathlib import Path

from lab.cluster import Cluster
from lab.commands import REPOSITORY, require, wait
from lab.namespaces import isolate
from lab.roots import ceph_root

FIXTURES = REPOSITORY / "Tests/Fixtures/plan"
MONITORS = ("mon.a", "mon.b", "mon.c")
OTHER_DAEMONS = ("mgr.x", "mds.m", "mds.n")
OPTIONS = """
[global]
log_file = $run_dir/$name.log
admin_socket =
paxos_propose_interval = 0.05
mon_election_timeout = 2
mon_tick_interval = 1
mon_client_hunt_interval = 1
mgr_tick_period = 1
mgr_stats_period = 1
mgr_module_path = $run_dir/mgr.x
mgr_data = $run_dir/$name
mds_beacon_interval = 1
osd_data = $run_dir/$name
osd_objectstore = memstore
osd_fast_shutdown = false
osd_op_queue = wpq
osd_op_num_shards = 1
osd_recovery_sleep = 0
osd_heartbeat_grace = 8
osd_heartbeat_interval = 2
osd_crush_update_on_start = false
osd_class_update_on_start = false
osd_pool_default_pg_autoscale_mode = off
"""
STRETCH = [
    "mon set election_strategy connectivity",
    *(f"mon set_location {name} datacenter=dc{site}" for site, name in enumerate("abc")),
    "mon enable_stretch_mode c hosts datacenter",
]
ERASURE = ["osd erasure-code-profile set shards k=2 m=1", "osd pool create shards 2 2 erasure shards"]


def fixture_lines(name: str) -> list[str]:
    return [line for line in (FIXTURES / name).read_text().splitlines() if not line.startswith("#")]


def start_cluster(monctl: str, osd_locations: list[str], options: str = "") -> Cluster:
    """Isolates the script, and starts three monitors, the OSDs, a manager and two MDS daemons of Ceph 20.2."""
    root = ceph_root("tentacle")
    directory = isolate("plan", keeps_logs=True)
    root.share()
    cluster = Cluster(directory / "live", root, monctl)
    cluster.create_monitors(root.command("ceph-mon"), OPTIONS + options)
    cluster.start_daemons(*MONITORS)
    for number, location in enumerate(osd_locations):
        cluster.add_osd(number, f"root=default {location}")
    for name in OTHER_DAEMONS:
        cluster.add_daemon(name)
    return cluster


class SavedCluster:
    """A healthy, degraded or stretch cluster with clients, which can return to its first state."""

    def __init__(self, kind: str, monctl: str) -> None:
        self.kind = kind
        self.cluster = start_cluster(monctl, [f"datacenter=dc{osd // 2} host=h{osd}" for osd in range(4)])
        self._create_pools()
        self._names = [name for name in self.cluster.processes if kind != "degraded" or name not in ("osd.3", "mon.c")]
        # A memstore is written out only on a clean exit.
        self.cluster.stop(*reversed(self.cluster.processes))
        self._saved = self.cluster.directory.with_name("saved")
        shutil.copytree(self.cluster.directory, self._saved, ignore=shutil.ignore_patterns("*.asok"))

    def _create_pools(self) -> None:
        cluster = self.cluster
        wait(lambda: cluster.shows("osd stat", "4 up"), 120)
        cluster.must("osd crush rule create-replicated hosts default host", "osd crush rule create-replicated osds default osd")
        cluster.must("osd pool create copies 4 4 replicated hosts", "osd set noout" if self.kind == "degraded" else "osd stat")
        cluster.must(*fixture_lines("setup.txt"), *(STRETCH if self.kind == "stretch" else ERASURE))
        (cluster.directory / "keyring").write_text(cluster.attempt("auth export").stdout)
        shutil.copy(Path(__file__).with_name("client.py"), cluster.directory)
        wait(lambda: cluster.shows("mds stat", "up:active") and self.is_settled(), 120)
        cluster.run("python3", cluster.directory / "client.py", "--prepare")

    def is_settled(self) -> bool:
        status = json.loads(self.cluster.attempt("status -f json", 10).stdout or "{}")
        states = {word for entry in status.get("pgmap", {}).get("pgs_by_state", []) for word in entry["state_name"].split("+")}
        return bool(states) and states <= {"active", "clean", "undersized", "degraded", "remapped"}

    def reset(self) -> None:
        cluster = self.cluster
        cluster.close()
        shutil.rmtree(cluster.directory)
        shutil.copytree(self._saved, cluster.directory)
        cluster.start_daemons(*self._names)
        wait(lambda: cluster.shows("mds stat", "up:active"), 120)
        pools = ["copies"] if self.kind == "stretch" else ["copies", "shards"]
        cluster.start("client", *cluster.root.command("python3", cluster.directory / "client.py", *pools), is_interactive=True)
        require(self.serves_clients(120), "the clients fail before any command")
        # The manager must have the statistics of the first writes.
        time.sleep(3)

    def serves_clients(self, seconds: int) -> bool:
        return self.cluster.responds("client", seconds) and self.cluster.attempt("quorum_status", seconds).returncode == 0
