"""The stores and files that the cases of one release start from."""

import json
import shutil
import uuid
from dataclasses import dataclass
from pathlib import Path

from lab.commands import REPOSITORY, require, wait_for
from monitors import Monitors
from programs import Programs

FIXTURES = {"pacific": "small", "reef": "small-reef", "tentacle": "small-tentacle"}
ALL_CAPS = [word for service in ("mon", "osd", "mds", "mgr") for word in ("--cap", service, "allow *")]


@dataclass(frozen=True)
class Inputs:
    """A directory with these entries:

    single    the data directory of a cluster with one monitor
    quorum    the same store with three monitors, and `monmap` is their monmap
    maps      the store that `update-mon-db` has collected from an OSD of that cluster
    trace     the transactions that ceph-mon has written while that OSD booted
    crush     the cluster's CRUSH map with another weight
    keyring   the cluster's keys of mon. and client.admin; `keyring.*` are variations
    """

    directory: Path
    fsid: str

    @staticmethod
    def make(programs: Programs, directory: Path) -> "Inputs":
        single = directory / "single"
        shutil.copytree(REPOSITORY / "Tests/Fixtures/stores" / FIXTURES[programs.release], single)
        inputs = Inputs(directory, json.loads(programs.run("monstore-tool", single, "get", "monmap", "-f", "json"))["fsid"])
        inputs._make_keyrings(programs)
        inputs._make_quorum(programs)
        inputs._make_crush_map(programs)
        inputs._run_cluster(programs)
        return inputs

    def _make_keyrings(self, programs: Programs) -> None:
        admin = programs.run("monstore-tool", self.directory / "single", "ask", "auth", "get", "client.admin")
        monitor = (self.directory / "single/keyring").read_text()
        both = monitor + admin
        texts = {
            "keyring": both,
            "keyring.admin": admin,
            "keyring.monitor": monitor,
            "keyring.crlf": both.replace("\n", "\r\n"),
            "keyring.no-caps": _without_caps(both),
            "keyring.no-monitor-caps": _without_caps(monitor) + admin,
            "keyring.mixed": both,
            "keyring.empty": "",
        }
        for name, text in texts.items():
            (self.directory / name).touch(0o600)
            (self.directory / name).write_bytes(text.encode())
        aes = ["--gen-key", "--key-type", "aes"] if programs.release == "tentacle" else ["--gen-key"]
        programs.run("ceph-authtool", self.directory / "keyring.mixed", *aes, "-n", "client.old", *ALL_CAPS)
        programs.run("ceph-authtool", self.directory / "keyring.aes", "--create-keyring", *aes, "-n", "mon.", "--cap", "mon", "allow *")
        programs.run("ceph-authtool", self.directory / "keyring.aes", *aes, "-n", "client.admin", *ALL_CAPS)

    def _make_quorum(self, programs: Programs) -> None:
        quorum, monmap = self.directory / "quorum", self.directory / "monmap"
        shutil.copytree(self.directory / "single", quorum)
        programs.run("monstore-tool", quorum, "get", "monmap", "--out", monmap)
        for name, host in (("b", "10.9.0.12"), ("c", "10.9.0.13")):
            programs.run("monmaptool", "--addv", name, f"[v2:{host}:3300,v1:{host}:6789]", monmap)
        # ceph-mon exits with its store open. If RocksDB's statistics thread starts only then, 16.2 crashes.
        options = "--mon-rocksdb-options=compression=kNoCompression,stats_dump_period_sec=0"
        programs.run("ceph-mon", "-i", "a", f"--mon-data={quorum}", f"--run-dir={self.directory}", "--log-to-file=false",
                     "--mon-data-avail-crit=0", options, "--inject-monmap", monmap)

    def _make_crush_map(self, programs: Programs) -> None:
        crush = self.directory / "crush"
        programs.run("monstore-tool", self.directory / "single", "get", "crushmap", "--out", crush)
        programs.run("crushtool", "-i", crush, "--reweight-item", "osd.1", "2.5", "-o", crush)

    def _run_cluster(self, programs: Programs) -> None:
        """Boots an OSD under ceph-mon, which writes a trace meanwhile, and collects the maps of the OSD."""
        configuration = self.directory / "ceph.conf"
        configuration.write_text(f"[global]\nfsid = {self.fsid}\n[mon]\nmon_debug_dump_transactions = true\n"
                                 f"mon_debug_dump_json = false\nmon_debug_dump_location = {self.directory}/trace\n")
        monitors = Monitors(programs, self.directory / "cluster", self.directory / "keyring")
        try:
            require(monitors.start("ceph-mon", self.directory / "single", ["a"], configuration), "ceph-mon does not start on the fixture")
            data = self._boot_osd(programs, monitors)
            monitors.processes.stop("osd", "a")
        finally:
            monitors.close()
        (self.directory / "maps").mkdir()
        programs.run("ceph-objectstore-tool", "--type", "memstore", "--data-path", data, "--no-mon-config", "--op", "update-mon-db",
                     "--mon-store-path", self.directory / "maps")

    def _boot_osd(self, programs: Programs, monitors: Monitors) -> Path:
        data, identity, client = monitors.directory / "osd", uuid.uuid4(), monitors.client()
        data.mkdir()
        number = programs.run(*client, "osd", "new", identity).strip()
        (data / "keyring").write_text(programs.run(*client, "auth", "get-or-create", f"osd.{number}", "mon", "allow profile osd"))
        osd = ["ceph-osd", "-i", number, "-m", monitors.address(), f"--fsid={self.fsid}", f"--osd-uuid={identity}", f"--osd-data={data}",
               f"--keyring={data}/keyring", f"--run-dir={data}", "--no-mon-config", "--osd-objectstore=memstore", "--log-to-file=false",
               "--osd-fast-shutdown=false", "--osd-crush-update-on-start=false", "--osd-class-update-on-start=false",
               "--osd-op-queue=wpq", "--public-addr=127.0.0.1"]
        programs.run(*osd, "--mkfs")
        monitors.processes.start("osd", *osd, "-f")

        def is_up() -> bool:
            monitors.processes.require_running("osd")
            return " 1 up" in programs.run(*client, "osd", "stat")

        wait_for("the OSD to boot", is_up, seconds=120, pause=0.3)
        return data


def _without_caps(keyring: str) -> str:
    return "".join(line for line in keyring.splitlines(keepends=True) if not line.lstrip().startswith("caps"))
