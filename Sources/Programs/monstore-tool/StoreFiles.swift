import CephCommon
import DatabaseReader
import MonitorStore

/// The files of a store on disk: a database directory or a backup.
struct StoreFiles {
    let path: String
    /// The data directory. For a backup, this and `snapshot` are nil.
    let directory: MonitorDirectory?
    let snapshot: DatabaseSnapshot?
    let bytes: UInt64

    init(_ store: StoreArgument, _ reader: any KeyValueReader) throws {
        snapshot = (reader as? SnapshotStore)?.snapshot
        directory = snapshot == nil ? nil : try store.directory
        path = directory.map { $0.path ?? $0.database } ?? store.path
        bytes = try snapshot?.totalBytes ?? store.sizeOnDisk()
    }

    /// A description such as `LevelDB: 2 tables of 531 KiB, log of 283 KiB`.
    var kind: String {
        guard let snapshot, let directory else {
            return RocksDBBackup.isBackup(path) ? "backup of ceph-mon" : "backup file"
        }
        let tables = snapshot.tableFiles
        return "\(directory.engine.name): \(tables.count) tables of "
            + "\(CephUnits.bytes(tables.reduce(0) { $0 + $1.size })), log of "
            + CephUnits.bytes(snapshot.logs.reduce(0) { $0 + $1.size })
    }

    func dump(to formatter: inout CephFormatter) {
        guard let snapshot else { return formatter.int("bytes", bytes) }
        formatter.int("last_sequence", snapshot.lastSequence)
        formatter.int("bytes", snapshot.totalBytes)
        formatter.object("manifest") {
            $0.string("name", snapshot.manifest.name)
            $0.int("bytes", snapshot.manifest.size)
        }
        formatter.array("logs") { list in
            for log in snapshot.logs {
                list.object("log") {
                    $0.string("name", log.name)
                    $0.int("bytes", log.size)
                }
            }
        }
        formatter.array("levels") { list in
            for (number, tables) in snapshot.levels.enumerated() where !tables.isEmpty {
                list.object("level") {
                    $0.int("level", number)
                    $0.int("tables", tables.count)
                    $0.int("bytes", tables.reduce(0) { $0 + $1.size })
                }
            }
        }
    }
}
