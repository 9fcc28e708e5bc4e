import Synchronization

extension InternalCursor {
    /// Whether the current entry gives its key a value that no deleted range hides.
    /// - Throws: ``DatabaseReaderError`` for an entry whose kind is unknown, or specific to RocksDB and
    ///   unsupported.
    @inline(never)
    func isValue(despite deletedRanges: DeletedRanges?) throws -> Bool {
        if let deletedRanges, deletedRanges.hide(entry.key) { return false }
        switch entry.kind {
        case EntryKind.value: return true
        case EntryKind.deletion, EntryKind.singleDeletion: return false
        case let kind: throw refusal(of: kind)
        }
    }

    private func refusal(of kind: UInt8) -> DatabaseReaderError {
        let key = entry.userKey.readableKey
        return DatabaseReaderError(
            EntryKind.isKnown(kind) ? .unsupported : .corruption, file: location.file,
            offset: location.offset,
            reason: "key \(key) has \(EntryKind.name(of: kind))")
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
