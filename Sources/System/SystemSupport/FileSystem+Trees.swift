// Operations on a directory and everything below it. None of them follows a symlink below the given path.

extension FileSystem {
    /// Creates a directory and its missing parents.
    /// - Parameter mode: the permissions, which the process's umask reduces.
    package static func makeDirectories(_ path: String, mode: UInt32 = 0o777) throws(SystemError) {
        guard !isDirectory(path) else { return }
        if parent(of: path) != path { try makeDirectories(parent(of: path), mode: mode) }
        do {
            try makeDirectory(path, mode: mode)
        } catch {
            guard isDirectory(path) else { throw error }
        }
    }

    /// The relative paths of everything below a directory, each directory before its contents.
    package static func paths(below directory: String) throws(SystemError) -> [String] {
        var paths: [String] = []
        for name in try names(in: directory).sorted() {
            paths.append(name)
            // A subdirectory that has vanished or is closed to this user has nothing to list.
            guard (try? FileStatus(notFollowing: "\(directory)/\(name)").isDirectory) == true,
                let inner = try? self.paths(below: "\(directory)/\(name)")
            else { continue }
            paths += inner.map { "\(name)/\($0)" }
        }
        return paths
    }

    /// Removes a file, a symlink, or a directory with its contents.
    package static func removeTree(_ path: String) throws(SystemError) {
        guard try FileStatus(notFollowing: path).isDirectory else { return try remove(path) }
        for name in try names(in: path) { try removeTree("\(path)/\(name)") }
        try removeDirectory(path)
    }
}
