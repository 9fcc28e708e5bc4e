import CephCommon
import FoundationEssentials
import MonitorStore
import SystemSupport
import ToolAdvice

/// The data directory in which a recovered monitor will run. Its keyring and any orchestrator files are kept.
package struct RecoveryTarget {
    package let path: String
    /// Nil if the path has no store.
    private let directory: MonitorDirectory?

    package init(path: String) {
        self.path = path.count > 1 && path.hasSuffix("/") ? String(path.dropLast()) : path
        directory = try? MonitorDirectory(path: self.path)
    }

    var hasStore: Bool { directory.map { !DatabaseDirectory.isUnfinished($0.database) } ?? false }

    /// The stores that earlier recoveries replaced. They may have data that the current store lacks.
    var earlierStores: [String] { directory.map { StoreExchange.kept(of: $0, reason: "recovery") } ?? [] }

    /// Writes the new store, and exchanges it for the old one.
    /// - Parameter engine: nil keeps the engine of the old store, or else selects RocksDB.
    /// - Returns: the path at which the old store is kept, or nil if there was none.
    func install(_ new: NewDataDirectory, engine: StoreEngine?) throws -> String? {
        guard let directory else {
            try new.create(at: path, engine: engine ?? .rocksdb)
            return nil
        }
        let engine = engine ?? directory.engine
        let exchange = try StoreExchange(directory, by: engine, reason: "recovery")
        do {
            try new.writeDatabase(at: exchange.newDatabase, engine: engine)
        } catch {
            StoreExchange.discard(exchange.newDatabase)
            throw error
        }
        try DeferredStop.during {
            try exchange.run()
            try new.writeFiles(to: path, keepingKeyring: true)
        }
        return exchange.oldDatabase
    }

    /// Restores the store from before the last recovery, provided that the new monitor has committed nothing.
    /// - Returns: the path of the restored database.
    package func undo() throws -> String {
        guard let directory, let kept = earlierStores.last else {
            throw ToolError(.refused, "nothing to undo: \(path) has no store from before a recovery")
        }
        if let holder = try StoreHolder.find(of: directory.database) {
            throw ToolError(
                .inUse, "cannot undo the recovery of \(path): in use by \(holder); stop the monitor first")
        }
        let store = try SnapshotStore(path: directory.database)
        guard
            try store.version(.firstCommitted(StorePrefix.paxos))
                == store.version(.lastCommitted(StorePrefix.paxos))
        else {
            throw ToolError(
                .refused,
                "cannot undo the recovery of \(path): the new monitor has committed changes that OSDs may have received. "
                    + "To start over, run `\(ToolCommand.recover)` again, and name the kept store")
        }
        StoreExchange.discard(try StoreExchange.putBack(kept, in: directory))
        return directory.database
    }
}
