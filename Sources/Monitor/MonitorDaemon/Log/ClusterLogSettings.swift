import CephCluster
import Monitor
import MonitorServices

/// The destinations and severity filters of the cluster log, from the `mon_cluster_log_…` options. Each
/// option has one value for all channels or a value per channel (`default=false cluster=true`).
struct ClusterLogSettings: Equatable, Sendable {
    /// Files by channel; `default` stands for all other channels.
    var paths: [String: String]
    var toStandardError: Bool
    private let journal: ChannelValues
    private let syslog: ChannelValues
    private let syslogLevels: ChannelValues
    private let facilities: ChannelValues
    private let levels: ChannelValues
    private let graylog: ChannelValues
    private let graylogHosts: ChannelValues
    private let graylogPorts: ChannelValues

    init(_ options: MonitorOptions) {
        paths = Self.channels(options.expand(options.string(.mon_cluster_log_file)))
        if !options.bool(.mon_cluster_log_to_file) { paths = [:] }
        toStandardError = options.bool(.mon_cluster_log_to_stderr)
        journal = ChannelValues(options.string(.mon_cluster_log_to_journald))
        syslog = ChannelValues(options.string(.mon_cluster_log_to_syslog))
        facilities = ChannelValues(options.string(.mon_cluster_log_to_syslog_facility))
        graylog = ChannelValues(options.string(.mon_cluster_log_to_graylog))
        graylogHosts = ChannelValues(options.string(.mon_cluster_log_to_graylog_host))
        graylogPorts = ChannelValues(options.string(.mon_cluster_log_to_graylog_port))
        let isNew = options.table.option(named: StringOption.mon_cluster_log_level.rawValue) != nil
        levels = ChannelValues(options.string(isNew ? .mon_cluster_log_level : .mon_cluster_log_file_level))
        syslogLevels = ChannelValues(isNew ? "" : options.string(.mon_cluster_log_to_syslog_level))
    }

    /// The destinations to which this monitor sends its own entries directly, from the `clog_to_…` options.
    init(ownEntries options: MonitorOptions) {
        (paths, toStandardError, journal, levels) = ([:], false, ChannelValues(""), ChannelValues(""))
        syslog = ChannelValues(options.string(.clog_to_syslog))
        syslogLevels = ChannelValues(options.string(.clog_to_syslog_level))
        facilities = ChannelValues(options.string(.clog_to_syslog_facility))
        graylog = ChannelValues(options.string(.clog_to_graylog))
        graylogHosts = ChannelValues(options.string(.clog_to_graylog_host))
        graylogPorts = ChannelValues(options.string(.clog_to_graylog_port))
    }

    /// Whether any channel goes to syslog or Graylog.
    var hasRemoteDestination: Bool {
        syslog.all.values.contains("true") || graylog.all.values.contains("true")
    }

    /// The severity filter and destinations of one channel. A nil destination is turned off.
    struct Route {
        let channel: String
        fileprivate let level: ClogType?
        let path: String?
        let toJournal: Bool
        fileprivate let syslogFacility: String?
        fileprivate let syslogLevel: ClogType?
        let graylog: Graylog.Server?

        func takes(_ entry: LogEntry) -> Bool { level.map(entry.priority.isAtLeast) ?? true }

        /// The syslog facility for an entry; nil if the entry does not go to syslog.
        func facility(for entry: LogEntry) -> String? {
            syslogLevel.map(entry.priority.isAtLeast) ?? true ? syslogFacility : nil
        }
    }

    func route(_ channel: String) -> Route {
        let toSyslog = syslog.isOn(channel)
        return Route(
            channel: channel, level: levels[channel].flatMap(ClogType.init(level:)),
            path: path(channel), toJournal: journal.isOn(channel),
            syslogFacility: toSyslog ? facilities[channel] ?? "daemon" : nil,
            syslogLevel: syslogLevels[channel].flatMap(ClogType.init(level:)), graylog: graylog(channel))
    }

    private func graylog(_ channel: String) -> Graylog.Server? {
        guard graylog.isOn(channel), let host = graylogHosts[channel],
            let port = graylogPorts[channel].flatMap({ Int($0) })
        else { return nil }
        return Graylog.Server(host: host, port: port)
    }

    func path(_ channel: String) -> String? {
        (paths[channel] ?? paths["default"]).flatMap { $0.isEmpty ? nil : $0 }
    }

    /// Parses log paths by channel, or a single path for all, and expands `$channel` for the well-known
    /// channels.
    static func channels(_ text: String) -> [String: String] {
        let values = ChannelValues(text)
        var paths = values.all
        for channel in [LogChannel.cluster, LogChannel.audit, "cephadm"] {
            if let path = values[channel] { paths[channel] = path.replacing("$channel", with: channel) }
        }
        return paths
    }
}
