"""The jobs of tools/bench/commands."""

import enum
import re
from collections.abc import Callable
from dataclasses import dataclass

from inputs import SIZES, Command, blocklist_entry, config_key, keyring, option, reweight

EVERY_DIMENSION = tuple(SIZES)
# The dimensions that change the number of keys or bytes most. A job that decodes no value depends on nothing else.
BULK = ("osdmaps", "config-keys")
MAP = ("pools", "snapshots", "blocklist", "upmaps")
ENGINES = ("rocksdb", "leveldb")
EVERY_SOURCE = (*ENGINES, "backup", "archive")
MONSTORE = "ceph-monstore-tool {store} "
KVSTORE = "ceph-kvstore-tool {source} {store}/store.db "


class Cost(enum.Enum):
    """How a job's cost may grow. The value is the highest factor for ten times the input."""

    LINEAR = 12
    # The job concerns one object.
    CONSTANT = 2


@dataclass(frozen=True)
class Job:
    """A command line of monstore-tool or monctl, and that of Ceph's program for the same job.

    `Bench._run` in tools/bench/commands defines the words in braces.
    """

    line: str
    ceph: str = ""
    dimensions: tuple[str, ...] = BULK
    sources: tuple[str, ...] = ENGINES
    cost: Cost = Cost.LINEAR
    # False if the job's result needs a decoded cluster in memory.
    streams: bool = True
    writes: bool = False
    statuses: tuple[int, ...] = (0,)

    @property
    def name(self) -> str:
        return re.sub(r"{(\w+)}", lambda match: match[1].upper(), self.line.removeprefix("{store} "))


def analysis(line: str, dimensions: tuple[str, ...] = EVERY_DIMENSION, streams: bool = False) -> Job:
    """A job that decodes values, which Ceph has no program for."""
    return Job(line, dimensions=dimensions, sources=("rocksdb", "backup", "archive"), streams=streams, statuses=(0, 1, 2, 3))


def key_job(line: str, tool: str = KVSTORE, cost: Cost = Cost.LINEAR, writes: bool = False) -> Job:
    """A job with the same words in Ceph's tool, which writes no undo file."""
    return Job("{store} " + line, tool + line.removesuffix(" --no-undo"), cost=cost, writes=writes)


STORE_JOBS = (
    analysis("{store} check", streams=True),
    analysis("{store} summary", streams=True),
    analysis("{store} ask status"),
    analysis("{store} ask osd dump", MAP),
    analysis("{store} ask auth ls", ("keys",)),
    analysis("{store} ask config dump", ("options",)),
    analysis("{store} history", streams=True),
    analysis("{store} history --since 1s", streams=True),
    analysis("{store} blame osd 0", ("osdmaps", "log", "days", *MAP), streams=True),
    analysis("{store} blame pool bench0", ("osdmaps", "pools", "snapshots"), streams=True),
    analysis("{store} blame auth client.user1", ("keys", "days"), streams=True),
    analysis("{store} blame config osd.1 osd_max_backfills", ("options", "config-keys"), streams=True),
    analysis("{store} undelete --from {old}"),
    analysis("{store} plan osd out 3", ("osdmaps", "keys", *MAP)),
    analysis("{store} plan --file {upmaps}", ("upmaps",)),
    analysis("{store} report --html", ("keys", "pools", "log", "days")),
    analysis("{store} diff osdmap 5 {epoch}", ("osdmaps", *MAP)),
    Job("{store} undelete --from 1s", dimensions=("osdmaps", "days"), sources=("archive",), streams=False),
    Job("{store} compare {old}", dimensions=("keys", *BULK), sources=("rocksdb",), streams=False),
    Job("{new} rescue --old {store} --members a --yes", dimensions=("keys", "log", "days"), sources=("leveldb", "archive"), streams=False),
    Job("recover {store} --root {empty} --into {new} --members a --yes --no-start --without-newer-maps",
        sources=("backup",), streams=False),
    Job("gather {new} --root {host}", sources=("rocksdb",)),
    Job("{store} get osdmap --out {new}", MONSTORE + "get osdmap -- --out {new}", ("osdmaps",), EVERY_SOURCE, Cost.CONSTANT),
    Job("{store} get osdmap --readable", MONSTORE + "get osdmap -- --readable", MAP, ("rocksdb",)),
    Job("{store} dump-keys", MONSTORE + "dump-keys", sources=EVERY_SOURCE),
    Job("{store} dump-paxos --start {paxos} --end {paxos}", MONSTORE + "dump-paxos -- --start {paxos} --end {paxos}"),
    Job("{store} dump auth", KVSTORE + "dump auth", ("keys",)),
    Job("{store} dump-trace {trace}", MONSTORE + "dump-trace {trace}", ("keys",)),
    Job("decode OSDMap {osdmap} -f json", "osdmaptool {osdmap} --dump json", MAP, ("rocksdb",)),
    Job("{store} show-versions --map-type osdmap", MONSTORE + "show-versions -- --map-type osdmap", cost=Cost.CONSTANT),
    Job("{store} monmap", cost=Cost.CONSTANT),
    Job("{store} monmap --add b=127.0.0.2 --yes", dimensions=("config-keys",), writes=True),
    Job("completion bash", dimensions=(), sources=("rocksdb",)),
    key_job("list"),
    Job("{store} list-crc", KVSTORE + "list-crc", sources=EVERY_SOURCE),
    key_job("exists osdmap last_committed", cost=Cost.CONSTANT),
    key_job("crc osdmap last_committed", cost=Cost.CONSTANT),
    key_job("get-size", cost=Cost.CONSTANT),
    key_job("store-crc {new}"),
    Job("{store} stats", KVSTORE + "stats", sources=("rocksdb",)),
    Job("{store} histogram", KVSTORE + "histogram", sources=("rocksdb",)),
    key_job("set bench key ver 1 --no-undo", cost=Cost.CONSTANT, writes=True),
    key_job("rm osdmap last_committed --no-undo", cost=Cost.CONSTANT, writes=True),
    key_job("rm-prefix osdmap --no-undo", writes=True),
    Job("{store} rm-prefix osdmap", dimensions=("osdmaps",), writes=True),
    Job("{store} replay-trace {trace} --no-undo", dimensions=("keys",), writes=True),
    Job("{store} random-gen --no-undo", MONSTORE + "random-gen", ("osdmaps",), writes=True),
    Job("{store} store-copy {empty}", MONSTORE + "store-copy {empty} --mon-keyvaluedb={source}"),
    Job("{store} convert --to rocksdb --into {new} --yes", sources=("leveldb",)),
    key_job("compact", writes=True),
    key_job("compact-prefix osdmap", writes=True),
    key_job("compact-range osdmap full_1 full_5", writes=True),
    # As with Ceph's tool, all osdmaps become one Paxos value.
    Job("{store} rebuild --keyring {store}/keyring --yes --no-undo", dimensions=("osdmaps",), sources=("rocksdb",), streams=False,
        writes=True),
    Job("{store} repair --into {new} --yes", sources=("leveldb",)),
    key_job("destructive-repair", writes=True),
    Job("{store} rewrite-crush --good-epoch=-10 --no-undo", MONSTORE + "rewrite-crush -- --good-epoch=-10", ("osdmaps", "blocklist"),
        ("rocksdb",), writes=True),
)

