import CephEncoding

/// `shard_id_set`: a set of shard ids below 128 (`bitset_set` in src/common/bitset_set.h). On the wire two
/// words of 64 bits, each as a varint.
public struct ShardSet: Hashable, Sendable {
    private var low: UInt64 = 0
    private var high: UInt64 = 0

    public init() {}

    public init(_ shards: some Sequence<Int>) { for shard in shards { insert(shard) } }

    public func contains(_ shard: Int) -> Bool {
        switch shard {
        case 0..<64: low >> UInt64(shard) & 1 != 0
        case 64..<128: high >> UInt64(shard - 64) & 1 != 0
        default: false
        }
    }

    /// Adds a shard. Numbers outside 0 to 127 are ignored.
    public mutating func insert(_ shard: Int) {
        if (0..<64).contains(shard) { low |= 1 << UInt64(shard) }
        if (64..<128).contains(shard) { high |= 1 << UInt64(shard - 64) }
    }
}

extension ShardSet: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        low = try decoder.varint()
        high = try decoder.varint()
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.varint(low)
        encoder.varint(high)
    }
}

extension ShardSet: CustomStringConvertible {
    /// `{1,2}`
    public var description: String {
        "{" + (0..<128).filter(contains).map(String.init).joined(separator: ",") + "}"
    }
}

// `denc_varint`: seven bits per byte, least significant first. Every byte except the last has its high bit
// set.

extension CephDecoder {
    fileprivate mutating func varint() throws -> UInt64 {
        var value: UInt64 = 0
        for shift in stride(from: UInt64(0), to: 64, by: 7) {
            let byte = try integer(UInt8.self)
            value |= UInt64(byte & 0x7f) << shift
            if byte < 0x80 { return value }
        }
        throw failure("a number of more than 64 bits")
    }
}

extension CephEncoder {
    fileprivate mutating func varint(_ value: UInt64) {
        var rest = value
        while rest >= 0x80 {
            integer(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        integer(UInt8(truncatingIfNeeded: rest))
    }
}

// In a pool with EC optimizations, a pg_temp is stored with the primary-capable shards first, because clients take the
// first OSD for the primary (`OSDMap::pgtemp_primaryfirst`, `pgtemp_undo_primaryfirst`).

extension PGPool {
    /// Converts a pg_temp from shard order to stored order.
    public func leadersFirst(_ osds: [Int32]) -> [Int32] {
        guard allowsECOptimizations else { return osds }
        let shards = osds.indices
        return shards.filter { !nonprimaryShards.contains($0) }.map { osds[$0] }
            + shards.filter(nonprimaryShards.contains).map { osds[$0] }
    }

    /// Converts a pg_temp from stored order to shard order.
    public func inShardOrder(_ osds: [Int32]) -> [Int32] {
        guard allowsECOptimizations, osds.count == Int(size) else { return osds }
        var leader = 0
        var other = osds.indices.count(where: { !nonprimaryShards.contains($0) })
        return osds.indices.map { shard in
            if nonprimaryShards.contains(shard) {
                defer { other += 1 }
                return osds[other]
            }
            defer { leader += 1 }
            return osds[leader]
        }
    }
}
