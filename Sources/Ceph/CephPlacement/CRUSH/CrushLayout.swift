import CephEncoding

/// A bucket in the mapper's layout: fixed size, offsets into flat arrays.
struct CrushFlatBucket {
    /// The bucket's algorithm; 0 for an empty slot.
    var algorithm: UInt8 = 0
    var hash: UInt8 = 0
    var type: Int32 = 0
    var id: Int32 = 0
    var size: Int = 0
    /// The offset of the first item, its weight, and its permutation entry.
    var first: Int = 0
    /// The offset of the first sum (list), straw or tree node.
    var derived: Int = 0
    var nodeCount: Int = 0
    /// Whether any straw2 weight is 2^31 or more, which Ceph treats as negative.
    var hasHugeWeight = false

    var exists: Bool { algorithm != 0 }
}

/// The replacements for one bucket's weights and ids.
struct CrushFlatArgument {
    /// The offset of the first weight set, or -1 to use the bucket's own weights.
    var weights = -1
    /// The offset of the first id, or -1 to use the item ids.
    var ids = -1
    var positions = 0
    var hasHugeWeight = false
}

/// Memory that is written once, while a map is laid out, and then only read.
struct CrushStorage<Element> {
    private(set) var base: UnsafeMutablePointer<Element>
    let count: Int

    init(_ elements: [Element]) {
        count = elements.count
        base = .allocate(capacity: max(1, elements.count))
        base.initialize(from: elements, count: elements.count)
    }

    var pointer: UnsafePointer<Element> { UnsafePointer(base) }

    func free() {
        base.deinitialize(count: count)
        base.deallocate()
    }
}

/// One set of ``CrushChooseArgs``, laid out for a ``CrushMapper``.
///
/// - Note: `@unchecked Sendable` is safe because the memory is not written after `init`.
public final class CrushMapperArguments: @unchecked Sendable {
    let buckets: CrushStorage<CrushFlatArgument>
    let weights: CrushStorage<UInt32>
    let ids: CrushStorage<Int32>

    init(_ args: CrushChooseArgs, of map: CrushMap) {
        var flat = [CrushFlatArgument](repeating: CrushFlatArgument(), count: map.buckets.count)
        var allWeights: [UInt32] = []
        var allIDs: [Int32] = []
        for (index, bucket) in args.buckets {
            guard flat.indices.contains(Int(index)), let owner = map.buckets[Int(index)] else { continue }
            let size = owner.items.count
            var argument = CrushFlatArgument()
            // Ceph would read past the end of a set of the wrong size. Here missing weights count as 0.
            if bucket.weightSets.allSatisfy({ $0.count == size }), !bucket.weightSets.isEmpty {
                argument.weights = allWeights.count
                argument.positions = bucket.weightSets.count
                for weights in bucket.weightSets { allWeights += weights }
                argument.hasHugeWeight = allWeights[argument.weights...].contains { $0 > UInt32(Int32.max) }
            }
            if bucket.ids.count == size, size > 0 {
                argument.ids = allIDs.count
                allIDs += bucket.ids
            }
            flat[Int(index)] = argument
        }
        buckets = CrushStorage(flat)
        weights = CrushStorage(allWeights)
        ids = CrushStorage(allIDs)
    }

    deinit {
        buckets.free()
        weights.free()
        ids.free()
    }
}
