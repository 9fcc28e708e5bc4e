"""Usage: epochs.py COUNT

Commits an even number of osdmaps that move no data. One session is much faster than a process for each command.
"""

import json
import sys

import rados  # type: ignore[import-not-found]

with rados.Rados(conffile="") as cluster:
    for verb in ["set", "unset"] * (int(sys.argv[1]) // 2):
        status, _, message = cluster.mon_command(json.dumps({"prefix": f"osd {verb}", "key": "noout"}), b"")
        if status:
            sys.exit(f"osd {verb} noout: {message}")
