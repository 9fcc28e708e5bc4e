"""Operations on a healthy cluster. Each stage ends with a healthy cluster of three hosts."""

import json
from datetime import datetime

from cluster import HOSTS, SPARE_HOST, Cluster
from lab.commands import progress, require, wait_for
from lab.machines import address
from load import Load

# Without these settings, health depends on this machine's free disk space, memory and speed. Debian's manager
# modules also post crash reports when they load under Python 3.14, whichever monitor runs.
INITIAL_CONFIGURATION = """
[global]
mon_data_avail_warn = 5
mon_data_avail_crit = 1
osd_pool_default_pg_autoscale_mode = off
[mgr]
mgr/crash/warn_recent_interval = 0
[osd]
bluestore_slow_ops_warn_threshold = 1000000
osd_mclock_skip_benchmark = true
osd_memory_target_autotune = false
"""


def add_host(cluster: Cluster, host: str) -> None:
    cluster.put(host, "/root/.ssh/authorized_keys", cluster.ceph("cephadm get-pub-key").encode())
    cluster.ceph(f"orch host add {host} {address(host)} --labels _admin")


def add_osd(cluster: Cluster, host: str) -> None:
    # Raw OSDs need no device mapper.
    disk = cluster.shell(host, "echo $DISK").strip()
    cluster.ceph(
        "orch apply -i -",
        f"service_type: osd\nservice_id: {host}\nplacement: {{hosts: [{host}]}}\n"
        f"spec: {{method: raw, data_devices: {{paths: [{disk}]}}}}\n",
    )


def require_swift_monitors(cluster: Cluster, hosts: list[str] = HOSTS) -> None:
    for host in hosts:
        require(cluster.runs_swift_monitor(host), f"mon.{host} does not run swift-ceph-mon")


def bootstrap(cluster: Cluster, load: Load) -> None:
    first = HOSTS[0]
    cluster.put(first, "/root/initial.conf", INITIAL_CONFIGURATION.encode())
    cluster.shell(
        first,
        f"cephadm --image localhost/ceph:swift bootstrap --mon-ip {address(first)} --config /root/initial.conf "
        "--skip-pull --skip-monitoring-stack --skip-firewalld --skip-dashboard --no-cleanup-on-failure",
    )
    # Posting the managers' crash reports (see above) would take a minute of CPU time after each of their restarts.
    cluster.ceph("orch rm crash")
    for host in HOSTS[1:]:
        add_host(cluster, host)
    for host in HOSTS:
        add_osd(cluster, host)
    cluster.ceph("osd pool create data 16")
    cluster.ceph("osd pool application enable data rados")
    cluster.wait_until_healthy()
    require_swift_monitors(cluster)
    load.start()


def wait_until_reconfigured(cluster: Cluster, host: str, name: str) -> None:
    """cephadm reconfigures all daemons after a monmap change, and drops an action that is scheduled for one meanwhile."""

    def is_reconfigured() -> bool:
        daemons = json.loads(cluster.ceph(f"config-key get mgr/cephadm/host.{host}"))["daemon_config_deps"]
        changed = datetime.fromisoformat(cluster.query("mon dump")["modified"])
        return name in daemons and datetime.fromisoformat(daemons[name]["last_config"]) > changed

    wait_for(f"cephadm to reconfigure {name}", is_reconfigured)


def redeploy_monitor(cluster: Cluster, host: str, tag: str) -> None:
    wait_until_reconfigured(cluster, host, f"mon.{host}")
    cluster.ceph(f"orch daemon redeploy mon.{host} --image localhost/ceph:{tag}")
    wait_for(f"mon.{host} to run the image {tag}", lambda: cluster.runs_swift_monitor(host) == (tag != "stock"))
    cluster.wait_for_quorum(HOSTS)


def switch(cluster: Cluster, _: Load) -> None:
    """Replaces the monitors with ceph-mon, and then with swift-ceph-mon. Each program leads the other's peons once."""
    for tag in ("stock", "swift"):
        for host in HOSTS:
            redeploy_monitor(cluster, host, tag)
        cluster.wait_until_healthy()
        progress(f"all monitors run the image {tag}")


def daemon_keys(cluster: Cluster) -> dict[str, str]:
    entries = cluster.query("auth ls")["auth_dump"] + cluster.query("auth get mon.")
    return {entry["entity"]: entry["key"] for entry in entries if entry["entity"].startswith(("mon.", "mgr.", "osd."))}


def upgrade(cluster: Cluster, _: Load) -> None:
    old_keys = daemon_keys(cluster)
    cluster.ceph("orch upgrade start --image localhost/ceph:next")

    def has_ended() -> bool:
        status = cluster.ceph("orch upgrade status")
        return "no upgrades in progress" in status or '"is_paused": true' in status

    wait_for("the end of the upgrade", has_ended, seconds=3600)
    status = cluster.ceph("orch upgrade status")
    require("is_paused" not in status, f"the upgrade stopped: {status}")
    # cephadm allows the old cipher during an upgrade, and leaves it to the operator to forbid it again.
    cluster.ceph("mon set auth_allowed_ciphers aes256k")
    cluster.wait_until_healthy()
    for host in HOSTS:
        tags = cluster.shell(host, "podman ps --filter 'name=-(mon|mgr|osd)-' --format '{{.Labels.tag}}'").split()
        require(set(tags) == {"next"}, f"the daemons on {host} run the images {tags}")
    new_keys = daemon_keys(cluster)
    unchanged = [name for name, key in old_keys.items() if new_keys[name] == key]
    require(not unchanged, f"the keys of {unchanged} were not rotated")
    progress(f"rotated the keys of {', '.join(sorted(new_keys))}")
    require_swift_monitors(cluster)


def add_and_drain(cluster: Cluster, _: Load) -> None:
    hosts = [*HOSTS, SPARE_HOST]
    add_host(cluster, SPARE_HOST)
    add_osd(cluster, SPARE_HOST)
    cluster.wait_until_healthy(hosts)
    require_swift_monitors(cluster, hosts)
    progress(f"{SPARE_HOST} has a monitor and an OSD")
    # cephadm refuses to drain a host that a specification names.
    cluster.ceph(f"orch rm osd.{SPARE_HOST} --force")
    cluster.ceph(f"orch host drain {SPARE_HOST}")
    wait_for(f"{SPARE_HOST} to be drained", lambda: not cluster.query(f"orch ps {SPARE_HOST}"), seconds=1200)
    cluster.ceph(f"orch host rm {SPARE_HOST} --rm-crush-entry")
    cluster.wait_until_healthy()


def reboot(cluster: Cluster, _: Load) -> None:
    epoch = cluster.query("osd dump")["epoch"]
    for command in ("shutdown", "boot"):
        for host in HOSTS:
            cluster.hosts(command, host)
    # The monitors remember HEALTH_OK from before the shutdown.
    wait_for("all OSDs to boot", lambda: all(osd["up_from"] > epoch for osd in cluster.query("osd dump")["osds"]))
    cluster.wait_until_healthy()
    require_swift_monitors(cluster)
