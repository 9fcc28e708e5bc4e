import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import NIOCore

/// Read-only commands for the CRUSH map.
struct CrushReadCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        read("osd crush dump") { handler, call in
            call.formattedWithNewline { formatter in
                formatter.object("crush_map") { handler.committed.crush.dump(to: &$0) }
            }
        },
        read("osd crush show-tunables") { handler, call in
            call.formattedWithNewline { formatter in
                formatter.object("crush_map_tunables") { handler.committed.crush.dumpTunables(to: &$0) }
            }
        },
        read("osd crush get-tunable") { handler, call in
            let name = try call.arguments.required("tunable")
            guard name == "straw_calc_version" else { throw CommandError(.invalid, "") }
            let value = handler.committed.crush.tunables.strawCalcVersion
            return call.reply(plain: "\(value)\n") { formatter in
                formatter.object("tunable") { $0.int(name, value) }
            }
        },
        read("osd crush ls") { handler, call in
            let crush = handler.committed.crush
            guard let name = try call.arguments.string("node") else {
                throw CommandError(.invalid, "no node specified")
            }
            guard let id = crush.item(named: name) else {
                throw CommandError(.noEntry, "node '\(name)' does not exist")
            }
            let names = (id >= 0 ? [id] : crush.children(of: id)).map { crush.itemNames[$0] ?? "" }
            return call.reply(plain: names.map { $0 + "\n" }.joined()) {
                $0.strings("items", each: "item", names)
            }
        },
    ]
}

extension CommandCall {
    /// The requested format, indented JSON by default, with a line break at the end.
    func formattedWithNewline(_ body: (inout CephFormatter) throws -> Void) rethrows -> CommandReply {
        var reply = try formatted(.jsonPretty, body)
        reply.output.writeString("\n")
        return reply
    }
}
