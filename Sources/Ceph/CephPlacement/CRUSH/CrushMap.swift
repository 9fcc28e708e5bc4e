import CephEncoding
import NIOCore

/// The CRUSH map (Ceph's `CrushWrapper`): the hierarchy of devices, the rules that choose among them, and
/// the names of everything.
public struct CrushMap: Hashable, Sendable {
    /// The limit on device ids. A map's dump lists every id up to the highest, whether it has a name or not.
    public static let deviceLimit: Int32 = 1 << 20

    /// The bucket with id `b` is at index `-1 - b`.
    public var buckets: [CrushBucket?]
    public var rules: [CrushRule?]
    /// One more than the highest device number.
    public var maxDevices: Int32
    /// The names of the bucket types by id. Type 0 is the device type.
    public var typeNames: CephMap<Int32, String>
    /// The names of devices and buckets. Shadow buckets are named `bucket~class`.
    public var itemNames: CephMap<Int32, String>
    public var ruleNames: CephMap<Int32, String>
    public var tunables: CrushTunables
    /// The class id of each device and shadow bucket.
    public var itemClasses: CephMap<Int32, Int32>
    public var classNames: CephMap<Int32, String>
    /// The shadow buckets, by original bucket and class. A shadow bucket contains only devices of its class.
    public var shadowBuckets: CephMap<Int32, CephMap<Int32, Int32>>
    /// The weight sets by pool, or under ``CrushChooseArgs/defaultIndex``.
    public var chooseArgs: CephMap<Int64, CrushChooseArgs>
    /// The trailing bytes written by a newer release.
    public var unknownTail = ByteBuffer()

    /// Creates an empty map, by default with the current tunables.
    public init(tunables: CrushTunables = .default) {
        buckets = []
        rules = []
        maxDevices = 0
        typeNames = [:]
        itemNames = [:]
        ruleNames = [:]
        self.tunables = tunables
        itemClasses = [:]
        classNames = [:]
        shadowBuckets = [:]
        chooseArgs = [:]
    }
}

extension CrushMap {
    /// The bucket with this (negative) id.
    public func bucket(_ id: Int32) -> CrushBucket? {
        let index = Int(-1 &- id)
        return id < 0 && index < buckets.count ? buckets[index] : nil
    }

    /// All buckets, in descending order of id.
    public var existingBuckets: some Sequence<CrushBucket> { buckets.lazy.compactMap(\.self) }

    public func rule(_ number: Int) -> CrushRule? { rules.indices.contains(number) ? rules[number] : nil }

    /// The lowest-numbered rule for pools of `type`.
    public func firstRule(type: UInt8) -> Int? { rules.firstIndex { $0?.type == type } }

    /// The first rule with this ruleset and type whose size range includes `size`.
    public func findRule(ruleset: Int, type: UInt8, size: Int) -> Int? {
        rules.firstIndex { rule in
            guard let rule else { return false }
            return Int(rule.ruleset) == ruleset && rule.type == type && Int(rule.minSize) <= size
                && Int(rule.maxSize) >= size
        }
    }

    public func itemExists(_ id: Int32) -> Bool { itemNames.contains(id) }

    /// The item with this name. If several items have it, the one with the highest id, as in Ceph.
    public func item(named name: String) -> Int32? { itemNames.lastKey(named: name) }
    public func type(named name: String) -> Int32? { typeNames.lastKey(named: name) }
    public func rule(named name: String) -> Int? {
        ruleNames.lastKey(named: name).map { Int($0) }
    }
    public func deviceClass(named name: String) -> Int32? {
        classNames.lastKey(named: name)
    }

    /// The name of a device's or shadow bucket's class.
    public func className(of item: Int32) -> String? { itemClasses[item].flatMap { classNames[$0] } }

    /// Whether a name matches `[A-Za-z0-9_.-]+`.
    public static func isValidName(_ name: String) -> Bool {
        !name.isEmpty
            && name.utf8.allSatisfy { byte in
                switch byte {
                case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
                    UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "_"),
                    UInt8(ascii: "."):
                    true
                default: false
                }
            }
    }

    /// Whether an item belongs to a shadow tree: its name contains a `~`.
    public func isShadow(_ item: Int32) -> Bool { itemNames[item]?.utf8.contains(UInt8(ascii: "~")) ?? false }

    /// Recomputes ``maxDevices`` from the devices that are in a bucket or have a name.
    public mutating func finalize() {
        var last: Int32 = -1
        for bucket in existingBuckets { last = max(last, bucket.items.max() ?? -1) }
        last = max(last, itemNames.last?.key ?? -1)
        maxDevices = last == .max ? .max : last + 1
    }
}
