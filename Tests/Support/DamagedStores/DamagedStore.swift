import CephCommon
import CephEncoding
import MonitorStore
import NIOCore
import StoreCheck
import TestSupport

/// A store of `Tests/Fixtures/stores`, written by the monitor of a release.
package enum SmallStore: String, CaseIterable, Sendable {
    case pacific = "small"
    case reef = "small-reef"
    case squid = "small-squid"
    case tentacle = "small-tentacle"

    package var path: String { "\(Fixtures.directory)/stores/\(rawValue)" }

    var lastPaxos: UInt64 {
        switch self {
        case .pacific: 59
        case .reef: 93
        case .squid: 70
        case .tentacle: 103
        }
    }

    var lastOSDMap: UInt64 { self == .pacific ? 20 : 23 }
}

/// A small in-memory store to inject corruption into.
package final class DamagedStore {
    package let store = MemoryStore()
    package var files: StoreChecker.SmallFiles
    package private(set) var repairs: [String] = []
    private let firstCommit: UInt64
    private var lastCommit: UInt64

    package init(_ small: SmallStore = .pacific) throws {
        files = StoreChecker.SmallFiles(
            backend: small == .pacific ? "leveldb" : "rocksdb", minMonRelease: "\(small)")
        (firstCommit, lastCommit) = (small.lastPaxos, small.lastPaxos)
        let path = "\(small.path)/store.db"
        var batch = WriteBatch()
        try SnapshotStore(path: path).forEach { prefix, key, value in
            batch.put(
                StoreKey(String(cephBytes: prefix), String(cephBytes: key)), ByteBuffer(bytes: value))
            return true
        }
        store.write(batch, sync: true)
    }

    package func report() throws -> CheckReport { try StoreChecker.check(store, files: files) }

    package func repair(after report: CheckReport? = nil) throws -> CheckReport {
        var repairer = StoreRepairer(store, files: files)
        return try repairer.run(after: report, apply: { try store.apply($0) }, log: { repairs.append($0) })
    }

    // MARK: Corruption

    package subscript(prefix: String, key: String) -> ByteBuffer {
        get { store.value(of: StoreKey(prefix, key)) ?? ByteBuffer() }
        set { change { $0.put(prefix, key, newValue) } }
    }

    package func change(_ body: (inout StoreTransaction) -> Void) {
        var transaction = StoreTransaction()
        body(&transaction)
        try? store.apply(transaction)
    }

    package func set(_ prefix: String, _ key: String, _ number: UInt64) {
        change { $0.put(prefix, key, version: number) }
    }

    package func erase(_ prefix: String, _ keys: String...) {
        change { for key in keys { $0.erase(prefix, key) } }
    }

    package func truncate(_ prefix: String, _ key: String, by count: Int = 1) {
        let value = self[prefix, key]
        self[prefix, key] =
            value.getSlice(at: value.readerIndex, length: value.readableBytes - count) ?? value
    }

    package func flip(_ prefix: String, _ key: String, at offset: Int) {
        var value = self[prefix, key]
        let byte: UInt8 = value.getInteger(at: value.readerIndex + offset) ?? 0
        value.setInteger(byte ^ 0x40, at: value.readerIndex + offset)
        self[prefix, key] = value
    }

    package func edit<T: CephRecord>(
        _ prefix: String, _ key: String, as type: T.Type, features: (T) -> CephFeatures = { _ in .all },
        _ body: (inout T) -> Void
    ) throws {
        var record = try type.decode(from: self[prefix, key])
        body(&record)
        self[prefix, key] = record.encoded(features: features(record))
    }

    /// Trims the Paxos log to its last version, so that nothing can be replayed.
    package func forgetLog() {
        change {
            for version in 1..<firstCommit { $0.erase("paxos", "\(version)") }
            $0.put("paxos", "first_committed", version: firstCommit)
        }
    }

    /// Adds a transaction to the Paxos log without applying it.
    package func commit(_ body: (inout StoreTransaction) -> Void) {
        var transaction = StoreTransaction()
        body(&transaction)
        lastCommit += 1
        self["paxos", "\(lastCommit)"] = transaction.encoded()
        set("paxos", "last_committed", lastCommit)
        set("paxos", "pending_v", lastCommit)
    }

    /// Proposes two more versions, erases the first one's value, and leaves a wrong `pending_v`.
    package func loseLastButOne() {
        var transaction = StoreTransaction()
        transaction.put("kv", "8", self["kv", "7"])
        transaction.put("kv", "last_committed", version: 8)
        self["paxos", "\(lastCommit + 2)"] = transaction.encoded()
        set("paxos", "pending_v", 500)
    }
}
