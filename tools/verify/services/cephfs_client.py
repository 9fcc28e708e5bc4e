"""Usage: cephfs_client.py USER FILE-SYSTEM ROOT ACTION PATH

Mounts ROOT as client.USER. A file's content follows from its name.

  write      writes the file, and creates its directory
  read       fails unless the file has its content. A * in the path stands for any entry of a directory.
  snapshot   creates the directory PATH, which is in .snap
  hold       writes PATH-1, PATH-2 and so on, one for each line on stdin, and acknowledges each write with a line
"""

import os
import sys
from typing import Any

import cephfs  # type: ignore[import-not-found]


def content(path: str) -> bytes:
    return os.path.basename(path).encode() * 20_000


def write(files: Any, path: str) -> None:
    try:
        files.stat(os.path.dirname(path))
    except cephfs.ObjectNotFound:
        files.mkdir(os.path.dirname(path), 0o755)
    file = files.open(path, "w", 0o644)
    files.write(file, content(path), 0)
    files.fsync(file, 0)
    files.close(file)


def expand(files: Any, pattern: str) -> list[str]:
    if "*" not in pattern:
        return [pattern]
    directory, name = os.path.split(pattern.partition("*")[0])
    handle = files.opendir(directory)
    entries = [entry.d_name.decode() for entry in iter(lambda: files.readdir(handle), None)]
    return [pattern.replace(f"{name}*", entry) for entry in entries if entry.startswith(name)]


def read(files: Any, pattern: str) -> None:
    paths = expand(files, pattern)
    if not paths:
        sys.exit(f"no file matches {pattern}")
    for path in paths:
        if files.read(files.open(path, "r"), 0, 1 << 20) != content(path):
            sys.exit(f"{path} has other data than was written")


def main(user: str, file_system: str, root: str, action: str, path: str) -> None:
    files = cephfs.LibCephFS(conffile="", auth_id=user, conf={"client_mount_timeout": "60"})
    files.mount(root.encode(), file_system.encode())
    if action == "write":
        write(files, path)
    elif action == "read":
        read(files, path)
    elif action == "snapshot":
        files.mkdir(path, 0o755)
    else:
        for number, _ in enumerate(sys.stdin, 1):
            write(files, f"{path}-{number}")
            print(flush=True)
    files.shutdown()
    print("done")


main(*sys.argv[1:])
