"""Monitors of both programs, each on its own host, that play a history."""

import json
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from history import NAMES, History, Step
from lab.cluster import Cluster
from lab.commands import require, run, wait_for
from lab.hosts import Host, Switch
from lab.roots import Root

# After a partition, TCP may take half a minute to retransmit, and ceph-mon then needs several of its timeouts.
SECONDS_FOR_A_QUORUM = 90
# Each election takes two epochs. Monitors that outbid each other make hundreds in a second.
EPOCHS_PER_STEP = 200
OPTIONS = """
mon_keyvaluedb = rocksdb
# RocksDB's statistics thread can crash ceph-mon 16.2 when --mkfs exits.
mon_rocksdb_options = compression=kNoCompression,stats_dump_period_sec=0
mon_data_avail_warn = 1
mon_data_avail_crit = 1
mon_cluster_log_to_file = false
[global]
log_to_stderr = false
public_network = 10.9.0.0/24
[client]
admin_socket =
log_file =
"""


def address(name: str) -> str:
    return f"10.9.0.{NAMES.index(name) + 1}"


def final_reports(dump: str) -> list[str]:
    """The reports of monitors that have missed the last election. No newer version will replace them."""
    reports = []

    # Ceph 16.2 repeats a name in an object, where later releases have a list.
    def collect(pairs: list[tuple[str, Any]]) -> Any:
        fields = dict(pairs)
        if "peer_scores" in fields:
            reports.append(fields)
        return [peer for _, peer in pairs] if set(fields) == {"peer"} else fields

    epoch = json.loads(dump, object_pairs_hook=collect, parse_float=lambda text: round(float(text), 9))["epoch"]
    return [
        f"e{report['epoch']} v{report['version']} "
        + " ".join(f"{peer['peer_rank']}={float(peer['peer_score']) * peer['peer_alive']}" for peer in report["peer_scores"])
        for report in reports
        if 0 < report["epoch"] < epoch - 1
    ]


