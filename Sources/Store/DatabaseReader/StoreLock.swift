import Glibc
import Synchronization
import SystemPackage
import SystemSupport

/// Reports whether a writer holds a store's LOCK file, without locking anything.
package enum StoreLock {
    /// Linux's `F_OFD_GETLK` (uapi/asm-generic/fcntl.h). Unlike `F_GETLK` it also reports locks of
    /// this very process.
    private static let getLock: Int32 = 36

    /// LOCK files stay open for the life of the process, keyed by device and inode: closing any
    /// descriptor of a file drops all POSIX locks the process has on it, hence the lock of a
    /// LevelDB that the same process has open.
    private static let opened = Mutex<[FileStatus.Identity: ReadOnlyFile]>([:])

    /// Returns the pid of the process that has the database in the directory `path` open for writing, or nil.
    package static func holder(of path: String) throws -> Int32? {
        try holder(in: OpenDirectory(path: path))
    }

    static func isHeld(in directory: OpenDirectory) throws -> Bool { try holder(in: directory) != nil }

    private static func holder(in directory: OpenDirectory) throws -> Int32? {
        guard let status = try directory.status(of: "LOCK") else { return nil }
        let file = try opened.withLock { opened -> ReadOnlyFile? in
            let key = status.identity
            if let known = opened[key] { return known }
            let file = try directory.openIfPresent("LOCK")
            opened[key] = file
            return file
        }
        guard let file else { return nil }
        var lock = flock()
        lock.l_type = Int16(F_WRLCK)
        lock.l_whence = Int16(SEEK_SET)
        // Sound because this command takes one `flock`, and uses it only during the call.
        guard unsafe fcntl(file.descriptor, getLock, &lock) == 0 else {
            let code = Errno.last
            throw DatabaseReaderError(
                .unreadable, file: file.displayName, reason: "cannot query the lock: \(code)",
                systemError: code)
        }
        return lock.l_type == Int16(F_UNLCK) ? nil : lock.l_pid
    }
}
