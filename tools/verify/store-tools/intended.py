"""The intended differences, from Tests/Fixtures/differential/store-tools.txt."""

import re
from dataclasses import dataclass

from lab.commands import REPOSITORY, require

PATH = REPOSITORY / "Tests/Fixtures/differential/store-tools.txt"


@dataclass(frozen=True)
class Intended:
    """An entry `CASE | DIFFERENCE`, or `CASE | DIFFERENCE | RELEASES`."""

    line: str

    def covers(self, release: str, case: str, difference: str) -> bool:
        cases, differences, *releases = self.line.split(" | ")
        is_release = not releases or release in releases[0].split()
        return is_release and bool(re.fullmatch(cases, case) and re.match(differences, difference))


def read_intended() -> list[Intended]:
    entries = []
    for paragraph in PATH.read_text().split("\n\n"):
        lines = [line for line in paragraph.splitlines() if not line.startswith("#")]
        require(paragraph.startswith("#"), f"{PATH}: the entry {lines[:1]} needs a comment with its reason")
        entries += [Intended(line) for line in lines]
    return entries
