import ArgumentParser
import BuildIdentity
import CLinux
import CephCommands
import CephCommon
import ClusterClient
import ClusterDoctor
import Glibc
import Monitor
import MonitorServices
import SystemSupport

/// A replacement for the `ceph` CLI that also backs up, archives and moves monitors.
@main
struct Monctl: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "monctl",
        abstract: "Sends commands to a Ceph cluster, like the 'ceph' CLI.",
        usage: "monctl [OPTIONS] COMMAND …",
        discussion: """
            COMMAND is any monitor or manager command, or one of the subcommands below. Options may come before or \
            after it. Works with swift-ceph-mon and with ceph-mon.

              monctl doctor
              monctl status
              monctl health detail
              monctl osd tree -f json
              monctl osd getcrushmap -o FILE
              monctl -m 10.0.0.1 -k admin.keyring config-key set KEY VALUE
              monctl plan osd out 3
              monctl -w
              monctl help osd pool
              monctl tell osd.0 config show
              monctl daemon mon.a mon_status
              monctl backup --to FILE      (restore: monstore-tool recover FILE)

            CEPH_CONF and CEPH_KEYRING are the defaults for --conf and --keyring, and CEPH_ARGS supplies further \
            options. Any ceph.conf option is accepted too, such as --ms-mon-client-mode=secure.
            """,
        version: "monctl \(BuildIdentity.description), for monitors of \(MonitorVersion.pretty) and others",
        subcommands: [
            CephCommand.self, Doctor.self, Plan.self, Tell.self, DaemonCommand.self, Backup.self, Follow.self,
            MoveMonitors.self, Completion.self,
            Help.self,
        ],
        defaultSubcommand: CephCommand.self)

    @OptionGroup(title: "Connection") var connection: ConnectionOptions
    @OptionGroup(title: "Input and output") var io: InputOutputOptions
    @OptionGroup(title: "Cluster log") var watch: Watch

    /// Not `async`, because that would exit the main thread, for which a static program first sorts all its unwind
    /// tables. That takes as long as a whole command.
    static func main() {
        StandardStream.occupyClosed()
        // A thread's own arena grows by one system call per page, and the threads seldom allocate at the same time.
        _ = mallopt(M_ARENA_MAX, 1)
        Task.detached(priority: .medium) {
            await runCommandLine()
            exit()
        }
        while true { pause() }
    }

    private static func runCommandLine() async {
        let arguments = Array(Invocation.arguments.dropFirst())
        // Shell completion needs the command line unchanged.
        guard arguments.first != "complete" else {
            return CompletionWords(Array(arguments.dropFirst())).candidates.forEach { Terminal.print($0) }
        }
        do {
            let (options, words) = try OptionOrder.sorted(arguments, after: environmentVariable("CEPH_ARGS"))
            var command = try parseCommand(options + words)
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
        } catch let error as InvalidRequest {
            exit(withError: ValidationError(error.description))
        } catch {
            exit(withError: error)
        }
    }

    private static func parseCommand(_ arguments: [String]) throws -> any ParsableCommand {
        do {
            return try parseAsRoot(arguments)
        } catch  where arguments.contains(where: Help.isFlag) {
            // ArgumentParser would reject `backup --to --help` for its missing value.
            return try parseAsRoot(["help"] + arguments.filter { !$0.hasPrefix("-") })
        }
    }

    /// Runs a command that prints replies, and exits with the error number of the last failed reply.
    ///
    /// As with `ceph`, `-w` replaces the command.
    func printReplies(of command: (ReplyPrinter) async throws -> Void) async throws {
        let printer = try io.makePrinter()
        do {
            if watch.isRequested {
                try await watch.run(connection, printer)
            } else {
                try await command(printer)
            }
        } catch let error as CommandError {
            printer.print(error)
        }
        if printer.exitStatus != 0 { throw ExitCode(printer.exitStatus) }
    }
}

extension DeferredStop: StopDeferral {
    package var isRequested: Bool { Self.isPending }
}

extension ClientCallbacks {
    /// Prints messages on stderr, and defers stop signals during a full copy.
    static let standard = ClientCallbacks(
        report: { Terminal.note($0) }, deferStop: { DeferredStop() },
        diagnose: { await MonitorDiagnosis.summary(for: $0) })
}
