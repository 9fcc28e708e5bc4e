import CephEncoding
import CephTypes
import Foundation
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

    private func installCeph(_ release: Int) throws {
        try write(
            "#!/usr/bin/python3\nCEPH_RELEASE_NAME = \"x\"\nCEPH_RELEASE = \"\(release)\"\n".utf8, to: "ceph")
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

    @Test(arguments: ["ceph-mon", "/nowhere/ceph-mon"])
    func `installed as ceph-mon 19, mkfs makes a RocksDB store of that release`(program: String) throws {
        try installCeph(19)
        let installed = try configuration(as: program)
        #expect(try StoreTasks.engineOfNewStore(installed) == .rocksdb)
        #expect(try InitialMonMap.make(installed, for: .rocksdb).minMonRelease == .squid)
        #expect(
            try StoreTasks.engineOfNewStore(configuration(["--mon-keyvaluedb=leveldb"], as: program))
                == .leveldb)
    }

    @Test func `LevelDB stays the default under the program's own name, without Ceph, and with Ceph 16`()
        throws
    {
        #expect(try StoreTasks.engineOfNewStore(configuration(as: "ceph-mon")) == .leveldb)
        try installCeph(16)
        #expect(try StoreTasks.engineOfNewStore(configuration(as: "ceph-mon")) == .leveldb)
        try installCeph(20)
        #expect(try StoreTasks.engineOfNewStore(configuration(as: "/usr/bin/swift-ceph-mon")) == .leveldb)
    }

    @Test func `a monitor that joins a cluster of 17 or later gets RocksDB`() throws {
        func engine(epoch: UInt32, _ release: CephRelease) throws -> StoreEngine {
            var map = MonMap()
            (map.epoch, map.minMonRelease) = (epoch, release)
            let path = try write(CephEncoder.encode(map).readableBytesView, to: "monmap")
            return try StoreTasks.engineOfNewStore(configuration(["--monmap", path]))
        }
        #expect(try engine(epoch: 3, .quincy) == .rocksdb)
        #expect(try engine(epoch: 3, .pacific) == .leveldb)
        #expect(try engine(epoch: 0, .tentacle) == .leveldb)
    }
}
