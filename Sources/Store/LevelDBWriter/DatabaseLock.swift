import ByteText
import DatabaseReader
import Glibc
import Synchronization
import SystemPackage
import SystemSupport

/// The lock that every writer of a LevelDB directory holds. It is released when this object is destroyed.
package final class DatabaseLock {
    /// The LOCK files that this process holds, tracked because a POSIX lock excludes only other processes.
    /// LevelDB keeps a similar list.
    private static let held = Mutex<Set<FileStatus.Identity>>([])

    private let descriptor: Int32
    private let identity: FileStatus.Identity

    private init(descriptor: Int32, identity: FileStatus.Identity) {
        self.descriptor = descriptor
        self.identity = identity
    }

    /// Takes the lock, or returns nil if any process, including this one, holds it.
    package static func take(_ directory: String) throws -> DatabaseLock? {
        // Check first, because this also detects a LevelDB that this process has open. Closing the LOCK file,
        // as the code below may, would release that database's lock.
        guard try StoreLock.holder(of: directory) == nil else { return nil }
        let path = "\(directory)/LOCK"
        let file = open(path.cephCString, O_RDWR | O_CREAT | O_CLOEXEC, 0o644)
        guard file >= 0 else { throw LevelDBWriterError(SystemError("open", path, .last)) }
        let identity: FileStatus.Identity
        do {
            identity = try FileStatus(of: file, named: path).identity
        } catch {
            close(file)
            throw LevelDBWriterError(error)
        }
        return try held.withLock { held in
            // The descriptor is deliberately left open here: closing it would release the existing lock.
            guard !held.contains(identity) else { return nil }
            guard try lock(file, path) else { return nil }
            held.insert(identity)
            return DatabaseLock(descriptor: file, identity: identity)
        }
    }

    /// Locks the file. If another process holds the lock, closes the file and returns false.
    private static func lock(_ file: Int32, _ path: String) throws -> Bool {
        var lock = flock()
        lock.l_type = Int16(F_WRLCK)
        lock.l_whence = Int16(SEEK_SET)
        guard fcntl(file, F_SETLK, &lock) != 0 else { return true }
        let code = Errno.last
        close(file)
        if code == .permissionDenied || code == .resourceTemporarilyUnavailable { return false }
        throw LevelDBWriterError(SystemError("lock", path, code))
    }

    deinit {
        Self.held.withLock { held in
            // Both steps happen under the mutex. Otherwise another thread could take the lock between them
            // and lose it to this close, or a new file with the same inode would appear locked.
            close(descriptor)
            held.remove(identity)
        }
    }
}
