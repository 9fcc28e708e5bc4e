/// The location of the newest write to every key in an intact store. Tests corrupt these locations, and
/// derive from them what a salvage must find.
package struct EntryLocations {
    /// The log record or table block that holds a write.
    package struct Location: Sendable {
        package let file: String
        package let bytes: Range<Int>
    }

    package private(set) var locations: [[UInt8]: Location] = [:]
    private var trailers: [[UInt8]: UInt64] = [:]

    /// - Parameter path: the database's directory.
    package init(path: String) throws {
        let directory = try OpenDirectory(path: path)
        let names = try directory.names()
        let manifest = try ManifestSalvage(directory, names: names)
        for name in names.sorted() {
            if let number = FileNames.logNumber(name), manifest.needsLog(number) {
                try addLog(directory, name, number)
            } else if let number = FileNames.tableNumber(name), let table = manifest.tables[number] {
                try addTable(
                    TableFile(table.meta, level: table.level, name: name, directory: directory, held: nil),
                    directory)
            }
        }
    }

    private mutating func note(_ key: InternalKeyView, _ location: Location) {
        let bytes = Array(copying: key.userKey)
        guard trailers[bytes] ?? 0 <= key.trailer else { return }
        trailers[bytes] = key.trailer
        locations[bytes] = location
    }

    private mutating func addLog(_ directory: OpenDirectory, _ name: String, _ number: UInt64) throws {
        let contents = try FileContents(directory, name)
        guard var salvage = LogSalvage(contents.bytes, number: number, file: name) else { return }
        var records: [(start: Int, changes: MemTable)] = []
        try salvage.forEachPart { part, offset in
            guard case .record(let record) = part else { return }
            let changes = MemTable()
            var replay = WriteBatchReplay(table: changes, file: name)
            try replay.apply(record.span, at: offset)
            records.append((offset, changes))
        }
        for (index, record) in records.enumerated() {
            let end = index + 1 < records.count ? records[index + 1].start : contents.bytes.count
            let location = Location(file: name, bytes: record.start..<end)
            let arena = record.changes.arena
            for entry in record.changes.entries { note(entry.key(in: arena.span), location) }
        }
    }

    private mutating func addTable(_ file: TableFile, _ directory: OpenDirectory) throws {
        let table = try SalvagedTable(file, in: directory)
        let ends = Dictionary(uniqueKeysWithValues: table.blocks.map { ($0.offset, $0.end) })
        let cursor = SalvagedTableCursor(table) { _ in }
        var entry = BlockCursor()
        cursor.seekToFirst(&entry)
        while entry.isValid {
            let start = entry.blockOffset
            note(entry.key, Location(file: file.name, bytes: start..<(ends[start] ?? start)))
            cursor.next(&entry)
        }
    }
}
