"""The inputs of tools/bench/commands: a usual cluster, and clusters that are ten times as large in one dimension."""

import base64
import json
import os
import random
import shutil
import struct
import time
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from lab.cluster import Cluster
from lab.commands import require, run, wait_for
from lab.roots import Root
from stores import copy_store
from timing import Usage, cpu_seconds_of, peak_memory_of

USUAL = "usual"
SIZES = {"osdmaps": 100, "keys": 5000, "config-keys": 1000, "options": 300, "pools": 20, "snapshots": 200, "log": 2000,
         "blocklist": 2000, "upmaps": 400, "days": 3}
OSDS = 150
# No osdmap is trimmed, as while a PG is unclean, and the simulated OSDs stay up after they have exited.
SETTINGS = ("mon_keyvaluedb = rocksdb", "mon_min_osdmap_epochs = 1000000", "mon_osd_report_timeout = 1000000",
            "mon_max_pg_per_osd = 1000", "paxos_min_wait = 0.001", "mon_cluster_log_file = $run_dir/cluster.$id.log")
# The options that limit the Paxos log.
PAXOS_LOG = ("paxos_min", "paxos_trim_min")
# Each line is a list of commands, and the number of them that may be in flight. `ceph` would start too slowly.
CLIENT = """
import concurrent.futures, json, rados, sys
def send(command):
    data = command.pop("input", "").encode()
    status, _, message = cluster.mon_command(json.dumps(command), data)
    assert status == 0, (command, message)
with rados.Rados(conffile="") as cluster:
    for line in sys.stdin:
        commands, width = json.loads(line)
        with concurrent.futures.ThreadPoolExecutor(width) as pool:
            list(pool.map(send, commands))
        print(flush=True)
"""
Command = dict[str, object]


@dataclass(frozen=True)
class Programs:
    """A directory with the programs of a build or of a release."""

    directory: Path

    def __getitem__(self, name: str) -> str:
        found = [path for path in (self.directory / name, self.directory / f"{name}-{os.uname().machine}") if path.exists()]
        require(found, f"{name} not found in {self.directory}; run `swift build -c release`, or pass --programs")
        return str(found[0])


class Lab(Cluster):
    """A cluster with one monitor of either kind, and a client that stays connected."""

    def __init__(self, directory: Path, root: Root, programs: Programs) -> None:
        super().__init__(directory, root, programs["monctl"])
        self.programs = programs
        self.data = directory / "mon.a"

    def start_monitor(self, store: Path, program: Sequence[str]) -> None:
        """Starts mon.a on a copy of a store."""
        self.close()
        shutil.rmtree(self.data, ignore_errors=True)
        copy_store(store, self.data)
        self.start_daemons("mon.a", program=program)
        wait_for("the quorum", lambda: self.query("fsid"), 120, pause=0.1)
        self.start("client", *self.root.command("python3", "-c", CLIENT), is_interactive=True)
        self.send([])

    def send(self, commands: Iterable[Command], width: int = 1) -> None:
        client = self.processes["client"]
        assert client.stdin and client.stdout
        client.stdin.write(json.dumps([list(commands), width]).encode() + b"\n")
        require(client.stdout.readline(), f"a command failed:\n{self.last_output('client')}")

    def set_proposal_interval(self, seconds: float) -> None:
        self.send([{"prefix": "config set", "who": "mon", "name": "paxos_propose_interval", "value": str(seconds)}])

    def cpu_seconds(self, name: str) -> float:
        return cpu_seconds_of(self.processes[name].pid)

    def wait_until_idle(self, name: str, seconds: float) -> None:
        """Waits for a period in which a process uses under 1% of a core."""
        def is_idle() -> bool:
            before = self.cpu_seconds(name)
            time.sleep(seconds)
            return self.cpu_seconds(name) - before < seconds / 100

        wait_for(f"an idle {name}", is_idle, pause=0)


def keyring(names: Iterable[str]) -> str:
    def key() -> str:
        return base64.b64encode(struct.pack("<HIIH", 1, 1_700_000_000, 0, 16) + os.urandom(16)).decode()

    return "".join(f'[{name}]\nkey = {key()}\ncaps mon = "profile rbd"\ncaps osd = "profile rbd pool={name}"\n' for name in names)


