"""Measures monitors, and compares the second quarter of a run with the last."""

import contextlib
import os
import re
from dataclasses import dataclass, field
from pathlib import Path

from hosted import HostedCluster
from lab.commands import Failure

MIB = 1 << 20
# What may be added between the two quarters. The daemons' connections move from one monitor to another.
ALLOWED_GROWTH = {"heap": MIB, "descriptors": 12, "threads": 4}
# The bounds of tcmalloc's free objects: 32 MiB in the caches of all threads, and about 64 MiB in its transfer caches.
ALLOCATOR_BOUND = (32 + 64) * MIB
Sample = dict[str, float]


def sample_process(cluster: HostedCluster, monitor: str) -> Sample:
    heap = re.search(r"(\d+) .*Bytes in use by application", cluster.ask_daemon(monitor, "heap", heapcmd="stats"))
    if not heap:
        raise Failure(f"{monitor} reports no heap statistics")
    process = Path(f"/proc/{cluster.processes[monitor].pid}")
    status = dict(line.split(":", 1) for line in (process / "status").read_text().splitlines())
    return {
        "heap": int(heap[1]),
        "resident": int(status["RssAnon"].split()[0]) * 1024,
        "descriptors": _count_descriptors(process),
        "threads": int(status["Threads"]),
    }


def _count_descriptors(process: Path) -> int:
    """Leaves out the store's tables, whose number follows its size."""
    count = 0
    for link in (process / "fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            count += not os.readlink(link).endswith(".sst")
    return count


@dataclass
class Series:
    """The samples of one run, each with the fraction of the run at which it was taken."""

    samples: list[tuple[float, Sample]] = field(default_factory=list)

    def floor(self, quantity: str, quarter: int) -> float:
        """The minimum of a quarter. Buffers fill and drain, but a leak lifts the minimum."""
        values = [sample[quantity] for at, sample in self.samples if quantity in sample and min(int(at * 4), 3) == quarter - 1]
        if not values:
            raise Failure(f"no sample of {quantity} in quarter {quarter}: the host is too slow for so short a run")
        return min(values)

    def growth(self, quantity: str) -> float:
        return self.floor(quantity, 4) - self.floor(quantity, 2)

    def problems(self, cache_bytes: int) -> list[str]:
        """For the samples of a process."""
        found = [
            f"{quantity} grew from {self.floor(quantity, 2):.0f} to {self.floor(quantity, 4):.0f}"
            for quantity, allowed in ALLOWED_GROWTH.items()
            if self.growth(quantity) > allowed + (cache_bytes if quantity == "heap" else 0)
        ]
        excess = max(sample["resident"] - sample["heap"] for _, sample in self.samples)
        if excess > ALLOCATOR_BOUND:
            found.append(f"resident memory was {excess / MIB:.0f} MiB above the heap in use")
        return found
