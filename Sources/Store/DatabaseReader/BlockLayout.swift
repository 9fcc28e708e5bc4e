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

    init(_ block: UnsafeBufferPointer<UInt8>) throws {
        guard let start = block.baseAddress, block.count >= 4 else {
            throw Malformed(reason: "block of \(block.count) bytes, too short for its restart count")
        }
        var end = block.count - 4
        var count = loadFixed32(start + end)
        if count & Self.hashTable != 0, end >= 2 {
            count &= ~Self.hashTable
            // The hash table is one byte per bucket, followed by the number of buckets.
            let buckets = Int(start[end - 2]) | Int(start[end - 1]) << 8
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
}

/// The lengths at the beginning of a block's entry, checked against the entries' end.
struct EntryHeader {
    let shared: Int
    let unshared: Int
    let valueCount: Int
    /// The unshared part of the key; the value follows it.
    let rest: UnsafePointer<UInt8>

    @inline(__always)
    init?(_ entry: UnsafePointer<UInt8>, end: UnsafePointer<UInt8>) {
        if end - entry >= 3, (entry[0] | entry[1] | entry[2]) < 0x80 {
            shared = Int(entry[0])
            unshared = Int(entry[1])
            valueCount = Int(entry[2])
            rest = entry + 3
        } else {
            var reader = ByteReader(entry, count: end - entry)
            guard let shared = reader.varint32(), let unshared = reader.varint32(),
                let valueCount = reader.varint32()
            else { return nil }
            self.shared = Int(shared)
            self.unshared = Int(unshared)
            self.valueCount = Int(valueCount)
            rest = reader.position
        }
        guard unshared + valueCount <= end - rest else { return nil }
    }

    /// Parses an entry that has no value length, because its value is self-delimiting.
    init?(withoutValueCount entry: UnsafePointer<UInt8>, end: UnsafePointer<UInt8>) {
        var reader = ByteReader(entry, count: end - entry)
        guard let shared = reader.varint32(), let unshared = reader.varint32(), unshared <= reader.remaining
        else { return nil }
        self.shared = Int(shared)
        self.unshared = Int(unshared)
        valueCount = 0
        rest = reader.position
    }
}
