import CephEncoding
import DatabaseReader
import MonitorStore
import StoreCheck
import StoreContents
import SystemSupport
import ToolAdvice

/// Reads a backup of any version, or one of `ceph-mon`, as a store. At most the keys and the locations of their values are held in
/// memory.
package final class BackupStore: ForwardingReader {
    package let path: String
    /// A note on what is not read: an unreadable part of the file, or the other backups of a directory.
    package private(set) var warning: String?
    /// The keys that a salvaged snapshot may lack.
    package private(set) var gaps: [StoreGap] = []
    /// Whether a lost frame may have had newer values of the keys that are left.
    package private(set) var mayHaveOldValues = false
    package let contents: any KeyValueReader

    /// Whether a path is a backup file, a backup directory of `ceph-mon`, or one backup in such a directory.
    package static func canOpen(_ path: String) -> Bool {
        BackupFile.isBackup(path) || RocksDBBackup.isBackup(path)
    }

    /// Opens a backup. Reading a value from a corrupt frame fails.
    /// - Parameter secret: the key of an encrypted snapshot.
    package convenience init(path: String, secret: ArchiveKeys.Secret? = nil) throws {
        try self.init(path, secret, salvages: false)
    }

    /// Opens the intact frames of a backup. ``gaps`` describes the others.
    package convenience init(salvaging path: String, secret: ArchiveKeys.Secret? = nil) throws {
        try self.init(path, secret, salvages: true)
    }

    private init(_ path: String, _ secret: ArchiveKeys.Secret?, salvages: Bool) throws {
        self.path = path
        if RocksDBBackup.isBackup(path) {
            let backup = try Self.verifiedBackupOfCeph(at: path)
            contents = try SnapshotStore(path: backup.path)
            let time = UTime(seconds: backup.seconds).toTheSecond
            if backup.path != path {
                warning = "reading only \(backup.path), the newest backup, of \(time) UTC"
            }
            return
        }
        let keys = { (label: SnapshotLabel) in ArchiveKeys(path, secret, embedded: label.sealedKey) }
        guard FileSystem.isRegularFile(path), let snapshot = try SnapshotFile(path: path, keys: keys) else {
            let records = try RecordBackup(path: path)
            contents = records
            warning = records.warning
            return
        }
        if let loss = snapshot.loss, !salvages {
            throw StoreError(.corruption, "\(loss); use an earlier snapshot")
        }
        let corrupt = salvages ? try snapshot.corruptParts() : [:]
        let (store, gaps) = try PartContents(snapshot.parts).store().leavingOut(corrupt)
        contents = store
        self.gaps =
            gaps + (snapshot.loss.map { [StoreGap(reason: $0, after: nil, before: nil)] } ?? [])
        mayHaveOldValues = snapshot.loss != nil
        if let gap = self.gaps.first {
            warning = "\(gap.reason); using only the readable data"
        } else if snapshot.hasStrayBytes {
            warning = "\(path): a label of the snapshot is corrupt or missing, which costs no data"
        }
    }

    private static func verifiedBackupOfCeph(at path: String) throws -> RocksDBBackup {
        do {
            return try translated {
                let backup = try RocksDBBackup(path)
                try backup.verify()
                return backup
            }
        } catch let error as StoreError where error.kind == .corruption {
            let directory = RocksDBBackup.isList(path) ? RocksDBBackup.directory(ofList: path) : path
            throw StoreError(
                .corruption, "\(error); pass another backup, as one of the files in \(directory)/meta")
        }
    }

    /// An error for each corrupt frame that was left out.
    package var findings: [Finding] {
        Set(gaps.map(\.reason)).sorted().map {
            Finding(.error, "snapshot", $0, fix: .advice("use an earlier snapshot"))
        }
    }
}
