import CephCommon
import CephEncoding

/// The encoding has no envelope. It consists of magic, sizes, buckets, rules, names, and then the optional
/// fields that each release added (`CrushWrapper::encode`).
extension CrushMap: CephCodable {
    public static let magic: UInt32 = 0x0001_0000

    public init(from decoder: inout CephDecoder) throws {
        let magic = try decoder.decode("magic", as: UInt32.self)
        guard magic == Self.magic else {
            throw decoder.failure("expected CRUSH's magic 0x10000, found \(magic)")
        }
        self.init(tunables: .legacy)
        let bucketCount = try decoder.integer(Int32.self)
        let ruleCount = try decoder.integer(UInt32.self)
        maxDevices = try decoder.decode("max_devices")
        // Even an empty bucket or rule slot takes four bytes, which bounds the counts.
        let slots = decoder.remaining / 4
        guard bucketCount >= 0, Int(bucketCount) <= slots, Int(ruleCount) <= slots else {
            throw decoder.failure(
                "\(bucketCount) buckets and \(ruleCount) rules, but only \(decoder.remaining) bytes are left")
        }
        for index in 0..<Int(bucketCount) {
            buckets.append(try decoder.field("buckets[\(index)]") { try Self.slot(index, from: &$0) })
        }
        for index in 0..<Int(ruleCount) {
            rules.append(
                try decoder.field("rules[\(index)]") { try Self.isPresent(&$0) ? CrushRule(from: &$0) : nil })
        }
        typeNames = try decoder.field("type_map", Self.names)
        itemNames = try decoder.field("name_map", Self.names)
        ruleNames = try decoder.field("rule_name_map", Self.names)
        tunables = try CrushTunables(trailing: &decoder)
        try decodeClasses(&decoder)
        try decodeChooseArgs(&decoder)
        if decoder.remaining > 0 {
            tunables.msrDescents = try decoder.decode("msr_descents")
            tunables.msrCollisionTries = try decoder.decode("msr_collision_tries")
            unknownTail = decoder.rest()
        }
        guard repairChooseArgs(limit: 1 << 22) else {
            throw decoder.failure("the weight sets do not match the bucket sizes")
        }
        finalize()
        guard maxDevices <= Self.deviceLimit else {
            throw decoder.failure(
                "device \(maxDevices - 1) is beyond the highest number, \(Self.deviceLimit - 1)")
        }
    }

    private static func slot(_ index: Int, from decoder: inout CephDecoder) throws -> CrushBucket? {
        guard let bucket = try CrushBucket.decodeSlot(from: &decoder) else { return nil }
        guard Int(bucket.id) == -1 - index else {
            throw decoder.failure("bucket \(bucket.id) is in the slot of bucket \(-1 - index)")
        }
        return bucket
    }

    private static func isPresent(_ decoder: inout CephDecoder) throws -> Bool {
        try decoder.integer(UInt32.self) != 0
    }

    /// Decodes a name map. Keys have 32 bits, or 64 in some old releases. No name is empty, so a length of
    /// zero must be the upper half of a 64-bit key.
    private static func names(_ decoder: inout CephDecoder) throws -> CephMap<Int32, String> {
        var pairs: [(key: Int32, value: String)] = []
        for _ in 0..<(try decoder.count(minimumSize: 8)) {
            let key = try decoder.integer(Int32.self)
            var length = try decoder.integer(UInt32.self)
            if length == 0 { length = try decoder.integer() }
            pairs.append((key, try decoder.withSpan(Int(length)) { String(cephBytes: $0) }))
        }
        return CephMap(inAnyOrder: pairs)
    }

    private mutating func decodeClasses(_ decoder: inout CephDecoder) throws {
        guard decoder.remaining > 0 else { return }
        itemClasses = try decoder.field("class_map") { CephMap(inAnyOrder: try Self.pairs(&$0)) }
        classNames = try decoder.field("class_name") { decoder in
            var pairs: [(key: Int32, value: String)] = []
            for _ in 0..<(try decoder.count(minimumSize: 8)) {
                pairs.append((try decoder.integer(), try String(from: &decoder)))
            }
            return CephMap(inAnyOrder: pairs)
        }
        shadowBuckets = try decoder.field("class_bucket") { decoder in
            var pairs: [(key: Int32, value: CephMap<Int32, Int32>)] = []
            for _ in 0..<(try decoder.count(minimumSize: 8)) {
                pairs.append((try decoder.integer(), CephMap(inAnyOrder: try Self.pairs(&decoder))))
            }
            return CephMap(inAnyOrder: pairs)
        }
    }

