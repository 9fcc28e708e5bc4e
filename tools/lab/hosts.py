"""Hosts that are network namespaces around a bridge."""

import shutil
import subprocess
from pathlib import Path

from .commands import run
from .roots import Root, mount_new


class Host:
    """A network namespace and a mount namespace, which a sleeping process keeps alive."""

    def __init__(self) -> None:
        # The holder closes its output once it is in the namespaces.
        command = ["unshare", "--net", "--mount", "sh", "-c", "exec sleep infinity >&- 2>&-"]
        self.holder = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, start_new_session=True)
        assert self.holder.stdout
        self.holder.stdout.read()

    def command(self, *words: object) -> list[str]:
        return ["nsenter", "--net", "--mount", "--target", str(self.holder.pid), *map(str, words)]


class Switch:
    """A bridge in the network namespace of a process, by default the script's own."""

    def __init__(self, name: str = "switch", pid: int | str = "self") -> None:
        self.name = name
        self._pid = pid
        self._hosts: dict[str, Host] = {}

    def create(self, address: str = "") -> None:
        """Creates the bridge. With an address, the bridge's own namespace can reach the hosts."""
        _ip(self._pid, f"link add {self.name} up type bridge")
        if address:
            _ip(self._pid, f"address add {address}/24 dev {self.name}")

    def connect(self, port: str, pid: int, address: str, mtu: int = 1500) -> None:
        """Gives the network namespace of a process the device eth0, whose other end is a port of the bridge."""
        _ip(self._pid, f"link add {port} mtu {mtu} up master {self.name} type veth peer name eth0 mtu {mtu} netns {pid}")
        _ip(pid, "link set lo up", "link set eth0 up", f"address add {address}/24 dev eth0 nodad")

    def add_tap(self, port: str) -> None:
        """Adds a tap device to the bridge, for a kernel that runs as a process."""
        _ip(self._pid, f"tuntap add {port} mode tap", f"link set {port} up master {self.name}")

    def disconnect(self, port: str) -> None:
        _ip(self._pid, f"link delete {port}")

    def add_host(self, port: str, address: str, mtu: int = 1500) -> Host:
        self._hosts[port] = Host()
        self.connect(port, self._hosts[port].holder.pid, address, mtu)
        return self._hosts[port]

    def separate_hosts(self) -> None:
        """Drops all packets between the hosts. The namespace of the bridge still reaches each of them."""
        _ip(self._pid, *(f"link set {port} type bridge_slave isolated on" for port in self._hosts))

    def close(self) -> None:
        for port, host in self._hosts.items():
            self.disconnect(port)
            host.holder.kill()
            host.holder.wait()
        _ip(self._pid, f"link delete {self.name}")


def become_ceph_host(root: Root | None) -> None:
    """Gives an isolated script the addresses 10.9.0.1 to 10.9.0.6 and empty standard directories, which it shares with a root."""
    _ip("self", "link add eth0 up type veth peer name eth1", "link set eth1 up")
    _ip("self", *(f"address add 10.9.0.{number}/24 dev eth0" for number in range(1, 7)))
    directories = ("/etc/ceph", "/var/lib/ceph", "/var/log/ceph", "/tmp")
    for directory in directories:
        mount_new(Path(directory), options="mode=1777")
    mount_new(Path("/run"), options="mode=755")
    for directory in ("/run/ceph", "/var/lib/ceph/mon"):
        Path(directory).mkdir()
        shutil.chown(directory, "ceph", "ceph")
    if root:
        root.share("/run", *directories)


def _ip(pid: int | str, *lines: str) -> None:
    for line in lines:
        run("nsenter", f"--net=/proc/{pid}/ns/net", "ip", *line.split())
