import CephCluster
import CephCommon
import CephEncoding
import DatabaseReader
import MonitorStore
import SystemSupport
import ToolAdvice

/// The work of a backup and of a cleanup in `mon_backup_path`. Both block, so they never run on the monitor's loop.
struct BackupJobs: Sendable {
    struct Cleanup {
        var kept: [UInt64] = []
        var deleted: [UInt64] = []
    }

    let store: GuardedStore
    let dataDirectory: String
    let settings: BackupSettings
    /// The version of Ceph that the monitor reports.
    let version: String

    func backUp() throws -> RocksDBBackup {
        try MonitorDataDirectory.makeDirectory(settings.directory)
        try requireFreeSpace()
        let backup = try store.lending { database in
            guard let database = database as? RocksDBStore else {
                throw UsageError(
                    "these backups need a RocksDB store; stop the monitor and run '\(ToolCommand.convertToRocksDB.on(dataDirectory))'"
                )
            }
            return try RocksDBBackup.add(
                of: database, to: settings.directory, note: "ceph_version=\(version)")
        }
        // A monitor without cephx has no keyring.
        if FileSystem.exists("\(dataDirectory)/keyring") {
            try MonitorDataDirectory.write(
                FileSystem.contents(of: "\(dataDirectory)/keyring"), to: backup.keyring)
        }
        return backup
    }

    /// - Returns: the sizes of the backups.
    func cleanUp() throws -> Cleanup {
        guard RocksDBBackup.isBackup(settings.directory) else { return Cleanup() }
        // A backup that lacks a file must not take the place of a usable one.
        try RocksDBBackup.remove([], from: settings.directory)
        let backups = try RocksDBBackup.lists(in: settings.directory).map(RocksDBBackup.init)
        let kept = settings.kept(of: backups.map(\.seconds), now: UTime.now.seconds)
        let expired = backups.indices.filter { !kept.contains($0) }.map { backups[$0] }
        let cleanup = Cleanup(kept: kept.map { backups[$0].size }, deleted: expired.map(\.size))
        try RocksDBBackup.remove(expired, from: settings.directory)
        return cleanup
    }

    private func requireFreeSpace() throws {
        let space = try FileSystemSpace(of: settings.directory)
        let percent = Int(Double(space.available) / Double(max(1, space.total)) * 100)
        guard percent <= settings.leastFreePercent else { return }
        throw UsageError(
            "its file system has only \(percent)% free (\(CephUnits.bytes(space.available))); run backup_cleanup, or lower mon_backup_min_avail"
        )
    }
}
