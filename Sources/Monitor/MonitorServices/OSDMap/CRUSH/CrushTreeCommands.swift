import CephCommands
import CephCommon
import CephEncoding
import CephPlacement

/// Commands that show the CRUSH hierarchy as a tree.
struct CrushTreeCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        read("osd crush tree") { handler, call in
            let withShadows =
                try call.arguments.boolOrString("show_shadow")
                || call.arguments.string("shadow") == "--show-shadow"
            let crush = handler.committed.crush
            let tree = CrushTree(crush, roots: withShadows ? crush.roots : crush.nonShadowRoots)
            let names = handler.committed.poolNames
            return call.reply(plain: tree.table(poolNames: names)) { formatter in
                formatter.object("crush_tree") { tree.dump(poolNames: names, to: &$0) }
            }
        },
        cachedRead("osd tree") { handler, call in
            try tree(call, of: try handler.shownMap(call), from: nil)
        },
        cachedRead("osd tree-from") { handler, call in
            let map = try handler.shownMap(call)
            let name = try call.arguments.string("bucket") ?? ""
            guard let id = handler.committed.crush.item(named: name) else {
                throw CommandError(.noEntry, "bucket '\(name)' does not exist")
            }
            guard id < 0 else { throw CommandError(.invalid, "\"\(name)\" is not a bucket") }
            return try tree(call, of: map, from: name)
        },
        read("osd ls-tree") { handler, call in
            let map = try handler.chosenMap(call).map
            let name = try call.arguments.string("name") ?? ""
            guard let root = map.crush.item(named: name) else {
                throw CommandError(.noEntry, "\"\(name)\" does not exist")
            }
            // Only OSDs that exist in the present map.
            let osds = map.crush.devices(below: root).filter(handler.committed.exists)
            return call.reply(plain: osds.map(String.init).joined(separator: "\n")) {
                $0.ints("osds", each: "osd", osds)
            }.byLines()
        },
    ]

    private static func tree(
        _ call: CommandCall, of map: OSDMap, from bucket: String?
    ) throws -> ReplyCache.Writer {
        let states = try OSDTree.states(try call.arguments.strings("states"))
        let form = call.form
        return {
            let tree = OSDTree(map, from: bucket, states: states)
            return form.reply(plain: tree.table) { formatter in
                formatter.object("tree") { tree.dump(to: &$0) }
            }.byLines()
        }
    }
}

extension CrushTree {
    /// The table that `ceph osd crush tree` prints. A weight set gets one column, however many positions it has.
    func table(poolNames: CephMap<Int64, String>) -> String {
        var table = TextTable()
        table.column("ID", .left, .right)
        table.column("CLASS", .left, .right)
        table.column("WEIGHT", .left, .right)
        for key in crush.chooseArgs.keys { table.column(Self.setName(key, poolNames), .left, .right) }
        table.column("TYPE NAME", .left, .left)
        for node in nodes {
            let sets = crush.chooseArgs.map { _, args in
                setWeights(of: node, in: args)?.first.map(Self.text) ?? ""
            }
            table.row(
                [String(node.id), crush.className(of: node.id) ?? "", Self.text(node.weight)] + sets
                    + [title(of: node)])
        }
        return table.description
    }

    /// The nodes of the tree, and the devices outside of it.
    func dump(poolNames: CephMap<Int64, String>, to formatter: inout CephFormatter) {
        formatter.array("nodes") { list in
            for node in nodes { dump(node, poolNames: poolNames, to: &list) }
        }
        formatter.array("stray") { list in
            for id in crush.itemNames.keys where id >= 0 && !touched.contains(id) {
                dump(Node(id: id, parent: 0, depth: 0, weight: 0), poolNames: poolNames, to: &list)
            }
        }
    }
}
