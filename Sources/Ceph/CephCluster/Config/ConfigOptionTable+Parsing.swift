import CephCommon
import CephEncoding

/// Parses the option tables in `Options/`. They are text, which compiles and loads faster than 2,000 calls. A
/// line that begins with a letter declares an option:
///
///     NAME TYPE LEVEL [+RELEASE] [-RELEASE] [!FLAG]… [@SERVICE]… [#TAG]… [&SEE_ALSO]… [|ALLOWED]… [<MIN] [>MAX]
///     [~DAEMON_DEFAULT] [=DEFAULT]
///
/// The parts are on one line, in this order. The default extends to the end of the line and may contain
/// spaces; without one, the option has its type's zero value. A `_` in a tag stands for a space. A line
/// indented by one space is the summary of the option above it, and a line indented by two is its long
/// description.
///
/// In a declaration, `+reef` marks an option that exists since release 18, `+reef.8` one that exists since 18.2.8, and `-reef`
/// one that was removed by release 18. A line that begins with `+reef` lists what changed in that release. Its marks replace all earlier
/// marks of the same kind. A mark without a value clears that kind, except that `|` alone allows the empty
/// string. A description that is only `-` clears the description.
extension ConfigOptionTable {
    static func parse(_ text: String, at release: CephRelease, point: Int = .max) -> [ConfigOption] {
        var options: [ConfigOption] = []
        // Whether the current option exists in this release, and whether the current lines apply to it.
        var exists = false
        var counts = false
        for line in text.utf8.split(separator: UInt8(ascii: "\n")).map(Substring.init) {
            if line.hasPrefix(" ") {
                guard counts else { continue }
                let text = line.drop { $0 == " " }
                let words = text == "-" ? "" : String(text)
                let last = options.endIndex - 1
                if line.hasPrefix("  ") {
                    options[last].details = words
                } else {
                    options[last].summary = words
                }
            } else if line.hasPrefix("+") {
                var marks = line
                counts = marks.takeReleases(at: release, point: point) && exists
                if counts, !change(&options[options.endIndex - 1], marks) {
                    preconditionFailure("invalid change in the option table: \(line)")
                }
            } else {
                let option = declaration(line, at: release, point: point)
                exists = option != nil
                counts = exists
                if var option {
                    option.release = release
                    options.append(option)
                }
            }
        }
        return options
    }

    /// Parses a declaration line.
    /// - Returns: nil if the release does not have the option.
    private static func declaration(_ line: Substring, at release: CephRelease, point: Int) -> ConfigOption? {
        let words = line.split(separator: " ", maxSplits: 3)
        guard words.count >= 3, let type = ConfigOption.ValueType(rawValue: String(words[1])),
            let importance = ConfigOption.Level(rawValue: String(words[2]))
        else { preconditionFailure("invalid declaration in the option table: \(line)") }
        var rest = words.count > 3 ? words[3] : ""
        guard rest.takeReleases(at: release, point: point) else { return nil }
        var option = ConfigOption(String(words[0]), type: type, level: importance)
        option.check = checks[option.name] ?? .none
        guard add(rest, to: &option) else {
            preconditionFailure("invalid declaration in the option table: \(line)")
        }
        return option
    }

    /// Applies a change line: an optional new type and level, followed by marks.
    private static func change(_ option: inout ConfigOption, _ marks: Substring) -> Bool {
        var marks = marks
        let words = marks.split(separator: " ", maxSplits: 2)
        if words.count >= 2, let type = ConfigOption.ValueType(rawValue: String(words[0])),
            let importance = ConfigOption.Level(rawValue: String(words[1]))
        {
            option.type = type
            option.level = importance
            marks = words.count > 2 ? words[2] : ""
        }
        return add(marks, to: &option)
    }