CLIENT_JOBS = (
    Job("status", "ceph status", EVERY_DIMENSION, cost=Cost.CONSTANT),
    Job("osd dump -f json", "ceph osd dump -f json", MAP),
    Job("auth ls", "ceph auth ls", ("keys",)),
    Job("tell mon.a version", "ceph tell mon.a version", ()),
    Job("daemon {socket} mon_status", "ceph daemon {socket} mon_status", ()),
    Job("help osd pool", "ceph osd pool --help", ()),
    Job("completion bash", dimensions=()),
    Job("doctor", statuses=(0, 1, 2)),
    Job("plan osd out 3", dimensions=("keys", "options", *MAP), streams=False, statuses=(0, 1, 2, 3)),
    Job("backup --to {new} -k {store}/keyring", dimensions=EVERY_DIMENSION),
    Job("move-monitors a=127.0.0.2 --dry-run", dimensions=()),
)
# This job is measured while an input grows.
FOLLOW = Job("follow", dimensions=EVERY_DIMENSION)


@dataclass(frozen=True)
class MonitorJob:
    """A command whose cost in the monitor is measured."""

    name: str
    dimension: str
    # Returns the command for one of several repetitions, given the size of the dimension.
    command: Callable[[int, int], Command]
    cost: Cost = Cost.CONSTANT
    repetitions: int = 5


MONITOR_JOBS = (
    MonitorJob("osd reweight", "osdmaps", lambda number, _: reweight(number + 250)),
    MonitorJob("auth get-or-create", "keys", lambda number, _: {
        "prefix": "auth get-or-create", "entity": f"client.new{number}", "caps": ["mon", "allow r"]}),
    MonitorJob("auth caps", "keys", lambda number, _: {"prefix": "auth caps", "entity": f"client.user{number}", "caps": ["mon", "allow r"]}),
    MonitorJob("auth rm", "keys", lambda number, _: {"prefix": "auth rm", "entity": f"client.user{number}"}),
    MonitorJob("auth export", "keys", lambda *_: {"prefix": "auth export"}, Cost.LINEAR, 2),
    MonitorJob("auth import", "keys", lambda _, size: {
        "prefix": "auth import", "input": keyring(f"client.more{number}" for number in range(size))}, Cost.LINEAR, 1),
    MonitorJob("config-key set", "config-keys", lambda number, _: config_key(number)),
    MonitorJob("config-key rm", "config-keys", lambda number, _: {"prefix": "config-key rm", "key": f"mgr/bench/{number}"}),
    MonitorJob("config set", "options", lambda number, size: option(size + number)),
    MonitorJob("osd pool create", "pools", lambda number, _: {"prefix": "osd pool create", "pool": f"new{number}", "pg_num": 8}),
    MonitorJob("osd pool set", "pools", lambda number, _: {
        "prefix": "osd pool set", "pool": "bench1", "var": "recovery_priority", "val": str(number + 1)}),
    MonitorJob("osd pool mksnap", "snapshots", lambda number, _: {"prefix": "osd pool mksnap", "pool": "bench0", "snap": f"new{number}"}),
    MonitorJob("log", "log", lambda number, _: {"prefix": "log", "logtext": [f"line {number}"]}),
    MonitorJob("osd blocklist add", "blocklist", lambda number, _: blocklist_entry(50000 + number)),
    MonitorJob("osd rm-pg-upmap-items", "upmaps", lambda number, _: {"prefix": "osd rm-pg-upmap-items", "pgid": f"1.{number}"}),
)
