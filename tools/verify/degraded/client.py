"""client.py EVENT COUNTER: repeats one kind of event with librados, and appends a byte to the file COUNTER for each."""

import contextlib
import json
import os
import signal
import sys
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any

import rados  # type: ignore[import-not-found]


def connect(**options: str) -> Any:
    cluster = rados.Rados(conffile=os.environ["CEPH_CONF"], conf=options)
    try:
        cluster.connect()
    except rados.Error:
        cluster.shutdown()
        raise
    return cluster


def command(cluster: Any, prefix: str, **arguments: object) -> bytes:
    status, output, message = cluster.mon_command(json.dumps({"prefix": prefix, **arguments}), b"")
    if status:
        raise rados.Error(f"{prefix}: {message}", errno=-status)
    return bytes(output)


def routine() -> Iterator[None]:
    """The queries of a monitoring system, a log line and a commit."""
    cluster = connect()
    while True:
        for query in ("status", "health", "fs dump"):
            command(cluster, query)
        command(cluster, "config-key set", key="routine", val=f"{time.time():.3f}")
        command(cluster, "log", logtext=["routine"])
        yield
        time.sleep(0.05)


def snapshots() -> Iterator[None]:
    pool = connect().open_ioctx("data")
    while True:
        pool.remove_self_managed_snap(pool.create_self_managed_snap())
        yield


def writes() -> Iterator[None]:
    pool = connect().open_ioctx("data")
    while True:
        data = os.urandom(4096)
        pool.write_full("object", data)
        if pool.read("object") != data:
            sys.exit("an object has read back differently")
        yield
        time.sleep(0.1)


def flaps() -> Iterator[None]:
    """Marks osd.0 down, which then boots again by itself."""
    cluster = connect()
    while True:
        command(cluster, "osd down", ids=["0"])
        while not json.loads(command(cluster, "osd info", id=0, format="json"))["up"]:
            time.sleep(0.05)
        yield


def visits() -> Iterator[None]:
    while True:
        cluster = connect()
        command(cluster, "health")
        cluster.shutdown()
        yield


def manager_queries() -> Iterator[None]:
    """Clients that send a manager's commands to a monitor, and give up."""
    while True:
        cluster = connect(rados_mon_op_timeout="1")
        threads = [threading.Thread(target=cluster.mon_command, args=('{"prefix": "pg stat"}', b"")) for _ in range(100)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
            yield
        cluster.shutdown()


def wrong_keys() -> Iterator[None]:
    while True:
        with contextlib.suppress(rados.PermissionDeniedError, rados.PermissionError):
            connect(keyring="/dev/null", key="AQAAAAAAAAAAABAAAAAAAAAAAAAAAAAAAAAAAQ==").shutdown()
            sys.exit("a client has connected with a wrong key")
        yield


def timeouts() -> Iterator[None]:
    """Clients that wait for a quorum, and give up."""
    while True:
        with contextlib.suppress(rados.Error):
            cluster = connect(client_mount_timeout="1", rados_mon_op_timeout="1")
            cluster.mon_command('{"prefix": "health"}', b"")
            cluster.shutdown()
        yield


def frozen_subscribers() -> Iterator[None]:
    """Subscribers of the log that stop reading. The monitors have closed one group before the next one comes."""
    while True:
        for _ in range(3):
            if os.fork() == 0:
                cluster = connect()
                cluster.monitor_log("debug", lambda *_: None, None)
                time.sleep(0.5)
                os.kill(os.getpid(), signal.SIGSTOP)
                os._exit(0)
            yield
        time.sleep(14)


def long_lines() -> Iterator[None]:
    cluster = connect()
    while True:
        command(cluster, "log", logtext=["x" * 16000])
        yield
        time.sleep(0.05)


EVENTS: list[Callable[[], Iterator[None]]] = [
    *(routine, snapshots, writes, flaps, manager_queries),
    *(visits, wrong_keys, timeouts, frozen_subscribers, long_lines),
]

if __name__ == "__main__":
    chosen = next(events for events in EVENTS if events.__name__ == sys.argv[1])
    with open(sys.argv[2], "ab", buffering=0) as counter:
        counter.writelines(b"." for _ in chosen())
