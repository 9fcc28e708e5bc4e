import CephCluster
import ConsensusTypes
import Monitor
import SystemSupport

extension FileLog.Settings {
    /// - Parameters:
    ///   - toStandardError: `-d`: everything goes to standard error, and nothing to a file.
    ///   - isTerminal: standard error is a terminal, and gets a copy of every line.
    init(_ options: MonitorOptions, toStandardError: Bool, isTerminal: Bool = false) {
        func levels(_ name: StringOption) -> LogLevels {
            LogLevels(options.string(name)) ?? LogLevels(written: 1, kept: 5)
        }
        (isOnStandardErrorAlone, self.isTerminal) = (toStandardError, isTerminal)
        self.levels = [
            .mon: levels(.debug_mon), .paxos: levels(.debug_paxos), .auth: levels(.debug_auth),
            .none: LogLevels(written: 0, kept: 5),
        ]
        recentLimit = options.int(.log_max_recent)
        let file = options.expand(options.string(.log_file))
        path = toStandardError || file.isEmpty || !options.bool(.log_to_file) ? nil : file
        self.toStandardError = toStandardError || isTerminal || options.bool(.log_to_stderr)
        errorsToStandardError = options.bool(.err_to_stderr)
        standardErrorPrefix = options.string(.log_stderr_prefix)
        toJournal = options.bool(.log_to_journald)
        errorsToJournal = options.bool(.err_to_journald)
        asJSON = false
        toSyslog = options.bool(.log_to_syslog)
        errorsToSyslog = options.bool(.err_to_syslog)
        toGraylog = options.bool(.log_to_graylog)
        errorsToGraylog = options.bool(.err_to_graylog)
        graylog = Graylog.Server(
            host: options.string(.log_graylog_host), port: options.int(.log_graylog_port))
        cluster = ClusterLogSettings(options)
        let own = ClusterLogSettings(ownEntries: options)
        ownEntries = own.hasRemoteDestination ? own : nil
        hasCoarseTimes = options.bool(.log_coarse_timestamps)
        if toStandardError { (cluster.paths, cluster.toStandardError) = ([:], true) }
    }
}

extension FileLog {
    /// Creates a daemon's log from its command line and options.
    convenience init(_ configuration: DaemonConfiguration) {
        let commandLine = configuration.commandLine
        var settings = Settings(
            configuration.options, toStandardError: commandLine.logsToStandardError,
            isTerminal: commandLine.isForeground && !Background.isChild && StandardStream.error.isTerminal)
        settings.asJSON = commandLine.logsJSON
        self.init(
            settings, journal: Journal(name: "mon.\(configuration.id)"),
            graylog: Graylog(
                host: configuration.options.identity.host, fsid: configuration.options.string(.fsid)))
    }
}
