import CephEncoding
import CephTypes
import Foundation
import MonitorStore
import NIOCore
import SeededRandom

@testable import ClusterArchive

/// A small store that goes through commits and recoveries, for snapshots.
struct SampleStore {
    var fsid = CephUUID(high: 1, low: 1)
    var time = UTime(seconds: 1_800_000_000)
    private(set) var version: UInt64 = 1
    private var monMapEpoch: UInt64 = 1
    private var values: [ByteBuffer] = []

    /// Adds config-keys with incompressible values of 1 MiB.
    mutating func grow(megabytes: Int) {
        var random = SeededRandom(seed: 1)
        values += (0..<megabytes).map { _ in
            var bytes = ByteBuffer()
            for _ in 0..<(1 << 17) { bytes.writeInteger(random.next()) }
            return bytes
        }
    }

    mutating func advance(hours: UInt32 = 1) {
        time.seconds += hours * 3600
        version += 1000
    }

    /// Like a recovery, keeps no earlier monmap.
    mutating func recover() { monMapEpoch += 10 }

    /// The chunks of a full copy.
    var chunks: [StoreTransaction] {
        var map = MonMap()
        map.fsid = fsid
        var first = StoreTransaction()
        first.put("auth", "1", ByteBuffer(string: "SESAME"))
        var last = StoreTransaction()
        last.put("monmap", monMapEpoch, CephEncoder.encode(map))
        last.put("monmap", "last_committed", version: monMapEpoch)
        last.put("paxos", version, ByteBuffer(string: "commit \(version)"))
        last.put("paxos", "last_committed", version: version)
        let large = values.enumerated().map { index, value in
            var chunk = StoreTransaction()
            chunk.put("mon_config_key", "key\(100 + index)", value)
            return chunk
        }
        return [first] + large + [last]
    }

    func contents() throws -> [String: ByteBuffer] {
        let store = MemoryStore()
        for chunk in chunks { try store.apply(chunk) }
        return try store.contents()
    }

    @discardableResult
    func backUp(
        to path: String, _ encryption: SnapshotWriter.Encryption? = nil,
        keeping: RetentionPolicy = .snapshots,
        afterStep: @escaping (BackupWriter.Step) throws -> Void = { _ in }
    ) throws -> BackupWriter.Result {
        let writer = try BackupWriter(path: path, encryption, time: time)
        writer.afterStep = afterStep
        for chunk in chunks { try writer.append(chunk) }
        return try writer.finish(version: version, time: time, keeping: keeping)
    }
}

/// Reads and changes the files of a test.
enum Disk {
    static func contents(of path: String) throws -> [UInt8] {
        Array(try Data(contentsOf: URL(fileURLWithPath: path)))
    }
    static func names(in path: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: path)
    }
    static func truncate(_ path: String, to size: Int) throws {
        try write(contents(of: path).prefix(size), to: path)
    }

    static func write(_ bytes: some Sequence<UInt8>, to path: String) throws {
        try Data(bytes).write(to: URL(fileURLWithPath: path))
    }
}
