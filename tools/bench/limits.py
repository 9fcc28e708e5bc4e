"""The results of tools/bench/commands, and the limits that they must meet."""

from collections.abc import Iterator
from dataclasses import dataclass

from inputs import USUAL
from jobs import Cost
from table import number
from timing import Usage

MB = 1_000_000
MEMORY_LIMIT = 100 * MB
LONGEST_SILENCE = 2
HEADER = ("| job | source | ten times the | usual | large | factor | Ceph, large | peak memory | misses |\n"
          "| --- | --- | --- | ---: | ---: | ---: | ---: | ---: | --- |")


@dataclass
class Result:
    """One job on one input."""

    job: str
    source: str
    dimension: str
    own: Usage
    ceph: Usage | None
    cost: Cost
    streams: bool


class Results:
    """All results of a run. Each large input is compared with the usual one."""

    def __init__(self) -> None:
        self.all: list[Result] = []

    def _usual(self, result: Result) -> Usage:
        return next(other.own for other in self.all if (other.job, other.source, other.dimension) == (result.job, result.source, USUAL))

    def _shares(self, result: Result) -> Iterator[tuple[str, float]]:
        """Each limit that applies, and the result as a multiple of it."""
        if result.ceph:
            yield "Ceph's CPU time", result.own.cpu_seconds / result.ceph.cpu_seconds
        yield "growth", result.own.cpu_seconds / self._usual(result).cpu_seconds / result.cost.value
        if result.streams:
            yield "memory", result.own.memory / MEMORY_LIMIT
        yield "progress", result.own.silence / LONGEST_SILENCE

    def misses(self, result: Result) -> list[str]:
        return [limit for limit, share in self._shares(result) if share > 1]

    def worst_first(self) -> list[Result]:
        return sorted(self.all, key=lambda result: -max(share for _, share in self._shares(result)))

    def row(self, result: Result) -> str:
        def time(usage: Usage | None) -> str:
            return f"{number(usage.cpu_seconds * 1000)} ms" if usage else ""

        usual = self._usual(result)
        cells = [f"`{result.job}`", result.source, "" if result.dimension == USUAL else result.dimension, time(usual), time(result.own),
                 f"{result.own.cpu_seconds / usual.cpu_seconds:.1f}", time(result.ceph),
                 f"{result.own.memory / MB:.0f} MB" if result.own.memory else "", ", ".join(self.misses(result))]
        return f"| {' | '.join(cells)} |"
