"""Measures single runs of programs, and builds release programs."""

import contextlib
import ctypes
import os
import pty
import select
import subprocess
import tempfile
import time
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path

from lab.commands import REPOSITORY, require, run
from lab.namespaces import LIBC


@dataclass
class Usage:
    """One command's wall time, CPU time and peak memory.

    The peak includes this process's size before the child calls exec. That is about 20 MiB, less than any tool needs.
    """

    seconds: float
    cpu_seconds: float
    memory: int
    # The longest time without output on the terminal, if the command had one.
    silence: float = 0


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


def measure_on_terminal(command: list[str], env: dict[str, str], limit: float, statuses: tuple[int, ...] = (0,)) -> Usage:
    """Runs a command with a terminal as its stderr. After `limit` seconds the command is killed, and its usage so far counts."""
    # The child inherits this process's peak memory, so reset that to the present size.
    Path("/proc/self/clear_refs").write_text("5")
    terminal, stderr = pty.openpty()
    times, shown = [time.perf_counter()], b""
    child = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=stderr, env=env)
    os.close(stderr)
    # A read fails once the command has exited.
    with contextlib.suppress(OSError):
        while (left := times[0] + limit - time.perf_counter()) > 0 and select.select([terminal], [], [], left)[0]:
            shown = (shown + os.read(terminal, 1 << 16))[-2000:]
            times.append(time.perf_counter())
    times.append(time.perf_counter())
    is_late = times[-1] - times[0] >= limit
    if is_late:
        child.kill()
    _, status, usage = os.wait4(child.pid, 0)
    os.close(terminal)
    child.returncode = os.waitstatus_to_exitcode(status)
    require(is_late or child.returncode in statuses, f"{' '.join(command)}: status {child.returncode}\n{shown.decode(errors='replace')}")
    silence = max(later - earlier for earlier, later in pairwise(times))
    return Usage(times[-1] - times[0], usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024, silence)


def cpu_seconds_of(pid: int) -> float:
    """The CPU time of a running process. /proc has it only in ticks of 10 ms."""
    clock = ctypes.c_int()
    require(LIBC.clock_getcpuclockid(pid, ctypes.byref(clock)) == 0, f"process {pid} has exited")
    return time.clock_gettime(clock.value)


def peak_memory_of(pid: int) -> int:
    """The peak memory of a running process, in bytes."""
    return int(Path(f"/proc/{pid}/status").read_text().partition("VmHWM:")[2].split()[0]) * 1024


def build(products: list[str], *options: str) -> Path:
    """Builds release programs, and returns their directory."""
    swift = ["swift", "build", "--package-path", str(REPOSITORY), "-c", "release", *options]
    for product in products:
        run(*swift, "--product", product)
    return Path(run(*swift, "--show-bin-path").strip())
