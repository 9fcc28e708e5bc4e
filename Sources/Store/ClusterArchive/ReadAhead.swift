import NIOCore

/// Values that were copied out of their frames before anyone has asked for them.
///
/// Readers proceed in key order, but frames are in the order of the commits. Neighboring keys are therefore often in
/// different frames, of which the cache holds only two. Each frame has a share of a fixed budget here, for its next values
/// in key order.
struct ReadAhead {
    private static let budget = 8 << 20
    /// The memory that a value needs in addition to its bytes.
    private static let overhead = 128

    /// The indices of each part's entries, in key order.
    private var members: [UInt32: [Int]] = [:]
    private var shares: [UInt32: Int] = [:]
    /// The values of each part, by the index of their entry.
    private var values: [UInt32: [Int: ByteBuffer]] = [:]

    /// - Parameter entries: the part of each entry, in key order.
    init(entries: some Sequence<UInt32>, in parts: [Segment.Part]) {
        for (index, part) in entries.enumerated() { members[part, default: []].append(index) }
        func size(_ part: UInt32) -> Double { Double(parts[Int(part)].header.contentSize) + 1 }
        let total = members.keys.reduce(0) { $0 + size($1) }
        for part in members.keys { shares[part] = Int(Double(Self.budget) * size(part) / total) }
    }

    func value(at index: Int, in part: UInt32) -> ByteBuffer? { values[part]?[index] }

    /// Replaces a part's values with those from an entry on. After the last entry it continues with the first, because
    /// readers often make several passes.
    /// - Parameter read: returns an entry's value; nil if it is corrupt, which concerns only a reader of that entry.
    mutating func fill(_ part: UInt32, from index: Int, read: (Int) -> ByteBuffer?) {
        let members = members[part] ?? []
        let start = members.firstIndex(of: index) ?? 0
        let share = shares[part] ?? 0
        var free = share
        var found: [Int: ByteBuffer] = [:]
        for member in [members[start...], members[..<start]].joined() {
            // A value that can never fit must not keep the following ones out.
            guard let value = read(member), value.readableBytes + Self.overhead <= share else { continue }
            free -= value.readableBytes + Self.overhead
            guard free >= 0 else { break }
            // A slice would keep its entire record in memory.
            found[member] = ByteBuffer(bytes: value.readableBytesView)
        }
        values[part] = found
    }
}
