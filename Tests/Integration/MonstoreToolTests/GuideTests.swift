import CephEncoding
import ClusterArchive
import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

/// Runs command lines from Ceph's documentation and from third-party guides.
@Suite struct GuideTests {
    private static let store = SmallStore.path
    private static let database = "\(SmallStore.path)/store.db"

    @Test(arguments: [
        (["leveldb", database, "list"], ["list", store]), (["rocksdb", database, "list"], ["list", store]),
        (["bluestore-kv", database, "list", "osdmap"], ["list", store, "osdmap"]),
        (["--mon-store-path", store, "dump-keys"], ["dump-keys", store]),
        (["--mon-store-path=\(store)", "dump-keys"], ["dump-keys", store]),
        (["--fsid=062ada58-4365-4029-9b20-10746b4db03b", store, "dump-keys"], ["dump-keys", store]),
        (["--no-mon-config", "--debug-mon", "20", store, "dump-keys"], ["dump-keys", store]),
        ([store, "get", "osdmap", "--", "--readable=1"], ["get", store, "osdmap", "--readable"]),
        ([store, "get", "osdmap", "--", "--readable=0"], ["get", store, "osdmap"]),
        (["rocksdb", database, "list", "--log-to-stderr=false", "--quiet"], ["list", store]),
    ])
    func `A command line from a guide has its documented effect`(_ guide: [String], _ own: [String]) throws {
        let result = try Program.run(Tool.path, guide)
        #expect(result.status == 0, "\(result.errorText)")
        let expected = try Program.run(Tool.path, own).output
        #expect(!expected.isEmpty && result.output == expected)
    }

    @Test func `rebuild takes the monitors from ceph.conf, and rejects invalid monmap and keyring files`()
        throws
    {
        let directory = try TemporaryDirectory()
        let store = try SmallStore.copy(in: directory)
        let (conf, keyring) = ("\(directory.path)/ceph.conf", "\(directory.path)/keyring")
        let text = "[global]\nfsid = 062ada58-4365-4029-9b20-10746b4db03b\nmon host = 10.0.0.1,10.0.0.2"
        try text.write(toFile: conf, atomically: true, encoding: .utf8)
        let key = "key = AQB8QgFrsJLpMBAAJq/m/4C3rO5K5CdGgxfFXA=="
        try "[mon.]\n\(key)\n[client.admin]\n\(key)".write(toFile: keyring, atomically: true, encoding: .utf8)
        for (option, reason) in [("--monmap", "is not a valid monmap"), ("--keyring", "has no keys")] {
            let refused = try Tool.run(store, "rebuild", "-c", conf, "--", option, conf)
            #expect(refused.status == 65 && refused.errorText.contains("\(conf) \(reason)"))
        }
        let words = [store, "rebuild", "--", "--keyring", keyring, "--mon-ids", "alpha", "beta"]
        let made = try Program.run(Tool.path, words, environment: ["CEPH_CONF": conf])
        #expect(made.status == 0 && made.errorText.contains("mon.beta"), "\(made.errorText)")
    }

    /// The small store as a backup of version 1: one file, without the monitor's private keys and values.
    func backup(in directory: TemporaryDirectory) throws -> String {
        let path = "\(directory.path)/my backup"
        var copy = StoreTransaction()
        try SnapshotStore(path: Self.database).forEach { prefix, key, value in
            let prefix = String(cephBytes: prefix)
            if !["monitor", "monitor_store"].contains(prefix) {
                copy.put(prefix, String(cephBytes: key), ByteBuffer(bytes: value))
            }
            return true
        }
        copy.put(BackupFile.completed.prefix, BackupFile.completed.key, version: 1)
        try Data(BackupFile.encode(copy).readableBytesView).write(to: URL(fileURLWithPath: path))
        return path
    }

    @Test func `Read-only commands accept a backup as a store`() throws {
        let directory = try TemporaryDirectory()
        let path = try backup(in: directory)
        for command in [
            ["list", "osdmap"], ["get", "osdmap", "--readable"], ["get", "paxos", "1"], ["history"],
            ["diff", "osdmap", "1", "2"], ["dump-paxos"], ["show-versions", "osdmap"], ["monmap"],
            ["ask", "osd", "dump"],
        ] {
            let result = try Program.run(Tool.path, [path] + command)
            #expect(result.status == 0, "\(command): \(result.errorText)")
            #expect(
                result.output == (try Program.run(Tool.path, [Self.store] + command)).output, "\(command)")
        }
        #expect(try Tool.run(path, "check").text.hasSuffix(": clean\n"))
        #expect(try Tool.run(path, "summary").text.contains("next       monstore-tool '\(path)' check\n"))
        #expect(try Tool.run(path, "report", "--html", "-").status == 0)
        let refused = try Tool.run(path, "compact")
        #expect(refused.status == 64 && refused.errorText.contains("NEW rescue --old '\(path)'"))
    }

    @Test(arguments: [
        (["ask", "status", "--now", "2026-02-30"], 64),
        (["ask", "status", "--now", "2026-12-01T09:30+0100"], 0),
        (["history", "--since", "2026-11-21T10:21:11+0100"], 0), (["history", "--since", "1 moon"], 64),
    ])
    func `A time is parsed with its UTC offset, or rejected`(_ command: [String], _ status: Int) throws {
        let result = try Program.run(Tool.path, [Self.store] + command)
        #expect(Int(result.status) == status, "\(result.errorText)")
        if command[0] == "history", status == 0 { #expect(result.text.hasPrefix("2026-11-21T09:21:11")) }
    }
}
