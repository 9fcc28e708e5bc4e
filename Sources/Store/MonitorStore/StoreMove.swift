import ByteText
import CephCommon
import LevelDBWriter
import SystemSupport
import ToolAdvice

/// Replaces the files of a database directory with those of another database. It needs no free space beyond that of the old files
/// (``ReclaimableSpace``), and the directory itself stays, so it may be a mount point or the target of a link.
///
/// 1. A ``MoveRecord`` names the complete new database.
/// 2. The old files are deleted, and the new ones are linked or copied in. They get the owner and mode of the old files.
/// 3. The new `CURRENT` replaces the record, and the source is deleted.
///
/// After a kill or a power loss between 1 and 3, ``resume()`` repeats the steps from 2.
package final class StoreMove {
    private let directory: MonitorDirectory
    private var lock: DatabaseLock
    /// Called before every step. Tests copy the directories here, to see what a kill would leave.
    package var willStep: () throws -> Void = {}

    private var database: String { directory.database }

    /// Locks the database.
    package convenience init(_ directory: MonitorDirectory) throws {
        try self.init(directory, lock: DatabaseDirectory.lock(directory.database))
    }

    init(_ directory: MonitorDirectory, lock: DatabaseLock) {
        self.directory = directory
        self.lock = lock
    }

    /// Fails if the disk is too full even for the record, so that no long copy is made in vain.
    package func requireSpaceForRecord() throws {
        try translated { try MoveRecord.requireSpace(in: database) }
    }

    /// - Parameter source: a complete, closed and synced database; an absolute path, or one relative to the database.
    package func run(from source: String) throws {
        let path = MoveRecord.resolve(source, in: database)
        let sourceLock = try DatabaseDirectory.lock(path)
        defer { extendLifetime(sourceLock) }
        if MoveRecord.isScratchCopy(path) {
            try step { try FileSystem.replace("\(FileSystem.parent(of: path))/home", with: homeMark.utf8) }
        }
        try step(MoveRecord(in: database, source: source).write)
        try finish(from: path)
    }

    /// Brings a store that is away back into its data directory. The monitor and `compact` call this before they open a store.
    /// - Parameters:
    ///   - spare: the bytes that must stay free, if the store can also be used where it is.
    ///   - report: receives lines for the operator.
    /// - Returns: false if the store was not away.
    @discardableResult
    package static func finishInterrupted(
        in directory: MonitorDirectory, sparing spare: UInt64 = 0, report: (String) -> Void
    ) throws -> Bool {
        let source = directory.unfinishedMove?.source ?? directory.linkedScratchCopy
        guard source != nil || directory.unfinishedMove != nil else { return false }
        let move = try StoreMove(directory)
        if let source { report("finishing the interrupted move from \(source)") }
        try move.resume(sparing: spare)
        if let source, FileSystem.exists(source) {
            report("kept \(source): remove it once no copy of this data directory needs it")
        }
        return true
    }

    /// Finishes an interrupted move, if there is one.
    package func resume(sparing spare: UInt64 = 0) throws {
        for leftover in [directory.linkReplacement, UnfinishedDirectory.path(for: directory.linkReplacement)]
        {
            try? FileSystem.removeTree(leftover)
        }
        if let copy = directory.linkedScratchCopy { return try replaceLink(to: copy, sparing: spare) }
        guard let record = MoveRecord(in: database) else { return }
        guard let source = record.source, (try? FileStatus(notFollowing: source))?.isDirectory == true else {
            throw StoreError(.notAStore, record.description)
        }
        let sourceLock = try namingRecord { try DatabaseDirectory.lock(source) }
        defer { extendLifetime(sourceLock) }
        try verify(source)
        try finish(from: source)
    }

    /// Reads all of a source that has waited for an unknown time, because the move ends by deleting it.
    private func verify(_ source: String) throws {
        do {
            try SnapshotStore(path: source).forEach { _, _, _ in true }
        } catch let error as StoreError {
            throw StoreError(
                error.kind,
                "cannot move the store back from \(source), its only copy: \(error). If that copy is corrupt, redeploy this "
                    + "monitor; or run '\(ToolCommand.repair.on(source))', then the command that it prints, then compact again"
            )
        }
    }

    /// Adds to an error where the store is, if it is away.
    private func namingRecord<Result>(_ body: () throws -> Result) throws -> Result {
        do {
            return try body()
        } catch let error as StoreError {
            guard let record = MoveRecord(in: database), let source = record.source else { throw error }
            let size = CephUnits.bytes(DatabaseDirectory.size(of: source))
            let advice = error.isOutOfSpace ? ", once the disk has space for \(size)" : ""
            throw StoreError(error.kind, "\(error); \(record)\(advice)", code: error.code)
        }
    }

    private func finish(from source: String) throws {
        try namingRecord { try replaceFiles(withThoseOf: source) }
        guard MoveRecord.isScratchCopy(source) else { return try step { DatabaseDirectory.remove(source) } }
        let holder = FileSystem.parent(of: source)
        // A copy of the data directory has the same record, and the original still needs the source.
        if let mark = FileSystem.text(of: "\(holder)/home"), try mark != homeMark { return }
        try step { DatabaseDirectory.remove(source) }
        try? FileSystem.remove("\(holder)/home")
        try? FileSystem.removeDirectory(holder)
    }

    /// Identifies the database directory across reboots, which may change its device number.
    private var homeMark: String {
        get throws { try translated { "\(try FileStatus(of: database).identity.inode)\n" } }
    }

    private func replaceFiles(withThoseOf source: String) throws {
        let access = try StoreAccess(ofDatabase: database)
        let names = try DatabaseDirectory.names(source).filter(DatabaseDirectory.isData)
        let current = try translated { try FileSystem.contents(of: "\(source)/CURRENT", limit: 4096) }
        for name in try DatabaseDirectory.names(database) where DatabaseDirectory.isData(name) {
            try step { try FileSystem.remove("\(database)/\(name)") }
        }
        // Some file systems reuse freed blocks only after a commit of their journal.
        try step { try FileSystem.syncDirectory(database) }
        for name in names {
            try step {
                try DatabaseDirectory.linkOrCopy(name, from: source, to: database)
                try access.apply(toFile: "\(database)/\(name)")
            }
        }
        if let engine = try DatabaseDirectory.engine(of: source) {
            try step { try directory.setBackend(engine) }
        }
        try step { try FileSystem.syncDirectory(database) }
        try step { try access.replace("\(database)/CURRENT", with: current) }
    }

    /// Copies a linked store into the data directory, and exchanges the link for it last. A failure therefore leaves the link,
    /// through which the store still opens. The linked store stays, because a copy of the data directory has the same link.
    private func replaceLink(to copy: String, sparing spare: UInt64) throws {
        let home = directory.linkReplacement
        try requireSpace(toMoveBack: copy, sparing: spare)
        try verify(copy)
        defer { try? FileSystem.removeTree(home) }
        do {
            try step { try DatabaseDirectory.duplicate(copy, as: home) }
        } catch let error as StoreError {
            throw StoreError(
                error.kind, "cannot move the store back from \(copy), its only copy: \(error)",
                code: error.code)
        }
        try step { try FileSystem.write([], to: "\(home)/LOCK", mode: 0o600) }
        try StoreAccess(ofDatabase: copy).apply(toDatabase: home)
        let sourceLock = lock
        defer { extendLifetime(sourceLock) }
        lock = try DatabaseDirectory.lock(home)
        try step { try DatabaseDirectory.exchange(database, home) }
        try step { try FileSystem.syncDirectory(FileSystem.parent(of: database)) }
    }

    private func requireSpace(toMoveBack copy: String, sparing spare: UInt64) throws {
        let parent = FileSystem.parent(of: database)
        guard let space = DiskSpace(of: parent) else { return }
        let needed = DatabaseDirectory.size(of: copy) + CompactionSpace.headroom + spare
        guard needed > space.free else { return }
        throw StoreError(
            .inputOutput,
            "cannot move the store back from \(copy), its only copy: \(parent) needs \(CephUnits.bytes(needed)) of free space. "
                + "Keep that copy, free some space, and run '\(ToolCommand.compact.on(parent))' while the monitor is stopped"
        )
    }

    private func step(_ body: () throws -> Void) throws {
        try willStep()
        try translated(body)
    }
}

extension MonitorDirectory {
    /// The scratch copy to which `store.db` links, if an interrupted `compact --scratch` of an earlier version has left that link.
    fileprivate var linkedScratchCopy: String? {
        guard FileSystem.linkTarget(of: database) != nil, let target = FileSystem.resolved(database),
            MoveRecord.isScratchCopy(target)
        else { return nil }
        return target
    }

    /// The directory that is exchanged with that link. A kill may leave it behind, but never with the only copy of a store.
    package var linkReplacement: String { "\(database).moving" }
}
