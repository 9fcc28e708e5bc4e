import CephEncoding
import ClusterArchive
import StoreHistory
import SystemSupport

/// Opens backups according to the global options `--at` and `--archive-key`.
enum SnapshotOptions {
    /// The snapshot of a backup that a time selects.
    struct Choice {
        let snapshot: SnapshotSeries.Snapshot
        let requested: UTime
    }

    /// - Parameter text: a time as the user typed it; nil stands for `--at`.
    /// - Returns: nil if there is no time.
    static func choose(from path: String, at text: String? = nil) throws -> Choice? {
        guard let time = (text ?? StoreSettings.shared.archiveTime).flatMap(HistoryTime.init) else {
            return nil
        }
        let series = try SnapshotSeries(reading: path)
        let requested = time.moment(beforeLast: series.snapshots.first?.time)
        return Choice(snapshot: try series.snapshot(at: requested), requested: requested)
    }

    /// Opens the snapshot that a time selects, or else the file itself.
    static func open(_ path: String, at text: String? = nil, salvaging: Bool = false) throws -> BackupStore {
        guard let snapshot = try choose(from: path, at: text)?.snapshot else {
            return try open(file: path, salvaging: salvaging)
        }
        noteOnce("using \(snapshot.path), the snapshot of \(snapshot.time.toTheSecond) UTC")
        return try open(file: snapshot.path, salvaging: salvaging)
    }

    /// Opens exactly this file, and reports any part of it that cannot be read.
    static func open(file: String, salvaging: Bool) throws -> BackupStore {
        let secret = try ArchiveOptions.secret
        let backup =
            try salvaging
            ? BackupStore(salvaging: file, secret: secret) : BackupStore(path: file, secret: secret)
        if let warning = backup.warning { noteOnce(warning) }
        return backup
    }

    /// The notes that were printed. A command may open its store several times, always on the main thread.
    nonisolated(unsafe) private static var notes: Set<String> = []

    private static func noteOnce(_ text: String) {
        if notes.insert(text).inserted { Terminal.note(text) }
    }
}
