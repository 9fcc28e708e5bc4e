import SystemSupport

extension StoreExchange {
    /// Creates the new database from the old one's files, for a change of a few keys. Tables are immutable,
    /// so they are hard-linked; the other files are copied. This takes milliseconds and almost no disk space.
    public func linkTables() throws {
        let source = directory.database
        try translated { try FileSystem.makeDirectory(newDatabase, mode: 0o755) }
        do {
            // The new database gets its own LOCK file when it is opened.
            for name in try DatabaseDirectory.allNames(source) where name != "LOCK" {
                let (old, new) = ("\(source)/\(name)", "\(newDatabase)/\(name)")
                let isTable = name.hasSuffix(".ldb") || name.hasSuffix(".sst")
                if isTable, (try? FileSystem.hardLink(old, as: new)) != nil { continue }
                try translated { try Self.copyFile(old, to: new) }
            }
        } catch {
            DatabaseDirectory.remove(newDatabase)
            throw error
        }
    }

    /// Copies a regular file and syncs it. Other file types are skipped, because they are not part of a
    /// database.
    static func copyFile(_ source: String, to target: String) throws {
        let input = try OpenFile(reading: source)
        let status = try input.status()
        guard status.isRegularFile else { return }
        let output = try OpenFile(creating: target, mode: status.mode)
        try output.copy(status.size, from: input)
        try output.sync()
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
        if let engine = DatabaseDirectory.engine(of: kept), engine != directory.engine {
            throw StoreError(
                .unsupported,
                "\(kept) is a \(engine.name) database, and the store has been converted since: convert it back first"
            )
        }
        try StoreHolder.refuse(directory.database)
        let replaced = freeName("\(directory.database).before-undo")
        let lock = try lock(directory.database)
        try translated {
            try withExtendedLifetime(lock) {
                try exchange(directory.database, kept)
                try FileSystem.rename(kept, to: replaced)
            }
            try FileSystem.sync(FileSystem.parent(of: directory.database))
        }
        return replaced
    }

    /// Removes a database that is no longer needed.
    public static func discard(_ database: String) { DatabaseDirectory.remove(database) }
}
