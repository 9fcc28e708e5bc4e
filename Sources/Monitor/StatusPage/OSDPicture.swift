import CephCommon
import CephEncoding
import CephPlacement

/// The CRUSH tree with the state of each OSD, as compact JSON because a cluster may have thousands of OSDs.
/// It is built once per epoch.
package struct OSDPicture {
    package let epoch: UInt32
    let text: String

    package init(_ map: OSDMap) {
        epoch = map.epoch
        var formatter = CephFormatter.strict(.json)
        formatter.object("") { Drawing(map: map).dump(to: &$0) }
        text = formatter.text
    }
}

private struct Drawing {
    let map: OSDMap
    /// The maximum depth shown, because a corrupt map may have a cycle.
    private static let depthLimit = 12

    func dump(to page: inout CephFormatter) {
        let known = map.osdNumbers.filter { map.exists($0) }
        page.int("count", known.count)
        page.int("up", known.count { map.isUp($0) })
        page.int("in", known.count { map.isIn($0) })
        var placed: Set<Int32> = []
        page.array("tree") { list in
            for root in map.crush.nonShadowRoots { dump(root, depth: 0, &placed, to: &list) }
            let strays = known.filter { !placed.contains($0) }
            guard !strays.isEmpty else { return }
            list.object("bucket") { fields in
                fields.string("name", "in no bucket")
                fields.string("type", "")
                fields.array("items") { items in
                    for osd in strays { dump(osd, depth: 1, &placed, to: &items) }
                }
            }
        }
    }

    private func dump(
        _ item: Int32, depth: Int, _ placed: inout Set<Int32>, to list: inout CephFormatter
    ) {
        guard depth <= Self.depthLimit, placed.insert(item).inserted else { return }
        if item >= 0 {
            list.object("osd") {
                $0.int("id", item)
                $0.string("state", state(of: item))
            }
            return
        }
        guard let bucket = map.crush.bucket(item) else { return }
        list.object("bucket") { fields in
            fields.string("name", map.crush.itemNames[item] ?? "\(item)")
            fields.string("type", map.crush.typeNames[Int32(bucket.type)] ?? "")
            fields.array("items") { items in
                for child in bucket.items { dump(child, depth: depth + 1, &placed, to: &items) }
            }
        }
    }

    /// The worst state that applies to an OSD.
    private func state(of osd: Int32) -> String {
        guard map.exists(osd) else { return "absent" }
        if map.isDown(osd) { return map.isIn(osd) ? "down" : "lost" }
        if map.isOut(osd) { return "out" }
        let state = map.state(of: osd)
        if state.contains(.full) { return "full" }
        return state.contains(.nearFull) || state.contains(.backfillFull) ? "nearfull" : "up"
    }
}
