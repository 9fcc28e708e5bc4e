"""Frozen and slow disks. `Switch` partitions the network, and `Processes` kills daemons."""

import contextlib
import subprocess
from collections.abc import Iterator
from pathlib import Path

from .commands import require, run


@contextlib.contextmanager
def own_disk(mount_point: Path, image: Path, file_system: str = "ext4") -> Iterator[None]:
    """Mounts a new file system of 1 GB, which can be frozen without affecting others."""
    options = ["-E", "lazy_itable_init=0,lazy_journal_init=0"] if file_system == "ext4" else []
    run("truncate", "--size=1G", image)
    run(f"mkfs.{file_system}", "-q", *options, image)
    run("mount", "-o", "loop", image, mount_point)
    try:
        yield
    finally:
        run("umount", mount_point)


@contextlib.contextmanager
def frozen_disk(mount_point: Path) -> Iterator[None]:
    run("fsfreeze", "--freeze", mount_point)
    try:
        yield
    finally:
        run("fsfreeze", "--unfreeze", mount_point)


@contextlib.contextmanager
def slow_disk(pid: int) -> Iterator[None]:
    """Delays each sync of a process by 0.5 s."""
    delay = ["-e", "trace=fsync,fdatasync", "-e", "inject=fsync,fdatasync:delay_enter=500000"]
    with subprocess.Popen(["strace", "-f", "-qq", "-o", "/dev/null", *delay, "-p", str(pid)]) as strace:
        try:
            yield
            require(strace.poll() is None, f"strace cannot attach to process {pid}")
        finally:
            strace.terminate()
