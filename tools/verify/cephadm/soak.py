"""Restarts random daemons under load, and checks that the monitors' resource use does not grow."""

import random
import statistics
import time

from cluster import HOSTS, Cluster
from lab.commands import progress, require, wait_for
from stages import wait_until_reconfigured

SECONDS_BETWEEN_RESTARTS = 300
# How far the median of the last third may exceed the maximum of the first third, as a factor and a constant. The store
# keeps 500 osdmaps and 500 versions of each log, and holds two write buffers, so it fills that much before it is flat.
ALLOWED_GROWTH = {"memory in MB": (1.25, 32), "descriptors": (1.25, 8), "store in MB": (1.25, 64)}
Sample = dict[str, float]


def sample(cluster: Cluster, host: str) -> Sample:
    pid = cluster.monitor_pid(host)
    values = cluster.shell(
        host,
        f"awk '/^VmRSS/ {{ print $2 / 1024 }}' /proc/{pid}/status; ls /proc/{pid}/fd | wc -l; "
        "du --summarize --apparent-size --block-size=1M /var/lib/ceph/*/mon.*/store.db | cut -f 1",
    )
    return dict(zip(ALLOWED_GROWTH, map(float, values.split()), strict=True))


def restart(cluster: Cluster, host: str, name: str) -> None:
    def started() -> str:
        return cluster.shell(host, f"systemctl show --property InvocationID ceph-{cluster.fsid()}@{name}")

    wait_until_reconfigured(cluster, host, name)
    before = started()
    cluster.ceph(f"orch daemon restart {name} --force")
    wait_for(f"the restart of {name}", lambda: started() != before)


def require_flat(host: str, samples: list[Sample]) -> None:
    third = max(1, len(samples) // 3)
    for quantity, (factor, constant) in ALLOWED_GROWTH.items():
        values = [entry[quantity] for entry in samples]
        progress(f"mon.{host}, {quantity}: {' '.join(f'{value:.0f}' for value in values)}")
        early, late = max(values[:third]), statistics.median(values[-third:])
        require(late <= early * factor + constant, f"mon.{host}: {quantity} grew from {early:.0f} to {late:.0f}")


def soak(cluster: Cluster, minutes: int, seed: int) -> None:
    generator = random.Random(seed)
    # Restarts would hide a leak, so one monitor runs throughout.
    spared = f"mon.{HOSTS[0]}"
    spared_pid = cluster.monitor_pid(HOSTS[0])
    daemons = sorted(
        (daemon["hostname"], daemon["daemon_name"])
        for daemon in cluster.query("orch ps")
        if daemon["daemon_type"] in ("mon", "mgr", "osd") and daemon["daemon_name"] != spared
    )
    samples: dict[str, list[Sample]] = {host: [] for host in HOSTS}
    end = time.monotonic() + minutes * 60
    while (began := time.monotonic()) < end:
        host, name = generator.choice(daemons)
        progress(f"restarting {name}")
        restart(cluster, host, name)
        time.sleep(max(0, began + SECONDS_BETWEEN_RESTARTS - 30 - time.monotonic()))
        cluster.wait_until_healthy()
        for host in HOSTS:
            samples[host].append(sample(cluster, host))
        time.sleep(max(0, began + SECONDS_BETWEEN_RESTARTS - time.monotonic()))
    require(cluster.monitor_pid(HOSTS[0]) == spared_pid, f"{spared} has restarted by itself")
    for host in HOSTS:
        require_flat(host, samples[host])