    private static func pairs(_ decoder: inout CephDecoder) throws -> [(key: Int32, value: Int32)] {
        var pairs: [(key: Int32, value: Int32)] = []
        for _ in 0..<(try decoder.count(minimumSize: 8)) {
            pairs.append((try decoder.integer(), try decoder.integer()))
        }
        return pairs
    }

    private mutating func decodeChooseArgs(_ decoder: inout CephDecoder) throws {
        guard decoder.remaining > 0 else { return }
        var pairs: [(key: Int64, value: CrushChooseArgs)] = []
        for index in 0..<(try decoder.count(minimumSize: 12)) {
            let bucketCount = buckets.count
            try decoder.field("choose_args[\(index)]") { decoder in
                let key = try decoder.integer(Int64.self)
                pairs.append((key, try CrushChooseArgs(from: &decoder, bucketCount: bucketCount)))
            }
        }
        chooseArgs = CephMap(inAnyOrder: pairs)
        for (key, args) in pairs {
            for (index, bucket) in args.buckets where !bucket.ids.isEmpty {
                guard bucket.ids.count == buckets[Int(index)]?.items.count else {
                    throw decoder.failure(
                        "choose_args \(key) has \(bucket.ids.count) ids for bucket \(-1 - index)")
                }
            }
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        let isLuminous = encoder.features.contains(.serverLuminous)
        encoder.integer(Self.magic)
        encoder.integer(Int32(truncatingIfNeeded: buckets.count))
        encoder.integer(UInt32(truncatingIfNeeded: rules.count))
        encoder.integer(maxDevices)
        // For a reader without weight set support, the map's only weight set replaces the bucket weights.
        let merged = isLuminous ? nil : chooseArgs.first?.value
        for (index, bucket) in buckets.enumerated() {
            let replaced = merged?.buckets[Int32(truncatingIfNeeded: index)]?.weightSets.first
            if let bucket {
                bucket.encodeSlot(into: &encoder, replaced: replaced)
            } else {
                encoder.integer(UInt32(0))
            }
        }
        for (number, rule) in rules.enumerated() {
            encoder.integer(UInt32(rule == nil ? 0 : 1))
            guard var rule else { continue }
            if encoder.features.contains(.serverQuincy) {
                // These fields are obsolete, so Ceph writes fixed values.
                rule.ruleset = UInt8(truncatingIfNeeded: number)
                (rule.minSize, rule.maxSize) = (1, 100)
            }
            rule.encode(into: &encoder)
        }
        typeNames.encode(into: &encoder)
        itemNames.encode(into: &encoder)
        ruleNames.encode(into: &encoder)
        tunables.encode(into: &encoder)
        guard isLuminous else { return }
        itemClasses.encode(into: &encoder)
        classNames.encode(into: &encoder)
        shadowBuckets.encode(into: &encoder)
        chooseArgs.encode(into: &encoder)
        guard encoder.features.contains(.crushMSR) else { return }
        encoder.integer(tunables.msrDescents)
        encoder.integer(tunables.msrCollisionTries)
        encoder.raw(unknownTail)
    }
}

extension CrushMap: CephRecord {
    public static let cephTypeName = "CrushWrapper"
}

extension CrushMap {
    /// An edited map with the corrections that decoding makes.
    package var normalized: CrushMap {
        var crush = self
        crush.repairChooseArgs()
        crush.finalize()
        return crush
    }

    /// Drops the arguments of buckets that no longer exist or are not straw2, and resizes weight sets to
    /// match their buckets (`CrushWrapper::update_choose_args`). Some old releases wrote such maps.
    /// - Parameter limit: the maximum number of weights to allocate, as a defence against hostile maps.
    /// - Returns: whether the repair stayed within the limit.
    @discardableResult
    mutating func repairChooseArgs(limit: Int = .max) -> Bool {
        var budget = limit
        for (key, args) in chooseArgs {
            let positions = args.positions
            var pairs: [(Int32, CrushChooseArgs.Bucket)] = []
            for (index, var bucket) in args.buckets {
                guard buckets.indices.contains(Int(index)), let owner = buckets[Int(index)],
                    owner.algorithm == .straw2
                else { continue }
                let size = owner.items.count
                if bucket.weightSets.count == positions {
                    for position in bucket.weightSets.indices where bucket.weightSets[position].count != size
                    {
                        budget -= size
                        guard budget >= 0 else { return false }
                        let kept = bucket.weightSets[position].prefix(size)
                        bucket.weightSets[position] = kept + [UInt32](repeating: 0, count: size - kept.count)
                    }
                }
                pairs.append((index, bucket))
            }
            chooseArgs[key] = CrushChooseArgs(CephMap(pairs))
        }
        return true
    }
}
