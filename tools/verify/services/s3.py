"""S3 gateways of two zones, each in its own cluster. They take their options from the monitors."""

from lab.commands import require, wait_for
from sites import ADDRESS, Site, Sites

PORTS = {"east": 8000, "west": 8001}
SYSTEM_KEYS = "--access-key=system --secret=system"
OPTIONS = {"rgw_realm": "earth", "rgw_thread_pool_size": 8, "rgw_data_sync_poll_interval": 2, "rgw_meta_sync_poll_interval": 2}


def url(zone: str) -> str:
    return f"http://{ADDRESS}:{PORTS[zone]}"


def administer(site: Site, *lines: str) -> None:
    for line in lines:
        site.tool("radosgw-admin", *line.split())


def start_gateway(site: Site, zone: str) -> None:
    site.start("gateway", *site.command("radosgw", "-f", "--id", f"rgw.{zone}"))
    wait_for(f"the gateway of {zone}", lambda: site.run(*site.client("s3_client.py", url(zone), "ping")), 180)


def add_gateway(site: Site, zone: str) -> None:
    options = {**OPTIONS, "rgw_zone": zone, "rgw_frontends": f"beast endpoint={ADDRESS}:{PORTS[zone]}"}
    # The intervals are unknown to 18.2, which always waits 20 s.
    site.must(*(f"config set client.rgw {name} '{value}' --force" for name, value in options.items()))
    site.add_bootstrap_key("rgw")
    site.add_user(f"rgw.{zone}", creator="bootstrap-rgw", osd="allow rwx", mon="allow rw")
    start_gateway(site, zone)


def create_zones(east: Site, west: Site) -> None:
    administer(
        east,
        "realm create --rgw-realm=earth --default",
        f"zonegroup create --rgw-zonegroup=eu --endpoints={url('east')} --master --default",
        f"zone create --rgw-zonegroup=eu --rgw-zone=east --endpoints={url('east')} --master --default {SYSTEM_KEYS}",
        f"user create --uid=system --display-name=system --system {SYSTEM_KEYS}",
        "user create --uid=user --display-name=user --access-key=user --secret=user",
        "period update --commit",
    )
    add_gateway(east, "east")
    administer(
        west,
        f"realm pull --url={url('east')} --default {SYSTEM_KEYS}",
        f"zone create --rgw-zonegroup=eu --rgw-zone=west --endpoints={url('west')} --default {SYSTEM_KEYS}",
        "period update --commit --rgw-zone=west",
    )
    add_gateway(west, "west")


def check(sites: Sites) -> None:
    east, west = sites.create("east"), sites.create("west")
    create_zones(east, west)
    east.start("writer", *east.root.command(*east.client("s3_client.py", url("east"), "write")), is_interactive=True)
    require(east.responds("writer", 120), f"cannot create a bucket:\n{east.last_output('writer')}")
    # A gateway never retries the objects that it fetches while it is still creating the index of its first bucket.
    wait_for("the bucket in the second zone", lambda: west.run(*west.client("s3_client.py", url("west"), "read", 0)), 120)
    # The first object makes the gateways create their data pools, which needs a quorum.
    east.kill_leader()
    west.kill_leader()
    count = 30
    for _ in range(count):
        require(east.responds("writer", 120), f"cannot write an object:\n{east.last_output('writer')}")
    east.kill("writer")
    wait_for("the objects in the second zone", lambda: west.run(*west.client("s3_client.py", url("west"), "read", count)), 300, 5)
    east.require_no_crash()
    west.require_no_crash()
    east.kill("gateway")
    start_gateway(east, "east")
    east.run(*east.client("s3_client.py", url("east"), "read", count))
