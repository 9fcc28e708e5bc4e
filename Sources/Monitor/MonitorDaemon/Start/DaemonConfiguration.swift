import CephCluster
import CephCommon
import CephEncoding
import CephInstallation
import FoundationEssentials
import Monitor
import MonitorServices
import SystemSupport

/// The configuration of the daemon, from command line, environment and configuration file.
struct DaemonConfiguration {
    let commandLine: MonitorCommandLine
    /// The monitor's id: `a` for `mon.a`.
    let id: String
    var options: MonitorOptions
    /// The configuration file; empty if there is none.
    let file: ConfigFile
    /// See ``ConfigFileSearch/obstacle``.
    let fileObstacle: String?
    /// The lines of the file that have no effect. They are among ``warnings`` too.
    let ignoredLines: [String]
    /// Warnings about the configuration, one line each.
    let warnings: [String]
    let installed: InstalledCeph

    /// - Parameter program: the name under which this process was started.
    init(
        _ commandLine: MonitorCommandLine, environment: [String: String],
        program: String = Invocation.arguments.first ?? ""
    ) throws {
        self.commandLine = commandLine
        installed = InstalledCeph(program: program, environment: environment)
        guard let id = commandLine.id, !id.isEmpty else {
            throw UsageError("no monitor id given: pass -i ID (see swift-ceph-mon --help)")
        }
        self.id = id
        var host = ProcessInfo.processInfo.hostName
        if let point = host.firstIndex(of: ".") { host = String(host[..<point]) }
        var options = MonitorOptions(
            monitor: MonitorOptions.Identity(
                name: AuthEntityName(.mon, id), cluster: commandLine.cluster ?? "ceph", host: host,
                processID: ProcessInfo.processInfo.processIdentifier, home: environment["HOME"] ?? ""))
        var warnings = commandLine.notes
        warnings += try Self.set(commandLine.defaults, .default, in: &options)
        let search = try ConfigFileSearch(commandLine, environment: environment, options: options)
        (file, fileObstacle) = (search.file, search.obstacle)
        ignoredLines = (search.file.ignoredLines + options.read(search.file)).map { "\(search.path): \($0)" }
        warnings += ignoredLines
        if let path = environment["CEPH_KEYRING"], !path.isEmpty {
            warnings += try Self.set([("keyring", path)], .env, in: &options)
        }
        warnings += try Self.set(commandLine.environmentOptions, .env, in: &options)
        warnings += try Self.set(commandLine.options, .cmdline, in: &options)
        if commandLine.cluster == nil, let name = search.impliedCluster {
            Self.adopt(cluster: name, in: &options)
        }
        self.options = options
        self.warnings = warnings
    }

    /// The arguments in `CEPH_ARGS`, which apply to every Ceph program.
    static func arguments(in environment: [String: String]) -> [String] {
        (environment["CEPH_ARGS"] ?? "").split(separator: " ").map(String.init)
    }

    /// Names the cluster after its configuration file, unless this monitor's store exists only under the default name.
    private static func adopt(cluster name: String, in options: inout MonitorOptions) {
        func hasStore(_ options: MonitorOptions) -> Bool {
            FileSystem.exists("\(options.string(.mon_data))/store.db")
        }
        var named = options
        named.identity.cluster = name
        if hasStore(named) || !hasStore(options) { options = named }
    }

    /// Sets the given options at one level.
    /// - Returns: warnings about the options that were ignored.
    private static func set(
        _ given: [(name: String, value: String)], _ level: MonitorOptions.Level,
        in options: inout MonitorOptions
    ) throws -> [String] {
        var warnings: [String] = []
        for (name, value) in given {
            do throws(MonitorOptions.SetError) {
                try options.set(name, to: value, at: level)
            } catch {
                switch error {
                case .unknownOption: throw UsageError("unknown option \(name)")
                case .badValue where value.isEmpty || value.hasPrefix("$("):
                    // Orchestrators pass on empty or unexpanded variables, such as
                    // `--public-bind-addr=$(ADDRESS)`.
                    warnings.append("ignoring \(name) = '\(value)': the value is empty or unexpanded")
                case .badValue(let error):
                    let reason = error.description.isEmpty ? "invalid value" : error.description
                    throw UsageError("\(name) = '\(value)': \(reason)\(example(for: name))")
                case .notAtRuntime(let reason): throw UsageError(reason)
                }
            }
        }
        return warnings
    }

    private static func example(for option: String) -> String {
        switch ConfigOptionTable.option(named: option)?.type {
        case .addr: "; an address is 10.0.0.1, 10.0.0.1:3300 or [fd00::1]:3300"
        case .addrvec: "; addresses are [v2:10.0.0.1:3300,v1:10.0.0.1:6789]"
        default: ""
        }
    }

    /// The output of `--show-config` and `--show-config-value`; nil for other tasks.
    var requestedOutput: String? {
        get throws {
            switch commandLine.task {
            case .showConfiguration:
                let values = try values
                let names = ["name", "cluster"] + options.table.sorted.map(\.name)
                return names.map { "\($0) = \(values[$0] ?? "")" }.joined(separator: "\n")
            case .showFile:
                return file.sections.map { name, values in
                    (["[\(name)]"] + values.map { "\t\($0.key) = \($0.value)" }).joined(separator: "\n")
                }.joined(separator: "\n")
            case .showOption(let name):
                guard let value = try values[MonitorOptions.normalized(name)] else {
                    throw UsageError("failed to get config option '\(name)': option not found")
                }
                return value
            default: return nil
            }
        }
    }

    private var values: [String: String] {
        get throws {
            var formatter = CephFormatter.strict(.json)
            formatter.object("config") { options.show(to: &$0) }
            return try JSONDecoder().decode([String: String].self, from: Data(formatter.text.utf8))
        }
    }

    /// The Ceph version of this process before it has read a store.
    var version: ProgramVersion { installed.shownVersion }

    func path(_ option: StringOption) -> String { options.expand(options.string(option)) }
    var dataDirectory: String { path(.mon_data) }
}
