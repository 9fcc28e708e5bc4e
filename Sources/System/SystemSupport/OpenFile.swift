import ByteText
import Glibc
import SystemPackage

/// A file descriptor with its path, for error messages. The descriptor is closed on `exec`, and when the
/// value is destroyed.
package struct OpenFile: ~Copyable, Sendable {
    package let path: String
    /// Nil once `close` has run.
    private var descriptor: FileDescriptor?
    /// False for a standard stream, which stays open.
    private let isOwned: Bool

    /// The descriptor, for a child process or for a system call that this type lacks.
    package var raw: Int32 { descriptor?.rawValue ?? -1 }

    private init(_ path: String, in directory: Int32 = AT_FDCWD, flags: Int32, mode: UInt32 = 0)
        throws(SystemError)
    {
        let action = flags & O_CREAT == 0 ? "open" : "create"
        let opened = try retrying(action, path) {
            openat(directory, path.cephCString, flags | O_CLOEXEC, mode)
        }
        self.path = path
        descriptor = FileDescriptor(rawValue: opened)
        isOwned = true
    }

    package init(_ stream: StandardStream) {
        path = stream.name
        descriptor = FileDescriptor(rawValue: stream.rawValue)
        isOwned = false
    }

    /// Opens a file or a directory for reading.
    package init(reading path: String) throws(SystemError) { try self.init(path, flags: O_RDONLY) }

    /// Opens a directory. Fails with `ENOTDIR` for any other file.
    package init(directory path: String) throws(SystemError) {
        try self.init(path, flags: O_RDONLY | O_DIRECTORY)
    }

    /// Opens a file or a directory for reading, without blocking. Fails if the name itself is a symlink.
    /// - Parameter directory: the descriptor of the directory against which a relative path is resolved.
    package init(notFollowing path: String, in directory: Int32 = AT_FDCWD) throws(SystemError) {
        try self.init(path, in: directory, flags: O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_NOCTTY)
    }

    /// Creates a file for writing. Fails with `EEXIST` if the name is taken, even by a dangling symlink.
    /// - Parameter mode: the permissions, which the process's umask reduces.
    package init(creating path: String, mode: UInt32) throws(SystemError) {
        try self.init(path, flags: O_WRONLY | O_CREAT | O_EXCL, mode: mode)
    }

    /// Opens a file for writing, and creates it or discards its contents.
    /// - Parameter mode: the permissions of a new file, which the process's umask reduces.
    package init(overwriting path: String, mode: UInt32) throws(SystemError) {
        try self.init(path, flags: O_WRONLY | O_CREAT | O_TRUNC, mode: mode)
    }

    /// Opens a file for appending.
    /// - Parameter mode: the permissions of a new file, which the process's umask reduces.
    /// - Parameter isNew: whether to fail with `EEXIST` if the name is taken.
    package init(appendingTo path: String, mode: UInt32, isNew: Bool) throws(SystemError) {
        try self.init(path, flags: O_WRONLY | O_APPEND | O_CREAT | (isNew ? O_EXCL : 0), mode: mode)
    }

    /// Opens a file for writing, and keeps its contents.
    /// - Parameter mode: the permissions with which to create a missing file; nil to fail instead.
    package init(updating path: String, creatingWith mode: UInt32?) throws(SystemError) {
        try self.init(path, flags: O_WRONLY | (mode == nil ? 0 : O_CREAT), mode: mode ?? 0)
    }

    deinit { if isOwned { try? descriptor?.close() } }

    /// Closes the file and reports failure. Some file systems, such as NFS, report failed writes only here.
    package consuming func close() throws(SystemError) {
        guard isOwned else { return }
        let number = raw
        descriptor = nil
        try check("close", path) { Glibc.close(number) }
    }

    package func status() throws(SystemError) -> FileStatus { try FileStatus(of: raw, named: path) }

    /// Lists an open directory, as `FileSystem.names(in:)` does.
    package func names() throws(SystemError) -> [String] {
        let copy = try retrying("list", path) { openat(raw, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC) }
        return try FileSystem.names(consuming: copy, named: path)
    }

    /// Takes an exclusive `flock`, which lasts until the file is closed.
    /// - Returns: false if another open file has the lock, or if the file system has no locks.
    package func tryLock() -> Bool { flock(raw, LOCK_EX | LOCK_NB) == 0 }

    /// Releases the `flock`. Closing the file is not enough while another thread starts a program, because the child
    /// process shares the lock until it calls `exec`.
    package func unlock() { flock(raw, LOCK_UN) }

    // MARK: Reading

    /// Reads from the current offset to the end. Fails with `EFBIG` if that is more than `limit` bytes, and for
    /// a regular file before anything is read.
    package func readToEnd(limit: Int) throws(SystemError) -> [UInt8] {
        let tooLarge = SystemError("read more than \(limit >> 20) MiB from", path, .fileTooLarge)
        let status = try status()
        guard !status.isRegularFile || status.size <= limit else { throw tooLarge }
        let contents = try read(upTo: limit)
        if contents.count == limit, try !read(upTo: 1).isEmpty { throw tooLarge }
        return contents
    }

    /// Reads from the current offset until `limit` bytes are read or the file ends. The reported size is
    /// only a hint, because it is 0 for pipes and for files in `/proc`.
    package func read(upTo limit: Int) throws(SystemError) -> [UInt8] {
        var contents: [UInt8] = []
        contents.reserveCapacity(min(limit, try status().size))
        var block = [UInt8](repeating: 0, count: min(limit, 64 << 10))
        while contents.count < limit {
            let wanted = min(block.count, limit - contents.count)
            let count = try retrying("read", path) { Glibc.read(raw, &block, wanted) }
            guard count > 0 else { break }
            contents += block[..<count]
        }
        return contents
    }

    /// Fills `space` with the bytes at an offset. Fails with `ENODATA` if the file ends before.
    package func read(into space: UnsafeMutableRawBufferPointer, at offset: Int) throws(SystemError) {
        var done = 0
        while done < space.count {
            let count = try retrying("read", path) {
                pread(raw, space.baseAddress.map { $0 + done }, space.count - done, off_t(offset + done))
            }
            guard count > 0 else { throw SystemError("read byte \(offset + done) of", path, .noData) }
            done += count
        }
    }

    // MARK: Writing

    /// Writes all bytes at the current offset.
    package func write(_ bytes: some Sequence<UInt8>) throws(SystemError) {
        let bytes = Array(bytes)
        try writeAll(bytes.count) { done in
            bytes[done...].withUnsafeBytes { Glibc.write(raw, $0.baseAddress, $0.count) }
        }
    }

    /// Writes all bytes at an offset.
    package func write(_ bytes: UnsafeRawBufferPointer, at offset: Int) throws(SystemError) {
        try writeAll(bytes.count) { done in
            pwrite(raw, bytes.baseAddress.map { $0 + done }, bytes.count - done, off_t(offset + done))
        }
    }

    /// Repeats a system call, which gets the number of bytes written so far, until it has written `total`.
    private func writeAll(_ total: Int, _ call: (Int) -> Int) throws(SystemError) {
        var done = 0
        while done < total {
            let count = try retrying("write", path) { call(done) }
            guard count > 0 else { throw SystemError("write", path, .ioError) }
            done += count
        }
    }

    /// Appends `count` bytes from the current offset of another file, without copying them through this
    /// process.
    package func copy(_ count: Int, from source: borrowing OpenFile) throws(SystemError) {
        let input = source.raw
        try writeAll(count) { done in sendfile(raw, input, nil, count - done) }
    }

    package func truncate(to size: Int) throws(SystemError) {
        try retrying("truncate", path) { ftruncate(raw, off_t(size)) }
    }

    /// Allocates disk blocks for the first `size` bytes.
    package func allocate(_ size: UInt64) throws(SystemError) {
        let code = posix_fallocate(raw, 0, off_t(clamping: size))
        guard code == 0 else { throw SystemError("allocate space for", path, Errno(rawValue: code)) }
    }

    /// Makes the contents and metadata durable (`fsync`). A failed sync is never repeated, because the kernel
    /// may have dropped the unwritten data and would then report success.
    package func sync() throws(SystemError) { try check("sync", path) { fsync(raw) } }

    /// Makes the contents and the size durable (`fdatasync`).
    package func syncData() throws(SystemError) { try check("sync", path) { fdatasync(raw) } }

    /// Drops the file's synced pages from the page cache, so that the next read comes from the disk.
    package func dropCachedPages() { _ = posix_fadvise(raw, 0, 0, POSIX_FADV_DONTNEED) }

    /// Sets the permissions, regardless of the umask.
    package func setMode(_ mode: UInt32) throws(SystemError) {
        try check("change the mode of", path) { fchmod(raw, mode) }
    }

    package func setOwner(_ owner: FileOwner) throws(SystemError) {
        try check("change the owner of", path) { fchown(raw, owner.user, owner.group) }
    }
}
