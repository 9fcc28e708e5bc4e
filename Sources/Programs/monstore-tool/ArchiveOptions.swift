import ArgumentParser
import CLinux
import CephEncoding
import ClusterArchive
import ClusterWatch
import Consensus
import FoundationEssentials
import MonitorStore
import StoreContents
import StoreHistory
import SystemSupport

/// Opens archives according to the global options `--at` and `--archive-key`.
final class ArchiveOptions {
    /// The value of `--at`.
    let typed: String?
    private let keyPath: String?
    /// The notes that were printed. A command may open its store several times.
    private var notes: Set<String> = []

    init(time: String?, keyPath: String?) {
        typed = time
        self.keyPath = keyPath
    }

    /// The name of an option that is on the command line; nil if neither is.
    var givenOption: String? { typed != nil ? "--at" : keyPath.map { _ in "--archive-key" } }

    func noteOnce(_ text: String) {
        if notes.insert(text).inserted { Terminal.note(text) }
    }

    /// - Throws: `ValidationError` if the value of `--at` is not a time.
    func validate() throws {
        guard let typed, HistoryTime(typed) == nil else { return }
        throw ValidationError(
            "invalid --at '\(typed)': expected a time such as '2026-12-22 14:05' or 'yesterday 18:00' (UTC, unless it has an "
                + "offset such as +0100), or an age such as 2h")
    }

    /// Opens an archive with the key from `--archive-key`.
    func archive(_ path: String) throws -> Archive {
        // By default, malloc moves blocks as large as frames into its heap, which then fragments by several frames.
        _ = mallopt(M_MMAP_THRESHOLD, 4 << 20)
        let secret = try self.secret
        if let warning = secret?.warning(forArchive: path) { Terminal.note(warning) }
        return try Archive(path: path, secret: secret)
    }

    /// Returns the path and key of an archive, with which several threads can open it.
    func location(_ path: String) throws -> ArchiveLocation { ArchiveLocation(path, try secret) }

    /// The contents of `--archive-key`.
    var secret: ArchiveKeys.Secret? { get throws { try keyFile.get() } }

    /// The file is read only once, because it may be a pipe.
    private lazy var keyFile = Result {
        try keyPath.map { ArchiveKeys.Secret(contents: try FileBytes.read($0)) }
    }

    /// The state of an archive at the time of `--at`, or its newest one.
    func open(_ path: String) throws -> ArchivedStore { try open(path, at: nil) }

    /// - Parameter time: a time as the user typed it; nil stands for `--at`.
    func open(_ path: String, at time: String?) throws -> ArchivedStore {
        try state(of: path, at: time).state.store
    }

    /// Finds a state, and warns if it may not be the requested one.
    func state(of path: String, at text: String? = nil) throws -> (
        archive: Archive, state: Archive.State
    ) {
        let archive = try self.archive(path)
        let time = try (text ?? typed).flatMap(HistoryTime.init)?.moment(beforeLast: archive.lastCommit?.time)
        let state = try archive.state(at: time)
        if let time {
            Terminal.hint("as of \(state.mark.time.toTheSecond) UTC, Paxos version \(state.mark.version)")
            try warnIfAfterEnd(time, of: archive)
        }
        if let warning = state.warning { Terminal.note("\(path): \(warning)") }
        return (archive, state)
    }

    func warnIfAfterEnd(_ time: UTime, of archive: Archive) throws {
        guard let end = try archive.lastCommit?.time, time.seconds > end.seconds else { return }
        Terminal.note(
            "\(archive.path) ends at \(end.toTheSecond) UTC, before \(time.toTheSecond); any later changes are not in it"
        )
    }

    /// Rejects `--at` for a command that shows all times.
    func refuse(with option: String) throws {
        if typed != nil { throw ValidationError("--at cannot be combined with \(option)") }
    }

    /// Returns the time that `--at` selects, or nil if the option is absent or the path is neither an archive nor a backup.
    func time(in path: String) throws -> UTime? {
        guard let typed else { return nil }
        if BackupStore.canOpen(path) {
            return try SnapshotOptions(archives: self).choose(from: path)?.snapshot.time
        }
        guard Archive.isArchive(path) else { return nil }
        return try HistoryTime(typed)?.moment(beforeLast: archive(path).lastCommit?.time)
    }

    /// Rejects `--at` for a store, which has only one state.
    func refuse(for path: String) throws {
        guard typed != nil else { return }
        throw ValidationError(
            "--at requires an archive or a backup, and \(path) is neither; 'ask --at-paxos-version N' queries "
                + "earlier states within a store's Paxos log")
    }
}
