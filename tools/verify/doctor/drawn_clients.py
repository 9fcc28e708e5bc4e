"""Random client configurations and blocked ports, with which doctor's verdict is compared with what Ceph's own `ceph` does."""

import random
from concurrent.futures import ThreadPoolExecutor

from lab.commands import Failure, require
from monitor_hosts import Hosts

# Each list has the usual choice first. Scripts run in the client's directory, which has ceph.conf and admin.keyring.
MON_HOSTS = [
    "10.9.0.1,10.9.0.2,10.9.0.3", "10.9.0.2:6789", "v2:10.9.0.1:3300 v2:10.9.0.3:3300", "[v1:10.9.0.1:6789,v2:10.9.0.1:3300]",
    "10.9.0.77;10.9.0.3", "v1:10.9.0.1:3300", "10.9.0.1,gone.invalid", '"10.9.0.1, 10.9.0.2"', "[v2:10.9.0.1,v1:10.9.0.1]",
    "[v2:10.9.0.1:3300,v1:10.9.0.1:6789],v1:10.9.0.1:6789", "\n[mon.a]\nmon_addr = 10.9.0.1:3300\n[client]",
]
OPTIONS = [
    "", "auth_client_required = none", "ms_mon_client_mode = crc", "ms_mon_client_mode = secure", "osd_scrub_end_hour = 24",
    "[client]\nkeyring = missing", "[client.admin]\nkeyring = sub/admin.keyring", "[client.other]\nkeyring = missing",
    "mon_host_override = 10.9.0.2", "Mon_Host = 10.9.0.77", "ms_bind_msgr2 = false", "ms_type = async+rdma",
    "ms_bind_ipv4 = false\nms_bind_ipv6 = true",
]
EDITS = [
    "", "truncate -s -1 ceph.conf", "truncate -s -1 admin.keyring", "sed -i 's/$/\\r/' ceph.conf", "sed -i 's/^/  /' ceph.conf",
    "sed -i '1s/^/\\xef\\xbb\\xbf/' ceph.conf", "sed -i 's/^mon_host/MON HOST/' ceph.conf", "sed -i 's/^mon_host/mon host/' ceph.conf",
    "CEPH_CONF=/dev/null ceph-authtool -C admin.keyring -g -n client.admin", "rm admin.keyring",
]
FIREWALLS = [
    "", "tcp dport 3300 drop", "tcp dport 6789 drop", "tcp dport 3300 reject with tcp reset", "ip daddr 10.9.0.1 drop",
    "ip daddr != 10.9.0.2 tcp dport 3300 drop",
]


def draw(generator: random.Random) -> str:
    """Returns the script that sets up a client."""
    mon_host, option, edit, firewall = (
        generator.choice(choices) if generator.random() < 0.5 else choices[0] for choices in (MON_HOSTS, OPTIONS, EDITS, FIREWALLS)
    )
    lines = f"[global]\nmon_host = {mon_host}\nkeyring = $LOCAL/admin.keyring\n{option}".strip()
    wall = f"nft 'table ip wall {{ chain out {{ type filter hook output priority 0; {firewall}; }}; }}'" if firewall else ""
    return f"cd $LOCAL; mkdir sub; cp admin.keyring sub; cat > ceph.conf << END\n{lines}\nEND\n{edit}\n{wall}"


def compare_clients(hosts: Hosts, seed: int, count: int = 12) -> None:
    generator = random.Random(seed)
    scripts = {f"client{number}": draw(generator) for number in range(count)}
    for name, script in scripts.items():
        hosts.create_host(name)
        hosts.on(name, script)

    def compare(name: str) -> None:
        try:
            report = hosts.doctor(name)
        except Failure as error:
            raise Failure(f"{error}\nwith this client:\n{scripts[name]}") from error
        causes = [finding["cause"] for finding in report["findings"]]
        print(f"  {name}: {report['client']} {' '.join(causes)}")
        if {"login_failed", "missing_caps", "command_failed"}.intersection(causes):
            require(len(hosts.working_clients(name)) < 2, f"a false alarm: {report}\nwith this client:\n{scripts[name]}")

    with ThreadPoolExecutor(3) as pool:
        list(pool.map(compare, scripts))
