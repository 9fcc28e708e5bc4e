import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import MonitorServices
import NIOCore

/// Commands about monitors that need no service.
struct QuorumCommands: MonitorComponent {
    let monitor: Monitor

    static let all: [Command<Monitor>] = [
        .monitor("quorum_status") { monitor, call in
            try call.requireQuorum()
            return .reply(
                CommandReply(
                    output: .streamed(
                        call.text(.json) { StatusReport(monitor: monitor).dumpQuorumStatus(to: &$0) })))
        },
        .monitor("mon_status") { monitor, call in
            .reply(call.formatted(.jsonPretty) { monitor.dumpStatus(to: &$0) })
        },
        .monitor("mon ok-to-stop") { monitor, call in
            .reply(try Self(monitor: monitor).mayStop(try call.arguments.strings("ids")))
        },
        .monitor("mon ok-to-add-offline") { monitor, call in
            guard monitor.quorum.count >= majority(of: monitor.monmap.count + 1) else {
                throw CommandError(
                    .busy, "adding a monitor may break quorum (until that monitor starts)")
            }
            return .reply(
                CommandReply(
                    status: "adding another mon that is not yet online will not break quorum", text: ""))
        },
        .monitor("mon ok-to-rm") { monitor, call in
            .reply(try Self(monitor: monitor).mayRemove(try call.arguments.string("id")))
        },
        .monitor("features") { monitor, call in
            try call.requireQuorum()
            // Only the leader has the feature maps of all quorum members.
            guard monitor.isLeader || call.request.isLocal else { return .forward }
            return .reply(call.formatted(.jsonPretty) { $0.dump("features", monitor.combinedFeatureMap) })
        },
    ]

    private static func majority(of count: Int) -> Int { count / 2 + 1 }

    private func mayStop(_ names: [String]) throws -> CommandReply {
        let unknown = names.filter { !monmap.contains($0) }
        // Since release 18, Ceph lists unknown monitors in the status text but still returns success.
        guard monitor.release < .reef || unknown.isEmpty else {
            return CommandReply(
                status: "invalid mon(s) specified: [\(unknown.joined(separator: ","))]", text: "")
        }
        let remaining = monitor.quorumNames.filter { !names.contains($0) }
        let left = CephSet(remaining).joined(separator: ",")
        let list = "[" + names.joined(separator: ",") + "]"
        guard remaining.count >= Self.majority(of: monmap.count) else {
            throw CommandError(
                .busy, "not enough monitors would be available (\(left)) after stopping mons \(list)")
        }
        return CommandReply(status: "quorum should be preserved (\(left)) after stopping \(list)", text: "")
    }

    private func mayRemove(_ id: String?) throws -> CommandReply {
        guard let id else { throw CommandError(.invalid, "must specify a monitor id") }
        guard let rank = monmap.rank(of: id) else {
            return CommandReply(status: "mon.\(id) does not exist", text: "")
        }
        if monitor.quorum.contains(rank), monitor.quorum.count - 1 < Self.majority(of: monmap.count - 1) {
            throw CommandError(.busy, "removing mon.\(id) would break quorum")
        }
        return CommandReply(status: "safe to remove mon.\(id)", text: "")
    }
}
