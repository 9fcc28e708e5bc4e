"""The cluster of Ceph's work units, inside tools/qa/sandbox."""

import os
import string
import subprocess
from pathlib import Path

from lab.cluster import Cluster
from lab.commands import REPOSITORY, require, run, wait
from lab.roots import THIS_MACHINE
from unit_needs import Needs

OPTIONS = """
run_dir = /build/run
log_file = /build/log/$name.log
osd_crush_chooseleaf_type = 0
osd_pool_default_size = 3
osd_pool_default_pg_autoscale_mode = off
osd_pool_default_erasure_code_profile = plugin=jerasure technique=reed_sol_van k=2 m=1 crush-failure-domain=osd
mon_allow_pool_delete = true
mon_allow_pool_size_one = true
mon_max_pg_per_osd = 10000
mon_data_avail_warn = 2
mon_data_avail_crit = 1
mon_warn_on_pool_no_app = false
auth_allow_insecure_global_id_reclaim = false
paxos_propose_interval = 0.1
bluestore_block_size = 10737418240
osd_objectstore = bluestore"""
# The tests in qa/tasks wait for clean PGs and for HEALTH_OK, and they need no redundancy.
TASK_OPTIONS = """osd_objectstore=memstore osd_pool_default_size=1 mon_warn_on_pool_no_redundancy=false mgr_stats_period=1
    mgr_tick_period=1 osd_pool_default_pg_num=4 mon_warn_on_insecure_global_id_reclaim_allowed=false"""
SECTIONS = """[mon]
mon_data = /build/mon.$id
mon_cluster_log_file = /build/log/cluster.log
debug_mon = 10
[osd]
osd_data = /build/osd.$id
[mgr]
mgr_data = /build/mgr.$id
[mds]
mds_data = /build/mds.$id"""
CAPABILITIES = {
    "mgr": "mon 'allow profile mgr' osd 'allow *' mds 'allow *'",
    "osd": "mon 'allow profile osd' mgr 'allow profile osd' osd 'allow *'",
    "mds": "mon 'profile mds' osd 'allow *' mds allow mgr 'profile mds'",
}


class UnitCluster(Cluster):
    """A cluster whose configuration and administrator's key are in /etc/ceph, where Ceph's tests expect them."""

    def __init__(self, needs: Needs) -> None:
        super().__init__(Path("/build"), THIS_MACHINE)
        self.conf = Path("/etc/ceph/ceph.conf")
        # Without QA_TEST, the replies to the setup commands are not recorded.
        self.environment = {name: value for name, value in os.environ.items() if name != "QA_TEST"}
        self._needs = needs
        self._ids = {
            "mon": list(string.ascii_lowercase[: needs.monitors]),
            "mgr": ["x", "y"] if needs.contents == "mgr" else ["x"],
            "mds": list({"mds": "abcd", "mgr": ""}.get(needs.contents, "ab")),
            "osd": [str(number) for number in range(needs.osds)],
        }

    def create(self) -> None:
        for name in ("run", "log"):
            (self.directory / name).mkdir(exist_ok=True)
        self._write_conf()
        self.create_stores(["ceph-mon"])
        self._install_admin_key()
        for identity in self._ids["mon"]:
            self._daemonize("ceph-mon", "-i", identity)
        # Some tests count pools, and others expect `rbd` to be the first pool.
        if self._needs.contents != "mgr":
            self.must("config set mgr mgr_pool false --force")
        for kind in ("mgr", "osd", "mds"):
            for identity in self._ids[kind]:
                self._add(kind, identity)
        wait(lambda: self.shows("osd stat", f" {self._needs.osds} up") and self.shows("status", "(active"), 90, 1)
        if self._needs.contents == "pool":
            self.must("osd pool create rbd 8", "osd pool application enable rbd rbd")

    def mount_file_system(self, mount_point: Path) -> None:
        self.must("osd pool create cephfs_metadata 8", "osd pool create cephfs_data 8", "fs new cephfs cephfs_metadata cephfs_data")
        # ceph-fuse gives up if no MDS is active yet.
        self.wait_until("mds stat", "up:active")
        mount_point.mkdir()
        self._daemonize("ceph-fuse", str(mount_point))

    def _write_conf(self) -> None:
        lines = [OPTIONS, *self._needs.options.split(), SECTIONS]
        if self._needs.contents in ("mds", "mgr"):
            lines[1:1] = TASK_OPTIONS.split()
            # vstart_runner.py finds the daemons by their sections, and the mounts by their admin sockets.
            lines += [f"[{kind}.{identity}]" for kind, identities in self._ids.items() for identity in identities]
            lines += ["[client]", "admin socket = /build/run/$name.$cctid.$pid.asok"]
        monitors = [word for rank, name in enumerate(self._ids["mon"], 1) for word in ("--monitor", f"{name}=4000{rank},4001{rank}")]
        self.conf.write_text(run(REPOSITORY / "tools/lib/ceph-conf", *monitors, *lines))

    def _install_admin_key(self) -> None:
        """Clients search /etc/ceph for keys, and must find only that of client.admin, which is the last entry."""
        keys = (self.directory / "keyring").read_text()
        for name in ("ceph.client.admin.keyring", "ceph.keyring"):
            keyring = self.conf.with_name(name)
            keyring.write_text(keys[keys.index("[client.admin]") :])
            keyring.chmod(0o600)

    def _add(self, kind: str, identity: str) -> None:
        self.create_key(f"{kind}.{identity}", CAPABILITIES[kind])
        if kind == "osd":
            self.create_osd(int(identity))
        self._daemonize(f"ceph-{kind}", "-i", identity)

    def _daemonize(self, *command: str) -> None:
        """Ceph's tests find daemons by their command lines and restart them, so a daemon must not be this script's child."""
        status = subprocess.call(command, env=self.environment)
        require(status == 0, f"{' '.join(command)}: exit status {status}")
