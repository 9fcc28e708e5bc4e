import CephEncoding

/// The options of one daemon: the defaults, overridden by the central configuration, the configuration file
/// and the command line (`md_config_t`).
///
/// Values are looked up by option name. Passing the typed accessors a name that no release has, or an option
/// of the wrong type, is a programming error and traps.
public struct MonitorOptions: Sendable {
    /// The source of a value. Later cases override earlier ones.
    public enum Level: Int, Comparable, CaseIterable, Sendable {
        /// A default that the program sets (`--default-NAME`).
        case `default`
        /// The central configuration (`config set`).
        case mon
        case file
        /// `CEPH_ARGS`
        case env
        case cmdline
        /// Set while the daemon runs (`config set` on its socket, `injectargs`).
        case override

        public static func < (left: Level, right: Level) -> Bool { left.rawValue < right.rawValue }

        /// The level's name in `config diff`.
        var label: String { String(describing: self) }
    }

    /// The values of the metavariables `$name`, `$cluster`, `$host` and `$pid`.
    public struct Identity: Hashable, Sendable {
        public var name: AuthEntityName
        public var cluster: String
        public var host: String
        public var processID: Int32
        public var home: String

        public init(
            name: AuthEntityName, cluster: String = "ceph", host: String = "localhost", processID: Int32 = 0,
            home: String = ""
        ) {
            self.name = name
            self.cluster = cluster
            self.host = host
            self.processID = processID
            self.home = home
        }
    }

    public var identity: Identity
    /// The cluster's release, which determines the defaults.
    public var release = CephRelease.pacific { didSet { table = .at(release, point: pointRelease) } }
    /// The last number of the cluster's version, such as the 4 of 20.2.4.
    public var pointRelease = Int.max { didSet { table = .at(release, point: pointRelease) } }
    public private(set) var table = ConfigOptionTable.at(.pacific)
    /// Whether the daemon defaults apply.
    public let isDaemon: Bool
    /// Whether startup is over, after which options that are read only at startup cannot be changed.
    public var isRunning = false
    /// The values that are set for each option, in ascending order of level.
    private(set) var values: [String: [(level: Level, value: ConfigValue)]] = [:]
    /// The values from the central configuration that this daemon could not apply.
    public private(set) var ignoredMonValues: [String: String] = [:]

    public init(identity: Identity, isDaemon: Bool = true) {
        self.identity = identity
        self.isDaemon = isDaemon
        // Some declared defaults must be normalized, such as RBD feature names to a bit mask.
        for option in table.checked {
            let text = option.defaultValue(forDaemon: isDaemon).description
            if let value = try? option.parse(text), value.description != text {
                values[option.name] = [(.default, value)]
            }
        }
    }

    /// Creates a monitor's options, with the defaults that are specific to `ceph-mon` and with LevelDB for
    /// new stores.
    public init(monitor identity: Identity) {
        self.init(identity: identity)
        for (name, value) in [
            ("keyring", ConfigValue.string("$mon_data/keyring")), ("leveldb_block_size", .size(64 << 10)),
            ("leveldb_cache_size", .size(512 << 20)), ("leveldb_compression", .bool(false)),
            ("mon_keyvaluedb", .string("leveldb")), ("leveldb_log", .string("")),
            ("leveldb_write_buffer_size", .size(32 << 20)),
        ] {
            values[name] = [(.default, value)]
        }
    }

    /// An option's definition in the cluster's release, or else in any other: options are set before the
    /// cluster's release is known.
    func option(named name: String) -> ConfigOption? {
        table.option(named: name) ?? ConfigOptionTable.option(named: name)
    }

    /// The effective value of an option, before metavariables are expanded.
    func raw(_ option: ConfigOption) -> ConfigValue {
        values[option.name]?.last?.value ?? option.defaultValue(forDaemon: isDaemon)
    }

    /// The options that are set at any level, sorted by name, each with its values in ascending order of
    /// level.
    var said: [(name: String, levels: [(level: Level, value: ConfigValue)])] {
        values.map { ($0.key, $0.value) }.sorted { String.precedes($0.0, $1.0) }
    }

    /// The names of the options that are set at any level.
    public var namesSet: some Collection<String> { values.keys }

    /// Whether a value was set explicitly, even one equal to the default.
    public func isSet(_ name: String) -> Bool { values[name]?.contains { $0.level > .default } ?? false }

    /// The value that is set at one level, if any.
    public func value(of name: String, at level: Level) -> ConfigValue? {
        values[name]?.first { $0.level == level }?.value
    }
}

