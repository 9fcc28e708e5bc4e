"""Steps in which the clients must follow the osdmaps."""

from clients import BLOCKS_PER_WRITE, MODES, Client, Link, Mapping, Mount, each
from lab.commands import require, wait, wait_for
from servers import DATA_POOLS, Servers
from testbed import Testbed

# Differs from the value of the busy clients, so that the idle images do not share a client with them.
KEEPALIVE_SECONDS = 2
# A client that got one epoch per request would need 200 s, twice the limit for a write.
IDLE_EPOCHS = 100
# More than the 40 epochs that fit in one message.
KEPT_EPOCHS = 44


class IdleClients:
    """A read-only mapping and a mount for each mode, on different monitors. They get no osdmaps until they ask for them."""

    def __init__(self, bed: Testbed, name: str) -> None:
        links = [Link(bed.servers, bed.guest, mode, rank, KEEPALIVE_SECONDS) for rank, mode in enumerate(MODES)]
        self._first = [Mapping(link, bed.mappings[0].volume, "ro") for link in links]
        self._second = [Mapping(link, bed.mappings[1].volume, "ro") for link in links]
        self._mounts = [Mount(link, bed.new_directory(f"{name}-{link.mode}")) for link in links]
        each([*self._first, *self._mounts], lambda client: client.attach())
        each(self._mounts, Client.write)

    def map_second_images(self) -> None:
        """The kernel asks once for the osdmaps that it lacks, and fails the mapping unless it gets the newest."""
        each(self._second, Mapping.attach)
        each([*self._first, *self._second], lambda mapping: mapping.verify(len(mapping.volume.blocks) - BLOCKS_PER_WRITE))

    def write_files(self) -> None:
        each(self._mounts, Client.write_and_verify)

    def detach(self) -> None:
        each([*self._first, *self._second, *self._mounts], lambda client: client.detach())


def idle(bed: Testbed) -> None:
    clients = IdleClients(bed, "idle")
    bed.servers.add_epochs(IDLE_EPOCHS)
    bed.servers.mark_osds_down()
    clients.map_second_images()
    with bed.servers.monitor_options(osd_map_message_max=1):
        clients.write_files()
    clients.detach()


def trim(bed: Testbed) -> None:
    servers = bed.servers
    clients = IdleClients(bed, "trim")
    servers.add_epochs(4)
    first = servers.epoch()
    servers.add_epochs(KEPT_EPOCHS)
    servers.mark_osds_down()
    with servers.monitor_options(mon_min_osdmap_epochs=KEPT_EPOCHS, mon_osd_force_trim_to=first):
        wait_for(f"a trim to osdmap e{first}", lambda: servers.query("report")["osdmap_first_committed"] >= first, 120, 0.3)
    clients.map_second_images()
    clients.write_files()
    clients.detach()


def blocklist(bed: Testbed) -> None:
    clients = IdleClients(bed, "blocklist")
    bed.servers.must("osd blocklist add 192.0.2.1:0/7 600", "osd blocklist add 192.0.2.1:0/7 3600")
    clients.map_second_images()
    bed.servers.mark_osds_down()
    clients.write_files()
    clients.detach()


def split(bed: Testbed) -> None:
    def write_until_split() -> bool:
        has_split = _has_pgs(bed.servers, 8)
        bed.write_and_verify()
        return has_split

    bed.servers.must(*(f"osd pool set {pool} pg_num 8" for pool in DATA_POOLS))
    require(wait(write_until_split, 180, 0.5), "the PGs have not split in 180 s")
    each(bed.clients, Client.verify)


def _has_pgs(servers: Servers, count: int) -> bool:
    pools = [pool for pool in servers.query("osd dump")["pools"] if pool["pool_name"] in DATA_POOLS]
    return all(pool["pg_num"] == pool["pg_placement_num"] == count for pool in pools)
