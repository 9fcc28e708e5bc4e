"""Extracts the commands of the operator's manual."""

import re
from pathlib import Path

from lab.commands import REPOSITORY, require

PAGES = REPOSITORY / "docs/operating"
# Every command in a code block of these pages must be run.
TASK_PAGES = ("create", "replace", "add-and-remove", "move", "upgrade", "keys", "full-disks")


def snippets(path: Path) -> tuple[list[str], list[str]]:
    """Returns the code blocks and the code spans of a page. A block with prompts yields each of its commands."""
    parts = path.read_text().split("```")
    blocks = []
    for block in parts[1::2]:
        blocks += re.findall(r"^\$ (.*)$", block, flags=re.MULTILINE) or [block.partition("\n")[2]]
    return blocks, [" ".join(span.split()) for prose in parts[::2] for span in re.findall(r"`([^`]+)`", prose)]


class Manual:
    def __init__(self) -> None:
        self._unused = {block for page in TASK_PAGES for block in snippets(PAGES / f"{page}.md")[0]}

    def take(self, page: str, part: str, changes: dict[str, str] | None = None) -> str:
        """Returns the first code that contains `part`, with the names and addresses that a reader would change."""
        blocks, spans = snippets(PAGES / f"{page}.md")
        matches = [text for text in blocks + spans if part in text]
        require(matches, f"{page}.md has no code with `{part}`")
        text = matches[0]
        self._unused.discard(text)
        for pattern, replacement in (changes or {}).items():
            text = re.sub(pattern, replacement, text)
        return text

    def require_all_used(self) -> None:
        require(not self._unused, f"these recipes were not run: {self._unused}")
