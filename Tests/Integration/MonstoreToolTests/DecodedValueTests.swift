import Foundation
import TestSupport
import Testing

/// The commands that show single values and their sizes.
@Suite(.tier(.slow)) struct DecodedValueTests {
    @Test func `A dump decodes the transactions of the Paxos log`() throws {
        let text = try Tool.run(SmallStore.path, "dump", "paxos", "--decode").text
        #expect(text.contains("MonitorDBStore::Transaction {") && text.contains(#""record": "OSDMap""#))
        let json = try Tool.run(SmallStore.path, "dump", "paxos", "--decode", "-f", "json").output
        let keys = try #require(try JSONSerialization.jsonObject(with: json) as? [[String: Any]])
        #expect((keys.first?["value"] as? [String: Any])?["ops"] != nil)
    }

    @Test func `A readable value is decoded, or shown as bytes with the reason`() throws {
        #expect(
            try Tool.run(SmallStore.path, "get", "osdmap", "full_12", "--readable").text.contains(
                #""epoch": 12"#))
        let scratch = try TemporaryDirectory()
        let store = try SmallStore.copy(in: scratch)
        try Tool.run(store, "set", "odd", "key", "ver", "1")
        let unknown = try Tool.run(store, "get", "odd", "key", "--readable")
        #expect(unknown.text.contains("01 00 00") && unknown.errorText.contains("no record type"))
    }

    @Test func `A dump of versions that the log lacks names the versions that it has`() throws {
        let scratch = try TemporaryDirectory()
        let store = try SmallStore.copy(in: scratch)
        try Tool.run(store, "set", "paxos", "first_committed", "ver", "5")
        #expect(
            try Tool.run(store, "dump-paxos", "--start", "1", "--end", "1").errorText.contains(
                "has been trimmed"))
        #expect(try Tool.run(store, "dump-paxos", "--start", "99999").errorText.contains("has versions 5 to"))
        #expect(try Tool.run(store, "dump-paxos", "--start", "5", "--end", "5").errorText == "")
    }

    @Test func `A histogram counts every key`() throws {
        let count = try Tool.run(SmallStore.path, "list", "osdmap").text.split(separator: "\n").count
        let text = try Tool.run("rocksdb", SmallStore.path, "histogram", "osdmap").text
        #expect(
            text.contains(#""Records for prefix: 'o'": \#(count),"#)
                && text.contains(#""[0,32)": \#(count),"#))
    }

    @Test func `An unknown command after an engine and a path is named`() throws {
        #expect(
            try Tool.run("rocksdb", SmallStore.path, "histogramm").errorText.contains("command 'histogramm'"))
    }
}
