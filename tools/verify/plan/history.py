"""Random administration of a cluster with RBD and CephFS data."""

import random

from lab.cluster import Cluster

# Writes or verifies an image, and a file in each data pool of each file system.
CLIENT = """
import cephfs, rados, rbd
cluster = rados.Rados(conffile="")
cluster.connect()
pool = cluster.open_ioctx("rbd")
if writes:
    rbd.RBD().create(pool, "image", 1 << 20)
with rbd.Image(pool, "image") as image:
    if writes:
        image.write(b"old", 0)
        image.create_snap("snapshot")
        image.write(b"new", 0)
    assert image.read(0, 3) == b"new"
    image.set_snap("snapshot")
    assert image.read(0, 3) == b"old"
for name, pools in filesystems.items():
    files = cephfs.LibCephFS(conffile="")
    files.mount(filesystem_name=name)
    for data in pools:
        file = files.open(data, "w+" if writes else "r", 0o644)
        if writes:
            files.fsetxattr(file, "ceph.file.layout.pool", data.encode(), 0)
            files.write(file, data.encode(), 0)
        assert files.read(file, 0, 99) == data.encode()
        files.close(file)
    files.sync_fs()
    files.shutdown()
"""


class History:
    def __init__(self, cluster: Cluster, generator: random.Random) -> None:
        self.cluster, self.random, self.count = cluster, generator, 0
        self.filesystems: dict[str, list[str]] = {}
        cluster.must("osd pool create rbd 1", "osd pool application enable rbd rbd")
        # A pool that is added later may then be older than the first data pool.
        self.spare = self.new_pool()
        self.create_filesystem("files")

    def new_pool(self) -> str:
        self.count += 1
        self.cluster.must(f"osd pool create p{self.count} 1")
        return f"p{self.count}"

    def delete_pools(self, *names: str) -> None:
        self.cluster.must(*(f"osd pool rm {name} {name} --yes-i-really-really-mean-it" for name in names))

    def create_filesystem(self, name: str) -> None:
        self.filesystems[name] = [self.new_pool()]
        self.cluster.must(f"osd pool create {name}.meta 1", f"fs new {name} {name}.meta {self.filesystems[name][0]}")

    def toggle_filesystem(self) -> None:
        if "homes" not in self.filesystems:
            self.create_filesystem("homes")
            return
        self.cluster.must("fs fail homes --yes-i-really-mean-it", "fs rm homes --yes-i-really-mean-it")
        self.delete_pools("homes.meta", *self.filesystems.pop("homes"))

    def change_data_pools(self) -> None:
        name, pools = self.random.choice(list(self.filesystems.items()))
        if len(pools) > 1 and self.random.random() < 0.5:
            self.cluster.must(f"fs rm_data_pool {name} {pools[-1]}")
            self.delete_pools(pools.pop())
            return
        self.cluster.must(f"fs add_data_pool {name} {self.spare}")
        pools.append(self.spare)
        self.spare = self.new_pool()

    def rotate_admin_key(self) -> None:
        keyring, new = self.cluster.directory / "keyring", self.cluster.directory / "rotated"
        self.cluster.must(f"auth rotate client.admin -o {new}")
        self.cluster.run("ceph-authtool", keyring, "--import-keyring", new)

    def change_setting(self) -> None:
        number = self.random.randrange(1, 4)
        self.cluster.must(self.random.choice([
            f"auth get-or-create client.c{number} mon 'allow r'", f"auth rm client.c{number}", f"config set osd osd_max_backfills {number}",
            f"config-key set drill{number} {self.count}", f"fs set files max_file_size {number << 40}", "osd set noout", "osd set noscrub",
            f"osd crush rule create-replicated r{number} default osd", f"osd pool set-quota rbd max_bytes {number}G",
        ]))

    def administer(self, steps: int) -> None:
        actions = [self.toggle_filesystem, self.change_data_pools, self.rotate_admin_key, self.change_setting]
        for action in self.random.choices(actions, [2, 2, 1, 5], k=steps):
            action()

    def run_client(self, writes: bool) -> None:
        self.cluster.run("python3", "-c", f"writes, filesystems = {writes}, {self.filesystems}{CLIENT}")

    def write_data(self) -> None:
        self.run_client(writes=True)

    def verify_data(self) -> None:
        self.run_client(writes=False)
