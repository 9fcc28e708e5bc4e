import DatabaseReader
import Glibc

/// Writes a LevelDB database from entries in key order. The entries take effect atomically at the end, when
/// CURRENT is replaced; until then the directory's old database remains valid. A crash leaves one of the two
/// databases, plus extra files that `DatabaseRewrite` removes. LevelDB also removes those when it opens the
/// directory, except for a MANIFEST whose number it has not reached yet.
package struct DatabaseWriter {
    /// The size of a table in bytes before compression. The result is close to LevelDB's own tables, which
    /// end at 2 MiB after compression.
    package static let usualTableSize = 4 << 20
    /// The size limit for a key and its value together. LevelDB stores lengths and block offsets in 32 bits.
    private static let largestEntry = 2 << 30

    private let directory: DurableDirectory
    private let blockSize: Int
    private let tableSize: Int
    private let pipeline: TablePipeline
    private let firstNumber: UInt64
    private var nextNumber: UInt64
    private var table: TableContents
    private var keptTables: [NewTable] = []
    private var previousKey: [UInt8] = []
    private var isFirst = true

    /// - Parameter firstNumber: a file number above those of all files in the directory.
    init(
        _ directory: DurableDirectory, firstNumber: UInt64, blockSize: Int, compresses: Bool,
        tableSize: Int = DatabaseWriter.usualTableSize
    ) {
        self.directory = directory
        self.blockSize = blockSize
        self.tableSize = tableSize
        self.firstNumber = firstNumber
        nextNumber = firstNumber
        pipeline = TablePipeline(directory: directory, compresses: compresses)
        table = Self.emptyTable(blockSize: blockSize, size: tableSize)
    }

    /// Creates a writer for a directory that contains no database files.
    package init(new directory: DurableDirectory, blockSize: Int, compresses: Bool) {
        self.init(directory, firstNumber: 1, blockSize: blockSize, compresses: compresses)
    }

    private static func emptyTable(blockSize: Int, size: Int) -> TableContents {
        // The last value exceeds the target size, often by a full osdmap. A buffer that has to grow doubles.
        TableContents(blockSize: blockSize, capacity: size + size / 4)
    }

    /// - Parameters:
    ///   - key: a user key that sorts after the previous one.
    ///   - trailer: sequence number and kind, the end of an internal key.
    package mutating func add(
        _ key: UnsafeRawBufferPointer, trailer: UInt64, _ value: UnsafeRawBufferPointer
    ) throws {
        // LevelDB would silently fail to find keys that are out of order.
        guard isFirst || previousKey.withUnsafeBytes({ Self.precedes($0, key) }) else {
            throw LevelDBWriterError(reason: "\(directory.path): the keys to write are not in order")
        }
        guard key.count <= Self.largestEntry, value.count <= Self.largestEntry - key.count else {
            throw LevelDBWriterError(
                reason: "\(directory.path): a value of \(value.count) bytes exceeds LevelDB's size limit")
        }
        isFirst = false
        previousKey.replaceSubrange(0..., with: key)
        table.add(key, trailer: trailer, value)
        if table.size >= tableSize { try finishTable() }
    }

    /// Whether `left` sorts before `right` when compared as unsigned bytes.
    private static func precedes(_ left: UnsafeRawBufferPointer, _ right: UnsafeRawBufferPointer) -> Bool {
        guard let leftStart = left.baseAddress, let rightStart = right.baseAddress else {
            return left.count < right.count
        }
        let order = memcmp(leftStart, rightStart, min(left.count, right.count))
        return order != 0 ? order < 0 : left.count < right.count
    }

    /// Adds a value with the given sequence number.
    package mutating func add(
        _ key: UnsafeRawBufferPointer, sequence: UInt64, _ value: UnsafeRawBufferPointer
    ) throws {
        let kindOfValue: UInt64 = 1
        try add(key, trailer: sequence << 8 | kindOfValue, value)
    }

    /// Adds a table that is in the directory already. Its keys must sort after the previous key, and before the next one.
    mutating func keep(_ compact: CompactTable) throws {
        if !table.isEmpty { try finishTable() }
        keptTables.append(NewTable(keeping: compact))
        previousKey = compact.largest.key
        isFirst = false
    }

    private mutating func finishTable() throws {
        var full = Self.emptyTable(blockSize: blockSize, size: tableSize)
        swap(&full, &table)
        full.finish()
        try pipeline.write(full, number: takeNumber())
    }

    private mutating func takeNumber() -> UInt64 {
        defer { nextNumber += 1 }
        return nextNumber
    }

    /// Durably makes the new entries the directory's database. After an error, the directory holds either the
    /// old or the new database, intact.
    /// - Returns: false, with the new files removed, unless they are smaller than `limit`.
    @discardableResult
    package mutating func finish(lastSequence: UInt64, ifSmallerThan limit: UInt64 = .max) throws -> Bool {
        let manifest: String
        do {
            if !table.isEmpty { try finishTable() }
            let tables = try (pipeline.finish() + keptTables).sorted { $0.precedes($1) }
            let manifestSize: Int
            (manifest, manifestSize) = try writeManifest(of: tables, lastSequence: lastSequence)
            guard tables.reduce(manifestSize, { $0 + $1.size }) < limit else {
                abandon()
                return false
            }
        } catch {
            abandon()
            throw error
        }
        do {
            let current = Self.temporaryName(nextNumber - 1)
            try directory.write(Self.current(naming: manifest), to: current)
            try directory.rename(current, to: FileNames.current)
        } catch {
            // A failing device may have carried out the operation in spite of its error.
            let now = contentsIfReadable(of: "\(directory.path)/\(FileNames.current)")
            if now != Self.current(naming: manifest) { abandon() }
            throw error
        }
        // If this fails, the new database is in effect, but a power failure may bring back the old one.
        try directory.syncNames()
        return true
    }

    private mutating func writeManifest(of tables: [NewTable], lastSequence: UInt64) throws -> (
        name: String, size: Int
    ) {
        let name = Self.manifestName(takeNumber())
        // The number exceeds those of all existing logs, so none is replayed. It also names the temporary
        // file that becomes CURRENT.
        let logNumber = takeNumber()
        let manifest = Manifest(
            logNumber: logNumber, nextFileNumber: nextNumber, lastSequence: lastSequence, tables: tables)
        let bytes = manifest.encode()
        try directory.write(bytes, to: name)
        // The tables and the MANIFEST must be durable before CURRENT points to them.
        try directory.syncNames()
        return (name, bytes.count)
    }

    /// Removes everything written so far. Call this instead of `finish`.
    package func abandon() {
        pipeline.abandon()
        for number in firstNumber..<nextNumber {
            directory.remove(TablePipeline.name(of: number))
            directory.remove(Self.manifestName(number))
            directory.remove(Self.temporaryName(number))
        }
    }

    private static func manifestName(_ number: UInt64) -> String { "MANIFEST-\(String(padded: number))" }
    private static func temporaryName(_ number: UInt64) -> String { "\(String(padded: number)).dbtmp" }
    private static func current(naming manifest: String) -> [UInt8] { Array("\(manifest)\n".utf8) }
}
