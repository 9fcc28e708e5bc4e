import CephCluster
import CephCommands
import CephCommon
import CephEncoding

/// Read-only commands for the monmap.
struct MonMapReadCommands: MonMapCommands {
    let service: MonMapService

    static let commands: [Command<MonMapService>] = [
        read("mon dump") { handler, call in
            let map = try handler.map(call)
            let quorum = handler.context.quorum.members.sorted()
            let status = "dumped monmap epoch \(map.epoch)"
            guard call.style != nil else {
                return CommandReply(status: status, output: .streamed(map.text(at: call.release)))
            }
            let text = call.text { formatter in
                formatter.object("monmap") {
                    map.dump(to: &$0)
                    $0.ints("quorum", each: "mon", quorum)
                }
            }
            return CommandReply(status: status, output: .streamed(text))
        },
        read("mon stat") { handler, call in
            CommandReply(output: .streamed(handler.stat(call)))
        },
        read("mon getmap") { handler, call in
            let map = try handler.map(call)
            return CommandReply(
                status: "got monmap epoch \(map.epoch)",
                output: handler.context.encoded(map, for: call.session))
        },
        read("mon feature ls") { handler, call in
            let withValues = try call.arguments.boolOrString("with_value")
            return CommandReply(output: .streamed(handler.features(call, withValues: withValues)))
        },
    ]

    /// The map of the requested epoch; 0 is the newest one.
    private func map(_ call: CommandCall) throws -> MonMap {
        let epoch = try call.arguments.int("epoch") ?? 0
        guard epoch != 0 else { return context.monmap }
        guard epoch > 0, let value = try service.value(UInt64(epoch)) else {
            throw CommandError(.noEntry, "there is no map for epoch \(epoch)")
        }
        return try MonMap.decode(from: value)
    }

    private func stat(_ call: CommandCall) -> String {
        let map = context.monmap
        let leader = map.name(ofRank: context.quorum.leader) ?? ""
        let quorum = context.quorum.members.sorted()
        guard call.style != nil else {
            let excluded = map.disallowedLeaders.joined(separator: ",")
            let summary = map.summary + (call.release >= .quincy ? " disallowed_leaders: {\(excluded)}" : "")
            return
                "\(summary), election epoch \(context.quorum.epoch), leader \(context.quorum.leader) \(leader)"
                + ", quorum \(quorum.map(String.init).joined(separator: ","))"
                + " \(context.quorum.names(in: context.monmap).joined(separator: ","))"
        }
        return call.text { formatter in
            formatter.object("monmap") { section in
                map.dumpSummary(to: &section)
                section.string("leader", leader)
                section.array("quorum") { list in
                    for rank in quorum {
                        list.object("mon") {
                            $0.int("rank", rank)
                            $0.string("name", map.name(ofRank: rank) ?? "")
                        }
                    }
                }
            }
        }
    }

    private func features(_ call: CommandCall, withValues: Bool) -> String {
        let map = context.monmap
        // All features that a release supports are persistent.
        let supported = MonFeatures.supported(by: call.release).union(map.persistentFeatures)
        guard call.style != nil else {
            func line(_ name: String, _ features: MonFeatures) -> String {
                "\t\(name): \(features.listed(withValues: withValues))\n"
            }
            return "all features\n" + line("supported", supported) + line("persistent", supported)
                + "\non current monmap (epoch \(map.epoch))\n" + line("persistent", map.persistentFeatures)
                + line("required", map.requiredFeatures)
        }
        func dump(_ name: String, _ features: MonFeatures, to formatter: inout CephFormatter) {
            let names = zip(features.names, features.each).map { withValues ? "\($0)(\($1.rawValue))" : $0 }
            formatter.strings(name, each: "bit_flag", names)
        }
        return call.text { formatter in
            formatter.object("features") { section in
                section.object("all") {
                    dump("supported", supported, to: &$0)
                    dump("persistent", supported, to: &$0)
                }
                section.object("monmap") {
                    dump("persistent", map.persistentFeatures, to: &$0)
                    dump("optional", map.optionalFeatures, to: &$0)
                    dump("required", map.requiredFeatures, to: &$0)
                }
            }
        }
    }
}
