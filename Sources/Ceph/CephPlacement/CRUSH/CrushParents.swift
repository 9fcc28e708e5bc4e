import CephEncoding

/// An index from each item to its parent bucket.
///
/// ``CrushMap/parent(of:)`` scans all buckets on each call, which is too slow when thousands of OSDs fail at
/// once.
public struct CrushParents: Sendable {
    private let crush: CrushMap
    private var parents: [Int32: Int32] = [:]

    public init(_ crush: CrushMap) {
        self.crush = crush
        for bucket in crush.existingBuckets where !crush.isShadow(bucket.id) {
            for item in bucket.items where parents[item] == nil { parents[item] = bucket.id }
        }
    }

    public subscript(item: Int32) -> Int32? { parents[item] }

    /// The buckets above an item, the nearest first. The list is cut short if the hierarchy has a cycle.
    public func ancestors(of item: Int32) -> [CrushBucket] {
        var found: [CrushBucket] = []
        var current = item
        while found.count <= crush.buckets.count, let parent = parents[current],
            let bucket = crush.bucket(parent)
        {
            found.append(bucket)
            current = parent
        }
        return found
    }

    /// Type and name of each bucket above an item, the nearest first.
    public func location(of item: Int32) -> [(type: String, name: String)] {
        ancestors(of: item).map { (crush.typeNames[Int32($0.type)] ?? "", crush.itemNames[$0.id] ?? "") }
    }

    /// An item's CRUSH location from the root down, such as `root=default,rack=r1,host=h1`.
    public func locationText(of item: Int32) -> String {
        location(of: item).reversed().map { "\($0.type)=\($0.name)" }.joined(separator: ",")
    }
}
