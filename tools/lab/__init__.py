"""Test clusters on one machine, for the scripts in tools/. Needs only the standard library of Python 3.11.

  commands     runs programs, waits for conditions, and reports failures
  namespaces   isolates a script, so that none of its processes, mounts, ports or files outlives it
  roots        Debian roots with other releases of Ceph, and mounts
  hosts        hosts that are network namespaces around a bridge
  machines     hosts that boot systemd, and that can outlive a script
  processes    named background processes
  cluster      monitors of either kind, and Ceph's other daemons
  faults       frozen and slow disks

A script that starts a cluster is written in Python. Shell scripts only enter namespaces, through the program tools/lab/main.
"""
