import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import Consensus
import MonitorServices
import NIOCore
import StoreModel

/// Commands that control this monitor's part in the quorum.
enum QuorumControlCommands {
    static let all: [Command<Monitor>] = [
        .monitor("mon scrub") {
            monitor, call in
            guard monitor.isLeader else { return .forward }
            guard monitor.member.scrub.start() else { throw CommandError(.busy, "scrub in progress") }
            return .reply(CommandReply())
        },
        .monitor("connection scores dump") { monitor, call in
            .reply(
                call.formatted(.jsonPretty) { $0.dump("connection scores", monitor.member.elector.tracker) })
        },
        .monitor("connection scores reset") { monitor, _ in
            monitor.member.elector.tracker.reset()
            return .reply(CommandReply())
        },
        .monitor("sync_force") { monitor, call in
            guard try call.arguments.string("validate") != nil || call.isSure() else {
                throw CommandError(
                    .operationNotPermitted,
                    "are you SURE? this will mean the monitor store will be erased the next time the monitor"
                        + " is restarted.  pass '--yes-i-really-mean-it' if you really do.")
            }
            return forceSync(of: monitor, call)
        },
        .monitor("quorum enter") { monitor, _ in
            monitor.enterQuorum()
            return .reply(CommandReply(text: "started responding to quorum, initiated new election\n"))
        },
        .monitor("quorum exit") { monitor, _ in
            monitor.exitQuorum()
            return .reply(CommandReply(text: "stopped responding to quorum, initiated new election\n"))
        },
    ]

    /// Marks the store so that this monitor syncs it from another monitor at its next start.
    private static func forceSync(of monitor: Monitor, _ call: CommandCall) -> RequestOutcome {
        var transaction = StoreTransaction()
        transaction.put(.forceSync, version: 1)
        transaction.put(.monMapBeforeSync, monitor.member.encodedMonMap)
        monitor.environment.submit(transaction, sync: true) { error in
            monitor.turn {
                if let error { monitor.fail("cannot write to the store: \(error)") }
                call.reply(
                    call.formatted(.jsonPretty) { formatter in
                        formatter.object("sync_force") { body in
                            body.int("ret", 0)
                            body.string("msg", "forcing store sync the next time the monitor starts")
                        }
                    })
            }
        }
        return .later
    }
}
