import Glibc
import SystemPackage

/// A file descriptor with its path, for error messages. The descriptor is closed on `exec`, and when the
/// value is destroyed.
package struct OpenFile: ~Copyable {
    package let path: String
    /// Nil once `close` has run.
    private var descriptor: FileDescriptor?

    private var raw: Int32 { descriptor?.rawValue ?? -1 }

    private init(_ path: String, flags: Int32, mode: UInt32 = 0) throws(SystemError) {
        let action = flags & O_CREAT == 0 ? "open" : "create"
        let opened = try retrying(action, path) { open(path, flags | O_CLOEXEC, mode) }
        self.path = path
        descriptor = FileDescriptor(rawValue: opened)
    }

    /// Opens a file or a directory for reading.
    package init(reading path: String) throws(SystemError) { try self.init(path, flags: O_RDONLY) }

    /// Opens a directory. Fails with `ENOTDIR` for any other file.
    init(directory path: String) throws(SystemError) { try self.init(path, flags: O_RDONLY | O_DIRECTORY) }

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

    deinit { try? descriptor?.close() }

    /// Closes the file and reports failure. Some file systems, such as NFS, report failed writes only here.
    package consuming func close() throws(SystemError) {
        let number = raw
        descriptor = nil
        try check("close", path) { Glibc.close(number) }
    }

    package func status() throws(SystemError) -> FileStatus { try FileStatus(of: raw, named: path) }

    /// Reads from the current offset to the end. The reported size is ignored, because it is 0 for pipes and
    /// for files in `/proc`.
    func readToEnd(limit: Int) throws(SystemError) -> [UInt8] {
        var contents: [UInt8] = []
        var block = [UInt8](repeating: 0, count: 64 << 10)
        while true {
            let count = try retrying("read", path) { read(raw, &block, block.count) }
            guard count > 0 else { return contents }
            guard count <= limit - contents.count else { throw SystemError("read", path, .fileTooLarge) }
            contents += block[..<count]
        }
    }

    /// Writes all bytes at the current offset.
    package func write(_ bytes: some Sequence<UInt8>) throws(SystemError) {
        let bytes = Array(bytes)
        var done = 0
        while done < bytes.count {
            let count = try retrying("write", path) {
                bytes[done...].withUnsafeBytes { Glibc.write(raw, $0.baseAddress, $0.count) }
            }
            guard count > 0 else { throw SystemError("write", path, .ioError) }
            done += count
        }
    }

    /// Appends `count` bytes from the current offset of another file, without copying them through this
    /// process.
    package func copy(_ count: Int, from source: borrowing OpenFile) throws(SystemError) {
        let input = source.raw
        var left = count
        while left > 0 {
            let copied = try retrying("write", path) { sendfile(raw, input, nil, left) }
            guard copied > 0 else { throw SystemError("write", path, .ioError) }
            left -= copied
        }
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

    /// Sets the permissions, regardless of the umask.
    package func setMode(_ mode: UInt32) throws(SystemError) {
        try check("change the mode of", path) { fchmod(raw, mode) }
    }

    package func setOwner(_ owner: FileOwner) throws(SystemError) {
        try check("change the owner of", path) { fchown(raw, owner.user, owner.group) }
    }
}
