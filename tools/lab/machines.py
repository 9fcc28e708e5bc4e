"""Hosts that boot systemd. Their state is in a directory, so they can outlive a script.

The directory has the file `base` with the path of a Debian root, the directory `layer` with files that all machines have in
addition, and the directory `images`, which they share. Machine hN has the address 10.77.0.N, sshd and one empty disk.
"""

import contextlib
import os
import signal
import socket
import subprocess
from pathlib import Path
from typing import NoReturn

from .commands import REPOSITORY, Failure, execute, require, run, wait_for
from .hosts import Host, Switch
from .roots import Root, mount, mount_new, mount_overlay


def address(name: str) -> str:
    return f"10.77.0.{name.removeprefix('h')}"


def create_machines(site: Path, count: int) -> None:
    pid = Host().holder.pid
    (site / "switch").write_text(str(pid))
    Switch(pid=pid).create()
    for number in range(1, count + 1):
        machine = Machine(site, f"h{number}")
        machine.directory.mkdir()
        run("truncate", "--size", "6G", machine.directory / "disk")
        machine.loop_file.write_text(run("losetup", "--find", "--show", machine.directory / "disk").strip())
        machine.boot()


def destroy_machines(site: Path) -> None:
    if not (site / "switch").exists():
        return
    for loop_file in site.glob("h?/loop"):
        Machine(site, loop_file.parent.name).power_off()
        run("losetup", "--detach", loop_file.read_text())
        loop_file.unlink()
    os.kill(int((site / "switch").read_text()), signal.SIGTERM)
    (site / "switch").unlink()


class Machine:
    def __init__(self, site: Path, name: str) -> None:
        self._site = site
        self._name = name
        self.directory = site / name
        self.loop_file = self.directory / "loop"

    def command(self, *words: str) -> list[str]:
        """Returns a command that runs on the machine, where $DISK names the disk."""
        require(self._cgroup().exists(), f"{self._name} is not running")
        variables = ["HOME=/root", "LANG=C.UTF-8", f"DISK={self.loop_file.read_text()}", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin"]
        return _in_cgroup(self._cgroup() / "commands", "nsenter", "--all", "--target", str(self._init()), "env", "-i", *variables, *words)

    def boot(self) -> None:
        require(not self._cgroup().exists(), f"{self._name} is already running")
        namespaces = ["--mount", "--net", "--pid", "--uts", "--ipc", "--cgroup", "--fork"]
        command = _in_cgroup(self._cgroup(), "unshare", *namespaces, f"{REPOSITORY}/tools/lab/main", "init", str(self.directory))
        with open(self.directory / "console", "ab") as console:
            launcher = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=console, stderr=console, start_new_session=True)
        wait_for(f"the init process of {self._name}", lambda: (self.directory / "pid").write_text(run("pgrep", "--parent", launcher.pid)), 30, 0.2)
        self._switch().connect(self._name, self._init(), address(self._name))
        wait_for(f"sshd on {self._name}", lambda: run(*self.command("systemctl", "is-active", "ssh")), 120, 0.2)

    def shut_down(self) -> None:
        # SIGRTMIN+3 tells systemd to halt.
        os.kill(self._init(), signal.SIGRTMIN + 3)
        wait_for(f"the shutdown of {self._name}", self._is_empty, 300, 0.2)
        self.power_off()

    def power_off(self) -> None:
        if not self._cgroup().exists():
            return
        (self._cgroup() / "cgroup.kill").write_text("1")
        wait_for(f"the exit of the processes on {self._name}", self._is_empty, 60, 0.2)
        run("find", self._cgroup(), "-depth", "-type", "d", "-delete")
        # The kernel removes the link with the machine's namespace, but too late for an immediate boot.
        with contextlib.suppress(Failure):
            self._switch().disconnect(self._name)

    def become_init(self) -> NoReturn:
        """Runs as the first process of the machine's namespaces. The machine can change neither the clock nor a sysctl."""
        self.enter_root()
        Path("/etc/hostname").write_text(f"{self._name}\n")
        socket.sethostname(self._name)
        capabilities = "-sys_time,-sys_module,-sys_boot,-sys_rawio"
        execute("/usr/bin/env", "-i", "container=other", "setpriv", "--bounding-set", capabilities, "/usr/lib/systemd/systemd")

    def enter_root(self) -> None:
        """Mounts the machine's file systems, and makes them the root of this mount namespace."""
        own = self.directory
        lower = [self._site / "layer", Path((self._site / "base").read_text())]
        root = mount_overlay(own / "root", lower, own / "upper", own / "work")
        self._mount_own("containers", root)
        mount(root / "images", "--bind", self._site / "images")
        _mount_kernel_file_systems(root)
        if self.loop_file.exists():
            self._mount_own("ceph", root)
            _add_disk(Path(self.loop_file.read_text()), root)
        os.chdir(root.path)
        run("pivot_root", ".", "mnt")
        run("umount", "--lazy", "/mnt")
        run("mount", "--make-rshared", "/")

    def _mount_own(self, name: str, root: Root) -> None:
        (self.directory / name).mkdir(exist_ok=True)
        mount(root / "var/lib" / name, "--bind", self.directory / name)

    def _init(self) -> int:
        return int((self.directory / "pid").read_text())

    def _switch(self) -> Switch:
        return Switch(pid=(self._site / "switch").read_text())

    def _cgroup(self) -> Path:
        hierarchy = run("findmnt", "--noheadings", "--first-only", "--types", "cgroup2", "--output", "TARGET").strip()
        return Path(hierarchy, f"cephadm-test-{(self._site / 'switch').read_text()}-{self._name}")

    def _is_empty(self) -> bool:
        return "populated 0" in (self._cgroup() / "cgroup.events").read_text()


def _in_cgroup(cgroup: Path, *command: str) -> list[str]:
    cgroup.mkdir(exist_ok=True)
    return ["sh", "-ec", 'echo $$ > "$0/cgroup.procs"; exec "$@"', str(cgroup), *command]


def _mount_kernel_file_systems(root: Root) -> None:
    """The new /dev lacks this machine's disks."""
    mount_new(root / "dev", options="mode=755")
    run("cp", "-a", *(f"/dev/{name}" for name in ("null", "zero", "full", "random", "urandom", "tty")), root / "dev")
    (root / "dev/ptmx").symlink_to("pts/ptmx")
    (root / "dev/fd").symlink_to("/proc/self/fd")
    mount_new(root / "dev/pts", "devpts", "newinstance,ptmxmode=666,gid=5")
    mount_new(root / "dev/shm")
    mount_new(root / "proc", "proc")
    mount(root / "proc/sys", "--bind", "-o", "ro", root / "proc/sys")
    mount_new(root / "sys", "sysfs", "ro")
    mount_new(root / "sys/fs/cgroup", "cgroup2")
    mount_new(root / "run")


def _add_disk(device: Path, root: Root) -> None:
    run("cp", "-a", device, root / "dev")
    # ceph-volume looks disks up in udev's database.
    number = Path(f"/sys/block/{device.name}/dev").read_text().strip()
    (root / "run/udev/data").mkdir(parents=True)
    (root / f"run/udev/data/b{number}").write_text("E:DEVTYPE=disk\n")
