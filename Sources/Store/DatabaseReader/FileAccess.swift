import ByteText
import Glibc
import SystemPackage
import SystemSupport

/// Linux's `O_NOATIME`, which Swift's Glibc module does not export. The value is that of every
/// architecture Swift runs on (asm-generic/fcntl.h).
private let openWithoutAccessTime: Int32 = 0o1000000

/// Linux's `SEEK_DATA`, which Swift's Glibc module does not export either.
private let seekToData: Int32 = 3

/// Opens a file for reading without updating its access time. Another owner's file refuses that with EPERM,
/// and is then opened normally. `O_NONBLOCK` keeps an unexpected FIFO from blocking. Returns -1 with `errno`
/// set on failure.
private func openForReading(_ name: String, in directory: Int32, flags: Int32 = 0) -> Int32 {
    let plain = O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK | flags
    var mode = plain | openWithoutAccessTime
    while true {
        // Sound because `openat` only reads the terminated name, during the call.
        let descriptor = unsafe openat(directory, name.cephCString, mode)
        if descriptor >= 0 { return descriptor }
        if errno == EPERM, mode != plain {
            mode = plain
        } else if errno != EINTR {
            return -1
        }
    }
}

private func systemFailure(_ code: Errno, file: String, doing action: String) -> DatabaseReaderError {
    DatabaseReaderError(.unreadable, file: file, reason: "\(action): \(code)", systemError: code)
}

/// A file's identity and size, which distinguish it from other files and from its own earlier states.
struct FileState: Equatable, Sendable {
    let identity: FileStatus.Identity
    /// The size in bytes.
    let size: Int

    fileprivate init(_ status: FileStatus) { (identity, size) = (status.identity, status.size) }

    /// Whether both states belong to the same file, regardless of size.
    func isSameFile(as other: FileState) -> Bool { identity == other.identity }
}

/// Returns the first `limit` bytes of a small file, without updating its access time; nil if the file is
/// missing or unreadable.
package func contentsIfReadable(of path: String, limit: Int = 4096) -> [UInt8]? {
    let descriptor = openForReading(path, in: AT_FDCWD)
    guard descriptor >= 0 else { return nil }
    defer { close(descriptor) }
    var bytes = [UInt8](repeating: 0, count: limit)
    // Sound because the array has `limit` bytes.
    let count = unsafe read(descriptor, &bytes, limit)
    return count >= 0 ? Array(bytes[..<count]) : nil
}

/// Returns the names of all files in a directory, in no particular order.
package func namesOfFiles(in directory: String) throws -> [String] {
    try OpenDirectory(path: directory).names()
}

/// A regular file held open for positioned reads. It stays readable when its name is removed.
final class ReadOnlyFile: Sendable {
    let descriptor: Int32
    /// "directory/name", for error messages.
    let displayName: String
    /// The file's status when it was opened.
    let status: FileState

    fileprivate init(descriptor: Int32, displayName: String) throws {
        let status: FileStatus
        do {
            status = try FileStatus(of: descriptor, named: displayName)
        } catch {
            close(descriptor)
            throw systemFailure(error.code, file: displayName, doing: "cannot stat")
        }
        guard status.isRegularFile else {
            close(descriptor)
            throw DatabaseReaderError(.unreadable, file: displayName, reason: "not a regular file")
        }
        self.descriptor = descriptor
        self.displayName = displayName
        self.status = FileState(status)
    }

    deinit { close(descriptor) }

    /// The file's size in bytes now.
    func currentSize() throws -> Int { try currentStatus().size }

    /// Returns once a write that another process has begun is complete. On ext4, a read can see a part of a write, but
    /// this kind of seek takes the lock that the write holds. On XFS, every read takes that lock.
    func waitForWrite() { lseek(descriptor, 0, seekToData) }

    /// Whether the file is still linked in some directory, that is, not deleted.
    func hasName() throws -> Bool { try currentStatus().linkCount > 0 }

    private func currentStatus() throws -> FileStatus {
        do {
            return try FileStatus(of: descriptor, named: displayName)
        } catch {
            throw systemFailure(error.code, file: displayName, doing: "cannot stat")
        }
    }

