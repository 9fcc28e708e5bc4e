"""Downloads Ceph's tests, which are not part of this repository, and the programs that they use."""

import fcntl
import os
import shutil
import sys
from pathlib import Path

from lab.commands import ENVIRONMENT, REPOSITORY, require, run
from lab.namespaces import isolate
from lab.roots import mount_overlay

SUITES = {"tentacle": "forky", "reef": "trixie"}
SOURCES = ["qa/standalone", "qa/workunits", "qa/tasks", "src/test/crush", "src/test/cli", "src/test/pybind", "doc/rados/command"]
# The second half is for teuthology. The versions that it requires from PyPI do not support the Python of these roots.
DEBIAN_PACKAGES = """
    acl attr bc ceph-fuse ceph-test fuse3 iproute2 jq procps psmisc python3-pytest python3-rbd socat sudo uuid-runtime xfsprogs xmlstarlet
    python3-configobj python3-docopt python3-gevent python3-httplib2 python3-humanfriendly python3-ipy python3-jinja2 python3-libcloud
    python3-lxml python3-netaddr python3-paramiko python3-pexpect python3-prometheus-client python3-psutil python3-requests-oauthlib
    python3-sentry-sdk"""
PYPI_PACKAGES = ["teuthology==1.3.0", "beanstalkc3==0.4.0"]
DOWNLOAD = """
source "$0"
cd "$1"
mkdir -p apt/{state/lists/partial,cache/archives/partial}
echo "deb-src [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $(debian_mirror) $2 main" > apt/sources.list
options=(-q -o "Dir::State=$1/apt/state" -o "Dir::Cache=$1/apt/cache" -o APT::Sandbox::User=root
    -o "Dir::Etc::sourcelist=$1/apt/sources.list" -o Dir::Etc::sourceparts=/dev/null)
apt-get "${options[@]}" update
# Only the upstream archive is needed.
apt-get "${options[@]}" source --download-only ceph || ls ceph_*.orig.tar.xz
tar -xf ceph_*.orig.tar.xz --strip-components=1 --wildcards "${@:3}"
rm -rf apt ceph_*
"""


def scripts(release: str) -> Path:
    """Returns the directory with Ceph's tests."""
    require(release in SUITES, f"unknown release {release}; use tentacle or reef")
    directory = Path(os.environ.get("CEPH_ROOTS") or "/var/cache/swift-ceph-mon", f"{release}-tests")
    if not (directory / "qa/tasks").is_dir():
        print("downloading Ceph's tests", file=sys.stderr)
        partial = directory.with_suffix(".partial")
        run("rm", "-rf", directory, partial)
        partial.mkdir(parents=True)
        run("bash", "-ec", DOWNLOAD, REPOSITORY / "tools/lib/script.sh", partial, SUITES[release], *(f"*/{path}" for path in SOURCES))
        partial.rename(directory)
    return directory


def layer_for(root: str) -> Path:
    """Returns an overlay layer that adds the programs to a root, and creates or extends the layer if necessary."""
    layer, partial = Path(f"{root}-programs"), Path(f"{root}-programs.partial")
    wanted = DEBIAN_PACKAGES.split() + PYPI_PACKAGES
    with open(f"{root}.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (layer / "qa-packages").exists() or (layer / "qa-packages").read_text().split() != wanted:
            run("rm", "-rf", partial)
            if layer.exists():
                layer.rename(partial)
            run(REPOSITORY / "tools/qa/sandbox", "install", root, partial)
            (partial / "qa-packages").write_text(" ".join(wanted) + "\n")
            partial.rename(layer)
    return layer


def install(base: Path, layer: Path) -> None:
    work = layer.with_suffix(".work")
    shutil.rmtree(work, ignore_errors=True)
    scratch = isolate("qa-programs", is_online=True)
    root = mount_overlay(scratch / "root", [base], layer, work)
    root.share()
    for words in (["update"], ["install", "-y", "--no-install-recommends", *DEBIAN_PACKAGES.split()], ["clean"]):
        run(*root.command("apt-get", "-q", *words), env=ENVIRONMENT | {"DEBIAN_FRONTEND": "noninteractive"})
    # These packages contain only Python code, so the host's pip can install them.
    target = root / "opt/teuthology"
    shutil.rmtree(target, ignore_errors=True)
    run("python3", "-m", "venv", scratch / "pip")
    run(scratch / "pip/bin/pip", "install", "--no-deps", "--no-compile", "--target", target, *PYPI_PACKAGES)
    run("install", "-t", root / "usr/bin", *(target / "teuthology/task/install/bin").iterdir())
    # Otherwise every manager and every test would compile its modules again.
    root.run("python3", "-m", "compileall", "-q", "/usr/share/ceph/mgr", "/opt/teuthology")
