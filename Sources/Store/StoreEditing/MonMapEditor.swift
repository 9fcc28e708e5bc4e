import CephCluster
import CephCommon
import MonitorStore
import StoreCheck
import SystemSupport
import ToolAdvice

/// Replaces the monmap of a stopped monitor's store, and keeps the old database so that the edit can be undone.
package struct MonMapEditor {
    private let directory: MonitorDirectory

    package init(_ directory: MonitorDirectory) { self.directory = directory }

    /// - Parameter name: the store as the operator has named it.
    /// - Returns: the path at which the old database is kept.
    package func write(_ new: MonMap, over stored: StoredMonMap, options: StoreOptions, name: String) throws
        -> String
    {
        let exchange = try StoreExchange(directory, by: directory.engine, reason: "monmap")
        // The rewrite will run on the new database, but its advice must name the store.
        try RocksDBRewrite(of: SnapshotStore(path: directory.database), at: directory.database)?
            .requireSpace()
        guard try StoredMonMap(in: SnapshotStore(path: directory.database)).map == stored.map else {
            throw ToolError(
                .inUse, "cannot edit the monmap of \(name): another process changed it; run the command again"
            )
        }
        try exchange.linkTables()
        do {
            let database = try directory.engine.open(
                exchange.newDatabase, options: options)
            try RepairDoubts.record([], of: directory, in: database)
            var edit = stored.replacement(by: new)
            try edit.preventReplay(of: database)
            try database.apply(edit)
        } catch {
            StoreExchange.discard(exchange.newDatabase)
            throw error
        }
        try DeferredStop.during(exchange.run)
        return exchange.oldDatabase
    }

    /// The kept databases, oldest first.
    ///
    /// Each edit raises the epoch. That also exposes the edits that were killed in earlier versions, which left no mark.
    package var databasesBeforeEdits: [String] {
        func epoch(_ path: String) -> UInt32? { try? StoredMonMap(in: SnapshotStore(path: path)).map.epoch }
        let present = epoch(directory.database) ?? .max
        return StoreExchange.kept(of: directory, reason: "monmap").filter { epoch($0) ?? 0 < present }
    }

    /// Returns the monmap with which the cluster last ran. Offline edits are skipped, because no quorum has
    /// used them.
    package func lastMembers(before map: MonMap) throws -> MonMap {
        var map = map
        let present = try SnapshotStore(path: directory.database)
        for path in databasesBeforeEdits.reversed() {
            guard let kept = try? SnapshotStore(path: path), let earlier = try? StoredMonMap(in: kept),
                try present.differsOnlyInMonMaps(from: kept)
            else { break }
            map = earlier.map
        }
        return map
    }

    /// Puts one of ``databasesBeforeEdits`` back.
    /// - Returns: the path at which the replaced database is kept; nil if it had nothing but the edit.
    package func restore(_ kept: String) throws -> String? {
        let isOnlyTheChange =
            (try? SnapshotStore(path: directory.database).differsOnlyInMonMaps(
                from: SnapshotStore(path: kept))) ?? false
        let replaced = try StoreExchange.putBack(kept, in: directory)
        guard isOnlyTheChange else { return replaced }
        StoreExchange.discard(replaced)
        return nil
    }
}

extension SnapshotStore {
    fileprivate func differsOnlyInMonMaps(from other: SnapshotStore) throws -> Bool {
        // The edit may have trimmed the Paxos log. A monitor that has run since has also written its election epoch.
        let edited: Set = [StorePrefix.monMap, StorePrefix.mkfs, StorePrefix.paxos]
        return try firstDifference(from: other, outside: edited) == nil
    }
}
