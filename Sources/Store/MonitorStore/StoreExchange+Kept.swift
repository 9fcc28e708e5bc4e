import DatabaseReader
import SystemSupport

/// The databases that exchanges keep, and new databases that are made from existing files.
extension StoreExchange {
    /// Creates the new database from the old one's files, for a change of a few keys. Tables are immutable,
    /// so they are hard-linked; the other files are copied. This takes milliseconds and almost no disk space.
    public func linkTables() throws { try linkTables(of: directory.database) }

    /// Creates the new database from the files of a closed one, which stays as it is.
    package func linkTables(of source: String) throws {
        try makeNewDatabase(from: source) { $0.hasSuffix(".ldb") || $0.hasSuffix(".sst") }
        // The record that shows a hole to be harmless is valid only for the original files. The log is a copy.
        guard let hole = (try? SnapshotStore(path: source))?.snapshot.hole else { return }
        try translated { try FileSystem.truncate("\(newDatabase)/\(hole.name)", to: hole.intactSize) }
    }

    private func makeNewDatabase(from source: String, linking isLinked: (String) -> Bool) throws {
        do {
            try translated {
                try FileSystem.makeDirectory(newDatabase, mode: 0o755)
                for name in try DatabaseDirectory.names(source)
                where DatabaseDirectory.isData(name) || name == "CURRENT" || isLinked(name) {
                    let transfer = isLinked(name) ? DatabaseDirectory.linkOrCopy : DatabaseDirectory.copy
                    try transfer(name, source, newDatabase)
                }
                try FileSystem.syncDirectory(newDatabase)
            }
        } catch {
            DatabaseDirectory.remove(newDatabase)
            throw error
        }
    }

    /// The paths of the databases that earlier exchanges kept under `reason`, oldest first. The new database of a killed
    /// exchange has such a name too, and is left out.
    public static func kept(of directory: MonitorDirectory, reason: String) -> [String] {
        numbered("before-\(reason)", of: directory.database).map(\.path)
            .filter { !FileSystem.exists("\($0)/\(unusedMark)") }
    }

    /// Restores a database that an exchange has kept, with its files as they were then.
    /// - Parameter kept: one of ``kept(of:reason:)``.
    /// - Returns: the new path of the database that was replaced.
    /// - Throws: ``StoreError`` if a monitor is running on the directory, or the store's engine has changed
    ///   since.
    public static func putBack(_ kept: String, in directory: MonitorDirectory) throws -> String {
        if let engine = try DatabaseDirectory.engine(of: kept), engine != directory.engine {
            throw StoreError(
                .unsupported,
                "\(kept) is a \(engine.name) database, and the store has been converted since: convert it back first"
            )
        }
        let exchange = try StoreExchange(directory, by: directory.engine, reason: "undo")
        try exchange.makeNewDatabase(from: kept) { _ in true }
        try DeferredStop.during {
            try exchange.run()
            discard(kept)
        }
        return exchange.oldDatabase
    }

    /// Removes a database that is no longer needed.
    public static func discard(_ database: String) { DatabaseDirectory.remove(database) }

    // MARK: Names

    /// The starts of the paths of new and kept databases: next to the database directory, or inside it.
    package static func stems(of database: String) -> [String] { [database, innerStem(of: database)] }

    static func innerStem(of database: String) -> String { "\(database)/store.db" }

    /// The databases named `store.db.SUFFIX-N`, in the order of their numbers.
    package static func numbered(_ suffix: String, of database: String) -> [(number: UInt32, path: String)] {
        stems(of: database).flatMap { stem in
            numbers(after: "\(stem).\(suffix)").map { (number: $0, path: "\(stem).\(suffix)-\($0)") }
        }.sorted { $0.number < $1.number }
    }

    /// Returns `START-N`, with a number above all that are in use.
    package static func freeName(_ start: String) -> String {
        "\(start)-\((numbers(after: start).last ?? 0) + 1)"
    }

    /// The numbers of the names `START-N` that are taken, in order. Some may have been removed.
    private static func numbers(after start: String) -> [UInt32] {
        let name = (start.split(separator: "/").last ?? "") + "-"
        return DatabaseDirectory.readableNames(FileSystem.parent(of: start)).compactMap { found in
            found.hasPrefix(name) ? UInt32(found.dropFirst(name.count)) : nil
        }.filter { $0 < .max }.sorted()
    }
}
