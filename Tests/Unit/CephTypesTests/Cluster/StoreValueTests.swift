import CephCommon
import CephEncoding
import CephTypes
import Foundation
import NIOCore
import Testing

@testable import CephCluster

/// Values of real monitors' stores: files PREFIX/KEY (percent-encoded; `_empty_` for an empty key) in
/// `Tests/Fixtures/cluster/pacific-rich`.
@Suite struct StoreValueTests {
    private struct Value {
        let prefix: String
        let key: String
        let bytes: ByteBuffer
    }

    private func values(in directory: String) throws -> [Value] {
        let files = FileManager.default
        return try files.contentsOfDirectory(atPath: directory).sorted().flatMap { prefix in
            try files.contentsOfDirectory(atPath: "\(directory)/\(prefix)").sorted().map { key in
                let data = try #require(files.contents(atPath: "\(directory)/\(prefix)/\(key)"))
                return Value(
                    prefix: prefix, key: key == "_empty_" ? "" : key.removingPercentEncoding ?? key,
                    bytes: ByteBuffer(bytes: data))
            }
        }
    }

    /// - Returns: the keys that have no known record type.
    private func check(_ directory: String) throws -> [String] {
        let all = try values(in: directory)
        var unknown: [String] = []
        for value in all {
            if let type = ClusterStoreValues.type(prefix: value.prefix, key: value.key) {
                try check(value, type)
            } else {
                unknown.append("\(value.prefix)/\(value.key)")
            }
        }
        return unknown
    }

    private func check<T: CephRecord>(_ value: Value, _ type: T.Type) throws {
        let name = "\(value.prefix)/\(value.key)"
        let record: T
        do {
            record = try T.decode(from: value.bytes)
        } catch {
            Issue.record("\(name): \(error)")
            return
        }
        #expect(record.encoded() == value.bytes, "\(name)")
    }

    @Test("Every value of a 16.2 store re-encodes to the same bytes")
    func fixture() throws {
        #expect(try check("\(ClusterFixtures.root)/pacific-rich") == [])
    }

    @Test("Bare numbers and text lines decode to their values")
    func plainValues() throws {
        let magic: StoredText = try ClusterFixtures.record("pacific-rich/monitor/magic")
        #expect(magic == .monitorMagic && magic.line == "ceph mon volume v012")
        let uuid: StoredText = try ClusterFixtures.record("pacific-rich/monitor/cluster_uuid")
        let map: MonMap = try ClusterFixtures.record("pacific-rich/monmap/1")
        #expect(CephUUID(uuid.line) == map.fsid)
        let epoch: StoredNumber = try ClusterFixtures.record("pacific-rich/monitor/election_epoch")
        #expect(epoch.number == 3)
    }

    @Test("Metadata has a daemon's description of itself")
    func metadata() throws {
        let monitors: MonitorMetadata = try ClusterFixtures.record("pacific-rich/monitor_store/last_metadata")
        #expect(monitors.monitors[0]?["ceph_release"] == "pacific")
        let osd: DaemonMetadata = try ClusterFixtures.record("pacific-rich/osd_metadata/0")
        #expect(osd["osd_objectstore"] == "memstore")
        let servers: MDSMetadata = try ClusterFixtures.record("pacific-rich/mds_metadata/last_metadata")
        #expect(servers.servers.keys == [4131])
    }

    @Test("Keys of other record families are not claimed")
    func otherKeys() {
        #expect(ClusterStoreValues.type(prefix: "osdmap", key: "full_1") == nil)
        #expect(ClusterStoreValues.type(prefix: "monmap", key: "x") == nil)
        #expect(ClusterStoreValues.type(prefix: "mon_sync", key: "latest_monmap") == MonMap.self)
    }
}
