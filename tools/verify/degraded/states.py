"""The lasting states. Each makes its fault, repeats its events faster than real time, and heals."""

import random
import time

from hosted import HostedCluster
from lab.commands import run, wait_for

FAST_COMMITS = "paxos_propose_interval = 0.02\npaxos_min_wait = 0.005\n"


class State:
    """By default nothing is wrong, and each routine round of the client stands for a minute."""

    name = ""
    monitors = 3
    options = FAST_COMMITS
    seconds = 40
    # The monitors that are measured. They run throughout.
    watched: tuple[str, ...] = ("mon.a", "mon.b", "mon.c")
    # The events of client.py. The first one gives the equivalent time.
    clients: tuple[str, ...] = ("routine",)
    seconds_per_event = 60.0
    # The equivalent time between the two quarters, below which a known leak would go unnoticed.
    least_seconds = 0
    # The size of a cache that fills too slowly to be full after the first quarter.
    cache_bytes = 0

    def __init__(self, cluster: HostedCluster) -> None:
        self.cluster = cluster

    def prepare(self) -> None:
        """Builds the healthy cluster."""

    def begin(self) -> None:
        """Makes the fault, and waits until the monitors have noticed."""

    def speed_up(self, is_on: bool) -> None:
        """Shortens the timers, or restores them."""

    def step(self) -> None:
        """Runs about once a second during the state."""

    def equivalent_seconds(self) -> float:
        """A clock that advances as far as a real cluster's would for the same events."""
        return self.cluster.events(self.clients[0]) * self.seconds_per_event

    def heal(self) -> None:
        """Ends the fault, and waits until the daemons are back."""

    def set_option(self, name: str, value: object) -> None:
        for monitor in self.watched:
            self.cluster.ask_daemon(monitor, "config set", var=name, val=[str(value)])


class MonitorDown(State):
    name = "monitor-down"
    watched: tuple[str, ...] = ("mon.a", "mon.b")
    pings_per_second = 200
    # Unsent pings would take 1.4 MB.
    least_seconds = 500

    def prepare(self) -> None:
        self.cluster.must("mon set election_strategy connectivity")
        self._version, self._scores = 0, 0

    def begin(self) -> None:
        self.cluster.kill("mon.c")
        self.cluster.wait_for_quorum(*self.watched)

    def speed_up(self, is_on: bool) -> None:
        self.set_option("mon_elector_ping_divisor", 2 * (self.pings_per_second if is_on else 1))

    def equivalent_seconds(self) -> float:
        # By default each peer gets a score every second. An election restarts the count.
        version = self.cluster.ask_json("mon.b", "connection scores dump")["version"]
        self._scores += max(version - self._version, 0)
        self._version = version
        return self._scores / (self.monitors - 1)

    def heal(self) -> None:
        self.cluster.launch("mon.c")


class SiteDown(MonitorDown):
    name = "site-down"
    monitors = 5
    watched = ("mon.a", "mon.b", "mon.e")
    pings_per_second = 100
    _site = ("osd.1", "mon.c", "mon.d")

    def prepare(self) -> None:
        super().prepare()
        self.cluster.add_osds([f"datacenter=dc{osd} host=h{osd}" for osd in range(2)])
        self.cluster.must(*(f"mon set_location {name} datacenter=dc{rank // 2}" for rank, name in enumerate("abcde")))
        self.cluster.must("osd crush rule create-replicated hosts default host", "mon enable_stretch_mode e hosts datacenter")

    def begin(self) -> None:
        if not self.cluster.shows("osd dump", "degraded_stretch_mode 0"):
            self.cluster.must("osd force_healthy_stretch_mode --yes-i-really-mean-it")
        self.cluster.stop(*self._site)
        self.cluster.wait_for_quorum(*self.watched)
        self.cluster.wait_until("osd dump", "degraded_stretch_mode 1")

    def heal(self) -> None:
        self.cluster.launch(*self._site)
        self.cluster.wait_until("osd stat", "2 up")
        self.cluster.wait_until("osd dump", "recovering_stretch_mode 1")


class NoQuorum(MonitorDown):
    name = "no-quorum"
    watched = ("mon.a",)
    clients = ("timeouts",)
    least_seconds = 0

    def begin(self) -> None:
        self.cluster.kill("mon.b", "mon.c")
        wait_for("the end of the quorum", lambda: self.cluster.ask_json("mon.a", "mon_status")["state"] == "probing", 60, 0.2)

    def speed_up(self, is_on: bool) -> None:
        super().speed_up(is_on)
        self.set_option("mon_probe_timeout", 0.01 if is_on else 2)

    def equivalent_seconds(self) -> float:
        # Each round of probes restarts Paxos, by default after 2 s.
        return 2.0 * int(self.cluster.ask_json("mon.a", "perf dump")["paxos"]["restart"])

    def heal(self) -> None:
        self.cluster.launch("mon.b", "mon.c")


class OneWayPartition(MonitorDown):
    """Packets from mon.b to mon.c vanish. Both stay in the quorum through mon.a."""

    name = "one-way-partition"
    watched = ("mon.a", "mon.b", "mon.c")
    pings_per_second = 100

    def _neighbour(self, change: str, *more: str) -> None:
        run(*self.cluster.hosts["mon.b"].command("ip", "neighbour", change, self.cluster.addresses["mon.c"], "dev", "eth0", *more))

    def begin(self) -> None:
        self._neighbour("replace", "lladdr", "02:00:00:00:00:01")
        # Until the sockets have timed out, messages are in flight, and have a higher limit.
        time.sleep(6)

    def heal(self) -> None:
        self._neighbour("delete")


