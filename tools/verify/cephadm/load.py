"""Controls client.py on the spare host."""

import itertools
import json

from cluster import HERE, HOSTS, SPARE_HOST, Cluster
from lab.commands import progress, wait_for
from lab.machines import address


class Load:
    def __init__(self, cluster: Cluster, monitors: str | None = None) -> None:
        self._cluster = cluster
        self._monitors = monitors or ",".join(address(host) for host in HOSTS)

    def start(self) -> None:
        key = self._cluster.ceph("auth get-key client.admin").strip()
        self._cluster.put(SPARE_HOST, "/root/client.conf", f"[global]\nmon_host = {self._monitors}\nkey = {key}\n".encode())
        self._cluster.put(SPARE_HOST, "/root/client.py", (HERE / "client.py").read_bytes())
        self._cluster.shell(SPARE_HOST, "systemd-run --unit client python3 /root/client.py write")

    def stop(self) -> None:
        self._require_running()
        self._cluster.shell(SPARE_HOST, "systemctl stop client")

    def verify(self, since: float) -> None:
        """Requires that the client still writes, and that every acknowledged object reads back."""
        self._require_running()
        before = self._count()
        wait_for("the client's next write", lambda: self._count() > before, seconds=120)
        times = json.loads(self._cluster.shell(SPARE_HOST, "python3 /root/client.py verify", seconds=1800))
        pause = max((later - earlier for earlier, later in itertools.pairwise(times) if later > since), default=0)
        progress(f"all {len(times)} objects read back; the longest pause between writes was {pause:.0f} s")

    def _count(self) -> int:
        return int(self._cluster.shell(SPARE_HOST, "touch /root/client.journal; wc -l < /root/client.journal"))

    def _require_running(self) -> None:
        self._cluster.shell(SPARE_HOST, "systemctl is-active client || { journalctl -n 30 -u client >&2; exit 1; }")
