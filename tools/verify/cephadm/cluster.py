"""Commands and queries for a cephadm cluster on the hosts that the script `hosts` runs."""

import contextlib
import json
import shutil
import signal
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from lab.commands import Failure, attempt, progress, require, wait_for

HERE = Path(__file__).resolve().parent
HOSTS = ["h1", "h2", "h3"]
# Runs the client, so it is never rebooted. It is part of the cluster only in the stage `add-and-drain`.
SPARE_HOST = "h4"


class Cluster:
    def __init__(self, directory: Path) -> None:
        self._directory = directory

    def hosts(self, command: str, *arguments: str, stdin: bytes = b"", seconds: int = 900) -> str:
        """Runs a command of the script `hosts`, and appends its output to commands.log."""
        description = " ".join([command, *arguments])
        result = attempt(HERE / "hosts", command, self._directory, *arguments, stdin=stdin, seconds=seconds)
        output, errors = result.stdout, result.stderr
        with (self._directory / "commands.log").open("a") as log:
            log.write(f"{time.strftime('%T')} {description}: {result.returncode}\n{output[:20000]}{errors}\n")
        require(result.returncode == 0, f"`{description}` failed with status {result.returncode}: {(errors or output)[-2000:]}")
        return output

    def shell(self, host: str, script: str, stdin: bytes = b"", seconds: int = 900) -> str:
        return self.hosts("run", host, "bash", "-ec", script, stdin=stdin, seconds=seconds)

    def put(self, host: str, path: str, contents: bytes, mode: str = "600") -> None:
        self.shell(host, f"install -D -m {mode} /dev/stdin {path}", stdin=contents)

    def ceph(self, command: str, stdin: str = "") -> str:
        return self.shell(HOSTS[0], f"timeout 120 ceph {command}", stdin=stdin.encode())

    def query(self, command: str) -> Any:
        output = self.ceph(f"{command} --format json")
        try:
            return json.loads(output)
        except json.JSONDecodeError:
            raise Failure(f"`ceph {command}` printed no JSON: {output[:200]}") from None

    def fsid(self) -> str:
        return self.shell(HOSTS[0], "ceph-conf --lookup fsid").strip()

    def monitor_pid(self, host: str) -> int:
        return int(self.shell(host, "pgrep --exact --oldest ceph-mon"))

    def runs_swift_monitor(self, host: str) -> bool:
        program = f"/proc/{self.monitor_pid(host)}/exe"
        sums = self.shell(host, f"sha256sum {program} /usr/local/bin/swift-ceph-mon").splitlines()
        return sums[0].split()[0] == sums[1].split()[0]

    def wait_for_quorum(self, hosts: list[str]) -> None:
        def is_complete() -> bool:
            status = self.query("quorum_status")
            return sorted(status["quorum_names"]) == sorted(mon["name"] for mon in status["monmap"]["mons"]) == hosts

        wait_for(f"a quorum of {', '.join(hosts)}", is_complete)

    def wait_until_healthy(self, hosts: list[str] = HOSTS) -> None:
        """Waits for a monitor and an OSD on each host, a standby manager, clean PGs and HEALTH_OK."""

        def is_healthy() -> bool:
            status = self.query("status")
            checks = status["health"]["checks"]
            require(not checks, "; ".join(f"{name}: {check['summary']['message']}" for name, check in checks.items()))
            states = [entry["state_name"] for entry in status["pgmap"].get("pgs_by_state", [])]
            require(states == ["active+clean"], f"PGs are {states}")
            require(status["mgrmap"]["available"] and status["mgrmap"]["num_standbys"], "a manager is missing")
            return bool(status["osdmap"]["num_up_osds"] == status["osdmap"]["num_osds"] == len(hosts))

        self.wait_for_quorum(hosts)
        wait_for("HEALTH_OK", is_healthy)

    def require_no_monitor_crash(self) -> None:
        """systemd restarts a monitor that has crashed, so the crash would otherwise go unnoticed."""
        for host in HOSTS:
            exits = self.shell(host, "journalctl --output cat --unit 'ceph-*@mon.*' | grep 'Main process exited' || true")
            require(not exits, f"mon.{host} has crashed: {exits}")


@contextlib.contextmanager
def cluster_in(directory: Path, keeps_hosts: bool) -> Iterator[Cluster]:
    """Reports the result of a test, and destroys its hosts afterwards. Their files stay after a failure."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    cluster = Cluster(directory)
    try:
        yield cluster
    except Failure as failure:
        sys.exit(f"FAILED: {failure}\ncommands.log and the hosts' files are in {directory}")
    finally:
        if keeps_hosts:
            progress(f"the hosts still run; stop them with: {HERE / 'hosts'} destroy {directory}")
        else:
            cluster.hosts("destroy")
    if not keeps_hosts:
        shutil.rmtree(directory)
    progress("passed")
