import CephCommon
import CephEncoding
import DatabaseReader
import Monitor
import MonitorStore
import NIOCore

/// A small store with the contents of a real one, and files like a monitor's: tables, and a log with the last commits.
package struct PreparedStore {
    /// The number of versions kept for each service and for Paxos.
    private static let versionsKept: UInt64 = 24
    /// The number of most recent Paxos versions that are committed again through the database, to fill its
    /// log.
    private static let versionsLogged: UInt64 = 10

    package let name: String
    package let engine: StoreEngine
    /// The files of the database, by name.
    package let files: [String: [UInt8]]
    package let contents: [StoreKey: ByteBuffer]
    /// The location of the newest write to each key.
    package let places: [StoreKey: EntryLocations.Location]
    /// The files as they were before the last commits. The tables among them have been replaced since.
    let oldFiles: [String: [UInt8]]

    /// - Parameters:
    ///   - path: a monitor's data directory, which is not changed.
    ///   - folder: a scratch directory for the database. It must not exist, and is removed afterwards.
    package init(_ path: String, in folder: String) throws {
        let directory = try MonitorDirectory(path: path)
        name = path
        engine = directory.engine
        defer { DatabaseDirectory.remove(folder) }
        let store = try SnapshotStore(path: directory.database)
        let last = try store.version(.lastCommitted(StorePrefix.paxos)) ?? 0
        let start = last - min(Self.versionsLogged, last - 1)
        let past = try PastStore.make(from: store, at: start).store
        var log = StoreTransaction()
        for version in (start - min(start, Self.versionsKept))...start {
            if let value = try store.value(of: StoreKey(StorePrefix.paxos, "\(version)")) {
                log.put(StorePrefix.paxos, "\(version)", value)
            }
        }
        try past.apply(log)
        try past.apply(Self.trimming(past))
        try Self.write(past, to: folder, engine)
        oldFiles = try Self.readFiles(folder)
        try Self.commit(from: past, store, through: last, to: folder, engine)
        files = try Self.readFiles(folder)
        var contents: [StoreKey: ByteBuffer] = [:]
        try SnapshotStore(path: folder).forEach { prefix, key, value in
            contents[StoreKey(String(cephBytes: prefix), String(cephBytes: key))] = ByteBuffer(bytes: value)
            return true
        }
        self.contents = contents
        var places: [StoreKey: EntryLocations.Location] = [:]
        for (key, place) in try EntryLocations(path: folder).locations {
            places[key.withUnsafeBytes { StoreKey(combined: $0) }] = place
        }
        self.places = places
    }

    private static func readFiles(_ folder: String) throws -> [String: [UInt8]] {
        var files: [String: [UInt8]] = [:]
        for name in try namesOfFiles(in: folder) where name != "LOCK" && !name.hasPrefix("LOG") {
            files[name] = contentsIfReadable(of: "\(folder)/\(name)", limit: 64 << 20) ?? []
        }
        return files
    }

    /// Returns a transaction that trims old versions, as the services and Paxos do.
    private static func trimming(_ store: MemoryStore) throws -> StoreTransaction {
        var transaction = StoreTransaction()
        for prefix in [
            StorePrefix.paxos, StorePrefix.osdMap, StorePrefix.log, StorePrefix.mgr, StorePrefix.mgrStat,
            StorePrefix.mdsMap, StorePrefix.auth,
        ] {
            guard let last = try store.version(.lastCommitted(prefix)), last > versionsKept,
                let first = try store.version(.firstCommitted(prefix)), first > 0
            else { continue }
            // A monitor loads auth from the newest full version, so that version must stay.
            let whole = prefix == StorePrefix.auth ? try store.version(.fullLatest(prefix)) ?? 0 : .max
            let kept = min(last - versionsKept, whole)
            guard kept > first else { continue }
            for key in try store.keys(of: prefix) {
                // logm needs the full summary of the version before the first one kept.
                let number =
                    UInt64(key) ?? StoreKeyName.version(ofFull: key).map { $0 + 1 }
                if let number, number < kept { transaction.erase(prefix, key) }
            }
            transaction.put(.firstCommitted(prefix), version: kept)
        }
        return transaction
    }

    package static func write(_ store: MemoryStore, to folder: String, _ engine: StoreEngine) throws {
        let builder = try engine.build(folder)
        let cursor = store.makeCursor()
        try cursor.seekToFirst()
        while cursor.isValid {
            try builder.put(cursor.rawKey, cursor.rawValue)
            try cursor.next()
        }
        try builder.finish()
    }

    /// Replays the last commits, each as the two writes that a monitor makes. A compaction after the first
    /// two creates new tables.
    private static func commit(
        from past: MemoryStore, _ store: SnapshotStore, through last: UInt64, to folder: String,
        _ engine: StoreEngine
    ) throws {
        let database = try engine.open(folder)
        let first = (try past.version(.lastCommitted(StorePrefix.paxos)) ?? 0) + 1
        for version in first...max(first, last) {
            guard let value = try store.value(of: StoreKey(StorePrefix.paxos, "\(version)")) else { continue }
            if version == first + 2 { try database.compact(from: nil, to: nil) }
            var begin = StoreTransaction()
            begin.put(StorePrefix.paxos, "\(version)", value)
            begin.put(.pendingVersion, version: version)
            try database.apply(begin)
            var commit = StoreTransaction()
            commit.put(.lastCommitted(StorePrefix.paxos), version: version)
            commit.append(try StoreTransaction.decode(from: value))
            try database.apply(commit)
        }
    }
}
