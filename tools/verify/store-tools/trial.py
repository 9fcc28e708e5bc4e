"""Runs one case with both tools, and lists the differences. In `A -> B`, A is Ceph's and B is this project's."""

import re
import shlex
import shutil
from collections.abc import Generator, Iterator
from pathlib import Path

import stores
from cases import Case
from inputs import Inputs
from lab.commands import Result, require
from monitors import NO_START, Monitors, Outcome, has_started_before, member_names
from programs import Programs

CHECK_PASSES, CHECK_FAILS = (0, 1), (65, 66, 69)
FORECAST = re.compile(r"starts at release (?P<release>\w+).* (?:allows|creates) (?P<ours>[\w ]+) keys"
                      r"(; ceph-mon would allow only (?P<theirs>\w+( and \w+)?))?")


class Trial:
    def __init__(self, case: Case, programs: Programs, inputs: Inputs, directory: Path) -> None:
        self.case = case
        self.programs = programs
        self.inputs = inputs
        self.directory = directory
        self.original = directory / "original"

    def differences(self) -> Iterator[str]:
        self._prepare()
        theirs, their_result = self._edit("theirs")
        ours, our_result = self._edit("ours")
        if our_result.returncode != 0:
            yield from self._judge_refusal(our_result, theirs if their_result.returncode == 0 else None)
            return
        found = yield from self._judge_store(ours)
        if their_result.returncode != 0:
            yield f"accepts, and Ceph's tool {'crashes' if their_result.returncode < 0 else 'refuses'}"
            return
        expected = yield from self._judge_store(theirs)
        yield from stores.differences(self.programs, theirs, ours)
        yield from (f"result {change}" for change in _changed(expected, found))

    def _prepare(self) -> None:
        shutil.copytree(self.inputs.directory / self.case.store, self.original)
        (self.directory / "ceph.conf").write_bytes(self._expand(self.case.configuration, self.original).encode())
        for command in self.case.setup:
            self.programs.run(*shlex.split(self._expand(command, self.original)))

    def _expand(self, text: str, store: Path) -> str:
        return text.format(store=store, engine=stores.engine_of(self.original), fsid=self.inputs.fsid, inputs=self.inputs.directory,
                           case=self.directory)

    def _edit(self, side: str) -> tuple[Path, Result]:
        """Runs the commands up to the first that fails. Returns the resulting data directory, and the last command's result."""
        store, copy = self.directory / side, self.directory / f"{side}.copy"
        shutil.copytree(self.original, store)
        copy.mkdir(exist_ok=True)
        variables = {name: self._expand(value, store) for name, value in self.case.variables.items()}
        for command in self.case.commands:
            program, *words = shlex.split(self._expand(command, store))
            result = self.programs.attempt(program if side == "theirs" else "monstore-tool", *words, variables=variables)
            (self.directory / f"{side}.out").write_text(result.stdout + result.stderr)
            if result.returncode != 0:
                return store, result
        if not (copy / "store.db").exists():
            return store, result
        # ceph-kvstore-tool copies only the database.
        if not (copy / "kv_backend").exists():
            (copy / "kv_backend").write_text(f"{stores.engine_of(copy)}\n")
        return copy, result

    def _judge_refusal(self, refusal: Result, theirs: Path | None) -> Iterator[str]:
        """`theirs` is the result of Ceph's tool, if that has reported success."""
        require(0 < refusal.returncode < 124, f"monstore-tool has crashed or hung: {refusal.stderr[-1000:]}")
        message = " ".join(refusal.stderr.split())[:300]
        before = stores.checksums(self.programs, self.original)
        if stores.checksums(self.programs, self.directory / "ours") != before:
            yield f"refuses, but has changed the store: {message}"
        if theirs and stores.checksums(self.programs, theirs) == before:
            yield f"refuses, and Ceph's tool changes nothing: {message}"
        elif theirs:
            outcome = yield from self._judge_store(theirs)
            is_usable = outcome.get("crush", "denied") != "denied"
            yield f"refuses, and Ceph's result is {'usable' if is_usable else 'unusable'}: {message}"

    def _judge_store(self, store: Path) -> Generator[str, None, Outcome]:
        """Compares both monitors and `check` on a store. Returns the outcome with ceph-mon."""
        side = store.name.partition(".")[0]
        # As after --mkfs, the data directory has only the key of mon.
        sections = re.split(r"(?m)^(?=\[)", (self.inputs.directory / self.case.keyring).read_text())
        (store / "keyring").write_text("".join(section for section in sections if section.startswith("[mon.]")))
        names = member_names(self.programs, store)
        expected, found = (self._start(program, store, names) for program in ("ceph-mon", "swift-ceph-mon"))
        yield from (f"on {side}, monitor {change}" for change in _changed(expected, found))
        yield from (f"on {side}, check {complaint}" for complaint in self._judge_check(store, expected, found))
        return expected

    def _start(self, program: str, store: Path, names: list[str]) -> Outcome:
        monitors = Monitors(self.programs, self.directory / f"{store.name}.{program}", self.inputs.directory / self.case.keyring)
        configuration = self.directory / "ceph.conf" if self.case.configures_monitors else Path("/dev/null")
        try:
            return monitors.outcome() if monitors.start(program, store, names, configuration) else NO_START
        finally:
            monitors.close()

    def _judge_check(self, store: Path, expected: Outcome, found: Outcome) -> Iterator[str]:
        check = self.programs.attempt("monstore-tool", store, "check")
        require(check.returncode in CHECK_PASSES + CHECK_FAILS, f"check has exit status {check.returncode}: {check.stderr[-1000:]}")
        passes = check.returncode in CHECK_PASSES
        both_start = NO_START not in (expected, found)
        if passes and not both_start:
            yield f"passes, but {'ceph-mon' if expected == NO_START else 'swift-ceph-mon'} does not start"
        elif not passes and both_start and not self.case.corrupts:
            yield f"fails, but both monitors start: {(check.stdout + check.stderr).splitlines()[0][:300]}"
        elif passes and not has_started_before(self.programs, store):
            yield from _judge_forecast(check.stdout, expected, found)


def _judge_forecast(report: str, expected: Outcome, found: Outcome) -> Iterator[str]:
    """The warning about the first start must name the release and the ciphers at which the monitors have started."""
    forecast = FORECAST.search(report)
    if not forecast:
        yield "says nothing about the first start"
        return
    allowed = {"ceph-mon": forecast["theirs"] or forecast["ours"], "swift-ceph-mon": forecast["ours"]}
    for program, outcome in (("ceph-mon", expected), ("swift-ceph-mon", found)):
        if forecast["release"] != outcome["release"]:
            yield f"names the release {forecast['release']}, but {program} starts at {outcome['release']}"
        # A monmap without cipher settings allows only aes.
        if sorted(allowed[program].split(" and ")) != outcome.get("allowed", "aes").split(","):
            yield f"names the ciphers {allowed[program]}, but {program} allows {outcome.get('allowed', 'aes')}"


def _changed(expected: Outcome, found: Outcome) -> Iterator[str]:
    if expected["starts"] != found["starts"]:
        return iter([f"starts: {expected['starts']} -> {found['starts']}"])
    return stores.changed(expected, found)
