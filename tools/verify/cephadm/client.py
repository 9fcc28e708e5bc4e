"""A RADOS client that writes objects and reads them back. Runs on a test host.

  client.py write    writes until it is killed, and appends each acknowledged object to the journal
  client.py verify   reads every object in the journal, and prints the times of their writes as JSON
"""

import itertools
import json
import random
import sys
import time
from pathlib import Path
from typing import Any

import rados  # type: ignore[import-not-found]

JOURNAL = Path("/root/client.journal")
WRITES_PER_SECOND = 4


def contents(number: int) -> bytes:
    generator = random.Random(number)
    return generator.randbytes(generator.randrange(1, 16384))


def check(pool: Any, number: int) -> None:
    if pool.read(str(number), 1 << 20) != contents(number):
        sys.exit(f"object {number} has the wrong contents")


def acknowledgement_times() -> list[float]:
    """Line N of the journal is the time at which object N was acknowledged. The last line may be incomplete."""
    text = JOURNAL.read_text() if JOURNAL.exists() else ""
    return [float(line) for line in text.split("\n")[:-1]]


def write(pool: Any) -> None:
    with JOURNAL.open("a", buffering=1) as journal:
        for number in itertools.count(len(acknowledgement_times())):
            pool.write_full(str(number), contents(number))
            journal.write(f"{time.time()}\n")
            check(pool, random.randint(0, number))
            time.sleep(1 / WRITES_PER_SECOND)


def verify(pool: Any) -> None:
    times = acknowledgement_times()
    for number in range(len(times)):
        check(pool, number)
    print(json.dumps(times))


if __name__ == "__main__":
    action = {"write": write, "verify": verify}[sys.argv[1]]
    with rados.Rados(conffile="/root/client.conf") as cluster, cluster.open_ioctx("data") as data:
        action(data)