    /// Adds marks to an option. The first mark of each kind replaces the earlier values of that kind.
    /// - Returns: false if a mark is invalid.
    private static func add(_ marks: Substring, to option: inout ConfigOption) -> Bool {
        var rest = marks
        var previous: Character?
        while let mark = rest.first {
            let end = mark == "=" ? rest.endIndex : rest.firstIndex(of: " ") ?? rest.endIndex
            if mark != previous { clear(mark, of: &option) }
            previous = mark
            let word = rest.dropFirst().prefix(upTo: end)
            guard word.isEmpty && mark != "=" && mark != "|" || add(word, mark, to: &option) else {
                return false
            }
            rest = rest[end...].drop { $0 == " " }
        }
        return true
    }

    private static func clear(_ mark: Character, of option: inout ConfigOption) {
        switch mark {
        case "!": option.flags = []
        case "@": option.services = []
        case "#": option.tags = []
        case "&": option.seeAlso = []
        case "|": option.allowedValues = []
        case "<": option.minimum = nil
        case ">": option.maximum = nil
        case "~": option.daemonDefault = nil
        default: break
        }
    }

    private static func add(_ word: Substring, _ mark: Character, to option: inout ConfigOption) -> Bool {
        let word = String(word)
        switch mark {
        case "!":
            guard let flag = flags[word] else { return false }
            option.flags.insert(flag)
        case "@": option.services.append(word)
        case "#": option.tags.append(word.split(separator: "_").joined(separator: " "))
        case "&": option.seeAlso.append(word)
        case "|": option.allowedValues.append(word)
        case "<": option.minimum = option.type.declaredValue(word)
        case ">": option.maximum = option.type.declaredValue(word)
        case "~": option.daemonDefault = option.type.declaredValue(word)
        case "=":
            guard let value = option.type.declaredValue(word) else { return false }
            option.defaultValue = value
        default: return false
        }
        return true
    }

    private static let flags: [String: ConfigOption.Flags] = [
        "runtime": .runtime, "no_mon_update": .noMonUpdate, "startup": .startup,
        "cluster_create": .clusterCreate, "create": .create, "minimal_conf": .minimalConf,
    ]

    static let checks: [String: ConfigOption.Check] = [
        "rbd_default_pool": .poolName(allowingEmpty: false, fallback: "rbd"),
        "rbd_default_data_pool": .poolName(allowingEmpty: true, fallback: ""),
        "rbd_default_features": .rbdFeatures,
        "rbd_discard_granularity_bytes": .powerOfTwo,
    ]

    /// The `debug_*` options, which set each subsystem's log level and in-memory level (src/common/subsys.h).
    static func debugOptions(at release: CephRelease) -> [ConfigOption] {
        debugEntries.compactMap { debugOption($0, at: release) }
    }

    static func debugOption(named name: String, at release: CephRelease) -> ConfigOption? {
        guard name.hasPrefix("debug_") else { return nil }
        let subsystem = name.utf8.dropFirst("debug_".utf8.count)
        // An entry ends with its subsystem and its levels.
        let entry = debugEntries.first {
            $0.utf8.split(separator: UInt8(ascii: ":")).dropLast().last?.elementsEqual(subsystem) == true
        }
        return entry.flatMap { debugOption($0, at: release) }
    }

    private static func debugOption(_ entry: Substring, at release: CephRelease) -> ConfigOption? {
        var entry = entry
        guard entry.takeReleases(at: release) else { return nil }
        let part = entry.prefix { $0 != ":" }
        var option = ConfigOption("debug_\(part)", type: .str, level: .advanced)
        option.flags = .runtime
        option.summary = "log verbosity of the \(part) subsystem"
        option.details = debugDetails
        option.defaultValue = .string(String(entry[part.endIndex...].dropFirst()))
        option.check = .debugLevel
        return option
    }

    private static let debugEntries = debugLevels.utf8.split(separator: UInt8(ascii: " ")).map(Substring.init)

    private static let debugDetails = """
        Give LOG or LOG/MEMORY, each from 0 to 99; higher is more verbose. Entries up to LOG are written to \
        the log. Entries up to MEMORY are kept in memory, and written only by a crash or 'log dump'.
        """

