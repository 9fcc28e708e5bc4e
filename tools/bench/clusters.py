"""The clusters that tools/bench/monitors measures: monitors of either kind, and etcd."""

import contextlib
import http.client
import json
import re
import subprocess
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any, ClassVar

import lab.cluster
from lab import faults
from lab.cluster import PORTS
from lab.commands import Failure, require, run
from lab.hosts import Switch
from lab.roots import Root
from table import SWIFT_CEPH_MON

VALUE_SIZE = 128
# When each write of a client began and ended, in Unix time.
Trace = list[tuple[float, float]]


@dataclass
class Server:
    """A server program, the root in which it runs, and a monitor's engine."""

    name: str
    program: str
    root: Root
    engine: str = "rocksdb"


@dataclass
class Commits:
    """The result of one load run."""

    per_second: float
    median_ms: float
    p99_ms: float


class Cluster:
    """The processes of one cluster, which are killed when `stack` is closed."""

    def __init__(self, server: Server, size: int, scratch: Path, stack: contextlib.ExitStack, file_system: str | None) -> None:
        """With `file_system`, each member has its own on a loop device."""
        self.server = server
        self.ids = list("abcde"[:size])
        self.lab = lab.cluster.Cluster(Path(tempfile.mkdtemp(dir=scratch)), server.root)
        for member in self.ids:
            self._disk(member).mkdir()
            if file_system:
                image = self.lab.directory / f"{member}.image"
                stack.enter_context(faults.own_disk(server.root / self._disk(member), image, file_system))
        stack.callback(self.lab.close)

    def _disk(self, member: str) -> Path:
        return self.lab.directory / f"{member}.disk"

    def frozen_disk(self, member: str) -> contextlib.AbstractContextManager[None]:
        return faults.frozen_disk(self.server.root / self._disk(member))

    def slow_disk(self, member: str) -> contextlib.AbstractContextManager[None]:
        return faults.slow_disk(self.lab.processes[member].pid)

    def wait_for_leader(self) -> str:
        deadline = time.monotonic() + 120
        while (leader := self._leader()) is None:
            for member in self.ids:
                require(self.lab.is_running(member), f"{self.server.name} exited:\n{self.lab.last_output(member)}")
            require(time.monotonic() < deadline, f"{self.server.name} elected no leader within 120 s")
            time.sleep(0.5)
        return leader

    def _leader(self) -> str | None:
        raise NotImplementedError

    def commit(self, clients: int, seconds: int) -> Commits:
        """Writes values through the leader. Each client waits for its reply before it writes again."""
        raise NotImplementedError

    def trace(self, member: str, seconds: int) -> Trace:
        """Writes 50 times per second with one client, which stays with `member` for as long as it can."""
        raise NotImplementedError


