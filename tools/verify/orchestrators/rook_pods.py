"""Starts daemons with the command lines of Rook's pods, and waits for them as the operator does."""

import json
import shutil
from pathlib import Path

from lab.commands import output_of, require, run, write_program
from lab.processes import Processes
from lab.roots import Root
from rook_client import FILES, FSID, Client

LOG_FLAGS = [
    "--default-log-to-stderr=true", "--default-err-to-stderr=true", "--default-mon-cluster-log-to-stderr=true",
    "--default-log-stderr-prefix=debug ", "--default-log-to-file=false", "--default-mon-cluster-log-to-file=false",
]
MONMAP_FIELDS = r""".monmap.mons | each((.rank | int) and (.addr | string) and (.public_addr | test("^10\\.9\\.0\\.[1-6]:6789/0$"))
    and (.public_addrs.addrvec | map(.type) == ["v2", "v1"] and each((.addr | string) and (.nonce | int))))"""
STATUS_FIELDS = """.fsid == $fsid and (.quorum | each(int)) and (.quorum_names | each(string)) and
    ([.election_epoch, .monmap.epoch, .monmap.num_mons, .fsmap.epoch, .fsmap["up:standby"],
        (.osdmap | .epoch, .num_osds, .num_in_osds, .num_remapped_pgs),
        (.pgmap | .data_bytes, .bytes_used, .bytes_avail, .bytes_total)] | each(int)) and .fsmap.by_rank == [] and
    (.health.checks | all(.[]; (.severity | string) and (.summary.message | string)))"""


def address(monitor: str) -> str:
    return f"10.9.0.{'abcdef'.index(monitor) + 1}"


def as_in_image(program: Path, image: Root, directory: Path) -> list[str]:
    """Returns a command that runs a monitor in this host's root, where its libraries are.

    PATH hides the host's ceph-mon. The image's versions come from a copy of `ceph` and a stub of ceph-osd.
    """
    directory.mkdir()
    shutil.copy(image / "usr/bin/ceph", directory)
    write_program(directory / "ceph-osd", f'echo "{image.run("ceph-osd", "--version").strip()}"')
    (directory / "ceph-mon").touch()
    run("mount", "--bind", program, directory / "ceph-mon")
    return ["env", "-C", str(FILES), f"PATH={directory}", f"{directory}/ceph-mon"]


