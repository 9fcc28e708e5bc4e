import CephCluster
import CephCommands
import CephEncoding
import ConsensusTypes
import NIOCore

extension LogService {
    static let logCommands: [Command<LogService>] = [
        .write("log") { service, call in
            // Ceph does not accept a single string as a list.
            if case .string? = call.arguments["logtext"] {
                throw CommandError(.invalid, "bad or missing field 'logtext'")
            }
            let words = try call.arguments.strings("logtext")
            // The signature does not list `level`, but RGW sends it with its warnings.
            let level = try call.arguments.string("level").flatMap { ClogType(level: $0) } ?? .info
            let (session, environment) = (call.session, service.environment)
            // Use the arrival time, so that the entry precedes this monitor's other log lines about the command.
            let stamp = environment.now.advanced(by: call.request.received - environment.monotonicTime)
            service.addAnyway(
                LogEntry(
                    name: session.authName, rank: session.name, addresses: session.addresses,
                    stamp: stamp, priority: level, message: words.joined(separator: " "),
                    channel: LogChannel.cluster))
            return .propose(CommandReply())
        },
        .read("log last") { service, call in
            var level = ClogType.info
            if let name = try call.arguments.string("level") {
                guard let known = ClogType(level: name) else {
                    throw CommandError(.invalid, "Invalid severity '\(name)'")
                }
                level = known
            }
            let last = try service.last(
                try call.arguments.int("num") ?? 20, level: level,
                of: try call.arguments.string("channel") ?? LogChannel.cluster)
            return call.reply(plain: last.plain) { last.dump(to: &$0) }
        },
    ]
}
