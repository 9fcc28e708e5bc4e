import CephEncoding

/// Replacement weights and hash ids for some buckets, which apply to one pool or to all pools
/// (`crush_choose_arg_map` in src/crush/crush.h).
public struct CrushChooseArgs: Hashable, Sendable {
    /// The replacements for one straw2 bucket's weights and ids.
    public struct Bucket: Hashable, Sendable {
        /// One list of item weights per result position. The last list also applies to all later positions.
        public var weightSets: [[UInt32]]
        /// The ids to hash instead of the item ids; empty to hash the item ids.
        public var ids: [Int32]

        public init(weightSets: [[UInt32]] = [], ids: [Int32] = []) {
            self.weightSets = weightSets
            self.ids = ids
        }

        public var isEmpty: Bool { weightSets.isEmpty && ids.isEmpty }
    }

    /// The key for pools that have no arguments of their own.
    public static let defaultIndex: Int64 = -1

    /// The replacements by bucket index (`-1 - id`). No entry is empty.
    public var buckets: CephMap<Int32, Bucket>

    public init(_ buckets: CephMap<Int32, Bucket> = [:]) { self.buckets = buckets }

    /// The arguments of the bucket with this (negative) id.
    public subscript(bucket id: Int32) -> Bucket? {
        get { buckets[-1 &- id] }
        set { buckets[-1 &- id] = newValue?.isEmpty == true ? nil : newValue }
    }

    /// The number of positions in the weight sets, taken from the first bucket that has any; 1 if none has.
    public var positions: Int { buckets.first { !$0.value.weightSets.isEmpty }?.value.weightSets.count ?? 1 }
}

extension CrushChooseArgs.Bucket: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        // An encoded weight set takes at least the four bytes of its length.
        let positions = try decoder.count(minimumSize: 4)
        weightSets = try decoder.array(count: positions)
        ids = try decoder.decode("ids")
    }

    public func encode(into encoder: inout CephEncoder) {
        weightSets.encode(into: &encoder)
        ids.encode(into: &encoder)
    }
}

extension CrushChooseArgs: CephEncodable {
    /// - Parameter bucketCount: the size of the map's bucket array, to which all arguments must refer.
    init(from decoder: inout CephDecoder, bucketCount: Int) throws {
        var found: [(key: Int32, value: Bucket)] = []
        for _ in 0..<(try decoder.count(minimumSize: 12)) {
            let index = try decoder.integer(UInt32.self)
            guard let position = Int32(exactly: index), Int(position) < bucketCount else {
                throw decoder.failure(
                    "choose_args refer to bucket index \(index), but the map has \(bucketCount) buckets")
            }
            let bucket = try decoder.decode("bucket", as: Bucket.self)
            if !bucket.isEmpty { found.append((position, bucket)) }
        }
        buckets = CephMap(inAnyOrder: found)
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.count(buckets.count)
        for (index, bucket) in buckets {
            encoder.integer(UInt32(bitPattern: index))
            bucket.encode(into: &encoder)
        }
    }
}
