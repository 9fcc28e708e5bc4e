"""Runs programs, waits for conditions, and reports failures."""

import contextlib
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NoReturn, TextIO

REPOSITORY = Path(__file__).resolve().parents[2]
# Keeps the caller's CEPH_ARGS and similar settings away from the daemons.
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LANG": "C.UTF-8", "HOME": "/root"}
Result = subprocess.CompletedProcess[str]


class Failure(Exception):
    """A command failed, or a cluster did not behave as expected."""


@contextlib.contextmanager
def exit_on_failure() -> Iterator[None]:
    """Decorates `main`. A failure prints the script's name and the message, and the exit status is 1."""
    script = os.path.relpath(os.path.realpath(sys.argv[0]), REPOSITORY)
    try:
        yield
    except Failure as failure:
        sys.exit(f"{script}: {failure}")


def usage(text: str | None) -> NoReturn:
    """Prints a script's help. The exit status is 2, unless the caller has asked for the help."""
    is_wanted = sys.argv[1:2] in (["-h"], ["--help"])
    print(text, end="", file=sys.stdout if is_wanted else sys.stderr)
    sys.exit(0 if is_wanted else 2)


def require(condition: object, message: str) -> None:
    if not condition:
        raise Failure(message)


def progress(message: str, file: TextIO = sys.stdout) -> None:
    print(f"{time.strftime('%T')} {message}", file=file, flush=True)


def attempt(*command: object, stdin: str | bytes = b"", seconds: float | None = None, env: dict[str, str] | None = None) -> Result:
    """Runs a command that may fail. After a timeout the status is 124, as with timeout(1)."""
    words = [str(word) for word in command]
    data = stdin.encode() if isinstance(stdin, str) else stdin
    try:
        result = subprocess.run(words, input=data, capture_output=True, timeout=seconds, env=env, check=False)
    except subprocess.TimeoutExpired:
        return Result(words, 124, "", f"timeout after {seconds} s")
    return Result(words, result.returncode, result.stdout.decode(errors="replace"), result.stderr.decode(errors="replace"))


def output_of(result: Result) -> str:
    """Returns the output of a command that must have succeeded."""
    details = (result.stdout + result.stderr)[-2000:]
    require(result.returncode == 0, f"{' '.join(result.args)[:600]}: exit status {result.returncode}\n{details}")
    return result.stdout


def run(*command: object, stdin: str = "", seconds: float | None = None, env: dict[str, str] | None = None) -> str:
    return output_of(attempt(*command, stdin=stdin, seconds=seconds, env=env))


def execute(*command: str) -> NoReturn:
    """Replaces this process. The program would otherwise inherit the signals that Python ignores."""
    for number in (signal.SIGPIPE, signal.SIGXFSZ):
        signal.signal(number, signal.SIG_DFL)
    os.execvp(command[0], command)


def write_program(path: Path, script: str, shell: str = "/bin/sh") -> None:
    path.write_text(f"#!{shell}\n{script}\n")
    path.chmod(0o755)


def wait(condition: Callable[[], object], seconds: float, pause: float = 0.3) -> bool:
    """Polls, and returns whether the condition became true in time."""
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(pause)
    return True


def wait_for(what: str, condition: Callable[[], object], seconds: float = 600, pause: float = 2) -> None:
    """Polls until the condition is true. Its commands may fail meanwhile, because daemons restart."""
    cause = ""

    def holds() -> object:
        nonlocal cause
        cause = ""
        try:
            return condition()
        except Failure as failure:
            cause = f": {failure}"
            return False

    if not wait(holds, seconds, pause):
        raise Failure(f"timeout after {seconds} s waiting for {what}{cause}")
