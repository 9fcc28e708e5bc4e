import CephCommon
import CephEncoding
import CephPlacement

/// A walk through the hierarchy, each bucket before its contents (src/crush/CrushTreeDumper.h). The contents
/// are sorted by class and name.
struct CrushTree: Sendable {
    struct Node: Sendable {
        let id: Int32
        /// The id of the parent bucket; 0 for a root.
        let parent: Int32
        let depth: Int
        /// The weight that the parent has for this item.
        let weight: UInt32
        /// The ids of the children, in reverse order.
        var children: [Int32] = []
    }

    let crush: CrushMap
    private(set) var nodes: [Node] = []
    /// All items that were visited.
    private(set) var touched: Set<Int32> = []

    /// The maximum number of times that one bucket's contents are shown.
    private static let maxExpansions = 100

    /// - Parameters:
    ///   - roots: the nodes to begin with.
    ///   - hasEmptyBuckets: whether to show buckets without a device that `includes` accepts.
    ///   - includes: decides which devices are shown.
    init(
        _ crush: CrushMap, roots: [Int32], hasEmptyBuckets: Bool = true,
        includes: (Int32) -> Bool = { _ in true }
    ) {
        self.crush = crush
        func isShown(_ item: Int32) -> Bool {
            if item >= 0 { return includes(item) }
            return hasEmptyBuckets || crush.subtree(of: item).contains { $0 >= 0 && includes($0) }
        }
        var expanded: [Int32: Int] = [:]
        for root in roots where isShown(root) {
            var waiting = [Node(id: root, parent: 0, depth: 0, weight: crush.bucket(root)?.weight ?? 0)]
            while var node = waiting.popLast() {
                touched.insert(node.id)
                // A cycle ends when the depth exceeds the number of buckets.
                // The expansion limit bounds buckets with several parents, which double the nodes at each level.
                if let bucket = crush.bucket(node.id), node.depth <= crush.buckets.count,
                    expanded[node.id, default: 0] < Self.maxExpansions
                {
                    expanded[node.id, default: 0] += 1
                    for (item, weight) in Self.sorted(bucket, in: crush, isShown).reversed() {
                        node.children.append(item)
                        waiting.append(
                            Node(id: item, parent: node.id, depth: node.depth + 1, weight: weight))
                    }
                }
                nodes.append(node)
            }
        }
    }

    /// A bucket's items and their weights in the order of Ceph's keys for them: `hdd_osd.00000007`, `_host1`.
    private static func sorted(
        _ bucket: CrushBucket, in crush: CrushMap, _ isShown: (Int32) -> Bool
    ) -> [(Int32, UInt32)] {
        if let inOrder = sortedDevices(bucket, in: crush, isShown) { return inOrder }
        var locations: [(key: String, position: Int)] = []
        for (position, item) in bucket.items.enumerated() where isShown(item) {
            locations.append((key(of: item, in: crush), position))
        }
        locations.sort { left, right in
            if String.precedes(left.key, right.key) { return true }
            return left.position < right.position && !String.precedes(right.key, left.key)
        }
        var sorted: [(Int32, UInt32)] = []
        var last: String?
        // Only an imported map can have items with the same key; the first one wins.
        for (key, position) in locations where last.map({ String.precedes($0, key) }) ?? true {
            sorted.append((bucket.items[position], bucket.itemWeight(at: position)))
            last = key
        }
        return sorted
    }

