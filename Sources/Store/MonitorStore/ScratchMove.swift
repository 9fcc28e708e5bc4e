import LevelDBWriter
import SystemSupport

/// Replaces a database on a full disk with a smaller copy from another disk. After a kill or a power loss, `store.db` leads
/// to a complete database:
///
/// 1. ``leave(for:)`` exchanges `store.db` with a symlink to the copy, and deletes the old database.
/// 2. ``finish()`` copies the files into the space that is now free, exchanges the symlink with them, and deletes the copy.
///
/// Each database is locked for as long as `store.db` leads to it.
package final class ScratchMove {
    /// The start of the name of the directory that holds the copy, which marks a symlink as this type's.
    package static let directoryPrefix = "monstore-compact"

    private static let suffix = ".moving"

    private let database: String
    /// The symlink or directory that is exchanged with `store.db`.
    private var counterpart: String { database + Self.suffix }
    private var lock: DatabaseLock
    /// Called before every step. Tests copy the directories here, to see what a kill would leave.
    package var willStep: () throws -> Void = {}

    /// Locks the database.
    package init(database: String) throws {
        self.database = database
        try StoreHolder.refuse(database)
        lock = try StoreExchange.lock(database)
    }

    /// Whether ``finish()`` has work to do.
    package static func wasInterrupted(for database: String) -> Bool {
        FileSystem.exists(database + suffix) || unfinishedCopy(of: database) != nil
    }

    /// The copy that `store.db` leads to after an interrupted move; nil if there was none.
    package static func unfinishedCopy(of database: String) -> String? {
        guard (try? FileStatus(notFollowing: database).isDirectory) == false,
            let target = FileSystem.resolved(database),
            FileSystem.parent(of: target).split(separator: "/").last?.hasPrefix(directoryPrefix + ".") == true
        else { return nil }
        return target
    }

    /// The free space that the disk will have without the database. Tables that a kept database shares stay allocated.
    package var spaceWithoutDatabase: UInt64 {
        let files = DatabaseDirectory.names(database).compactMap { try? FileStatus(of: "\(database)/\($0)") }
        return files.filter { $0.linkCount == 1 }.reduce(DiskSpace(of: database)?.free ?? 0) {
            $0 + UInt64($1.size)
        }
    }

    /// Deletes the remains of an interrupted move from the store's disk.
    private func tidy() { try? FileSystem.removeTree(counterpart) }

    /// - Parameter copy: the absolute path of a complete, closed and synced copy of the database.
    package func leave(for copy: String) throws {
        let next = try StoreExchange.lock(copy)
        tidy()
        try step {
            do {
                try FileSystem.makeSymlink(counterpart, to: copy)
            } catch let error as SystemError where error.code == .noSpace {
                // A symlink may need a block. The engine's info logs are the only files that the store can do without.
                for name in ["LOG", "LOG.old"] { try? FileSystem.remove("\(database)/\(name)") }
                try FileSystem.makeSymlink(counterpart, to: copy)
            }
        }
        try exchange(lockedBy: next)
    }

    package func finish() throws {
        guard let copy = Self.unfinishedCopy(of: database) else { return tidy() }
        tidy()
        let next: DatabaseLock
        do {
            try step { try FileSystem.makeDirectory(counterpart, mode: 0o700) }
            // Closing the lock file would release the lock.
            for name in try DatabaseDirectory.allNames(copy) where name != "LOCK" {
                try step { try StoreExchange.copyFile("\(copy)/\(name)", to: "\(counterpart)/\(name)") }
            }
            try step { try FileSystem.write([], to: "\(counterpart)/LOCK", mode: 0o600) }
            try StoreAccess(ofDatabase: copy).apply(toDatabase: counterpart)
            try step { try FileSystem.syncDirectory(counterpart) }
            next = try StoreExchange.lock(counterpart)
        } catch {
            tidy()
            throw error
        }
        try exchange(lockedBy: next)
        try step { try FileSystem.removeTree(FileSystem.parent(of: copy)) }
    }

    /// Makes the counterpart the store, and deletes the former `store.db` once the exchange is durable.
    private func exchange(lockedBy next: DatabaseLock) throws {
        let parent = FileSystem.parent(of: database)
        try step { try FileSystem.syncDirectory(parent) }
        try step { try StoreExchange.exchange(database, counterpart) }
        lock = next
        try step { try FileSystem.syncDirectory(parent) }
        try step { try FileSystem.removeTree(counterpart) }
    }

    private func step(_ body: () throws -> Void) throws {
        try willStep()
        try translated(body)
    }
}
