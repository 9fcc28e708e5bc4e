extension OpenDirectory {
    /// Returns the name of a missing table, inferring its suffix from the other files in the directory.
    func displayName(ofMissingTable number: UInt64) -> String {
        let others = (try? names()) ?? []
        let isRocksDB = others.contains { $0.hasSuffix(".sst") || $0.hasPrefix("OPTIONS-") }
        return displayName(of: FileNames.table(number)[isRocksDB ? 1 : 0])
    }
}

/// Opens the live tables of a store.
final class TableOpener {
    private let directory: OpenDirectory
    /// How many tables to hold open at most; nil to derive it from the descriptor limit.
    private let limit: Int?
    /// Whether this process holds the directory's lock and is not writing to the store.
    private let isLocked: Bool
    /// The tables that the last call opened. A writer never reuses a table's number.
    private var held: [UInt64: (name: String, file: ReadOnlyFile)] = [:]

    init(directory: OpenDirectory, limit: Int?, isLocked: Bool) {
        self.directory = directory
        self.limit = limit
        self.isLocked = isLocked
    }

    /// Returns the tables by level, all held open if the descriptor limit allows. Otherwise they are opened
    /// on demand, which is safe only while no process writes to the store.
    func open(_ version: StoreVersion) throws -> [[TableFile]] {
        let count = version.levels.reduce(0) { $0 + $1.count }
        if count <= limit ?? OpenFileLimit.tables(wanted: count) {
            do {
                return try openAll(version, holding: true)
            } catch let error as DatabaseReaderError where error.isOutOfDescriptors {
                // The rest of the process has more files open than the reserve allows for.
            }
        }
        guard try isLocked || !StoreLock.isHeld(in: directory) else {
            throw DatabaseReaderError(
                .unreadable, file: directory.displayName,
                reason: "the store is in use, so reading it needs \(count) open files at once, "
                    + "which exceeds this process's limit: raise the limit (ulimit -n)")
        }
        return try openAll(version, holding: false)
    }

    private func openAll(_ version: StoreVersion, holding: Bool) throws -> [[TableFile]] {
        let numbers = Set(version.levels.joined().map(\.number))
        held = held.filter { holding && numbers.contains($0.key) }
        var levels: [[TableFile]] = []
        for (level, tables) in version.levels.enumerated() {
            levels.append(try tables.map { try openTable($0, level: level, holding: holding) })
        }
        return levels
    }

    private func openTable(_ meta: TableMeta, level: Int, holding: Bool) throws -> TableFile {
        if let (name, file) = held[meta.number] {
            try check(file.status, meta, name)
            return TableFile(meta, level: level, name: name, directory: directory, held: file)
        }
        let names = FileNames.table(meta.number)
        for name in names {
            if holding, let file = try directory.openIfPresent(name) {
                try check(file.status, meta, name)
                held[meta.number] = (name, file)
                return TableFile(meta, level: level, name: name, directory: directory, held: file)
            }
            if !holding, let status = try directory.status(of: name) {
                try check(status, meta, name)
                return TableFile(meta, level: level, name: name, directory: directory, held: nil)
            }
        }
        throw DatabaseReaderError(
            .missingFile, file: directory.displayName(ofMissingTable: meta.number),
            reason: "no such file, but the store's MANIFEST names it in level \(level)")
    }

    /// Checks a table's size. As in LevelDB, bytes beyond the size in the MANIFEST are ignored.
    private func check(_ status: FileState, _ meta: TableMeta, _ name: String) throws {
        guard status.size >= meta.size else {
            throw DatabaseReaderError(
                .corruption, file: directory.displayName(of: name),
                reason: "table of \(status.size) bytes, \(meta.size) in the MANIFEST")
        }
    }
}
