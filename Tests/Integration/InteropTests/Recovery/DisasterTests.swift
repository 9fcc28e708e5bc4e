import Foundation
import TestSupport
import Testing

/// Compares the disaster recovery commands with Ceph's tools, and starts ceph-mon on their results.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"))
struct DisasterTests {
    private let directory: TemporaryDirectory
    private let store: String

    init() throws {
        directory = try TemporaryDirectory()
        store = try directory.copy(of: "\(Fixtures.directory)/stores/small", as: "mon")
    }

    private func tool(_ arguments: String...) throws -> ProgramResult {
        try Program.run(Program.built("monstore-tool"), arguments)
    }

    /// Reduces a store to the OSD maps, which is all that `ceph-objectstore-tool --op update-mon-db`
    /// collects.
    private func keepOSDMapsAlone() throws {
        let prefixes = Set(
            try tool(store, "list").text.split(separator: "\n").map { $0.prefix { $0 != "\t" } })
        for prefix in prefixes where prefix != "osdmap" {
            #expect(try tool(store, "rm-prefix", String(prefix), "--no-undo").status == 0)
        }
    }

    private func makeKeyring() throws -> String {
        let path = "\(directory.path)/keyring"
        try Program.run(
            "ceph-authtool", ["--create-keyring", path, "--gen-key", "-n", "mon.", "--cap", "mon", "allow *"])
        return path
    }

    @Test func `A store is rebuilt from OSD maps as Ceph rebuilds it, and ceph-mon starts on it`() throws {
        try keepOSDMapsAlone()
        let theirs = try directory.copy(of: store, as: "theirs")
        let keyring = try makeKeyring()
        let conf = "\(directory.path)/ceph.conf"
        let fsid = "062ada58-4365-4029-9b20-10746b4db03b"
        let address = "127.0.0.1:\(try CephMonitor.freePort())"
        try "[global]\nfsid = \(fsid)\nmon_host = \(address)\n"
            .write(toFile: conf, atomically: true, encoding: .utf8)
        let ours = try tool(store, "rebuild", "-c", conf, "--keyring", keyring, "--mon-ids", "a", "--no-undo")
        #expect(ours.status == 0, "\(ours.errorText)")
        try Program.run(
            "ceph-monstore-tool", [theirs, "rebuild", "--", "--keyring", keyring, "--mon-ids", "a"],
            environment: ["CEPH_CONF": conf])
        for prefix in ["mgr", "monitor", "osd_pg_creating", "osdmap"] {
            #expect(try tool(store, "list-crc", prefix).text == tool(theirs, "list-crc", prefix).text)
            #expect(try tool(store, "exists", prefix).status == 0)
        }
        // Ceph's store has its own rotating keys, and the manager's command descriptions.
        let listing = try tool(theirs, "list").text.replacingOccurrences(
            of: "mgr_command_descs\t\n", with: "")
        #expect(try tool(store, "list").text == listing)
        #expect(try tool(store, "dump-paxos", "--start", "66").text.contains("--- 67 ---"))

        try FileManager.default.removeItem(atPath: "\(store)/keyring")
        try FileManager.default.copyItem(atPath: keyring, toPath: "\(store)/keyring")
        let monitor = try CephMonitor(dataDirectory: store, known: (fsid, address))
        #expect(try monitor.ceph("osd", "pool", "ls").text == (try poolNames()))
    }

    private func poolNames() throws -> String {
        let map = try tool("\(Fixtures.directory)/stores/small", "get", "osdmap", "-f", "json")
        let json = try #require(try JSONSerialization.jsonObject(with: map.output) as? [String: Any])
        let pools = try #require(json["pools"] as? [[String: Any]])
        return pools.compactMap { $0["pool_name"] as? String }.map { $0 + "\n" }.joined()
    }

