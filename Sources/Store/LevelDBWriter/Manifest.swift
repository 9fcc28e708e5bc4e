import DatabaseReader

/// A table of a new database.
struct NewTable: Sendable {
    let number: UInt64
    /// In bytes.
    let size: Int
    /// The smallest and largest internal keys in the table.
    let smallest: [UInt8]
    let largest: [UInt8]
}

extension NewTable {
    init(keeping table: CompactTable) {
        func encoded(_ bound: (key: [UInt8], trailer: UInt64)) -> [UInt8] {
            var bytes = bound.key
            bytes.append(fixed64: bound.trailer)
            return bytes
        }
        self.init(
            number: table.number, size: table.size, smallest: encoded(table.smallest),
            largest: encoded(table.largest))
    }

    /// Compares the first user keys, which precede the trailers.
    func precedes(_ other: NewTable) -> Bool {
        smallest.dropLast(8).lexicographicallyPrecedes(other.smallest.dropLast(8))
    }
}

/// The contents of a MANIFEST for a store whose tables are in one level and whose logs are empty.
struct Manifest {
    private enum Tag {
        static let comparator: UInt64 = 1
        static let logNumber: UInt64 = 2
        static let nextFileNumber: UInt64 = 3
        static let lastSequence: UInt64 = 4
        static let newFile: UInt64 = 7
        static let previousLogNumber: UInt64 = 9
    }

    let logNumber: UInt64
    let nextFileNumber: UInt64
    let lastSequence: UInt64
    let tables: [NewTable]

    /// The first level large enough for all tables. LevelDB lets level 1 grow to 10 MiB, and each further
    /// level to ten times the previous one, before it moves tables down (`MaxBytesForLevel`).
    var level: Int {
        let size = tables.reduce(0) { $0 + $1.size }
        var level = 1
        var largest = 10 << 20
        while size >= largest, level < 6 {
            level += 1
            largest *= 10
        }
        return level
    }

    /// The bytes of the file: one version edit.
    func encode() -> [UInt8] {
        var edit: [UInt8] = []
        edit.append(varint: Tag.comparator)
        edit.append(lengthPrefixed: Array("leveldb.BytewiseComparator".utf8))
        for (tag, value) in [
            (Tag.logNumber, logNumber), (Tag.previousLogNumber, 0), (Tag.nextFileNumber, nextFileNumber),
            (Tag.lastSequence, lastSequence),
        ] {
            edit.append(varint: tag)
            edit.append(varint: value)
        }
        let level = level
        for table in tables {
            edit.append(varint: Tag.newFile)
            edit.append(varint: level)
            edit.append(varint: table.number)
            edit.append(varint: table.size)
            edit.append(lengthPrefixed: table.smallest)
            edit.append(lengthPrefixed: table.largest)
        }
        return RecordEncoder.file(of: edit)
    }
}
