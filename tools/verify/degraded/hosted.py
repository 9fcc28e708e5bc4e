"""A cluster of Ceph 16.2 whose monitors have a host each, with short histories and small buffers."""

import json
import signal
from collections.abc import Sequence
from pathlib import Path

from lab.cluster import Cluster
from lab.commands import require, run, wait_for
from lab.hosts import Host, Switch
from lab.roots import THIS_MACHINE

# Every buffer and history that has a limit must reach it in the first quarter of a run.
OPTIONS = """
mon_keyvaluedb = rocksdb
mon_rocksdb_options = write_buffer_size=262144,compression=kNoCompression
rocksdb_cache_size = 262144
log_max_recent = 50
paxos_min = 20
paxos_trim_min = 10
paxos_service_trim_min = 10
mon_max_log_epochs = 20
mon_max_mgrmap_epochs = 20
mon_min_osdmap_epochs = 20
mon_log_max_summary = 5
mon_cluster_log_to_file = false
mon_tick_interval = 1
mon_election_timeout = 2
mon_data_avail_warn = 1
mon_data_avail_crit = 1
mon_allow_pool_size_one = true
[global]
admin_socket =
log_file =
log_to_stderr = false
public_network = 10.9.0.0/24
mon_client_hunt_interval = 1
mgr_data = $run_dir/$name
mgr_module_path = $run_dir/mgr.x
mgr_tick_period = 1
mgr_stats_period = 1
osd_data = $run_dir/$name
osd_objectstore = memstore
osd_fast_shutdown = false
osd_op_num_shards = 1
osd_crush_update_on_start = false
osd_class_update_on_start = false
osd_beacon_report_interval = 2
osd_max_markdown_count = 1000000
osd_pool_default_size = 2
osd_pool_default_pg_autoscale_mode = off
"""


class HostedCluster(Cluster):
    """The other daemons and the clients run in the script's own network."""

    def __init__(self, directory: Path, programs: Path, monitor: Sequence[str]) -> None:
        super().__init__(directory, THIS_MACHINE, str(programs / "monctl"))
        self._store_tool = programs / "monstore-tool"
        self._monitor = monitor
        self._switch = Switch()
        self._switch.create("10.9.0.100")
        self.addresses: dict[str, str] = {}
        self.hosts: dict[str, Host] = {}

    def create(self, monitors: int, options: str) -> None:
        for rank in range(monitors):
            name = f"mon.{'abcde'[rank]}"
            self.addresses[name] = f"10.9.0.{rank + 1}"
            self.hosts[name] = self._switch.add_host(f"port{rank}", self.addresses[name])
        # On RocksDB, swift-ceph-mon would create the newest release.
        release = [] if self._monitor == ["ceph-mon"] else ["--release", "pacific"]
        self.create_monitors([*self._monitor, *release], OPTIONS + options, list(self.addresses.values()))
        self.launch(*self.hosts)
        self.wait_for_quorum(*self.hosts)

    def add_osds(self, locations: Sequence[str]) -> None:
        for number, location in enumerate(locations):
            self.add_osd(number, f"root=default {location}")
        self.wait_until("osd stat", f"{len(locations)} up")

    def launch(self, *names: str) -> None:
        for name in names:
            self.start_daemons(name, program=self.hosts[name].command(*self._monitor) if name in self.hosts else ())

    def freeze(self, name: str) -> None:
        self.processes[name].send_signal(signal.SIGSTOP)

    def thaw(self, name: str) -> None:
        self.processes[name].send_signal(signal.SIGCONT)

    def start_client(self, event: str) -> None:
        (self.directory / event).write_bytes(b"")
        # Only Debian's Python has librados.
        self.start(event, "/usr/bin/python3", Path(__file__).with_name("client.py"), event, self.directory / event)

    def events(self, event: str) -> int:
        """The number of events that a client has completed."""
        require(self.is_running(event), f"the client of {event} has failed:\n{self.last_output(event)}")
        return (self.directory / event).stat().st_size

    def live_bytes(self, monitor: str) -> int:
        """The size of a store's keys and values. Its files also depend on the time since the last compaction."""
        return int(json.loads(run(self._store_tool, self.directory / monitor, "summary", "-f", "json"))["bytes"])

    def wait_for_quorum(self, *names: str) -> None:
        ranks = [rank for rank, name in enumerate(self.hosts) if name in names]
        wait_for(f"a quorum of {names}", lambda: all(self.ask_json(name, "mon_status")["quorum"] == ranks for name in names), 90, 0.3)

    def close(self) -> None:
        super().close()
        self._switch.close()