extension MonitorOptions {
    /// Why an option cannot be set.
    public enum SetError: Error, Hashable, Sendable {
        case unknownOption(String)
        case badValue(ConfigValueError)
        case notAtRuntime(String)
    }

    /// Whether a running daemon applies a change even though the option is flagged as startup-only.
    /// Authentication methods and connection modes are read for each new connection
    /// (src/auth/AuthRegistry.cc, `get_tracked_conf_keys`).
    private static func isWatched(_ name: String) -> Bool {
        switch name {
        case "auth_supported", "auth_client_required", "auth_cluster_required", "auth_service_required",
            "ms_mon_cluster_mode", "ms_mon_service_mode", "ms_mon_client_mode", "ms_cluster_mode",
            "ms_service_mode", "ms_client_mode":
            true
        default: false
        }
    }

    /// Sets a value.
    /// - Parameter name: the option's name; white space may be used instead of `_`.
    /// - Returns: whether the effective value changed.
    @discardableResult
    public mutating func set(
        _ name: String, to text: String, at level: Level
    ) throws(SetError) -> Bool {
        let name = Self.normalized(name)
        guard let option = option(named: name) else {
            throw .unknownOption(name)
        }
        let value: ConfigValue
        do throws(ConfigValueError) { value = try option.parse(text) } catch { throw .badValue(error) }
        if isRunning, !option.canUpdateAtRuntime, !Self.isWatched(name), value != raw(option) {
            throw .notAtRuntime("Configuration option '\(name)' may not be modified at runtime")
        }
        return change(option) { levels in
            let place = levels.firstIndex { $0.level >= level } ?? levels.endIndex
            if place < levels.endIndex, levels[place].level == level { levels.remove(at: place) }
            levels.insert((level, value), at: place)
        }
    }

    /// Removes the value that is set at one level.
    /// - Returns: whether the effective value changed.
    @discardableResult
    public mutating func remove(_ name: String, at level: Level) -> Bool {
        guard let option = option(named: name) else { return false }
        return change(option) { levels in levels.removeAll { $0.level == level } }
    }

    private mutating func change(
        _ option: ConfigOption, _ body: (inout [(level: Level, value: ConfigValue)]) -> Void
    ) -> Bool {
        let before = raw(option)
        var levels = values[option.name] ?? []
        body(&levels)
        values[option.name] = levels.isEmpty ? nil : levels
        return raw(option) != before
    }

    /// Replaces all values from the central configuration.
    /// - Returns: the options whose effective value changed.
    public mutating func setMonValues(_ new: some Sequence<(key: String, value: String)>) -> Set<String> {
        var changed: Set<String> = []
        var mentioned: Set<String> = []
        ignoredMonValues = [:]
        for (name, text) in new {
            mentioned.insert(name)
            guard let option = option(named: name) else { continue }
            if option.isNotForMonitor {
                ignoredMonValues[name] = text
                continue
            }
            do throws(SetError) {
                if try set(name, to: text, at: .mon) { changed.insert(name) }
            } catch {
                ignoredMonValues[name] = text
            }
        }
        for name in Array(values.keys) where !mentioned.contains(name) {
            if remove(name, at: .mon) { changed.insert(name) }
        }
        return changed
    }

    /// Applies a configuration file. This daemon's own section takes precedence over its type's, and that
    /// over `[global]`.
    /// - Returns: one error message for each option that could not be set.
    public mutating func read(_ file: ConfigFile) -> [String] {
        let sections = [identity.name.description, identity.name.type.cephName, "global"]
        var complaints: [String] = []
        let names = Set(sections.flatMap { file.sections[$0].map { Array($0.keys) } ?? [] })
        for name in names.sorted(by: String.precedes) {
            guard let option = option(named: name), let text = file.value(of: name, in: sections) else {
                continue
            }
            do throws(SetError) {
                try set(option.name, to: text, at: .file)
            } catch {
                let reason = if case .badValue(let error) = error { error.description } else { "" }
                complaints.append(
                    "parse error setting \"\(option.name)\" to \"\(text)\""
                        + (reason.isEmpty ? "" : " (\(reason))"))
            }
        }
        return complaints
    }

    /// Normalizes an option name from a file: trims white space and replaces each inner run of it with `_`.
    public static func normalized(_ name: String) -> String {
        guard name.utf8.contains(where: CText.isSpace) else { return name }
        return name.split(whereSeparator: \.isWhitespace).joined(separator: "_")
    }
}
