import Foundation
import TestSupport
import Testing

/// The backup directories that monitors of Ceph 21 write.
@Suite struct CephBackupTests {
    private let directory: TemporaryDirectory
    private var backups: String { "\(directory.path)/backups" }

    init() throws {
        directory = try TemporaryDirectory()
        let packed = "\(Fixtures.directory)/rocksdb/backups-of-ceph-21.tar.gz"
        let unpacked = try Program.run("tar", ["-xzf", packed, "-C", directory.path])
        try #require(unpacked.status == 0, "\(unpacked.errorText)")
    }

    /// A backup directory of a store of 20.2, which all commands accept. Its second backup lacks the config-key `greeting`.
    private func backupsOfKnownRelease() throws -> String {
        let store = try directory.copy(of: "\(Fixtures.directory)/stores/small-tentacle", as: "mon")
        let engine = BackupEngine(directory: "\(directory.path)/known")
        let value = "\(directory.path)/value"
        try Data("hello".utf8).write(to: URL(fileURLWithPath: value))
        try #require(try Tool.run(store, "set", "mon_config_key", "greeting", "in", value).status == 0)
        try engine.add(database: "\(store)/store.db")
        try #require(try Tool.run(store, "rm", "mon_config_key", "greeting").status == 0)
        try engine.add(database: "\(store)/store.db")
        try FileManager.default.copyItem(atPath: "\(store)/keyring", toPath: "\(engine.directory)/keyring.2")
        return engine.directory
    }

    @Test(arguments: [1, 2] as [UInt32])
    func `A backup has the keys and values that RocksDB restores from it`(number: UInt32) throws {
        let restored = "\(directory.path)/store.db"
        try BackupEngine(directory: backups).restore(number, to: restored)
        let expected = try Tool.run(restored, "list-crc").text
        #expect(expected.contains("paxos"))
        #expect(try Tool.run("\(backups)/meta/\(number)", "list-crc").text == expected)
    }

    @Test func `The directory stands for its newest backup, and a time selects an earlier one`() throws {
        let (first, second) = (
            try Tool.run("\(backups)/meta/1", "list-crc"), try Tool.run(backups, "list-crc")
        )
        #expect(second.errorText.contains("reading only \(backups)/meta/2"))
        #expect(first.text != second.text)
        #expect(try Tool.run(backups, "--at", "2027-01-08T17:39:40Z", "list-crc").text == first.text)
    }

    @Test(arguments: [
        "private/2/000015.log", "shared_checksum/000016_s4F61ER21V62S47WUW5WI_160246.sst", "meta/2",
    ])
    func `A file that was cut short is an error, and the backup without it is still read`(name: String) throws
    {
        let file = URL(fileURLWithPath: "\(backups)/\(name)")
        try Data(contentsOf: file).dropLast(40).write(to: file)
        let result = try Tool.run(backups, "list-crc")
        #expect(result.status == 65)
        #expect(result.text.isEmpty)
        #expect(result.errorText.contains(name))
        #expect(try Tool.run("\(backups)/meta/1", "list-crc").status == 0)
    }

    @Test func `A list cannot name a file outside the backup directory`() throws {
        let list = "\(backups)/meta/2"
        let text = try String(contentsOfFile: list, encoding: .utf8)
        try text.replacing("private/2/CURRENT", with: "private/../../backups/private/2/CURRENT")
            .write(toFile: list, atomically: false, encoding: .utf8)
        #expect(
            try Tool.run(backups, "list-crc").errorText.contains("the list of the backup's files is corrupt"))
    }

    @Test(arguments: ["", "/meta/2"])
    func `A command that writes refuses a backup`(suffix: String) throws {
        let result = try Tool.run(backups + suffix, "rm", "paxos", "last_committed")
        #expect(result.status == 64)
        #expect(result.errorText.contains("is a backup"))
    }

    @Test func `check, ask and undelete work on backups of a known release`() throws {
        let known = try backupsOfKnownRelease()
        #expect(try Tool.run(known, "check").status == 0)
        #expect(
            try Tool.run("\(known)/meta/1", "ask", "config-key", "get", "greeting").text.hasPrefix("hello"))
        #expect(try Tool.run(known, "undelete").text.contains("greeting"))
    }

    @Test func `rescue builds a store from a backup, with the keyring that belongs to it`() throws {
        let known = try backupsOfKnownRelease()
        let target = "\(directory.path)/new"
        let result = try Tool.run(target, "rescue", "--old", known, "--members", "a")
        try #require(result.status == 0, "\(result.errorText)")
        let saved = try String(contentsOfFile: "\(known)/keyring.2", encoding: .utf8)
        let key = try #require(saved.split(separator: "\n").first { $0.contains("key = ") })
        #expect(try String(contentsOfFile: "\(target)/keyring", encoding: .utf8).contains(key))
    }
}
