#if canImport(Glibc)
    import Glibc
#endif

// Builds the data that each bucket algorithm derives from the items' weights (src/crush/builder.c).

extension CrushBucket {
    /// The maximum number of items in a tree bucket. Its node count is a power of two and must fit in a byte.
    public static let treeSizeLimit = 64

    /// Creates a bucket of weighted items.
    /// - Parameters:
    ///   - itemWeights: one weight per item; a uniform bucket uses the first for all items.
    ///   - strawCalcVersion: the map's `straw_calc_version`.
    public init(
        id: Int32, type: UInt16, algorithm: Algorithm, hash: UInt8 = CrushBucket.rjenkins1, items: [Int32],
        weights itemWeights: [UInt32], strawCalcVersion: UInt8
    ) throws {
        guard items.count == itemWeights.count else {
            throw CrushEditError(.invalid, "\(itemWeights.count) weights for \(items.count) items")
        }
        self.init(
            id: id, type: type, hash: hash, weight: 0, items: items, weights: .straw2(items: itemWeights))
        let overflow = CrushEditError(.outOfRange, "the total weight of bucket \(id) overflows")
        var sums: [UInt32] = []
        for itemWeight in itemWeights {
            let (sum, overflows) = weight.addingReportingOverflow(itemWeight)
            // Ceph has never checked straw buckets for overflow.
            guard !overflows || algorithm == .straw || algorithm == .straw2 else { throw overflow }
            weight = sum
            sums.append(sum)
        }
        switch algorithm {
        case .straw2: break
        case .list: weights = .list(items: itemWeights, sums: sums)
        case .straw:
            weights = .straw(items: itemWeights, straws: Self.straws(itemWeights, version: strawCalcVersion))
        case .tree:
            guard items.count <= Self.treeSizeLimit else {
                throw CrushEditError(
                    .outOfRange, "a tree bucket can have \(Self.treeSizeLimit) items, not \(items.count)")
            }
            weights = .tree(nodes: Self.treeNodes(itemWeights))
        case .uniform:
            let each = itemWeights.first ?? 0
            let (product, overflows) = each.multipliedReportingOverflow(
                by: UInt32(truncatingIfNeeded: items.count))
            guard !overflows else { throw overflow }
            guard items.isEmpty || each > 0 else {
                throw CrushEditError(.invalid, "the items of uniform bucket \(id) must have a weight")
            }
            weight = product
            weights = .uniform(each)
        }
    }

    /// The depth of a tree with `size` leaves.
    static func treeDepth(_ size: Int) -> Int {
        size == 0 ? 0 : Int.bitWidth - (size - 1).leadingZeroBitCount + 1
    }

    static func treeParent(_ node: Int) -> Int {
        let bit = node & -node
        return node & (bit << 1) != 0 ? node - bit : node + bit
    }

    private static func treeNodes(_ itemWeights: [UInt32]) -> [UInt32] {
        guard !itemWeights.isEmpty else { return [] }
        let depth = treeDepth(itemWeights.count)
        var nodes = [UInt32](repeating: 0, count: 1 << depth)
        for (position, weight) in itemWeights.enumerated() {
            var node = treeNode(position)
            nodes[node] = weight
            for _ in 1..<depth {
                node = treeParent(node)
                nodes[node] &+= weight
            }
        }
        return nodes
    }

    /// Computes straw lengths in 16.16 fixed point. Each length is multiplied by a random number, so that an
    /// item draws the longest straw roughly in proportion to its weight. Starting at the lightest item, each
    /// straw is the previous one scaled up by the weight that remains to be distributed.
    /// - Parameter version: the map's `straw_calc_version`. Version 0 miscounts the remainder if weights are
    ///   equal or zero, and is kept for maps that were built with it.
    static func straws(_ itemWeights: [UInt32], version: UInt8) -> [UInt32] {
        var straws = [UInt32](repeating: 0, count: itemWeights.count)
        let order = itemWeights.indices.sorted { (itemWeights[$0], $0) < (itemWeights[$1], $1) }
        var left = UInt32(truncatingIfNeeded: order.count)
        var straw = 1.0
        var below = 0.0
        var lastWeight = 0.0
        for (rank, item) in order.enumerated() {
            let weight = itemWeights[item]
            guard weight > 0 else {
                if version > 0 { left &-= 1 }
                continue
            }
            straws[item] = fixedPoint(straw)
            guard rank + 1 < order.count else { break }
            let next = itemWeights[order[rank + 1]]
            if version == 0 && next == weight { continue }
            below += (Double(weight) - lastWeight) * Double(left)
            if version == 0 {
                left &-= UInt32(
                    truncatingIfNeeded: order[(rank + 1)...].prefix { itemWeights[$0] == next }.count)
            } else {
                left &-= 1
            }
            // 32-bit arithmetic, as in C.
            let above = Double(left &* (next &- weight))
            straw *= pow(1 / (below / (below + above)), 1 / Double(left))
            lastWeight = Double(weight)
        }
        return straws
    }

