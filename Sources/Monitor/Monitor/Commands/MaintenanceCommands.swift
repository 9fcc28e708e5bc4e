import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import Consensus
import ConsensusTypes
import MonitorServices
import NIOCore

/// Commands that concern a single monitor.
enum MaintenanceCommands {
    static let all: [Command<Monitor>] = [
        .monitor("compact") { monitor, call in
            let began = monitor.environment.monotonicTime
            monitor.environment.compact(prefixes: nil) { error in
                monitor.turn {
                    monitor.member.storeFault.tryAgainNow()
                    if let error {
                        return call.reply(
                            CommandReply(
                                CommandError(.input, "\(error); 'ceph health detail' has the next step")))
                    }
                    let seconds = (monitor.environment.monotonicTime - began).inSeconds
                    let text = CephNumber.general(seconds)
                    let engine = monitor.options.string(.mon_keyvaluedb)
                    call.reply(CommandReply(text: "compacted \(engine) in \(text) seconds\n"))
                }
            }
            return .later
        },
        .monitor("osd last-stat-seq") { monitor, call in
            let osd = try call.arguments.requiredInt("id")
            let seq = monitor.digest.lastSeq(osd: Int32(clamping: osd))
            // Ceph prints nothing in formats other than plain text.
            return .reply(CommandReply(output: call.style == nil ? .streamed("\(seq)") : ByteBuffer()))
        },
    ]
}
