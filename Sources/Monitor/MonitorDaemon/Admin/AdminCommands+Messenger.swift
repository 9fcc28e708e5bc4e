import CephCommands
import CephCommon
import Messenger
import Monitor

/// Commands that show the connections of this process.
extension AdminCommands {
    static let messengerEntries: [Entry] = [
        Entry(
            "messenger dump name=msgr,type=CephString,req=false "
                + "name=dumpcontents,type=CephChoices,"
                + "strings=all|listen_sockets|connections|anon_conns|accepting_conns|deleted_conns,n=N,req=false "
                + "name=tcp_info,type=CephBool,req=false",
            "list the messengers, or print the sockets and connections of one"
        ) { commands, call in
            guard let name = try call.arguments.string("msgr") else {
                return call.formatted("status") {
                    $0.strings("messengers", each: "name", commands.messengers.keys.sorted())
                }
            }
            guard let messenger = commands.messengers[name] else {
                let known = commands.messengers.keys.sorted().joined(separator: ", ")
                throw CommandError(.noEntry, "no messenger '\(name)'; choose from: \(known)")
            }
            let parts = Set(try call.arguments.strings("dumpcontents"))
            let withTCP = try call.arguments.bool("tcp_info")
            return call.formatted("status") { status in
                status.string("name", name)
                status.object("messenger") {
                    messenger.dump(to: &$0, parts: parts.isEmpty ? ["all"] : parts, withTCP: withTCP)
                }
            }
        }
    ]
}
