import CephCluster
import CephCommands
import CephEncoding

/// `ceph-mon`'s command line (src/ceph_mon.cc, src/common/ceph_argparse.cc).
package struct MonitorCommandLine: Sendable {
    /// The task for this call.
    package enum Task: Sendable {
        case run
        case makeStore
        case check
        case help
        case version
        case extractMonMap(String)
        case injectMonMap(String)
        case listBackups(String)
        case restoreBackup(String)
        case generateKeyring(String)
        case showConfiguration
        case showFile
        case showOption(String)
    }

    package var task = Task.run
    package var id: String?
    package var cluster: String?
    /// A list of paths, of which the first readable one is used.
    package var configurationFile: String?
    /// `--no-config-file`: reads only a file that is named explicitly.
    package var skipsDefaultFiles = false
    /// `--show-args`: prints the arguments before the task begins.
    package var showsArguments = false
    /// The input files for `--mkfs`.
    package var monMap: String?
    package var keyring: String?
    package var osdMap: String?
    /// The release at which a new cluster begins.
    package var release: CephRelease?
    /// The backup for `--restore-backup`; nil for the newest.
    package var backupVersion: UInt32?
    package var compact = false
    package var forceSync = false
    package var reallyMeanIt = false
    /// Whether a new cluster needs all initial members instead of a majority (`--found-with-all`).
    package var foundsWithAll = false
    /// Whether to read the `mon.` key from the data directory (`--use-mon-keyring`).
    package var prefersKeyring = false
    /// `-f`: stay in the foreground; `-d`: also write no log file.
    package var isForeground = false
    package var logsToStandardError = false
    /// This monitor's site in a stretch cluster, as `TYPE=BUCKET` pairs.
    package var crushLocation: [String] = []
    /// Whether the metrics server also serves the status page to other hosts.
    package var showsPage = false
    package var logsJSON = false
    /// The options and their values, in the given order.
    package var options: [(name: String, value: String)] = []
    /// The options from `CEPH_ARGS`.
    package var environmentOptions: [(name: String, value: String)] = []
    /// The defaults from `--default-NAME=VALUE`, which apply if no other source sets the option.
    package var defaults: [(name: String, value: String)] = []
    /// One warning for each ignored argument.
    package var notes: [String] = []
    private var isCheck = false

    /// - Parameter environment: the arguments in `CEPH_ARGS`, which `arguments` override.
    /// - Throws: ``UsageError`` if an argument is unknown or malformed.
    package init(_ arguments: [String], after environment: [String] = []) throws {
        try takeAll(environment)
        (environmentOptions, options) = (options, [])
        try takeAll(arguments)
        try requireTaskForBackupVersion()
        guard isCheck else { return }
        switch task {
        case .run: task = .check
        case .help: break
        default:
            throw UsageError(
                "--check changes nothing, so it cannot be combined with another task such as --mkfs")
        }
    }

    private func requireTaskForBackupVersion() throws {
        if case .restoreBackup = task { return }
        if backupVersion != nil { throw UsageError("--backup-version requires --restore-backup") }
    }

    private mutating func takeAll(_ arguments: [String]) throws {
        var rest = arguments[...]
        while let argument = rest.popFirst() {
            if argument != "--" { try take(argument, &rest) }
        }
    }

    private mutating func take(_ argument: String, _ rest: inout ArraySlice<String>) throws {
        guard argument.hasPrefix("-"), argument != "-" else {
            throw UsageError(
                "'\(argument)' is not an option: options begin with '--' (see swift-ceph-mon --help)")
        }
        let word = OptionWord(argument)
        let name = word.name
        func value() throws -> String {
            guard let next = word.takeValue(from: &rest) else {
                throw UsageError("\(argument) needs a value")
            }
            return next
        }
        if try takeTask(name, value) || takeSwitch(name) { return }
        switch name {
        case "-i", "id", "user": id = try value()
        case "-n", "name": id = try monitorID(try value())
        case "-c", "conf": configurationFile = try value()
        // systemd passes an unset variable as an empty argument.
        case "cluster": cluster = [try value()].first { !$0.isEmpty }
        case "monmap", "-M": monMap = try value()
        case "keyring", "-k": keyring = try value()
        case "osdmap": osdMap = try value()
        case "release": release = try knownRelease(try value())
        case "backup_version": backupVersion = try backupNumber(try value())
        case "set_crush_location":
            let text = try value()
            crushLocation = text.isEmpty ? [] : try location(text)
        case "metrics_addr": options.append(("mon_metrics_addr", try value()))
        case "-m": options.append(("mon_host", try value()))
        case "-K": options.append(("keyfile", try value()))
        case "-r": options.append(("client_mountpoint", try value()))
        case "bind": options.append(("public_addr", try value()))
        default:
            guard word.isLong else {
                throw UsageError("unknown option \(argument) (see swift-ceph-mon --help)")
            }
            if name.hasPrefix("default_") {
                takeDefault(String(name.dropFirst("default_".count)), try value())
            } else {
                try takeOption(word, &rest)
            }
        }
    }

    private mutating func takeSwitch(_ name: String) -> Bool {
        switch name {
        case "compact": compact = true
        case "use_mon_keyring": prefersKeyring = true
        case "force_sync": forceSync = true
        case "found_with_all": foundsWithAll = true
        case "yes_i_really_mean_it": reallyMeanIt = true
        case "-f", "foreground": isForeground = true
        case "-d": (isForeground, logsToStandardError) = (true, true)
        case "status_page": showsPage = true
        case "log_json": logsJSON = true
        case "-D": options.append(("debug_ms", "1"))
        case "no_config_file": skipsDefaultFiles = true
        case "show_args": showsArguments = true
        // A monitor never fetches its configuration from the others: its own store has it.
        case "no_mon_config", "mon_config": break
        default: return false
        }
        return true
    }

    /// Records a default. An unknown option is ignored, because orchestrators pass defaults for the newest
    /// release.
    private mutating func takeDefault(_ name: String, _ value: String) {
        if ConfigOptionTable.option(named: name) == nil {
            notes.append("ignoring --default-\(name.withDashes): this monitor has no such option")
        } else {
            defaults.append((name, value))
        }
    }

    private mutating func takeTask(_ name: String, _ value: () throws -> String) throws -> Bool {
        switch name {
        case "mkfs": task = .makeStore
        case "check": isCheck = true
        case "show_conf": task = .showFile
        case "-h", "help": task = .help
        case "-v", "version": task = .version
        // `--mkfs` takes precedence over these two, because a new store is created with its monmap.
        case "extract_monmap": takeStoreTask(.extractMonMap(try value()))
        case "inject_monmap": takeStoreTask(.injectMonMap(try value()))
        case "list_backups": task = .listBackups(try value())
        case "restore_backup": task = .restoreBackup(try value())
        case "show_config": task = .showConfiguration
        case "show_config_value": task = .showOption(try value())
        case "generate_keyring": task = .generateKeyring(try value())
        default: return false
        }
        return true
    }

    private mutating func takeStoreTask(_ wanted: Task) {
        if case .makeStore = task { return }
        task = wanted
    }

    /// Reads any of Ceph's options by its name. Switches need no value.
    private mutating func takeOption(_ word: OptionWord, _ rest: inout ArraySlice<String>) throws {
        let name = word.name
        if let option = ConfigOptionTable.option(named: name) {
            if option.type == .bool {
                options.append((name, word.takeSwitchValue(from: &rest)))
            } else if let next = word.takeValue(from: &rest) {
                options.append((name, next))
            } else {
                throw UsageError("--\(name.withDashes) needs a value: --\(name.withDashes)=VALUE")
            }
        } else if let option = ConfigOptionTable.negated(by: name) {
            options.append((option.name, "false"))
        } else {
            let near = Self.suggestion(for: name).map { "; \($0)" }
            throw UsageError(
                "unknown option --\(name.withDashes)\(near ?? " (see swift-ceph-mon --help)")")
        }
    }

    private static let switches = [
        "mkfs", "check", "release", "monmap", "keyring", "osdmap", "compact", "force_sync", "use_mon_keyring",
        "foreground", "found_with_all",
        "metrics_addr",
        "log_json",
        "extract_monmap", "inject_monmap", "generate_keyring", "help", "version", "show_config",
        "show_config_value", "conf", "cluster", "id",
        "name",
        "set_crush_location", "status_page", "list_backups", "restore_backup", "backup_version",
    ]

    /// Names the options that were probably meant.
    private static func suggestion(for name: String) -> String? {
        let names = switches + ConfigOptionTable.at(.newest).sorted.map(\.name)
        return names.map { "--\($0.withDashes)" }.suggestion(for: "--\(name.withDashes)", quote: "")
    }

    private func location(_ text: String) throws -> [String] {
        let words = text.split(whereSeparator: { " ,;".contains($0) }).map(String.init)
        guard !words.isEmpty, words.allSatisfy({ $0.contains("=") }) else {
            throw UsageError("--set-crush-location '\(text)': give TYPE=NAME, such as datacenter=east")
        }
        return words
    }

    private func knownRelease(_ name: String) throws -> CephRelease {
        guard let release = CephRelease(name: name), (.pacific ... .newest).contains(release) else {
            throw UsageError(
                "--release takes pacific, quincy, reef, squid, tentacle or umbrella, not '\(name)'")
        }
        return release
    }

    private func backupNumber(_ text: String) throws -> UInt32 {
        guard let number = UInt32(text) else {
            throw UsageError("--backup-version takes an ID that --list-backups shows, not '\(text)'")
        }
        return number
    }

    private func monitorID(_ name: String) throws -> String {
        guard let entity = AuthEntityName(name), entity.type == .mon else {
            throw UsageError("'\(name)' is not a monitor name: use -n mon.ID, or -i ID")
        }
        return entity.id
    }
}

/// An error in the command line or the configuration.
package struct UsageError: Error, CustomStringConvertible {
    package let description: String
    /// The process's exit status.
    let status: Int32

    init(_ description: String, status: Int32 = 1) {
        self.description = description
        self.status = status
    }
}

extension String {
    /// An option's name as it is written on a command line.
    fileprivate var withDashes: String { replacing("_", with: "-") }
}
