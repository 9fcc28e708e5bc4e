import Foundation
import TestSupport
import Testing

@Suite struct CheckTests {
    private let directory: TemporaryDirectory
    private let store: String

    init() throws {
        directory = try TemporaryDirectory()
        store = try SmallStore.copy(in: directory)
    }

    private func keys(of store: String) throws -> String { try Tool.run(store, "list-crc").text }

    @Test func `A store that Ceph made is clean, and stays as it is`() throws {
        let before = try FileState.all(below: store)
        let result = try Tool.run(store, "check")
        #expect(result.status == 0)
        #expect(result.text.hasPrefix("checked 227 keys, "), "\(result.text)")
        #expect(result.text.hasSuffix(" s: clean\n"))
        #expect(try FileState.all(below: store) == before)
    }

    @Test func `An error is reported with its location and its repair`() throws {
        try Tool.run(store, "rm", "osdmap", "full_7", "--no-undo")
        let result = try Tool.run(store, "check")
        #expect(result.status == 65)
        #expect(
            result.text.hasPrefix("ERROR osdmap/full_7: is missing, but paxos/14 wrote it"),
            "\(result.text)")
        #expect(
            result.text.contains(
                "; is missing or corrupt — fix: monstore-tool \(store) repair\nchecked 226 keys"))
        #expect(result.text.hasSuffix(": 1 error\n"))
        let json = try JSONSerialization.jsonObject(with: Tool.run(store, "check", "-f", "json").output)
        let findings = (json as? [String: Any])?["findings"] as? [[String: Any]]
        #expect(findings?.first?["key"] as? String == "osdmap/full_7")
    }

    @Test(arguments: ["auth", "osdmap", "mdsmap"])
    func `A service without any key is an error`(service: String) throws {
        try Tool.run(store, "rm-prefix", service, "--no-undo")
        try Tool.run(store, "set", "paxos", "first_committed", "ver", "59", "--no-undo")
        let result = try Tool.run(store, "check")
        #expect(result.text.contains("ERROR \(service): has no keys"), "\(result.text)")
    }

    @Test func `Warnings alone have a status of their own`() throws {
        try Tool.run(store, "set", "mon_sync", "in_sync", "ver", "1", "--no-undo")
        let result = try Tool.run(store, "check")
        #expect(result.status == 1)
        #expect(result.text.hasPrefix("WARNING mon_sync/in_sync: "), "\(result.text)")
    }

    @Test func `Repair makes a copy and leaves the store alone`() throws {
        let whole = try keys(of: store)
        try Tool.run(store, "rm", "osdmap", "full_7", "--no-undo")
        let before = try FileState.all(below: store)
        let result = try Tool.run(store, "repair")
        #expect(result.status == 0, "\(result.text)\(result.errorText)")
        #expect(result.text.contains("\nrestore osdmap/full_7 from paxos/14\n"))
        #expect(try FileState.all(below: store) == before)
        #expect(try keys(of: store + ".repaired") == whole)
        #expect(try Tool.run(store + ".repaired", "get", "monitor", "magic").status == 0)
        let again = try Tool.run(store, "repair")
        #expect(again.status == 74)
    }

    @Test func `Nothing is written if nothing can be repaired`() throws {
        let before = try FileState.all(below: store)
        let result = try Tool.run(store, "repair")
        #expect(result.status == 0)
        #expect(result.text.hasPrefix("no repairable problems found\n"))
        #expect(try FileState.all(below: store) == before)
        #expect(!FileManager.default.fileExists(atPath: store + ".repaired"))
    }

    @Test func `A flipped bit in one of two copies of a key in the log does not spread to the other`()
        throws
    {
        let whole = try keys(of: store).split(separator: "\n")
        // The log has osd.0's key twice: in a Paxos value, and in the write that applied that value.
        let file = URL(fileURLWithPath: "\(store)/store.db/000009.log")
        var bytes = try Data(contentsOf: file)
        let key = try #require(bytes.range(of: Data("paxos".utf8)))
        bytes[key.upperBound + 200] ^= 1
        try bytes.write(to: file)
        let check = try Tool.run(store, "check")
        #expect(check.status == 65)
        #expect(check.text.contains("ERROR database: store.db/000009.log: at byte "), "\(check.text)")

        let repair = try Tool.run(store, "repair")
        #expect(repair.text.contains("corrupt: store.db/000009.log: at byte "), "\(repair.text)")
        #expect(repair.text.contains("to use the copy"))
        let changed = Set(try keys(of: store + ".repaired").split(separator: "\n")).subtracting(whole)
        #expect(
            changed.allSatisfy { $0.hasPrefix("paxos\t") || $0.hasPrefix("monitor\trepair_gaps") },
            "\(changed)")
    }

    @Test func `Everything outside a corrupt block is salvaged`() throws {
        try Tool.run(store, "compact")
        let whole = try keys(of: store).split(separator: "\n")
        let names = try FileManager.default.contentsOfDirectory(atPath: "\(store)/store.db")
        let table = try #require(names.first { $0.hasSuffix(".ldb") })
        let url = URL(fileURLWithPath: "\(store)/store.db/\(table)")
        var bytes = try Data(contentsOf: url)
        bytes[bytes.count / 2] ^= 1
        try bytes.write(to: url)
        let check = try Tool.run(store, "check")
        #expect(check.status == 65)
        #expect(check.text.contains("ERROR database: ") && check.text.contains(table), "\(check.text)")
        let repair = try Tool.run(store, "repair")
        #expect(repair.text.contains("corrupt: store.db/\(table): at byte "), "\(repair.text)")
        #expect(try keys(of: store + ".repaired").split(separator: "\n").count > whole.count * 3 / 4)
    }
}
