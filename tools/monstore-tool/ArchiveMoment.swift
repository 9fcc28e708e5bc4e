import ArgumentParser
import CLinux
import CephEncoding
import ClusterArchive
import ClusterWatch
import FoundationEssentials
import MonitorStore
import StoreAnalysis

/// `--at TIME`: the moment of an archive that a command is about, whichever command it is.
enum ArchiveMoment {
    /// What was typed.
    private static var typed: String? { StoreSettings.shared.moment }

    /// - Throws: `ValidationError` for a text that is no time.
    static func validate() throws {
        guard let typed, HistoryTime(typed) == nil else { return }
        throw ValidationError(
            "--at takes a time such as '2026-12-22 14:05', 'yesterday 18:00' (in UTC, or with an offset: +0100) or 2h, "
                + "not '\(typed)'")
    }

    /// An archive, with what `--archive-key` has to open it.
    static func archive(_ path: String) throws -> Archive {
        // Each part of an archive takes many megabytes for a moment. To get them from the kernel every time takes longer than to
        // read the part.
        for setting in [M_MMAP_THRESHOLD, M_TRIM_THRESHOLD] { _ = mallopt(setting, 1 << 30) }
        return try Archive(path: path, secret: secret)
    }

    /// The same for several threads.
    static func place(_ path: String) throws -> ArchivePlace { ArchivePlace(path, try secret) }

    private static var secret: ArchiveKeys.Secret? {
        get throws {
            try StoreSettings.shared.archiveKey.map { ArchiveKeys.Secret(contents: try FileBytes.read($0)) }
        }
    }

    /// The state of an archive at the time of `--at`, or its newest one.
    static func open(_ path: String) throws -> ArchivedStore { try open(path, at: nil) }

    /// - Parameter time: a time as the user typed it; nil stands for `--at`.
    static func open(_ path: String, at time: String?) throws -> ArchivedStore {
        try state(of: path, at: time).state.store
    }

    /// Finds a state, and warns if it may not be the requested one.
    static func state(of path: String, at text: String? = nil) throws -> (
        archive: Archive, state: Archive.State
    ) {
        let archive = try archive(path)
        let time = try (text ?? typed).flatMap(HistoryTime.init)?.moment(beforeLast: archive.lastCommit?.time)
        let state = try archive.state(at: time)
        if let time {
            Terminal.remark("as of \(state.mark.time.toTheSecond) UTC, Paxos version \(state.mark.version)")
            try warnIfAfterEnd(time, of: archive)
        }
        if let doubt = state.doubt { Terminal.note("\(path): \(doubt)") }
        return (archive, state)
    }

    static func warnIfAfterEnd(_ time: UTime, of archive: Archive) throws {
        guard let end = try archive.lastCommit?.time, time.seconds > end.seconds else { return }
        Terminal.note(
            "\(archive.path) ends at \(end.toTheSecond) UTC, before \(time.toTheSecond); any later changes are not in it"
        )
    }

    /// Rejects `--at` for a command that shows all times.
    static func refuse(with option: String) throws {
        if typed != nil { throw ValidationError("--at cannot be combined with \(option)") }
    }

    /// The time itself, from which ages are counted then; nil if there is none.
    static func time(in path: String) throws -> UTime? {
        guard let typed, Archive.isArchive(path) else { return nil }
        return try HistoryTime(typed)?.moment(beforeLast: archive(path).lastCommit?.time)
    }

    /// A store has one moment only.
    static func refuse(for path: String) throws {
        guard typed != nil else { return }
        throw ValidationError(
            "--at requires an archive of 'monctl follow', and \(path) is not one; 'ask --at-paxos-version N' queries "
                + "earlier states within a store's Paxos log")
    }
}
