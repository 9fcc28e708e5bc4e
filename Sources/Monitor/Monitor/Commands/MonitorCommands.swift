import CephCluster
import CephCommands
import CephCommon
import MonitorServices
import NIOCore

/// Commands that the monitor handles without a service.
enum MonitorCommands {
    static let all: [Command<Monitor>] = [
        basicCommands, StatusCommands.all, QuorumCommands.all, DaemonCommands.all, ReportCommand.all,
        MaintenanceCommands.all, tellOnlyCommands, QuorumControlCommands.all,
    ].flatMap { $0 }

    private static let basicCommands: [Command<Monitor>] = [
        .monitor("tell") { _, _ in throw CommandError(.invalid, "unrecognized command") },
        .monitor("fsid") { monitor, call in
            guard call.style != nil else {
                return .reply(CommandReply(output: .streamed("\(monitor.monmap.fsid)")))
            }
            return .reply(
                call.formatted(.json) { formatter in
                    formatter.object("fsid") { $0.stream("fsid", monitor.monmap.fsid) }
                })
        },
    ]

    /// Commands that are available only on the admin socket and through `ceph tell`. They appear in the list
    /// of all commands, but are rejected when they are sent as ordinary monitor commands.
    private static let tellOnlyCommands: [Command<Monitor>] = [
        "injectargs", "smart", "heap", "add_bootstrap_peer_hint", "add_bootstrap_peer_hintv", "ops",
        "sessions",
        "dump_historic_ops", "dump_historic_ops_by_duration", "dump_historic_slow_ops", "dump_ops_in_flight",
    ].map { .monitor($0) { _, _ in throw CommandError(.invalid, "unrecognized command") } }
}
