"""The tasks of the manual's page on keys."""

from lab.commands import require
from package_site import HOST_OF, Site

OSD_KEYRING = "/var/lib/ceph/osd/ceph-0/keyring"


def copy_to_all_hosts(site: Site, path: str) -> None:
    contents = site.shell("a", f"cat {path}").encode()
    for host in HOST_OF.values():
        site.cluster.put(host, path, contents)


def install_monitor_key(site: Site) -> None:
    copy_to_all_hosts(site, "/root/mon.keyring")
    for name in "abc":
        site.follow(name, "keys", "install -o ceph", {r"ceph-a\b": f"ceph-{name}"})
    for name in "abc":
        site.follow(name, "keys", "systemctl restart", {"@a": f"@{name}"})
        site.wait_for_quorum("abc")
    site.follow("a", "archive", "umask")


def require_refused(site: Site, entity: str, keyring: str) -> None:
    errors = site.shell("a", f"timeout 60 ceph --name {entity} --keyring {keyring} fsid 2>&1 || true")
    require("permission denied" in errors, f"the old key of {entity} was not refused: {errors}")


def import_monitor_key(site: Site) -> None:
    site.follow("a", "keys", "ceph auth import")
    install_monitor_key(site)
    site.require_current_archive("imported")


def admit_older_clients(site: Site) -> None:
    site.cluster.ceph("auth get-or-create client.old mon 'allow r'")
    site.follow("a", "keys", "auth_allowed_ciphers")


def replace_leaked_client_key(site: Site) -> None:
    site.cluster.ceph("auth get client.web -o /root/leaked.keyring")
    site.follow("a", "keys", "auth rotate client.web")
    require_refused(site, "client.web", "leaked.keyring")
    site.shell("a", "timeout 60 ceph --name client.web --keyring web.keyring fsid")


def replace_leaked_osd_key(site: Site) -> None:
    site.shell("a", f"systemctl stop ceph-osd@0; ceph auth rotate osd.0 -o {OSD_KEYRING}")
    site.follow("a", "keys", "set-label-key")
    # An activation restores the keyring from the label in this way.
    site.shell("a", "cd /var/lib/ceph/osd/ceph-0; ceph-bluestore-tool prime-osd-dir --dev block --path .; chown -R ceph: .")
    site.shell("a", "systemctl start ceph-osd@0")
    site.follow("a", "keys", "wipe-rotating-service-keys")
    # The client has Ceph 18.2, which does not notice the new service keys.
    site.load.stop()
    site.load.start()
    epoch = site.cluster.query("osd dump")["epoch"]
    for name in "abc":
        site.shell(name, "systemctl restart ceph-mgr.target ceph-osd.target")
    site.wait_for_osds(since=epoch)


def replace_leaked_monitor_key(site: Site) -> None:
    site.follow("a", "keys", "ceph auth ls")
    site.follow("a", "keys", "-o old-mon.keyring")
    site.follow("a", "keys", "auth rotate mon.")
    install_monitor_key(site)
    errors = site.shell("a", f"! {site.manual.take('keys', 'old-key-test.backup').strip()} 2>&1")
    require("the monitor rejected the mon. key" in errors, f"the old mon. key was not refused: {errors}")
    site.require_current_archive("rotated")


def replace_admin_key(site: Site, recipe: str) -> None:
    site.cluster.ceph("auth get client.admin -o /root/leaked.keyring")
    site.load.stop()
    site.follow("a", "keys", recipe)
    copy_to_all_hosts(site, "/etc/ceph/ceph.client.admin.keyring")
    for name in HOST_OF:
        site.shell(name, "rm -f /etc/ceph/ceph.keyring")
    require_refused(site, "client.admin", "leaked.keyring")
    site.load.start()


def import_admin_key(site: Site) -> None:
    replace_admin_key(site, "import -i admin.keyring")


def rotate_admin_key(site: Site) -> None:
    replace_admin_key(site, "auth rotate client.admin")
