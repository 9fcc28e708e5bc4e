import CephCluster
import CephCommon
import CephEncoding
import CephInstallation
import Foundation
import Monitor
import MonitorStore
import NIOCore
import TestSupport
import Testing

@testable import MonitorDaemon

/// The files that a monitor shares with the `ceph-mon` that it replaces.
@Suite struct ReplacedMonitorTests {
    private let directory: TemporaryDirectory

    init() throws { directory = try TemporaryDirectory() }

    @discardableResult
    private func write(_ bytes: some Sequence<UInt8>, to name: String) throws -> String {
        let path = "\(directory.path)/\(name)"
        try Data(bytes).write(to: URL(fileURLWithPath: path))
        return path
    }

    private func configuration(
        _ words: [String] = [], as program: String = "swift-ceph-mon", file: String = "/dev/null"
    ) throws -> DaemonConfiguration {
        let common = [
            "-i", "a", "--public-addr", "127.0.0.1", "--fsid=6f1ea28c-5a0c-4d5e-9d4e-2f1f1b1c9e11",
            "--mon-data",
            directory.path,
        ]
        return try DaemonConfiguration(
            try MonitorCommandLine(common + words), environment: ["CEPH_CONF": file, "PATH": directory.path],
            program: program)
    }

    private func installCeph(_ release: Int, point: Int = 9) throws {
        let lines = [
            "CEPH_GIT_VER = \"abc\"", "CEPH_GIT_NICE_VER = \"\(release).2.\(point)\"",
            "CEPH_RELEASE_NAME = \"x\"", "CEPH_RELEASE = \"\(release)\"",
        ]
        try write(lines.joined(separator: "\n").utf8, to: "ceph")
        try install(
            "ceph-mon",
            printing: "ceph version \(release).2.\(point) (abc) \(CephRelease(rawValue: UInt8(release)))")
    }

    private func install(_ name: String, printing line: String) throws {
        try FileManager.default.createDirectory(
            atPath: "\(directory.path)/other", withIntermediateDirectories: true)
        // A script that this process had open for writing could be busy in a concurrent test's child.
        let script = #"printf '#!/bin/sh\necho "%s"\n' "$1" > "$0"; chmod +x "$0""#
        try #require(try Program.run("sh", ["-c", script, "\(directory.path)/\(name)", line]).status == 0)
    }

    private func vouchedVersion(as program: String = "swift-ceph-mon") -> String? {
        let path = "\(directory.path):\(directory.path)/other"
        return InstalledCeph(program: program, environment: ["PATH": path]).monitor?.version.short
    }

    @Test func `a client vouches for no release`() throws {
        try installCeph(20)
        try FileManager.default.removeItem(atPath: "\(directory.path)/ceph-mon")
        #expect(vouchedVersion() == nil)
    }

    @Test func `the oldest ceph-mon decides, wherever the program is`() throws {
        try installCeph(20)
        try install("other/ceph-mon", printing: "ceph version 18.2.7 (abc) reef")
        #expect(vouchedVersion() == "18.2.7")
        #expect(vouchedVersion(as: "\(directory.path)/swift-ceph-mon") == "18.2.7")
        try install("ceph-mon", printing: "ceph version 20.2.9 (abc) tentacle (stable), swift-ceph-mon 1")
        #expect(vouchedVersion(as: "\(directory.path)/ceph-mon") == "18.2.7")
    }

    @Test func `the daemons next to ceph-mon vouch if this program has taken that name`() throws {
        try installCeph(20)
        try install("ceph-mon", printing: "ceph version 20.2.9 (abc) tentacle (stable), swift-ceph-mon 1")
        #expect(vouchedVersion() == nil)
        try install("ceph-osd", printing: "ceph version 19.2.3 (abc) squid")
        #expect(vouchedVersion() == "19.2.3")
    }

    @Test func `the key of mon. comes from the data directory, whichever keyring the configuration names`()
        throws
    {
        let (own, stale) = (MonitorKeyring.generate(), MonitorKeyring.generate())
        let shared = try write(stale.utf8, to: "shared.keyring")
        let file = try write("[global]\nkeyring = \(shared)\n".utf8, to: "ceph.conf")
        #expect(try configuration(file: file).monitorKeyring == KeyRing(text: stale))
        try write(own.utf8, to: "keyring")
        #expect(try configuration(file: file).monitorKeyring == KeyRing(text: own))
        #expect(try configuration(["--keyring", shared]).monitorKeyring == KeyRing(text: own))
        try write(stale.replacing("[mon.]", with: "[client.admin]").utf8, to: "shared.keyring")
        #expect(try configuration(file: file).monitorKeyring == KeyRing(text: own))
    }

