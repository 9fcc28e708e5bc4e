import CephEncoding

/// The definition of a Ceph option (src/common/options.h): its type and bounds, its intended audience, and
/// when a change takes effect.
public struct ConfigOption: Hashable, Sendable {
    /// `Option::type_t`; the raw value is the name that `config help` prints.
    public enum ValueType: String, Sendable, CaseIterable {
        case uint, int, str, float, bool, addr, addrvec, uuid, size, secs, millisecs
    }

    public enum Level: String, Sendable, CaseIterable {
        case basic, advanced, dev, unknown
    }

    /// `Option::flag_t`
    public struct Flags: OptionSet, Hashable, Sendable {
        public let rawValue: UInt32

        public init(rawValue: UInt32) { self.rawValue = rawValue }

        /// Running daemons apply a change, whatever the option's type.
        public static let runtime = Flags(rawValue: 1)
        /// The option cannot be stored in the central configuration, usually because it is needed to reach
        /// the monitors.
        public static let noMonUpdate = Flags(rawValue: 2)
        /// Read only when a daemon starts.
        public static let startup = Flags(rawValue: 4)
        /// Read only when a cluster is created.
        public static let clusterCreate = Flags(rawValue: 8)
        /// Read only when a daemon's store is created.
        public static let create = Flags(rawValue: 0x10)
        /// The option belongs to a manager module.
        public static let mgr = Flags(rawValue: 0x20)
        /// `config generate-minimal-conf` includes the option.
        public static let minimalConf = Flags(rawValue: 0x40)
    }

    /// An extra validation or normalization that is applied before a value is parsed as its type.
    public enum Check: Hashable, Sendable {
        case none, debugLevel, powerOfTwo, rbdFeatures
        /// Checks the name of a default pool for RBD; an invalid name is replaced by `fallback`.
        case poolName(allowingEmpty: Bool, fallback: String)
    }

    public var name: String
    public internal(set) var type: ValueType
    public internal(set) var level: Level
    public var flags: Flags = []
    public var summary = ""
    public var details = ""
    /// The default for clients, and for daemons too unless there is a ``daemonDefault``.
    public var defaultValue: ConfigValue
    /// The default for daemons; nil if it is the same as for clients.
    public var daemonDefault: ConfigValue?
    public var tags: [String] = []
    public var services: [String] = []
    public var seeAlso: [String] = []
    /// The permitted values of a `str` option; empty if any string is allowed.
    public var allowedValues: [String] = []
    public var minimum: ConfigValue?
    public var maximum: ConfigValue?
    public var check = Check.none
    /// The release whose syntax of numbers and addresses is accepted.
    var release = CephRelease.pacific

    public init(_ name: String, type: ValueType, level: Level) {
        self.name = name
        self.type = type
        self.level = level
        defaultValue = ConfigValue(zeroOf: type)
    }

    /// The definition that Ceph assumes for an unknown name: a string that cannot be changed at runtime.
    public static func unknown(_ name: String) -> ConfigOption {
        ConfigOption(name, type: .str, level: .unknown)
    }

    /// Whether the option cannot be stored in the central configuration (``Flags/noMonUpdate``).
    public var isNotForMonitor: Bool { flags.contains(.noMonUpdate) }

    /// Whether running daemons apply a change. Ceph reads its own numeric options on every use, whereas a
    /// manager module reads its options at startup unless it declares otherwise.
    public var canUpdateAtRuntime: Bool {
        guard flags.isDisjoint(with: [.startup, .clusterCreate, .create]) else { return false }
        return flags.contains(.runtime) || !flags.contains(.mgr) && type.isNumber
    }

    /// The default of a daemon or of a client.
    public func defaultValue(forDaemon isDaemon: Bool) -> ConfigValue {
        isDaemon ? daemonDefault ?? defaultValue : defaultValue
    }
}

extension ConfigOption.ValueType {
    fileprivate var isNumber: Bool {
        switch self {
        case .bool, .int, .uint, .float, .size, .secs, .millisecs: true
        case .str, .addr, .addrvec, .uuid: false
        }
    }
}

/// Finds an option's definition by name, in ``ConfigOptionTable`` or among the module options in the manager
/// map. Returns nil for an unknown name.
public typealias ConfigOptionLookup = @Sendable (String) -> ConfigOption?
