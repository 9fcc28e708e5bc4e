import CephEncoding
import MonitorStore
import NIOCore
import StoreCheck

/// The cluster's store as it was at some time. Values are read from the archive on demand.
package final class ArchivedStore {
    struct Location {
        /// The index of the segment's part. `offset` and `size` locate the record in that part.
        var part: UInt32
        var offset: UInt32
        var size: UInt32
        /// The index of the operation in the record.
        var operation: UInt32
    }

    private let contents: PartContents
    private var parts: [Segment.Part] { contents.parts }
    private let entries: [(key: [UInt8], location: Location)]
    /// The most recently used records. A history alternates between services, which are in different records.
    private var recent: [(part: UInt32, offset: UInt32, transaction: StoreTransaction)] = []
    private static let maxRecent = 16
    /// The parts that this store has read.
    private var visited: Set<UInt32> = []
    /// Nil until a part has to be decompressed a second time, which a reader in commit order never causes.
    private var readAhead: ReadAhead?

    init(_ contents: PartContents, _ locations: [[UInt8]: Location]) {
        self.contents = contents
        entries = locations.map { (key: $0.key, location: $0.value) }
            .sorted { $0.key.lexicographicallyPrecedes($1.key) }
    }

    /// The store without the keys whose values are in corrupt parts, and the ranges of those keys.
    /// - Parameter corrupt: the reason for each such part, by its index.
    func leavingOut(_ corrupt: [Int: String]) -> (store: ArchivedStore, gaps: [StoreGap]) {
        guard !corrupt.isEmpty else { return (self, []) }
        var locations: [[UInt8]: Location] = [:]
        var gaps: [StoreGap] = []
        var lastIntact: StoreKey?
        var openReason: String?
        for (combined, location) in entries {
            if let reason = corrupt[Int(location.part)] {
                openReason = reason
                continue
            }
            let key = StoreKey(splitting: combined.span)
            if let reason = openReason.take() {
                gaps.append(.init(reason: reason, after: lastIntact, before: key))
            }
            lastIntact = key
            locations[combined] = location
        }
        if let openReason { gaps.append(.init(reason: openReason, after: lastIntact, before: nil)) }
        return (ArchivedStore(contents, locations), gaps)
    }

    private func value(at index: Int) throws -> ByteBuffer {
        let location = entries[index].location
        if let value = readAhead?.value(at: index, in: location.part) { return value }
        let wasVisited = !visited.insert(location.part).inserted
        let expansions = contents.expansions
        let value = try value(at: location, in: transaction(of: location))
        if wasVisited, contents.expansions > expansions { try readAhead(from: index) }
        return value
    }

    private func readAhead(from index: Int) throws {
        let part = entries[index].location.part
        let content = try contents.content(of: part)
        var records: [UInt32: StoreTransaction] = [:]
        var ahead = readAhead.take() ?? ReadAhead(entries: entries.lazy.map(\.location.part), in: parts)
        ahead.fill(part, from: index) { member in
            let location = entries[member].location
            records[location.offset] =
                records[location.offset] ?? (try? decode(record(at: location, in: content), at: location))
            return records[location.offset].flatMap { try? value(at: location, in: $0) }
        }
        readAhead = ahead
    }

    private func value(at location: Location, in transaction: StoreTransaction) throws -> ByteBuffer {
        let operations = transaction.operations
        guard operations.indices.contains(Int(location.operation)),
            case .put(_, let value) = operations[Int(location.operation)]
        else {
            throw StoreError(.corruption, "\(name(of: location)) does not match the index")
        }
        return value
    }

    private func transaction(of location: Location) throws -> StoreTransaction {
        if let index = recent.lastIndex(where: { $0.part == location.part && $0.offset == location.offset }) {
            // The least recently used record is evicted first.
            if index < recent.count - 1 { recent.append(recent.remove(at: index)) }
            return recent[recent.count - 1].transaction
        }
        let record = try record(at: location, in: contents.content(of: location.part))
        // A slice would keep the entire frame in memory after the cache has dropped it.
        let transaction = try decode(ByteBuffer(bytes: record.readableBytesView), at: location)
        while recent.count >= Self.maxRecent
            || recent.reduce(0, { $0 + $1.transaction.byteCount }) > FrameHeader.contentLimit / 2
        { recent.removeFirst() }
        recent.append((location.part, location.offset, transaction))
        return transaction
    }

    private func record(at location: Location, in content: ByteBuffer) throws -> ByteBuffer {
        guard
            let record = content.getSlice(
                at: content.readerIndex + Int(location.offset), length: Int(location.size))
        else { throw StoreError(.corruption, "\(name(of: location)): the frame is shorter than its index") }
        return record
    }

    private func decode(_ record: ByteBuffer, at location: Location) throws -> StoreTransaction {
        try BackupFile.decode(record, named: name(of: location))
    }

    private func name(of location: Location) -> String {
        "\(parts[Int(location.part)].file.path), record \(location.offset)"
    }
}

extension ArchivedStore: SortedEntries {
    package var entryCount: Int { entries.count }
    package func entryKey(at index: Int) -> [UInt8] { entries[index].key }
    package func entryValue(at index: Int) throws -> ByteBuffer { try value(at: index) }

    package func value(of key: StoreKey) throws -> ByteBuffer? { try storedValue(of: key) }
    package func makeCursor() -> any StoreCursor { SortedEntriesCursor(self) }

    package func approximateSize(from: [UInt8], to: [UInt8]) -> UInt64 {
        entries[position(of: from)..<max(position(of: from), position(of: to))]
            .reduce(0) { $0 + UInt64($1.location.size) }
    }
}

extension StoreKey {
    /// Splits a database key at its first zero byte. A key without one has an empty prefix.
    fileprivate init(splitting combined: Span<UInt8>) {
        let zero = combined.indices.first { combined[$0] == 0 }
        let prefix = String(cephBytes: combined.extracting(first: zero ?? 0))
        let key = String(cephBytes: combined.extracting(droppingFirst: zero.map { $0 + 1 } ?? 0))
        self.init(prefix, key)
    }
}
