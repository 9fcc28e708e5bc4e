"""Destroys the stores of all monitors, and follows the steps that `monstore-tool recover` prints."""

import re
from collections.abc import Callable
from functools import partial

from cluster import HOSTS, Cluster
from lab.commands import Failure, progress, require, wait_for
from lab.machines import address
from load import Load
from stages import INITIAL_CONFIGURATION, require_swift_monitors

FIRST, *OTHERS = HOSTS


class Operator:
    """Carries out printed steps. The commands come from the steps; only their placeholders are filled in here."""

    def __init__(self, cluster: Cluster, load: Load, specifications: str, losses: str) -> None:
        self._cluster = cluster
        self._load = load
        self._specifications = specifications
        self._losses = losses

    def follow(self, step: str) -> None:
        actions: dict[str, Callable[..., object]] = {
            r"on every other host that had a monitor: (.*)": self._disable_monitors,
            r"set in (\S+) and (\S+) on every host: (mon_host = .*)": self._set_mon_host,
            r"restart all OSDs, managers and MDSs after changing mon_host .*": self._require_stopped_daemons,
            r"on every host, restart managers, MDSs and gateways: (.*)": self._run_everywhere,
            r"restart every client .*": self._restart_clients,
            r"on every host, to start managers and OSDs: (.*)": self._run_everywhere,
            r"to keep the daemons' image: (.*)": self._run,
            r"with the monitors' subnet: (.*)": lambda command: self._run(command.replace("SUBNET", "10.77.0.0/24")),
            r"(ceph .*)": self._run,
            r"once the manager has restarted: (.*)": self._run_after_restart,
            r"add the output of this command to (\S+) on every host: (.*)": self._append_everywhere,
            r"for each host: (.*)": self._add_hosts,
            r"apply the specification of every service with '(.*)', .*; then: (.*)": self._apply_specifications,
            r"once a manager is active: (.*); for each lost monitor: (.*); to add monitors: (.*)": self._replace_monitors,
            r"work through the list 'missing or changed' above": self._replace_losses,
            r"add monitors until there are three, .*": lambda: self._cluster.wait_for_quorum(HOSTS),
        }
        for pattern, action in actions.items():
            if match := re.fullmatch(pattern, step):
                action(*match.groups())
                return
        raise Failure(f"this test cannot follow the step: {step}")

    def _run(self, command: str, stdin: str = "") -> str:
        return self._cluster.shell(FIRST, command, stdin=stdin.encode(), seconds=300)

    def _run_everywhere(self, command: str) -> None:
        for host in HOSTS:
            self._cluster.shell(host, command)

    def _disable_monitors(self, command: str) -> None:
        for host in OTHERS:
            self._cluster.shell(host, command.replace("NAME", host))

    def _set_mon_host(self, client_file: str, daemon_files: str, line: str) -> None:
        self._run_everywhere(f"sed -i 's|mon_host = .*|{line}|' {client_file} {daemon_files}")

    def _require_stopped_daemons(self) -> None:
        """The next step starts the daemons, so none needs a restart."""
        self._run_everywhere("! pgrep --exact 'ceph-(osd|mgr)'")

    def _run_after_restart(self, command: str) -> None:
        def has_restarted() -> bool:
            status = self._cluster.query("mgr dump")
            return bool(status["available"] and "cephadm get-pub-key" in self._cluster.ceph("cephadm --help"))

        wait_for("a manager with the cephadm module", has_restarted)
        self._run(command)

    def _append_everywhere(self, path: str, command: str) -> None:
        output = self._run(command)
        for host in HOSTS:
            self._cluster.shell(host, f"cat >> {path}", stdin=f"\n{output}\n".encode())

    def _add_hosts(self, command: str) -> None:
        for host in HOSTS:
            self._run(command.replace("HOST", host).replace("ADDRESS", address(host)))

    def _apply_specifications(self, apply: str, resume: str) -> None:
        self._run(f"{apply} -i -", stdin=self._specifications)
        self._run(resume)

    def _replace_monitors(self, unmanage: str, remove: str, add: str) -> None:
        self._run(unmanage)
        for host in OTHERS:
            wait_for(f"cephadm to find mon.{host}", partial(self._has_monitor, host))
            self._run(remove.replace("NAME", host))
        self._run(add.replace("HOST,HOST,HOST", ",".join(HOSTS)))

    def _has_monitor(self, host: str) -> bool:
        return bool(self._cluster.query(f"orch ps {host} --daemon-type mon"))

    def _replace_losses(self) -> None:
        self._run("ceph config assimilate-conf -i -", stdin=INITIAL_CONFIGURATION)
        # cephadm would otherwise report the hosts and daemons as stray for 30 minutes.
        self._run("ceph config set mgr mgr/cephadm/stray_daemon_check_interval 10")
        for command in re.findall(r"^ +(ceph (?:mon|config) set .*)$", self._losses, flags=re.MULTILINE):
            self._run(command)

    def _restart_clients(self) -> None:
        self._load.stop()
        self._load.start()


def destroy_stores(cluster: Cluster) -> None:
    for host in HOSTS:
        # systemctl waits only for the units that it is given, and `podman ps` hides containers that are stopping.
        cluster.shell(host, "systemctl stop ceph.target 'ceph-*@*'")
    for host in HOSTS:
        cluster.shell(host, "rm -r /var/lib/ceph/*/mon.*/store.db")


def allow_ssh(cluster: Cluster) -> None:
    key = cluster.shell(FIRST, "cd ~/.ssh; [[ -f id_ed25519 ]] || ssh-keygen -q -t ed25519 -N '' -f id_ed25519; cat id_ed25519.pub")
    cluster.put(FIRST, "/root/.ssh/config", b"StrictHostKeyChecking accept-new\n")
    for host in OTHERS:
        cluster.shell(host, "cat >> /root/.ssh/authorized_keys", stdin=f"\n{key}".encode())


def recover(cluster: Cluster, load: Load) -> None:
    # An operator would write the specifications again, or have them in version control.
    specifications = "---\n".join(cluster.ceph(f"orch ls {kind} --export") for kind in ("mgr", "osd"))
    allow_ssh(cluster)
    destroy_stores(cluster)
    # OSDs do not store the monmap, so recover asks for the monitor's address.
    members = f"--members {FIRST}={address(FIRST)}"
    output = cluster.shell(FIRST, f"monstore-tool recover --yes {members} --hosts {' '.join(OTHERS)}")
    losses, _heading, rest = output.partition("\nnext:\n")
    steps = re.findall(r"^ +\d+\. (.*)$", rest, flags=re.MULTILINE)
    require(steps, f"recover printed no steps: {output}")
    operator = Operator(cluster, load, specifications, losses)
    for step in steps:
        progress(step)
        operator.follow(step)
    cluster.wait_until_healthy()
    require_swift_monitors(cluster)