    private static let debugLevels = """
        +quincy:alienstore:0/5 asok:1/5 auth:1/5 bdev:1/3 bluefs:1/5 bluestore:1/5 \
        +tentacle:bluestore_compression:1/5 buffer:0/1 +tentacle:ceph_dedup:0/5 +quincy:ceph_exporter:1/5 \
        cephfs_mirror:0/5 cephsqlite:0/5 -reef:civetweb:1/10 client:0/5 compressor:1/5 context:0/1 \
        +squid:crimson_interrupt:0/5 crush:1/1 crypto:1/5 +reef:cyanstore:0/5 dpdk:1/5 eventtrace:1/5 \
        filer:0/1 filestore:1/3 finisher:1/1 fuse:1/5 heartbeatmap:1/5 immutable_obj_cache:0/5 \
        javaclient:1/5 journal:1/3 journaler:0/5 kstore:1/5 -squid:leveldb:4/5 lockdep:0/1 \
        +quincy:mclock:1/5 mds:1/5 mds_balancer:1/5 mds_locker:1/5 mds_log:1/5 mds_log_expire:1/5 \
        mds_migrator:1/5 +squid:mds_quiesce:3/5 -reef:memdb:4/5 +reef:memstore:1/5 mgr:2/5 mgrc:1/5 \
        mon:1/5 monc:0/10 ms:0/0 none:0/5 objclass:0/5 objectcacher:0/5 objecter:0/1 optracker:0/5 osd:1/5 \
        paxos:1/5 perfcounter:1/5 prioritycache:1/5 rados:0/5 rbd:0/5 rbd_mirror:0/5 rbd_pwl:0/5 \
        rbd_replay:0/5 refs:0/0 reserver:1/1 rgw:1/5 +reef:rgw_access:1/5 +tentacle:rgw_bucket_logging:1/5 \
        +quincy:rgw_datacache:1/5 +reef:rgw_dbstore:1/5 +tentacle:rgw_dedup:1/5 +reef:rgw_flight:1/5 \
        +squid:rgw_lifecycle:1/5 +squid:rgw_notification:1/5 +tentacle:rgw_restore:1/5 rgw_sync:1/5 \
        rocksdb:4/5 +quincy:seastore:0/5 +reef:seastore_backref:0/5 +quincy:seastore_cache:0/5 \
        +quincy:seastore_cleaner:0/5 +quincy:seastore_device:0/5 +reef:seastore_epm:0/5 \
        +reef:seastore_fixedkv_tree:0/5 +quincy:seastore_journal:0/5 +quincy:seastore_lba:0/5 \
        +quincy:seastore_odata:0/5 +quincy:seastore_omap:0/5 +quincy:seastore_onode:0/5 \
        +reef:seastore_t:0/5 +quincy:seastore_tm:0/5 striper:0/1 test:0/5 throttle:1/1 timer:0/1 tp:0/5 \
        +squid:trace:1/5
        """
}

extension ConfigOption.ValueType {
    /// Parses a default or bound from `Options/`. A bound may be outside the range that a configuration
    /// accepts.
    fileprivate func declaredValue(_ text: String) -> ConfigValue? {
        switch self {
        case .str: .string(text)
        case .uint: UInt64(text).map { .uint($0) }
        case .int: Int64(text).map { .int($0) }
        case .float: Double(text).map { .float($0) }
        case .bool: Bool(text).map { .bool($0) }
        case .size: UInt64(text).map { .size($0) }
        case .secs: Int64(text).map { .seconds($0) }
        case .millisecs: Int64(text).map { .milliseconds($0) }
        case .addr: ConfigAddressReader.address(text, at: .pacific).map { .address($0) }
        case .addrvec: ConfigAddressReader.addresses(text).map { .addresses($0) }
        case .uuid: CephUUID(text).map { .uuid($0) }
        }
    }
}
