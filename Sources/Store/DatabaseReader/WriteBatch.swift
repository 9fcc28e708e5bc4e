/// Replays a log's records into a `MemTable`. Each record is one atomic batch: the sequence number of its
/// first operation (8 bytes), the number of operations (4), and per operation its kind (1 byte), key and,
/// unless it deletes, value, both with varint lengths.
///
/// RocksDB has more kinds, most of them also in a variant with a column family before the key
/// (db/write_batch.cc). It also has annotations, which the operation count excludes.
struct WriteBatchReplay {
    static let headerSize = 12

    let table: MemTable
    /// The file name for error messages.
    let file: String
    /// The sequence numbers of the first and last operations replayed; nil until there is one.
    private(set) var firstSequence: UInt64?
    private(set) var lastSequence: UInt64?

    init(table: MemTable, file: String) {
        self.table = table
        self.file = file
    }

    mutating func apply(_ record: Span<UInt8>, at offset: Int) throws {
        guard record.count >= Self.headerSize else {
            throw corruption(offset, "batch of \(record.count) bytes, shorter than its header")
        }
        let first = record.fixed64(at: 0)
        let count = UInt64(record.fixed32(at: 8))
        guard first <= maximumSequence, first + count <= maximumSequence else {
            throw corruption(offset, "batch with sequence number \(first), which is over 56 bits")
        }
        var reader = ByteReader(record, from: Self.headerSize)
        var found: UInt64 = 0
        while let type = reader.byte() {
            let kind = try kind(type, at: offset)
            guard kind.entry == nil || found < count else {
                throw corruption(offset, "batch with more operations than its header says (\(count))")
            }
            try applyOperation(kind, &reader, sequence: first + found, at: offset)
            if kind.entry != nil { found += 1 }
        }
        guard found == count else {
            throw corruption(offset, "batch with \(found) operations, its header says \(count)")
        }
        guard count > 0 else { return }
        table.noteSequence(first + count - 1)
        firstSequence = firstSequence ?? first
        lastSequence = first + count - 1
    }

    private func kind(_ type: UInt8, at offset: Int) throws -> BatchOperation {
        if let kind = BatchOperation(type: type) { return kind }
        guard BatchOperation.inTwoSteps.contains(type) else {
            throw corruption(offset, "batch with an operation of unknown kind")
        }
        throw DatabaseReaderError(
            .unsupported, file: file, offset: offset,
            reason: "two-phase transaction (RocksDB's TransactionDB), which is not supported")
    }

    private func applyOperation(
        _ kind: BatchOperation, _ reader: inout ByteReader, sequence: UInt64, at offset: Int
    ) throws {
        var columnFamily: UInt32 = 0
        if kind.hasColumnFamily {
            guard let number = reader.varint32() else {
                throw corruption(offset, "batch with a malformed column family")
            }
            columnFamily = number
        }
        guard let keyRange = kind.hasKey ? reader.lengthPrefixed() : 0..<0 else {
            throw corruption(offset, "batch with a malformed key")
        }
        guard let valueRange = kind.hasValue ? reader.lengthPrefixed() : 0..<0 else {
            throw corruption(offset, "batch with a malformed value")
        }
        let key = reader.bytes(in: keyRange)
        let value = reader.bytes(in: valueRange)
        // Stores with additional column families are rejected, so any other family here has been dropped.
        guard let entry = kind.entry, columnFamily == 0 else { return }
        switch entry {
        case EntryKind.value, EntryKind.deletion, EntryKind.singleDeletion:
            try table.add(key: key, value: value, trailer: sequence << 8 | UInt64(entry), for: file)
        case EntryKind.rangeDeletion:
            table.add(
                DeletedRange(start: Array(copying: key), end: Array(copying: value), sequence: sequence))
        default:
            throw DatabaseReaderError(
                .unsupported, file: file, offset: offset,
                reason: "key \(key.readableKey) has \(EntryKind.name(of: entry))")
        }
    }

    private func corruption(_ offset: Int, _ reason: String) -> DatabaseReaderError {
        DatabaseReaderError(.corruption, file: file, offset: offset, reason: reason)
    }
}
