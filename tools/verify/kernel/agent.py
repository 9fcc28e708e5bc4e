"""The first process of a guest. It loads the Ceph modules, and then makes the system calls that the test requests over TCP.

A connection carries one request, the JSON list [OPERATION, ARGUMENT …], and one reply, {"result": …} or {"error": …}.
"""

import ctypes
import json
import mmap
import os
import socketserver
import subprocess
import sys
import threading
from collections.abc import Callable
from pathlib import Path

PORT = 7000
# The guest has no modprobe that would load the ciphers on demand. A kernel lists only those that are not built in.
MODULES = ("cbc", "ctr", "cts", "ecb", "hmac", "sha512", "ghash-generic", "gcm", "authenc", "krb5enc", "rbd", "ceph")
LIBC = ctypes.CDLL(None, use_errno=True)
RBD = Path("/sys/bus/rbd")
# The kernel does not return the number of a new device, so mappings must not overlap.
MAPPING = threading.Lock()


def check(status: int, subject: str) -> None:
    if status:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()), subject)


def load_modules() -> None:
    directory = Path("/usr/lib/uml/modules", os.uname().release)
    lines = [line.replace(":", "").split() for line in (directory / "modules.dep").read_text().splitlines()]
    files = {Path(line[0]).stem: reversed(line) for line in lines}
    for file in dict.fromkeys(file for name in MODULES for file in files.get(name, ())):
        image = (directory / file).read_bytes()
        check(LIBC.init_module(image, ctypes.c_ulong(len(image)), b""), file)


def mount(source: str, target: str, kind: str, options: str = "") -> None:
    os.makedirs(target, exist_ok=True)
    check(LIBC.mount(source.encode(), target.encode(), kind.encode(), ctypes.c_ulong(0), options.encode()), target)


def unmount(target: str) -> None:
    check(LIBC.umount(target.encode()), target)


def write_attribute(path: Path, text: str) -> None:
    """A buffered file would repeat a failed write when it is closed."""
    with open(path, "wb", buffering=0) as attribute:
        attribute.write(text.encode())


def map_image(specification: str) -> str:
    """Returns the number of the new device."""
    with MAPPING:
        before = set(os.listdir(RBD / "devices"))
        write_attribute(RBD / "add_single_major", specification)
        return (set(os.listdir(RBD / "devices")) - before).pop()


def unmap_image(number: str) -> None:
    with MAPPING:
        write_attribute(RBD / "remove_single_major", number)


def write(path: str, offset: int, digits: str) -> None:
    """Returns when the cluster has acknowledged the data."""
    data = bytes.fromhex(digits)
    with open(os.open(path, os.O_WRONLY | os.O_CREAT), "wb") as file:
        file.seek(offset)
        file.write(data)
        file.flush()
        # On CephFS, fsync alone can succeed although the OSD has refused the data.
        os.fdatasync(file)
        os.fsync(file)


def read(path: str, offset: int, length: int) -> str:
    """Bypasses the page cache, so that the data comes from an OSD. O_DIRECT needs an aligned buffer."""
    with open(os.open(path, os.O_RDONLY | os.O_DIRECT), "rb", buffering=0) as file, mmap.mmap(-1, length) as buffer:
        return buffer[: os.preadv(file.fileno(), [buffer], offset)].hex()


OPERATIONS: dict[str, Callable[..., object]] = {
    "release": lambda: os.uname().release,
    "mount": mount,
    "unmount": unmount,
    "map": map_image,
    "unmap": unmap_image,
    "write": write,
    "read": read,
    "mkdir": lambda path: os.makedirs(path, exist_ok=True),
    "capacity": lambda path: os.statvfs(path).f_blocks,
    "cat": lambda path: Path(path).read_text().strip(),
    "getxattr": lambda path, name: os.getxattr(path, name).decode(),
}


class Handler(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        operation, *arguments = json.loads(self.rfile.readline())
        try:
            reply = {"result": OPERATIONS[operation](*arguments)}
        except OSError as error:
            reply = {"error": str(error)}
        self.wfile.write(json.dumps(reply).encode() + b"\n")


class Server(socketserver.ThreadingTCPServer):
    request_queue_size = 64


def main() -> None:
    mount("sysfs", "/sys", "sysfs")
    mount("tmpfs", "/mnt", "tmpfs")
    load_modules()
    commands = f"address add {sys.argv[1]}/24 dev vec0\nlink set vec0 up\n"
    subprocess.run(["/bin/ip", "-batch", "-"], input=commands, text=True, check=True)
    Server((sys.argv[1], PORT), Handler).serve_forever()


if __name__ == "__main__":
    main()
