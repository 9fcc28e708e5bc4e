import ByteText
import Glibc
import SystemPackage

/// Operations on files and directories by path. Only `replace`, `sync` and `syncDirectory` make anything
/// durable.
package enum FileSystem {
    // MARK: Reading

    /// Whether the path leads to a file of any type that this process can look up.
    package static func exists(_ path: String) -> Bool { access(path.cephCString, F_OK) == 0 }

    package static func isDirectory(_ path: String) -> Bool {
        (try? FileStatus(of: path))?.isDirectory ?? false
    }

    package static func isRegularFile(_ path: String) -> Bool {
        (try? FileStatus(of: path))?.isRegularFile ?? false
    }

    /// Whether the modes of a file and of the directories above it let every user read it.
    package static func isReadableByOthers(_ path: String) -> Bool {
        guard var step = resolved(path), mode(of: step) & S_IROTH != 0 else { return false }
        while step != "/" {
            step = parent(of: step)
            guard mode(of: step) & S_IXOTH != 0 else { return false }
        }
        return true
    }

    private static func mode(of path: String) -> UInt32 { (try? FileStatus(of: path).mode) ?? 0 }

    /// Fails unless this process may read a file or list a directory.
    package static func requireReadAccess(to path: String) throws(SystemError) {
        try check("read", path) { access(path.cephCString, R_OK) }
    }

    /// Fails unless this process may list a directory and open the files in it.
    package static func requireAccess(toDirectory path: String) throws(SystemError) {
        try check("access", path) { access(path.cephCString, R_OK | X_OK) }
    }

    /// The default limit of `contents(of:limit:)`, which is also the size of the largest message.
    package static let largestInput = 256 << 20

    /// Reads a file, a pipe or a device to its end. Fails with `EFBIG` if it has more than `limit` bytes.
    package static func contents(of path: String, limit: Int = largestInput) throws(SystemError) -> [UInt8] {
        try OpenFile(reading: path).readToEnd(limit: limit)
    }

    /// Reads a file that the command line names, or standard input for `-`.
    package static func contents(ofArgument path: String, limit: Int = largestInput) throws(SystemError)
        -> [UInt8]
    {
        // Linux refuses to open /dev/stdin if it is a socket, as it is under some ssh servers and container runtimes.
        try path == "-" ? OpenFile(.input).readToEnd(limit: limit) : contents(of: path, limit: limit)
    }

    /// Reads a file; nil if it is missing, unreadable or not a regular file.
    package static func contents(ofRegularFile path: String) -> [UInt8]? {
        isRegularFile(path) ? try? contents(of: path) : nil
    }

    /// Reads a text file; nil if it is missing, unreadable, not a regular file or not UTF-8.
    package static func text(of path: String) -> String? {
        contents(ofRegularFile: path).flatMap { String(validating: $0, as: UTF8.self) }
    }

    /// Lists a directory without `.` and `..`, in no particular order.
    package static func names(in path: String) throws(SystemError) -> [String] {
        let descriptor = try retrying("list", path) {
            open(path.cephCString, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        }
        return try names(consuming: descriptor, named: path)
    }

    /// Lists an open directory, and closes its descriptor.
    /// - Parameter path: the directory's name in error messages.
    package static func names(consuming descriptor: Int32, named path: String) throws(SystemError) -> [String]
    {
        guard let listing = fdopendir(descriptor) else {
            let code = Errno.last
            close(descriptor)
            throw SystemError("list", path, code)
        }
        defer { closedir(listing) }
        var names: [String] = []
        // `readdir` returns nil both at the end and on failure. Only `errno` distinguishes the two.
        errno = 0
        while let entry = readdir(listing) {
            let name = withUnsafePointer(to: &entry.pointee.d_name) {
                String(cephCString: UnsafeRawPointer($0).assumingMemoryBound(to: CChar.self))
            }
            if name != ".", name != ".." { names.append(name) }
            errno = 0
        }
        let code = Errno.last
        guard code.rawValue == 0 else { throw SystemError("list", path, code) }
        return names
    }

    /// The absolute path without symlinks; nil if it leads nowhere.
    package static func resolved(_ path: String) -> String? {
        guard let pointer = realpath(path.cephCString, nil) else { return nil }
        defer { free(pointer) }
        return String(cephCString: pointer)
    }

    /// The contents of a symlink; nil if the path is none.
    package static func linkTarget(of path: String) -> String? {
        var buffer = [CChar](repeating: 0, count: Int(PATH_MAX))
        let count = readlink(path.cephCString, &buffer, buffer.count)
        return count < 0 ? nil : String(cephBytes: buffer[..<count].map(UInt8.init(bitPattern:)))
    }

    /// The path, with the working directory before it if it is relative.
    package static func absolute(_ path: String) -> String {
        path.hasPrefix("/") ? path : "\(resolved(".") ?? ".")/\(path)"
    }

    /// The path up to its last slash; `.` if it has none.
    package static func parent(of path: String) -> String {
        guard let slash = path.utf8.lastIndex(of: UInt8(ascii: "/")) else { return "." }
        return slash == path.startIndex ? "/" : String(decoding: path.utf8[..<slash], as: UTF8.self)
    }

    // MARK: Writing

    /// Creates or overwrites a file in place, without a sync.
    /// - Parameter mode: the permissions of a new file, which the process's umask reduces.
    package static func write(_ bytes: some Sequence<UInt8>, to path: String, mode: UInt32)
        throws(SystemError)
    {
        let file = try OpenFile(overwriting: path, mode: mode)
        try file.write(bytes)
        try file.close()
    }

    /// Replaces a file atomically and durably, by way of `PATH.new`, under the rule of ``WriteTarget``.
    ///
    /// The contents are synced before the rename, because a power loss could otherwise leave an empty file.
    /// - Parameter isPublic: whether every user can read the new file. Otherwise only its owner can, at any time.
    package static func replace(_ path: String, with bytes: some Sequence<UInt8>, isPublic: Bool = false)
        throws(SystemError)
    {
        let path = try WriteTarget.replaceable(path)
        let temporary = "\(path).new"
        try? remove(temporary)
        let file = try OpenFile(creating: temporary, mode: 0o600)
        try file.write(bytes)
        if isPublic { try file.setMode(0o644) }
        try file.sync()
        try file.close()
        try rename(temporary, to: path)
        let directory = try OpenFile(directory: parent(of: path))
        try directory.sync()
        try directory.close()
    }

    /// Makes a file's contents, or a directory's entries, durable.
    package static func sync(_ path: String) throws(SystemError) { try OpenFile(reading: path).sync() }

    /// Makes a directory's entries durable. Fails if the path is not a directory.
    package static func syncDirectory(_ path: String) throws(SystemError) {
        try OpenFile(directory: path).sync()
    }

    package static func truncate(_ path: String, to size: Int) throws(SystemError) {
        try check("truncate", path) { Glibc.truncate(path.cephCString, off_t(size)) }
    }

    package static func setOwner(of path: String, to owner: FileOwner) throws(SystemError) {
        try check("change the owner of", path) { chown(path.cephCString, owner.user, owner.group) }
    }

    // MARK: Directory entries

    /// Creates one directory. Fails with `EEXIST` if the name is taken.
    /// - Parameter mode: the permissions, which the process's umask reduces.
    package static func makeDirectory(_ path: String, mode: UInt32) throws(SystemError) {
        try check("create", path) { mkdir(path.cephCString, mode) }
    }

    /// Creates a directory that only its owner can use, named `PREFIX.` and random characters.
    package static func makeTemporaryDirectory(prefix: String) throws(SystemError) -> String {
        var template = "\(prefix).XXXXXX".cephCString
        return try template.withUnsafeMutableBufferPointer { buffer throws(SystemError) in
            guard let made = buffer.baseAddress.flatMap(mkdtemp) else {
                throw SystemError("create", "\(prefix).XXXXXX", .last)
            }
            return String(cephCString: made)
        }
    }

    /// Renames a file or directory, atomically replacing a file or an empty directory at `new`.
    package static func rename(_ old: String, to new: String) throws(SystemError) {
        try check("rename \(old) to", new) { Glibc.rename(old.cephCString, new.cephCString) }
    }

    /// Gives a file a second name.
    package static func hardLink(_ old: String, as new: String) throws(SystemError) {
        try check("link \(old) to", new) { link(old.cephCString, new.cephCString) }
    }

    package static func makeSymlink(_ path: String, to target: String) throws(SystemError) {
        try check("create", path) { symlink(target.cephCString, path.cephCString) }
    }

    /// Removes a file or a symlink. Fails with `EISDIR` for a directory.
    package static func remove(_ path: String) throws(SystemError) {
        try check("remove", path) { unlink(path.cephCString) }
    }

    /// Removes an empty directory.
    package static func removeDirectory(_ path: String) throws(SystemError) {
        try check("remove", path) { rmdir(path.cephCString) }
    }
}
