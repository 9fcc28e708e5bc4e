"""Ceph's programs of one release, and this project's programs on a host with that release."""

from dataclasses import dataclass
from pathlib import Path

from lab.commands import ENVIRONMENT, Result, attempt, output_of, run, write_program
from lab.roots import THIS_MACHINE, Root

HOSTS = "127.0.0.1 localhost\n10.9.0.13 north\n10.9.0.1 south\n10.9.0.12 west\n"
CEPH_PROGRAMS = ["ceph-mon", "ceph-osd", "ceph-mgr", "ceph-mds", "ceph-monstore-tool", "ceph-kvstore-tool", "ceph-objectstore-tool",
                 "ceph-authtool", "monmaptool", "crushtool"]
OWN_PROGRAMS = ["swift-ceph-mon", "monstore-tool", "monctl"]


@dataclass(frozen=True)
class Programs:
    """A directory with the programs of both projects. It is the whole PATH, so that no other Ceph counts as installed."""

    release: str
    directory: Path

    @staticmethod
    def install(release: str, root: Root, own: Path, directory: Path) -> "Programs":
        directory.mkdir(parents=True)
        if root != THIS_MACHINE:
            root.share()
        hosts = directory / "hosts"
        hosts.write_text(HOSTS)
        for machine in {root, THIS_MACHINE}:
            if not (machine / "etc/hosts").exists():
                (machine / "etc/hosts").touch()
            run("mount", "--bind", hosts, machine / "etc/hosts")
        for name in CEPH_PROGRAMS:
            write_program(directory / name, f'PATH={ENVIRONMENT["PATH"]}\nexec {" ".join(root.command(name))} "$@"')
        (directory / "ceph").symlink_to(root / "usr/bin/ceph")
        for name in OWN_PROGRAMS:
            (directory / name).symlink_to(own / name)
        return Programs(release, directory)

    @property
    def environment(self) -> dict[str, str]:
        return ENVIRONMENT | {"PATH": str(self.directory), "CEPH_CONF": "/dev/null"}

    def attempt(self, *words: object, variables: dict[str, str] | None = None) -> Result:
        return attempt(*words, seconds=180, env=self.environment | (variables or {}))

    def run(self, *words: object) -> str:
        return output_of(self.attempt(*words))
