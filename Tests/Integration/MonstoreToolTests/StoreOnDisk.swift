import DamagedStores
import Foundation
import MonitorStore
import TestSupport

/// A bloated store of the user `ceph` on a real file system, with a second disk for scratch space.
final class StoreOnDisk {
    /// What `store.db` is.
    enum Layout: CaseIterable { case directory, link, mountPoint }

    private let root: TemporaryDirectory
    private var disks: [LoopDisk] = []
    private let layout: Layout
    let dataDirectory: String
    var scratch: String { "\(root.path)/scratch/a-path-that-needs-a-block-as-a-symlink" }
    private var diskPath: String { layout == .mountPoint ? "\(dataDirectory)/store.db" : "\(root.path)/disk" }

    init(_ kind: LoopDisk.Kind, _ engine: StoreEngine, _ layout: Layout, percentFree: Int) throws {
        root = try TemporaryDirectory()
        self.layout = layout
        dataDirectory = layout == .directory ? "\(root.path)/disk/mon" : "\(root.path)/mon"
        let original = "\(root.path)/original"
        try Tool.run(SmallStore.path, "store-copy", original, "128", engine.rawValue)
        try BloatedStore.fill(original, live: 5)
        try shell(
            "rm -f $1/store.db/LOG*; chown -R ceph:ceph $1; chmod -R u=rwX,g=rX,o= $1; chmod 755 $0", original
        )
        disks = [try LoopDisk(kind, at: diskPath), try LoopDisk(.ext4, at: "\(root.path)/scratch")]
        try shell("mkdir -p $1 $2; cp -a $0/original/. $1", dataDirectory, scratch)
        if layout == .link {
            try shell("mv $1/store.db $0/disk/db; ln -s $0/disk/db $1/store.db", dataDirectory)
        }
        try fill(percentFree: percentFree)
        try shell("sync -f $1 $2", diskPath, scratch)
        for disk in disks { try disk.saveImage(as: "start") }
    }

    deinit { disks = [] }

    /// Allocates large extents, which keep the image sparse, and then writes until not even a small file fits.
    private func fill(percentFree: Int) throws {
        let script = """
            cd $1; fallocate -l 4M filler-spare; [ $2 = 0 ] || fallocate -l $2 spare
            for size in 16M 1M; do n=0; while fallocate -l $size filler-$size-$((n += 1)); do :; done; done
            for size in 64k 4k 512; do dd if=/dev/zero of=filler-$size bs=$size; sync -f .; done
            rm -f spare
            """
        try shell(script, diskPath, "\((320 << 20) * percentFree / 100)")
    }

    /// Frees 4 MiB, which is too little for a copy of the store, in the state to which ``reset()`` returns.
    func freeLittleSpace() throws {
        try shell("rm $1/filler-spare; sync -f $1", diskPath)
        for disk in disks { try disk.saveImage(as: "start") }
    }

    func removeFillers() throws { try shell("rm $1/filler-*; sync -f $1", diskPath) }

    func reset() throws { for disk in disks { try disk.revert(to: "start") } }

    /// Drops everything that has not been written to the two disks.
    func losePower() throws {
        for disk in disks { try disk.saveImage(as: "cut") }
        for disk in disks { try disk.revert(to: "cut") }
    }

    var compactCommand: [String] { [Tool.path, dataDirectory, "compact", "--scratch", scratch] }

    var size: UInt64 { DatabaseDirectory.size(of: "\(dataDirectory)/store.db") }

    /// The store's checksums, its place, the owners and modes in it, and the databases around it.
    func state() throws -> String {
        let script = """
            $2 $1 list-crc | md5sum
            stat -c '%F %N %U %G %a' $1/store.db; realpath $1/store.db; stat -L -c '%m %U %G %a' $1/store.db/
            find $1/store.db/ -maxdepth 1 -type f ! -name 'filler-*' -printf '%u %g %m\\n' | sort -u
            """
        return try shell(script, dataDirectory, Tool.path)
    }

    /// The databases other than the store on its disk and in its data directory.
    func leftovers() throws -> String {
        try shell("find $1 $2 -name '*db.*' ! -name '*.image*'", diskPath, dataDirectory)
    }

    @discardableResult
    private func shell(_ script: String, _ arguments: String...) throws -> String {
        try Program.run("bash", ["-c", script, root.path] + arguments).text
    }
}
