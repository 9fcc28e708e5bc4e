import CephEncoding
import ClusterArchive
import StoreContents
import StoreHistory
import SystemSupport

/// Opens backups according to the global options `--at` and `--archive-key`.
struct SnapshotOptions {
    let archives: ArchiveOptions

    /// The snapshot of a backup that a time selects.
    struct Choice {
        let snapshot: SnapshotSeries.Snapshot
        let requested: UTime
    }

    /// - Parameter text: a time as the user typed it; nil stands for `--at`.
    /// - Returns: nil if there is no time.
    func choose(from path: String, at text: String? = nil) throws -> Choice? {
        guard let time = (text ?? archives.typed).flatMap(HistoryTime.init) else {
            return nil
        }
        let series = try SnapshotSeries(reading: path)
        let requested = time.moment(beforeLast: series.snapshots.first?.time)
        return Choice(snapshot: try series.snapshot(at: requested), requested: requested)
    }

    /// Opens the snapshot that a time selects, or else the file itself.
    func open(_ path: String, at text: String? = nil, salvaging: Bool = false) throws -> BackupStore {
        guard let snapshot = try choose(from: path, at: text)?.snapshot else {
            return try open(file: path, salvaging: salvaging)
        }
        archives.noteOnce("using \(snapshot.path), the snapshot of \(snapshot.time.toTheSecond) UTC")
        return try open(file: snapshot.path, salvaging: salvaging)
    }

    /// Opens exactly this file, and reports any part of it that cannot be read.
    func open(file: String, salvaging: Bool) throws -> BackupStore {
        let secret = try archives.secret
        let backup =
            try salvaging
            ? BackupStore(salvaging: file, secret: secret) : BackupStore(path: file, secret: secret)
        if let warning = backup.warning { archives.noteOnce(warning) }
        return backup
    }
}
