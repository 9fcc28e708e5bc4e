import CephEncoding

/// Checks whether devices could have been chosen by a rule (`CrushWrapper::verify_upmap`). A large cluster
/// has ten thousand upmaps under a few rules, so the buckets that each rule can reach are cached.
package struct UpmapRules {
    private struct Domain: Hashable {
        let rule: Int
        let type: Int32
    }

    private let crush: CrushMap
    /// For each rule and bucket type, the bucket that contains each device.
    private var buckets: [Domain: [Int32: Int32]] = [:]
    private var devicesBelow: [Int32: Set<Int32>] = [:]

    package init(_ crush: CrushMap) { self.crush = crush }

    /// Whether each device is below the rule's start, and no two are in one failure domain.
    package mutating func allow(_ devices: [Int32], rule number: Int, size: Int) -> Bool {
        guard let rule = crush.rule(number) else { return false }
        var root: Int32 = 0
        var cursor = 0
        /// The number of buckets chosen of each type.
        var chosen: [Int32: Int] = [:]
        for step in rule.steps {
            switch step.operation {
            case .take: root = step.argument1
            case .chooseLeafFirstN, .chooseLeafIndep, .chooseFirstN, .chooseIndep:
                let wanted = Int(step.argument1) <= 0 ? Int(step.argument1) + size : Int(step.argument1)
                let type = step.argument2
                chosen[type] = chosen[type] ?? wanted
                guard type != 0 else { continue }
                let domains = domains(of: devices, Domain(rule: number, type: type))
                let isLeafStep =
                    step.operation == .chooseLeafFirstN || step.operation == .chooseLeafIndep
                let isAllowed =
                    isLeafStep ? domains.values.allSatisfy { $0.count <= 1 } : domains.count <= wanted
                guard isAllowed else { return false }
            case .emit:
                guard areBelow(root, devices, &cursor, counts: chosen.values) else { return false }
                chosen = [:]
                root = 0
            default: break
            }
        }
        return true
    }

    /// Groups distinct devices by their bucket of a type, omitting devices that have no such bucket.
    private mutating func domains(of devices: [Int32], _ domain: Domain) -> [Int32: Set<Int32>] {
        let known = buckets[domain] ?? crush.buckets(ofType: domain.type, inRule: domain.rule)
        buckets[domain] = known
        var domains: [Int32: Set<Int32>] = [:]
        for device in devices {
            guard let bucket = known[device] else { continue }
            domains[bucket, default: []].insert(device)
        }
        return domains
    }

    private mutating func areBelow(
        _ root: Int32, _ devices: [Int32], _ cursor: inout Int, counts: some Sequence<Int>
    ) -> Bool {
        guard root < 0 else { return true }
        var count = 1
        for factor in counts { count = count.multipliedReportingOverflow(by: max(0, factor)).partialValue }
        let below = devicesBelow[root] ?? Set(crush.subtree(of: root).lazy.filter { $0 >= 0 })
        devicesBelow[root] = below
        var left = max(0, count)
        while cursor < devices.count, left > 0 {
            guard below.contains(devices[cursor]) else { return false }
            cursor += 1
            left -= 1
        }
        return true
    }
}

extension CrushMap {
    /// Maps each device that a rule can reach to its ancestor of a type, which is a shadow bucket if the rule
    /// uses a device class. If there are several, the first is used.
    public func buckets(ofType type: Int32, inRule number: Int) -> [Int32: Int32] {
        var found: [Int32: Int32] = [:]
        for root in CephSet(rule(number)?.takenItems ?? []) {
            for bucket in descendants(of: root, type: type, withShadows: true) {
                for item in subtree(of: bucket) where item >= 0 && found[item] == nil { found[item] = bucket }
            }
        }
        return found
    }
}
