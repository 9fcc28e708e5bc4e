import TestSupport
import Testing

/// A compacted LevelDB store with a renewed blocklist entry, as commit 464a6f5 wrote it (`Fixtures/compatibility`).
@Suite struct OldCompactStoreTests {
    private let sample: OldSample
    private var store: String { "\(sample.path)/mon.a" }

    init() throws { sample = try OldSample(commit: "464a6f5") }

    @Test func `The store has every key and value that it had, also after another compaction`() throws {
        #expect(try Tool.run(store, "list-crc").text == sample.text(of: "mon.a.txt"))
        try Tool.succeed([store, "compact"])
        #expect(try Tool.run(store, "list-crc").text == sample.text(of: "mon.a.txt"))
    }

    @Test func `The blocklist entry has its renewed expiry`() throws {
        let listed = try Tool.run(store, "ask", "osd", "blocklist", "ls").text
        #expect(listed.hasPrefix("192.0.2.1:0/1 2090-05-2"), "\(listed)")
    }
}
