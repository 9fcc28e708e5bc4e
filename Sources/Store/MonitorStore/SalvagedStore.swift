import DatabaseReader

/// The readable contents of a corrupt database, for a single pass that copies them to a new database. Values
/// with a bad checksum are never returned, but an older value can appear if the newest one is lost.
public final class SalvagedStore {
    private let salvage: DatabaseSalvage
    /// The keys seen so far whose newer changes may have been lost.
    private var old: Set<StoreKey> = []

    /// - Parameter path: the database directory (`…/store.db`), to which no process may be writing.
    /// - Throws: ``StoreError`` if a file cannot be read.
    public init(path: String) throws {
        try MoveRecord.refuse(path)
        salvage = try translated { try DatabaseSalvage(path: path) }
    }

    /// The unreadable parts of the database. The list is complete after a full pass.
    public var lostParts: [LostPart] { salvage.lost }

    /// Whether a newer value of the key may have been lost.
    public func mayBeOld(_ key: StoreKey) -> Bool { salvage.hasLostTables || old.contains(key) }

    /// The keys that were written or deleted in lost parts of the logs, and for which no newer value was
    /// found.
    public var lostKeys: [StoreKey] {
        var seen: Set<StoreKey> = []
        return
            names
            .filter { !found.contains($0) || old.contains($0) }.filter { seen.insert($0).inserted }
            .sorted { StoreKey.precedes($0, $1) }
    }
    private var found: Set<StoreKey> = []
    private var names: [StoreKey] {
        salvage.lost.flatMap(\.keys).map { $0.withUnsafeBytes { StoreKey(combined: $0) } }
    }

    /// Returns a cursor for a single pass from the first key.
    public func makeCursor() -> any StoreCursor {
        let named = Set(names)
        return Cursor(salvage.makeCursor()) { [self] cursor in
            cursor.withEntry { bytes, trailer, _ in
                let key = StoreKey(combined: bytes)
                if named.contains(key) { found.insert(key) }
                if salvage.mayBeOld(sequence: trailer >> 8) { old.insert(key) }
            }
        }
    }

    private final class Cursor: StoreCursor {
        private let cursor: DatabaseCursor
        private let pass: (DatabaseCursor) -> Void

        init(_ cursor: DatabaseCursor, pass: @escaping (DatabaseCursor) -> Void) {
            self.cursor = cursor
            self.pass = pass
        }

        var isValid: Bool { cursor.isValid }
        var rawKey: UnsafeRawBufferPointer { cursor.withKey { $0 } }
        var rawValue: UnsafeRawBufferPointer { cursor.withValue { $0 } }
        func seekToFirst() throws { try move { try cursor.seekToFirst() } }
        func next() throws { try move { try cursor.next() } }
        func seek(_ key: [UInt8]) throws {
            throw StoreError(
                .unsupported, "cannot seek in a corrupt store: it can only be read from its first key")
        }

        private func move(_ body: () throws -> Void) throws {
            try translated(body)
            if cursor.isValid { pass(cursor) }
        }
    }
}