class Pods(Processes):
    """The daemons of one cluster. `monitor` is the command that starts monitors from now on."""

    def __init__(self, directory: Path, ceph: Client, monitor: list[str]) -> None:
        super().__init__(directory)
        self.monitor = monitor
        self._ceph = ceph
        self._monitors = ""
        self._flags: list[str] = []

    def set_monitors(self, names: str) -> None:
        """Tells the client and all later pods about the monitors. Each name is one letter."""
        hosts = ",".join(f"[v2:{address(name)}:3300,v1:{address(name)}:6789]" for name in names)
        (FILES / "rook-ceph.config").write_text(f"[global]\nfsid = {FSID}\nmon initial members = {' '.join(names)}\nmon host = {hosts}\n")
        self._monitors = names
        self._flags = [f"--fsid={FSID}", *LOG_FLAGS, f"--mon-host={hosts}", f"--mon-initial-members={','.join(names)}"]

    def start_monitor(self, name: str, *options: str) -> None:
        """Every start of a pod runs --mkfs first, even if the store exists."""
        data = f"/var/lib/ceph/mon/ceph-{name}"
        line = [*self.monitor, *self._flags, f"--keyring={FILES}/mons.keyring", f"--id={name}", "--setuser=ceph", "--setgroup=ceph"]
        line += ["--ms-bind-ipv4=true", "--ms-bind-ipv6=false", f"--public-addr={address(name)}"]
        run("install", "-d", "-o", "ceph", "-g", "ceph", data)
        run(*line, "--mkfs", env=self.environment)
        line += ["--foreground", f"--setuser-match-path={data}/store.db", f"--public-bind-addr={address(name)}"]
        self.start(f"mon.{name}", *line, *options)

    def wait_for_quorum(self, names: str, *filters: str) -> None:
        """Rook finds a monitor's rank by its name, and looks for the rank in the quorum."""
        members = ".quorum as $ranks | [.monmap.mons[] | select(.rank | IN($ranks[])).name] | sort"
        self._ceph.wait_until("quorum_status", f"{members} == {json.dumps(list(names))}", MONMAP_FIELDS, *filters)

    def check_versions(self, *filters: str) -> None:
        """With more than one version, Rook considers an upgrade to be in progress."""
        has_one_version = r'.overall | keys | length == 1 and each(test("ceph version 20\\.2\\.[0-9]+.*\\([^)]+\\)"))'
        self._ceph.query("versions", "(.mon | add) == 3 and (.overall | each(int))", has_one_version, *filters)

    def restart_monitors(self, *options: str) -> None:
        for name in self._monitors:
            self.check_versions()
            self._ceph.send(f"mon ok-to-stop {name}")
            self.stop(f"mon.{name}")
            self.start_monitor(name, *options)
            self.wait_for_quorum(self._monitors)
            # This is the pod's liveness probe.
            self._ceph.image.run("env", "-i", "ceph", "--admin-daemon", f"/run/ceph/ceph-mon.{name}.asok", "mon_status")

    def start_manager(self) -> None:
        self.start("mgr.a", *self._ceph.in_image("ceph-mgr", *self._flags, f"--keyring={FILES}/mgr.a.keyring", "--id=a", "--foreground"))

    def prepare_osd(self, number: int, serial: int, is_reused: bool = False) -> None:
        """ceph-volume sends `osd new`. With an id, the command reuses a destroyed OSD."""
        name = f"osd.{number}"
        identity = f"00000000-0000-4000-8000-{serial:012}"
        self._ceph.generate_key(name)
        (FILES / "secret.json").write_text(json.dumps({"cephx_secret": self._ceph.keys[name]}))
        self._ceph.send(f"osd new {identity} {number if is_reused else ''} -i secret.json", user="client.bootstrap-osd")
        data = Path(f"/var/lib/ceph/osd/ceph-{number}")
        shutil.rmtree(data, ignore_errors=True)
        data.mkdir(parents=True)
        (data / "keyring").write_text(self._ceph.keyring(name))
        run(*self._osd_command(number), "--mkfs", "--osd-uuid", identity, env=self.environment)

    def start_osd(self, number: int) -> None:
        """An OSD's pod fetches the current key before each start."""
        name = f"osd.{number}"
        line = f"auth get-or-create {name} mon 'allow profile osd' mgr 'allow profile osd' osd 'allow *'"
        keyring = output_of(self._ceph.attempt(line, style="plain"))
        require(self._ceph.keys[name] in keyring, f"auth get-or-create did not return the key of {name}")
        Path(f"/var/lib/ceph/osd/ceph-{number}/keyring").write_text(keyring)
        self.start(name, *self._osd_command(number), "--foreground")

    def _osd_command(self, number: int) -> list[str]:
        """Debian's OSD finds its object classes only if it runs in /."""
        store = ["--osd-objectstore=memstore", "--memstore-device-bytes=268435456"]
        location = [f"--crush-location=root=default host=node{number}", f"--public-addr={address('a')}"]
        return self._ceph.image.command("ceph-osd", *self._flags, "--id", number, *store, *location)

    def wait_for_clean(self) -> None:
        is_clean = """.osdmap.num_up_osds == 3 and .mgrmap.available and (.pgmap | .num_pgs > 0 and
            .num_pgs == ([.pgs_by_state[] | select(.state_name | startswith("active+clean")).count] | add))"""
        # Rook does not upgrade a cluster in HEALTH_ERR.
        self._ceph.wait_until("status", is_clean, STATUS_FIELDS, '.health.status | IN("HEALTH_OK", "HEALTH_WARN")')
