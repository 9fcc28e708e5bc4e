import LevelDBWriter

#if canImport(Glibc)
    import Glibc
#endif

extension StoreExchange {
    /// Creates the new database from the old one's files, for a change of a few keys. Tables are immutable,
    /// so they are hard-linked; the other files are copied. This takes milliseconds and almost no disk space.
    public func linkTables() throws {
        let source = directory.database
        guard mkdir(newDatabase, 0o755) == 0 else { throw Self.failure(newDatabase) }
        do {
            // The new database gets its own LOCK file when it is opened.
            for name in FolderContents.names(source) where name != "LOCK" {
                let (old, new) = ("\(source)/\(name)", "\(newDatabase)/\(name)")
                let isTable = name.hasSuffix(".ldb") || name.hasSuffix(".sst")
                if isTable, link(old, new) == 0 { continue }
                try Self.copyFile(old, to: new)
            }
        } catch {
            FolderContents.remove(newDatabase)
            throw error
        }
    }

    /// Copies a regular file and syncs it. Other file types are skipped, because they are not part of a
    /// database.
    private static func copyFile(_ source: String, to target: String) throws {
        let input = open(source, O_RDONLY | O_CLOEXEC)
        guard input >= 0 else { throw failure(source) }
        defer { close(input) }
        var status = stat()
        guard fstat(input, &status) == 0 else { throw failure(source) }
        guard status.st_mode & S_IFMT == S_IFREG else { return }
        let output = open(target, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, status.st_mode & 0o777)
        guard output >= 0 else { throw failure(target) }
        defer { close(output) }
        var left = Int(status.st_size)
        while left > 0 {
            let count = sendfile(output, input, nil, left)
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw failure(target) }
            left -= count
        }
        guard fsync(output) == 0 else { throw failure(target) }
    }

    /// The paths of the databases that earlier exchanges kept under `reason`, oldest first.
    public static func kept(of directory: MonitorDirectory, reason: String) -> [String] {
        let start = "\(directory.database).before-\(reason)"
        return numbers(after: start).map { "\(start)-\($0)" }
    }

    /// Restores a database that an exchange has kept, with its files as they were then.
    /// - Parameter kept: one of ``kept(of:reason:)``.
    /// - Returns: the new path of the database that was replaced.
    /// - Throws: ``StoreError`` if a monitor is running on the directory, or the store's engine has changed
    ///   since.
    public static func putBack(_ kept: String, in directory: MonitorDirectory) throws -> String {
        if let engine = FolderContents.engine(of: kept), engine != directory.engine {
            throw StoreError(
                .unsupported,
                "\(kept) is a \(engine.name) database, and the store has been converted since: convert it back first"
            )
        }
        try StoreHolder.refuse(directory.database)
        let replaced = freeName("\(directory.database).before-undo")
        do {
            guard let lock = try FolderLock.take(directory.database) else {
                throw StoreError(.locked, "\(directory.database) is open in another process; stop it first")
            }
            try withExtendedLifetime(lock) {
                guard exchange(directory.database, kept) else { throw failure(directory.database) }
                try rename(kept, replaced)
            }
            try DurableFolder.sync(parent(of: directory.database))
        } catch let error as LevelDBWriterError {
            throw StoreError(.inputOutput, error.description)
        }
        return replaced
    }

    /// Removes a database that is no longer needed.
    public static func discard(_ database: String) { FolderContents.remove(database) }
}
