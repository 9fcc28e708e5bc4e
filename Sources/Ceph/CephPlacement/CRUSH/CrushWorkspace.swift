/// Scratch memory for ``CrushMapper``, which one thread reuses for many mappings.
public final class CrushWorkspace {
    /// The mapper whose buckets the permutations belong to.
    private(set) var mapper: CrushMapper?
    /// The cached permutation of each uniform or retried bucket. It is valid for `input`, and its first
    /// `done` entries are computed.
    private(set) var permutations: UnsafeMutablePointer<UInt32>
    private(set) var done: UnsafeMutablePointer<UInt32>
    private(set) var input: UnsafeMutablePointer<UInt32>
    /// One hash per item of the largest bucket.
    private(set) var hashes: UnsafeMutablePointer<UInt32>
    /// The scratch vectors, each of `width` items.
    private(set) var vectors: UnsafeMutablePointer<Int32>
    private(set) var width = 0
    /// The number of items that the next mapping may examine. It shrinks each time a mapping gives up; otherwise a
    /// hostile map could take a second for every PG.
    private(set) var effortLimit = 0
    /// The total number of items that all mappings have examined.
    private(set) var spent = 0

    public init() {
        permutations = .allocate(capacity: 1)
        done = .allocate(capacity: 1)
        input = .allocate(capacity: 1)
        hashes = .allocate(capacity: 1)
        vectors = .allocate(capacity: 1)
    }

    deinit { free() }

    private func free() {
        permutations.deallocate()
        done.deallocate()
        input.deallocate()
        hashes.deallocate()
        vectors.deallocate()
    }

    /// Allocates memory for a mapper's buckets and for results of `width` items.
    @inline(__always)
    func prepare(for mapper: CrushMapper, width: Int) {
        guard self.mapper !== mapper || self.width < width else { return }
        grow(for: mapper, width: width)
    }

    /// Records that a mapping has finished with a remaining budget of `left` items.
    @inline(__always)
    func finish(left: Int) {
        spent &+= effortLimit &- left
        if left <= 0 { effortLimit = max(min(effortLimit, 1 << 12), effortLimit / 16) }
    }

    private func grow(for mapper: CrushMapper, width: Int) {
        free()
        let buckets = max(1, mapper.buckets.count)
        permutations = .allocate(capacity: max(1, mapper.items.count))
        permutations.initialize(repeating: 0, count: max(1, mapper.items.count))
        done = .allocate(capacity: buckets)
        done.initialize(repeating: 0, count: buckets)
        input = .allocate(capacity: buckets)
        input.initialize(repeating: 0, count: buckets)
        hashes = .allocate(capacity: max(1, mapper.largestBucket))
        hashes.initialize(repeating: 0, count: max(1, mapper.largestBucket))
        vectors = .allocate(capacity: max(1, mapper.vectorCount * width))
        vectors.initialize(repeating: 0, count: max(1, mapper.vectorCount * width))
        if self.mapper !== mapper { effortLimit = mapper.effortLimit }
        self.mapper = mapper
        self.width = width
    }
}
