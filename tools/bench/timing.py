"""Measures single runs of programs, and builds release programs."""

import os
import subprocess
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

from lab.commands import REPOSITORY, require, run


@dataclass
class Usage:
    """One command's wall time, CPU time and peak memory.

    The peak includes this process's size before the child calls exec. That is about 20 MiB, less than any tool needs.
    """

    seconds: float
    cpu_seconds: float
    memory: int


def measure(*command: object, output: Path = Path(os.devnull), env: dict[str, str] | None = None) -> Usage:
    words = [str(word) for word in command]
    with open(output, "wb") as file, tempfile.TemporaryFile() as errors:
        began = time.perf_counter()
        child = subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=file, stderr=errors, env=env)
        _, status, usage = os.wait4(child.pid, 0)
        seconds = time.perf_counter() - began
        child.returncode = os.waitstatus_to_exitcode(status)
        errors.seek(0)
        require(child.returncode == 0, f"{' '.join(words)}: status {child.returncode}\n{errors.read()[-2000:].decode(errors='replace')}")
    return Usage(seconds, usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024)


def build(products: list[str], *options: str) -> Path:
    """Builds release programs, and returns their directory."""
    swift = ["swift", "build", "--package-path", str(REPOSITORY), "-c", "release", *options]
    for product in products:
        run(*swift, "--product", product)
    return Path(run(*swift, "--show-bin-path").strip())
