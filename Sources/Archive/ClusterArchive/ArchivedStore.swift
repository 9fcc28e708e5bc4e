import CephEncoding
import CephTypes
import MonitorStore
import NIOCore
import StoreAnalysis

/// The cluster's store as it was at some time. Values are read from the archive when they are asked for.
package final class ArchivedStore {
    struct Place {
        /// The part of its segment, and there the record.
        var part: UInt32
        var offset: UInt32
        var size: UInt32
        /// The operation of the record.
        var operation: UInt32
    }

    private let contents: PartContents
    private var parts: [Segment.Part] { contents.parts }
    private let entries: [(key: [UInt8], place: Place)]
    /// The records that were read last. A history reads several services side by side, each from records of its own.
    private var recent: [(part: UInt32, offset: UInt32, transaction: StoreTransaction)] = []
    private static let mostRecent = 16

    init(_ contents: PartContents, _ places: [[UInt8]: Place]) {
        self.contents = contents
        entries = places.map { (key: $0.key, place: $0.value) }
            .sorted { $0.key.lexicographicallyPrecedes($1.key) }
    }

    private func value(at place: Place) throws -> ByteBuffer {
        let operations = try transaction(of: place).operations
        guard operations.indices.contains(Int(place.operation)),
            case .put(_, let value) = operations[Int(place.operation)]
        else {
            throw StoreError(
                .corruption, "\(parts[Int(place.part)].file.path): record \(place.offset) has no such value")
        }
        return value
    }

    private func transaction(of place: Place) throws -> StoreTransaction {
        if let index = recent.lastIndex(where: { $0.part == place.part && $0.offset == place.offset }) {
            // The oldest goes first.
            if index < recent.count - 1 { recent.append(recent.remove(at: index)) }
            return recent[recent.count - 1].transaction
        }
        let name = "\(parts[Int(place.part)].file.path), record \(place.offset)"
        let content = try contents.content(of: place.part)
        guard
            let record = content.getSlice(
                at: content.readerIndex + Int(place.offset), length: Int(place.size))
        else { throw StoreError(.corruption, "\(name): a frame with fewer records than it says") }
        // A slice would keep the entire frame in memory after the cache has dropped it.
        let copy = record.withUnsafeReadableBytes { ByteBuffer(bytes: $0) }
        let transaction = try BackupFile.decode(copy, named: name)
        while recent.count >= Self.mostRecent
            || recent.reduce(0, { $0 + $1.transaction.byteCount }) > FrameHead.contentLimit / 2
        { recent.removeFirst() }
        recent.append((place.part, place.offset, transaction))
        return transaction
    }
}

extension ArchivedStore: SortedEntries {
    package var entryCount: Int { entries.count }
    package func entryKey(at index: Int) -> [UInt8] { entries[index].key }
    package func entryValue(at index: Int) throws -> ByteBuffer { try value(at: entries[index].place) }

    package func value(of key: StoreKey) throws -> ByteBuffer? { try storedValue(of: key) }
    package func makeCursor() -> any StoreCursor { SortedEntriesCursor(self) }

    package func approximateSize(from: [UInt8], to: [UInt8]) -> UInt64 {
        entries[position(of: from)..<max(position(of: from), position(of: to))]
            .reduce(0) { $0 + UInt64($1.place.size) }
    }
}

/// The records of a segment's parts. All states of the segment are made of them.
final class PartContents {
    let parts: [Segment.Part]
    private var cache: [(part: UInt32, content: ByteBuffer)] = []
    /// Two full frames fit, because key order alternates between the copy and the commits.
    private static let cacheSize = FrameHead.contentLimit * 5 / 2

    init(_ parts: [Segment.Part]) { self.parts = parts }

    func dropCache() { cache = [] }

    func content(of part: UInt32) throws -> ByteBuffer {
        if let index = cache.firstIndex(where: { $0.part == part }) {
            let found = cache.remove(at: index)
            cache.append(found)
            return found.content
        }
        let place = parts[Int(part)]
        let room = Self.cacheSize - Int(clamping: place.head.contentSize)
        while !cache.isEmpty, cache.reduce(0, { $0 + $1.content.readableBytes }) > room {
            cache.removeFirst()
        }
        let content = try place.file.content(of: place.frame)
        cache.append((part, content))
        return content
    }
}