def blocklist_entry(number: int) -> Command:
    address = f"10.0.{number // 250 % 250}.{number % 250 + 1}:0/{number * 2654435761 % 2**32}"
    return {"prefix": "osd blocklist", "blocklistop": "add", "addr": address, "expire": 1e7}


def reweight(number: int) -> Command:
    return {"prefix": "osd reweight", "id": number * 37 % OSDS, "weight": 0.99 + number % 499 / 50000}


def option(number: int) -> Command:
    return {"prefix": "config set", "who": f"osd.{number}", "name": "osd_max_backfills", "value": "2"}


def config_key(number: int) -> Command:
    return {"prefix": "config-key set", "key": f"mgr/bench/{number}", "val": os.urandom(500).hex()}


def upmaps(lab: Lab) -> Iterator[Command]:
    """Commands that each move one replica of another PG within its host."""
    osdmap = lab.directory / "osdmap"
    lab.must(f"osd getmap -o {osdmap}")
    hosts = [node["children"] for node in lab.query("osd tree")["nodes"] if node["type"] == "host"]
    neighbors = {osd: host[index - 1] for host in hosts for index, osd in enumerate(host)}
    for line in lab.run("osdmaptool", osdmap, "--test-map-pgs-dump", "--pool", 1).splitlines():
        if line.startswith("1."):
            osd = json.loads(line.split()[1])[-1]
            yield {"prefix": "osd pg-upmap-items", "pgid": line.split()[0], "id": [osd, neighbors[osd]]}


