"""Steps in which the clients must open new sessions, and authenticate again."""

import time

from clients import Client, Mapping, Mount, each
from lab.commands import require, wait_for
from servers import MONITOR_TICKET_SECONDS, SERVICE_TICKET_SECONDS
from testbed import Testbed


def tickets(bed: Testbed) -> None:
    """An OSD checks a ticket only when a client connects, so the step forces new connections."""
    # By then the OSDs, which keep three rotating keys, have dropped the key of the first service tickets. The newest service
    # tickets were issued after the first monitor tickets had expired.
    seconds = max(4 * SERVICE_TICKET_SECONDS, MONITOR_TICKET_SECONDS + SERVICE_TICKET_SECONDS)
    time.sleep(max(0, bed.attached_at + seconds - time.monotonic()))
    # The kernel closes its connection to an OSD that is down.
    bed.servers.mark_osds_down()
    bed.write_and_verify()


def monitor(bed: Testbed) -> None:
    servers = bed.servers
    identities = [client.global_id() for client in bed.clients]
    servers.require_running("mon.a")
    servers.kill("mon.a")
    bed.write_and_verify()
    wait_for("a new leader", lambda: servers.ask_json("mon.b", "mon_status")["state"] == "leader", 180, 0.3)
    # Both df and a second mapping need a reply from a monitor.
    each(bed.mounts, lambda mount: wait_for("a size in df", mount.capacity, 120, 0.5))
    servers.add_epochs(2)
    seconds = [Mapping(mapping.link, mapping.volume, "ro") for mapping in bed.mappings]
    each(seconds, Mapping.attach)
    each(seconds, Client.verify)
    each(seconds, Mapping.detach)
    require([client.global_id() for client in bed.clients] == identities, "a client got a new global id from its new monitor")
    servers.start_monitor("a")
    servers.wait_for_full_quorum()


def mds(bed: Testbed) -> None:
    """The mounts learn of the new MDS from their monitors' mdsmaps."""
    servers = bed.servers
    active = servers.wait_for_mds()
    servers.require_running(active)
    servers.kill(active)
    # The second option applies for a minute after an election.
    with servers.monitor_options(mds_beacon_grace=4, mds_beacon_mon_down_grace=4):
        each(bed.mounts, Mount.write_and_verify)
    each(bed.mounts, Mount.verify)
