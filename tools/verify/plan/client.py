"""Reads and writes through RADOS, RBD and CephFS with restricted keys, once for each line on stdin.

Each round uses both the connections of the first round and new ones. Any failure ends the program.
"""

import os
import sys
from typing import Any

import cephfs  # type: ignore[import-not-found]
import rados  # type: ignore[import-not-found]
import rbd  # type: ignore[import-not-found]


def connect(name: str) -> Any:
    cluster = rados.Rados(rados_id=name, conffile=os.environ["CEPH_CONF"])
    cluster.connect()
    return cluster


class Clients:
    def __init__(self, name: str) -> None:
        self.name = name
        self.connections = [connect(key) for key in ("rados", "rbd", "cephfs")]
        self.pools = [self.connections[0].open_ioctx(pool) for pool in sys.argv[1:]]
        self.images = self.connections[1].open_ioctx("rbd")
        if name not in rbd.RBD().list(self.images):
            rbd.RBD().create(self.images, name, 1 << 20, order=16, features=rbd.RBD_FEATURE_LAYERING)
        self.image = rbd.Image(self.images, name)
        self.files = cephfs.LibCephFS(rados_inst=self.connections[2])
        self.files.mount()

    def write(self, data: bytes) -> None:
        for index in range(16):
            for pool in self.pools:
                pool.write_full(f"{self.name}{index}", data)
            self.image.write(data, index << 16)
        self.image.flush()
        for directory in ("", "/extra"):
            descriptor = self.files.open(f"{directory}/{self.name}{data.hex()}", "w", 0o644)
            self.files.write(descriptor, data, 1 << 17)
            self.files.fsync(descriptor, 0)
            self.files.close(descriptor)

    def verify(self, data: bytes) -> None:
        found = [pool.read(f"{self.name}{index}") for index in range(16) for pool in self.pools]
        found += [self.image.read(index << 16, len(data)) for index in range(16)]
        for directory in ("", "/extra"):
            descriptor = self.files.open(f"{directory}/{self.name}{data.hex()}", "r", 0)
            found.append(self.files.read(descriptor, 1 << 17, len(data)))
            self.files.close(descriptor)
        if set(found) != {data}:
            sys.exit("a read returned other data than was written")

    def close(self) -> None:
        self.files.shutdown()
        for handle in [self.image, self.images, *self.pools]:
            handle.close()
        for connection in self.connections:
            connection.shutdown()


def create_directory() -> None:
    """Creates a directory whose layout names the second data pool."""
    files = cephfs.LibCephFS(rados_inst=connect("admin"))
    files.mount()
    files.mkdir("/extra", 0o777)
    files.setxattr("/extra", "ceph.dir.layout.pool", b"extra", 0)
    files.sync_fs()
    files.shutdown()


def main() -> None:
    lasting, previous = Clients("lasting"), b""
    for _ in sys.stdin:
        fresh, data = Clients("fresh"), os.urandom(8)
        for clients in (lasting, fresh):
            if previous:
                clients.verify(previous)
            clients.write(data)
        fresh.close()
        previous = data
        print("ok", flush=True)


if sys.argv[1:] == ["--prepare"]:
    create_directory()
else:
    main()
