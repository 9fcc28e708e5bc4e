"""Usage: rbd_client.py write POOL IMAGE TEXT | read POOL IMAGE | clone POOL IMAGE CHILD | hold POOL OBJECT

Works as client.user. `write` repeats TEXT, which has 32 characters, across two objects of the image, and `read` prints it again.
`clone` takes Cinder's steps from a volume to an independent copy. `hold` writes an object for each line on stdin, and
acknowledges each write with a line.
"""

import sys
from typing import Any

import rados  # type: ignore[import-not-found]
import rbd  # type: ignore[import-not-found]

LENGTH = 1 << 17
OFFSET = (4 << 20) - LENGTH // 2


def write(pool: Any, name: str, text: str) -> None:
    with rbd.Image(pool, name) as image:
        image.write(text.encode() * (LENGTH // 32), OFFSET)
        image.flush()


def read(pool: Any, name: str) -> None:
    with rbd.Image(pool, name, read_only=True) as image:
        data = image.read(OFFSET, LENGTH)
    if data != data[:32] * (LENGTH // 32):
        sys.exit(f"{name} has parts of several writes")
    print(data[:32].decode())


def clone(pool: Any, name: str, child: str) -> None:
    with rbd.Image(pool, name) as image:
        image.create_snap("base")
        image.protect_snap("base")
        rbd.RBD().clone(pool, name, "base", pool, child)
        with rbd.Image(pool, child) as copy:
            copy.flatten()
        image.unprotect_snap("base")
        image.remove_snap("base")


def hold(pool: Any, name: str) -> None:
    for line in sys.stdin:
        pool.write_full(name, line.encode())
        print(flush=True)


def main(action: str, pool_name: str, name: str, argument: str = "") -> None:
    with rados.Rados(conffile="", rados_id="user") as cluster, cluster.open_ioctx(pool_name) as pool:
        if action == "write":
            write(pool, name, argument)
        elif action == "clone":
            clone(pool, name, argument)
        elif action == "hold":
            hold(pool, name)
        else:
            read(pool, name)


main(*sys.argv[1:])
