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

    @Test(arguments: StoreEngine.allCases)
    func `Live data that fills the disk gets the steps to move the store`(engine: StoreEngine) throws {
        let expected = try makeStore(engine, rounds: 1)
        try disk.fill(leaving: 0)
        for options in [[], ["--scratch", scratch.path]] {
            let result = try Program.run(Tool.path, [store, "compact"] + options)
            #expect(result.status == 74 && result.errorText.contains("store-copy NEW"), "\(result.errorText)")
        }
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

    @Test(arguments: StoreEngine.allCases)
    func `A move that is killed before any step leaves an intact store, and compact finishes it`(
        engine: StoreEngine
    ) throws {
        let expected = try makeStore(engine, live: 1)
        let (database, original) = ("\(store)/store.db", try scratch.copy(of: store, as: "original"))
        struct Killed: Error {}
        for steps in 0... {
            let holder = "\(scratch.path)/monstore-compact.\(steps)"
            try Program.run(
                "sh",
                ["-c", "rm -r $0; cp -a $1 $0; mkdir $2; cp -a $1/store.db $2", store, original, holder])
            let frozen = "\(scratch.path)/frozen"
            var count = 0
            do {
                let move = try ScratchMove(database: database)
                move.willStep = {
                    defer { count += 1 }
                    guard count == steps else { return }
                    // A killed process does not clean up, so the state is saved before the error unwinds.
                    try Program.run("cp", ["-a", store, frozen])
                    throw Killed()
                }
                try move.leave(for: "\(holder)/store.db")
                try move.finish()
                #expect(steps > 10)
                break
            } catch {
                try #require(count > steps, "\(error)")
            }
            try Program.run("sh", ["-c", "rm -r $0; mv $1 $0", store, frozen])
            #expect(try Tool.run(store, "list-crc").output == expected, "step \(steps)")
            #expect(try Tool.run(store, "compact").status == 0)
            #expect(
                try Program.run("sh", ["-c", "cd $0; find . -name 'store.db*' -printf '%y %p '", store]).text
                    == "d ./store.db ")
            #expect(try Tool.run(store, "list-crc").output == expected, "step \(steps)")
        }
    }

    @Test func `A scratch copy that cannot be listed is not replaced by an empty store`() throws {
        let expected = try makeStore(.leveldb, live: 1)
        let holder = "\(scratch.path)/monstore-compact.1"
        try Program.run("sh", ["-c", "mkdir $1; cp -a $0/store.db $1", store, holder])
        do {
            let move = try ScratchMove(database: "\(store)/store.db")
            try move.leave(for: "\(holder)/store.db")
            // The copy is away between the first two steps, when its files are listed.
            var renames = [[holder, holder + "~"], [holder + "~", holder]]
            move.willStep = { if !renames.isEmpty { try Program.run("mv", renames.removeFirst()) } }
            #expect(throws: StoreError.self) { try move.finish() }
            try move.willStep()
        }
        #expect(try Tool.run(store, "list-crc").output == expected)
    }
}