class PeerNotReading(MonitorDown):
    """The kernel accepts connections for the frozen mon.c."""

    name = "peer-not-reading"

    def begin(self) -> None:
        self.cluster.freeze("mon.c")
        self.cluster.wait_for_quorum(*self.watched)

    def heal(self) -> None:
        self.cluster.thaw("mon.c")


class WithOSDs(State):
    osds = ("osd.0", "osd.1", "osd.2")
    pool_size = 2

    def prepare(self) -> None:
        self.cluster.add_osds([f"host=h{number}" for number in range(len(self.osds))])
        self.cluster.must(f"osd pool create data 4 4 --size {self.pool_size}", "osd set noout")

    def start_manager(self) -> None:
        self.cluster.add_daemon("mgr.x")
        self.wait_until_clean()

    def wait_until_up(self, count: int) -> None:
        self.cluster.wait_until("osd stat", f" {count} up")

    def wait_until_clean(self) -> None:
        self.wait_until_up(len(self.osds))
        self.cluster.wait_until("status", " 4 active+clean\n")


class AllOSDsDown(WithOSDs):
    """The pace of epochs is what this state tests, so it runs in real time, with a client that never pauses."""

    name = "all-osds-down"
    options = ""
    clients = ("snapshots",)

    def begin(self) -> None:
        self.cluster.stop(*self.osds)
        self.wait_until_up(0)

    def equivalent_seconds(self) -> float:
        return time.monotonic()

    def heal(self) -> None:
        self.cluster.launch(*self.osds)
        self.wait_until_up(len(self.osds))


class FlappingOSD(WithOSDs):
    name = "flapping-osd"
    clients = ("flaps",)
    seconds_per_event = 600

    def heal(self) -> None:
        self.wait_until_up(len(self.osds))


class UncleanPGs(WithOSDs):
    name = "unclean-pgs"
    clients = ("snapshots",)
    seconds_per_event = 300
    pool_size = 3
    # No map is trimmed, so the cache of incrementals fills. This target gives it the smallest size.
    options = FAST_COMMITS + f"mon_memory_target = {128 << 20}\n"
    cache_bytes = 2 << 20

    def prepare(self) -> None:
        super().prepare()
        self.start_manager()

    def begin(self) -> None:
        self.cluster.stop("osd.2")
        self.cluster.wait_until("status", "undersized")

    def heal(self) -> None:
        self.cluster.launch("osd.2")
        self.wait_until_clean()


class NoManager(State):
    name = "no-manager"
    clients = ("manager_queries", "routine")

    def prepare(self) -> None:
        self.cluster.create_key("mgr.x")

    def begin(self) -> None:
        self.cluster.kill("mgr.x")
        self.cluster.attempt("mgr fail x")

    def heal(self) -> None:
        self.cluster.launch("mgr.x")
        self.cluster.wait_until("mgr stat", '"available": true')


class LaggyMDS(WithOSDs):
    name = "laggy-mds"
    options = FAST_COMMITS + "mds_beacon_interval = 1\nmds_beacon_grace = 4\n"

    def prepare(self) -> None:
        super().prepare()
        self.cluster.must("osd pool create metadata 4 4", "fs new files metadata data")
        self.cluster.add_daemon("mds.m")
        self.cluster.wait_until("mds stat", "up:active}")

    def begin(self) -> None:
        self.cluster.freeze("mds.m")
        self.cluster.wait_until("mds stat", "laggy")

    def heal(self) -> None:
        self.cluster.thaw("mds.m")
        self.cluster.wait_until("mds stat", "up:active}")


class Visitors(State):
    name = "visitors"
    clients = ("visits",)


class WrongKey(State):
    name = "wrong-key"
    clients = ("wrong_keys",)


class FrozenSubscribers(State):
    name = "frozen-subscribers"
    options = FAST_COMMITS + "mon_session_timeout = 10\n"
    seconds = 64
    clients = ("frozen_subscribers", "long_lines")

    def equivalent_seconds(self) -> float:
        return time.monotonic() * 300 / 10


class Healthy(WithOSDs):
    """The soak: writes, snapshots, key rotation, trims and scrubs, and restarts of random daemons."""

    name = "healthy"
    options = FAST_COMMITS + "auth_service_ticket_ttl = 30\nauth_mon_ticket_ttl = 30\nmon_scrub_interval = 10\n"
    seconds = 120
    watched = ("mon.a", "mon.b")
    clients = ("snapshots", "writes", "routine")
    seconds_per_event = 300
    _seconds_between_restarts = 15

    def prepare(self) -> None:
        super().prepare()
        self.start_manager()
        self._random = random.Random(1)
        self._last_restart = time.monotonic()

    def step(self) -> None:
        if time.monotonic() < self._last_restart + self._seconds_between_restarts:
            return
        name = self._random.choice(["mon.c", "mgr.x", *self.osds])
        # A memstore is written out only on a clean exit.
        (self.cluster.stop if name in self.osds else self.cluster.kill)(name)
        self.cluster.launch(name)
        self._last_restart = time.monotonic()

    def heal(self) -> None:
        self.wait_until_clean()


STATES = [
    *(MonitorDown, SiteDown, NoQuorum, OneWayPartition, PeerNotReading),
    *(AllOSDsDown, FlappingOSD, UncleanPGs, NoManager, LaggyMDS),
    *(Visitors, WrongKey, FrozenSubscribers, Healthy),
]
