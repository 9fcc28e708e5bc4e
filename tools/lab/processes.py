"""Named background processes."""

import select
import subprocess
from pathlib import Path

from .commands import ENVIRONMENT, require


class Processes:
    """Processes whose output is appended to NAME.out in a directory."""

    def __init__(self, directory: Path) -> None:
        directory.mkdir(exist_ok=True)
        self.directory = directory
        self.environment = dict(ENVIRONMENT)
        self.processes: dict[str, subprocess.Popen[bytes]] = {}

    def start(self, name: str, *command: object, is_interactive: bool = False) -> None:
        """Starts a process. An interactive one keeps its standard input and output for `responds`."""
        with open(self.directory / f"{name}.out", "ab") as log:
            stdin = subprocess.PIPE if is_interactive else subprocess.DEVNULL
            stdout = subprocess.PIPE if is_interactive else log
            words = [str(word) for word in command]
            self.processes[name] = subprocess.Popen(words, stdin=stdin, stdout=stdout, stderr=log, bufsize=0, env=self.environment)

    def is_running(self, name: str) -> bool:
        return name in self.processes and self.processes[name].poll() is None

    def require_running(self, *names: str) -> None:
        for name in names:
            require(self.is_running(name), f"{name} has crashed:\n{self.last_output(name)}")

    def last_output(self, name: str) -> str:
        return (self.directory / f"{name}.out").read_text(errors="replace")[-2000:]

    def responds(self, name: str, seconds: int) -> bool:
        """Sends an empty line to an interactive process, and returns whether it prints a line in time."""
        process = self.processes[name]
        if not self.is_running(name) or not process.stdin or not process.stdout:
            return False
        process.stdin.write(b"\n")
        return bool(select.select([process.stdout], [], [], seconds)[0] and process.stdout.readline())

    def stop(self, *names: str) -> None:
        """Stops processes cleanly, one after the other. Fails if one has exited by itself."""
        for name in names:
            self.require_running(name)
            process = self.processes.pop(name)
            process.terminate()
            process.wait(120)

    def kill(self, *names: str) -> None:
        """Kills those of the processes that still run."""
        for name in names:
            if process := self.processes.pop(name, None):
                process.kill()
                process.wait()

    def close(self) -> None:
        self.kill(*self.processes)
