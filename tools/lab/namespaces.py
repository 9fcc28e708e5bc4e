"""Isolates a script, so that none of its processes, mounts, ports or files outlives it."""

import ctypes
import os
import shutil
import signal
import sys
import tempfile
from pathlib import Path

from .commands import require, run

CLONE_NEWNS, CLONE_NEWPID, CLONE_NEWNET = 0x20000, 0x20000000, 0x40000000
PR_SET_PDEATHSIG = 1
LIBC = ctypes.CDLL(None, use_errno=True)


def isolate(name: str, is_online: bool = False, keeps_logs: bool = False) -> Path:
    """Continues in a child with new mount, PID and network namespaces, and returns a new directory in /var/tmp.

    The calling process waits, removes the directory, and exits with the child's status. With `keeps_logs`, the directory
    stays after a failure. With `is_online`, the child keeps this machine's network.
    """
    require(os.geteuid() == 0, "run as root: this script needs namespaces, mounts and chroot")
    _unshare(CLONE_NEWPID)
    scratch = Path(tempfile.mkdtemp(prefix=f"{name}.", dir="/var/tmp"))
    # Daemons that drop root must reach their files.
    scratch.chmod(0o755)
    sys.stdout.flush()
    if init := os.fork():
        status = _reap_until(init)
        if status and keeps_logs:
            print(f"the logs are in {scratch}", file=sys.stderr)
        else:
            shutil.rmtree(scratch)
        sys.exit(status)
    exit_with_parent(signal.SIGKILL)
    _unshare(CLONE_NEWNS if is_online else CLONE_NEWNS | CLONE_NEWNET)
    run("mount", "--make-rprivate", "/")
    run("mount", "-t", "proc", "proc", "/proc")
    if not is_online:
        run("ip", "link", "set", "lo", "up")
    # Process 1 only reaps orphans. When it exits, the kernel kills the rest of the namespace.
    if script := os.fork():
        os._exit(_reap_until(script))
    return scratch


def isolate_network(*addresses: str) -> None:
    """Gives this process a network of its own, whose loopback device also has these addresses."""
    _unshare(CLONE_NEWNET)
    run("ip", "link", "set", "lo", "up")
    for address in addresses:
        run("ip", "address", "add", address, "dev", "lo")


def exit_with_parent(number: signal.Signals) -> None:
    LIBC.prctl(PR_SET_PDEATHSIG, int(number))


def _unshare(flags: int) -> None:
    status = LIBC.unshare(flags)
    require(status == 0, f"cannot create a namespace: {os.strerror(ctypes.get_errno())}")


def _reap_until(child: int) -> int:
    """Returns the exit status of a child, as a shell reports it."""
    # Ctrl-C also reaches the script, which may have to undo a fault before it exits.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, lambda *_: os.kill(child, signal.SIGKILL))
    while True:
        pid, status = os.wait()
        if pid == child:
            return 128 + os.WTERMSIG(status) if os.WIFSIGNALED(status) else os.WEXITSTATUS(status)
