import DatabaseReader
import SystemSupport

extension KeyValueReader {
    /// Receives a combined key, which is valid during the call, and the size of its value.
    package typealias KeyVisitor = (UnsafeRawBufferPointer, Int) throws -> Void

    /// Calls `body` with every key, or every key of one prefix, in order.
    ///
    /// A key shares its block's checksum with its value, so the work is in reading the values. A snapshot is therefore read in
    /// parts, by several threads.
    package func forEachKeyAndSize(prefix: String? = nil, _ body: KeyVisitor) throws {
        guard let snapshot = (self as? SnapshotStore)?.snapshot else {
            let cursor = try makeCursor(beginningWith: prefix.map { StoreKey.range(of: $0).from } ?? [])
            while cursor.isValid {
                try body(cursor.rawKey, cursor.rawValue.count)
                try cursor.next()
            }
            return
        }
        let range = prefix.map(StoreKey.range).map { KeyRange(start: $0.from, end: $0.to) } ?? .all
        try OrderedWork.run(
            range.split(at: snapshot.splitKeys(every: 16 << 20)),
            produce: { KeysOfPart($0, of: snapshot) }, consume: { try $0.forEach(body) })
    }
}

/// The keys of a part of a snapshot. One thread reads ahead, and then another takes over.
private final class KeysOfPart: @unchecked Sendable {
    /// A part with more bytes of keys is finished by the thread that takes over.
    private static let limit = 2 << 20

    private let cursor: DatabaseCursor
    private var bytes: [UInt8] = []
    private var entries: [(keyEnd: Int, valueSize: Int)] = []
    /// The error that followed the keys.
    private var failure: (any Error)?

    init(_ range: KeyRange, of snapshot: DatabaseSnapshot) {
        cursor = snapshot.makeCursor(before: range.end)
        do {
            try translated { try readAhead(from: range.start) }
        } catch {
            failure = error
        }
    }

    private func readAhead(from start: [UInt8]) throws {
        try cursor.seek(start)
        while cursor.isValid, bytes.count < Self.limit {
            cursor.withKey { bytes.append(contentsOf: $0) }
            entries.append((bytes.count, cursor.withValue(\.count)))
            try cursor.next()
        }
    }

    func forEach(_ body: (UnsafeRawBufferPointer, Int) throws -> Void) throws {
        try bytes.withUnsafeBytes { bytes in
            var start = 0
            for entry in entries {
                try body(UnsafeRawBufferPointer(rebasing: bytes[start..<entry.keyEnd]), entry.valueSize)
                start = entry.keyEnd
            }
        }
        if let failure { throw failure }
        while cursor.isValid {
            try cursor.withEntry { key, _, value in try body(key, value.count) }
            try translated { try cursor.next() }
        }
    }
}
