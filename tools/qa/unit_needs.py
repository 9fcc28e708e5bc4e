"""The cluster that each of Ceph's work units needs."""

from dataclasses import dataclass
from fnmatch import fnmatchcase


@dataclass(frozen=True)
class Needs:
    monitors: int
    osds: int
    # pool, files, empty, or the type of daemon that a test in qa/tasks starts and stops: mds or mgr.
    contents: str
    # NAME=VALUE, separated by white space.
    options: str = ""


STRETCH = Needs(5, 8, "pool", "osd_pool_default_min_size=2")
# Erasure-coded pools need four OSDs, and overwrites need BlueStore.
ERASURE_CODED = Needs(1, 4, "mds", "osd_objectstore=bluestore")
PRUNING = """mon_debug_extra_checks=true mon_min_osdmap_epochs=100 mon_osdmap_full_prune_min=200
    mon_osdmap_full_prune_interval=10 mon_osdmap_full_prune_txsize=100 osd_beacon_report_interval=10"""
LARGE_OMAPS = """osd_pool_default_size=2 osd_scrub_backoff_ratio=0 osd_deep_scrub_large_omap_object_key_threshold=20000
    osd_deep_scrub_large_omap_object_value_sum_threshold=8800000"""
# The first pattern that matches applies.
NEEDS = {
    "mon/test_bootstrap_auth_epoch.sh": Needs(1, 0, "empty"),
    "mon/pg_autoscaler.sh": Needs(1, 6, "empty"),
    "mon/test_noautoscale_flag.sh": Needs(1, 4, "empty", "osd_pool_default_pg_autoscale_mode=on"),
    "mon/setup_stretch_cluster.sh": STRETCH,
    "mon/mon-stretch-mode-5-mons-8-osds.sh": STRETCH,
    "mon/mon-stretch-pool.sh": Needs(9, 9, "pool", "osd_pool_default_size=6 osd_pool_default_min_size=3"),
    "mon/test_mon_osdmap_prune.sh": Needs(3, 3, "pool", PRUNING),
    "rados/test_health_warnings.sh": Needs(1, 10, "pool"),
    "rados/test_crushdiff.sh": Needs(1, 4, "pool"),
    "rados/test_large_omap_detection.py": Needs(1, 2, "pool", LARGE_OMAPS),
    "rados/test_python.sh": Needs(3, 3, "empty"),
    "fs/full/*": Needs(1, 3, "files", "bluestore_block_size=2147483648 osd_mon_report_interval=5 osd_pool_default_size=1"),
    "fs/*": Needs(3, 3, "files"),
    "tasks.mgr.*": Needs(3, 1, "mgr"),
    "tasks.cephfs.test_admin.*_ec": ERASURE_CODED,
    "tasks.cephfs.test_admin.*_ec_*": ERASURE_CODED,
    "tasks.cephfs.test_admin.*": Needs(1, 1, "mds"),
    "tasks.*": Needs(3, 1, "mds"),
    "*": Needs(3, 3, "pool"),
}


def needs_of(part: str) -> Needs:
    return next(needs for pattern, needs in NEEDS.items() if fnmatchcase(part, pattern))
