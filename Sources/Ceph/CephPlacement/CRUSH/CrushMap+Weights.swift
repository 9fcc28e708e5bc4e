import CephEncoding

// Weight changes. A bucket's weight is the sum of its items' weights, so every change propagates up the tree.
// The same holds for weight sets.

extension CrushMap {
    /// Sets an item's weight in every bucket that holds it.
    /// - Parameter updatingWeightSets: whether weight sets get the new weight too.
    /// - Returns: the number of buckets that contain the item.
    @discardableResult
    public mutating func adjustWeight(of item: Int32, to weight: UInt32, updatingWeightSets: Bool = true)
        -> Int
    {
        editingWeights { $0.adjust(item, to: weight, updatingWeightSets) }
    }

    /// Sets an item's weight in one bucket.
    /// - Returns: whether the bucket contains the item.
    @discardableResult
    public mutating func adjustWeight(
        of item: Int32, to weight: UInt32, in bucketID: Int32, updatingWeightSets: Bool = true
    ) -> Bool {
        editingWeights { $0.adjust(item, to: weight, in: bucketID, updatingWeightSets) }
    }

    /// Sets an item's weights, one per position, in a set of arguments, and updates the sums above it. A
    /// bucket without a weight set gets one that is initialized from its own weights.
    /// - Returns: the number of changes; 0 if no bucket contains the item.
    @discardableResult
    public mutating func adjustChooseArgs(_ key: Int64, of item: Int32, to weights: [UInt32]) -> Int {
        editingWeights { $0.adjustSet(key, of: item, to: weights) }
    }

    private mutating func editingWeights<Result>(_ body: (inout CrushWeightEditor) -> Result) -> Result {
        var editor = CrushWeightEditor(self)
        defer { self = editor.map }
        return body(&editor)
    }

    /// Creates a set of arguments from the buckets' own weights.
    /// - Returns: false if a set with that key exists.
    @discardableResult
    public mutating func createChooseArgs(_ key: Int64, positions: Int) -> Bool {
        guard !chooseArgs.contains(key), positions > 0 else { return false }
        var args = CrushChooseArgs()
        for bucket in existingBuckets where bucket.algorithm == .straw2 {
            args[bucket: bucket.id] = CrushChooseArgs.Bucket(
                weightSets: [[UInt32]](repeating: bucket.itemWeights, count: positions))
        }
        chooseArgs[key] = args
        return true
    }

    /// Sets the weight of every device below a bucket.
    /// - Returns: the number of devices.
    @discardableResult
    public mutating func adjustSubtreeWeight(
        of root: Int32, to weight: UInt32, updatingWeightSets: Bool = true
    ) throws -> Int {
        guard bucket(root) != nil else { throw CrushEditError(.notFound, "there is no bucket \(root)") }
        let changed = editingWeights { $0.adjustDevices(below: root, to: weight, updatingWeightSets) }
        try rebuildShadowTrees()
        return changed
    }

    /// Recomputes each bucket's weight as the sum of its items' weights.
    public mutating func reweight() throws {
        for root in nonShadowRoots {
            var finished: Set<Int32> = []
            try reweight(root, finished: &finished, depth: 0)
            for key in chooseArgs.keys { _ = sumChooseArgs(key, root, depth: 0) }
        }
        try rebuildShadowTrees()
    }

    private mutating func reweight(_ id: Int32, finished: inout Set<Int32>, depth: Int) throws {
        guard depth <= 1000 else { throw CrushEditError(.loop, "the hierarchy is too deep or has a cycle") }
        guard let old = bucket(id), finished.insert(id).inserted else { return }
        for item in old.items where item < 0 { try reweight(item, finished: &finished, depth: depth + 1) }
        let weights = zip(old.items, old.itemWeights).map { item, weight in bucket(item)?.weight ?? weight }
        var total: UInt32 = 0
        for weight in weights {
            let (sum, overflows) = total.addingReportingOverflow(weight)
            guard !overflows else {
                throw CrushEditError(.outOfRange, "the total weight of bucket \(id) overflows")
            }
            total = sum
        }
        let version = tunables.strawCalcVersion
        withBucket(id) { $0.setAll(weights, total: total, strawCalcVersion: version) }
    }

    /// Propagates the sums of weight sets up the tree. As in Ceph, only the first position is updated.
    private mutating func sumChooseArgs(_ key: Int64, _ id: Int32, depth: Int) -> UInt32 {
        guard depth <= 1000, let owner = bucket(id), var argument = chooseArgs[key]?[bucket: id],
            let first = argument.weightSets.first
        else { return 0 }
        var sum: UInt32 = 0
        for (place, item) in owner.items.enumerated() where first.indices.contains(place) {
            if item < 0 { argument.weightSets[0][place] = sumChooseArgs(key, item, depth: depth + 1) }
            sum &+= argument.weightSets[0][place]
        }
        chooseArgs[key, default: CrushChooseArgs()][bucket: id] = argument
        return sum
    }
}

extension CrushBucket {
    /// Sets the items' weights as `crush_reweight_bucket` does: the derived data of list and tree buckets is
    /// left unchanged, and a uniform bucket takes the mean weight of its child buckets, if most of its items
    /// are buckets.
    fileprivate mutating func setAll(
        _ new: [UInt32], total: UInt32, strawCalcVersion: UInt8
    ) {
        weight = total
        switch weights {
        case .uniform(var each):
            let children = zip(items, new).filter { $0.0 < 0 }
            if children.count > items.count - children.count {
                each = children.map(\.1).reduce(0, &+) / UInt32(truncatingIfNeeded: children.count)
            }
            weights = .uniform(each)
            weight = each &* UInt32(truncatingIfNeeded: items.count)
        case .list(_, let sums): weights = .list(items: new, sums: sums)
        case .tree(var nodes):
            for (position, weight) in new.enumerated() where nodes.indices.contains(Self.treeNode(position)) {
                nodes[Self.treeNode(position)] = weight
            }
            weights = .tree(nodes: nodes)
        case .straw: weights = .straw(items: new, straws: Self.straws(new, version: strawCalcVersion))
        case .straw2: weights = .straw2(items: new)
        }
    }
}
