import Foundation
import LevelDBWriter
import SeededRandom
import TestSupport
import Testing

@testable import OriginalLevelDB

/// Tests the tool when writes fail.
@Suite(.tier(.slow)) struct FailedWriteTests {
    private let directory: TemporaryDirectory

    init() throws { directory = try TemporaryDirectory() }

    private func makeStore(in directory: String, compressible: Bool) throws -> String {
        let store = "\(directory)/mon"
        let arguments = ["-k", "100", "-s", "2000", "-n", "26", "--seed", "3", "--no-undo"]
        try Tool.succeed([store, "random-gen", "--"] + arguments)
        guard compressible else { return store }
        let value = "\(self.directory.path)/value"
        try Data(count: 40 << 20).write(to: URL(fileURLWithPath: value))
        try Tool.succeed([store, "set", "zeros", "many", "in", value, "--no-undo"])
        try Tool.succeed([store, "compact"])
        return store
    }

    private func expectOneLine(_ result: ProgramResult, _ reason: String) {
        #expect(result.status == 74)
        #expect(result.errorText.hasPrefix("monstore-tool: "), "\(result.errorText)")
        #expect(result.errorText.contains(reason), "\(result.errorText)")
        #expect(result.errorText.filter { $0 == "\n" }.count == 1)
    }

    @Test(
        .enabled(if: SmallDisk.canBeMade, "tmpfs mounts need root"),
        arguments: [0, 100_000, 1_000_000, 3_000_000])
    func `A compaction that runs out of space leaves the store unchanged`(free: Int) throws {
        let disk = try SmallDisk(megabytes: 24)
        let store = try makeStore(in: disk.path, compressible: false)
        let expected = try Tool.checksums(store)
        let database = "\(store)/store.db"
        try disk.fill(leaving: free)
        let result = try Tool.run([store, "compact"])
        // LevelDB may succeed with very little free space.
        if result.status != 0 || free == 0 { expectOneLine(result, "No space left on device") }
        #expect(try Tool.checksums(store) == expected)
        #expect(try storeFiles(database) == filesInUse(database))
        try FileManager.default.removeItem(atPath: "\(disk.path)/filler")
        try Tool.succeed([store, "compact"])
        #expect(try Tool.checksums(store) == expected)
    }

    @Test(.enabled(if: SmallDisk.canBeMade, "tmpfs mounts need root"))
    func `A disk that fills up sooner than estimated leaves the store unchanged`() throws {
        let disk = try SmallDisk(megabytes: 60)
        let store = try makeStore(in: directory.path, compressible: true)
        let copy = "\(disk.path)/mon"
        try FileManager.default.copyItem(atPath: store, toPath: copy)
        let expected = try Tool.checksums(copy)
        try disk.fill(leaving: 30 << 20)
        let database = "\(copy)/store.db"
        let before = try contents(of: database)
        // Zeros take little space until they are written uncompressed.
        let outcome = try DatabaseRewrite.run(path: database, blockSize: 4096, compresses: false)
        guard case .noSpace = outcome else { throw OriginalDatabase.Failure(message: "\(outcome)") }
        #expect(try contents(of: database) == before)
        // LevelDB's own compaction has nothing to do.
        try Tool.succeed([copy, "compact", "--leveldb_compression=false"])
        #expect(try Tool.checksums(copy) == expected)
        #expect(try storeFiles(database) == filesInUse(database))
    }

    @Test(
        .enabled(if: SmallDisk.canBeMade, "tmpfs mounts need root"),
        arguments: [0, 4096, 100_000, 2_000_000], ["", "/store.db"])
    func `A copy that runs out of space leaves nothing behind`(free: Int, part: String) throws {
        let store = try makeStore(in: directory.path, compressible: false)
        let disk = try SmallDisk(megabytes: 8)
        try disk.fill(leaving: free)
        for options in [[], ["--leveldb_bloom_size=10"]] {
            let result = try Tool.run([store + part, "store-copy", "\(disk.path)/copy"] + options)
            expectOneLine(result, "No space left on device")
            #expect(try FileManager.default.contentsOfDirectory(atPath: disk.path) == ["filler"])
        }
    }

    /// Runs the tool with a file size limit in KiB.
    private func run(limit: Int, _ arguments: [String]) throws -> ProgramResult {
        let script = "ulimit -f \(limit); trap '' XFSZ; exec \"$@\""
        return try Program.run("bash", ["-c", script, "bash", Tool.path] + arguments)
    }

    @Test func `If standard error cannot be written, the exit status still reports the failure`() throws {
        let store = try makeStore(in: directory.path, compressible: false)
        let before = try contents(of: "\(store)/store.db")
        // The limit also applies to the file that receives standard error.
        #expect(try run(limit: 0, [store, "compact"]).status == 74)
        let closed = "exec \"$0\" \"$@\" 2>&-"
        #expect(try Program.run("bash", ["-c", closed, Tool.path, store, "get", "x"]).status == 1)
        #expect(try contents(of: "\(store)/store.db") == before)
    }

    @Test(arguments: [1, 100, 1000])
    func `A write that fails changes nothing`(limit: Int) throws {
        let store = try makeStore(in: directory.path, compressible: false)
        // The rewritten tables are larger than the limit.
        let database = "\(store)/store.db"
        let before = try contents(of: database)
        expectOneLine(try run(limit: limit, [store, "compact"]), "File too large")
        #expect(try contents(of: database) == before)
        let target = "\(directory.path)/copy"
        for source in [store, database] {
            expectOneLine(try run(limit: limit, [source, "store-copy", target]), "File too large")
            #expect(!FileManager.default.fileExists(atPath: target))
        }
    }
}