    @Test func `The survivor of a lost quorum serves clients alone, at its new address`() throws {
        let others = try tool(store, "monmap", "--add", "b=127.0.0.1:1", "--add", "c=127.0.0.1:2")
        #expect(others.status == 0, "\(others.errorText)")
        let address =
            "[v2:127.0.0.1:\(try CephMonitor.freePort()),v1:127.0.0.1:\(try CephMonitor.freePort())]"
        let alone = try tool(store, "monmap", "--only", "a", "--move", "a=\(address)")
        #expect(alone.status == 0, "\(alone.errorText)")
        let fsid = "062ada58-4365-4029-9b20-10746b4db03b"
        let monitor = try CephMonitor(dataDirectory: store, known: (fsid, address))
        #expect(
            try monitor.ceph("mon", "stat").text.contains(
                "e4: 1 mons at {a=\(address.replacing(",", with: "/0,").replacing("]", with: "/0]"))}"))
    }

    @Test func `A store rescued from a corrupt store and OSD maps gives the same replies under ceph-mon`()
        throws
    {
        let questions = [["auth", "ls"], ["config", "dump"], ["config-key", "dump"], ["fs", "ls"]]
        let before = try questions.map {
            try Program.run(Program.built("monstore-tool"), [store, "ask"] + $0)
        }
        let maps = try directory.copy(of: store, as: "maps")
        // Corrupt an old OSD map, and destroy the list of database files.
        let table = "\(store)/store.db/000008.ldb"
        var bytes = try Data(contentsOf: URL(fileURLWithPath: table))
        bytes[bytes.count * 3 / 4] ^= 1
        try bytes.write(to: URL(fileURLWithPath: table))
        try FileManager.default.removeItem(atPath: "\(store)/store.db/CURRENT")
        #expect(try tool(store, "check").status == 65)
        let new = "\(directory.path)/ceph-a"
        let result = try tool(new, "rescue", "--osd-maps", maps, "--old", store)
        #expect(result.status == 0, "\(result.errorText)")
        #expect(result.text.contains("check finds 1 error in \(store)"), "\(result.text)")
        let monitor = try CephMonitor(dataDirectory: new)
        for (question, answer) in zip(questions, before) {
            #expect(answer.status == 0)
            #expect(try monitor.ceph(question).text == answer.text, "\(question)")
        }
    }

    @Test func `A rewritten CRUSH map is proposed as Ceph proposes it`() throws {
        let theirs = try directory.copy(of: store, as: "theirs")
        let expected = try Program.run(
            "ceph-monstore-tool", [theirs, "rewrite-crush", "--", "--good-epoch", "-3"])
        let found = try tool(store, "rewrite-crush", "--good-epoch", "-3", "--no-undo")
        #expect(found.status == 0, "\(found.errorText)")
        // Ignore the size, because Ceph's tool leaves the rewritten incrementals empty.
        let lines = { (text: String) in text.split(separator: "\n").filter { !$0.hasPrefix("adding pending") }
        }
        #expect(lines(found.text) == lines(expected.text))
        for key in ["pending_v", "pending_pn", "last_committed"] {
            #expect(try tool(store, "get", "paxos", key).text == tool(theirs, "get", "paxos", key).text)
        }
    }

    @Test func `A single monitor starts with the good CRUSH map after a committed rewrite`() throws {
        let before = try #require(
            try tool(store, "show-versions", "osdmap").text.split(whereSeparator: \.isWhitespace).last.flatMap
            { Int($0) })
        let good = "\(directory.path)/good"
        #expect(try tool(store, "get", "crushmap", "--version", "3", "--out", good).status == 0)
        let result = try tool(store, "rewrite-crush", "--good-epoch", "3", "--commit", "--no-undo")
        #expect(result.status == 0, "\(result.errorText)")
        let monitor = try CephMonitor(dataDirectory: store)
        #expect(try monitor.ceph("osd", "stat").text.contains("epoch: e\(before + 1)"))
        let now = "\(directory.path)/now"
        #expect(try monitor.ceph("osd", "getcrushmap", "-o", now).status == 0)
        #expect(FileManager.default.contents(atPath: now) == FileManager.default.contents(atPath: good))
    }
}
