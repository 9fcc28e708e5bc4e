"""An export of the manager's nfs module, which NFS-Ganesha serves from CephFS with the export's own key."""

import itertools
import os

from lab.commands import require, wait_for
from lab.roots import mount_new
from sites import Site, Sites

GANESHA = """
NFS_CORE_PARAM {
    Protocols = 4; Bind_addr = 127.0.0.1; Enable_NLM = false; Enable_RQUOTA = false; Enable_UDP = false;
    allow_set_io_flusher_fail = true;
}
NFSv4 { Delegations = false; RecoveryBackend = rados_cluster; Lease_Lifetime = 5; Grace_Period = 5; }
RADOS_KV { UserId = nfs.site; nodeid = 0; pool = ".nfs"; namespace = site; }
RADOS_URLS { UserId = nfs.site; watch_url = "rados://.nfs/site/conf-nfs.site"; }
%url rados://.nfs/site/conf-nfs.site
"""


def start_server(site: Site) -> None:
    configuration = site.directory / "ganesha.conf"
    configuration.write_text(GANESHA)
    site.start("ganesha", *site.root.command("ganesha.nfsd", "-F", "-f", configuration, "-L", site.directory / "ganesha.log"))


def create_export(site: Site) -> None:
    """Takes the steps that an orchestrator would take for `nfs cluster create`, and then creates the export."""
    site.must("osd pool create .nfs --yes-i-really-mean-it", "osd pool application enable .nfs nfs")
    site.tool("rados", "-p", ".nfs", "-N", "site", "create", "conf-nfs.site")
    site.add_user("nfs.site", mon="allow r", osd="allow rw pool=.nfs namespace=site")
    site.run("ganesha-rados-grace", "--cephconf", site.conf, "--userid", "nfs.site", "--pool", ".nfs", "--ns", "site", "add", "0")
    site.must("nfs export create cephfs --cluster-id site --pseudo-path /share --fsname cephfs")


def url(name: str) -> str:
    return f"nfs://127.0.0.1/share/{name}?version=4"


def write(site: Site, prefix: str, grace_seconds: int = 120) -> tuple[str, str]:
    """Returns the name and the content of a new file. A server that has just started refuses files for a while."""
    text = os.urandom(150_000).hex()
    source = site.directory / "file"
    source.write_text(text)
    names = (f"{prefix}{number}" for number in itertools.count())
    name = ""

    def copy() -> str:
        nonlocal name
        name = next(names)
        return site.run("nfs-cp", source, url(name))

    wait_for("a write through NFS", copy, grace_seconds)
    return name, text


def check(sites: Sites) -> None:
    for directory in ("/run/ganesha", "/var/lib/nfs"):
        mount_new(sites.root / directory)
    site = sites.create()
    site.enable_modules("nfs")
    site.create_volume("cephfs")
    create_export(site)
    start_server(site)
    written = [write(site, "before")]
    site.kill_leader()
    written.append(write(site, "during", grace_seconds=0))
    site.require_no_crash()
    # A new server has no cache, and must authenticate with the new quorum.
    site.kill("ganesha")
    start_server(site)
    written.append(write(site, "after"))
    for name, text in written:
        require(site.run("nfs-cat", url(name)) == text, f"{name} has other data than was written")

    user = f"client.{site.query('nfs export info site /share')['fsal']['user_id']}"
    site.must(f"auth get {user}", "nfs export rm site /share")
    require(not site.has_key(user), "the key of a removed export is left")
