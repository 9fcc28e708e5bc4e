import CephTypes

/// The destinations and severity filters of the cluster log, from the `mon_cluster_log_…` options. Each
/// option has one value for all channels or a value per channel (`default=false cluster=true`).
struct ClusterLogSettings: Equatable, Sendable {
    /// Files by channel; `default` stands for all other channels.
    var paths: [String: String]
    var toStandardError: Bool
    private let journal: [String: String]
    private let syslog: [String: String]
    private let facilities: [String: String]
    private let levels: [String: String]
    private let graylog: [String: String]
    private let graylogHosts: [String: String]
    private let graylogPorts: [String: String]

    init(_ options: MonitorOptions) {
        paths = Self.channels(options.expand(options.string("mon_cluster_log_file")))
        if !options.bool("mon_cluster_log_to_file") { paths = [:] }
        toStandardError = options.bool("mon_cluster_log_to_stderr")
        journal = Self.values(options.string("mon_cluster_log_to_journald"))
        syslog = Self.values(options.string("mon_cluster_log_to_syslog"))
        facilities = Self.values(options.string("mon_cluster_log_to_syslog_facility"))
        graylog = Self.values(options.string("mon_cluster_log_to_graylog"))
        graylogHosts = Self.values(options.string("mon_cluster_log_to_graylog_host"))
        graylogPorts = Self.values(options.string("mon_cluster_log_to_graylog_port"))
        let isNew = options.level >= .reef
        levels = Self.values(options.string(isNew ? "mon_cluster_log_level" : "mon_cluster_log_file_level"))
    }

    /// The severity filter and destinations of one channel. A nil destination is turned off.
    struct Route {
        let channel: String
        fileprivate let level: ClogType?
        let path: String?
        let toJournal: Bool
        let syslogFacility: String?
        let graylog: Graylog.Server?

        func takes(_ entry: LogEntry) -> Bool { level.map(entry.priority.isAtLeast) ?? true }
    }

    func route(_ channel: String) -> Route {
        let toSyslog = Self.value(syslog, channel) == "true"
        return Route(
            channel: channel, level: Self.value(levels, channel).flatMap(ClogType.init(level:)),
            path: path(channel), toJournal: Self.value(journal, channel) == "true",
            syslogFacility: toSyslog ? Self.value(facilities, channel) ?? "daemon" : nil,
            graylog: graylog(channel))
    }

    private func graylog(_ channel: String) -> Graylog.Server? {
        guard Self.value(graylog, channel) == "true", let host = Self.value(graylogHosts, channel),
            let port = Self.value(graylogPorts, channel).flatMap({ Int($0) })
        else { return nil }
        return Graylog.Server(host: host, port: port)
    }

    func path(_ channel: String) -> String? {
        Self.value(paths, channel).flatMap { $0.isEmpty ? nil : $0 }
    }

    private static func value(_ values: [String: String], _ channel: String) -> String? {
        values[channel] ?? values["default"]
    }

    /// Parses `default=false cluster=true`, or a single value for all channels.
    private static func values(_ text: String) -> [String: String] {
        var values: [String: String] = [:]
        for part in text.split(whereSeparator: { " ,;\t".contains($0) }) {
            let pair = part.split(separator: "=", maxSplits: 1).map(String.init)
            if pair.count == 2 { values[pair[0]] = pair[1] } else { values["default"] = String(part) }
        }
        return values
    }

    /// Parses log paths by channel, or a single path for all, and expands `$channel` for the well-known
    /// channels.
    static func channels(_ text: String) -> [String: String] {
        var paths = values(text)
        for channel in [LogChannel.cluster, LogChannel.audit, "cephadm"] {
            if let path = value(paths, channel) { paths[channel] = path.replacing("$channel", with: channel) }
        }
        return paths
    }
}
