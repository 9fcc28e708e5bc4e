import ArgumentParser
import CephEncoding
import ClusterPlan
import NIOCore
import SystemSupport
import ToolAdvice

/// `plan`
struct Plan: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan",
        abstract: "Shows what 'ceph' commands would do to the cluster, without running them.",
        usage: "monstore-tool PATH plan [COMMAND … | --file FILE] [--fail TYPE NAME] [--html] [-o FILE]",
        discussion: """
            Runs the commands on a copy of the state in memory, and reports the monitor's reply, the risks, the data \
            movement and the changes to the maps. Sizes are estimates; 'monctl plan' has the size of each PG. Pass \
            the options that the monitors have in ceph.conf as --NAME=VALUE. PATH may also be a file from 'ceph osd getmap'.

              monstore-tool PATH plan osd out 3 4
              monstore-tool ARCHIVE plan --fail host h3 --at 'yesterday 18:00'

            \(PlanRequest.help)
            """)

    @OptionGroup var operand: StoreOrBackup
    @Argument(parsing: .captureForPassthrough, help: "the command, as for 'ceph'")
    var command: [String] = []

    func run() throws {
        if command.contains(where: { $0 == "-h" || $0 == "--help" }) { throw CleanExit.helpRequest(self) }
        let request = try PlanRequest(arguments: command)
        let report = try Planner.plan(request, on: source())
        var output = Output()
        try output.write(report.rendered(as: request.format))
        try output.finish()
        if report.exitStatus != 0 { throw ExitCode(report.exitStatus) }
    }

    private func source() throws -> PlanSource {
        let options = settings.general
        guard FileSystem.isRegularFile(store.path), !store.isBackup else {
            return .offline(
                try store.openForReading(), options: options, now: try settings.archives.time(in: store.path))
        }
        try settings.archives.refuse(for: store.path)
        do {
            return try .offline(
                osdMap: ByteBuffer(bytes: FileSystem.contents(of: store.path)), options: options)
        } catch let error as CephDecodingError {
            throw ToolError(
                .corrupt, "\(store.path) is neither a backup nor the output of 'ceph osd getmap': \(error)")
        }
    }
}
