import CephEncoding
import NIOCore

/// The central configuration (src/mon/ConfigMap.h).
///
/// Each setting is one key under the prefix `mon_config_key`: `config/WHO/NAME`, where WHO has the syntax of
/// ``OptionMask/parse(_:)``. The key's value is the option's value as text.
public struct ConfigMap: Hashable, Sendable {
    /// The options of one section, sorted by name and then in insertion order.
    public struct Section: Hashable, Sendable {
        public fileprivate(set) var options: [MaskedOption] = []

        /// Inserts an option after all others of the same name, as std::multimap does.
        fileprivate mutating func insert(_ option: MaskedOption) {
            let name = option.option.name
            let place = options.firstIndex { String.precedes(name, $0.option.name) } ?? options.endIndex
            options.insert(option, at: place)
        }
    }

    /// The common prefix of the configuration's keys.
    public static let keyPrefix = "config/"

    public private(set) var global = Section()
    public private(set) var byType: CephMap<String, Section> = [:]
    public private(set) var byID: CephMap<String, Section> = [:]
    /// The changes that migrate outdated keys: a value to store, or nil to delete the key. The keys lack the
    /// `config/` prefix.
    public private(set) var cleanup: CephMap<String, ByteBuffer?> = [:]

    public init() {}

    /// Loads the stored configuration.
    /// - Parameters:
    ///   - keys: the keys under `mon_config_key`, in store order; those outside `config/` are skipped.
    ///   - renames: whether all monitors run 16.2 or later, so that options renamed in 16.2 can be migrated.
    ///   - lookup: finds an option's definition.
    public init(
        keys: some Sequence<(key: String, value: ByteBuffer)>, renames: Bool = true,
        lookup: ConfigOptionLookup = ConfigOptionTable.option(named:)
    ) {
        for (key, value) in keys where key.hasPrefix(Self.keyPrefix) {
            load(String(key.dropFirst(Self.keyPrefix.count)), value, renames: renames, lookup)
        }
    }

    private mutating func load(
        _ key: String, _ value: ByteBuffer, renames: Bool, _ lookup: ConfigOptionLookup
    ) {
        var (who, name) = Self.parseKey(key)
        if let newName = Self.renamedInPacific[name] {
            if renames {
                cleanup[key] = .some(nil)
                cleanup["\(who)/\(newName)"] = value
            }
            name = newName
        }
        let option = lookup(name) ?? .unknown(name)
        guard let (section, mask) = who.isEmpty ? ("", OptionMask()) : OptionMask.parse(who),
            !option.isNotForMonitor
        else {
            cleanup[key] = .some(nil)
            return
        }
        if section.isEmpty {
            cleanup[key] = .some(nil)
            cleanup["global/\(key)"] = value
        }
        let masked = MaskedOption(option: option, rawValue: String(cephBytes: value.byteArray), mask: mask)
        if section.isEmpty || section == "global" {
            global.insert(masked)
        } else if section.contains(".") {
            byID[section, default: Section()].insert(masked)
        } else {
            byType[section, default: Section()].insert(masked)
        }
    }

    /// Splits a key such as `osd/host:box/debug_ms` into target and option name. The name of a manager
    /// module's option contains slashes itself: `mgr/mgr/dashboard/ssl`.
    public static func parseKey(_ key: String) -> (who: String, name: String) {
        // Searching for text is slow, and most keys have only one slash.
        if key.utf8.count(where: { $0 == UInt8(ascii: "/") }) > 1, let module = key.firstRange(of: "/mgr/") {
            return (String(key[..<module.lowerBound]), String(key[key.index(after: module.lowerBound)...]))
        }
        guard let slash = key.lastIndex(of: "/") else { return ("", key) }
        return (String(key[..<slash]), String(key[key.index(after: slash)...]))
    }

    private static let renamedInPacific = [
        "mon_osd_blacklist_default_expire": "mon_osd_blocklist_default_expire",
        "mon_mds_blacklist_interval": "mon_mds_blocklist_interval",
        "mon_mgr_blacklist_interval": "mon_mgr_blocklist_interval",
        "rbd_blacklist_on_break_lock": "rbd_blocklist_on_break_lock",
        "rbd_blacklist_expire_seconds": "rbd_blocklist_expire_seconds",
        "mds_session_blacklist_on_timeout": "mds_session_blocklist_on_timeout",
        "mds_session_blacklist_on_evict": "mds_session_blocklist_on_evict",
    ]

    /// The section with a name such as `global`, `osd` or `osd.1`; nil if nothing is set there.
    public func section(named name: String) -> Section? {
        name == "global" ? global : name.contains(".") ? byID[name] : byType[name]
    }

    /// All sections, in the order of `config dump`.
    public var sections: [(name: String, section: Section)] {
        var all = [(name: "global", section: global)]
        for type in ["mon", "mgr", "osd", "mds", "client"] {
            if let section = byType[type] { all.append((type, section)) }
            all += byID.filter { $0.key.hasPrefix(type) }.map { ($0.key, $0.value) }
        }
        return all
    }
}
