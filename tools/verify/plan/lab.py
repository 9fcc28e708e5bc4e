"""A small cluster of Ceph's own daemons that can return to its first state."""

import json
import os
import select
import shlex
import shutil
import subprocess
import sys
import tempfile
import time
import uuid
from collections.abc import Callable
from pathlib import Path

HERE = Path(__file__).resolve().parent
FIXTURES = HERE.parents[2] / "Tests/Fixtures/plan"
OPTIONS = """
[global]
log_file = $run_dir/$name.log
admin_socket =
paxos_propose_interval = 0.05
mon_election_timeout = 2
mon_tick_interval = 1
mon_client_hunt_interval = 1
mgr_tick_period = 1
mgr_stats_period = 1
mgr_module_path = $run_dir/mgr.x
mgr_data = $run_dir/$name
mds_beacon_interval = 1
osd_data = $run_dir/$name
osd_objectstore = memstore
osd_fast_shutdown = false
osd_op_queue = wpq
osd_op_num_shards = 1
osd_recovery_sleep = 0
osd_heartbeat_grace = 8
osd_heartbeat_interval = 2
osd_crush_update_on_start = false
osd_class_update_on_start = false
osd_pool_default_pg_autoscale_mode = off
"""
STRETCH = [
    "mon set election_strategy connectivity",
    *(f"mon set_location {name} datacenter=dc{site}" for site, name in enumerate("abc")),
    "mon enable_stretch_mode c hosts datacenter",
]
ERASURE = ["osd erasure-code-profile set shards k=2 m=1", "osd pool create shards 2 2 erasure shards"]


def fixture_lines(name: str) -> list[str]:
    return [line for line in (FIXTURES / name).read_text().splitlines() if not line.startswith("#")]


def wait(condition: Callable[[], bool], seconds: float) -> bool:
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            return False
        time.sleep(0.3)
    return True


def isolate() -> tuple[str, Path]:
    """Enters namespaces that no daemon, port or mount outlives. Returns the root of Ceph 20.2, and a new directory."""
    root = subprocess.check_output([HERE.parents[1] / "dev/ceph-root", "tentacle"], text=True).strip()
    if os.getpid() != 1:
        os.execvp("unshare", ["unshare", "--mount", "--net", "--pid", "--kill-child", "--mount-proc", sys.executable, *sys.argv])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    for path in ("/proc", "/dev", "/var/tmp"):
        subprocess.run(["mount", "--rbind", path, root + path], check=True)
    return root, Path(tempfile.mkdtemp(prefix="plan.", dir="/var/tmp"))


class Daemons:
    def __init__(self, root: str, monctl: str, directory: Path) -> None:
        self.root, self.program, self.live = root, monctl, directory / "live"
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.live.mkdir()
        os.environ["CEPH_CONF"] = str(self.live / "ceph.conf")

    def monctl(self, line: str, seconds: int = 30, text: str = "") -> subprocess.CompletedProcess[str]:
        command = ["timeout", str(seconds), self.program, *shlex.split(line)]
        return subprocess.run(command, input=text, capture_output=True, errors="replace", check=False)

    def must(self, *lines: str) -> None:
        for line in lines:
            result = self.monctl(line, 90)
            if result.returncode:
                raise SystemExit(f"{line}: {result.stderr}")

    def in_root(self, line: str) -> str:
        result = subprocess.run(["chroot", self.root, *shlex.split(line)], check=False, capture_output=True, text=True, timeout=180)
        if result.returncode:
            raise SystemExit(f"{line[:60]}: {result.stderr}; see {self.live}")
        return result.stdout

    def start(self, name: str, *command: str) -> None:
        kind, _, identity = name.partition(".")
        pipe = subprocess.PIPE if command else subprocess.DEVNULL
        with open(self.live / f"{name}.err", "wb") as errors:
            words = ["chroot", self.root, *(command or (f"ceph-{kind}", "-f", "-i", identity))]
            self.processes[name] = subprocess.Popen(words, stdin=pipe, stdout=pipe, stderr=errors, bufsize=0)

    def create_monitors(self, options: str = "") -> None:
        live, fsid, ports = self.live, uuid.uuid4(), {"a": 6700, "b": 6702, "c": 6704}
        arguments = " ".join(f"--monitor {port}" for port in ports.values()) + f" --fsid {fsid} --directory {live}"
        configuration = subprocess.check_output([HERE.parents[1] / "lib/ceph-conf", *arguments.split(), OPTIONS + options])
        (live / "ceph.conf").write_bytes(configuration)
        subprocess.check_output([HERE.parents[1] / "lib/make-monitors", live / "ceph.conf", self.root, "chroot", self.root, "ceph-mon"])
        for name in ports:
            self.start(f"mon.{name}")

    def kill(self, *names: str) -> None:
        for name in names:
            self.processes[name].kill()
            self.processes[name].wait()

    def create_key(self, name: str) -> None:
        (self.live / name).mkdir()
        own = self.live / name / "keyring"
        self.must(f"auth add {name} mon 'profile {name[:3]}' mgr 'allow *' osd 'allow *' mds 'allow *'", f"auth get {name} -o {own}")
        with open(self.live / "keyring", "a") as keyring:
            keyring.write(own.read_text())


