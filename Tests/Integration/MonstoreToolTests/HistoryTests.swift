import Foundation
import TestSupport
import Testing

/// `history` and `diff` from the command line.
@Suite struct HistoryTests {
    private func lines(_ arguments: String...) throws -> [String] {
        let result = try Program.run(Tool.path, [SmallStore.path] + arguments)
        #expect(result.status == 0, "\(result.errorText)")
        return result.text.split(separator: "\n").map(String.init)
    }

    @Test func `History can be filtered by service and first version`() throws {
        let all = try lines("history")
        let maps = try lines("history", "--service", "osdmap", "--service", "monmap")
        #expect(!maps.isEmpty && maps.count < all.count)
        #expect(maps.allSatisfy { $0.contains("  osdmap e") || $0.contains("  monmap e") })
        #expect(!all.contains { $0.contains("  mgrstat v") })
        #expect(
            try lines("history", "--service", "osdmap", "--from", "3").first?.contains("osdmap e3: ") == true)
    }

    @Test func `History can start at a given time`() throws {
        let all = try lines("history")
        let last = try #require(all.last).drop { $0 == "~" }
        let tail = try lines("history", "--since", String(last.prefix(26)))
        #expect(!tail.isEmpty && tail.count < all.count && all.suffix(tail.count) == tail[...])
        #expect(try lines("history", "--since", "2099-01-01").isEmpty)
    }

    @Test func `History can show a store's last seconds, or the time before them`() throws {
        let all = try lines("history", "--service", "logm")
        let end = try lines("history", "--service", "logm", "--since", "1s")
        #expect(!end.isEmpty && end.count < all.count && all.suffix(end.count) == end[...])
        let minute = try #require(all.first).prefix(16)
        let beginning = try lines("history", "--service", "logm", "--until", String(minute))
        #expect(!beginning.isEmpty && beginning.allSatisfy { $0.hasPrefix(minute) })
    }

    @Test func `History omits minor commands and lines`() throws {
        let usual = try lines("history", "--service", "logm")
        #expect(!usual.contains { $0.contains(" audit ") })
        #expect(try lines("history", "--service", "logm", "--audit").contains { $0.contains(" audit ") })
        let warnings = try lines("history", "--service", "logm", "--level", "warn")
        #expect(warnings.allSatisfy { $0.contains("[WRN]") || $0.contains("[ERR]") })
        #expect(warnings.count < usual.count)
    }

    @Test func `The commands of an entity have one line each, unless the audit log is requested`() throws {
        let commands = try lines("history", "--who", "client.admin").filter { $0.contains("noout") }
        #expect(commands.count == 1)
        #expect(
            commands.first?.hasSuffix("client.admin (client.? 127.0.0.1:0/3726977507): ceph osd set noout")
                == true)
        #expect(try lines("history", "--who", "client.admin", "--audit").count { $0.contains("noout") } == 2)
    }

    @Test func `History in JSON has the fields of each line`() throws {
        let result = try Tool.run(SmallStore.path, "history", "-f", "json")
        let events = try #require(try JSONSerialization.jsonObject(with: result.output) as? [[String: Any]])
        #expect(events.count == (try lines("history").count))
        #expect(
            Set(events[0].keys) == ["time", "estimated", "service", "version", "paxos_version", "changes"])
        #expect(events.allSatisfy { ($0["changes"] as? [String])?.isEmpty == false })
    }

    @Test func `diff compares two versions of a map`() throws {
        #expect(try lines("diff", "osdmap", "1", "2").first == "epoch: 1 → 2")
        #expect(try lines("diff", "crushmap", "1", "1").isEmpty)
        let result = try Tool.run(SmallStore.path, "diff", "osdmap", "1", "2", "-f", "json")
        let differences = try #require(
            try JSONSerialization.jsonObject(with: result.output) as? [[String: Any]])
        #expect(differences.first?["path"] as? String == "epoch")
    }

    @Test func `Missing versions and invalid arguments are rejected`() throws {
        let result = try Tool.run(SmallStore.path, "diff", "osdmap", "1", "9999")
        #expect(result.status == 1 && result.errorText.contains("there is no osdmap of version 9999"))
        for bad in [["diff", "pgmap", "1", "2"], ["history", "--from", "3"], ["history", "--since", "x"]] {
            #expect(try Program.run(Tool.path, [SmallStore.path] + bad).status == 64)
        }
    }
}
