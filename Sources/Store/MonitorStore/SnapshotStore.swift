import CephEncoding
import DatabaseReader
import NIOCore

/// A point-in-time view of a store that never modifies its files: no lock, no recovery, no write. The
/// directory may be on a read-only mount, and a running monitor may keep writing to it.
public final class SnapshotStore: KeyValueReader {
    /// The underlying snapshot of the database files.
    public let snapshot: DatabaseSnapshot

    /// Opens a snapshot.
    /// - Parameters:
    ///   - path: the database directory (`…/store.db`).
    ///   - verifyChecksums: whether to verify each table block that is read. Logs are always verified.
    /// - Throws: ``StoreError``.
    public init(path: String, verifyChecksums: Bool = true) throws {
        try MoveRecord.refuse(path)
        do {
            snapshot = try DatabaseSnapshot(path: path, verifyChecksums: verifyChecksums) { hole in
                SyncedWrites(beside: path)?.precede(hole) ?? false
            }
        } catch let error as DatabaseReaderError {
            throw StoreError(error)
        }
    }

    public func value(of key: StoreKey) throws -> ByteBuffer? {
        try translated { try snapshot.withValue(of: key.combined) { ByteBuffer(bytes: $0) } }
    }

    public func approximateSize(from: [UInt8], to: [UInt8]) -> UInt64 {
        snapshot.approximateSize(from: from, to: to)
    }

    public func makeCursor() -> any StoreCursor { Cursor(snapshot.makeCursor()) }

    public func makeCursor(before limit: [UInt8]) -> any StoreCursor {
        Cursor(snapshot.makeCursor(before: limit))
    }

    private final class Cursor: StoreCursor {
        private let cursor: DatabaseCursor

        init(_ cursor: DatabaseCursor) { self.cursor = cursor }

        var isValid: Bool { cursor.isValid }
        // The cursor's views stay valid until it moves, which is what StoreCursor promises too.
        var rawKey: UnsafeRawBufferPointer { cursor.withKey { $0 } }
        var rawValue: UnsafeRawBufferPointer { cursor.withValue { $0 } }
        func seekToFirst() throws { try translated { try cursor.seekToFirst() } }
        func seek(_ key: [UInt8]) throws { try translated { try cursor.seek(key) } }
        func next() throws { try translated { try cursor.next() } }
    }
}
