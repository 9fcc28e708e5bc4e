import DamagedStores
import Foundation
import MonitorStore
import TestSupport
import Testing

/// Compacts, as root, a store that belongs to another user and is on a nearly full disk.
@Suite(.tier(.slow), .serialized, .enabled(if: SmallDisk.canBeMade, "tmpfs mounts need root"))
struct FullDiskCompactionTests {
    private let disk: SmallDisk
    private let scratch: TemporaryDirectory
    private var store: String { "\(disk.path)/mon" }

    init() throws { (disk, scratch) = (try SmallDisk(megabytes: 120), try TemporaryDirectory()) }

    /// - Returns: the checksums of all keys.
    private func makeStore(_ engine: StoreEngine, live: Int = 8, rounds: Int = 3) throws -> Data {
        try Program.run(Tool.path, [SmallStore.path, "store-copy", store, "128", engine.rawValue])
        try BloatedStore.fill(store, live: live, rounds: rounds)
        try Program.run("sh", ["-c", "chown -R nobody:nogroup $0; chmod -R u=rwX,g=rX,o= $0", store])
        return try Tool.run(store, "list-crc").output
    }

    /// The files whose owner or mode is not the store's. Keyrings and undo traces are private.
    private func foreignFiles(in path: String) throws -> String {
        let script = "find $0 ! -user nobody -o ! -group nogroup -o ! -perm 640 ! -perm 750 ! -name 'undo-*'"
        return try Program.run("sh", ["-c", script, path]).text
    }

    private var size: UInt64 { DatabaseDirectory.size(of: "\(store)/store.db") }

    @Test(arguments: StoreEngine.allCases) func `Space for the live data is enough`(engine: StoreEngine)
        throws
    {
        let expected = try makeStore(engine)
        try disk.fill(leaving: 20 << 20)
        let result = try Tool.run(store, "compact")
        #expect(result.status == 0 && size < 10 << 20, "\(result.errorText)")
        #expect(try Tool.run(store, "list-crc").output == expected)
        #expect(try foreignFiles(in: store) == "")
    }