    @Test(arguments: ["ceph-mon", "/nowhere/ceph-mon", "/nowhere/swift-ceph-mon"])
    func `on a host with Ceph 19, mkfs makes a RocksDB store of that release`(program: String) throws {
        try installCeph(19)
        let installed = try configuration(as: program)
        #expect(try StoreTasks.engineOfNewStore(installed) == .rocksdb)
        #expect(NewCluster(requested: nil, installed: installed.installed).release == .squid)
        #expect(
            try StoreTasks.engineOfNewStore(configuration(["--mon-keyvaluedb=leveldb"], as: program))
                == .leveldb)
    }

    @Test func `LevelDB stays the default without Ceph, and with Ceph 16`()
        throws
    {
        #expect(try StoreTasks.engineOfNewStore(configuration(as: "ceph-mon")) == .leveldb)
        try installCeph(16)
        #expect(try StoreTasks.engineOfNewStore(configuration(as: "ceph-mon")) == .leveldb)
    }

    @Test func `a monitor that joins or creates a cluster of 17 or later gets RocksDB`() throws {
        func engine(epoch: UInt32, _ release: CephRelease) throws -> StoreEngine {
            var map = MonMap()
            (map.epoch, map.minMonRelease) = (epoch, release)
            let path = try write(CephEncoder.encode(map).readableBytesView, to: "monmap")
            return try StoreTasks.engineOfNewStore(configuration(["--monmap", path]))
        }
        #expect(try engine(epoch: 3, .quincy) == .rocksdb)
        #expect(try engine(epoch: 3, .pacific) == .leveldb)
        #expect(try engine(epoch: 0, .tentacle) == .rocksdb)
    }

    @Test func `the program shows the installed version of Ceph`() throws {
        #expect(try configuration().version == .typical(of: .pacific))
        try installCeph(20)
        #expect(
            try configuration().version.pretty
                == "ceph version 20.2.9 (abc) tentacle (stable - RelWithDebInfo)")
    }

    @Test func `the way back depends on the backend, the release and the features`() throws {
        func verdict(_ release: CephRelease, _ engine: StoreEngine = .rocksdb) throws -> String {
            var map = MonMap()
            (map.minMonRelease, map.persistentFeatures) = (release, .supported(by: release))
            return
                "\(WayBack(to: try configuration().installed.monitor, monmap: map, engine: engine, directory: "d"))"
        }
        #expect(try verdict(.reef).hasPrefix("unknown"))
        try installCeph(18)
        #expect(try verdict(.reef).hasPrefix("open") && verdict(.pacific).hasPrefix("open"))
        #expect(try verdict(.reef, .leveldb).contains("convert --to rocksdb"))
        #expect(try verdict(.squid).contains("is older"))
        try installCeph(20, point: 1)
        #expect(try verdict(.quincy).contains("more than two releases"))
        #expect(try verdict(.tentacle).contains("cephx_auth_aes256k"))
        try installCeph(20, point: 4)
        #expect(try verdict(.tentacle).hasPrefix("open"))
    }

    @Test func `the first readable file of a list is the configuration, and names the cluster`() throws {
        let file = try write("[mon]\nmon_lease = 7\n".utf8, to: "backup.conf")
        let options = try configuration(["-c", "/nowhere/ceph.conf,\(file)"]).options
        #expect(options.float("mon_lease") == 7 && options.identity.cluster == "backup")
        #expect(try configuration(["-c", file, "--cluster", "x"]).options.identity.cluster == "x")
        #expect(try configuration(["-c", file, "--show-conf"]).requestedOutput == "[mon]\n\tmon_lease = 7")
        // A store that exists under the default name stays in use.
        try FileManager.default.createDirectory(
            atPath: "\(directory.path)/ceph/store.db", withIntermediateDirectories: true)
        #expect(
            try configuration(["-c", file, "--mon-data=\(directory.path)/$cluster"]).dataDirectory.hasSuffix(
                "/ceph"))
    }

    @Test func `mkfs takes the key from a key file`() throws {
        let key = "AQCHAABlAAAAABAAAQIDBAUGBwgJCgsMDQ4PEA=="
        let given = try configuration([
            "-K", try write("\(key)\n".utf8, to: "secret"), "--mon-host=127.0.0.1",
        ])
        try StoreTasks.makeStore(given, FileLog(AdminTesting.settings(logFile: nil)))
        #expect(given.monitorKeyring.plain.contains(key))
    }
}
