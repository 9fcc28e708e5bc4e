"""Volumes as Cinder and the RBD driver of ceph-csi manage them. A node whose network is fenced cannot write; its neighbour can."""

import os

from lab.commands import Result, attempt, output_of, require
from lab.hosts import Host
from sites import Site, Sites

NODE = "10.9.0.70"
RANGES = ("10.9.0.64/26", f"{NODE}/32")


def write(site: Site, host: Host, image: str, text: str) -> Result:
    command = site.root.command(*site.client("rbd_client.py", "write", "volumes", image, text))
    return attempt(*host.command(*command), seconds=120, env=site.environment)


def require_text(site: Site, image: str, text: str) -> None:
    found = site.run(*site.client("rbd_client.py", "read", "volumes", image)).strip()
    require(found == text, f"{image} has {found} instead of {text}")


def write_and_read(site: Site, host: Host, image: str) -> str:
    text = os.urandom(16).hex()
    output_of(write(site, host, image, text))
    require_text(site, image, text)
    return text


def blocklist(site: Site, user: str, line: str) -> Result:
    return attempt(*site.command("ceph", "--id", user, "osd", "blocklist", *line.split()), seconds=120, env=site.environment)


def create_volumes(site: Site, node: Host) -> None:
    site.must("osd pool create volumes")
    site.tool("rbd", "pool", "init", "volumes")
    site.add_user("user", mon="profile rbd", osd="profile rbd pool=volumes", mgr="profile rbd pool=volumes")
    site.add_user("fencer", mon="profile rbd, allow command 'osd blocklist'", mgr="allow rw", osd="profile rbd")
    site.tool("rbd", "--id", "user", "create", "volumes/volume", "--size", "8M")
    text = write_and_read(site, node, "volume")
    site.run(*site.client("rbd_client.py", "clone", "volumes", "volume", "copy"))
    require_text(site, "copy", text)


def check_fence(site: Site, network: str, node: Host, neighbour: Host) -> None:
    text = write_and_read(site, node, "volume")
    holder = node.command(*site.root.command(*site.client("rbd_client.py", "hold", "volumes", "object")))
    site.start("holder", *holder, is_interactive=True)
    require(site.responds("holder", 120), f"a client on {NODE} cannot write:\n{site.last_output('holder')}")
    output_of(blocklist(site, "fencer", f"range add {network} 157784760"))
    require("Shutdown" in write(site, node, "volume", "0" * 32).stderr, f"{network} does not fence {NODE}")
    require(not site.responds("holder", 60), f"{network} does not fence a connected client")
    site.kill("holder")
    require_text(site, "volume", text)
    write_and_read(site, neighbour, "copy")
    output_of(blocklist(site, "fencer", f"range rm {network}"))


def check(sites: Sites) -> None:
    site = sites.create()
    node = sites.switch.add_host("node", NODE)
    neighbour = sites.switch.add_host("neighbour", "10.9.0.63")
    create_volumes(site, node)
    site.kill_leader()
    require("EACCES" in blocklist(site, "user", f"add {NODE}").stderr, "profile rbd may block an address without a nonce")
    for network in RANGES:
        check_fence(site, network, node, neighbour)
    write_and_read(site, node, "volume")
    site.require_no_crash()
