import ByteText
import CRocksDBFiles
import DatabaseReader
import SystemSupport

/// Writes, deletes and restores backups with RocksDB's backup engine, as ceph-mon 21 does.
extension RocksDBBackup {
    /// Backs up a store while it is in use.
    /// - Parameter note: the application's note in the list of files.
    package static func add(of store: RocksDBStore, to directory: String, note: String) throws
        -> RocksDBBackup
    {
        var number: UInt32 = 0
        try RocksDB.call {
            $0.pointee = rocksdb_backups_add(
                directory.cephCString, UnsafeMutableRawPointer(store.database), note, &number)
        }
        return try RocksDBBackup("\(directory)/meta/\(number)")
    }

    /// Deletes some backups of a directory, and those that lack a file.
    package static func remove(_ backups: [RocksDBBackup], from directory: String) throws {
        let numbers = backups.map(\.number)
        try RocksDB.call {
            $0.pointee = rocksdb_backups_remove(directory.cephCString, numbers, numbers.count)
        }
        let keyrings = try FileSystem.names(in: directory).filter { $0.hasPrefix("keyring.") }
        for number in keyrings.compactMap({ UInt32($0.dropFirst("keyring.".count)) })
        where !FileSystem.exists("\(directory)/meta/\(number)") {
            try FileSystem.remove("\(directory)/keyring.\(number)")
        }
    }

    /// Creates a database from this backup. The directory appears only when it is complete.
    package func restore(to database: String) throws {
        let unfinished = try UnfinishedDirectory(for: database)
        try RocksDB.call {
            $0.pointee = rocksdb_backups_restore(directory.cephCString, number, unfinished.path.cephCString)
        }
        for name in try FileSystem.names(in: unfinished.path) {
            try FileSystem.sync("\(unfinished.path)/\(name)")
        }
        try FileSystem.syncDirectory(unfinished.path)
        try unfinished.finish()
        try FileSystem.syncDirectory(FileSystem.parent(of: database))
    }
}
