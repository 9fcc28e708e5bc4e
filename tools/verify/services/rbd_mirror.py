"""RBD images in journal and snapshot mode, mirrored between two clusters: an orderly failover, and a forced one."""

import functools
import json
import os

from lab.commands import require, wait_for
from sites import Site, Sites

MODES = ("journal", "snapshot")
OPTIONS = {
    "rbd_mirror_pool_replayers_refresh_interval": 3, "rbd_mirror_image_state_check_interval": 2, "rbd_mirror_journal_poll_age": 1,
}


def rbd(site: Site, line: str, user: str = "user") -> str:
    return site.tool("rbd", "--id", user, *line.split())


def prepare(site: Site) -> None:
    site.must("osd pool create images", *(f"config set global {name} {value}" for name, value in OPTIONS.items()))
    rbd(site, "pool init images", "admin")
    rbd(site, f"mirror pool enable images image --site-name site-{site.directory.name}", "admin")
    site.add_bootstrap_key("rbd-mirror")
    site.add_user("rbd-mirror.x", creator="bootstrap-rbd-mirror", mon="profile rbd-mirror", osd="profile rbd")
    site.add_user("user", mon="profile rbd", osd="profile rbd pool=images", mgr="profile rbd pool=images")


def connect(east: Site, west: Site) -> None:
    token = west.directory / "token"
    token.write_text(rbd(east, "mirror pool peer bootstrap create images", "admin"))
    rbd(west, f"mirror pool peer bootstrap import images {token}", "admin")
    for site in east, west:
        site.start("mirror", *site.command("rbd-mirror", "-f", "--id", "rbd-mirror.x"))


def write(site: Site) -> str:
    """Writes new text to both images, and returns it."""
    text = os.urandom(16).hex()
    for mode in MODES:
        site.run(*site.client("rbd_client.py", "write", "images", mode, text))
    rbd(site, "mirror image snapshot images/snapshot")
    return text


def has(site: Site, text: str) -> bool:
    return all(site.run(*site.client("rbd_client.py", "read", "images", mode)).strip() == text for mode in MODES)


def is_copied(site: Site) -> bool:
    """Whether the newest mirror snapshot is complete. A forced promotion would roll an incomplete one back."""
    return bool(json.loads(rbd(site, "snap ls --all --format json images/snapshot"))[-1]["namespace"]["complete"])


def mirror(source: Site, target: Site) -> str:
    text = write(source)
    wait_for(f"the data in {target.directory.name}", lambda: has(target, text) and is_copied(target), 180)
    return text


def promote(site: Site, options: str = "") -> None:
    for mode in MODES:
        line = f"mirror image promote images/{mode} {options}"
        wait_for(line, functools.partial(rbd, site, line), 120)


def check(sites: Sites) -> None:
    east, west = sites.create("east"), sites.create("west")
    prepare(east)
    prepare(west)
    connect(east, west)
    for mode in MODES:
        rbd(east, f"create images/{mode} --size 8M")
        rbd(east, f"mirror image enable images/{mode} {mode}")
    mirror(east, west)
    east.kill_leader()
    west.kill_leader()
    if sites.monitors == "ceph":
        # ceph-mon can refuse a snapshot that it forwards again after an election (docs/ceph-problems.md).
        east.must("config-key set election over")
    mirror(east, west)

    rbd(east, "mirror pool demote images")
    promote(west)
    text = mirror(west, east)

    west.require_no_crash()
    west.close()
    east.require_no_crash()
    # The daemon would hold the images while it waits for the lost site.
    east.kill("mirror")
    promote(east, "--force")
    require(has(east, text), "a forced promotion has lost mirrored data")
    require(has(east, write(east)), "a write after a forced promotion does not read back")
