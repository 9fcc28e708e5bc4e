import CephCommon
import CephEncoding

extension CrushMap {
    /// The map as text, as a release's `crushtool -d` prints it; ``init(text:)`` reads it back.
    /// - Throws: ``CrushEditError`` if the buckets form a cycle or a rule starts from an item without a name.
    public func decompiled(at release: CephRelease) throws -> String {
        var text = CrushTextWriter(map: self, release: release)
        try text.write()
        return text.output
    }
}

/// Writes a map's text.
private struct CrushTextWriter {
    let map: CrushMap
    /// Whether to use the format of quincy and later: rules have no sizes, and weights have two more
    /// decimals.
    private let isModern: Bool
    var output = "# begin crush map\n"

    init(map: CrushMap, release: CephRelease) {
        self.map = map
        isModern = release >= .quincy
    }

    mutating func write() throws {
        writeTunables()
        output += "\n# devices\n"
        for id in 0..<max(0, map.maxDevices) {
            guard let name = map.itemNames[id] else { continue }
            output += "device \(id) \(name)\(classSuffix(map.className(of: id)))\n"
        }
        output += "\n# types\n"
        for (id, name) in map.namedTypes(unnamedDevice: "osd") { output += "type \(id) \(name)\n" }
        output += "\n# buckets\n"
        for bucket in try bucketsFromTheLeaves() { write(bucket) }
        output += "\n# rules\n"
        for (number, rule) in map.rules.enumerated() {
            if let rule { try write(rule, number) }
        }
        if !map.chooseArgs.isEmpty {
            output += "\n# choose_args\n"
            for (key, args) in map.chooseArgs { write(args, key) }
        }
        output += "\n# end crush map\n"
    }

    /// Writes the tunables that differ from the legacy values, which the compiler assumes.
    private mutating func writeTunables() {
        let (mine, legacy) = (map.tunables, CrushTunables.legacy)
        func line(_ name: String, _ value: some FixedWidthInteger, _ unless: some FixedWidthInteger) -> String
        {
            value == unless ? "" : "tunable \(name) \(value)\n"
        }
        // Ceph prints all tunables except the last as signed integers.
        func int(_ value: UInt32) -> Int32 { Int32(bitPattern: value) }
        output += line("choose_local_tries", int(mine.chooseLocalTries), legacy.chooseLocalTries)
        output += line(
            "choose_local_fallback_tries", int(mine.chooseLocalFallbackTries), legacy.chooseLocalFallbackTries
        )
        output += line("choose_total_tries", int(mine.chooseTotalTries), legacy.chooseTotalTries)
        output += line(
            "chooseleaf_descend_once", int(mine.chooseLeafDescendOnce), legacy.chooseLeafDescendOnce)
        output += line("chooseleaf_vary_r", mine.chooseLeafVaryR, legacy.chooseLeafVaryR)
        output += line("chooseleaf_stable", mine.chooseLeafStable, legacy.chooseLeafStable)
        output += line("straw_calc_version", mine.strawCalcVersion, legacy.strawCalcVersion)
        output += line("allowed_bucket_algs", mine.allowedBucketAlgorithms, legacy.allowedBucketAlgorithms)
        output += line("msr_descents", int(mine.msrDescents), legacy.msrDescents)
        output += line("msr_collision_tries", int(mine.msrCollisionTries), legacy.msrCollisionTries)
    }

    private func classSuffix(_ name: String?) -> String { name.map { " class \($0)" } ?? "" }

    private func itemName(_ id: Int32) -> String {
        map.itemNames[id] ?? (id >= 0 ? "device\(id)" : "bucket\(-1 - id)")
    }

    private func typeName(_ id: Int32) -> String { map.typeNames[id] ?? (id == 0 ? "device" : "type\(id)") }

    /// Formats a weight in decimal. As in Ceph, it is treated as signed and converted to single precision.
    private func decimal(_ weight: UInt32) -> String {
        CephNumber.fixed(Double(Float(Int32(bitPattern: weight)) / 0x10000), precision: isModern ? 5 : 3)
    }

    /// Returns each bucket once, after all buckets that it contains, because definitions must precede their
    /// use.
    private func bucketsFromTheLeaves() throws -> [CrushBucket] {
        var order: [CrushBucket] = []
        var finished: Set<Int32> = []
        var open: Set<Int32> = []
        for start in map.existingBuckets {
            var path: [(bucket: CrushBucket, next: Int)] = finished.contains(start.id) ? [] : [(start, 0)]
            open.insert(start.id)
            while let (bucket, next) = path.last {
                guard next < bucket.items.count else {
                    path.removeLast()
                    open.remove(bucket.id)
                    if finished.insert(bucket.id).inserted { order.append(bucket) }
                    continue
                }
                path[path.count - 1].next += 1
                guard let child = map.bucket(bucket.items[next]), !finished.contains(child.id) else {
                    continue
                }
                guard open.insert(child.id).inserted else {
                    throw CrushEditError(
                        .loop, "bucket \(bucket.id) contains bucket \(child.id), which contains it")
                }
                path.append((child, 0))
            }
        }
        return order
    }

