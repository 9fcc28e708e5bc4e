"""Mapped RBD images and CephFS mounts, and the data that the cluster has acknowledged to them."""

import itertools
import os
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from typing import TypeVar

from guests import TIMEOUT, Guest, Refused
from lab.commands import Failure, require
from servers import Servers

# The values of the option ms_mode: msgr v1, and the two modes of msgr v2.
MODES = ("legacy", "crc", "secure")
# Each block is a RADOS object of its own, so a few blocks reach several PGs and both OSDs.
BLOCK_BYTES = 16384
BLOCKS_PER_WRITE = 4
MOUNT_NUMBERS = itertools.count()


@dataclass
class Volume:
    """An RBD image, or a CephFS directory with one file per block."""

    name: str
    blocks: list[bytes] = field(default_factory=list)


@dataclass(frozen=True)
class Link:
    """How a guest connects to the cluster. Images with equal links share one instance of the kernel's client, and its osdmap."""

    servers: Servers
    guest: Guest
    mode: str
    # The kernel stays with the monitor of this rank until the session is lost.
    rank: int = 0
    # While an OSD ignores a request, the kernel asks a monitor for osdmaps at this interval. Its default is 5 s.
    keepalive_seconds: int = 1

    def address(self) -> str:
        return self.servers.addresses[self.rank]["v1" if self.mode == "legacy" else "v2"]

    def options(self, user: str, *more: str) -> str:
        # The kernel gives up before the test does, so that a failure has the kernel's error.
        timers = [f"mount_timeout={TIMEOUT - 10}", f"osdkeepalive={self.keepalive_seconds}"]
        return ",".join([f"name={user}", f"secret={self.servers.keys[user]}", f"ms_mode={self.mode}", *timers, *more])


class Client(ABC):
    def __init__(self, link: Link, volume: Volume) -> None:
        self.link = link
        self.volume = volume
        self._call = link.guest.call

    def __str__(self) -> str:
        return f"{type(self).__name__.lower()} of {self.volume.name} (ms_mode={self.link.mode})"

    @abstractmethod
    def attach(self) -> None: ...

    @abstractmethod
    def detach(self) -> None: ...

    @abstractmethod
    def global_id(self) -> int: ...

    @abstractmethod
    def _locate(self, block: int) -> tuple[str, int]:
        """Returns the path and the offset of a block."""

    def write(self) -> None:
        """Appends random blocks to the volume."""
        for _ in range(BLOCKS_PER_WRITE):
            data = os.urandom(BLOCK_BYTES)
            self._call("write", *self._locate(len(self.volume.blocks)), data.hex())
            self.volume.blocks.append(data)

    def verify(self, first: int = 0) -> None:
        """Reads back the blocks of the volume."""
        for block in range(first, len(self.volume.blocks)):
            found = self._call("read", *self._locate(block), BLOCK_BYTES)
            require(found == self.volume.blocks[block].hex(), f"block {block} differs from the acknowledged write")

    def write_and_verify(self) -> None:
        first = len(self.volume.blocks)
        self.write()
        self.verify(first)

    def require_fenced(self) -> None:
        """Tries to overwrite the newest block."""
        try:
            self._call("write", *self._locate(len(self.volume.blocks) - 1), bytes(BLOCK_BYTES).hex())
        except Refused:
            return
        raise Failure("the client can still write after it was blocklisted")


class Mapping(Client):
    """A read-only mapping has no watch on the image, and therefore sends nothing to the OSDs while it is idle."""

    def __init__(self, link: Link, volume: Volume, access: str = "rw") -> None:
        super().__init__(link, volume)
        self._access = access
        self._number = ""

    def attach(self) -> None:
        self._number = self._call("map", f"{self.link.address()} {self.link.options('rbd', self._access)} rbd {self.volume.name}")

    def detach(self) -> None:
        self._call("unmap", self._number)

    def global_id(self) -> int:
        return int(self._attribute("client_id").removeprefix("client"))

    def address(self) -> str:
        return self._attribute("client_addr")

    def _attribute(self, name: str) -> str:
        return str(self._call("cat", f"/sys/bus/rbd/devices/{self._number}/{name}"))

    def _locate(self, block: int) -> tuple[str, int]:
        return f"/dev/rbd{self._number}", block * BLOCK_BYTES


class Mount(Client):
    """Each mount is a client of its own."""

    def __init__(self, link: Link, volume: Volume) -> None:
        super().__init__(link, volume)
        self._path = f"/mnt/{next(MOUNT_NUMBERS)}"

    def attach(self) -> None:
        self._call("mount", f"{self.link.address()}:/", self._path, "ceph", self.link.options("cephfs", "noshare", "mds_namespace=cephfs"))
        self._call("mkdir", f"{self._path}/{self.volume.name}")

    def detach(self) -> None:
        self._call("unmount", self._path)

    def global_id(self) -> int:
        return int(self._call("getxattr", self._path, "ceph.client_id").removeprefix("client"))

    def capacity(self) -> int:
        """The size that df shows, in blocks. The kernel asks a monitor for it."""
        return int(self._call("capacity", self._path))

    def _locate(self, block: int) -> tuple[str, int]:
        return f"{self._path}/{self.volume.name}/{block}", 0


SomeClient = TypeVar("SomeClient", bound=Client)


def each(clients: Iterable[SomeClient], action: Callable[[SomeClient], object]) -> None:
    """Runs an action for all clients at once, so that their waits overlap. The failure names every client that has failed."""
    with ThreadPoolExecutor(16) as pool:
        futures = {client: pool.submit(action, client) for client in clients}
    failures = []
    for client, future in futures.items():
        try:
            future.result()
        except Failure as failure:
            failures.append(f"{client}: {failure}")
    require(not failures, "\n".join(failures))
