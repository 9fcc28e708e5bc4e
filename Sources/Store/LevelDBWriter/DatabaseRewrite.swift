import DatabaseReader
import SystemPackage
import SystemSupport

/// Compacts an entire LevelDB database that no process has open, by reading it once in key order and writing
/// the live entries to new tables. Tables that are compact already stay, and are not read.
///
/// LevelDB's own compaction moves everything down level by level on one thread, and so reads, compresses and
/// writes much of the data several times. A rewrite needs free space for the live data; in
/// return, the old files stay untouched until the new ones are durable.
///
/// The tables, the MANIFEST and the directory are synced before one rename replaces CURRENT, and the old
/// files are deleted last. The lock is held throughout. The tables go to the first level that is large enough
/// for them, so LevelDB has nothing to compact when it opens the store.
package enum DatabaseRewrite {
    package enum Outcome: Sendable {
        case done
        /// Another writer holds the store's lock.
        case locked
        /// The disk lacks the free space for the live data. The store's contents are unchanged.
        case noSpace
    }

    /// Receives each live key and its value.
    package typealias Observer = (UnsafeRawBufferPointer, UnsafeRawBufferPointer) -> Void

    /// The space to leave for other users of the disk.
    private static let spaceToSpare: UInt64 = 8 << 20

    /// - Parameters:
    ///   - path: the directory that contains CURRENT.
    ///   - blockSize: the size of a block in bytes, before compression.
    ///   - compresses: whether to compress blocks with Snappy.
    ///   - onlyIfSmaller: whether to keep the old files unless the new ones are smaller. The outcome is `done` either way.
    ///     Otherwise every table is written again.
    ///   - noteKept: called for each table that stays.
    ///   - observe: called for each entry that is written.
    /// - Throws: `DatabaseReaderError` if the store is corrupt, ``LevelDBWriterError`` if a system call
    ///   fails.
    package static func run(
        path: String, blockSize: Int, compresses: Bool, onlyIfSmaller: Bool = false,
        noteKept: (CompactTable) -> Void = { _ in }, observe: Observer = { _, _ in }
    ) throws -> Outcome {
        try run(
            DurableDirectory(path: path), blockSize: blockSize, compresses: compresses, sparing: spaceToSpare,
            onlyIfSmaller: onlyIfSmaller, noteKept: noteKept, observe: observe)
    }

    package static func run(
        _ directory: DurableDirectory, blockSize: Int, compresses: Bool, sparing: UInt64 = 0,
        tableSize: Int = DatabaseWriter.usualTableSize, onlyIfSmaller: Bool = false,
        noteKept: (CompactTable) -> Void = { _ in }, observe: Observer = { _, _ in }
    ) throws -> Outcome {
        guard let lock = try DatabaseLock.take(directory.path) else { return .locked }
        defer { extendLifetime(lock) }
        let snapshot = try DatabaseSnapshot(lockedPath: directory.path)
        removeLeftovers(of: snapshot, in: directory)
        let kept = onlyIfSmaller ? try snapshot.compactTables() : []
        kept.forEach(noteKept)
        do {
            var writer = DatabaseWriter(
                directory, firstNumber: try firstFreeNumber(snapshot, directory), blockSize: blockSize,
                compresses: compresses, tableSize: tableSize)
            // Only writing shows how large the live data is after compression.
            try fill(&writer, from: snapshot, keeping: kept, observe: observe) {
                guard try directory.freeSpace() < sparing else { return }
                throw LevelDBWriterError(SystemError("write to", directory.path, .noSpace))
            }
            let limit = onlyIfSmaller ? size(of: snapshot) : .max
            guard try writer.finish(lastSequence: snapshot.lastSequence, ifSmallerThan: limit) else {
                return .done
            }
        } catch let error as LevelDBWriterError where error.isOutOfSpace {
            return .noSpace
        }
        removeOldFiles(of: snapshot, except: Set(kept.map(\.name)), in: directory)
        return .done
    }

    /// The size of the files that the rewrite replaces, without the leftovers that it has removed.
    private static func size(of snapshot: DatabaseSnapshot) -> UInt64 {
        let inUse = snapshot.namesInUse
        return snapshot.files.filter { file in
            FileNames.number(inNameOfOwn: file.name).map {
                $0 < snapshot.nextFileNumber || inUse.contains(file.name)
            } ?? false
        }.reduce(0) { $0 + $1.size }
    }

    /// - Parameter checkSpace: called at the start, and after each MiB.
    private static func fill(
        _ writer: inout DatabaseWriter, from snapshot: DatabaseSnapshot, keeping kept: [CompactTable],
        observe: Observer, checkSpace: () throws -> Void
    ) throws {
        do {
            var unchecked = Int.max
            var following = kept[...]
            let cursor = snapshot.makeCursor(before: nil, skipping: kept)
            try cursor.seekToFirst()
            while cursor.isValid {
                if unchecked >= 1 << 20 {
                    try checkSpace()
                    unchecked = 0
                }
                try cursor.withEntry { key, trailer, value in
                    while let table = following.first, table.smallest.key.lexicographicallyPrecedes(key) {
                        try writer.keep(following.removeFirst())
                    }
                    unchecked += key.count + value.count
                    observe(key, value)
                    try writer.add(key, trailer: trailer, value)
                }
                try cursor.next()
            }
            for table in following { try writer.keep(table) }
        } catch {
            writer.abandon()
            throw error
        }
    }

    /// Returns a file number above those of all existing files, and not below LevelDB's next number.
    private static func firstFreeNumber(_ snapshot: DatabaseSnapshot, _ directory: DurableDirectory) throws
        -> UInt64
    {
        let numbers = snapshot.files.compactMap { FileNames.number(inNameOfOwn: $0.name) }
        let highest = numbers.reduce(snapshot.nextFileNumber, max)
        // LevelDB counts from 1 and uses a few numbers per second at most, so no real store gets this far.
        guard highest < 1 << 62 else {
            throw LevelDBWriterError(
                reason: "\(directory.path): file number \(highest) is too large to allocate new files")
        }
        return highest + 1
    }

    /// Removes files that no MANIFEST refers to yet, left by an interrupted rewrite or a failed LevelDB. They
    /// would take up space that this rewrite needs.
    private static func removeLeftovers(of snapshot: DatabaseSnapshot, in directory: DurableDirectory) {
        let inUse = snapshot.namesInUse
        for file in snapshot.files where !inUse.contains(file.name) {
            guard let number = FileNames.number(inNameOfOwn: file.name) else { continue }
            if number >= snapshot.nextFileNumber { directory.remove(file.name) }
        }
    }

    /// Removes the old database's files. If this is interrupted, the next rewrite removes the rest, as does
    /// LevelDB when it opens the store.
    private static func removeOldFiles(
        of snapshot: DatabaseSnapshot, except kept: Set<String>, in directory: DurableDirectory
    ) {
        for file in snapshot.files where FileNames.number(inNameOfOwn: file.name) != nil {
            if !kept.contains(file.name) { directory.remove(file.name) }
        }
    }

    /// Removes unreferenced files from a closed database. LevelDB does the same when it opens a database, but
    /// cannot open one on a full disk.
    package static func tidy(path: String) throws {
        guard let lock = try DatabaseLock.take(path) else { return }
        defer { extendLifetime(lock) }
        let directory = DurableDirectory(path: path)
        let snapshot = try DatabaseSnapshot(lockedPath: path)
        let inUse = snapshot.namesInUse
        for file in snapshot.files {
            guard let number = FileNames.number(inNameOfOwn: file.name) else { continue }
            // LevelDB creates a new log early in opening, and leaves it empty if opening then fails.
            let isEmptyLog = file.size == 0 && number >= snapshot.nextFileNumber
            if isEmptyLog || !inUse.contains(file.name) { directory.remove(file.name) }
        }
    }
}
