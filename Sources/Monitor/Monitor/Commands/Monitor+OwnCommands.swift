import CephTypes
import NIOCore

/// Commands that the monitor answers without a service.
extension Monitor {
    static let ownCommands: [Command] =
        basicCommands + statusCommands + quorumCommands + daemonCommands + reportCommands
        + maintenanceCommands + toldCommands

    private static let basicCommands: [Command] = [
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
}
