import Foundation
import TestSupport
import Testing

/// Losses after which the remaining keys of a store are consistent.
@Suite struct HiddenLossTests {
    private let directory: TemporaryDirectory

    init() throws { directory = try TemporaryDirectory() }

    private func copy(_ fixture: String, withoutLog: Bool = false) throws -> String {
        let store = try directory.copy(of: "\(Fixtures.directory)/stores/\(fixture)", as: "ceph-a")
        for name in try FileManager.default.contentsOfDirectory(atPath: "\(store)/store.db")
        where withoutLog && name.hasSuffix(".log") {
            try FileManager.default.removeItem(atPath: "\(store)/store.db/\(name)")
        }
        return store
    }

    @Test(arguments: ["small", "small-reef"], ["", "/store.db"])
    func `A store of ceph-mon without its write-ahead log has an error`(fixture: String, part: String) throws
    {
        let check = try Tool.run(copy(fixture, withoutLog: true) + part, "check")
        #expect(check.status == 65)
        #expect(check.text.contains("the write-ahead log is missing"), "\(check.text)")
    }

    @Test(arguments: ["leveldb", "rocksdb"])
    func `An offline copy that no monitor has opened needs no log`(engine: String) throws {
        try Tool.run(SmallStore.path, "store-copy", "\(directory.path)/copy", "128", engine)
        #expect(try Tool.run("\(directory.path)/copy", "check").status == 0)
    }

    @Test func `destructive-repair records a deleted log`() throws {
        let store = try copy("small-reef", withoutLog: true)
        try #require(try Tool.run(store, "destructive-repair").status == 0)
        #expect(try Tool.run(store, "check").text.contains("WARNING monitor/repair_gaps"))
    }

    @Test func `A repaired copy does not hide a deleted log`() throws {
        let store = try copy("small-reef", withoutLog: true)
        try Data().write(to: URL(filePath: "\(store)/external_log_to"))
        #expect(try Tool.run(store, "repair").text.contains("WARNING monitor/repair_gaps"))
    }

    @Test func `destructive-repair records the keys that it drops`() throws {
        let store = try copy("small")
        let marker = "\(directory.path)/marker"
        try "a value that only this key has".write(toFile: marker, atomically: true, encoding: .utf8)
        try Tool.run(store, "set", "mon_config_key", "dm-crypt/osd/u/luks", "in", marker, "--no-undo")
        try Tool.run(store, "compact", "--leveldb_compression=false")
        for name in try FileManager.default.contentsOfDirectory(atPath: "\(store)/store.db") {
            let file = URL(filePath: "\(store)/store.db/\(name)")
            var bytes = try Data(contentsOf: file)
            guard let range = bytes.range(of: Data("only this key".utf8)) else { continue }
            bytes[range.lowerBound] ^= 1
            try bytes.write(to: file)
        }
        try #require(try Tool.run(store, "destructive-repair").status == 0)
        try #require(try Tool.run(store, "exists", "mon_config_key", "dm-crypt/osd/u/luks").status == 1)
        #expect(try Tool.run(store, "check").text.contains("WARNING monitor/repair_gaps"))
    }

    @Test func `A table that Ceph's destructive-repair has dropped is reported`() throws {
        let store = try copy("small-reef")
        try FileManager.default.createDirectory(
            atPath: "\(store)/store.db/lost", withIntermediateDirectories: true)
        try Data([1]).write(to: URL(filePath: "\(store)/store.db/lost/000004.log"))
        #expect(try Tool.run(store, "check").status == 0)
        try Data([1]).write(to: URL(filePath: "\(store)/store.db/lost/000005.sst"))
        #expect(try Tool.run(store, "check").text.hasPrefix("WARNING store.db/lost"))
    }

    @Test func `The daemon's check reports what the store's check finds`() throws {
        let store = try copy("small")
        try Tool.run(store, "set", "mon_sync", "force_sync", "ver", "1", "--no-undo")
        let result = try Program.run(
            Program.built("swift-ceph-mon"), ["--check", "-i", "a", "--mon-data", store, "--no-config-file"])
        let line = try #require(result.text.split(separator: "\n").first { $0.hasPrefix("store: ") })
        #expect(line.hasPrefix("store: warning: "))
        #expect(line.contains("mon_sync/force_sync"))
    }

    @Test(arguments: [["compact"], ["set", "p", "k", "ver", "1"], ["convert", "--to", "leveldb"]])
    func `A command that would hide a deleted log changes nothing`(command: [String]) throws {
        let store = try copy("small-reef", withoutLog: true)
        let before = try FileState.all(below: store).map(\.bytes)
        let result = try Program.run(Tool.path, [store] + command)
        #expect(
            result.status == 65 && result.errorText.contains("put the deleted *.log file back"),
            "\(result.errorText)")
        #expect(try FileState.all(below: store).map(\.bytes) == before)
    }

    @Test func `The monitor neither starts on a store without its log, nor injects a monmap`() throws {
        let store = try copy("small", withoutLog: true)
        let map = "\(directory.path)/map"
        try Tool.run(store, "get", "monmap", "--", "--out", map)
        let options = ["-c", "/dev/null", "-i", "a", "--mon-data", store, "--log-file=", "--admin-socket="]
        for task in [["--inject-monmap", map], ["-f", "--mon-self-repair=false"]] {
            let result = try Program.run(Program.built("swift-ceph-mon"), options + task, limit: 60)
            #expect(
                result.status != 0 && result.errorText.contains("the write-ahead log is missing"),
                "\(result.errorText)")
        }
        #expect(try Tool.run(store, "check").status == 65)
    }

    /// RocksDB's files look the same after a start that has failed early.
    @Test(arguments: [("small", "ERROR"), ("small-reef", "WARNING")])
    func `An older log does not stand in for the deleted one`(fixture: String, severity: String) throws {
        let store = try copy(fixture, withoutLog: true)
        try Data().write(to: URL(filePath: "\(store)/store.db/000001.log"))
        #expect(try Tool.run(store, "check").text.contains("\(severity) store.db: the"))
        #expect(try Tool.run(store, "compact").status == 65)
        #expect(try !Tool.run(store, "compare").text.contains("start from"))
    }

    @Test func `Copies and monmap edits record a deleted log`() throws {
        let store = try copy("small", withoutLog: true)
        try Tool.run(store, "store-copy", "\(store).copy")
        #expect(try Tool.run(store, "repair").text.contains("DELETE the pools"))
        try Tool.run(store, "monmap", "--move", "a=10.0.0.7", "--yes")
        for path in [store, "\(store).copy", "\(store).repaired"] {
            #expect(try Tool.run(path, "check").text.contains("WARNING monitor/repair_gaps"), "\(path)")
        }
    }
}