    @Test(arguments: StoreEngine.allCases, [0, 4 << 20])
    func `A full disk needs scratch space, and the error says so`(engine: StoreEngine, free: Int) throws {
        let expected = try makeStore(engine)
        try disk.fill(leaving: free)
        let refused = try Tool.run(store, "compact")
        #expect(
            refused.status == 74 && refused.errorText.contains("compact --scratch DIR"),
            "\(refused.errorText)")
        #expect(try Tool.run(store, "list-crc").output == expected)
        let result = try Tool.run(store, "compact", "--scratch", scratch.path)
        #expect(result.status == 0 && size < 10 << 20, "\(result.errorText)")
        #expect(try Tool.run(store, "list-crc").output == expected)
        #expect(try foreignFiles(in: store) == "")
        #expect(try FileManager.default.contentsOfDirectory(atPath: scratch.path).isEmpty)
    }

    /// NFS treats root like any other user.
    @Test func `A move works where only the store's owner may read the scratch directory`() throws {
        let expected = try makeStore(.leveldb)
        try Program.run("sh", ["-c", "chmod -R o+rX $0; chmod 1777 $1", store, scratch.path])
        try disk.fill(leaving: 0)
        let result = try Program.run(
            "setpriv",
            [
                "--bounding-set=-dac_override,-dac_read_search", Tool.path, store, "compact", "--scratch",
                scratch.path,
            ])
        #expect(result.status == 0, "\(result.errorText)")
        #expect(try Tool.run(store, "list-crc").output == expected)
    }

    @Test(arguments: StoreEngine.allCases)
    func `Live data that fills the disk gets the steps to move the store`(engine: StoreEngine) throws {
        let expected = try makeStore(engine, rounds: 1)
        try disk.fill(leaving: 0)
        let result = try Tool.run(store, "compact", "--scratch", scratch.path)
        #expect(result.status == 74 && result.errorText.contains("store-copy NEW"), "\(result.errorText)")
        #expect(try Tool.run(store, "list-crc").output == expected)
    }

    @Test(arguments: StoreEngine.allCases)
    func `Every command that writes keeps the owner and the modes`(engine: StoreEngine) throws {
        _ = try makeStore(engine, live: 1)
        let other = engine == .leveldb ? "rocksdb" : "leveldb"
        for command in [
            "set a b ver 1", "rm a b", "replay-trace \(store)/undo-2.trace", "rm-prefix a",
            "compact-prefix logm",
            "compact-range logm 1 5", "monmap --add b=10.0.0.2", "monmap --undo",
            "store-copy \(disk.path)/copy",
            "destructive-repair", "rm osdmap full_12", "repair --into \(disk.path)/repaired",
            "convert --to \(other) --into \(disk.path)/converted", "convert --to \(other)",
        ] {
            let result = try Program.run(Tool.path, [store] + command.split(separator: " ").map(String.init))
            #expect(result.status == 0, "\(command): \(result.errorText)")
            #expect(try foreignFiles(in: "\(disk.path)/*") == "", "\(command)")
        }
    }

    @Test(arguments: StoreEngine.allCases, [false, true])
    func `New files get the owner of the old files, and the directory keeps its own`(
        engine: StoreEngine, isFull: Bool
    ) throws {
        _ = try makeStore(engine)
        try Program.run("sh", ["-c", "chown root $0 $0/CURRENT; chmod 2770 $0", "\(store)/store.db"])
        if isFull { try disk.fill(leaving: 0) }
        #expect(try Tool.run(store, "compact", "--scratch", scratch.path).status == 0)
        #expect(try foreignFiles(in: store) == "\(store)/store.db\n")
        #expect(
            try Program.run("stat", ["-c", "%U %G %a", "\(store)/store.db"]).text == "root nogroup 2770\n")
    }

    @Test(arguments: StoreEngine.allCases)
    func `A compaction keeps other files in the database directory, and does not count them`(
        engine: StoreEngine
    ) throws {
        _ = try makeStore(engine, live: 1)
        try Data(count: 40 << 20).write(to: URL(filePath: "\(store)/store.db/notes.txt"))
        let result = try Tool.run(store, "compact")
        #expect(
            result.status == 0 && result.text.contains(#/ 1(\.\d)? MiB after/#),
            "\(result.text)\(result.errorText)")
        #expect(FileManager.default.fileExists(atPath: "\(store)/store.db/notes.txt"))
    }

    @Test func `A repaired copy does not replace a store that has changed since, even a corrupt one`() throws
    {
        _ = try makeStore(.rocksdb, live: 1)
        let copy = "\(disk.path)/repaired"
        try Tool.run(store, "rm", "osdmap", "full_12")
        try Tool.run(store, "repair", "--into", copy)
        try Tool.run(store, "set", "late", "key", "ver", "1")
        try FileManager.default.removeItem(atPath: "\(store)/store.db/CURRENT")
        let refused = try Tool.run(store, "repair", "--use", copy)
        #expect(
            refused.status == 64 && refused.errorText.contains("has changed since"), "\(refused.errorText)")
        let accepted = try Tool.run(store, "repair", "--use", copy, "--yes")
        #expect(
            accepted.status == 0 && accepted.errorText.contains("Only the old store"), "\(accepted.errorText)"
        )
        #expect(try Tool.run(store, "check").status == 0)
    }

    @Test func `A copy from another cluster does not replace a store that cannot be opened`() throws {
        _ = try makeStore(.leveldb, live: 1)
        let other = try disk.directory.copy(of: store, as: "other")
        try Tool.run(store, "set", "monitor", "cluster_uuid", "ver", "1")
        try FileManager.default.removeItem(atPath: "\(store)/store.db/CURRENT")
        let refused = try Tool.run(store, "repair", "--use", other, "--yes")
        #expect(refused.status == 64 && refused.errorText.contains("another cluster"), "\(refused.errorText)")
    }

    @Test func `A move that is finished in a copy of the data directory keeps the source for the original`()
        throws
    {
        let expected = try makeStore(.leveldb, live: 1)
        _ = try interruptMove()
        for path in [try disk.directory.copy(of: store, as: "trial"), store] {
            #expect(try Tool.run(path, "compact").status == 0)
            #expect(try Tool.run(path, "list-crc").output == expected)
        }
    }

    /// Stops a move at its first step that can be seen, as a kill would.
    /// - Returns: the directory of the scratch copy.
    private func interruptMove() throws -> String {
        struct Killed: Error {}
        let holder = "\(scratch.path)/monstore-compact.1"
        try Program.run("sh", ["-c", "mkdir $1; cp -a $0/store.db $1; chmod -R a+rwx $1", store, holder])
        let directory = try MonitorDirectory(path: store)
        let move = try StoreMove(directory)
        var steps = 0
        move.willStep = {
            steps += 1
            if steps == 5 { throw Killed() }
        }
        #expect(throws: Killed.self) { try move.run(from: "\(holder)/store.db") }
        return holder
    }

    @Test(arguments: StoreEngine.allCases)
    func `Every command says where the store of an interrupted move is, and changes nothing`(
        engine: StoreEngine
    ) throws {
        let expected = try makeStore(engine, live: 1)
        let holder = try interruptMove()
        let files = try FileState.all(below: store).map(\.bytes)
        let other = engine == .leveldb ? "rocksdb" : "leveldb"
        for command in [
            "check", "list", "repair", "destructive-repair", "convert --to \(other)", "set a b ver 1",
            "compact-prefix logm",
        ] {
            let result = try Program.run(Tool.path, [store] + command.split(separator: " ").map(String.init))
            #expect(
                result.status == 66 && result.errorText.contains(holder), "\(command): \(result.errorText)")
        }
        try Program.run("mv", [holder, holder + "~"])
        #expect(try Tool.run(store, "compact").errorText.contains("Mount it"))
        #expect(try FileState.all(below: store).map(\.bytes) == files)
        try Program.run("mv", [holder + "~", holder])
        #expect(try Tool.run(store, "compact").status == 0)
        #expect(try Tool.run(store, "list-crc").output == expected)
        #expect(try foreignFiles(in: store) == "")
        #expect(try FileManager.default.contentsOfDirectory(atPath: scratch.path).isEmpty)
    }

    @Test func `No flipped bit in the record of a move makes the remaining files a store`() throws {
        let expected = try makeStore(.leveldb, live: 1)
        _ = try interruptMove()
        let current = URL(filePath: "\(store)/store.db/CURRENT")
        let record = try Data(contentsOf: current)
        for index in record.indices {
            var flipped = record
            flipped[index] ^= 1 << UInt8(index % 8)
            try flipped.write(to: current)
            let error = #expect(throws: StoreError.self) { try SalvagedStore(path: "\(store)/store.db") }
            #expect(error?.description.contains("compact'") == true, "byte \(index)")
        }
        for command in ["repair", "compact", "destructive-repair"] {
            let result = try Tool.run(store, command)
            #expect(result.status == 66 && result.errorText.contains(scratch.path), "\(result.errorText)")
        }
        try record.write(to: current)
        #expect(try Tool.run(store, "compact").status == 0)
        #expect(try Tool.run(store, "list-crc").output == expected)
    }

    @Test func `A store whose scratch copy is lost is skipped by a recovery, and named by other commands`()
        throws
    {
        _ = try makeStore(.leveldb, live: 1)
        try Program.run("rm", ["-r", try interruptMove()])
        #expect(try Tool.run(store, "convert", "--to", "rocksdb").errorText.contains("If it is lost"))
        let plan = try Tool.run(
            "\(disk.path)/new", "rescue", "--old", store, "--old", SmallStore.path, "--members", "a=10.0.0.1",
            "--dry-run")
        #expect(
            plan.status == 0 && plan.errorText.contains("may be the newest"), "\(plan.text)\(plan.errorText)")
    }

    @Test func `A move whose space is taken by others finishes once there is space again`() throws {
        let expected = try makeStore(.rocksdb, rounds: 1)
        let holder = try interruptMove()
        try Program.run("sh", ["-c", "rm $0/store.db/*.sst", store])
        try disk.fill(leaving: 0)
        let refused = try Tool.run(store, "compact")
        #expect(refused.status == 74 && refused.errorText.contains(holder), "\(refused.errorText)")
        try FileManager.default.removeItem(atPath: "\(disk.path)/filler")
        #expect(try Tool.run(store, "compact").status == 0)
        #expect(try Tool.run(store, "list-crc").output == expected)
    }

    @Test func `A scratch copy that has lost a table does not replace the record`() throws {
        _ = try makeStore(.leveldb, live: 1)
        let holder = try interruptMove()
        try Program.run("sh", ["-c", "rm $(ls $0/store.db/*.ldb | tail -n 1)", holder])
        let result = try Tool.run(store, "compact")
        #expect(
            result.status == 65 && result.errorText.contains("\(holder)/store.db repair'"),
            "\(result.errorText)")
        #expect(try MonitorDirectory(path: store).unfinishedMove?.source == "\(holder)/store.db")
    }

    @Test(arguments: StoreEngine.allCases)
    func `A store behind an earlier version's link to a scratch copy opens, and compact brings it back`(
        engine: StoreEngine
    ) throws {
        let expected = try makeStore(engine, live: 1)
        let holder = "\(scratch.path)/monstore-compact.1"
        try Program.run("sh", ["-c", "mkdir $1; mv $0/store.db $1; ln -s $1/store.db $0", store, holder])
        #expect(try Tool.run(store, "list-crc").output == expected)
        try Program.run("mv", [holder, holder + "~"])
        #expect(try Tool.run(store, "compact").errorText.contains(holder))
        try Program.run("mv", [holder + "~", holder])
        #expect(try Tool.run(store, "compact").status == 0)
        #expect(
            try Program.run("sh", ["-c", "cd $0; find . -name 'store.db*' -printf '%y %p'", store]).text
                == "d ./store.db")
        #expect(try Tool.run(store, "list-crc").output == expected)
        #expect(try foreignFiles(in: store) == "")
    }

    @Test func `Refused compactions of RocksDB do not pile up tables, and many tables do not stop writes`()
        throws
    {
        _ = try makeStore(.rocksdb, live: 24, rounds: 1)
        try disk.fill(leaving: 20 << 20)
        var options = StoreOptions()
        options.rocksdb.settings += ",allow_fallocate=false"
        func write(_ number: UInt64, to database: any DatabaseStore) throws {
            var transaction = StoreTransaction()
            for prefix in ["a", "z"] { transaction.put(prefix, "key", version: number) }
            try database.apply(transaction)
        }
        do {
            let database = try MonitorDirectory(path: store).open(options: options)
            for number: UInt64 in 1...30 {
                try write(number, to: database)
                try? database.compactWithinFreeSpace(from: nil, to: nil)
                try? database.compactWithinFreeSpace(from: Array("a".utf8), to: Array("b".utf8))
            }
            #expect(try #require(database.property("rocksdb.num-files-at-level0").flatMap { Int($0) }) <= 5)
        }
        // Each start turns the log into another table.
        for number in 1...40 {
            let result = try Tool.run(
                store, "set", "a", "key", "ver", "\(number)", "--mon_rocksdb_options=allow_fallocate=false",
                limit: 30)
            try #require(result.status == 0, "\(result.errorText)")
        }
    }
}
