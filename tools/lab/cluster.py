"""Monitors of either kind, and Ceph's other daemons."""

import json
import re
import shlex
import socket
import string
import uuid
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from .commands import REPOSITORY, Failure, Result, attempt, output_of, run, wait_for
from .processes import Processes
from .roots import Root


def _free_ports() -> Iterator[int]:
    """Yields unused ports below the ephemeral range, so that no outgoing connection takes one before its server starts."""
    for port in range(21000, 32000):
        with socket.socket() as probe:
            if probe.connect_ex(("127.0.0.1", port)) == 0:
                continue
        yield port


PORTS = _free_ports()


class Cluster(Processes):
    """A cluster in one directory. Ceph's programs come from `root`. Commands go through `monctl` if given, or else `ceph`.

    A monitor program is a command: `root.command("ceph-mon")`, or a list with the path of swift-ceph-mon.
    """

    def __init__(self, directory: Path, root: Root, monctl: str | None = None) -> None:
        super().__init__(directory)
        self.root = root
        self.conf = directory / "ceph.conf"
        self.environment["CEPH_CONF"] = str(self.conf)
        self._monctl = monctl

    def attempt(self, line: str, seconds: int = 30, stdin: str = "") -> Result:
        """Sends a command that may fail."""
        client = [self._monctl] if self._monctl else self.root.command("ceph")
        return attempt(*client, *shlex.split(line), stdin=stdin, seconds=seconds, env=self.environment)

    def must(self, *lines: str) -> None:
        for line in lines:
            output_of(self.attempt(line, 120))

    def query(self, line: str) -> Any:
        return json.loads(output_of(self.attempt(f"{line} -f json", 120)))

    def shows(self, line: str, text: str) -> bool:
        return text in self.attempt(line).stdout

    def wait_until(self, line: str, text: str, seconds: int = 90) -> None:
        wait_for(f"'{text}' in the output of '{line}'", lambda: self.shows(line, text), seconds, 0.3)

    def ask_daemon(self, daemon: str, prefix: str, seconds: int = 60, **arguments: object) -> str:
        """Runs a command on the admin socket of a daemon such as mon.a."""
        try:
            with socket.socket(socket.AF_UNIX) as admin, admin.makefile("rb") as reply:
                admin.settimeout(seconds)
                admin.connect(str(self.directory / f"{daemon}.asok"))
                admin.sendall(json.dumps({"prefix": prefix, **arguments}).encode() + b"\0")
                return reply.read(int.from_bytes(reply.read(4))).decode()
        except OSError as error:
            raise Failure(f"{daemon} does not answer '{prefix}': {error}\n{self.last_output(daemon)}") from error

    def ask_json(self, daemon: str, prefix: str, seconds: int = 60) -> Any:
        reply = self.ask_daemon(daemon, prefix, seconds, format="json")
        try:
            return json.loads(reply)
        except ValueError as error:
            # A Ceph daemon opens its admin socket before it registers its commands.
            raise Failure(f"{daemon} does not answer '{prefix}': {reply!r}") from error

    def run(self, *command: object, stdin: str = "", seconds: int = 180) -> str:
        """Runs a program of the root."""
        return run(*self.root.command(*command), stdin=stdin, seconds=seconds, env=self.environment)

    def create_monitors(
        self, program: Sequence[str], settings: str, addresses: Sequence[str] = ("127.0.0.1",) * 3, ports: Iterator[int] = PORTS
    ) -> None:
        """Writes ceph.conf and the keyring, and creates the stores of mon.a, mon.b and so on. The settings continue [mon]."""
        options = [word for address in addresses for word in ("--host", address, "--monitor", f"{next(ports)},{next(ports)}")]
        self.conf.write_text(run(REPOSITORY / "tools/lib/ceph-conf", "--directory", self.directory, *options, settings))
        self.create_stores(program)

    def create_stores(self, program: Sequence[str]) -> None:
        """Writes the files `keyring` and `monmap`, and creates a store for each address vector in the mon_host of ceph.conf."""
        keyring = self.directory / "keyring"
        monmap = self.directory / "monmap"
        self.run("ceph-authtool", "--create-keyring", keyring, "--gen-key", "-n", "mon.", "--cap", "mon", "allow *")
        capabilities = [word for service in ("mon", "osd", "mds", "mgr") for word in ("--cap", service, "allow *")]
        self.run("ceph-authtool", keyring, "--gen-key", "-n", "client.admin", *capabilities)
        vectors = dict(zip(string.ascii_lowercase, re.findall(r"\[.*?]", self._setting("mon_host"))))
        members = [word for name, vector in vectors.items() for word in ("--addv", name, vector)]
        self.run("monmaptool", "--create", "--fsid", self._setting("fsid"), *members, monmap)
        for name in vectors:
            run(*program, "-c", self.conf, "-i", name, "--mkfs", "--monmap", monmap, "--keyring", keyring, env=self.environment)

    def _setting(self, name: str) -> str:
        return str(re.findall(rf"^{name} = (.*)", self.conf.read_text(), re.MULTILINE)[0])

    def create_key(self, name: str, capabilities: str = "") -> None:
        """Writes a new key to the daemon's data directory, and adds it to the cluster's keyring."""
        own = self.directory / name / "keyring"
        own.parent.mkdir(exist_ok=True)
        capabilities = capabilities or f"mon 'profile {name[:3]}' mgr 'allow *' osd 'allow *' mds 'allow *'"
        self.must(f"auth add {name} {capabilities}", f"auth get {name} -o {own}")
        self.add_to_keyring(own.read_text())

    def add_to_keyring(self, entry: str) -> None:
        with open(self.directory / "keyring", "a") as keyring:
            keyring.write(entry.rstrip("\n") + "\n")

    def create_osd(self, number: int, location: str = "") -> None:
        """Creates the next OSD. ceph.conf must set osd_data to the directory osd.NUMBER."""
        identity = uuid.uuid4()
        (self.directory / f"osd.{number}").mkdir(exist_ok=True)
        self.must(f"osd new {identity}")
        if location:
            self.must(f"osd crush add {number} 1 {location}")
        self.run("ceph-osd", "-i", number, "--mkfs", "--osd-uuid", identity)

    def add_osd(self, number: int, location: str = "") -> None:
        """Creates the next OSD with a key, and starts it."""
        self.create_key(f"osd.{number}")
        self.create_osd(number, location)
        self.start_daemons(f"osd.{number}")

    def add_daemon(self, name: str) -> None:
        """Creates the key of a manager or an MDS, and starts the daemon."""
        self.create_key(name)
        self.start_daemons(name)

    def start_daemons(self, *names: str, program: Sequence[str] = ()) -> None:
        """Starts daemons such as mon.a and osd.0, by default with Ceph's program for their type."""
        for name in names:
            kind, _, identity = name.partition(".")
            self.start(name, *(program or self.root.command(f"ceph-{kind}")), "-f", "-i", identity)
