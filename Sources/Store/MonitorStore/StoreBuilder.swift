import DatabaseReader
import LevelDBWriter
import SystemPackage
import SystemSupport

/// Builds a LevelDB database from keys in ascending order. Nothing has to be logged or sorted, so this is
/// several times as fast as filling an open database. The database exists only once `finish` returns: without
/// that call, or after an error, all its files are removed.
public final class StoreBuilder: DatabaseBuilder {
    private enum State {
        case filling
        case finished
        case discarded
    }

    private let directory: DurableDirectory
    private let madeDirectory: Bool
    private let lock: DatabaseLock
    private var writer: DatabaseWriter
    private var sequence: UInt64 = 0
    private var state = State.filling

    /// Starts a new database.
    /// - Parameters:
    ///   - path: the database directory, which is created if it does not exist.
    ///   - options: only the block size and compression are used.
    /// - Throws: ``StoreError`` if there is a database already, or another process has locked the directory.
    public convenience init(path: String, options: LevelDBOptions = LevelDBOptions()) throws {
        try self.init(DurableDirectory(path: path), options: options)
    }

    package init(_ directory: DurableDirectory, options: LevelDBOptions = LevelDBOptions()) throws {
        self.directory = directory
        madeDirectory = try Self.makeDirectoryIfMissing(directory.path)
        do {
            lock = try Self.lockUnused(directory.path)
        } catch {
            if madeDirectory { try? FileSystem.removeDirectory(directory.path) }
            throw error
        }
        writer = DatabaseWriter(
            new: directory, blockSize: options.tableBlockSize, compresses: options.compression)
    }

    deinit { discard() }

    /// - Returns: whether the directory was created.
    private static func makeDirectoryIfMissing(_ path: String) throws -> Bool {
        do {
            try FileSystem.makeDirectory(path, mode: 0o755)
            return true
        } catch {
            guard error.code == .fileExists else { throw StoreError(error) }
            return false
        }
    }

    private static func lockUnused(_ path: String) throws -> DatabaseLock {
        // Check before creating a LOCK file in a directory that may belong to another store, and again once
        // no other process can write.
        try refuseDatabase(at: path)
        guard let lock = try translated({ try DatabaseLock.take(path) }) else {
            throw StoreError(.locked, "\(path) is open in another process; give another path")
        }
        try refuseDatabase(at: path)
        return lock
    }

    /// Refuses a directory with any database files. The files of a database that lost its CURRENT may be the
    /// only copy of its data, and an old log would be replayed into the new database.
    private static func refuseDatabase(at path: String) throws {
        let names = try translated { try namesOfFiles(in: path) }
        if names.contains(FileNames.current) {
            throw StoreError(
                .inputOutput, "\(path) already contains a store: give a path that does not exist yet")
        }
        if let name = names.filter({ FileNames.number(inNameOfOwn: $0) != nil }).min() {
            throw StoreError(
                .inputOutput,
                "\(path) contains part of a store (\(name)), perhaps from an interrupted copy: remove it, or "
                    + "give a path that does not exist yet")
        }
    }

    /// Adds a key and its value, both of which are copied.
    /// - Parameters:
    ///   - key: a combined key (prefix, zero byte, key) that sorts after the previous one.
    ///   - value: the bytes of the value.
    public func put(_ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) throws {
        try refuseAfterEnd()
        sequence += 1
        try discardingOnError { try writer.add(key, sequence: sequence, value) }
    }

    /// Completes the database on the disk.
    public func finish() throws {
        try refuseAfterEnd()
        try discardingOnError { try writer.finish(lastSequence: sequence) }
        state = .finished
    }

    private func refuseAfterEnd() throws {
        guard state != .filling else { return }
        throw StoreError(
            .inputOutput, "\(directory.path): the new store is already finished, or was discarded")
    }

    private func discardingOnError(_ body: () throws -> Void) throws {
        do {
            try translated(body)
        } catch {
            discard()
            throw error
        }
    }

    /// Removes all new files, starting with CURRENT, so that a partial removal never looks like a database.
    private func discard() {
        guard state == .filling else { return }
        state = .discarded
        directory.remove(FileNames.current)
        writer.abandon()
        directory.remove("LOCK")
        if madeDirectory { try? FileSystem.removeDirectory(directory.path) }
    }
}

extension LevelDBStore {
    /// Frees the space of all overwritten and erased values of a database that is not open. This is much
    /// faster than opening and compacting it, and a corrupt block stops it before anything is changed.
    /// - Parameter onlyIfSmaller: whether to keep the old files unless the new ones are smaller.
    /// - Returns: the live data; nil, with the database unchanged, if the disk lacks the free space for both
    ///   old and new files, or if the tables need Bloom filters.
    package static func rewrite(path: String, options: LevelDBOptions, onlyIfSmaller: Bool) throws
        -> LiveData?
    {
        guard options.bloomSize == 0 else { return nil }
        try StoreHolder.refuse(path)
        try MoveRecord.refuse(path)
        try DatabaseDirectory.refuseOther(than: .leveldb, path)
        var live = LiveData()
        var kept: [CompactTable] = []
        let outcome = try translated {
            try DatabaseRewrite.run(
                path: path, blockSize: options.tableBlockSize, compresses: options.compression,
                onlyIfSmaller: onlyIfSmaller, noteKept: { kept.append($0) }, observe: { live.add($0, $1) })
        }
        for table in kept { live.add(keeping: table) }
        switch outcome {
        case .done: return live
        case .noSpace: return nil
        case .locked: throw StoreError(.locked, "\(path) is open in another process; stop it first")
        }
    }
}

extension LevelDBOptions {
    /// The block size to write. A `blockSize` of zero means LevelDB's default.
    fileprivate var tableBlockSize: Int { blockSize > 0 ? blockSize : 4096 }
}
