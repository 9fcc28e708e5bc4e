import DatabaseReader
import Foundation
import LevelDBWriter
import SeededRandom
import TestSupport
import Testing

@testable import OriginalLevelDB

/// Tests that a rewrite keeps the tables that are compact already.
@Suite struct KeptTableTests {
    private let directory: TemporaryDirectory
    private var path: String { "\(directory.path)/store.db" }

    init() throws { directory = try TemporaryDirectory() }

    /// - Returns: the names of the kept tables.
    @discardableResult
    private func rewrite(compresses: Bool = true, onlyIfSmaller: Bool = true) throws -> Set<String> {
        var kept: Set<String> = []
        let outcome = try DatabaseRewrite.run(
            DurableDirectory(path: path), blockSize: 4096, compresses: compresses, tableSize: 8 << 10,
            onlyIfSmaller: onlyIfSmaller, noteKept: { kept.insert($0.name) })
        try #require(outcome == .done)
        return kept
    }

    private func tables() throws -> Set<String> {
        Set(try DatabaseSnapshot(path: path).tableFiles.map(\.name))
    }

    @Test(arguments: 1...6 as ClosedRange<UInt64>)
    func `only tables with a changed key are written again, and LevelDB reads every value`(seed: UInt64)
        throws
    {
        var random = SeededRandom(seed: seed)
        var model = try random.makeStore(at: path, changes: 1500, largest: 2000)
        #expect(try rewrite(onlyIfSmaller: false).isEmpty)
        #expect(try rewrite() == tables())
        for _ in 0..<3 {
            let before = try tables()
            try change(&model, &random)
            let kept = try rewrite()
            #expect(!kept.isEmpty)
            #expect(kept.isStrictSubset(of: before))
            #expect(try kept.isSubset(of: tables()))
            #expect(try storeFiles(path) == filesInUse(path))
            #expect(try DatabaseSnapshot(path: path).entries() == model.sorted)
            #expect(try OriginalDatabase(path).entries() == model.sorted)
        }
    }

    /// Also leaves garbage, so that the rewrite is smaller than the store.
    private func change(_ model: inout Model, _ random: inout SeededRandom) throws {
        let database = try OriginalDatabase(path)
        try random.change(database, &model, times: 3, largest: 2000, compacting: false)
        let key = model.sorted[random.below(model.count)].key
        try database.put(key, Data(random.bytes(50_000, compressible: false)))
        try database.delete(key)
        model[key] = nil
    }

    @Test func `tables without compression, and those that LevelDB wrote, are not kept`() throws {
        var random = SeededRandom(seed: 1)
        _ = try random.makeStore(at: path, changes: 500, largest: 2000)
        #expect(try DatabaseSnapshot(path: path).compactTables().isEmpty)
        try rewrite(compresses: false, onlyIfSmaller: false)
        #expect(try rewrite().isEmpty)
    }
}
