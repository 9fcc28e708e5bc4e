import Foundation
import TestSupport
import Testing

/// The way from a Paxos version to its maps, and back.
@Suite struct KeySelectionTests {
    private func run(_ line: String, on store: String = SmallStore.path) throws -> ProgramResult {
        try Program.run(Tool.path, [store] + line.components(separatedBy: " "))
    }

    private func list(_ line: String) throws -> [[String: Any]] {
        try #require(
            try JSONSerialization.jsonObject(with: run("\(line) -f json").output) as? [[String: Any]])
    }

    @Test(arguments: ["dump", "dump-keys", "list", "dump-paxos --operations"])
    func `The listing commands select a prefix or a key in the same way`(command: String) throws {
        let all = try list("\(command) osdmap")
        #expect(all.count > 20)
        #expect(all.allSatisfy { $0["prefix"] as? String == "osdmap" })
        for key in ["osdmap/12", "osdmap 12"] {
            #expect(try list("\(command) \(key)").map { $0["key"] as? String } == ["12"])
        }
    }

    @Test func `get decodes a key as dump does`() throws {
        let dumped = try #require(try list("dump osdmap/12 --decode").first)
        #expect(dumped["record"] as? String == "OSDMap::Incremental")
        for key in ["osdmap/12", "osdmap 12"] {
            let json = try run("get \(key) --decode -f json").output
            #expect(try JSONSerialization.jsonObject(with: json) as? NSDictionary == dumped as NSDictionary)
            #expect(try run("get \(key) --decode").text.contains("new_flags"))
        }
    }

    @Test func `A slash in a key, or in a prefix that exists, does not split it`() throws {
        let directory = try TemporaryDirectory()
        let store = try SmallStore.copy(in: directory)
        try Tool.run(store, "set", "a/b", "c", "ver", "1")
        try Tool.run(store, "set", "d", "e/f", "ver", "1")
        #expect(try run("dump-keys a/b", on: store).text == "a/b / c\n")
        #expect(try run("dump-keys d/e/f", on: store).text == "d / e/f\n")
    }

    @Test func `History names the Paxos version that dump-paxos finds for the same epoch`() throws {
        let event = try #require(try list("history --service osdmap --from-version 12").first)
        #expect(event["paxos_version"] as? Int == 25)
        #expect(try list("dump-paxos osdmap/12").map { $0["version"] as? Int } == [25])
        #expect(try run("history --service osdmap").text.contains("  paxos 25  osdmap e12: "))
    }

    @Test func `The last versions of a prefix are found behind those of other prefixes`() throws {
        let last = try list("dump-paxos osdmap --last 2 --operations").compactMap { $0["key"] as? String }
        #expect(last.compactMap(Int.init) == [19, 20])
    }

    @Test(arguments: [
        ("dump osdmaps", 0, "did you mean 'osdmap'?"), ("dump-keys nothing", 0, "its prefixes are auth, "),
        ("dump osdmap/999", 1, "does not have the key osdmap/999"),
        ("get osdmap/999 --decode -f json", 1, "does not have the key osdmap/999"),
        ("dump-paxos nothing", 0, "no Paxos version from 1 to 59 changes the prefix 'nothing'"),
        ("dump-paxos osdmap/999", 1, "changes the key osdmap/999"),
        ("history --who client.nobody", 0, "no change in the history"),
    ])
    func `A selection that matches nothing says so`(line: String, status: Int, message: String) throws {
        let result = try run(line)
        #expect(Int(result.status) == status)
        #expect(result.errorText.contains(message), "\(result.errorText)")
    }

    @Test func `dump-paxos counts the versions that it has dumped`() throws {
        #expect(try run("dump-paxos --start 9000").text == "dumped 0 paxos versions\n")
        #expect(try run("dump-paxos --start 3 --end 5").text.hasSuffix("dumped 3 paxos versions\n"))
    }
}
