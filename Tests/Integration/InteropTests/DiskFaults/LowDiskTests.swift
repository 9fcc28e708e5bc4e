import DamagedStores
import Foundation
import MonitorStore
import TestSupport
import Testing

/// A monitor on a nearly full disk, or on the remains of an interrupted `--mkfs`.
@Suite(.tier(.ceph), .serialized) struct LowDiskTests {
    private func monctl(_ cluster: OwnCluster, _ words: String...) throws -> ProgramResult {
        try Program.run(Program.built("monctl"), ["-c", cluster.configuration, "--timeout", "30"] + words)
    }

    /// Starts the monitor on a store with 24 MiB of live data, written three times.
    private func start(_ cluster: OwnCluster, on disk: SmallDisk, free: Int, _ option: String) throws {
        cluster.stop()
        let store = try disk.directory.copy(of: cluster.dataDirectory(), as: "mon")
        // Earlier tables in level 0 would make LevelDB start a compaction of its own, which cannot be stopped.
        try MonitorDirectory(path: store).open(options: StoreOptions()).compact(from: nil, to: nil)
        try BloatedStore.fill(store, live: 24)
        try disk.fill(leaving: free << 20)
        try cluster.start(
            "a", "--mon-data", store, "--mon-data-avail-crit=0", "--mon-data-avail-warn=1", option)
    }

    /// Each engine and each way come up in the first three.
    private static let compactions = [
        ("rocksdb", "start"), ("leveldb", "bootstrap"), ("rocksdb", "tell"), ("leveldb", "start"),
        ("rocksdb", "bootstrap"), ("leveldb", "tell"),
    ].prefix(Tier.count(2, long: 6))

    @Test(.enabled(if: SmallDisk.canBeMade, "tmpfs mounts need root"), arguments: compactions)
    func `A compaction that does not fit stops with a warning, and succeeds once it fits`(
        engine: String, way: String
    ) throws {
        let (disk, cluster) = (try SmallDisk(megabytes: 160), try OwnCluster(engine: engine))
        defer { cluster.stop() }
        try start(
            cluster, on: disk, free: 12,
            way == "tell" ? "--mon-compact-on-start=false" : "--mon-compact-on-\(way)=true")
        if way == "tell" {
            #expect(try monctl(cluster, "tell", "mon.a", "compact").errorText.contains("No space left"))
        }
        try #require(
            try monctl(cluster, "config-key", "set", "k", "v").status == 0, "\(cluster.log().suffix(2000))")
        try waitUntil("the health warning") {
            try monctl(cluster, "health", "detail").text.contains("compaction has stopped")
        }
        try FileManager.default.removeItem(atPath: "\(disk.path)/filler")
        #expect(try monctl(cluster, "tell", "mon.a", "compact").status == 0)
        #expect(DatabaseDirectory.size(of: "\(disk.path)/mon/store.db") < 30 << 20)
        #expect(try monctl(cluster, "config-key", "get", "bloat/95").output.count >= 256 << 10)
    }

    @Test(.enabled(if: SmallDisk.canBeMade, "tmpfs mounts need root"))
    func `RocksDB's own compaction leaves space for commits, and only a failed commit ends the monitor`()
        throws
    {
        let (disk, cluster) = (try SmallDisk(megabytes: 160), try OwnCluster(engine: "rocksdb"))
        defer { cluster.stop() }
        try start(
            cluster, on: disk, free: 20,
            "--mon-rocksdb-options=level0_file_num_compaction_trigger=2,allow_fallocate=false")
        try waitUntil("the log line") { cluster.log().contains("a compaction has stopped") }
        #expect(try monctl(cluster, "config-key", "set", "k", "v").status == 0)
        // A compaction that stops frees its output, so the disk may have to be filled again.
        let value = String(repeating: "v", count: 60_000)
        for _ in 0..<50 where cluster.exitStatus("a", limit: 0.1) == nil {
            try Program.run("sh", ["-c", "cat /dev/zero >> $0/more", disk.path])
            _ = try? Program.run(
                Program.built("monctl"),
                ["-c", cluster.configuration, "--timeout", "2", "config-key", "set", "k", value])
        }
        #expect(cluster.exitStatus("a") == 28)
        #expect(cluster.log().contains("mon compact'"))
    }

    @Test func `A monitor finishes an interrupted move, or says where its store is`() throws {
        let (cluster, scratch) = (try OwnCluster(engine: "rocksdb"), try TemporaryDirectory())
        cluster.stop()
        let holder = "\(scratch.path)/monstore-compact.1"
        let record = "echo monstore-tool compact finishes the move from $1/store.db >> $0/CURRENT"
        try Program.run(
            "sh",
            [
                "-c", "mkdir $1~; cp -a $0 $1~; rm $0/*.log; \(record)",
                "\(cluster.dataDirectory())/store.db", holder,
            ])
        for option in ["-f", "--check"] {
            let run = try Program.run(
                OwnCluster.executable, ["-c", cluster.configuration, "-i", "a", option])
            #expect(run.status != 0 && (run.text + run.errorText).contains(holder), "\(run.errorText)")
        }
        try Program.run("mv", [holder + "~", holder])
        try cluster.start("a")
        #expect(try monctl(cluster, "fsid").status == 0)
        #expect(!FileManager.default.fileExists(atPath: holder))
    }

    @Test func `A monitor brings back a linked scratch copy, or says that it is missing`() throws {
        let (cluster, scratch) = (try OwnCluster(), try TemporaryDirectory())
        cluster.stop()
        let holder = "\(scratch.path)/monstore-compact.1"
        try Program.run(
            "sh",
            ["-c", "mkdir $1; mv $0/store.db $1; ln -s $1/store.db $0", cluster.dataDirectory(), holder])
        try Program.run("mv", [holder, holder + "~"])
        for option in ["-f", "--mkfs"] {
            let run = try Program.run(
                OwnCluster.executable, ["-c", cluster.configuration, "-i", "a", option])
            #expect(run.status != 0 && run.errorText.contains(holder), "\(run.errorText)")
        }
        try Program.run("mv", [holder + "~", holder])
        try cluster.start("a", "--mon-data-avail-warn=1")
        #expect(try monctl(cluster, "fsid").status == 0)
        #expect(try Program.run("test", ["-L", "\(cluster.dataDirectory())/store.db"]).status == 1)
        #expect(cluster.log().contains("kept \(holder)"))
    }

    @Test func `A monitor keeps a linked scratch copy and warns, if its own disk would be low`() throws {
        let cluster = try OwnCluster()
        let scratch = try TemporaryDirectory()
        cluster.stop()
        let holder = "\(scratch.path)/monstore-compact.1"
        let script = "mkdir $1; mv $0/store.db $1; ln -s $1/store.db $0"
        try Program.run("sh", ["-c", script, cluster.dataDirectory(), holder])
        try cluster.start("a", "--mon-data-avail-warn=100")
        try waitUntil("the health warning") {
            try monctl(cluster, "health", "detail").text.contains("cannot move the store back from \(holder)")
        }
    }

    @Test(arguments: ["leveldb", "rocksdb"])
    func `An interrupted mkfs is explained, and a second mkfs completes it`(engine: String) throws {
        let cluster = try OwnCluster(engine: engine)
        cluster.stop()
        try Program.run(
            "sh", ["-c", "cd $0/store.db; rm *; touch LOCK LOG MANIFEST-000001", cluster.dataDirectory()])
        let started = try Program.run(OwnCluster.executable, ["-c", cluster.configuration, "-i", "a", "-f"])
        let checked = try Program.run(Program.built("monstore-tool"), [cluster.dataDirectory(), "check"])
        #expect(
            [started, checked].allSatisfy { $0.status != 0 && $0.errorText.contains("--mkfs again") },
            "\(started.errorText)")
        try cluster.makeStore("a")
        try cluster.start("a")
        #expect(try monctl(cluster, "fsid").status == 0)
    }
}
