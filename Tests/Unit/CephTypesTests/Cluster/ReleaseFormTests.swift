import CephCommon
import CephEncoding
import CephTypes
import Foundation
import NIOCore
import Testing

@testable import CephCluster

/// Compares maps of 18.2 and 20.2 clusters with the output of their own releases.
@Suite struct ReleaseFormTests {
    private func answer(_ path: String) throws -> String { trimmed(try ClusterFixtures.text("../\(path)")) }

    private func dump<T: CephRecord>(_ type: T.Type, _ path: String, _ release: CephRelease) throws -> String
    {
        CephFormatter.format(try ClusterFixtures.record("../\(path)", as: type), as: .json, release: release)
    }

    @Test(
        "Monmaps are printed as ceph mon dump prints them",
        arguments: [
            ("reef", "1", "mon-dump", CephRelease.reef), ("tentacle", "1", "mon-dump", .tentacle),
            ("tentacle", "5", "mon-dump-5", .tentacle),
        ])
    func monMaps(_ directory: String, _ version: String, _ name: String, _ release: CephRelease) throws {
        let path = "\(directory)/monmap/\(version)"
        let text = try dump(MonMap.self, path, release)
        #expect(try text.dropLast() + #","quorum":[0]}"# == answer("\(directory)/answers/\(name).json"))
        let map: MonMap = try ClusterFixtures.record("../\(path)")
        #expect(try trimmed(map.text(at: release)) == answer("\(directory)/answers/\(name).txt"))
    }

    @Test(
        "File systems are printed as ceph fs dump prints them",
        arguments: [("reef", CephRelease.reef), ("tentacle", .tentacle)])
    func fileSystems(_ directory: String, _ release: CephRelease) throws {
        #expect(
            try dump(FSMap.self, "\(directory)/mdsmap/17", release)
                == answer("\(directory)/answers/fs-dump.json"))
        let map: FSMap = try ClusterFixtures.record("../\(directory)/mdsmap/17")
        let text = String(cephBytes: CephFormatter.streamed(map.text(at: release).cephBytes))
        #expect(try trimmed(text) == answer("\(directory)/answers/fs-dump.txt"))
    }

    @Test("Managers are printed as ceph mgr dump prints them")
    func managers() throws {
        #expect(try dump(MgrMap.self, "reef/mgr/4", .reef) == answer("reef/answers/mgr-dump.json"))
        #expect(
            try dump(MgrMap.self, "tentacle/mgr/2", .tentacle) == answer("tentacle/answers/mgr-dump-2.json"))
    }

    @Test(
        "A gateway group is printed as ceph nvme-gw show prints it",
        arguments: [
            ("5", "group1", UInt32(2), "nvme-gw-show-gw-group1"), ("11", "g1", 1, "nvme-gw-show-11"),
        ])
    func gateways(_ version: String, _ group: String, _ rebalanced: UInt32, _ name: String) throws {
        let map: NVMeofMap = try ClusterFixtures.record("../tentacle/nvmeofgw/\(version)")
        var formatter = CephFormatter(.json, release: .tentacle)
        formatter.object("common") { map.dump(Pair("gw", group), rebalanced: rebalanced, to: &$0) }
        #expect(try formatter.text == answer("tentacle/answers/\(name).json"))
    }

    @Test(
        "Every value of a release's store re-encodes to the same bytes",
        arguments: [("reef", CephRelease.reef), ("tentacle", .tentacle)])
    func values(_ directory: String, _ release: CephRelease) throws {
        let root = "\(ClusterFixtures.root)/../\(directory)"
        var prefixes: Set<String> = []
        for path in try FileManager.default.subpathsOfDirectory(atPath: root).sorted() {
            let parts = path.split(separator: "/").map(String.init)
            guard parts.count == 2, parts[0] != "answers" else { continue }
            let bytes = try ClusterFixtures.bytes("../\(directory)/\(path)")
            let key = try #require(parts[1].removingPercentEncoding)
            let record = try CephTypes.StoredValues.decode(bytes, prefix: parts[0], key: key)
            #expect(record?.encoded(level: release) == bytes, "\(path)")
            prefixes.insert(parts[0])
        }
        #expect(prefixes.count >= 9)
    }

    @Test("Fields that 20.2 does not know stay in its maps")
    func unknownFields() throws {
        func check<T: CephRecord & Equatable>(_ type: T.Type, _ path: String) throws {
            var bytes = try ClusterFixtures.bytes("../tentacle/\(path)")
            // A newer version, and three bytes more.
            let version: UInt8 = try #require(bytes.getInteger(at: 0))
            let length: UInt32 = try #require(bytes.getInteger(at: 2, endianness: .little))
            bytes.setInteger(version + 1, at: 0)
            bytes.setInteger(length + 3, at: 2, endianness: .little)
            bytes.writeBytes([1, 2, 3])
            let record = try T.decode(from: bytes)
            #expect(record.encoded(level: .tentacle) == bytes, "\(path)")
        }
        try check(MonMap.self, "monmap/1")
        try check(MgrMap.self, "mgr/2")
        try check(FSMap.self, "mdsmap/17")
        try check(NVMeofMap.self, "nvmeofgw/5")
        try check(LogSummary.self, "logm/full_51")
    }

    @Test("Hostile bytes never trap")
    func hostile() throws {
        survives(MonMap.self, try ClusterFixtures.bytes("../tentacle/monmap/5"), mutations: 1000)
        survives(FSMap.self, try ClusterFixtures.bytes("../tentacle/mdsmap/17"), mutations: 500)
        survives(NVMeofMap.self, try ClusterFixtures.bytes("../tentacle/nvmeofgw/11"), mutations: 2000)
    }
}

