"""Stores that a real ceph-mon has filled with untrimmed osdmaps."""

import json
import os
import shutil
from pathlib import Path

from lab.cluster import Cluster
from lab.commands import run, wait_for
from lab.roots import Root

OSDS = 1000
# The monitor keeps all osdmaps, as it does while a PG is unclean, and commits each change at once.
SETTINGS = ("mon_min_osdmap_epochs = 1000000", "paxos_propose_interval = 0.001", "paxos_min_wait = 0.001",
            "mon_allow_pool_delete = true")
# An upper bound for the bytes that one epoch adds: its full map, and the copy in the Paxos log.
LARGEST_EPOCH = 700_000
# Sends each line as a command. `ceph` would spend more CPU time than the monitor on parsing them.
CLIENT = """
import rados, sys
with rados.Rados(conffile="") as cluster:
    for line in sys.stdin:
        status, _, message = cluster.mon_command(line, b"")
        assert status == 0, message
"""


def size_of(store: Path) -> int:
    """The bytes of a data directory's database."""
    return sum(path.stat().st_size for path in (store / "store.db").iterdir() if path.is_file())


def _link_or_copy(source: str, target: str) -> None:
    """Table files are immutable, so they are hard-linked."""
    if source.endswith((".ldb", ".sst")):
        os.link(source, target)
    else:
        shutil.copyfile(source, target)


def copy_store(store: Path, target: Path) -> None:
    shutil.copytree(store, target, copy_function=_link_or_copy)


def grow(store: Path, size: int, engine: str, root: Root, scratch: Path, monbench: Path) -> None:
    """Boots simulated OSDs under the root's ceph-mon, and then changes the osdmap until the store has `size` bytes."""
    cluster = Cluster(scratch / "growing", root)
    data = cluster.directory / "mon.a"
    cluster.create_monitors(root.command("ceph-mon"), "\n".join([f"mon_keyvaluedb = {engine}", *SETTINGS]), ["127.0.0.1"])
    cluster.start_daemons("mon.a")
    wait_for("the quorum", lambda: cluster.query("fsid"), 60)
    run(monbench, "fleet", cluster.conf, "--osds", OSDS, "--scenarios", "boot", "--seconds", 1)
    # The monitor would spend most of its time mapping their PGs.
    cluster.must(*(f"osd pool rm {pool} {pool} --yes-i-really-really-mean-it" for pool in cluster.query("osd pool ls")))
    changes = 0
    # A running monitor's compactions hold some data twice, so only the size after a stop counts.
    while True:
        cluster.stop("mon.a")
        missing = size - size_of(data)
        if missing <= 0:
            break
        cluster.start_daemons("mon.a")
        numbers = range(changes, changes + max(20, missing // LARGEST_EPOCH))
        commands = ({"prefix": "osd reweight", "id": n * 37 % OSDS, "weight": 0.5 + n % 499 / 1000} for n in numbers)
        cluster.run("python3", "-c", CLIENT, stdin="\n".join(map(json.dumps, commands)), seconds=3600)
        changes = numbers.stop
    shutil.move(data, store)
    shutil.rmtree(cluster.directory)
