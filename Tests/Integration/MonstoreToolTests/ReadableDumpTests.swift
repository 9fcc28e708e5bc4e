import CephCluster
import Foundation
import TestSupport
import Testing

@Suite struct ReadableDumpTests {
    @Test func `The last versions are shown with one line per operation`() throws {
        let rows = try Tool.run(SmallStore.path, "dump-paxos", "--last", "2", "--end", "25", "--operations")
            .text
            .split(separator: "\n").dropFirst().map { $0.split(separator: " ").map(String.init) }
        #expect(Set(rows.map(\.[0])) == ["24", "25"] && rows.allSatisfy { $0.count >= 7 })
        #expect(
            rows.contains {
                $0[1].hasPrefix("2026-11-21T") && $0[2...] == ["put", "osdmap", "full_12", "OSDMap", "2131"]
            })
        #expect(try Tool.run(SmallStore.path, "dump-paxos", "--last", "1").text.hasPrefix("\n--- 59 ---"))
        #expect(
            try Tool.run(SmallStore.path, "dump-paxos", "--last", "1000").output
                == Tool.run(SmallStore.path, "dump-paxos").output)
    }

    @Test func `dump decodes the values of known types, and shows the bytes of others`() throws {
        #expect(
            try Tool.run(SmallStore.path, "dump", "monmap", "--decode").text.contains(
                "MonMap {\n    \"epoch\": 1,"))
        let json = try Tool.run(SmallStore.path, "dump", "--decode", "-f", "json").output
        let keys = try #require(try JSONSerialization.jsonObject(with: json) as? [[String: Any]])
        #expect(keys.count == 227 && keys.allSatisfy { $0["value"] != nil })
        #expect(keys.contains { $0["record"] as? String == "OSDMap" })
    }

    @Test func `get pgmap returns the manager's digest`() throws {
        let json = try Tool.run(SmallStore.path, "get", "pgmap", "-f", "json").output
        #expect(try (JSONSerialization.jsonObject(with: json) as? [String: Any])?["num_pg"] != nil)
    }
}
