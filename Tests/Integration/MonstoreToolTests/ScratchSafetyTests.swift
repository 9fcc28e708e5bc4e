import Foundation
import MonitorStore
import TestSupport
import Testing

/// `compact --scratch` deletes the store's files only if the compacted ones are certain to fit and to survive.
@Suite(
    .tier(.ceph), .serialized, .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"),
    .enabled(if: LoopDisk.isPossible, "needs root and loop devices"))
struct ScratchSafetyTests {
    private func expectRefusal(_ result: ProgramResult, status: Int32 = 74, naming text: String) {
        #expect(result.status == status, "\(result.errorText)")
        #expect(result.errorText.contains(text), "\(result.errorText)")
    }

    @Test(arguments: [LoopDisk.Kind.xfs, .btrfs].filter(LoopDisk.supports))
    func `A store that shares its blocks with a backup stays until the backup is gone`(kind: LoopDisk.Kind)
        throws
    {
        let store = try StoreOnDisk(kind, .rocksdb, .directory, percentFree: 0)
        try store.freeLittleSpace()
        let expected = try store.state()
        let backup = "\(store.dataDirectory)/backup"
        let copied = try Program.run(
            "cp", ["-a", "--reflink=always", "\(store.dataDirectory)/store.db", backup])
        try #require(copied.status == 0, "\(copied.errorText)")
        expectRefusal(
            try Program.run("env", store.compactCommand), naming: "shared with a snapshot or a copy")
        #expect(try store.state() == expected)
        try Program.run("sh", ["-c", "rm -r $0; sync -f $1", backup, store.dataDirectory])
        let result = try Program.run("env", store.compactCommand)
        #expect(result.status == 0, "\(result.errorText)")
        #expect(try store.state() == expected)
    }

    @Test func `A store whose files are open elsewhere, or have second names, stays`() throws {
        let store = try StoreOnDisk(.ext4, .rocksdb, .directory, percentFree: 0)
        let expected = try store.state()
        let database = "\(store.dataDirectory)/store.db"
        let reader = try SnapshotStore(path: database)
        expectRefusal(try Program.run("env", store.compactCommand), naming: "another process has open")
        extendLifetime(reader)
        try Program.run("sh", ["-c", "ln $0/*.sst $0/..", database])
        expectRefusal(try Program.run("env", store.compactCommand), naming: "second name")
        #expect(try store.state() == expected)
    }

    @Test func `A user does not count on space that would refill the reserve of root`() throws {
        let store = try StoreOnDisk(.ext4, .rocksdb, .directory, percentFree: 0)
        let expected = try store.state()
        try Program.run("chown", ["ceph", store.scratch])
        // The build directory may be closed to other users.
        let asCeph = [
            "--reuid=ceph", "--regid=ceph", "--clear-groups", "--inh-caps=+dac_read_search",
            "--ambient-caps=+dac_read_search",
        ]
        expectRefusal(try Program.run("setpriv", asCeph + store.compactCommand), naming: "reserved for root")
        #expect(try store.state() == expected)
    }

    @Test func `A scratch directory in /tmp needs consent`() throws {
        let store = try StoreOnDisk(.ext4, .leveldb, .directory, percentFree: 0)
        let before = store.size
        let command = [store.dataDirectory, "compact", "--scratch", "/tmp"]
        expectRefusal(try Program.run(Tool.path, command), status: 1, naming: "--yes")
        #expect(store.size == before)
        #expect(try Program.run(Tool.path, command + ["--yes"]).status == 0)
        #expect(store.size < before / 2)
    }
}
