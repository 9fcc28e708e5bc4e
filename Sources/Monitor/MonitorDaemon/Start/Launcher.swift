import CephTypes
import Glibc
import Monitor
import SystemSupport

/// Runs the daemon from the command line to the exit code.
public enum Launcher {
    /// A parsed invocation, in a process that has already switched to its final user.
    public struct Job: Sendable {
        let configuration: DaemonConfiguration
        let arguments: [String]
        let notes: [String]
    }

    public enum Preparation: Sendable {
        case ended(Int32)
        case ready(Job)
    }

    /// Runs the steps that must precede the creation of a second thread: setting a private `umask`, and
    /// switching to the configured user.
    public static func prepare(_ arguments: [String], environment: [String: String]) -> Preparation {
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
                let version = InstalledCeph.shownVersion(with: InstalledCeph(environment: environment))
                Terminal.print("\(version.pretty), swift-ceph-mon \(MonitorVersion.own)")
                return .ended(0)
            case .generateKeyring(let path):
                // With an aes key in its first keyring, a cluster of 20.2 would have to allow that weak type.
                let isSecure = commandLine.release ?? .pacific >= .tentacle
                try MonitorKeyring.write(to: path, kind: isSecure ? .aes256k : .aes)
                return .ended(0)
            default: break
            }
            let configuration = try DaemonConfiguration(commandLine, environment: environment)
            for warning in configuration.warnings { StandardError.write("\(warning)\n") }
            if let text = try configuration.requestedOutput { return .ended(show(text)) }
            if !Background.isChild, let warning = configuration.keyringWarning { Terminal.note(warning) }
            let privileges = try Privileges(configuration)
            if let warning = privileges.warning { StandardError.write("\(warning)\n") }
            if case .run = commandLine.task {
                privileges.makeRunDirectory(configuration.path(.run_dir))
                privileges.handOver(configuration)
            }
            try privileges.take()
            return .ready(
                Job(
                    configuration: configuration, arguments: arguments,
                    notes: privileges.note.map { [$0] } ?? []))
        } catch {
            return .ended(report(error))
        }
    }

    private static func show(_ text: String) -> Int32 {
        Terminal.print(text)
        return 0
    }

    /// - Returns: the process's exit code.
    public static func run(_ job: Job) async -> Int32 {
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
            let check = ReplacementCheck(configuration)
            Terminal.print(check.report)
            return check.hasPassed ? 0 : 1
        case .extractMonMap(let path): try StoreTasks.extractMonMap(path, configuration)
        case .injectMonMap(let path): try StoreTasks.injectMonMap(path, configuration)
        case .run:
            guard configuration.commandLine.isForeground || !configuration.options.bool(.daemonize) else {
                return try Background.start(job.arguments)
            }
            return try await DaemonProcess(job).serve()
        case .help, .version, .generateKeyring, .showConfiguration, .showFile, .showOption: break
        }
        return 0
    }
}
