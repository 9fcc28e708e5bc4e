import CephEncoding

/// A hash table from addresses to times, equivalent to `std::unordered_map<entity_addr_t, utime_t>`.
///
/// Ceph prints the blocklist in libstdc++'s iteration order, which depends on the order of insertion. To
/// produce the same output, this table has libstdc++'s layout: one linked list in which each bucket's
/// elements are adjacent. A new bucket goes to the front of the list, and a new element to the front of its
/// bucket.
public struct AddressTable: Sendable {
    private struct Node: Sendable {
        let address: EntityAddress
        var time: UTime
        let hash: UInt32
        /// Index of the next node, `end`, or `removed`.
        var next: Int32
    }

    private static let end: Int32 = -1
    private static let removed: Int32 = -4
    /// The markers in `before` for an empty bucket, and for the bucket whose first node starts the list.
    private static let empty: Int32 = -3
    private static let head: Int32 = -2

    private var nodes: [Node] = []
    private var unused: [Int32] = []
    private var first = Self.end
    /// For each bucket, the node before its first node.
    private var before: [Int32] = [Self.empty]
    private var nextResize = 0
    public private(set) var count = 0

    public init() {}

    public var isEmpty: Bool { count == 0 }

    public subscript(address: EntityAddress) -> UTime? {
        let hash = Self.hash(address)
        return find(address, hash).map { nodes[Int($0)].time }
    }

    public func contains(_ address: EntityAddress) -> Bool { find(address, Self.hash(address)) != nil }

    /// Adds an address if it is absent; an existing entry keeps its time (`std::unordered_map::insert`).
    /// - Parameter expected: the number of elements in the batch that is being inserted.
    public mutating func insert(_ address: EntityAddress, _ time: UTime, expecting expected: Int = 1) {
        let hash = Self.hash(address)
        guard find(address, hash) == nil else { return }
        growIfNeeded(for: expected)
        let index: Int32
        let node = Node(address: address, time: time, hash: hash, next: Self.end)
        if let free = unused.popLast() {
            index = free
            nodes[Int(free)] = node
        } else {
            index = Int32(nodes.count)
            nodes.append(node)
        }
        link(index)
        count += 1
    }

    /// Adds the addresses that are not present yet, as `insert` of a range does.
    public mutating func insert(contentsOf pairs: CephMap<EntityAddress, UTime>) {
        var expected = pairs.count
        for (address, time) in pairs {
            let before = count
            insert(address, time, expecting: expected)
            expected = count > before ? 1 : Swift.max(1, expected - 1)
        }
    }

    public mutating func remove(_ address: EntityAddress) {
        let hash = Self.hash(address)
        let bucket = self.bucket(hash)
        guard before[bucket] != Self.empty else { return }
        var previous = before[bucket]
        while let index = node(behind: previous), self.bucket(nodes[Int(index)].hash) == bucket {
            guard nodes[Int(index)].address == address else {
                previous = index
                continue
            }
            unlink(index, behind: previous, bucket: bucket)
            return
        }
    }

    // MARK: The list

    private func bucket(_ hash: UInt32) -> Int { Int(hash) % before.count }

    private func node(behind index: Int32) -> Int32? {
        let next = index == Self.head ? first : nodes[Int(index)].next
        return next == Self.end ? nil : next
    }

    private mutating func setNext(of index: Int32, _ next: Int32) {
        if index == Self.head { first = next } else { nodes[Int(index)].next = next }
    }

    private func find(_ address: EntityAddress, _ hash: UInt32) -> Int32? {
        let bucket = self.bucket(hash)
        var previous = before[bucket]
        guard previous != Self.empty else { return nil }
        while let index = node(behind: previous), self.bucket(nodes[Int(index)].hash) == bucket {
            if nodes[Int(index)].hash == hash, nodes[Int(index)].address == address { return index }
            previous = index
        }
        return nil
    }

    private mutating func link(_ index: Int32) {
        let bucket = self.bucket(nodes[Int(index)].hash)
        if before[bucket] != Self.empty {
            nodes[Int(index)].next = node(behind: before[bucket]) ?? Self.end
            setNext(of: before[bucket], index)
            return
        }
        nodes[Int(index)].next = first
        if first != Self.end { before[self.bucket(nodes[Int(first)].hash)] = index }
        first = index
        before[bucket] = Self.head
    }

    private mutating func unlink(_ index: Int32, behind previous: Int32, bucket: Int) {
        let next = nodes[Int(index)].next
        let nextBucket = next == Self.end ? nil : self.bucket(nodes[Int(next)].hash)
        setNext(of: previous, next)
        if let nextBucket, nextBucket != bucket { before[nextBucket] = previous }
        if before[bucket] == previous, nextBucket != bucket { before[bucket] = Self.empty }
        nodes[Int(index)].next = Self.removed
        unused.append(index)
        count -= 1
    }