    /// Returns exactly `count` bytes at `offset`; a file that ends before them is corrupt.
    func read(count: Int, at offset: Int) throws -> ByteBuffer {
        var buffer = ByteBuffer()
        try read(count: count, at: offset, appendingTo: &buffer)
        return buffer
    }

    /// Sound because `fill` throws unless it has written all bytes.
    func read(count: Int, at offset: Int, appendingTo buffer: inout ByteBuffer) throws {
        try unsafe buffer.append(atMost: count, for: displayName) { target in
            try unsafe fill(target, from: offset)
            return count
        }
    }

    /// Sound because `pread` gets the unwritten rest of `target` with its size.
    private func fill(_ target: UnsafeMutableRawBufferPointer, from offset: Int) throws {
        let count = target.count
        var done = 0
        while done < count {
            let got = unsafe pread(
                descriptor, target.baseAddress?.advanced(by: done), count - done, off_t(offset + done))
            if got > 0 {
                done += got
            } else if got == 0 {
                throw DatabaseReaderError(
                    .corruption, file: displayName, offset: offset + done,
                    reason: "the file ends here, \(count - done) bytes early")
            } else if errno != EINTR {
                throw systemFailure(.last, file: displayName, doing: "cannot read at byte \(offset)")
            }
        }
    }
}

/// A store's directory, held open so that all names are resolved in the same directory even if it is renamed.
final class OpenDirectory: Sendable {
    private let descriptor: Int32
    /// The directory's last path component, for error messages.
    let displayName: String
    /// The backup whose files stand in for those of a directory.
    let backup: RocksDBBackup?

    /// - Parameter given: a directory, or the list of a ``RocksDBBackup``.
    init(path given: String) throws {
        backup = RocksDBBackup.isList(given) ? try RocksDBBackup(given) : nil
        let path = backup?.directory ?? given
        let parts = path.split(separator: "/").filter { $0 != "." }
        displayName = parts.last.map(String.init) ?? path
        descriptor = openForReading(path, in: AT_FDCWD, flags: O_DIRECTORY)
        guard descriptor >= 0 else {
            let code = Errno.last
            guard code == .noSuchFileOrDirectory || code == .notDirectory else {
                throw systemFailure(code, file: path, doing: "cannot open the directory")
            }
            throw DatabaseReaderError(
                .notADatabase, file: path,
                reason: code == .notDirectory ? "not a directory" : "no such directory", systemError: code)
        }
    }

    deinit { close(descriptor) }

    func displayName(of name: String) -> String { "\(displayName)/\(path(of: name))" }

    private func path(of name: String) -> String { backup?.files[name]?.path ?? name }

    /// Opens the named file, or returns nil if it does not exist.
    func openIfPresent(_ name: String) throws -> ReadOnlyFile? {
        let opened = openForReading(path(of: name), in: descriptor)
        guard opened >= 0 else {
            if errno == ENOENT { return nil }
            throw systemFailure(.last, file: displayName(of: name), doing: "cannot open")
        }
        return try ReadOnlyFile(descriptor: opened, displayName: displayName(of: name))
    }

    /// The named file's status without opening it; nil if there is none.
    func status(of name: String) throws -> FileState? {
        do {
            return FileState(try FileStatus(of: path(of: name), in: descriptor))
        } catch {
            if error.code == .noSuchFileOrDirectory { return nil }
            throw systemFailure(error.code, file: displayName(of: name), doing: "cannot stat")
        }
    }

    /// Whether a file that was opened as `name` has since been renamed, as opposed to deleted.
    func hasRenamed(_ file: ReadOnlyFile, from name: String) throws -> Bool {
        if let status = try status(of: name), status.isSameFile(as: file.status) { return false }
        return try file.hasName()
    }

    /// Returns all names in the directory except "." and "..", in no particular order.
    func names() throws -> [String] {
        if let backup { return Array(backup.files.keys) }
        // Use a separate descriptor, because the read position belongs to the open file description.
        let own = openForReading(".", in: descriptor, flags: O_DIRECTORY)
        guard own >= 0 else { throw systemFailure(.last, file: displayName, doing: "cannot list") }
        do {
            return try FileSystem.names(consuming: own, named: displayName)
        } catch {
            throw systemFailure(error.code, file: displayName, doing: "cannot list")
        }
    }
}
