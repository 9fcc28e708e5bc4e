"""Starts the monitors of a store, and reports what an administrator then has."""

import json
import shutil
import socket
import zlib
from pathlib import Path
from typing import Any

from lab.commands import wait
from lab.processes import Processes
from programs import Programs
from stores import FIRST_MONMAP, monmap_fields

# Only monitors that hang use up this time, so it can allow for debug builds on a busy host.
START_SECONDS = 60
OPTIONS = ["--paxos-propose-interval=0.05", "--paxos-min-wait=0.01", "--mon-probe-timeout=0.5", "--mon-election-timeout=2",
           "--ms-bind-retry-count=1", "--mon-data-avail-crit=0", "--log-to-file=false", "--mon-cluster-log-to-file=false"]
# Has `starts`, `release`, `fsid`, the cipher settings, and `crush`: a checksum of the administrator's view, or `denied`.
Outcome = dict[str, str]
NO_START = {"starts": "no"}


def has_started_before(programs: Programs, store: Path) -> bool:
    return programs.attempt("monstore-tool", store, "exists", "monmap").returncode == 0


def member_names(programs: Programs, store: Path) -> list[str]:
    has_first_monmap = programs.attempt("monstore-tool", store, "exists", *FIRST_MONMAP.split("/")).returncode == 0
    if has_first_monmap and not has_started_before(programs, store):
        fields = monmap_fields(programs, store, FIRST_MONMAP)
        return [value.partition(" mon.")[2].split(";")[0] for name, value in fields.items() if name.isdigit()]
    monmap = programs.attempt("monstore-tool", store, "get", "monmap", "-f", "json")
    return [member["name"] for member in json.loads(monmap.stdout)["mons"]] if monmap.returncode == 0 else ["a"]


class Monitors:
    """All members of a monmap, each on its own copy of one store, as Ceph's manual has it after a rebuild."""

    def __init__(self, programs: Programs, directory: Path, keyring: Path) -> None:
        """`keyring` has the administrator's key."""
        self.programs = programs
        self.directory = directory
        self.keyring = keyring
        self.processes = Processes(directory)
        self.processes.environment = programs.environment
        self.names: list[str] = []

    def start(self, program: str, store: Path, names: list[str], configuration: Path) -> bool:
        """Returns whether all monitors have formed a quorum."""
        self.names = names
        for name in names:
            shutil.copytree(store, self.directory / name)
            paths = [f"--mon-data={self.directory / name}", f"--admin-socket={self.directory / name}.asok",
                     f"--run-dir={self.directory}", f"--crash-dir={self.directory}"]
            self.processes.start(name, program, "-f", "-i", name, "-c", configuration, *paths, *OPTIONS)
        return wait(lambda: not self._are_running() or self._have_quorum(), START_SECONDS, pause=0.05) and self._are_running()

    def outcome(self) -> Outcome:
        tree = self.programs.attempt(*self.client(), "osd", "crush", "tree")
        monmap = self._status(self.names[0]).get("monmap")
        if not monmap or not self._are_running():
            return NO_START
        outcome = {"starts": "yes", "release": monmap["min_mon_release_name"], "fsid": monmap["fsid"]}
        outcome["crush"] = f"{zlib.crc32(tree.stdout.encode()):08x}" if tree.returncode == 0 else "denied"
        if "auth_allowed_ciphers" in monmap:
            outcome["allowed"] = ",".join(sorted(cipher["name"] for cipher in monmap["auth_allowed_ciphers"]))
            outcome["service"] = monmap["auth_service_cipher"]["name"]
            outcome["preferred"] = monmap["auth_preferred_cipher"]["name"]
        return outcome

    def address(self) -> str:
        addresses = self._status(self.names[0]).get("monmap", {}).get("mons", [{}])[0].get("public_addrs", {}).get("addrvec", [])
        return f"[{','.join(address['type'] + ':' + address['addr'] for address in addresses)}]"

    def client(self) -> list[str]:
        """The command line of the administrator's client."""
        return ["monctl", "-m", self.address(), "--keyring", str(self.keyring), "--timeout", str(START_SECONDS)]

    def close(self) -> None:
        self.processes.close()

    def _are_running(self) -> bool:
        return bool(self.names) and all(self.processes.is_running(name) for name in self.names)

    def _have_quorum(self) -> bool:
        statuses = (self._status(name) for name in self.names)
        return all(len(status.get("quorum", [])) == len(self.names) and status["monmap"]["epoch"] > 0 for status in statuses)

    def _status(self, name: str) -> dict[str, Any]:
        """Returns `mon_status`, or nothing if the monitor does not reply."""
        try:
            with socket.socket(socket.AF_UNIX) as connection, connection.makefile("rb") as reply:
                connection.settimeout(START_SECONDS)
                connection.connect(f"{self.directory / name}.asok")
                connection.sendall(b'{"prefix": "mon_status", "format": "json"}\0')
                status = json.loads(reply.read(int.from_bytes(reply.read(4), "big")))
        except (OSError, ValueError):
            return {}
        return status if isinstance(status, dict) else {}