    // MARK: Growing

    /// The bucket counts that libstdc++ reaches by doubling from 13.
    private static let bucketCounts = [
        13, 29, 59, 127, 257, 541, 1109, 2357, 5087, 10273, 20753, 42043, 85229, 172_933, 351_061, 712_697,
        1_447_153, 2_938_679, 5_967_347, 12_117_689, 24_607_243, 49_969_847, 101_473_717,
    ]

    private mutating func growIfNeeded(for expected: Int) {
        let needed = count + expected
        guard needed > nextResize else { return }
        let wanted = Swift.max(needed, nextResize == 0 ? 11 : 0)
        guard wanted >= before.count else {
            nextResize = before.count
            return
        }
        let size = Swift.max(wanted + 1, before.count * 2)
        rehash(to: Self.bucketCounts.first { $0 >= size } ?? size | 1)
    }

    private mutating func rehash(to bucketCount: Int) {
        nextResize = bucketCount
        var index = first
        first = Self.end
        before = [Int32](repeating: Self.empty, count: bucketCount)
        while index != Self.end {
            let next = nodes[Int(index)].next
            link(index)
            index = next
        }
    }

    /// `std::hash<entity_addr_t>`: XORs the struct's words (type, nonce, 28 bytes of socket address), then
    /// applies Jenkins' integer hash (`blobhash` in src/include/hash.h).
    static func hash(_ address: EntityAddress) -> UInt32 {
        var words = address.rawKind ^ address.nonce ^ UInt32(address.socket.family)
        for (index, byte) in address.socket.bytes.enumerated() {
            words ^= UInt32(byte) << UInt32(8 * ((index + 2) % 4))
        }
        var a = words
        a = (a &+ 0x7ed5_5d16) &+ (a << 12)
        a = (a ^ 0xc761_c23c) ^ (a >> 19)
        a = (a &+ 0x1656_67b1) &+ (a << 5)
        a = (a &+ 0xd3a2_646c) ^ (a << 9)
        a = (a &+ 0xfd70_46c5) &+ (a << 3)
        a = (a ^ 0xb55a_4f09) ^ (a >> 16)
        return a
    }
}

extension AddressTable: Sequence {
    /// Iterates in the order of Ceph's table.
    public func makeIterator() -> AnyIterator<(address: EntityAddress, time: UTime)> {
        var index = first
        let nodes = nodes
        return AnyIterator {
            guard index != Self.end else { return nil }
            let node = nodes[Int(index)]
            index = node.next
            return (node.address, node.time)
        }
    }

    public var underestimatedCount: Int { count }

    /// The entries sorted by address, as maps are written.
    public var sorted: [(address: EntityAddress, time: UTime)] {
        // The nodes of a decoded table are already in this order, which the sort exploits.
        nodes.compactMap { $0.next == Self.removed ? nil : (address: $0.address, time: $0.time) }
            .sorted { EntityAddress.precedes($0.address, $1.address) }
    }
}

extension AddressTable: Equatable {
    /// Compares the entries, ignoring their order.
    public static func == (left: AddressTable, right: AddressTable) -> Bool {
        left.count == right.count && left.nodes(notIn: right).isEmpty
    }

    /// The entries that another table lacks or has with another time, sorted by address.
    package func entries(notIn other: AddressTable) -> [(address: EntityAddress, time: UTime)] {
        nodes(notIn: other).map { ($0.address, $0.time) }.sorted { EntityAddress.precedes($0.0, $1.0) }
    }

    /// Tables of consecutive epochs share their storage, or at least have most nodes at the same index. Only the other
    /// nodes are looked up.
    private func nodes(notIn other: AddressTable) -> [Node] {
        nodes.withUnsafeBufferPointer { own in
            other.nodes.withUnsafeBufferPointer { others in
                guard own.baseAddress != others.baseAddress else { return [] }
                return own.indices.filter { index in
                    guard own[index].next != Self.removed else { return false }
                    let isInPlace =
                        index < others.count && others[index].next != Self.removed
                        && others[index].time == own[index].time
                        && others[index].address == own[index].address
                    return !isInPlace && other[own[index].address] != own[index].time
                }.map { own[$0] }
            }
        }
    }
}

extension AddressTable: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        self.init()
        for _ in 0..<(try decoder.count(minimumSize: 8)) {
            let address = try EntityAddress(from: &decoder)
            let time = try UTime(from: &decoder)
            remove(address)
            insert(address, time)
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.count(count)
        for (address, time) in sorted {
            encoder.encode(address)
            encoder.encode(time)
        }
    }
}