class MonitorCluster(Cluster):
    """Monitors of swift-ceph-mon or ceph-mon, loaded by monbench."""

    def __init__(self, server: Server, size: int, scratch: Path, stack: contextlib.ExitStack, monbench: str,
                 file_system: str | None = None, settings: tuple[str, ...] = ()) -> None:
        super().__init__(server, size, scratch, stack, file_system)
        self._monbench = monbench
        self._conf = self.lab.conf
        program = server.root.command(server.program)
        lines = ["mon_cluster_log_file = $run_dir/cluster.$id.log", "mon_data = $run_dir/$id.disk/data",
                 f"mon_keyvaluedb = {server.engine}", *settings]
        self.lab.create_monitors(program, "\n".join(lines), [self._address(member) for member in self.ids])
        for member in self.ids:
            self.lab.start(member, *self._launcher(member), *program, "-i", member, "-f")
            (self.lab.directory / f"{member}.pid").write_text(str(self.lab.processes[member].pid))

    def _address(self, member: str) -> str:
        return "127.0.0.1"

    def _launcher(self, member: str) -> list[str]:
        """The words that precede a member's command."""
        return []

    def query_commands(self, tools: list[str]) -> dict[str, list[str]]:
        """Commands that print the fsid: those of this project with its monitor, and Ceph's with Ceph's."""
        if self.server.name != SWIFT_CEPH_MON:
            return {"monctl fsid, or ceph fsid": self.server.root.command("ceph", "-c", self._conf, "fsid")}
        monctl, monstore_tool = tools
        return {"monctl fsid, or ceph fsid": [monctl, "-c", str(self._conf), "fsid"],
                "monstore-tool ask fsid": [monstore_tool, str(self._disk(self.ids[0]) / "data"), "ask", "fsid"]}

    def _leader(self) -> str | None:
        status = self.lab.query("quorum_status")
        return str(status["quorum_leader_name"]) if len(status["quorum"]) == len(self.ids) else None

    def leader_pid_file(self) -> Path:
        return self.lab.directory / f"{self.wait_for_leader()}.pid"

    def monbench(self, command: str, *options: object) -> Any:
        return json.loads(run(self._monbench, command, self._conf, *options, "-f", "json"))

    def fleet(self, osds: int) -> list[dict[str, Any]]:
        """Returns the scenarios that have settled. If Ceph times out, the comparison continues without its other scenarios."""
        pid_files = [self.lab.directory / f"{member}.pid" for member in self.ids]
        command = [self._monbench, "fleet", self._conf, "--osds", osds, "--pid-file", *pid_files, "-f", "json"]
        result = subprocess.run([str(word) for word in command], stdout=subprocess.PIPE, text=True, check=False)
        scenarios = json.loads(result.stdout or "[]")
        settled = [scenario for scenario in scenarios if scenario["settled"]]
        if result.returncode != 0 and (settled == scenarios or self.server.name == SWIFT_CEPH_MON):
            raise Failure(f"monbench fleet failed with {self.server.name}")
        return settled

    def commit(self, clients: int, seconds: int) -> Commits:
        report = self.monbench("cluster", "--at-leader", "--clients", clients, "--seconds", seconds, "--value-size", VALUE_SIZE)
        result = report["runs"][0]
        return Commits(result["per_second"], result["p50_ms"], result["p99_ms"])

    def trace(self, member: str, seconds: int) -> Trace:
        lines = run(self._monbench, "trace", self._conf, "--monitor", member, "--seconds", seconds).splitlines()
        return [(float(began), float(ended)) for began, ended in map(str.split, lines)]

    def waits_during_scans(self, megabytes: int, rounds: int) -> list[float]:
        return [float(line) for line in run(self._monbench, "scan", self._conf, "--megabytes", megabytes, "--rounds", rounds).split()]

    def memory_megabytes(self, field: str) -> float:
        status = Path(f"/proc/{self.lab.processes[self.ids[0]].pid}/status").read_text()
        return find_number(rf"{field}:\s*(\d+)", status) / 1024


class StretchCluster(MonitorCluster):
    """Two monitors at each of two sites, and a tiebreaker. Each site is a host, and the tiebreaker is on their switch."""

    SITES: ClassVar = {"a": "west", "b": "west", "c": "east", "d": "east", "e": "third"}
    TIEBREAKER = "e"

    def __init__(self, server: Server, scratch: Path, stack: contextlib.ExitStack, monbench: str, number: int) -> None:
        self._subnet = f"192.168.{number}"
        self._switch = Switch(f"sites{number}")
        self._switch.create(self._address(self.TIEBREAKER))
        stack.callback(self._switch.close)
        self._hosts = {self.SITES[member]: self._switch.add_host(f"{self.SITES[member]}{number}", self._address(member)) for member in "ac"}
        super().__init__(server, 5, scratch, stack, monbench)

    def _address(self, member: str) -> str:
        return f"{self._subnet}.{1 + list(self.SITES.values()).index(self.SITES[member])}"

    def _launcher(self, member: str) -> list[str]:
        return [] if member == self.TIEBREAKER else self._hosts[self.SITES[member]].command()

    def enable_stretch_mode(self) -> None:
        self.wait_for_leader()
        self.lab.must(*(f"osd crush add-bucket {site} datacenter root=default" for site in self._hosts))
        self.lab.must("osd crush rule create-replicated both default datacenter", "mon set election_strategy connectivity")
        self.lab.must(*(f"mon set_location {member} datacenter={site}" for member, site in self.SITES.items()))
        self.lab.must(f"mon enable_stretch_mode {self.TIEBREAKER} both datacenter")
        self.wait_for_leader()

    def split(self) -> None:
        """Drops all packets between the sites. The tiebreaker and the client still reach both."""
        self._switch.separate_hosts()


