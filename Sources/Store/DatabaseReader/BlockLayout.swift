/// The end of a block: the offsets of the entries ("restarts") that share nothing with the one before, then their
/// count. RocksDB can put a hash table between the two, and marks that in the count's highest bit
/// (table/block_based/data_block_hash_index.h).
struct BlockLayout {
    struct Malformed: Error {
        var kind = DatabaseReaderError.Kind.corruption
        let reason: String
    }

    private static let hashTable: UInt32 = 1 << 31
    /// Set by RocksDB 11 for blocks that keep their values apart from the keys.
    private static let separateValues: UInt32 = 1 << 28
    private static let evenKeys: UInt32 = 1 << 29

    /// The offset at which the entries end and the restart array begins.
    let entriesEnd: Int
    let restartCount: Int

    static let empty = BlockLayout()

    private init() {
        entriesEnd = 0
        restartCount = 0
    }

    /// Throws a `DatabaseReaderError` with the block's location if the block is malformed.
    init(_ block: Span<UInt8>, file: String, offset: Int) throws {
        do {
            try self.init(block)
        } catch let malformed as Malformed {
            throw DatabaseReaderError(malformed.kind, file: file, offset: offset, reason: malformed.reason)
        }
    }

    init(_ block: Span<UInt8>) throws {
        guard block.count >= 4 else {
            throw Malformed(reason: "block of \(block.count) bytes, too short for its restart count")
        }
        var end = block.count - 4
        var count = block.fixed32(at: end)
        if count & Self.hashTable != 0, end >= 2 {
            count &= ~Self.hashTable
            // The hash table is one byte per bucket, followed by the number of buckets.
            let buckets = Int(block[end - 2]) | Int(block[end - 1]) << 8
            guard buckets <= end - 2 else {
                throw Malformed(reason: "block of \(block.count) bytes with \(buckets) buckets")
            }
            end -= 2 + buckets
        }
        if count > UInt32(clamping: end / 4), count & Self.separateValues != 0 {
            throw Malformed(
                kind: .unsupported, reason: "block with separated keys and values, which is not supported")
        }
        // This flag is only a hint for searching, so it can be ignored.
        if count > UInt32(clamping: end / 4) { count &= ~Self.evenKeys }
        guard Int(count) <= end / 4 else {
            throw Malformed(reason: "block with \(count) restarts in \(block.count) bytes")
        }
        restartCount = Int(count)
        entriesEnd = end - restartCount * 4
        guard restartCount > 0 || entriesEnd == 0 else { throw Malformed(reason: "block without restarts") }
    }

    /// Returns the offset of a restart's entry; nil if it is outside of the entries.
    func restartOffset(_ index: Int, in block: Span<UInt8>) -> Int? {
        let offset = Int(block.fixed32(at: entriesEnd + index * 4))
        return offset < entriesEnd || offset == 0 ? offset : nil
    }
}

/// The lengths at the beginning of a block's entry, checked against the entries' end.
struct EntryHeader {
    let shared: Int
    /// The unshared part of the key; the value follows it.
    let keyRange: Range<Int>
    let valueRange: Range<Int>

    var unshared: Int { keyRange.count }

    @inline(__always)
    init?(_ entries: Span<UInt8>, at offset: Int) {
        let rest = entries.extracting(droppingFirst: offset)
        if rest.count >= 3, (rest[0] | rest[1] | rest[2]) < 0x80 {
            self.init(
                UInt32(rest[0]), UInt32(rest[1]), UInt32(rest[2]), keyStart: offset + 3, end: entries.count)
        } else {
            var reader = ByteReader(entries, from: offset)
            guard let shared = reader.varint32(), let unshared = reader.varint32(),
                let valueCount = reader.varint32()
            else { return nil }
            self.init(shared, unshared, valueCount, keyStart: reader.position, end: entries.count)
        }
    }

    /// Parses an entry that has no value length, because its value is self-delimiting.
    init?(withoutValueCount entries: Span<UInt8>, at offset: Int) {
        var reader = ByteReader(entries, from: offset)
        guard let shared = reader.varint32(), let unshared = reader.varint32() else { return nil }
        self.init(shared, unshared, 0, keyStart: reader.position, end: entries.count)
    }

    @inline(__always)
    private init?(_ shared: UInt32, _ unshared: UInt32, _ valueCount: UInt32, keyStart: Int, end: Int) {
        let keyEnd = keyStart + Int(unshared)
        let valueEnd = keyEnd + Int(valueCount)
        guard valueEnd <= end else { return nil }
        self.shared = Int(shared)
        keyRange = keyStart..<keyEnd
        valueRange = keyEnd..<valueEnd
    }
}
