import Glibc

/// The files that make up a store at one moment, held open so that a writer cannot remove them.
///
/// A running LevelDB records every change to its set of files in the MANIFEST, and deletes a table or log
/// only after the record that makes it obsolete. The reader therefore reads the MANIFEST and opens every file
/// that it names. If the MANIFEST is still unchanged afterwards, the files are consistent. Files that are
/// deleted later stay readable through the open descriptors.
struct StoreFiles {
    struct Log {
        let number: UInt64
        let name: String
        let file: ReadOnlyFile
    }

    /// The MANIFEST, with the number of bytes that were read.
    let manifest: DatabaseFileInfo
    let version: StoreVersion
    /// The tables by level, each level in the order of `version`.
    let tables: [[TableFile]]
    /// The write-ahead logs in ascending order of number.
    let logs: [Log]
}

/// Takes a consistent view of a store. Each attempt reuses the work of the previous one, so that even with a
/// long MANIFEST and many tables, an attempt soon fits between two changes by a writer.
final class StoreOpener {
    /// Opening fails only after both this many attempts and the timeout, because a busy machine may let the
    /// writer run during every attempt.
    private static let minimumAttempts = 50
    private static let timeout = Duration.seconds(30)
    private static let longestPause: UInt32 = 20_000

    private let directory: OpenDirectory
    private let tableOpener: TableOpener
    private var manifestReader: ManifestReader?

    init(_ directory: OpenDirectory, maximumTables: Int?, isLocked: Bool) {
        self.directory = directory
        tableOpener = TableOpener(directory: directory, limit: maximumTables, isLocked: isLocked)
    }

    /// Opens the files, and retries as long as a writer interferes. An error is reported only if the store
    /// did not change during the attempt, because the writer may otherwise have caused it.
    func open() throws -> StoreFiles {
        let began = ContinuousClock.now
        var attempt: UInt32 = 0
        while attempt < Self.minimumAttempts || ContinuousClock.now - began < Self.timeout {
            attempt += 1
            let before = try StoreState(of: directory)
            let result = Result { try openFiles(before) }
            if try StoreState(of: directory) == before {
                if let files = try result.get() { return files }
            }
            if case .failure = result { manifestReader = nil }
            usleep(min(attempt * 1000, Self.longestPause))
        }
        throw DatabaseReaderError(
            .changing, file: directory.displayName,
            reason: "a writer changed the store during each of \(attempt) attempts to read it")
    }

    /// Makes one attempt to open the files. Returns nil if the logs changed meanwhile.
    private func openFiles(_ state: StoreState) throws -> StoreFiles? {
        let (reader, size) = try readManifest(state)
        let version = try reader.read(upTo: size)
        let names = try logNames(version)
        var logs: [StoreFiles.Log] = []
        for (number, name) in names {
            guard let file = try directory.openIfPresent(name) else { return nil }
            logs.append(StoreFiles.Log(number: number, name: name, file: file))
        }
        let tables = try tableOpener.open(version)
        // A listing can miss a file that is created during it, yet show a later one.
        guard try logNames(version).map(\.name) == names.map(\.name) else { return nil }
        return StoreFiles(
            manifest: DatabaseFileInfo(name: state.manifestName, size: UInt64(size)),
            version: version, tables: tables, logs: logs)
    }

    /// Returns a reader for the current MANIFEST, reusing the previous attempt's reader if the file is the
    /// same.
    private func readManifest(_ state: StoreState) throws -> (ManifestReader, size: Int) {
        if let status = state.manifest {
            if let known = manifestReader, known.file.status.isSameFile(as: status) {
                return (known, status.size)
            }
            if let file = try directory.openIfPresent(state.manifestName) {
                let reader = ManifestReader(file)
                manifestReader = reader
                return (reader, status.size)
            }
        }
        throw DatabaseReaderError(
            .missingFile, file: directory.displayName(of: state.manifestName),
            reason: "no such file, but \(FileNames.current) names it")
    }

    private func logNames(_ version: StoreVersion) throws -> [(number: UInt64, name: String)] {
        try directory.names().compactMap { name in
            guard let number = FileNames.logNumber(name), version.needsLog(number) else { return nil }
            return (number, name)
        }.sorted { ($0.number, $0.name) < ($1.number, $1.name) }
    }
}