class EtcdCluster(Cluster):
    """Members of etcd, loaded by etcd's own benchmark program."""

    def __init__(self, server: Server, size: int, scratch: Path, stack: contextlib.ExitStack, file_system: str | None = None) -> None:
        super().__init__(server, size, scratch, stack, file_system)
        self._ports = {member: next(PORTS) for member in self.ids}
        self._rates: dict[int, float] = {}
        peers = {member: f"http://127.0.0.1:{next(PORTS)}" for member in self.ids}
        for member, peer in peers.items():
            client = f"http://127.0.0.1:{self._ports[member]}"
            self.lab.start(member, *server.root.command(server.program), "--name", member, "--data-dir", self._disk(member) / "data",
                           "--initial-cluster", ",".join(f"{name}={url}" for name, url in peers.items()),
                           "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                           "--listen-client-urls", client, "--advertise-client-urls", client)

    def _leader(self) -> str | None:
        for member, port in self._ports.items():
            connection = http.client.HTTPConnection("127.0.0.1", port, timeout=5)
            with contextlib.suppress(OSError), contextlib.closing(connection):
                connection.request("GET", "/metrics")
                if b"\netcd_server_is_leader 1\n" in connection.getresponse().read():
                    return member
        return None

    def commit(self, clients: int, seconds: int) -> Commits:
        # etcd's benchmark takes a number of requests rather than a duration, so a short first run estimates the rate.
        if clients not in self._rates:
            self._rates[clients] = self._put(clients, 200 + 50 * clients).per_second
        # It omits the 99th percentile for runs of about 100 requests or fewer.
        return self._put(clients, max(200, round(self._rates[clients] * seconds)))

    def trace(self, member: str, seconds: int) -> Trace:
        trace, end = [], time.time() + seconds
        while (began := time.time()) < end:
            while not self._put_over_http(member):
                require(time.time() < end + 60, f"{self.server.name} accepts no writes")
                member = self.ids[(self.ids.index(member) + 1) % len(self.ids)]
            trace.append((began, time.time()))
            time.sleep(0.02)
        return trace

    def _put_over_http(self, member: str) -> bool:
        connection = http.client.HTTPConnection("127.0.0.1", self._ports[member], timeout=30)
        with contextlib.suppress(OSError), contextlib.closing(connection):
            connection.request("POST", "/v3/kv/put", '{"key": "a2V5", "value": "dmFsdWU="}')
            return connection.getresponse().status == 200
        return False

    def _put(self, clients: int, count: int) -> Commits:
        # Like monbench, use one connection and 100 keys per client.
        report = self.server.root.run(
            "etcd-benchmark", f"--endpoints=127.0.0.1:{self._ports[self.wait_for_leader()]}", f"--clients={clients}",
            f"--conns={clients}", "--precise", "put", f"--total={count}", "--key-size=16", f"--val-size={VALUE_SIZE}",
            f"--key-space-size={100 * clients}")
        require("Error distribution" not in report, f"some writes to etcd failed:\n{report[-2000:]}")
        median, p99 = (1000 * find_number(rf"\s{percent}% in (\S+) secs", report) for percent in (50, 99))
        return Commits(find_number(r"Requests/sec:\s*(\S+)", report), median, p99)


def find_number(pattern: str, text: str) -> float:
    if match := re.search(pattern, text):
        return float(match[1])
    raise Failure(f"cannot find {pattern} in:\n{text[-2000:]}")
