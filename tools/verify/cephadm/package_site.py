"""Hosts with Debian's packages of Ceph, and the operator who follows the manual on them."""

import shlex
from pathlib import Path

from cluster import HOSTS, SPARE_HOST, Cluster
from lab.commands import require, wait_for
from load import Load
from manual import Manual
from recovery import allow_ssh
from stages import INITIAL_CONFIGURATION

HOST_OF = dict(zip("abcd", [*HOSTS, SPARE_HOST]))

NEW_OSD = """
uuid=$(uuidgen); id=$(ceph osd new $uuid); data=/var/lib/ceph/osd/ceph-$id
mkdir -p $data
ceph auth get-or-create osd.$id mon 'allow profile osd' mgr 'allow profile osd' osd 'allow *' -o $data/keyring
chown -R ceph: $data
ceph-osd -i $id --mkfs --osd-uuid $uuid --bluestore-block-size 5G --setuser ceph --setgroup ceph
systemctl enable --now ceph-osd@$id
"""
NEW_MANAGER = """
install -d -o ceph /var/lib/ceph/mgr/ceph-x
ceph auth get-or-create mgr.x mon 'allow profile mgr' osd 'allow *' mds 'allow *' > /var/lib/ceph/mgr/ceph-x/keyring
systemctl enable --now ceph-mgr@x
"""


class Site:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.manual = Manual()
        self.load = Load(cluster, monitors="10.0.0.1,10.0.0.2,10.0.0.3")

    def prepare(self, packages: Path) -> None:
        """Gives the hosts the manual's names and addresses, and installs this project's packages."""
        self.cluster.hosts("create", str(len(HOST_OF)), seconds=3600)
        for name, host in HOST_OF.items():
            self.shell(name, f"for net in 0 1; do ip address add 10.$net.0.{host[1:]}/24 dev eth0; done; mkdir -p ~/.ssh")
            self.shell(name, r"printf '10.0.0.2 host-b\n10.0.0.3 host-c\n' >> /etc/hosts")
            for package in packages.glob("*.deb"):
                self.cluster.put(host, f"/srv/{package.name}", package.read_bytes(), mode="644")
            self.install(name)
        allow_ssh(self.cluster)

    def install(self, name: str) -> None:
        self.shell(name, "dpkg --install /srv/*.deb")

    def shell(self, name: str, script: str) -> str:
        # Ceph's units allow only a few starts in half an hour, and the recipes follow each other within seconds.
        return self.cluster.shell(HOST_OF[name], f"systemctl reset-failed; cd /root\n{script}")

    def follow(self, name: str, page: str, part: str, changes: dict[str, str] | None = None) -> str:
        """Runs a recipe on a monitor's host, on a terminal, and confirms its questions."""
        script = shlex.join(["bash", "-e", "-o", "pipefail", "-c", self.manual.take(page, part, changes)])
        # apt discards input that precedes its question.
        return self.shell(name, f"while echo y; do sleep 1; done | script --quiet --return --command {shlex.quote(script)} /dev/null")

    def add_daemons(self) -> None:
        self.cluster.ceph("config assimilate-conf -i -", INITIAL_CONFIGURATION)
        self.shell("a", NEW_MANAGER)
        for name in "abc":
            self.shell(name, NEW_OSD)
        self.cluster.ceph("osd pool create data 8")
        self.load.start()

    def wait_for_quorum(self, names: str) -> None:
        self.cluster.wait_for_quorum(list(names))

    def wait_for_osds(self, since: int) -> None:
        wait_for("the OSDs", lambda: all(osd["up"] and osd["up_from"] > since for osd in self.cluster.query("osd dump")["osds"]))

    def require_current_archive(self, key: str) -> None:
        self.cluster.ceph(f"config-key set {key} yes")
        wait_for("the archive", lambda: self.shell("a", f"monstore-tool /var/lib/ceph-archive ask config-key get {key}"), seconds=90)

    def require_program(self, name: str, path: str) -> None:
        self.wait_for_quorum("abc")
        running = self.shell(name, f"readlink /proc/$(systemctl show --value -p MainPID ceph-mon@{name})/exe").strip()
        require(running == path, f"mon.{name} runs {running}, not {path}")