class Monitors(Cluster):
    def __init__(self, directory: Path, root: Root, programs: Path, history: History, only_ceph: bool) -> None:
        super().__init__(directory, root, str(programs / "monctl"))
        self._own = [str(programs / "swift-ceph-mon"), "--release", history.release]
        self._history = history
        self._only_ceph = only_ceph
        self._switch = Switch()
        self._hosts: dict[str, Host] = {}
        self._is_ceph: dict[str, bool] = {}
        self._cuts: list[tuple[str, str]] = []
        self._majority: Sequence[str] = history.first
        self._epoch = 0

    def create(self) -> None:
        history = self._history
        self._switch.create("10.9.0.100")
        # In a store of ceph-mon, swift-ceph-mon would stay at the release of this machine's Ceph.
        creator = self.root.command("ceph-mon") if self._only_ceph else self._own
        self.create_monitors(creator, OPTIONS, [address(name) for name in history.first])
        for name in history.first:
            self._start(name, history.is_ceph[name])
        self._gather(history.first)
        if history.strategy != "classic":
            self._command(f"mon set election_strategy {history.strategy.replace('stretch', 'connectivity')}")
        if history.strategy == "disallow":
            self._command(f"mon add disallowed_leader {history.follower}")
        if history.strategy == "stretch":
            self._stretch()
        self._gather(history.first)

    def _stretch(self) -> None:
        for site in range(2):
            self._command("osd create")
            self._command(f"osd crush add {site} 1 root=default datacenter=dc{site} host=h{site}")
        for name in self._history.first:
            self._command(f"mon set_location {name} datacenter={History.site(name)}")
        self._command("osd crush rule create-replicated hosts default host")
        self._command("mon enable_stretch_mode e hosts datacenter", done="already")

    def play(self, step: Step) -> None:
        daemons = [f"mon.{name}" for name in step.names]
        if step.action in ("stop", "swap"):
            self.stop(*daemons)
        if step.action in ("start", "swap"):
            self._start(step.names[0], step.is_ceph)
        elif step.action == "kill":
            self.kill(*daemons)
        elif step.action == "add":
            self._add(step.names[0], step.is_ceph)
        elif step.action == "remove":
            self._command(f"mon rm {step.names[0]}", through=step.majority)
            self.kill(*daemons)
        elif step.action == "isolate":
            self._isolate(step.names)
        elif step.action == "heal":
            self._heal()
        elif step.action == "gather":
            self._gather(step.majority)
        if step.majority:
            self._majority = step.majority
            self._command(f"config-key set step {time.monotonic()}")
            if self._history.strategy in ("connectivity", "stretch"):
                self._compare_scores()
        time.sleep(step.pause)

    def _program(self, name: str, is_ceph: bool) -> list[str]:
        if name not in self._hosts:
            self._hosts[name] = self._switch.add_host(f"port{name}", address(name))
        self._is_ceph[name] = is_ceph or self._only_ceph
        return self._hosts[name].command(*(self.root.command("ceph-mon") if self._is_ceph[name] else self._own))

    def _start(self, name: str, is_ceph: bool, *options: str) -> None:
        self.start_daemons(f"mon.{name}", program=[*self._program(name, is_ceph), *options])
        wait_for(f"the admin socket of mon.{name}", lambda: self._status(name), SECONDS_FOR_A_QUORUM, 0.2)

    def _add(self, name: str, is_ceph: bool) -> None:
        """The new monitor asks the leader to add it."""
        monmap = self.directory / "monmap"
        self._command(f"mon getmap -o {monmap}")
        options = ["--public-addr", address(name)]
        files = ["--monmap", monmap, "--keyring", self.directory / "keyring"]
        run(*self._program(name, is_ceph), "-i", name, "--mkfs", *files, *options, env=self.environment)
        if self._history.strategy == "stretch":
            options += ["--set-crush-location", f"datacenter={History.site(name)}"]
        self._start(name, is_ceph, *options)
        wait_for(f"mon.{name} in a quorum", lambda: self._status(name)["state"] in ("leader", "peon"), SECONDS_FOR_A_QUORUM, 0.5)

    def _isolate(self, names: Sequence[str]) -> None:
        """Packets between the two sides go to a hardware address that no host has."""
        self._cuts = [(one, other) for one in self._hosts for other in self._hosts if (one in names) != (other in names)]
        for one, other in self._cuts:
            run(*self._hosts[one].command("ip", "neighbour", "replace", address(other), "dev", "eth0", "lladdr", "02:00:00:00:00:01"))

    def _heal(self) -> None:
        for one, other in self._cuts:
            run(*self._hosts[one].command("ip", "neighbour", "delete", address(other), "dev", "eth0"))
        self._cuts = []

    def _ask(self, name: str, prefix: str) -> str:
        text = self.ask_daemon(f"mon.{name}", prefix, seconds=30)
        require(text.startswith("{"), f"mon.{name} does not answer '{prefix}': {text!r}")
        return text

    def _status(self, name: str) -> Any:
        return json.loads(self._ask(name, "mon_status"))

    def _compare_scores(self) -> None:
        """Each swift-ceph-mon must agree with a ceph-mon. Those may differ among themselves after a removal."""

        def agree() -> bool:
            members = [name for name in self._majority if self._status(name)["state"] in ("leader", "peon")]
            reports = {name: final_reports(self._ask(name, "connection scores dump")) for name in members}
            references = [reports[name] for name in members if self._is_ceph[name]]
            for name in members:
                require(not references or reports[name] in references, f"mon.{name} has {reports[name]}, but ceph-mon has {references}")
            return True

        wait_for("equal scores", agree, 20, 1)

    def _gather(self, names: Sequence[str]) -> None:
        def are_all_in() -> bool:
            return all(len(self._status(name)["quorum"]) == len(names) for name in names)

        wait_for("a quorum of all monitors", are_all_in, SECONDS_FOR_A_QUORUM, 0.5)

    def _command(self, line: str, through: Sequence[str] = (), done: str = "") -> None:
        """Repeats a command until it succeeds, or its error contains `done`. Fails as soon as there are too many elections."""
        names = through or self._majority
        deadline = time.monotonic() + SECONDS_FOR_A_QUORUM
        while True:
            statuses = [self._status(name) for name in names]
            epoch = max(status["election_epoch"] for status in statuses)
            require(epoch - self._epoch <= EPOCHS_PER_STEP, f"the election epoch went from {self._epoch} to {epoch}")
            states = {status["name"]: status["state"] for status in statuses}
            members = [self._own_address(status) for status in statuses if status["state"] in ("leader", "peon")]
            error = f"the states are {states}"
            if members:
                result = self.attempt(f"-m {','.join(members)} {line}", seconds=10)
                if result.returncode == 0 or (done and done in result.stderr):
                    self._epoch = epoch
                    return
                error += f": {result.stderr}"
            require(time.monotonic() < deadline, f"'{line}' has not succeeded after {SECONDS_FOR_A_QUORUM} s; {error}")
            time.sleep(0.5)

    @staticmethod
    def _own_address(status: Any) -> str:
        entry = next(one for one in status["monmap"]["mons"] if one["name"] == status["name"])
        first = entry["public_addrs"]["addrvec"][0]
        return f"{first['type']}:{first['addr']}"

    def close(self) -> None:
        super().close()
        self._switch.close()
