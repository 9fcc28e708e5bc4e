import CephCluster
import CephCommon
import CephEncoding
import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

/// Tests how `check` reports the files and releases that decide whether ceph-mon starts.
@Suite(.tier(.slow)) struct StartupCheckTests {
    private let directory: TemporaryDirectory
    private let store: String

    init() throws {
        directory = try TemporaryDirectory()
        store = try directory.copy(of: "\(Fixtures.directory)/stores/small-reef", as: "mon")
    }

    private func write(_ text: String, to name: String) throws {
        try Data(text.utf8).write(to: URL(fileURLWithPath: "\(store)/\(name)"))
    }

    private func set(_ prefix: String, _ key: String, to value: ByteBuffer) throws {
        let file = "\(directory.path)/value"
        try Data(value.readableBytesView).write(to: URL(fileURLWithPath: file))
        #expect(try Tool.run(store, "set", prefix, key, "in", file, "--no-undo").status == 0)
    }

    private func value(_ prefix: String, _ key: String) throws -> ByteBuffer {
        try #require(try SnapshotStore(path: "\(store)/store.db").value(of: StoreKey(prefix, key)))
    }

    @Test(
        arguments: [
            ("external_log_to", "", nil), ("external_log_to", "\0\0\0", nil),
            ("external_log_to", "18446744073709551616\n", nil), ("kv_backend", "", "rocksdb\n"),
            ("kv_backend", "leveldb\n", "rocksdb\n"), ("min_mon_release", "octopus\n", "reef\n"),
        ] as [(String, String, String?)])
    func `A file that stops ceph-mon is an error, and repair fixes it in the copy`(
        name: String, corrupt: String, repaired: String?
    ) throws {
        try write(corrupt, to: name)
        let before = try FileState.all(below: store)
        let check = try Tool.run(store, "check")
        #expect(check.status == 65)
        #expect(check.text.hasPrefix("ERROR \(name): "), "\(check.text)")
        #expect(check.text.contains("monstore-tool \(store) repair"))
        let repair = try Tool.run(store, "repair")
        #expect(repair.status == 0, "\(repair.text)\(repair.errorText)")
        #expect(try FileState.all(below: store) == before)
        let contents = FileManager.default.contents(atPath: "\(store).repaired/\(name)")
        #expect(contents.map { String(decoding: $0, as: UTF8.self) } == repaired)
        #expect(try MonitorDirectory(path: "\(store).repaired").engine == .rocksdb)
    }

    @Test func `A log position that ceph-mon parses is clean`() throws {
        try write(" 999999 \n", to: "external_log_to")
        #expect(try Tool.run(store, "check").status == 0)
    }

    @Test func `Repairing only store.db asks for the data directory if a file outside it is corrupt`() throws
    {
        try write("", to: "external_log_to")
        let repair = try Tool.run("\(store)/store.db", "repair")
        #expect(repair.status == 64)
        #expect(repair.errorText.contains("monstore-tool \(store) repair"), "\(repair.errorText)")
    }

    @Test(arguments: [("", "WARNING", 1), ("[mon.]\nkey = secret\n", "ERROR", 65)])
    func `A keyring without a usable monitor key is reported`(text: String, severity: String, status: Int)
        throws
    {
        try write(text, to: "keyring")
        let check = try Tool.run(store, "check")
        #expect(Int(check.status) == status)
        #expect(
            check.text.hasPrefix("\(severity) keyring: ") && !check.text.contains("secret"), "\(check.text)")
    }

    @Test func `The magic needs its newline, because ceph-mon drops the last byte unchecked`() throws {
        try set("monitor", "magic", to: ByteBuffer(string: StoredText.monitorMagic.line))
        #expect(try Tool.run(store, "check").text.hasPrefix("ERROR monitor/magic: "))
    }

    private func raiseRelease(addingFeature: Bool) throws {
        var map = try MonMap.decode(from: value("monmap", "2"))
        map.minMonRelease = CephRelease(rawValue: CephRelease.newest.rawValue + 1)
        if addingFeature { map.persistentFeatures.insert(MonFeatures(rawValue: 1 << 20)) }
        try set("monmap", "2", to: map.encoded(level: .reef))
    }

    @Test func `No command encodes records for a store of a newer release`() throws {
        try raiseRelease(addingFeature: true)
        let before = try Tool.run(store, "list-crc").text
        let commands = [
            [store, "monmap", "--add", "b=127.0.0.2", "--yes"],
            [store, "rewrite-crush", "--good-epoch", "3"],
            [store, "rebuild", "-c", "/dev/null", "-m", "127.0.0.1"],
            [store + ".new", "rescue", "--old", store, "--members", "a", "--yes"],
        ]
        for words in commands {
            let result = try Program.run(Tool.path, words)
            #expect(result.status != 0, "\(words)")
            #expect(result.errorText.contains("which this tool does not know"), "\(result.errorText)")
        }
        try Tool.run(store, "get", "monmap", "--out", store + ".map")
        let older = try directory.copy(of: "\(Fixtures.directory)/stores/small-reef", as: "older")
        try Tool.run(older, "get", "monmap", "--out", older + ".map")
        for (target, map) in [(store, older + ".map"), (older, store + ".map")] {
            let injection = try Program.run(
                Program.built("swift-ceph-mon"),
                ["-c", "/dev/null", "-i", "a", "--mon-data", target, "--inject-monmap", map])
            #expect(injection.errorText.contains("which this tool does not know"), "\(injection.errorText)")
        }
        #expect(try Tool.run(store, "list-crc").text == before)
        #expect(!FileManager.default.fileExists(atPath: store + ".new"))

        let rebuild = try Tool.run(older, "rebuild", "-c", "/dev/null", "--monmap", store + ".map")
        #expect(rebuild.errorText.contains("which this tool does not know"), "\(rebuild.errorText)")
    }

    @Test(arguments: ["monmap/2", "monitor/feature_set"])
    func `A store of a newer release is too new, not corrupt, and repair leaves it alone`(place: String)
        throws
    {
        if place == "monmap/2" {
            try raiseRelease(addingFeature: true)
        } else {
            var features = try CompatSet.decode(from: value("monitor", "feature_set"))
            features.incompat.insert(CompatSet.Feature(40, "future layout"))
            try set("monitor", "feature_set", to: features.encoded())
        }
        try set("mgr", "1", to: ByteBuffer(string: "an encoding of the future"))
        for command in ["check", "repair"] {
            let result = try Tool.run(store, command)
            #expect(result.status == 1)
            #expect(result.text.contains("WARNING \(place): requires "), "\(result.text)")
            #expect(result.text.contains("too new for this tool") && result.text.hasSuffix(": 1 warning\n"))
            #expect(!result.text.contains("backup"))
        }
        #expect(!FileManager.default.fileExists(atPath: store + ".repaired"))
    }

    @Test func `A corrupt release number alone is not mistaken for a newer release`() throws {
        try raiseRelease(addingFeature: false)
        let check = try Tool.run(store, "check")
        #expect(check.status == 65 && !check.text.contains("too new for this tool"), "\(check.text)")
    }
}
