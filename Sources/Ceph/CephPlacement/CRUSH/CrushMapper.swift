/// Maps inputs to devices by a CRUSH map's rules (`crush_do_rule` in src/crush/mapper.c).
///
/// The map is laid out in flat memory once; after that a mapping allocates nothing. A mapper may be shared by
/// threads, each with a ``CrushWorkspace`` of its own.
///
/// - Note: `@unchecked Sendable` is safe because the memory is not written after `init`.
public final class CrushMapper: @unchecked Sendable {
    /// The marker for a position of an indep result that could not be filled.
    public static let none: Int32 = 0x7fff_ffff
    /// The marker for a position that is not decided yet. It never appears in a result.
    static let undefined: Int32 = 0x7fff_fffe

    /// The number of items that a mapping examines before it gives up. Valid maps need far fewer; the limit
    /// keeps a hostile map, for example one with billions of tries, from hanging its reader. A workspace
    /// lowers the limit each time a mapping gives up.
    public static let effortLimit = 1 << 25

    let buckets: CrushStorage<CrushFlatBucket>
    let items: CrushStorage<Int32>
    let itemWeights: CrushStorage<UInt32>
    let derived: CrushStorage<UInt32>
    let logarithms: CrushStorage<UInt64>
    let largestBucket: Int
    let maxDevices: Int32
    let tunables: CrushTunables
    let rules: [CrushRule?]
    /// The number of scratch vectors that a mapping needs.
    let vectorCount: Int
    let effortLimit: Int
    private let arguments: [Int64: CrushMapperArguments]

    public init(_ map: CrushMap, effortLimit: Int = CrushMapper.effortLimit) {
        self.effortLimit = effortLimit
        var flat: [CrushFlatBucket] = []
        var items: [Int32] = []
        var weights: [UInt32] = []
        var derived: [UInt32] = []
        for bucket in map.buckets {
            guard let bucket else {
                flat.append(CrushFlatBucket())
                continue
            }
            var entry = CrushFlatBucket(
                algorithm: bucket.algorithm.rawValue, hash: bucket.hash, type: Int32(bucket.type),
                id: bucket.id,
                size: bucket.items.count, first: items.count, derived: derived.count)
            items += bucket.items
            weights += bucket.itemWeights
            // Pad or truncate each list to the number of items, even in a malformed bucket.
            func fitted(_ list: [UInt32]) -> [UInt32] {
                list.prefix(entry.size) + [UInt32](repeating: 0, count: max(0, entry.size - list.count))
            }
            switch bucket.weights {
            case .list(_, let sums): derived += fitted(sums)
            case .straw(_, let straws): derived += fitted(straws)
            case .tree(let nodes):
                entry.nodeCount = nodes.count
                derived += nodes
            case .straw2: entry.hasHugeWeight = weights[entry.first...].contains { $0 > UInt32(Int32.max) }
            case .uniform: break
            }
            flat.append(entry)
        }
        largestBucket = flat.map(\.size).max() ?? 0
        buckets = CrushStorage(flat)
        self.items = CrushStorage(items)
        itemWeights = CrushStorage(weights)
        self.derived = CrushStorage(derived)
        logarithms = CrushStorage(CrushLogarithm.tables)
        maxDevices = map.maxDevices
        tunables = map.tunables
        rules = map.rules
        vectorCount = map.rules.lazy.map { $0?.vectorCount ?? 3 }.max() ?? 3
        arguments = Dictionary(
            uniqueKeysWithValues: map.chooseArgs.map { ($0.key, CrushMapperArguments($0.value, of: map)) })
    }

    deinit {
        buckets.free()
        items.free()
        itemWeights.free()
        derived.free()
        logarithms.free()
    }

    /// The weight sets for a pool, or the default sets if it has none; nil to use the buckets' own weights.
    public func arguments(forPool pool: Int64) -> CrushMapperArguments? {
        arguments[pool] ?? arguments[CrushChooseArgs.defaultIndex]
    }

    /// Returns the items that a rule selects for an input.
    /// - Parameters:
    ///   - resultMax: the maximum number of items.
    ///   - weights: for each device, the share of its mappings that it accepts, in 16.16 fixed point:
    ///   `0x10000` for all, 0 for none (out). A device without an entry is out.
    ///   - arguments: the result of this mapper's ``arguments(forPool:)``.
    /// - Returns: the devices, with ``none`` for each position of an indep rule that could not be filled.
    public func map(
        rule: Int, x: Int32, resultMax: Int, weights: [UInt32], arguments: CrushMapperArguments? = nil,
        workspace: CrushWorkspace
    ) -> [Int32] {
        guard resultMax > 0 else { return [] }
        return weights.withUnsafeBufferPointer { weights in
            Array(unsafeUninitializedCapacity: resultMax) { buffer, count in
                count = map(
                    rule: rule, x: x, into: buffer, weights: weights, arguments: arguments,
                    workspace: workspace)
            }
        }
    }

    /// Maps an input to devices without allocating.
    /// - Parameter result: the output buffer; its size is the maximum number of items.
    /// - Returns: the number of items written.
    public func map(
        rule: Int, x: Int32, into result: UnsafeMutableBufferPointer<Int32>,
        weights: UnsafeBufferPointer<UInt32>,
        arguments: CrushMapperArguments? = nil, workspace: CrushWorkspace
    ) -> Int {
        guard rules.indices.contains(rule), let rule = rules[rule], let output = result.baseAddress,
            arguments == nil || arguments?.buckets.count == buckets.count
        else { return 0 }
        workspace.prepare(for: self, width: result.count)
        var chooser = CrushChooser(
            self, x: x, weights: weights, arguments: arguments, workspace: workspace)
        return withExtendedLifetime((self, arguments, workspace)) {
            let resultMax = Int32(clamping: result.count)
            let count =
                rule.isMultiStep
                ? chooser.runMultiStep(rule, result: output, resultMax: resultMax)
                : chooser.run(rule.steps, result: output, resultMax: resultMax)
            workspace.finish(left: chooser.effort)
            return count
        }
    }
}
