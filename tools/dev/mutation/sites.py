"""Finds the lines of Swift code that can be mutated, and the code that switches each mutation on at run time."""

import random
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

AREAS = {
    "consensus": ["Sources/Monitor/Consensus", "Sources/Monitor/ConsensusTypes"],
    "store": ["Sources/Store/MonitorStore", "Sources/Store/StoreModel", "Sources/Store/DatabaseReader", "Sources/Store/LevelDBWriter"],
    "services": ["Sources/Monitor/MonitorServices"],
    "messenger": ["Sources/Ceph/Messenger"],
}
# Stands for the mutation's number in the switched code.
NUMBER = "<N>"

CONDITION = re.compile(r"\s*(?:if (.*?) \{|guard (.*?) else \{)")
STATEMENT = re.compile(r"\s+(?!\w+\(set\)|init\()(?:try )?[a-z][\w.?\[\]]*(?:\(.*\)| [-+&]*= .*[^\s,=(\[{])")
DECLARATION = re.compile(r"\s*(?:@\w+ )*(?:[a-z]+ )*(func|init|var|subscript|deinit)\b.*[{(]$")
BOUNDARIES = {" < ": " <= ", " <= ": " < ", " > ": " >= ", " >= ": " > "}
# Log lines and the program's own assertions are not results.
IGNORED = re.compile(r"^\s*(//|#)|\blog\(|precondition|assert|fatalError")


@dataclass(frozen=True)
class Site:
    path: str
    line: int
    description: str
    switched: str


def clauses(condition: str) -> Iterator[str]:
    """The Boolean clauses of a condition, without its bindings."""
    depth = 0
    start = 0
    for index, character in enumerate(condition + ","):
        depth += (character in "([{") - (character in ")]}")
        if character == "," and depth == 0:
            clause = condition[start:index].strip()
            start = index + 1
            if not re.match(r"(let|var|case) ", clause):
                yield clause


def condition_changes(text: str) -> Iterator[tuple[str, str]]:
    match = CONDITION.match(text)
    if not match or '"' in match[0] or "{" in (match[1] or match[2]):
        return
    for clause in clauses(match[1] or match[2]):
        variants = ["true", "false"]
        # Both versions of a clause are evaluated, so it must not call anything.
        if "(" not in clause:
            variants += [clause.replace(old, new, 1) for old, new in BOUNDARIES.items() if old in clause]
        for variant in variants:
            switched = re.sub(
                rf"(?<=if )(?:{re.escape(clause)})(?=,| \{{)|(?:(?<=guard )|(?<=, )){re.escape(clause)}(?=,| else| \{{)",
                f"mutated({NUMBER}, {clause}, {variant})".replace("\\", "\\\\"), text, count=1)
            yield f"`{clause}` becomes `{variant}`", switched


def offset_changes(text: str) -> Iterator[tuple[str, str]]:
    match = re.search(r"(?<=[\w)] [+-] )1\b(?!\.\d)|(?<=[\w)] &[+-] )1\b", text)
    if match and not re.search(r'"|static let', text):
        switched = f"{text[:match.start()]}(isMutated({NUMBER}) ? 0 : 1){text[match.end():]}"
        yield f"1 becomes 0 in `{text.strip()}`", switched


def indentation(line: str) -> int:
    return len(line) - len(line.lstrip())


def is_removable(lines: list[str], index: int) -> bool:
    """Whether a line is a whole statement, and neither initializes a value nor is the value of its block."""
    text, before, after = lines[index], lines[index - 1].strip(), lines[index + 1].strip()
    if not STATEMENT.fullmatch(text) or text.count("(") != text.count(")") or text.count("{") != text.count("}"):
        return False
    is_assignment = re.match(r"\s+(\w+) = ", text)
    if is_assignment and any(re.search(rf"\b(let|var) {is_assignment[1]}: [^=]*$", line) for line in lines[max(index - 40, 0):index]):
        return False
    if before.endswith((",", "(", "[", "=", "?", "guard", "if", "return")) or lines[index + 1][indentation(text):][:1] in " .":
        return after == "}" and before.endswith((")", "}"))
    return not (before.endswith((":", "{", " in")) and after.startswith(("}", "case ", "default")))


def in_initializer(lines: list[str], index: int) -> bool:
    declarations = (DECLARATION.match(line) for line in reversed(lines[:index]) if indentation(line) < indentation(lines[index]))
    return next((match[1] == "init" for match in declarations if match and match[1] != "var"), False)


def sites_of(root: Path, file: Path) -> Iterator[Site]:
    lines = file.read_text().split("\n")
    for index, text in enumerate(lines[:-1]):
        if IGNORED.search(text):
            continue
        changes = [*condition_changes(text), *offset_changes(text)]
        if is_removable(lines, index) and not in_initializer(lines, index):
            changes.append((f"`{text.strip()}` is removed", f"if !isMutated({NUMBER}) {{ {text.strip()} }}"))
        for description, switched in changes:
            yield Site(str(file.relative_to(root)), index + 1, description, switched)


def draw(root: Path, count: int, seed: int) -> list[Site]:
    """Draws from each area in turn, and at most one mutation per line."""
    dice = random.Random(seed)
    pools = []
    for directories in AREAS.values():
        files = sorted(file for directory in directories for file in (root / directory).rglob("*.swift"))
        sites = [site for file in files for site in sites_of(root, file)]
        dice.shuffle(sites)
        pool = list({(site.path, site.line): site for site in sites}.values())
        dice.shuffle(pool)
        pools.append(pool)
    return [site for group in zip(*pools, strict=False) for site in group][:count]
