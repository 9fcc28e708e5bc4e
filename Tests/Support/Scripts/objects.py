"""objects.py CONF: clients that write and read objects while their cluster suffers, and know what it must still have.

Each request is a line of JSON, and so is its answer. Every object has one writer, which waits for each acknowledgement:
so a read must return what was acknowledged last before it began, or something newer. `violations` has what broke that.
"""
import concurrent.futures
import hashlib
import json
import random
import sys
import threading
import time

import rados

OPTIONS = {"mon_client_hunt_interval": "0.5", "mon_client_hunt_interval_backoff": "1", "admin_socket": "", "log_file": ""}
conf = sys.argv[1]
violations = []


def connect():
    cluster = rados.Rados(conffile=conf, name="client.admin", conf=OPTIONS)
    cluster.connect(timeout=300)
    return cluster


def digest(content):
    return None if content is None else hashlib.sha1(content).hexdigest()[:12] + f"+{len(content)}"


def read(ioctx, name):
    try:
        return ioctx.read(name, 1 << 20)
    except rados.ObjectNotFound:
        return None


class Object:
    """What an object has held, version by version, and the oldest of them that a read may still return."""

    def __init__(self, pool, name):
        self.pool, self.name = pool, name
        self.content = None
        self.versions = [None]
        self.recent = {}
        self.floor = 0
        self.lock = threading.Lock()

    def begin(self, content):
        with self.lock:
            self.recent[len(self.versions)] = content
            self.recent.pop(len(self.versions) - 20, None)
            self.versions.append(digest(content))

    def acknowledged(self, content):
        self.content = content
        with self.lock:
            self.floor = len(self.versions) - 1

    def is_shortened(self, found, floor):
        """Whether a read has the bytes of a concurrent write, but an earlier length. docs/ceph-problems.md lists this bug of OSDs."""
        contents = [content for n, content in self.recent.items() if n >= floor and content]
        return any(digest(new[:len(old)]) == found for n, new in enumerate(contents) for old in contents[:n])

    def check(self, ioctx, who, is_erasure_coded=False):
        with self.lock:
            floor = self.floor
        found = digest(read(ioctx, self.name))
        with self.lock:
            allowed = [n for n in range(floor, len(self.versions)) if self.versions[n] == found]
            if allowed:
                self.floor = max(self.floor, allowed[0])
                return
            if is_erasure_coded and self.is_shortened(found, floor):
                print(f"known bug of Ceph's OSDs: {who} of {self.pool}/{self.name} had an earlier length", file=sys.stderr)
                return
            older = [n for n in range(floor) if self.versions[n] == found]
        what = f"version {older[-1]}" if older else f"{found}, which nobody wrote"
        violations.append(f"{who}: {self.pool}/{self.name} has {what}; version {floor} was acknowledged")


class Files:
    """A directory of CephFS, used as a pool is. Contents change as a whole: a file is written beside the old one."""

    def __init__(self, folder):
        import cephfs
        self.folder, self.missing, self.no_space = folder.rstrip("/"), cephfs.ObjectNotFound, cephfs.NoSpace
        self.fs = cephfs.LibCephFS(conffile=conf, auth_id="admin", conf={"admin_socket": "", "log_file": ""})
        self.fs.mount()
        self.name = f"new.{self.fs.get_instance_id()}"

    def wait_for_space(self, change):
        """Makes a change. CephFS refuses it while OSDs are full, where librados waits."""
        while True:
            try:
                return change()
            except self.no_space:
                time.sleep(0.5)

    def write_full(self, name, content):
        self.wait_for_space(lambda: self.replace(name, content))

    def replace(self, name, content):
        beside = f"{self.folder}/{self.name}"
        file = self.fs.open(beside, "w", 0o644)
        try:
            self.fs.write(file, content, 0)
            self.fs.fsync(file, 0)
        finally:
            self.fs.close(file)
        self.fs.rename(beside, f"{self.folder}/{name}")

    def remove_object(self, name):
        self.wait_for_space(lambda: self.fs.unlink(f"{self.folder}/{name}"))

    def read(self, name, length):
        try:
            file = self.fs.open(f"{self.folder}/{name}", "r")
        except self.missing:
            raise rados.ObjectNotFound(name)
        try:
            return self.fs.read(file, 0, length)
        finally:
            self.fs.close(file)

    def close(self):
        self.fs.shutdown()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()


