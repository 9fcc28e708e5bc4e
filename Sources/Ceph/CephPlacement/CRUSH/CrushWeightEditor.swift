import CephEncoding

/// Changes weights in a fixed hierarchy, and propagates the sums up the tree.
///
/// Ceph visits every bucket at each step. As a side effect, that creates missing weight sets and corrects all their sums. The
/// editor gives the same result, but makes each of those passes once, and then follows an index of parents.
struct CrushWeightEditor {
    private(set) var map: CrushMap
    private let allBuckets: [Int32]
    /// The buckets that contain each bucket, in the order of ``allBuckets``.
    private var parents: [Int32: [Int32]] = [:]
    /// The keys of the choose_args in which every bucket has a weight set.
    private var completeSets: Set<Int64> = []
    private var areSumsCorrect = false

    init(_ map: CrushMap) {
        self.map = map
        allBuckets = map.buckets.indices.filter { map.buckets[$0] != nil }.map { -1 - Int32($0) }
        for id in allBuckets {
            for item in map.children(of: id) where item < 0 && parents[item]?.last != id {
                parents[item, default: []].append(id)
            }
        }
    }

    /// Sets an item's weight in every bucket that holds it, and returns their number.
    mutating func adjust(_ item: Int32, to weight: UInt32, _ updatesSets: Bool, depth: Int = 0) -> Int {
        // A depth above the number of buckets means a cycle.
        guard depth <= map.buckets.count else { return 0 }
        defer { areSumsCorrect = true }
        let owners = item < 0 && areSumsCorrect ? parents[item] ?? [] : allBuckets
        return owners.count { adjust(item, to: weight, in: $0, updatesSets, depth: depth) }
    }

    /// Sets an item's weight in one bucket, and returns whether the bucket holds the item.
    mutating func adjust(_ item: Int32, to weight: UInt32, in id: Int32, _ updatesSets: Bool, depth: Int = 0)
        -> Bool
    {
        let isHeld = set(item, to: weight, in: id, updatesSets)
        // A bucket's entry in a weight set is a sum, which has just been overwritten.
        if isHeld, item < 0, updatesSets { areSumsCorrect = false }
        if isHeld, let sum = map.bucket(id)?.weight { _ = adjust(id, to: sum, false, depth: depth + 1) }
        for key in map.chooseArgs.keys where isHeld || !areSumsCorrect {
            guard let sets = map.chooseArgs[key]?[bucket: id]?.weightSets, !sets.isEmpty else { continue }
            _ = adjustSet(key, of: id, to: sets.map { $0.reduce(0, &+) })
        }
        return isHeld
    }

    /// Sets the weight of every device below a bucket, and returns their number.
    mutating func adjustDevices(below root: Int32, to weight: UInt32, _ updatesSets: Bool) -> Int {
        var count = 0
        for id in map.subtree(of: root) where id < 0 {
            let devices = map.children(of: id).filter { $0 >= 0 }
            for device in devices {
                // Missing weight sets start from the weights after the very first change.
                let propagates = count == 0 || device == devices.last
                _ =
                    propagates
                    ? adjust(device, to: weight, in: id, updatesSets)
                    : set(device, to: weight, in: id, updatesSets)
                count += 1
            }
        }
        return count
    }

    private mutating func set(_ item: Int32, to weight: UInt32, in id: Int32, _ updatesSets: Bool) -> Bool {
        let items = map.children(of: id)
        guard items.contains(item) else { return false }
        let version = map.tunables.strawCalcVersion
        map.withBucket(id) { $0.adjust(item, weight: weight, strawCalcVersion: version) }
        for key in map.chooseArgs.keys where updatesSets {
            guard var argument = map.chooseArgs[key]?[bucket: id] else { continue }
            _ = argument.set(item, of: items, to: argument.weightSets.map { _ in weight })
            map.chooseArgs[key, default: CrushChooseArgs()][bucket: id] = argument
        }
        return true
    }

    // MARK: Weight sets

    /// Sets an item's weights in one set of arguments, and returns the number of changes.
    mutating func adjustSet(_ key: Int64, of item: Int32, to weights: [UInt32], depth: Int = 0) -> Int {
        guard map.chooseArgs.contains(key), depth <= map.buckets.count else { return 0 }
        defer { completeSets.insert(key) }
        let owners = item < 0 && completeSets.contains(key) ? parents[item] ?? [] : allBuckets
        return owners.reduce(0) { $0 + adjustSet(key, in: $1, of: item, to: weights, depth: depth) }
    }

    private mutating func adjustSet(
        _ key: Int64, in id: Int32, of item: Int32, to weights: [UInt32], depth: Int
    ) -> Int {
        var argument = map.chooseArgs[key]?[bucket: id] ?? CrushChooseArgs.Bucket()
        var changes = 0
        if argument.weightSets.isEmpty, let owner = map.bucket(id) {
            argument.weightSets = Array(
                repeating: owner.itemWeights, count: map.chooseArgs[key]?.positions ?? 1)
            changes += 1
        }
        let fits = argument.weightSets.count == weights.count
        if fits { changes += argument.set(item, of: map.children(of: id), to: weights) }
        guard changes > 0 else { return 0 }
        map.chooseArgs[key, default: CrushChooseArgs()][bucket: id] = argument
        guard fits else { return 0 }
        _ = adjustSet(key, of: id, to: argument.weightSets.map { $0.reduce(0, &+) }, depth: depth + 1)
        return changes
    }
}

extension CrushChooseArgs.Bucket {
    /// Sets an item's weight for each position, and returns how often the item occurs in `items`.
    fileprivate mutating func set(_ item: Int32, of items: [Int32], to weights: [UInt32]) -> Int {
        var count = 0
        for index in items.indices where items[index] == item {
            for (position, weight) in weights.enumerated() where weightSets[position].indices.contains(index)
            {
                weightSets[position][index] = weight
            }
            count += 1
        }
        return count
    }
}
