import DatabaseReader
import Foundation
import TestSupport
import Testing

@testable import OriginalLevelDB

/// Kills the tool's process at arbitrary moments.
@Suite(.tier(.slow)) struct KillTests {
    private let directory: TemporaryDirectory
    private let original: String
    private let expected: Data

    init() throws {
        directory = try TemporaryDirectory()
        original = "\(directory.path)/original"
        // The second half of the values is overwritten.
        for (seed, transactions) in [("1", "26"), ("2", "13")] {
            let arguments = ["-k", "200", "-s", "2000", "-n", transactions, "--seed", seed, "--no-undo"]
            try Tool.succeed([original, "random-gen", "--"] + arguments)
        }
        expected = try Tool.checksums(original)
    }

    @Test(.ownThreads)
    func `A compaction may be killed at any moment`() throws {
        #expect(expected.count > 50_000)
        let store = "\(directory.path)/store"
        let database = "\(store)/store.db"
        var killer = ToolKiller(seed: 50)
        var withLeftovers = 0
        while killer.kills < 40 || withLeftovers < 5 {
            try #require(killer.runs < 1000, "killed \(killer.kills), left files \(withLeftovers) times")
            _ = try directory.copy(of: original, as: "store")
            // A compaction also meets what earlier kills have left. After a complete one, it has nothing to do.
            for _ in 0..<5 {
                let wasKilled = try killer.run([store, "compact"])
                if try storeFiles(database) != filesInUse(database) { withLeftovers += 1 }
                #expect(try Tool.checksums(store) == expected)
                if !wasKilled { break }
            }
            try Tool.succeed([store, "compact"])
            #expect(try storeFiles(database) == filesInUse(database))
            #expect(try Tool.checksums(store) == expected)
            #expect(try OriginalDatabase(database).entries().count == 5200)
            try FileManager.default.removeItem(atPath: store)
        }
    }

    @Test(.ownThreads)
    func `A killed copy is either intact or not recognized as a store`() throws {
        let target = "\(directory.path)/copy"
        try Tool.succeed([original, "store-copy", target])
        #expect(try Tool.checksums(target) == expected)
        var killer = ToolKiller(seed: 51)
        var unfinished = 0
        while killer.kills < 20 || unfinished == 0 {
            try #require(killer.runs < 1000, "none of \(killer.kills) kills has left an unfinished copy")
            try? FileManager.default.removeItem(atPath: target)
            _ = try killer.run([original, "store-copy", target])
            guard FileManager.default.fileExists(atPath: target) else { continue }
            if FileManager.default.fileExists(atPath: "\(target)/store.db/CURRENT") {
                #expect(try Tool.checksums(target) == expected)
                continue
            }
            unfinished += 1
            let reading = try Tool.run([target, "list-crc"])
            #expect(reading.status == 66 && reading.errorText.contains("no"), "\(reading.errorText)")
            let again = try Tool.run([original, "store-copy", target])
            // A very early kill leaves nothing that is in the way.
            guard again.status != 0 else {
                #expect(try Tool.checksums(target) == expected)
                continue
            }
            #expect(again.status == 74)
            #expect(again.errorText.contains("give a path that does not exist yet"), "\(again.errorText)")
        }
    }
}