    private static func fixedPoint(_ value: Double) -> UInt32 {
        Int64(exactly: (value * 0x10000).rounded(.towardZero)).map(UInt32.init(truncatingIfNeeded:)) ?? 0
    }
}

extension CrushBucket {
    /// Appends an item.
    mutating func add(_ item: Int32, weight itemWeight: UInt32, strawCalcVersion: UInt8) throws {
        let (sum, overflows) = weight.addingReportingOverflow(itemWeight)
        guard !overflows else {
            throw CrushEditError(.outOfRange, "the total weight of bucket \(id) overflows")
        }
        if case .uniform(let each) = weights {
            guard each == itemWeight else {
                throw CrushEditError(.invalid, "all items of uniform bucket \(id) must have the same weight")
            }
            items.append(item)
        } else {
            // The sum of the items is not always the bucket's weight, so only the derived data is rebuilt.
            let again = try CrushBucket(
                id: id, type: type, algorithm: algorithm, hash: hash, items: items + [item],
                weights: itemWeights + [itemWeight], strawCalcVersion: strawCalcVersion)
            items = again.items
            weights = again.weights
        }
        weight = sum
    }

    /// Sets the weight of an item, if the bucket contains it. In a uniform bucket this sets the weight of all
    /// items.
    mutating func adjust(_ item: Int32, weight new: UInt32, strawCalcVersion: UInt8) {
        if case .uniform = weights {
            weights = .uniform(new)
            weight = new &* UInt32(truncatingIfNeeded: items.count)
            return
        }
        guard let position = items.firstIndex(of: item) else { return }
        let difference = new &- itemWeight(at: position)
        weight &+= difference
        switch weights {
        case .list(var list, var sums):
            if list.indices.contains(position) { list[position] = new }
            for index in sums.indices.dropFirst(position) { sums[index] &+= difference }
            weights = .list(items: list, sums: sums)
        case .tree(var nodes):
            Self.addTreePath(position, of: items.count, difference, to: &nodes)
            weights = .tree(nodes: nodes)
        case .straw(var list, _):
            if list.indices.contains(position) { list[position] = new }
            weights = .straw(items: list, straws: Self.straws(list, version: strawCalcVersion))
        case .straw2(var list):
            if list.indices.contains(position) { list[position] = new }
            weights = .straw2(items: list)
        case .uniform: break
        }
    }

    /// Adds a weight to an item's tree node and to all of that node's ancestors.
    private static func addTreePath(
        _ position: Int, of size: Int, _ difference: UInt32, to nodes: inout [UInt32]
    ) {
        var node = treeNode(position)
        for _ in 0..<treeDepth(size) {
            guard nodes.indices.contains(node) else { return }
            nodes[node] &+= difference
            node = treeParent(node)
        }
    }

    /// Removes an item. A tree bucket keeps the slot with weight 0, so that other items do not move, and
    /// drops only trailing zero-weight slots.
    mutating func remove(_ item: Int32, strawCalcVersion: UInt8) {
        guard let position = items.firstIndex(of: item) else { return }
        let itemWeight = itemWeight(at: position)
        weight = itemWeight < weight ? weight - itemWeight : 0
        switch weights {
        case .uniform: items.remove(at: position)
        case .list(var list, var sums):
            items.remove(at: position)
            if list.indices.contains(position) { list.remove(at: position) }
            if sums.indices.contains(position) { sums.remove(at: position) }
            for index in sums.indices.dropFirst(position) { sums[index] &-= itemWeight }
            weights = .list(items: list, sums: sums)
        case .straw(var list, _):
            items.remove(at: position)
            if list.indices.contains(position) { list.remove(at: position) }
            weights = .straw(items: list, straws: Self.straws(list, version: strawCalcVersion))
        case .straw2(var list):
            items.remove(at: position)
            if list.indices.contains(position) { list.remove(at: position) }
            weights = .straw2(items: list)
        case .tree(var nodes):
            Self.addTreePath(position, of: items.count, 0 &- itemWeight, to: &nodes)
            var size = items.count
            while size > 0,
                !nodes.indices.contains(Self.treeNode(size - 1)) || nodes[Self.treeNode(size - 1)] == 0
            {
                size -= 1
            }
            if Self.treeDepth(size) != Self.treeDepth(items.count) {
                let count = 1 << Self.treeDepth(size)
                nodes = nodes.prefix(count) + [UInt32](repeating: 0, count: max(0, count - nodes.count))
            }
            items.removeLast(items.count - size)
            weights = .tree(nodes: nodes)
        }
    }
}
