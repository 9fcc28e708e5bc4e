"""CephFS snapshots, manual and scheduled, mirrored to a second file system. The daemon gets its peer from the monitors."""

from lab.commands import require, wait_for
from sites import Site, Sites


def files(site: Site, file_system: str, action: str, path: str) -> str:
    return site.run(*site.client("cephfs_client.py", "admin", file_system, "/", action, path))


def start_mirroring(site: Site) -> None:
    site.add_user(
        "mirror", mon="profile cephfs-mirror", mds="allow r", mgr="allow r",
        osd="allow rw tag cephfs metadata=*, allow r tag cephfs data=*",
    )
    site.start("mirror", *site.root.command("cephfs-mirror", "-f", "--id", "mirror"))
    site.must("fs snapshot mirror enable source")
    token = site.query("fs snapshot mirror peer_bootstrap create backup client.remote far")["token"]
    site.must(f"fs snapshot mirror peer_bootstrap import source {token}", "fs snapshot mirror add source /home")


def wait_for_copy(site: Site, path: str) -> None:
    wait_for(f"{path} in the backup", lambda: files(site, "backup", "read", path), 240, 3)


def check(sites: Sites) -> None:
    site = sites.create()
    site.must("config set client cephfs_mirror_directory_scan_interval 2")
    site.must("config set mgr mgr/snap_schedule/allow_m_granularity true --force")
    site.enable_modules("mirroring", "snap_schedule")
    site.create_volume("source")
    site.create_volume("backup")
    files(site, "source", "write", "/home/first")
    files(site, "source", "snapshot", "/home/.snap/manual")
    start_mirroring(site)
    wait_for_copy(site, "/home/.snap/manual/first")

    site.kill_leader()
    files(site, "source", "write", "/home/second")
    site.must("fs snap-schedule add /home 1m --fs source")
    wait_for_copy(site, "/home/.snap/scheduled*/second")

    (peer,) = site.query("fs snapshot mirror peer_list source")
    require(site.shows("config-key ls", peer), "the monitors do not have the peer's secret")
    site.must(f"fs snapshot mirror peer_remove source {peer}")
    require(not any(peer in key for key in site.query("config-key ls")), "the secret of a removed peer is left")
    site.require_no_crash()
