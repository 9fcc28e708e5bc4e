import CephEncoding
import CephPlacement
import CephTypes
import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

/// The fixture store, and the data directories below `MONITOR_STORES` that have a `store.db`.
private let storeDirectories: [String] = {
    let fixture = "\(Fixtures.directory)/stores/small"
    guard let root = ProcessInfo.processInfo.environment["MONITOR_STORES"] else { return [fixture] }
    let found = (FileManager.default.subpaths(atPath: root) ?? []).sorted()
        .filter { $0.hasSuffix("/store.db") || $0 == "store.db" }
        .map { "\(root)/\($0.dropLast("/store.db".count))" }
    return [fixture] + found
}()

/// Every value of real monitors' stores decodes, and encodes to its bytes with the features of its writer.
@Suite struct StoredValueBytesTests {
    @Test("Every value of a store re-encodes to the same bytes", arguments: storeDirectories)
    func stores(_ path: String) throws {
        let directory = try MonitorDirectory(path: path)
        let store = try SnapshotStore(path: directory.database)
        // The file has the release's name or, before release 15, its number.
        let release = directory.minMonRelease.flatMap { name in
            CephRelease(name: name) ?? UInt8(name).map(CephRelease.init(rawValue:))
        }
        var check = ValueCheck(release: release ?? .pacific)
        try store.forEach { prefix, key, value in
            check.value(
                ByteBuffer(bytes: value), prefix: String(cephBytes: prefix), key: String(cephBytes: key))
            return true
        }
        #expect(check.compared.count > 10)
    }

    @Test("14.2's values re-encode to the same bytes")
    func nautilus() throws {
        let root = "\(Fixtures.directory)/nautilus"
        var check = ValueCheck(release: .nautilus)
        for name in try FileManager.default.subpathsOfDirectory(atPath: root).sorted() {
            let parts = name.split(separator: "/").map(String.init)
            guard parts.count == 2 else { continue }
            check.value(
                ByteBuffer(bytes: try Fixtures.data("nautilus/\(name)")), prefix: parts[0], key: parts[1])
        }
        #expect(check.compared.keys.sorted() == ["health", "mdsmap", "mgr", "mgrstat", "monmap"])
    }
}

/// Compares values with what their records encode to, and counts them by prefix.
private struct ValueCheck {
    /// The release whose monitors wrote the values.
    let release: CephRelease
    var compared: [String: Int] = [:]

    init(release: CephRelease) { self.release = release }

    /// - Parameter outer: the Paxos transaction that contains the value, for failure messages.
    mutating func value(_ bytes: ByteBuffer, prefix: String, key: String, within outer: String = "") {
        let name = "\(outer)\(prefix)/\(key)"
        do {
            guard let again = try encodedAgain(bytes, prefix: prefix, key: key) else {
                Issue.record("\(name): no record is known for this key")
                return
            }
            compared[outer.isEmpty ? prefix : "paxos: \(prefix)", default: 0] += 1
            if again != bytes { Issue.record("\(name): \(difference(again, from: bytes))") }
        } catch {
            Issue.record("\(name): \(error)")
        }
    }

    private mutating func encodedAgain(
        _ bytes: ByteBuffer, prefix: String, key: String
    ) throws -> ByteBuffer? {
        if prefix == "paxos", UInt64(key) != nil {
            let transaction = try StoreTransaction.decode(from: bytes)
            for case .put(let inner, let value) in transaction.operations {
                self.value(value, prefix: inner.prefix, key: inner.key, within: "paxos/\(key): ")
            }
            return transaction.encoded(level: release)
        }
        let record = try StoredValues.decode(bytes, prefix: prefix, key: key)
        // Every value that contains an OSD map is encoded with the same features.
        if let map = record as? OSDMap { return map.encodedWithCRC(features: map.encodingFeatures).bytes }
        if let change = record as? OSDMap.Incremental {
            return change.encodedWithCRC(features: change.encodeFeatures).bytes
        }
        return record?.encoded(level: release)
    }

    private func difference(_ actual: ByteBuffer, from expected: ByteBuffer) -> String {
        let same = zip(expected.readableBytesView, actual.readableBytesView).prefix { $0 == $1 }.count
        return "\(actual.readableBytes) bytes, expected \(expected.readableBytes); they differ at \(same)"
    }
}