class Input:
    """One cluster in each of its forms: `rocksdb`, `leveldb`, `backup` and an encrypted `archive`."""

    def __init__(self, directory: Path, dimension: str, scale: float) -> None:
        self.dimension = dimension
        self.directory = directory / dimension
        self.sizes = {name: max(2, round(size * scale)) * (10 if name == dimension else 1) for name, size in SIZES.items()}
        # The store before the growth, with booted OSDs.
        self.booted = directory / "booted"
        self.archive_key = directory / "archive-key"
        self._certificate = directory / "certificate"

    def __truediv__(self, name: str) -> Path:
        return self.directory / name

    @property
    def facts(self) -> dict[str, int]:
        """The newest osdmap epoch and Paxos version."""
        return dict(json.loads((self / "facts").read_text()))

    @property
    def follower(self) -> Usage:
        """The cost of `monctl follow` during the growth."""
        return Usage(**json.loads((self / "follower").read_text()))

    def prepare(self, lab: Lab) -> None:
        """Creates the files, unless an earlier run has left them."""
        if not self.booted.exists():
            self._boot(lab)
        if not (self / "facts").exists():
            shutil.rmtree(self.directory, ignore_errors=True)
            self.directory.mkdir()
            self._grow(lab)

    def _boot(self, lab: Lab) -> None:
        monitor = [lab.programs["swift-ceph-mon"]]
        lab.create_monitors(monitor, "\n".join(SETTINGS), ["127.0.0.1"])
        lab.start_daemons("mon.a", program=monitor)
        wait_for("the quorum", lambda: lab.query("fsid"), 60, pause=0.1)
        run(lab.programs["monbench"], "fleet", lab.conf, "--osds", OSDS, "--scenarios", "boot", "--seconds", 1)
        lab.must("osd set-require-min-compat-client luminous")
        lab.stop("mon.a")
        # A passphrase would add the same half second of key derivation to every job.
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=bench", "-keyout", self.archive_key,
            "-out", self._certificate)
        shutil.move(lab.data, self.booted)

    def _grow(self, lab: Lab) -> None:
        lab.start_monitor(self.booted, [lab.programs["swift-ceph-mon"]])
        self._add_objects(lab)
        self._add_days(lab)
        self._follow(lab)
        self._add_epochs(lab)
        (self / "follower").write_text(json.dumps(vars(self._stop_following(lab))))
        lab.must(f"-k {lab.data}/keyring backup --to {self / 'backup'}", f"osd getmap -o {self / 'osdmap'}")
        (self / "upmaps").write_text("".join(f"osd rm-pg-upmap-items {item['pgid']}\n"
                                             for item in lab.query("osd dump")["pg_upmap_items"][::8]))
        report = lab.query("report")
        lab.stop("mon.a")
        shutil.move(lab.data, self / "rocksdb")
        tool = lab.programs["monstore-tool"]
        # A write moves the write-ahead log into a table. The log's length is chance, and would distort the growth.
        run(tool, self / "rocksdb", "set", "monitor", "bench", "ver", 1, "--no-undo")
        run(tool, self / "rocksdb", "rm", "monitor", "bench", "--no-undo")
        run(tool, self / "rocksdb", "store-copy", self / "leveldb", 128, "leveldb")
        copy_store(self / "rocksdb", lab.data)
        run(tool, lab.data, "rm-prefix", "auth", "--undo-file", self / "trace")
        (self / "facts").write_text(json.dumps({"epoch": report["osdmap"]["epoch"], "paxos": report["paxos"]["last_committed"]}))

    def _add_objects(self, lab: Lab) -> None:
        """Adds most objects in a few large versions, so that their number does not change that of the osdmaps."""
        sizes = self.sizes
        lab.set_proposal_interval(0.2)
        lab.send([{"prefix": "auth import", "input": keyring(f"client.user{number}" for number in range(sizes["keys"]))}])
        lab.send(({"prefix": "osd pool create", "pool": f"bench{number}", "pg_num": 8} for number in range(sizes["pools"])), 500)
        lab.send(({"prefix": "osd pool mksnap", "pool": "bench0", "snap": f"snap{number}"} for number in range(sizes["snapshots"])), 500)
        lab.send(list(upmaps(lab))[:sizes["upmaps"]], 500)
        lab.send(map(blocklist_entry, range(sizes["blocklist"])), 500)
        lab.send(({"prefix": "log", "logtext": [f"slow request {os.urandom(40).hex()}"]} for _ in range(sizes["log"])), 500)
        lab.set_proposal_interval(0.001)

    def _add_days(self, lab: Lab) -> None:
        """Adds the archive's earlier segments. A follower starts one every day, but also when it has missed trimmed commits."""
        lab.send({"prefix": "config set", "who": "mon", "name": name, "value": "5"} for name in PAXOS_LOG)
        for _ in range(self.sizes["days"] - 1):
            self._follow(lab)
            self._stop_following(lab)
            lab.send({"prefix": "config-key set", "key": "counter", "val": str(number)} for number in range(30))
        lab.send({"prefix": "config rm", "who": "mon", "name": name} for name in PAXOS_LOG)

    def _add_epochs(self, lab: Lab) -> None:
        """Writes the options and config keys in random order between the epochs, which scatters them over the archive."""
        epochs = max(10, self.sizes["osdmaps"] - lab.query("osd stat")["epoch"])
        commands = [*map(option, range(self.sizes["options"])), *map(config_key, range(self.sizes["config-keys"]))]
        random.Random(1).shuffle(commands)
        for number in range(epochs):
            lab.send([blocklist_entry(60000 + number) if number % 10 == 0 else reweight(number)])
            lab.send(commands[number::epochs], 16)

    def _follow(self, lab: Lab) -> None:
        archive = self / "archive"
        segments = len(list(archive.glob("*.zst")))
        lab.start("follower", lab.programs["monctl"], "-k", lab.data / "keyring", "follow", archive,
                  "--archive-key", self.archive_key, "--recipient", self._certificate)
        wait_for("a new segment", lambda: len(list(archive.glob("*.zst"))) > segments == len(list(archive.glob("*.events"))), pause=0.05)

    def _stop_following(self, lab: Lab) -> Usage:
        # The follower polls twice a second.
        lab.wait_until_idle("follower", 0.6)
        usage = Usage(0, lab.cpu_seconds("follower"), peak_memory_of(lab.processes["follower"].pid))
        lab.stop("follower")
        return usage
