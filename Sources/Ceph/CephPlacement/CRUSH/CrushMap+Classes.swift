import CephEncoding

// Shadow trees. Every tree has one shadow per device class: the same buckets with only the devices of that
// class, so that a rule can start from `default~ssd`.

extension CrushMap {
    /// Rebuilds the shadow trees (`rebuild_roots_with_classes`). Call this after devices, weights or classes
    /// have changed. Shadow buckets keep their ids.
    public mutating func rebuildShadowTrees() throws {
        let old = shadowBuckets
        removeDeadClasses()
        for root in shadowRoots { removeTree(root) }
        shadowBuckets = [:]
        try makeShadowTrees(keeping: old)
    }

    /// Removes the classes that no device has and no rule uses.
    private mutating func removeDeadClasses() {
        var used = Set(itemClasses.elements.lazy.filter { $0.key >= 0 }.map(\.value))
        let taken = takenItems
        for (_, shadows) in shadowBuckets {
            for (deviceClass, shadow) in shadows where taken.contains(shadow) { used.insert(deviceClass) }
        }
        classNames.removeAll { !used.contains($0.key) }
    }

    /// Removes a tree's buckets, even if other buckets still refer to them.
    private mutating func removeTree(_ root: Int32) {
        let removed = Set(subtree(of: root).filter { bucket($0) != nil })
        for id in removed { buckets[-1 - Int(id)] = nil }
        itemNames.removeAll { removed.contains($0.key) }
        itemClasses.removeAll { removed.contains($0.key) }
        repairChooseArgs()
    }

    /// Builds the shadow trees of all roots for all classes (`populate_classes`).
    /// - Parameter old: the previous ids of the shadow buckets, which are reused.
    mutating func makeShadowTrees(keeping old: CephMap<Int32, CephMap<Int32, Int32>>) throws {
        var builder = ShadowBuilder(map: self, old: old)
        // As in Ceph, trees built before a failure are kept.
        defer { self = builder.result }
        for root in nonShadowRoots {
            for deviceClass in classNames.keys { _ = try builder.clone(root, deviceClass, depth: 0) }
        }
    }
}

/// Builds the shadow trees, one device class at a time.
private struct ShadowBuilder {
    private var map: CrushMap
    private let old: CephMap<Int32, CephMap<Int32, Int32>>
    /// The previous ids of shadow buckets, which must not be assigned to other buckets.
    private let reserved: Set<Int32>
    private var itemsByName: [String: Int32]
    /// The sums of the weight sets, by choose_args key and shadow bucket.
    private var setWeights: [Int64: [Int32: [UInt32]]] = [:]
    private var lowestFree = 0
    /// The names and classes of the new buckets. Inserting each into the map would move the entries of all devices.
    private var names: [(key: Int32, value: String)] = []
    private var classes: [(key: Int32, value: Int32)] = []

    var result: CrushMap {
        var result = map
        result.itemNames = CephMap(inAnyOrder: map.itemNames.elements + names)
        result.itemClasses = CephMap(inAnyOrder: map.itemClasses.elements + classes)
        return result
    }

    init(map: CrushMap, old: CephMap<Int32, CephMap<Int32, Int32>>) {
        self.map = map
        self.old = old
        reserved = Set(old.elements.flatMap { $0.value.values })
        itemsByName = Dictionary(map.itemNames.elements.map { ($0.value, $0.key) }) { $1 }
    }

    /// Creates a bucket's shadow, after those of the buckets below it.
    mutating func clone(_ id: Int32, _ deviceClass: Int32, depth: Int) throws -> Int32 {
        guard depth <= 1000 else { throw CrushEditError(.loop, "the hierarchy is too deep or has a cycle") }
        guard let name = map.itemNames[id], let className = map.classNames[deviceClass] else {
            throw CrushEditError(.notFound, "item \(id) or class \(deviceClass) has no name")
        }
        let copyName = "\(name)~\(className)"
        if let existing = itemsByName[copyName] { return existing }
        guard let original = map.bucket(id) else {
            throw CrushEditError(.notFound, "there is no bucket \(id)")
        }
        let version = map.tunables.strawCalcVersion
        var copy = try CrushBucket(
            id: 0, type: original.type, algorithm: original.algorithm, hash: original.hash, items: [],
            weights: [],
            strawCalcVersion: version)
        var origins: [Int] = []
        for (position, item) in original.items.enumerated() {
            if item >= 0 {
                guard map.itemClasses[item] == deviceClass else { continue }
                try copy.add(item, weight: original.itemWeight(at: position), strawCalcVersion: version)
            } else {
                let child = try clone(item, deviceClass, depth: depth + 1)
                guard let weight = map.bucket(child)?.weight else {
                    throw CrushEditError(.notFound, "there is no bucket \(child)")
                }
                try copy.add(child, weight: weight, strawCalcVersion: version)
            }
            origins.append(position)
        }
        copy.id = old[id]?[deviceClass] ?? freeID()
        try map.insert(copy)
        classes.append((copy.id, deviceClass))
        names.append((copy.id, copyName))
        itemsByName[copyName] = copy.id
        map.shadowBuckets[id, default: [:]][deviceClass] = copy.id
        copyArguments(of: original, to: copy, origins: origins)
        return copy.id
    }

    /// The highest id that is neither in use nor reserved.
    private mutating func freeID() -> Int32 {
        while lowestFree < map.buckets.count && map.buckets[lowestFree] != nil
            || reserved.contains(-1 - Int32(truncatingIfNeeded: lowestFree))
        {
            lowestFree += 1
        }
        return -1 - Int32(truncatingIfNeeded: lowestFree)
    }

    /// Copies a bucket's weight sets to its shadow. An item that is itself a shadow bucket gets the sum of
    /// its own weight set.
    private mutating func copyArguments(of original: CrushBucket, to copy: CrushBucket, origins: [Int]) {
        for key in map.chooseArgs.keys {
            let sets = map.chooseArgs[key]?[bucket: original.id]?.weightSets ?? []
            guard !sets.isEmpty else { continue }
            var copies: [[UInt32]] = []
            var sums: [UInt32] = []
            for (position, set) in sets.enumerated() {
                // If there are several positions, Ceph keeps only the last position's sum.
                sums = [UInt32](repeating: 0, count: sets.count)
                let weights = zip(copy.items, origins).map { item, origin in
                    if item >= 0 { return set.indices.contains(origin) ? set[origin] : 0 }
                    let child = setWeights[key]?[item] ?? []
                    return child.indices.contains(position) ? child[position] : 0
                }
                sums[position] = weights.reduce(0, &+)
                copies.append(weights)
            }
            map.chooseArgs[key, default: CrushChooseArgs()][bucket: copy.id] = CrushChooseArgs.Bucket(
                weightSets: copies)
            setWeights[key, default: [:]][copy.id] = sums
        }
    }
}
