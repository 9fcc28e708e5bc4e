import BuildIdentity
import CephCluster
import CephCommon
import CephInstallation
import Glibc
import Monitor
import MonitorServices
import SystemSupport

/// Runs the daemon from the command line to the exit code.
package enum Launcher {
    /// A parsed invocation. The process has already switched to its final user, except for `--check`.
    package struct Job: Sendable {
        let configuration: DaemonConfiguration
        let privileges: Privileges

        var notes: [String] { privileges.note.map { [$0] } ?? [] }
    }

    package enum Preparation: Sendable {
        case ended(Int32)
        case ready(Job)
    }

    /// Runs the steps that must precede the creation of a second thread: setting a private `umask`, and
    /// switching to the configured user.
    package static func prepare(_ arguments: [String], environment: [String: String]) -> Preparation {
        umask(0o077)
        do {
            let commandLine = try MonitorCommandLine(
                arguments, after: DaemonConfiguration.arguments(in: environment))
            if commandLine.showsArguments { Terminal.print("args: \(arguments.joined(separator: " "))") }
            switch commandLine.task {
            case .help:
                Terminal.print(MonitorCommandLine.usage, terminator: "")
                return .ended(0)
            case .version:
                let version = InstalledCeph(environment: environment).shownVersion
                Terminal.print("\(version.pretty), swift-ceph-mon \(BuildIdentity.description)")
                return .ended(0)
            case .generateKeyring(let path):
                let installed = InstalledCeph(environment: environment)
                let cluster = NewCluster(requested: commandLine.release, installed: installed)
                try MonitorKeyring.write(to: path, kind: cluster.kindOfKeys)
                if let warning = cluster.clientWarning { Terminal.note(warning) }
                return .ended(0)
            default: break
            }
            return try prepare(DaemonConfiguration(commandLine, environment: environment), arguments)
        } catch {
            return .ended(report(error))
        }
    }

    /// As in ceph-mon, only `ceph.conf` and `--keyfile` are read with root's privileges.
    private static func prepare(_ configuration: DaemonConfiguration, _ arguments: [String]) throws
        -> Preparation
    {
        var (configuration, commandLine) = (configuration, configuration.commandLine)
        if case .run = commandLine.task, !commandLine.isForeground, configuration.options.bool(.daemonize) {
            return .ended(try Background.start(arguments))
        }
        for warning in configuration.warnings { StandardError.write("\(warning)\n") }
        if let text = try configuration.requestedOutput { return .ended(show(text)) }
        if let warning = configuration.keyringWarning { Terminal.note(warning) }
        let privileges = try Privileges(configuration)
        if let warning = privileges.warning { StandardError.write("\(warning)\n") }
        switch commandLine.task {
        case .check: return .ready(Job(configuration: configuration, privileges: privileges))
        case .run:
            privileges.makeRunDirectory(configuration.path(.run_dir))
            privileges.handOver(configuration)
        case .makeStore where commandLine.options.contains { $0.name == "keyfile" }:
            try configuration.options.set("key", to: configuration.givenKey(), at: .cmdline)
        default: break
        }
        try privileges.take()
        return .ready(Job(configuration: configuration, privileges: privileges))
    }

    private static func show(_ text: String) -> Int32 {
        Terminal.print(text)
        return 0
    }

    /// - Returns: the process's exit code.
    package static func run(_ job: Job) async -> Int32 {
        do {
            return try await perform(job)
        } catch {
            return report(error)
        }
    }

    private static func report(_ error: any Error) -> Int32 {
        StandardError.write("swift-ceph-mon: \(error)\n")
        return (error as? UsageError)?.status ?? 1
    }

    private static func perform(_ job: Job) async throws -> Int32 {
        let configuration = job.configuration
        switch configuration.commandLine.task {
        case .makeStore:
            let log = FileLog(configuration)
            for note in job.notes { log.note(note) }
            try StoreTasks.makeStore(configuration, log)
        case .check:
            let check = try await ReplacementCheck(configuration, job.privileges)
            Terminal.print(check.report)
            return check.hasPassed ? 0 : 1
        case .extractMonMap(let path): try StoreTasks.extractMonMap(path, configuration)
        case .injectMonMap(let path): try StoreTasks.injectMonMap(path, configuration)
        case .listBackups(let directory): try BackupTasks.list(directory)
        case .restoreBackup(let directory): try BackupTasks.restore(from: directory, configuration)
        case .run:
            return try await DaemonProcess(job).serve()
        case .help, .version, .generateKeyring, .showConfiguration, .showFile, .showOption: break
        }
        return 0
    }
}
