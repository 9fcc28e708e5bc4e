import CephEncoding
import Foundation
import MonitorStore
import NIOCore
import SeededRandom

@testable import ClusterArchive

/// A cluster whose store is known after every commit.
struct RecordedCluster {
    /// After each Paxos version: when it was committed, and the store's contents.
    private(set) var states: [(version: UInt64, time: UTime, contents: [String: ByteBuffer])] = []
    private let store = MemoryStore()
    private var random: SeededRandom
    private var version: UInt64 = 0
    private(set) var time = UTime(seconds: 1_800_000_000)

    init(seed: UInt64) { random = SeededRandom(seed: seed) }

    /// Commits a change as monitors make them: maps that differ little, old ones trimmed by key or by range.
    mutating func commit(after seconds: UInt32 = 1) throws -> (
        version: UInt64, time: UTime, transaction: StoreTransaction
    ) {
        version += 1
        time.seconds += seconds
        var value = StoreTransaction()
        var map = [UInt8](repeating: 7, count: 3000)
        for index in 0..<10 {
            map[(index * 251 + Int(version)) % 3000] = UInt8.random(in: 0...255, using: &random)
        }
        value.put("osdmap", "full_\(version)", ByteBuffer(bytes: map))
        value.put("osdmap", "last_committed", version: version)
        value.put("config", "key\(Int.random(in: 0..<20, using: &random))", ByteBuffer(bytes: map.prefix(40)))
        if Bool.random(using: &random) {
            value.erase("config", "key\(Int.random(in: 0..<20, using: &random))")
        }
        value.put("logm", "c/\(String(1000 + version))", ByteBuffer(string: "line \(version)"))
        if version % 7 == 0, version > 20 {
            value.eraseRange("logm", from: "c/0", to: "c/\(1000 + version - 10)")
            value.erase("osdmap", "full_\(version - 20)")
        }
        let transaction = try ArchivedCommit.transaction(version, CephEncoder.encode(value))
        try store.apply(transaction)
        states.append((version, time, try store.contents()))
        return (version, time, transaction)
    }

    /// Writes a full copy to a new segment, in chunks.
    func copy(to writer: ArchiveWriter) throws {
        let copy = try writer.beginCopy(at: time)
        var part = StoreTransaction()
        try store.forEach { prefix, key, value in
            part.put(String(cephBytes: prefix), String(cephBytes: key), ByteBuffer(bytes: value))
            if part.operations.count == 10 {
                try copy.append(part)
                part = StoreTransaction()
            }
            return true
        }
        try copy.append(part)
        try writer.finish(copy, version: version, time: time)
    }
}

extension KeyValueReader {
    func contents() throws -> [String: ByteBuffer] {
        var contents: [String: ByteBuffer] = [:]
        try forEach { prefix, key, value in
            contents["\(String(cephBytes: prefix))/\(String(cephBytes: key))"] = ByteBuffer(bytes: value)
            return true
        }
        return contents
    }
}

/// A temporary directory that is removed after the test.
final class Scratch {
    let path = FileManager.default.temporaryDirectory.appendingPathComponent("archive-\(UUID())").path
    deinit { try? FileManager.default.removeItem(atPath: path) }

    func files(suffix: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: path).filter { $0.hasSuffix(suffix) }.sorted()
            .map { "\(path)/\($0)" }
    }
}