def open_pool(cluster, name):
    """A pool, or with a slash at its beginning a folder of CephFS."""
    return Files(name) if name.startswith("/") else cluster.open_ioctx(name)


class Writer(threading.Thread):
    """Writes a few objects of a pool, one operation after the other, and takes snapshots of them."""

    def __init__(self, pool, number, count, changes, snapshots, seed, pause):
        super().__init__(daemon=True)
        self.pool, self.changes, self.snapshots, self.pause = pool, changes, snapshots, pause
        self.random = random.Random(f"{seed}/{pool}/{number}")
        self.objects = [Object(pool, f"w{number}.{n}") for n in range(count)]
        self.cluster = connect()
        self.ioctx = open_pool(self.cluster, pool)
        self.taken = {}
        self.done = 0
        self.doing = None
        self.stopping = False

    def run(self):
        try:
            while not self.stopping:
                self.change(self.random.choice(self.objects))
                self.done += 1
                if self.snapshots and self.done % 40 == 0 and len(self.taken) < 5:
                    self.take_snapshot()
                time.sleep(self.pause)
        except Exception as error:  # noqa: BLE001, a client must never see any error
            violations.append(f"writing {self.doing} failed: {error!r}")

    def take_snapshot(self):
        self.doing = f"a snapshot of {self.pool}"
        snapshot = self.ioctx.create_self_managed_snap()
        self.taken[snapshot] = {o.name: digest(o.content) for o in self.objects}
        self.ioctx.set_self_managed_snap_write(sorted(self.taken, reverse=True))

    def change(self, target):
        kind = self.random.choice(self.changes) if target.content else "full"
        piece = f"{target.name}/{len(target.versions)} ".encode() * self.random.choice([1, 40, 700, 3000])
        old, name, ioctx = target.content, target.name, self.ioctx
        if kind == "full":
            if old and "inside" in self.changes:  # the object keeps its length
                piece = (piece * (len(old) // len(piece) + 1))[:len(old)]
            new, act = piece, lambda: ioctx.write_full(name, piece)
        elif kind == "remove":
            new, act = None, lambda: ioctx.remove_object(name)
        elif kind == "append" and len(old) < 200_000:
            new, act = old + piece, lambda: ioctx.write(name, piece, len(old))
        else:
            at = self.random.randrange(len(old))
            if "inside" in self.changes:  # the object keeps its length
                piece = piece[:len(old) - at]
            new, act = old[:at] + piece + old[at + len(piece):], lambda: ioctx.write(name, piece, at)
        target.begin(new)
        self.doing = f"{self.pool}/{name} ({kind})"
        act()
        target.acknowledged(new)

    def check_snapshots(self, ioctx):
        if not self.taken:
            return
        for snapshot, contents in list(self.taken.items()):
            ioctx.set_read(snapshot)
            for name, wanted in contents.items():
                found = digest(read(ioctx, name))
                if found != wanted:
                    violations.append(f"snapshot {snapshot} of {self.pool}/{name} has {found}, not {wanted}")
        ioctx.set_read(rados.LIBRADOS_SNAP_HEAD)


class Reader(threading.Thread):
    """Another client, which reads what is being written."""

    def __init__(self, pool, writers, seed, pause):
        super().__init__(daemon=True)
        self.pause = pause
        self.random = random.Random(f"{seed}/{pool}/reader")
        self.objects = [o for writer in writers for o in writer.objects]
        self.cluster = connect()
        self.ioctx = open_pool(self.cluster, pool)
        query = {"prefix": "osd pool get", "pool": pool, "var": "erasure_code_profile"}
        self.is_erasure_coded = self.cluster.mon_command(json.dumps(query), b"")[0] == 0
        self.stopping = False

    def run(self):
        while not self.stopping:
            target = self.random.choice(self.objects)
            try:
                target.check(self.ioctx, "a read", self.is_erasure_coded)
            except Exception as error:  # noqa: BLE001, a client must never see any error
                violations.append(f"reading {target.pool}/{target.name} failed: {error!r}")
                return
            time.sleep(self.pause)


writers, readers = [], []


def command(request):
    """Asks the monitors, or an OSD."""
    words = json.dumps(request["command"])
    limit = int(request["limit"])
    if "osd" in request:
        code, output, status = admin.osd_command(request["osd"], words, b"", timeout=limit)
    else:
        code, output, status = admin.mon_command(words, b"", timeout=limit)
    return {"code": code, "output": output.decode(errors="replace"), "status": status}


def write(request):
    """Starts clients of a pool."""
    seed, pause = request.get("seed", 0), request.get("pause", 0.01)
    new = [
        Writer(request["pool"], n, request.get("objects", 8), request["changes"], request.get("snapshots", False), seed, pause)
        for n in range(request.get("writers", 1))
    ]
    reader = Reader(request["pool"], new, seed, 2 * pause)
    writers.extend(new)
    readers.append(reader)
    for thread in new + [reader]:
        thread.start()
    return {}


def progress(_):
    """How many changes each pool has acknowledged."""
    done = {}
    for writer in writers:
        done[writer.pool] = done.get(writer.pool, 0) + writer.done
    return {"done": done, "violations": violations}


def stop(request):
    """Lets everybody finish what he is doing."""
    for thread in writers + readers:
        thread.stopping = True
    # Rounds, not seconds: on a busy host these last longer.
    for _ in range(int(request["limit"] * 5)):
        alive = [thread for thread in writers + readers if thread.is_alive()]
        if not alive:
            break
        alive[0].join(0.2)
    hanging = [w.doing for w in writers if w.is_alive()]
    if hanging or any(r.is_alive() for r in readers):
        violations.append(f"no answer within {request['limit']} s: {hanging or 'reads'}")
    return progress(request)


def check(_):
    """Reads everything that was ever acknowledged, as a client that is new."""
    cluster = connect()
    count = 0
    for writer in writers:
        with open_pool(cluster, writer.pool) as ioctx:
            for target in writer.objects:
                target.check(ioctx, "afterwards")
                count += 1
            writer.check_snapshots(ioctx)
            count += len(writer.taken) * len(writer.objects)
    cluster.shutdown()
    return {"count": count, "violations": violations}


def forget(_):
    """Lets the clients go, and what they know."""
    for thread in writers + readers:
        thread.ioctx.close()
        thread.cluster.shutdown()
    writers.clear()
    readers.clear()
    return {}


def one(request, act):
    """A single operation that may have to wait for its placement group."""
    ioctx = admin.open_ioctx(request["pool"])
    completion = act(ioctx)
    end = time.monotonic() + request["limit"]
    while not completion.is_complete():
        if time.monotonic() > end:
            return {"late": True}
        time.sleep(0.02)
    return {"code": completion.get_return_value()}


def put(request):
    return one(request, lambda ioctx: ioctx.aio_write_full(request["name"], request["content"].encode()))


def get(request):
    found = []
    answer = one(request, lambda ioctx: ioctx.aio_read(request["name"], 4096, 0, lambda _, data: found.append(data)))
    while not found and "late" not in answer:
        time.sleep(0.01)  # the callback comes right after the completion
    return {**answer, "content": (found[0] or b"").decode()} if found else answer


def burst(request):
    """Sends commands and snapshot requests from many threads, and times this client's writes to another pool meanwhile."""
    def send(words):
        return admin.mon_command(json.dumps(words), b"")[0]

    def snapshot():
        with admin.open_ioctx(request["pool"]) as ioctx:
            ioctx.remove_self_managed_snap(ioctx.create_self_managed_snap())

    longest = 0
    with concurrent.futures.ThreadPoolExecutor(100) as threads, admin.open_ioctx(request["bystander"]) as ioctx:
        replies = [threads.submit(send, words) for words in request["commands"]]
        snapshots = []
        end = time.monotonic() + request["seconds"]

        def pace():
            while time.monotonic() < end:
                if sum(not job.done() for job in snapshots) < 50:
                    snapshots.append(threads.submit(snapshot))
                time.sleep(0.02)
            for job in snapshots:
                job.result()

        pacing = threads.submit(pace)
        while request["seconds"] and not pacing.done():
            began = time.monotonic()
            ioctx.write_full("bystander", b"x")
            longest = max(longest, time.monotonic() - began)
            time.sleep(0.05)
        pacing.result()
    return {"codes": [reply.result() for reply in replies], "longest_ms": int(longest * 1000)}


admin = connect()
print(json.dumps({}), flush=True)
requests = {f.__name__: f for f in (command, write, progress, stop, check, forget, put, get, burst)}
for line in sys.stdin:
    given = json.loads(line)
    try:
        reply = requests[given["do"]](given)
    except Exception as error:  # noqa: BLE001, the test reports it
        reply = {"error": repr(error)}
    print(json.dumps(reply), flush=True)
