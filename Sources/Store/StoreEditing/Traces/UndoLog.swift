import ByteText
import CephEncoding
import FoundationEssentials
import MonitorStore
import NIOCore
import SystemSupport

/// Writes a reverting transaction before each transaction is applied. At the end, the file has them in
/// reverse order, so that `replay-trace` restores the store.
package struct UndoLog: ~Copyable {
    /// Each batch costs two syncs, and several copies of it are in memory at once.
    private static let batchSize = 4 << 20
    /// The memory that an operation needs in addition to its key and value.
    private static let operationSize = 200

    /// Nil if the changes are not recorded.
    private let spool: UndoSpool?

    /// Runs `change`, and writes the trace. If `change` fails partway, the trace undoes what it has applied.
    /// - Parameters:
    ///   - path: the trace file; nil records nothing.
    ///   - written: receives that path if the file was written.
    package static func record(
        to path: String?, _ change: (inout UndoLog) throws -> Void, written: (String) -> Void
    ) throws {
        let spool = try path.map(UndoSpool.init(forTrace:))
        var log = UndoLog(spool: spool)
        guard let path, let spool else { return try change(&log) }
        func finish() throws {
            try spool.writeTrace(to: path)
            try? spool.remove()
            written(path)
        }
        do {
            try change(&log)
        } catch {
            // The first error is the cause. If the trace cannot be written either, its spool remains.
            try? spool.isEmpty ? spool.remove() : finish()
            throw error
        }
        try finish()
    }

    /// The first unused name for a trace next to a store. The spool of a killed command has the only copy of the old values, so
    /// its number is taken too.
    package static func freePath(in store: MonitorDirectory) -> String {
        let directory = store.path ?? "\(store.database)/.."
        var number = 1
        while ["trace", "trace.part"].contains(where: {
            FileSystem.exists("\(directory)/undo-\(number).\($0)")
        }) {
            number += 1
        }
        return "\(directory)/undo-\(number).trace"
    }

    /// Records on disk how to undo a transaction, then applies it.
    package mutating func apply(_ transaction: StoreTransaction, to database: any DatabaseStore) throws {
        try spool?.append(revert(of: transaction, in: database))
        try database.apply(transaction)
    }

    /// Erases all keys of a prefix, in batches of bounded size.
    /// - Parameter old: a snapshot of the database, which provides the values for the trace.
    package mutating func erase(prefix: String, of old: any KeyValueReader, in database: any DatabaseStore)
        throws
    {
        var erasure = StoreTransaction()
        var revert = StoreTransaction()
        var size = 0
        func flush() throws {
            try spool?.append(revert)
            try database.apply(erasure)
            erasure = StoreTransaction()
            revert = StoreTransaction()
            size = 0
        }
        try old.forEach(prefix: prefix) { _, name, value in
            let key = StoreKey(prefix, String(cephBytes: name))
            erasure.erase(key)
            size += name.count + Self.operationSize
            if spool != nil {
                revert.put(key, ByteBuffer(bytes: value))
                size += value.count
            }
            if size >= Self.batchSize { try flush() }
            return true
        }
        try flush()
    }

    private func revert(of transaction: StoreTransaction, in database: any DatabaseStore) throws
        -> StoreTransaction
    {
        var result = StoreTransaction()
        var seen = Set<StoreKey>()
        func restore(_ key: StoreKey) throws {
            guard seen.insert(key).inserted else { return }
            if let old = try database.value(of: key) {
                result.put(key, old)
            } else {
                result.erase(key)
            }
        }
        for operation in transaction.operations {
            switch operation {
            case .put(let key, _), .erase(let key): try restore(key)
            case .eraseRange(let prefix, let start, let end):
                for key in try database.keys(of: prefix)
                where !StoreKey.precedes(StoreKey(prefix, key), StoreKey(prefix, start))
                    && StoreKey.precedes(StoreKey(prefix, key), StoreKey(prefix, end))
                {
                    try restore(StoreKey(prefix, key))
                }
            case .compact: break
            }
        }
        return result
    }
}
