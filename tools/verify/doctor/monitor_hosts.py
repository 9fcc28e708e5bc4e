"""Hosts with one monitor each, which stand-ins for systemd start and stop."""

import json
import os
import time
import uuid
from pathlib import Path
from typing import Any

from lab.commands import Failure, require, run, write_program
from lab.hosts import Host, Switch
from lab.roots import Root

HERE = Path(__file__).resolve().parent
# Stand-ins for the programs that the printed fixes use.
PROGRAMS = {
    "ceph": 'exec monctl "$@"',
    "ceph-mon": 'test -e "$LOCAL/old" && MONITOR=/usr/bin/ceph-mon; exec $MONITOR "$@"',
    "chronyc": f'exec {HERE}/shift-clock "$(cat "$LOCAL/pid")" 0',
    "systemctl": """
case $1 in stop | restart) kill -9 "$(cat "$LOCAL/pid")" 2> /dev/null; sleep 0.5 ;; esac
case $1 in start | restart)
    ceph-mon -f -i "${2#*@}" --setuser nobody --setgroup nogroup >> "$LOCAL/output" 2>&1 &
    echo $! > "$LOCAL/pid" ;;
esac""",
}
OPTIONS = """
mon_data = $run_dir/mon/ceph-$id
log_file = $run_dir/$name.log
keyring = $run_dir/admin.keyring
mon_lease = 3
mon_election_timeout = 3
mon_self_repair = false
mon_sync_max_payload_size = 16384
paxos_propose_interval = 0.05
ms_bind_retry_count = 1
ms_max_backoff = 1
"""


class Hosts:
    def __init__(self, directory: Path, root: Root, kind: str) -> None:
        self.root = root
        self.kind = kind
        self.names = "a" if kind == "single" else "abc"
        self.hosts: dict[str, Host] = {}
        local = directory / "local"
        os.environ.update(LOCAL=str(local), CEPH_CONF=f"{local}/ceph.conf", PATH=f"{directory}:{os.environ['PATH']}", SHARED=str(directory))
        for program, text in PROGRAMS.items():
            write_program(directory / program, text)
        fsid, members = uuid.uuid4(), " ".join(f"--addv {name} '{self.addresses(name)}'" for name in self.names)
        (directory / "ceph.conf").write_text(
            f"[global]\nfsid = {fsid}\nrun_dir = {local}\nms_bind_ipv6 = {kind == 'ipv6'}\nms_bind_ipv4 = {kind != 'ipv6'}{OPTIONS}"
            f"mon_host = {','.join(map(self.addresses, self.names))}\n"
        )
        # The tools of this host's older Ceph write files that every release reads.
        run("bash", "-ec", f"""cd $SHARED; mkdir local; export CEPH_CONF=/dev/null
            ceph-authtool -C admin.keyring -g -n client.admin --cap mon 'allow *'
            for file in keys other-keys; do ceph-authtool -C $file -g -n mon. --cap mon 'allow *' --import-keyring admin.keyring; done
            monmaptool --create --fsid {fsid} {members} map""")
        self.switch = Switch()
        self.switch.create()
        for name in self.names:
            self.create_host(name)
            self.on(name, deployment())

    def own_address(self, name: str) -> str:
        number = int(name.removeprefix("client")) + 100 if name.startswith("client") else "abc".index(name) + 1
        return ("fd00::" if self.kind == "ipv6" else "10.9.0.") + str(number)

    def addresses(self, name: str) -> str:
        host = f"[{self.own_address(name)}]" if self.kind == "ipv6" else "10.8.0.3" if (self.kind, name) == ("nat", "c") else self.own_address(name)
        return f"v1:{host}:6789" if self.kind.endswith("v1") else f"[v2:{host}:3300,v1:{host}:6789]"

    def create_host(self, name: str) -> None:
        self.hosts[name] = self.switch.add_host(f"port-{name}", self.own_address(name), mtu=9000)
        # With segmentation offload, a bridge would pass packets of any size.
        self.on(name, f"""ip link set eth0 gso_max_segs 1
            mount -t tmpfs -o size=2G,mode=755 disk $LOCAL; mount --bind $LOCAL {self.root.path}$LOCAL; cp $SHARED/{{ceph.conf,admin.keyring}} $LOCAL""")
        if self.kind == "nat":
            self.on(name, "ip route add 10.8.0.3 via 10.9.0.3" if name != "c" else r"""
                nft 'table ip nat { chain in { type nat hook prerouting priority 0; ip daddr 10.8.0.3 dnat to 10.9.0.3; }; }'
                printf '[mon.c]\npublic_bind_addr = 10.9.0.3\n' >> $CEPH_CONF""")

    def on(self, name: str, script: str) -> str:
        variables = f"m={name}; data=$LOCAL/mon/ceph-$m; unit=ceph-mon@$m; ip={self.own_address(name)}\n"
        return run(*self.hosts[name].command("bash", "-ec", variables + script), seconds=120)

    def wait_for_quorum(self) -> None:
        end = time.monotonic() + 90
        for name in self.names:
            while len(json.loads(self.on(name, "monctl daemon mon.$m mon_status || echo {}")).get("quorum", [])) < len(self.names):
                if time.monotonic() > end:
                    raise Failure(f"no full quorum:\n{self.on(name, 'monctl doctor || tail -n 3 $LOCAL/output')}")
                time.sleep(1)

    def working_clients(self, name: str) -> list[str]:
        """Returns the releases whose `ceph` command gets a reply on a host."""
        prefixes = {"16.2": "", "20.2": f"chroot {self.root.path}"}
        return [
            release for release, prefix in prefixes.items()
            if "health" in self.on(name, f"timeout -s KILL 25 {prefix} env -C $LOCAL /usr/bin/ceph --connect-timeout 15 status || true")
        ]

    def doctor(self, name: str) -> Any:
        """Returns doctor's report. If that has no finding, Ceph's own client must work. doctor sees that of 16.2."""
        began = time.monotonic()
        output = self.on(name, "cd $LOCAL; status=0; PATH=/usr/bin:$PATH monctl doctor -f json || status=$?; printf '\\n%s' $status")
        text, status = output.rstrip().rsplit("\n", 1)
        if status == "64":
            require(not self.working_clients(name), "doctor finds no monitor in the configuration, but ceph works")
            return {"client": "has no mon_host", "findings": []}
        report = json.loads(text)
        require(time.monotonic() - began <= 15, "doctor took more than 15 s")
        require(status in (("2", "3") if report["findings"] else ("0",)), f"the exit status {status} contradicts the report: {report}")
        if status == "0":
            working = self.working_clients(name)
            require(len(working) == 2, f"doctor finds no fault, but only these releases of ceph work: {working}")
        return report


def deployment(options: str = "") -> str:
    """Returns the script that starts a monitor on a new store."""
    return f"""systemctl stop $unit; rm -rf $data; mkdir -p $data
        ceph-mon -i $m --mkfs --monmap $SHARED/map --keyring $SHARED/keys $MKFS {options}; chown -R nobody:nogroup $LOCAL; systemctl start $unit"""