    private mutating func write(_ bucket: CrushBucket) {
        // Skip shadow buckets, whose names are not valid in the text format.
        if let name = map.itemNames[bucket.id], !CrushMap.isValidName(name) { return }
        let unchanging = "\t\t# do not change unnecessarily\n"
        output += "\(typeName(Int32(bucket.type))) \(itemName(bucket.id)) {\n\tid \(bucket.id)\(unchanging)"
        for (deviceClass, shadow) in map.shadowBuckets[bucket.id] ?? [:] {
            output += "\tid \(shadow) class \(map.classNames[deviceClass] ?? "\(deviceClass)")\(unchanging)"
        }
        output += "\t# weight \(decimal(bucket.weight))\n\talg \(bucket.algorithm.name)"
        switch bucket.algorithm {
        case .uniform: output += "\t# do not change bucket size (\(bucket.items.count)) unnecessarily"
        case .list: output += "\t# add new items at the end; do not change order unnecessarily"
        case .tree: output += "\t# do not change pos for existing items unnecessarily"
        case .straw, .straw2: break
        }
        output += "\n\thash \(bucket.hash)\t# \(CrushBucket.hashName(bucket.hash))\n"
        let hasPositions = bucket.algorithm == .uniform || bucket.algorithm == .tree
        for (position, item) in bucket.items.enumerated() {
            output += "\titem \(itemName(item)) weight \(decimal(bucket.itemWeight(at: position)))"
            output += hasPositions ? " pos \(position)\n" : "\n"
        }
        output += "}\n"
    }

    private mutating func write(_ rule: CrushRule, _ number: Int) throws {
        output += "rule \(map.ruleNames[Int32(number)] ?? "") {\n\tid \(number)\n"
        if !isModern && Int(rule.ruleset) != number {
            output += "\t# WARNING: ruleset \(rule.ruleset) != id \(number); "
            output += "this will not recompile to the same map\n"
        }
        output += "\ttype \(CrushRule.typeNames.first { $0.type == rule.type }?.name ?? "\(rule.type)")\n"
        if !isModern { output += "\tmin_size \(rule.minSize)\n\tmax_size \(rule.maxSize)\n" }
        for step in rule.steps {
            if let text = try stepText(step) { output += "\tstep \(text)\n" }
        }
        output += "}\n"
    }

    /// The text of a step; nil if the language has no keyword for it.
    private func stepText(_ step: CrushRule.Step) throws -> String? {
        if let keyword = CrushRule.Operation.settings.first(where: { $0.operation == step.operation })?
            .keyword
        {
            return "\(keyword) \(step.argument1)"
        }
        func choose(_ words: String) -> String {
            "\(words) \(step.argument1) type \(typeName(step.argument2))"
        }
        switch step.operation {
        case .noop: return "noop"
        case .take: return try "take \(takeText(step.argument1))"
        case .emit: return "emit"
        case .chooseFirstN: return choose("choose firstn")
        case .chooseIndep: return choose("choose indep")
        case .chooseLeafFirstN: return choose("chooseleaf firstn")
        case .chooseLeafIndep: return choose("chooseleaf indep")
        case .chooseMSR: return choose("choosemsr")
        default: return nil
        }
    }

    private func takeText(_ item: Int32) throws -> String {
        guard let (original, deviceClass) = map.splitShadow(item) else {
            throw CrushEditError(.invalid, "a rule starts from item \(item), which does not exist")
        }
        guard let deviceClass else { return itemName(item) }
        return itemName(original) + classSuffix(map.classNames[deviceClass])
    }

    private mutating func write(_ args: CrushChooseArgs, _ key: Int64) {
        output += "choose_args \(UInt64(bitPattern: key)) {\n"
        for (index, bucket) in args.buckets {
            output += "  {\n    bucket_id \(-1 - index)\n"
            if !bucket.weightSets.isEmpty {
                output += "    weight_set [\n"
                for weights in bucket.weightSets {
                    output += "      [ " + weights.map { decimal($0) + " " }.joined() + "]\n"
                }
                output += "    ]\n"
            }
            if !bucket.ids.isEmpty {
                output += "    ids [ " + bucket.ids.map { "\($0) " }.joined() + "]\n"
            }
            output += "  }\n"
        }
        output += "}\n"
    }
}

extension CrushRule.Operation {
    /// The steps that set one number, with their keywords.
    static let settings: [(keyword: String, operation: CrushRule.Operation)] = [
        ("set_choose_tries", .setChooseTries),
        ("set_choose_local_tries", .setChooseLocalTries),
        ("set_choose_local_fallback_tries", .setChooseLocalFallbackTries),
        ("set_chooseleaf_tries", .setChooseLeafTries),
        ("set_chooseleaf_vary_r", .setChooseLeafVaryR),
        ("set_chooseleaf_stable", .setChooseLeafStable),
        ("set_msr_descents", .setMSRDescents),
        ("set_msr_collision_tries", .setMSRCollisionTries),
    ]
}

extension CrushRule {
    /// The types of rules with their keywords.
    static let typeNames: [(name: String, type: UInt8)] = [
        ("replicated", replicated), ("erasure", erasure), ("msr_firstn", msrFirstN), ("msr_indep", msrIndep),
    ]
}