class Lab(Daemons):
    def __init__(self, kind: str, root: str, monctl: str, directory: Path) -> None:
        super().__init__(root, monctl, directory)
        self.kind, self.saved = kind, directory / "saved"
        self.create_monitors()
        self.create_daemons()
        self.create_pools()
        self.names = [name for name in self.processes if kind != "degraded" or name not in ("osd.3", "mon.c")]
        # A memstore is written out only on a clean exit.
        for process in reversed(self.processes.values()):
            process.terminate()
            process.wait(60)
        shutil.copytree(self.live, self.saved, ignore=shutil.ignore_patterns("*.asok"))

    def save_keys(self) -> None:
        (self.live / "keyring").write_text(self.monctl("auth export").stdout)

    def create_daemons(self) -> None:
        for name in ("mgr.x", "osd.0", "osd.1", "osd.2", "osd.3", "mds.m", "mds.n"):
            self.create_key(name)
            if name.startswith("osd"):
                osd, identity = int(name[4:]), uuid.uuid4()
                self.must(f"osd new {identity}", f"osd crush add {osd} 1 root=default datacenter=dc{osd // 2} host=h{osd}")
                self.in_root(f"ceph-osd -i {osd} --mkfs --osd-uuid {identity}")
            self.start(name)

    def create_pools(self) -> None:
        wait(lambda: "4 up" in self.monctl("osd stat").stdout, 120)
        self.must("osd crush rule create-replicated hosts default host", "osd crush rule create-replicated osds default osd")
        self.must("osd pool create copies 4 4 replicated hosts", "osd set noout" if self.kind == "degraded" else "osd stat")
        self.must(*fixture_lines("setup.txt"), *(STRETCH if self.kind == "stretch" else ERASURE))
        self.save_keys()
        shutil.copy(HERE / "client.py", self.live)
        wait(lambda: "up:active" in self.monctl("mds stat").stdout and self.is_settled(), 120)
        self.in_root(f"/usr/bin/python3 {self.live}/client.py --prepare")

    def is_settled(self) -> bool:
        status = json.loads(self.monctl("status -f json", 10).stdout or "{}")
        states = {word for entry in status.get("pgmap", {}).get("pgs_by_state", []) for word in entry["state_name"].split("+")}
        return bool(states) and states <= {"active", "clean", "undersized", "degraded", "remapped"}

    def reset(self) -> None:
        self.kill(*self.processes)
        shutil.rmtree(self.live)
        shutil.copytree(self.saved, self.live)
        for name in self.names:
            self.start(name)
        wait(lambda: "up:active" in self.monctl("mds stat").stdout, 120)
        pools = ["copies"] if self.kind == "stretch" else ["copies", "shards"]
        self.start("client", "/usr/bin/python3", f"{self.live}/client.py", *pools)
        if not self.serves_clients(120):
            raise SystemExit(f"the clients fail before any command; see {self.live}")
        # The manager must have the statistics of the first writes.
        time.sleep(3)

    def serves_clients(self, seconds: int) -> bool:
        client = self.processes["client"]
        if client.poll() is not None or not client.stdin or not client.stdout:
            return False
        client.stdin.write(b"\n")
        is_working = bool(select.select([client.stdout], [], [], seconds)[0] and client.stdout.readline())
        return is_working and self.monctl("quorum_status", seconds).returncode == 0
