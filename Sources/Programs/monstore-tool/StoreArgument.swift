import ByteText
import CephEncoding
import ClusterArchive
import ClusterRecovery
import DatabaseReader
import FoundationEssentials
import MonitorStore
import StoreContents
import SystemSupport
import ToolAdvice

/// The store that a command works on.
struct StoreArgument {
    let path: String
    let settings: StoreSettings

    /// The data directory. Throws for a backup or an archive.
    var directory: MonitorDirectory {
        get throws {
            guard !isBackup else {
                throw ToolError(
                    .usage,
                    "this command needs a monitor store, but \(path) is \(isArchive ? "an archive" : "a backup"); to build a "
                        + "store from it: \(ToolCommand.rescue.on(path))"
                )
            }
            let directory = try MonitorDirectory(path: path)
            if let error = directory.unfinishedMkfs { throw error }
            return directory
        }
    }

    /// Whether the path is a backup or an archive. Read-only commands accept both in place of a store.
    var isBackup: Bool { BackupStore.canOpen(path) || isArchive }

    /// Whether the path is an archive of `monctl follow`.
    var isArchive: Bool { Archive.isArchive(path) }

    /// Opens a snapshot of the store, or the state of an archive or a backup at `--at`. No file is modified.
    func openForReading() throws -> any KeyValueReader {
        if isBackup { return try state(at: nil) }
        try settings.archives.refuse(for: path)
        return try SnapshotStore(path: directory.database)
    }

    /// The state of an archive or a backup at a time as the user typed it; nil stands for `--at`.
    func state(at time: String?) throws -> any KeyValueReader {
        try isArchive ? settings.archives.open(path, at: time) : settings.snapshots.open(path, at: time)
    }

    /// Like ``openForReading()``, and also finds the unobserved time in which `--at`, or else a snapshot, lies.
    func openWithUnobservedTime() throws -> (store: any KeyValueReader, unobserved: UnobservedTime?) {
        if isArchive {
            let state = try settings.archives.state(of: path).state
            return (state.store, state.unobserved)
        }
        let store = try openForReading()
        guard isBackup else { return (store, nil) }
        // A monitor provides its store also without a quorum, so only the last commit shows one, and not the time of the copy.
        let moment =
            try settings.snapshots.choose(from: path)?.requested
            ?? SnapshotSeries(reading: path).current?.label?.time
        guard let moment, let lastCommit = StoreProfile(store).lastChange else { return (store, nil) }
        return (store, UnobservedTime(from: lastCommit, to: moment))
    }

    /// The release whose encodings the cluster's monitors write.
    var release: CephRelease {
        get throws {
            // A rebuilt store has no such file.
            if !isBackup, try directory.minMonRelease != nil { return try directory.release }
            return max(try openForReading().minMonRelease(), .pacific)
        }
    }

    /// Opens the store for reading. If files are corrupt or missing, opens a copy of the readable data instead.
    /// - Returns: the store, and a warning if it is such a copy.
    func openSalvaging(_ scratch: ScratchDirectory) throws -> (
        store: any KeyValueReader, warning: String?
    ) {
        if isArchive { return (try openForReading(), nil) }
        if isBackup { return (try settings.snapshots.open(path, salvaging: true), nil) }
        let directory = try directory
        do {
            let store = try openForReading()
            try store.forEach { _, _, _ in true }
            return (store, nil)
        } catch let error as StoreError where directory.canBeSalvaged(after: error) {
            let copy = try SalvagedCopy(
                of: directory.database, at: scratch.newPath(forCopyOf: directory.database))
            return (
                copy.store,
                "the store is corrupt: \(error.description). Using only the readable data; run `\(ToolCommand.check.on(path))` "
                    + "for details, and `repair` to write a repaired copy"
            )
        }
    }

    /// Deletes the monitor's reserve file if the disk has less than `bytes` of free space.
    func releaseReserve(for bytes: UInt64) throws {
        guard let dataDirectory = try directory.path else { return }
        let reserve = DiskReserve(directory: dataDirectory)
        if reserve.release(ifLeft: bytes) {
            Terminal.note("the disk is nearly full: using the space reserved in \(reserve.path)")
        }
    }

    /// Opens and locks the store for writing.
    func openForWriting() throws -> any DatabaseStore {
        try releaseReserve(for: 128 << 20)
        return try directory.open(options: settings.options)
    }

    /// Returns the files of the database, backup or archive.
    func filesAndSizes() throws -> [(name: String, size: UInt64)] {
        guard isBackup else { return try Self.filesAndSizes(of: directory.database) }
        if isArchive { return try Self.filesAndSizes(of: path) }
        var paths = [path]
        if RocksDBBackup.isBackup(path) {
            let chosen = try settings.snapshots.choose(from: path)?.snapshot.path ?? path
            let backup = try translated { try RocksDBBackup(chosen) }
            paths = backup.files.values.map { "\(backup.directory)/\($0.path)" }.sorted()
        }
        return try paths.map { ($0, UInt64(try FileStatus(of: $0).size)) }
    }

    /// The size of all files of the database.
    func sizeOnDisk() throws -> UInt64 { try filesAndSizes().reduce(0) { $0 + $1.size } }

    static func size(of directory: String) throws -> UInt64 {
        try filesAndSizes(of: directory).reduce(0) { $0 + $1.size }
    }

    static func filesAndSizes(of directory: String) throws -> [(name: String, size: UInt64)] {
        try FileSystem.names(in: directory).sorted().compactMap { name in
            // A running monitor removes files at any time.
            guard let status = try? FileStatus(of: "\(directory)/\(name)"), status.isRegularFile else {
                return nil
            }
            return (name, UInt64(status.size))
        }
    }
}
