import CephEncoding
import Foundation
import NIOCore
import SystemSupport
import TestSupport
import Testing

@testable import MonitorStore

/// Moves from a scratch copy into a data directory.
@Suite struct StoreMoveTests {
    private struct Kill: Error {}

    private let scratch: TemporaryDirectory
    private var path: String { "\(scratch.path)/mon.a" }
    private var holder: String { "\(scratch.path)/\(MoveRecord.scratchPrefix).1" }
    private var copy: String { "\(holder)/store.db" }

    init() throws { scratch = try TemporaryDirectory() }

    /// Creates a LevelDB store with the value "old", and a scratch copy with the value "new".
    private func prepare(_ engine: StoreEngine = .leveldb) throws -> MonitorDirectory {
        for old in [path, holder] where FileSystem.exists(old) { try FileSystem.removeTree(old) }
        let directory = try MonitorDirectory.create(path: path)
        try FileSystem.makeDirectory(holder, mode: 0o700)
        for (builder, value) in [
            (try StoreEngine.leveldb.build(directory.database), "old"), (try engine.build(copy), "new"),
        ] {
            try builder.put("p\0key", Array(value.utf8))
            try builder.finish()
        }
        return directory
    }

    private func value() throws -> String? {
        try MonitorDirectory(path: path).open().value(of: StoreKey("p", "key")).map(String.init(buffer:))
    }

    /// - Returns: whether the move has ended before that step.
    private func run(in directory: MonitorDirectory, killedAt last: Int, _ body: (StoreMove) throws -> Void)
        throws -> Bool
    {
        let move = try StoreMove(directory)
        var steps = 0
        move.willStep = {
            steps += 1
            if steps == last { throw Kill() }
        }
        do { try body(move) } catch is Kill { return false }
        return true
    }

    private func interruptedMove() throws -> MonitorDirectory {
        let directory = try prepare()
        try #require(try !run(in: directory, killedAt: 4) { try $0.run(from: copy) })
        return directory
    }

    @Test(arguments: StoreEngine.allCases)
    func `a move that is killed at any step leaves the old store, or can be finished`(engine: StoreEngine)
        throws
    {
        for step in 1... {
            let directory = try prepare(engine)
            let isDone = try run(in: directory, killedAt: step) { try $0.run(from: copy) }
            let isAway = directory.unfinishedMove != nil
            if isAway { #expect(throws: StoreError.self) { try value() } }
            try StoreMove(directory).resume()
            #expect(try value() == (step <= 2 ? "old" : "new"), "step \(step)")
            if isAway || isDone { #expect(!FileSystem.exists(holder), "step \(step)") }
            if isDone { break }
        }
    }

    @Test func `a store that is a link to a scratch copy is moved back, whenever that is killed`() throws {
        for step in 1... {
            let directory = try prepare()
            try FileSystem.removeTree(directory.database)
            try FileSystem.makeSymlink(directory.database, to: copy)
            let isDone = try run(in: directory, killedAt: step) { try $0.resume() }
            // A monitor can start after a failure, and another data directory may have the same link.
            #expect(try value() == "new", "step \(step)")
            #expect(FileSystem.exists("\(copy)/CURRENT"), "step \(step)")
            try StoreMove(directory).resume()
            #expect(FileSystem.linkTarget(of: directory.database) == nil, "step \(step)")
            #expect(try value() == "new", "step \(step)")
            if isDone { break }
        }
        #expect(try FileSystem.names(in: path).sorted() == ["kv_backend", "store.db"])
    }

    @Test func `a corrupt or missing scratch copy is reported, and the record stays`() throws {
        let directory = try interruptedMove()
        #expect(!directory.canBeSalvaged(after: StoreError(.corruption, "")))
        try Program.run("dd", ["if=/dev/zero", "of=\(copy)/000001.ldb", "bs=8", "count=1", "conv=notrunc"])
        let corrupt = #expect(throws: StoreError.self) { try StoreMove(directory).resume() }
        #expect(corrupt?.description.hasPrefix("cannot move the store back from \(copy)") == true)
        try FileSystem.removeTree(holder)
        let missing = #expect(throws: StoreError.self) { try StoreMove(directory).resume() }
        #expect(missing?.kind == .notAStore)
        #expect(directory.unfinishedMove?.source == copy)
    }

    @Test func `a copy of the data directory leaves the scratch copy to the original`() throws {
        let original = try interruptedMove()
        try StoreMove(MonitorDirectory(path: scratch.copy(of: path, as: "backup"))).resume()
        try StoreMove(original).resume()
        #expect(try value() == "new")
    }

    @Test func `a kept database is not put back after a conversion`() throws {
        let directory = try prepare(.rocksdb)
        let error = #expect(throws: StoreError.self) { try StoreExchange.putBack(copy, in: directory) }
        #expect(error?.kind == .unsupported)
        #expect(try value() == "old")
    }
}

extension DatabaseBuilder {
    func put(_ key: String, _ value: [UInt8]) throws {
        try Array(key.utf8).withUnsafeBytes { key in try value.withUnsafeBytes { try put(key, $0) } }
    }
}
