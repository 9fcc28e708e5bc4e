"""Debian roots with other releases of Ceph, and mounts."""

import subprocess
from dataclasses import dataclass
from pathlib import Path

from .commands import ENVIRONMENT, REPOSITORY, require, run


@dataclass(frozen=True)
class Root:
    """The root directory in which programs run. The default is this machine's."""

    path: Path = Path("/")

    def __truediv__(self, inner: str | Path) -> Path:
        return self.path / str(inner).lstrip("/")

    def command(self, *words: object) -> list[str]:
        chroot = [] if self == THIS_MACHINE else ["chroot", str(self.path)]
        return chroot + [str(word) for word in words]

    def run(self, *words: object) -> str:
        return run(*self.command(*words), env=ENVIRONMENT)

    def share(self, *paths: str) -> None:
        """Mounts /proc, /dev and the paths in the root. /var/tmp has the directory that `isolate` returns."""
        for path in ("/proc", "/dev", *(paths or ["/var/tmp"])):
            mount(self / path, "--rbind", path)


THIS_MACHINE = Root()


def root_from(script: str, *arguments: str) -> Root:
    """Returns the root that a script of this repository prints. The script may need the network to create it."""
    result = subprocess.run([REPOSITORY / script, *arguments], stdout=subprocess.PIPE, text=True, check=False)
    require(result.returncode == 0, f"{script} failed")
    return Root(Path(result.stdout.strip()))


def ceph_root(release: str, *packages: str) -> Root:
    return root_from("tools/dev/ceph-root", release, *packages)


def mount(target: Path, *arguments: object) -> None:
    target.mkdir(parents=True, exist_ok=True)
    run("mount", *arguments, target)


def mount_new(target: Path, kind: str = "tmpfs", options: str = "defaults") -> None:
    mount(target, "-t", kind, "-o", options, kind)


def mount_overlay(target: Path, lower: list[Path], upper: Path, work: Path) -> Root:
    upper.mkdir(exist_ok=True)
    work.mkdir(exist_ok=True)
    mount_new(target, "overlay", f"lowerdir={':'.join(map(str, lower))},upperdir={upper},workdir={work}")
    return Root(target)