/// A test-only record that gained `second` in 18.2.
private struct Listed: SimpleRecord, Equatable {
    static let cephTypeName = "Listed"
    static let versions: RecordVersions = [.octopus: 4, .reef: 5]
    var first: UInt16 = 0
    var second = "none"
    var third: [String] = []
    var unknownTail = UnknownTail.none

    mutating func fields<List: RecordFields>(_ list: inout List) throws(List.Failure) {
        try list.field("first", &first, shown: first != 0)
        try list.list("third", each: "one", &third)
        try list.field("second", &second, since: .reef)
    }
}

@Suite struct SimpleRecordTests {
    private var record: Listed {
        var record = Listed()
        (record.first, record.second, record.third) = (7, "two", ["a"])
        return record
    }

    @Test("One field list decodes, encodes and dumps the fields of each release")
    func releases() throws {
        for (release, version, second) in [(CephRelease.pacific, UInt8(4), "none"), (.reef, 5, "two")] {
            let bytes = CephEncoder.encode(record, level: release)
            #expect(bytes.getInteger(at: 0) == version)
            let again = try CephDecoder.decode(Listed.self, from: bytes)
            #expect(again.second == second)
            #expect(again.third == ["a"])
        }
        #expect(CephFormatter.format(record, as: .json) == #"{"first":7,"third":["a"]}"#)
        #expect(
            CephFormatter.format(Listed(), as: .json, release: .squid) == #"{"third":[],"second":"none"}"#)
    }

    @Test("A simple record preserves the fields of a newer writer")
    func tails() throws {
        var bytes = CephEncoder.encode(record, level: .reef)
        let length: UInt32 = try #require(bytes.getInteger(at: 2, endianness: .little))
        bytes.setInteger(UInt8(9), at: 0)
        bytes.setInteger(length + 1, at: 2, endianness: .little)
        bytes.writeInteger(UInt8(42))
        let again = try CephDecoder.decode(Listed.self, from: bytes)
        #expect(CephEncoder.encode(again, level: .squid) == bytes)
    }

    @Test("An error names the field")
    func errors() {
        let short = ByteBuffer(bytes: [5, 1, 4, 0, 0, 0, 7, 0, 1, 0])
        #expect {
            try CephDecoder.decode(Listed.self, from: short, named: "Listed")
        } throws: { "\($0)".contains("third") }
    }
}