    /// A fast path for buckets whose devices share one class, as most hosts do: it sorts by id, without building keys.
    /// Returns nil for other buckets.
    private static func sortedDevices(
        _ bucket: CrushBucket, in crush: CrushMap, _ isShown: (Int32) -> Bool
    ) -> [(Int32, UInt32)]? {
        guard let first = bucket.items.first else { return [] }
        let itsClass = crush.itemClasses[first]
        // Keys have eight digits. Longer numbers do not sort as numbers.
        let isAlike = bucket.items.allSatisfy {
            (0..<100_000_000).contains($0) && crush.itemClasses[$0] == itsClass
        }
        guard isAlike else { return nil }
        var devices: [(Int32, UInt32)] = []
        for (position, item) in bucket.items.enumerated() where isShown(item) {
            devices.append((item, bucket.itemWeight(at: position)))
        }
        let isSorted = zip(devices, devices.dropFirst()).allSatisfy { $0.0 < $1.0 }
        guard !isSorted else { return devices }
        guard Set(devices.map(\.0)).count == devices.count else { return nil }
        return devices.sorted { $0.0 < $1.0 }
    }

    private static func key(of item: Int32, in crush: CrushMap) -> String {
        guard item >= 0 else { return "_" + (crush.itemNames[item] ?? "") }
        let number = String(item)
        return (crush.className(of: item) ?? "") + "_osd." + "00000000".dropFirst(number.utf8.count) + number
    }

    func isBucket(_ item: Int32) -> Bool { item < 0 }

    /// The indented name of a node, such as `host a`.
    func title(of node: Node) -> String {
        let indent = String(repeating: "    ", count: node.depth)
        guard isBucket(node.id) else { return "\(indent)osd.\(node.id)" }
        let type = Int32(crush.bucket(node.id)?.type ?? 0)
        return "\(indent)\(crush.typeNames[type] ?? "") \(crush.itemNames[node.id] ?? "")"
    }

    /// The weights of a node in its parent's weight sets, one for each position.
    func setWeights(of node: Node, in args: CrushChooseArgs) -> [UInt32]? {
        guard let parent = crush.bucket(node.parent),
            let sets = args[bucket: node.parent]?.weightSets, !sets.isEmpty,
            let position = parent.items.firstIndex(of: node.id)
        else { return nil }
        return sets.map { $0.indices.contains(position) ? $0[position] : 0 }
    }

    /// A weight as `weightf_t` prints it.
    static func text(_ weight: UInt32) -> String { text(Double(Float(weight) / 0x10000)) }
    static func text(_ weight: Double) -> String {
        if weight < -0.01 { return "-" }
        return weight < 0.000001 ? "0" : CephNumber.fixed(weight, precision: 5)
    }

    /// The fields of a node.
    func dump(
        _ node: Node, poolNames: CephMap<Int64, String>, to formatter: inout CephFormatter,
        more: (inout CephFormatter) -> Void = { _ in }
    ) {
        formatter.object("item") { fields in
            fields.int("id", node.id)
            if let name = crush.className(of: node.id) { fields.string("device_class", name) }
            if isBucket(node.id) {
                let type = Int32(crush.bucket(node.id)?.type ?? 0)
                fields.string("name", crush.itemNames[node.id] ?? "")
                fields.string("type", crush.typeNames[type] ?? "")
                fields.int("type_id", type)
            } else {
                fields.string("name", "osd.\(node.id)")
                fields.string("type", crush.typeNames[0] ?? "")
                fields.int("type_id", 0)
                fields.float("crush_weight", Double(Float(node.weight) / 0x10000))
                fields.int("depth", node.depth)
            }
            if node.parent < 0 {
                fields.object("pool_weights") { dumpSets(node, poolNames, to: &$0) }
            }
            more(&fields)
            if isBucket(node.id) { fields.ints("children", each: "child", node.children) }
        }
    }

    private func dumpSets(
        _ node: Node, _ poolNames: CephMap<Int64, String>, to formatter: inout CephFormatter
    ) {
        for (key, args) in crush.chooseArgs {
            guard let weights = setWeights(of: node, in: args) else { continue }
            formatter.array(Self.setName(key, poolNames)) { list in
                for weight in weights { list.float("weight", Double(Float(weight) / 0x10000)) }
            }
        }
    }

    static func setName(_ key: Int64, _ poolNames: CephMap<Int64, String>) -> String {
        key == CrushChooseArgs.defaultIndex ? "(compat)" : poolNames[key] ?? String(key)
    }
}
