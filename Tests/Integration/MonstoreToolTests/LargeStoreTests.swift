import DamagedStores
import DatabaseReader
import Foundation
import MonitorStore
import TestSupport
import Testing

/// Tests the commands that divide a large store among threads, or keep parts of it.
@Suite(.tier(.slow)) struct LargeStoreTests {
    private let directory: TemporaryDirectory
    private var store: String { "\(directory.path)/mon" }

    init() throws { directory = try TemporaryDirectory() }

    private func tables() throws -> [DatabaseTableInfo] {
        try DatabaseSnapshot(path: "\(store)/store.db").tableFiles
    }

    private func inodes() throws -> Set<Int> {
        try Set(
            tables().compactMap {
                try FileManager.default.attributesOfItem(atPath: "\(store)/store.db/\($0.name)")[
                    .systemFileNumber]
                    as? Int
            })
    }

    @Test(arguments: StoreEngine.allCases)
    func `A compaction keeps the tables that nothing has changed, and every value`(engine: StoreEngine) throws
    {
        try Tool.run(SmallStore.path, "store-copy", store, "128", engine.rawValue)
        try BloatedStore.fill(store, live: 20, rounds: 2)
        let expected = try Tool.run(store, "list-crc").text
        #expect(try Tool.run(store, "list").text == expected.replacing(/\t\d+\n/, with: "\n"))

        let first = try Tool.run(store, "compact")
        #expect(first.errorText.contains("'mon_config_key' has the most (20 MiB)"), "\(first.errorText)")
        #expect(try Tool.run(store, "list-crc").text == expected)
        let compacted = try inodes()
        #expect(compacted.count > 1)
        #expect(try Tool.run(store, "compact").errorText.contains("were compact already, and were not read"))
        #expect(try inodes() == compacted)

        try Tool.run(store, "rm-prefix", "paxos")
        let remaining = try Tool.run(store, "list-crc").text
        #expect(try Tool.run(store, "compact").status == 0)
        #expect(try !inodes().isDisjoint(with: compacted))
        #expect(try !inodes().isSuperset(of: compacted))
        #expect(try Tool.run(store, "list-crc").text == remaining)
    }
}
