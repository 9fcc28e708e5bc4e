"""Subvolumes as Manila and the CephFS driver of ceph-csi manage them. A guest writes only while it is authorized."""

import json

from lab.commands import require, wait_for
from sites import Site, Sites


def ceph(site: Site, user: str, line: str) -> str:
    return site.tool("ceph", "--id", user, *line.split()).strip()


def mount(site: Site, user: str, root: str) -> None:
    """Starts a client that stays mounted, and lets it write once. The Nth `site.responds` writes /file-N."""
    site.start(user, *site.root.command(*site.client("cephfs_client.py", user, "cephfs", root, "hold", "/file")), is_interactive=True)
    require(site.responds(user, 90), f"client.{user} cannot write:\n{site.last_output(user)}")


def read(site: Site, user: str, root: str, *paths: str) -> None:
    for path in paths:
        site.run(*site.client("cephfs_client.py", user, "cephfs", root, "read", path))


def evict(site: Site, user: str, root: str, admin: str, command: str) -> None:
    """An evicted client is blocklisted and can no longer write, while another can."""
    sessions = json.loads(ceph(site, "admin", f"tell mds.0 client ls auth_name={user}"))
    (address,) = (session["inst"].split()[1].removeprefix("v1:") for session in sessions)
    ceph(site, admin, command)
    wait_for(f"{address} in the blocklist", lambda: site.shows("osd blocklist ls", address), 30, 0.5)
    site.run(*site.client("cephfs_client.py", "admin", "cephfs", root, "write", "/other"))
    require(not site.responds(user, 20), f"client.{user} still writes after its eviction")
    site.kill(user)


def check_manila(site: Site) -> None:
    site.add_user("manila", mgr="allow rw", mon="allow r")
    ceph(site, "manila", "fs subvolume create cephfs share --size 1073741824 --namespace-isolated --mode 777")
    key = ceph(site, "manila", "fs subvolume authorize cephfs share guest --tenant_id tenant --access_level rw")
    site.add_to_keyring(f"[client.guest]\nkey = {key}")
    root = ceph(site, "manila", "fs subvolume getpath cephfs share")
    mount(site, "guest", root)
    site.kill_leader()
    require(site.responds("guest", 90), "client.guest cannot write without the leader")
    ceph(site, "manila", "fs subvolume deauthorize cephfs share guest")
    evict(site, "guest", root, "manila", "fs subvolume evict cephfs share guest")
    read(site, "admin", root, "/file-1", "/file-2")
    require(not site.has_key("client.guest"), "the key of a revoked guest is left")


def check_csi(site: Site) -> None:
    site.add_user(
        "csi", mon="allow r fsname=cephfs", mgr="allow rw",
        mds="allow r fsname=cephfs path=/volumes, allow rws fsname=cephfs path=/volumes/csi",
        osd="allow rw tag cephfs metadata=cephfs, allow rw tag cephfs data=cephfs",
    )
    site.add_user("fencer", mon="allow r, allow command 'osd blocklist'", mgr="allow rw", mds="allow *")
    ceph(site, "csi", "fs subvolumegroup create cephfs csi")
    ceph(site, "csi", "fs subvolume create cephfs claim --size 1073741824 --group_name csi")
    root = ceph(site, "csi", "fs subvolume getpath cephfs claim --group_name csi")
    mount(site, "csi", root)
    ceph(site, "csi", "fs subvolume snapshot create cephfs claim saved --group_name csi")
    read(site, "csi", root, "/.snap/_saved*/file-1")
    evict(site, "csi", root, "fencer", "tell mds.0 client evict auth_name=csi")
    read(site, "admin", root, "/file-1")


def check(sites: Sites) -> None:
    site = sites.create()
    site.create_volume("cephfs")
    check_manila(site)
    check_csi(site)
    site.require_no_crash()
