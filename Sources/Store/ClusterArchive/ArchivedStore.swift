import CephEncoding
import MonitorStore
import NIOCore
import StoreAnalysis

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

    init(_ contents: PartContents, _ locations: [[UInt8]: Location]) {
        self.contents = contents
        entries = locations.map { (key: $0.key, location: $0.value) }
            .sorted { $0.key.lexicographicallyPrecedes($1.key) }
    }

    /// The store without the keys whose values are in corrupt parts, and the ranges of those keys.
    /// - Parameter corrupt: the reason for each such part, by its index.
    func leavingOut(_ corrupt: [Int: String]) -> (store: ArchivedStore, gaps: [StoreSource.Gap]) {
        guard !corrupt.isEmpty else { return (self, []) }
        var locations: [[UInt8]: Location] = [:]
        var gaps: [StoreSource.Gap] = []
        var lastIntact: StoreKey?
        var openReason: String?
        for (combined, location) in entries {
            if let reason = corrupt[Int(location.part)] {
                openReason = reason
                continue
            }
            let key = combined.withUnsafeBytes { StoreKey(combined: $0) }
            if let reason = openReason.take() {
                gaps.append(.init(reason: reason, after: lastIntact, before: key))
            }
            lastIntact = key
            locations[combined] = location
        }
        if let openReason { gaps.append(.init(reason: openReason, after: lastIntact, before: nil)) }
        return (ArchivedStore(contents, locations), gaps)
    }

    private func value(at location: Location) throws -> ByteBuffer {
        let operations = try transaction(of: location).operations
        guard operations.indices.contains(Int(location.operation)),
            case .put(_, let value) = operations[Int(location.operation)]
        else {
            throw StoreError(
                .corruption,
                "\(parts[Int(location.part)].file.path): record \(location.offset) does not match the index")
        }
        return value
    }

    private func transaction(of location: Location) throws -> StoreTransaction {
        if let index = recent.lastIndex(where: { $0.part == location.part && $0.offset == location.offset }) {
            // The least recently used record is evicted first.
            if index < recent.count - 1 { recent.append(recent.remove(at: index)) }
            return recent[recent.count - 1].transaction
        }
        let name = "\(parts[Int(location.part)].file.path), record \(location.offset)"
        let content = try contents.content(of: location.part)
        guard
            let record = content.getSlice(
                at: content.readerIndex + Int(location.offset), length: Int(location.size))
        else { throw StoreError(.corruption, "\(name): the frame is shorter than its index") }
        // A slice would keep the entire frame in memory after the cache has dropped it.
        let copy = record.withUnsafeReadableBytes { ByteBuffer(bytes: $0) }
        let transaction = try BackupFile.decode(copy, named: name)
        while recent.count >= Self.maxRecent
            || recent.reduce(0, { $0 + $1.transaction.byteCount }) > FrameHeader.contentLimit / 2
        { recent.removeFirst() }
        recent.append((location.part, location.offset, transaction))
        return transaction
    }
}

extension ArchivedStore: SortedEntries {
    package var entryCount: Int { entries.count }
    package func entryKey(at index: Int) -> [UInt8] { entries[index].key }
    package func entryValue(at index: Int) throws -> ByteBuffer { try value(at: entries[index].location) }

    package func value(of key: StoreKey) throws -> ByteBuffer? { try storedValue(of: key) }
    package func makeCursor() -> any StoreCursor { SortedEntriesCursor(self) }

    package func approximateSize(from: [UInt8], to: [UInt8]) -> UInt64 {
        entries[position(of: from)..<max(position(of: from), position(of: to))]
            .reduce(0) { $0 + UInt64($1.location.size) }
    }
}

/// A cache of a segment's decompressed parts, shared by all states of the segment.
final class PartContents {
    let parts: [Segment.Part]
    private var cache: [(part: UInt32, content: ByteBuffer)] = []
    /// Two full frames fit, because key order alternates between the copy and the commits.
    private let cacheSize: Int

    init(_ parts: [Segment.Part]) {
        self.parts = parts
        // Older archives have larger frames.
        let largest = Int(clamping: parts.map(\.header.contentSize).max() ?? 0)
        cacheSize = min(max(largest, FrameHeader.contentLimit), 2 * FrameHeader.contentLimit) * 9 / 4
    }

    func dropCache() { cache = [] }

    func content(of part: UInt32) throws -> ByteBuffer {
        if let index = cache.firstIndex(where: { $0.part == part }) {
            let found = cache.remove(at: index)
            cache.append(found)
            return found.content
        }
        let source = parts[Int(part)]
        let available = cacheSize - Int(clamping: source.header.contentSize)
        while !cache.isEmpty, cache.reduce(0, { $0 + $1.content.readableBytes }) > available {
            cache.removeFirst()
        }
        let content = try source.file.content(of: source.frame)
        cache.append((part, content))
        return content
    }
}
