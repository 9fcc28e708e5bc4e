"""The tasks of the operator's manual. Each begins and ends with the monitors a, b and c in a quorum."""

import key_tasks
from lab.commands import require, wait_for
from package_site import HOST_OF, Site

EMERGENCY = "monitors-are-dead"


def create(site: Site) -> None:
    older = {r"(?=--generate-keyring|--mkfs)": "--release reef "}
    site.follow("a", "create", "--generate-keyring", older)
    keyring = site.shell("a", "cat /etc/ceph/ceph.keyring")
    for host in HOST_OF.values():
        site.cluster.put(host, "/etc/ceph/ceph.conf", site.manual.take("create", "[global]").encode(), mode="644")
        site.cluster.put(host, "/etc/ceph/ceph.keyring", keyring.encode())
    for name in "abc":
        site.follow(name, "create", "--mkfs", {**older, r"\ba\b": name})
    site.follow("a", "create", "monctl status")
    site.add_daemons()


def switch_back_and_replace(site: Site) -> None:
    """mon.c keeps the override afterwards, so that the upgrade tests it with Ceph's own unit."""
    site.shell("c", "cp /usr/bin/swift-ceph-mon /usr/local/bin")
    for way_back in ("apt remove", "systemctl revert"):
        site.follow("c", "replace", way_back)
        site.follow("c", "replace", "systemctl restart")
        site.require_program("c", "/usr/bin/ceph-mon")
        require("way back: ok" in site.follow("c", "replace", "--check"), "--check finds no way back")
        override = site.manual.take("replace", "[Service]").encode()
        site.cluster.shell(HOST_OF["c"], site.manual.take("replace", "systemctl edit") + " --stdin", stdin=override)
        site.follow("c", "replace", "systemctl restart")
        site.require_program("c", "/usr/local/bin/swift-ceph-mon")


def add(site: Site, name: str) -> None:
    site.follow(name, "add-and-remove", "--mkfs", {r"(?<!mktemp -)\bd\b": name, r"10\.0\.0\.4": f"10.0.0.{HOST_OF[name][1:]}"})


def add_and_remove(site: Site) -> None:
    add(site, "d")
    site.wait_for_quorum("abcd")
    require("quorum should be preserved" in site.follow("d", "add-and-remove", "ok-to-stop"), "mon.d may not stop")
    site.follow("d", "add-and-remove", "mon rm")


def archive(site: Site) -> None:
    site.follow("a", "archive", "umask")
    site.follow("a", "archive", "systemctl enable")
    site.require_current_archive("archived")


def compact_and_convert(site: Site) -> None:
    site.shell("a", "systemctl stop ceph-mon@a; mkdir -p /mnt/other-disk; mount -t tmpfs tmpfs /mnt/other-disk")
    site.follow("a", "full-disks", "compact")
    site.shell("a", "monstore-tool /var/lib/ceph/mon/ceph-a convert --to leveldb")
    site.follow("a", "upgrade", "convert")
    site.shell("a", "systemctl start ceph-mon@a")


def upgrade(site: Site) -> None:
    # The command is for a pool that has never held data.
    site.cluster.ceph("osd pool create empty 1")
    site.follow("a", "../../CHANGELOG", "force-create-pg", {"POOL-ID": str(site.cluster.query("osd pool stats empty")[0]["pool_id"])})
    site.cluster.ceph("osd pool application enable empty rados")
    for name in "abc":
        require(site.cluster.query("mon dump")["min_mon_release"] == 18, f"the release rose before the upgrade of mon.{name}")
        site.shell(name, "upgrade-ceph")
        site.follow(name, "upgrade", "--check", {"-i a": f"-i {name}"})
        site.follow(name, "upgrade", "systemctl restart")
        site.wait_for_quorum("abc")
    wait_for("release 20", lambda: site.cluster.query("mon dump")["min_mon_release"] == 20, seconds=60)
    # cephadm and Rook send these commands, and stop at the first error.
    site.cluster.ceph("mon set auth_allowed_ciphers aes,aes256k")
    for name in "abc":
        site.shell(name, "systemctl restart ceph-mgr.target ceph-osd.target")
    wait_for("one version", lambda: len(site.cluster.query("versions")["overall"]) == 1)
    site.wait_for_osds(since=0)
    site.cluster.ceph("osd require-osd-release tentacle")


def move(site: Site) -> None:
    for network in ("10.1.", "10.0."):
        site.follow("a", "move", "--dry-run", {r"10\.1\.": network})
        require(all(mon["addr"].startswith(network) for mon in site.cluster.query("mon dump")["mons"]), "a monitor has not moved")


def recover_with_majority(site: Site) -> None:
    site.follow("b", "add-and-remove", "mon rm", {r"\bd\b": "b"})
    add(site, "b")


def lose(site: Site, names: str) -> None:
    for name in names:
        site.shell(name, f"systemctl stop ceph-mon@{name}; rm -r /var/lib/ceph/mon/ceph-{name}")


def add_lost_monitors(site: Site) -> None:
    for members in ("ab", "abc"):
        add(site, members[-1])
        site.wait_for_quorum(members)


def recover_with_survivor(site: Site) -> None:
    lose(site, "bc")
    steps = site.follow("a", EMERGENCY, "monmap --only")
    start = "systemctl reset-failed ceph-mon@a; systemctl start ceph-mon@a"
    require(start in steps, "monmap did not say how to start the monitor")
    site.shell("a", start)
    add_lost_monitors(site)


def recover(site: Site, command: str, lost: str = "abc") -> None:
    epoch = site.cluster.query("osd dump")["epoch"]
    site.load.stop()
    for name in "cba":
        site.follow(name, EMERGENCY, "systemctl stop ceph-mon.target")
    lose(site, lost)
    start = site.follow("a", EMERGENCY, command).partition("on every host with OSDs: ")[2].partition("\r")[0]
    require(start, "recover did not say how to start the OSDs")
    for name in "abc":
        site.shell(name, start)
    add_lost_monitors(site)
    site.wait_for_osds(since=epoch)
    site.load.start()


def recover_from_store(site: Site) -> None:
    recover(site, "recover --hosts", lost="bc")


def recover_from_archive(site: Site) -> None:
    site.require_current_archive("before-the-loss")
    recover(site, "--members")
    site.cluster.ceph("config-key get before-the-loss")
    site.shell("a", "systemctl disable --now ceph-archive; rm -r /var/lib/ceph-archive")


def recover_from_backup(site: Site) -> None:
    site.follow("a", "backup", "backup --to")
    site.follow("a", "backup", "ask status")
    site.cluster.ceph("osd pool create later 1")
    site.shell("a", "rados -p later put object /etc/hosts")
    recover(site, "monitors.backup")
    site.shell("a", "rados -p later get object - | cmp /etc/hosts; rm -r /backup")


def recover_from_osds(site: Site) -> None:
    for name in "abc":
        site.shell(name, "rm -rf /var/lib/ceph/removed-mon-*")
    recover(site, "--members")


TASKS = (
    create, switch_back_and_replace, add_and_remove, archive, key_tasks.import_monitor_key, key_tasks.import_admin_key,
    compact_and_convert, upgrade, key_tasks.admit_older_clients, key_tasks.replace_leaked_client_key, key_tasks.replace_leaked_osd_key,
    key_tasks.replace_leaked_monitor_key, key_tasks.rotate_admin_key, move,
    recover_with_majority, recover_with_survivor, recover_from_store, recover_from_archive, recover_from_backup, recover_from_osds,
)
