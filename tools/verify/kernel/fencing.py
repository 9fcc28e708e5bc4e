"""Steps that blocklist a client. It must not write afterwards, and its acknowledged data must survive."""

from clients import Client, Mapping, Mount, each
from lab.commands import require
from testbed import Testbed


def lock(bed: Testbed) -> None:
    """The new owner waits until the old owner's watch expires, and then sends `osd blocklist add` to a monitor."""
    owners = [Mapping(link, bed.new_image(f"lock-{link.mode}")) for link in bed.links(bed.victim)]
    successors = [Mapping(link, owner.volume) for link, owner in zip(bed.links(bed.guest), owners, strict=True)]
    each([*owners, *successors], Mapping.attach)
    each(owners, Client.write)
    addresses = {owner.address() for owner in owners}
    with bed.victim.frozen():
        each(successors, Client.write)
    missing = addresses - bed.servers.blocklist()
    require(not missing, f"the locks were broken, but the blocklist lacks their owners {sorted(missing)}")
    each(owners, Client.require_fenced)
    each(successors, Client.verify)
    each(successors, Mapping.detach)


def evict(bed: Testbed) -> None:
    mounts = [Mount(link, bed.new_directory(f"evict-{link.mode}")) for link in bed.links(bed.victim)]
    each(mounts, Mount.attach)
    each(mounts, Client.write)
    before = bed.servers.blocklist()
    mds = bed.servers.wait_for_mds()
    each(mounts, lambda mount: bed.servers.ask_daemon(mds, "client evict", filters=[f"id={mount.global_id()}"]))
    added = bed.servers.blocklist() - before
    require(len(added) >= len(mounts), f"{len(mounts)} clients were evicted, but the blocklist has only gained {sorted(added)}")
    # A PG enforces the blocklist once it has seen a request with that osdmap, so the successors read the same objects first.
    successors = [Mount(link, mount.volume) for link, mount in zip(bed.links(bed.guest), mounts, strict=True)]
    each(successors, Mount.attach)
    each(successors, Client.verify)
    each(mounts, Client.require_fenced)
    each(successors, Client.verify)
    each(successors, Mount.detach)
