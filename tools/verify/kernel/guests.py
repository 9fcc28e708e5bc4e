"""Linux kernels that run as processes (User-Mode Linux), each with a tap device on the cluster's bridge."""

import contextlib
import json
import shutil
import signal
import socket
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import agent
from lab.commands import Failure, wait_for
from lab.hosts import Switch
from lab.processes import Processes
from lab.roots import Root, mount_new

# The limit for one system call, in seconds. The slowest call waits for a failover, which takes about 15 s.
TIMEOUT = 100


class Refused(Failure):
    """A system call in a guest has returned an error."""


class Guest(Processes):
    """The kernel and its modules come from `root`, which is also the guest's read-only root file system."""

    def __init__(self, directory: Path, root: Root, switch: Switch, address: str) -> None:
        super().__init__(directory)
        self.name = directory.name
        self._address = address
        switch.add_tap(self.name)
        # The guest's memory is a file in TMPDIR.
        mount_new(directory / "memory")
        self.environment |= {"HOME": str(directory / "memory"), "TMPDIR": str(directory / "memory")}
        # Without gro, the guest drops the large TCP segments that the host sends.
        devices = [f"vec0:transport=tap,ifname={self.name},gro=1", "con=null", "con0=null,fd:1"]
        files = ["rootfstype=hostfs", "rootflags=/", "ro"]
        init = ["init=/usr/bin/python3", "--", "-IS", shutil.copy(agent.__file__, directory), address]
        # The kernel signals its whole process group when it exits.
        self.start("console", "setsid", *root.command("linux.uml", "mem=256M", *devices, *files, *init))

    def wait_for_boot(self) -> str:
        """Returns the kernel's version."""
        wait_for(f"the boot of {self.name}", lambda: self._has_crashed() or self.call("release"), 180, 0.3)
        self.require_no_crash()
        return str(self.call("release"))

    def call(self, operation: str, *arguments: object) -> Any:
        """Runs one of the agent's operations."""
        try:
            with socket.create_connection((self._address, agent.PORT), TIMEOUT) as link, link.makefile("rb") as replies:
                link.sendall(json.dumps([operation, *arguments]).encode() + b"\n")
                reply = json.loads(replies.readline())
        except TimeoutError as error:
            raise Failure(f"{operation} still hangs after {TIMEOUT} s") from error
        except (OSError, ValueError) as error:
            raise Failure(f"{operation}: no reply from {self.name}: {error}") from error
        if "error" in reply:
            raise Refused(f"{operation}: {reply['error']}")
        return reply["result"]

    @contextlib.contextmanager
    def frozen(self) -> Iterator[None]:
        self.processes["console"].send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self.processes["console"].send_signal(signal.SIGCONT)

    def _console(self) -> str:
        return (self.directory / "console.out").read_text(errors="replace")

    def last_messages(self) -> str:
        """Leaves out the lines that each osdmap and each new ticket cause."""
        lines = [line for line in self._console().splitlines() if not line.endswith((" up", " down", "session established"))]
        return "\n".join(lines[-15:])

    def require_no_crash(self) -> None:
        if self._has_crashed():
            raise Failure(f"the kernel of {self.name} has crashed:\n{self.last_output('console')}")

    def _has_crashed(self) -> bool:
        """After a panic, the kernel's process may keep running."""
        return not self.is_running("console") or "Kernel panic" in self._console()
