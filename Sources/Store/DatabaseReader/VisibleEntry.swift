import Synchronization

extension InternalCursor {
    /// Whether the current entry gives its key a value, and does not delete it.
    /// - Throws: ``DatabaseReaderError`` for an entry whose kind is unknown, or specific to RocksDB and
    ///   unsupported.
    static func isValue(
        _ key: InternalKeyView, at location: @autoclosure () -> (file: String, offset: Int?)
    ) throws -> Bool {
        switch UInt8(truncatingIfNeeded: key.trailer) {
        case EntryKind.value: return true
        case EntryKind.deletion, EntryKind.singleDeletion: return false
        case let kind:
            let (file, offset) = location()
            throw DatabaseReaderError(
                EntryKind.isKnown(kind) ? .unsupported : .corruption, file: file, offset: offset,
                reason: "key \(key.userBytes.readableKey) has \(EntryKind.name(of: kind))")
        }
    }
}

/// The ranges of keys that a snapshot's logs and tables delete, collected when they are first needed.
final class DeletedRangeSource: Sendable {
    private let logged: [DeletedRange]
    /// The tables that may contain range deletions.
    private let tables: [TableFile]
    private let lastSequence: UInt64
    private let verifyChecksums: Bool
    private let collected = Mutex<DeletedRanges?>(nil)

    init(logged: [DeletedRange], tables: [TableFile], lastSequence: UInt64, verifyChecksums: Bool) {
        self.logged = logged
        self.tables = tables
        self.lastSequence = lastSequence
        self.verifyChecksums = verifyChecksums
    }

    /// Returns the deleted ranges, or nil if there are none.
    func ranges() throws -> DeletedRanges? {
        if tables.isEmpty, logged.isEmpty { return nil }
        let ranges = try collected.withLock { collected in
            if let known = collected { return known }
            let all = try logged + tables.flatMap { try $0.deletedRanges(verifyChecksums: verifyChecksums) }
            let ranges = DeletedRanges(all.filter { $0.sequence <= lastSequence })
            collected = ranges
            return ranges
        }
        return ranges.pieces.isEmpty ? nil : ranges
    }
}
