import ClusterArchive
import MonitorStore

/// The settings and callbacks that the program provides to every recovery step.
package struct RecoveryContext {
    /// Receives progress messages and warnings.
    let report: (String) -> Void
    /// The database options for new stores.
    package var storeOptions = StoreOptions()
    /// The engine of new stores. Nil keeps the engine of the replaced store, or else selects RocksDB.
    package var newEngine: StoreEngine?
    /// Replaces the usual way to open a backup, to supply a key or to select an earlier snapshot.
    package var backupOpener: ((String) throws -> BackupStore)?
    /// Opens an archive, with its key if it is encrypted.
    package var openArchive: (String) throws -> Archive = { try Archive(path: $0, secret: nil) }
    /// Returns the state of an archive to recover from.
    package var archivedState: (String) throws -> ArchivedStore = {
        try Archive(path: $0, secret: nil).state(at: nil).store
    }

    /// Receives the name of each source before it is checked, to show the progress.
    package var willCheck: (String) -> Void = { _ in }

    package init(report: @escaping (String) -> Void) { self.report = report }

    /// Opens a backup, and reports any part of it that cannot be read.
    package func openBackup(_ path: String) throws -> BackupStore {
        if let backupOpener { return try backupOpener(path) }
        let backup = try BackupStore(salvaging: path)
        if let warning = backup.warning { report(warning) }
        return backup
    }
}
