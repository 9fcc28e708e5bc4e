import CephCluster
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import Glibc
import Monitor
import NIOConcurrencyHelpers
import NIOCore
import Synchronization
import SystemSupport

/// The daemon's log in Ceph's format, written to a file, standard error, the journal, syslog or Graylog.
final class FileLog: DaemonLog {
    /// The options of the log.
    struct Settings: Sendable {
        /// Ceph's `debug_mon`, `debug_paxos`, `debug_auth`.
        var levels: [LogSubsystem: LogLevels]
        /// `log_max_recent`: the number of lines to keep.
        var recentLimit: Int
        /// The path of the file; nil for none.
        var path: String?
        var toStandardError: Bool
        /// Whether errors go to standard error even if other lines do not.
        var errorsToStandardError: Bool
        /// `log_stderr_prefix`, such as `debug `, which distinguishes these lines from the cluster log's.
        var standardErrorPrefix: String
        var toJournal: Bool
        var errorsToJournal: Bool
        /// Whether each line is a JSON object.
        var asJSON: Bool
        var toSyslog: Bool
        var errorsToSyslog: Bool
        var toGraylog: Bool
        var errorsToGraylog: Bool
        var graylog: Graylog.Server
        var cluster: ClusterLogSettings
        /// The direct destinations of this monitor's own cluster log entries; nil if there are none.
        var ownEntries: ClusterLogSettings?
        /// `log_coarse_timestamps`: whether times have milliseconds instead of microseconds.
        var hasCoarseTimes: Bool
        /// Whether the process was started with `-d`. No option can change this.
        let isOnStandardErrorAlone: Bool
        let isTerminal: Bool

        fileprivate var highestLevel: Int { levels.values.reduce(0) { max($0, $1.kept) } }
    }

    private struct Files {
        var own: TextLogFile?
        var cluster: [String: TextLogFile] = [:]
        /// The cluster log paths that were already tried, so that a failure to open one is reported only
        /// once.
        var missing: Set<String> = []
        private var lastRotationCheck = NIODeadline.now()

        /// Reopens files that were rotated. logrotate signals only processes named `ceph-mon`, and this
        /// process may have another name.
        mutating func followRotation() {
            let now = NIODeadline.now()
            guard now - lastRotationCheck >= .seconds(1) else { return }
            lastRotationCheck = now
            // If opening fails, keep writing to the renamed file and try again later.
            if let own, own.isRenamed, let new = FileLog.open(own.path) { self.own = new }
            cluster = cluster.filter { !$0.value.isRenamed }
        }
    }

    private let settings: NIOLockedValueBox<Settings>
    /// The highest level of any subsystem. Every request checks several debug levels, and this rejects them
    /// without a lock.
    private let highestLevel: Synchronization.Atomic<Int>
    private let files = NIOLockedValueBox(Files())
    private let recent: NIOLockedValueBox<RecentLines>
    private let journal: Journal
    private let syslog: Syslog
    private let graylog: Graylog
    /// The settings from the last call of `adopt`, used to find which options changed.
    private let adopted = NIOLockedValueBox<Settings?>(nil)

    init(
        _ settings: Settings, journal: Journal = Journal(name: "mon"), syslog: Syslog = Syslog(),
        graylog: Graylog = Graylog(host: "", fsid: "")
    ) {
        self.journal = journal
        self.syslog = syslog
        self.graylog = graylog
        recent = NIOLockedValueBox(RecentLines(limit: settings.recentLimit))
        self.settings = NIOLockedValueBox(settings)
        highestLevel = .init(settings.highestLevel)
        reopen()
    }

    /// The path of the log file; nil for none.
    var path: String? { settings.withLockedValue { $0.path } }

    /// Opens the files again after they were renamed.
    func reopen() {
        let path = settings.withLockedValue { $0.path }
        files.withLockedValue { files in
            files.own = path.flatMap { Self.open($0) }
            files.cluster = [:]
        }
    }

    /// Applies options that have changed at run time.
    func adopt(_ options: MonitorOptions) {
        let now = settings.withLockedValue { $0 }
        let new = Settings(options, toStandardError: now.isOnStandardErrorAlone, isTerminal: now.isTerminal)
        let old = adopted.withLockedValue { adopted in
            defer { adopted = new }
            return adopted ?? new
        }
        settings.withLockedValue { settings in
            (settings.levels, settings.recentLimit) = (new.levels, new.recentLimit)
            highestLevel.store(new.highestLevel, ordering: .relaxed)
            func take<T: Equatable>(_ part: WritableKeyPath<Settings, T>) {
                if new[keyPath: part] != old[keyPath: part] { settings[keyPath: part] = new[keyPath: part] }
            }
            take(\.path)
            take(\.toStandardError)
            take(\.errorsToStandardError)
            take(\.standardErrorPrefix)
            take(\.toJournal)
            take(\.errorsToJournal)
            take(\.toSyslog)
            take(\.errorsToSyslog)
            take(\.toGraylog)
            take(\.errorsToGraylog)
            take(\.graylog)
            take(\.cluster)
            take(\.ownEntries)
            take(\.hasCoarseTimes)
        }
        recent.withLockedValue { $0.limit = max(1, new.recentLimit) }
        if new.path != old.path || new.cluster != old.cluster { reopen() }
    }

    fileprivate static func open(_ path: String, mode: mode_t = 0o644, isSilent: Bool = false) -> TextLogFile?
    {
        do {
            return try TextLogFile(path, mode: mode)
        } catch {
            if !isSilent { StandardError.write("cannot open log file \(path): \(error)\n") }
            return nil
        }
    }

    func isWanted(_ level: Int, _ subsystem: LogSubsystem) -> Bool {
        guard level <= highestLevel.load(ordering: .relaxed) else { return false }
        return settings.withLockedValue { level <= $0.levels[subsystem]?.kept ?? 0 }
    }

    func write(_ level: Int, _ subsystem: LogSubsystem, _ line: String, at time: UTime) {
        let settings = settings.withLockedValue { $0 }
        let line = RecentLines.Line(
            time: time, thread: UInt64(pthread_self()), level: level, subsystem: subsystem,
            text: LogText.line(line))
        recent.withLockedValue { $0.append(line) }
        guard level <= settings.levels[subsystem]?.written ?? 0 else { return }
        let text = formatted(line, settings)
        let isError = level < 0
        var goesToStandardError = settings.toStandardError || (isError && settings.errorsToStandardError)
        if settings.toJournal || (isError && settings.errorsToJournal), !journal.write(line) {
            // A line that the journal rejects must not be lost.
            goesToStandardError = true
        }
        if settings.toSyslog || (isError && settings.errorsToSyslog), !syslog.write(line) {
            goesToStandardError = true
        }
        if settings.toGraylog || (isError && settings.errorsToGraylog) {
            graylog.write(line, to: settings.graylog)
        }
        if goesToStandardError { StandardError.write(settings.standardErrorPrefix + text) }
        files.withLockedValue { files in
            files.followRotation()
            files.own?.write(text.cephBytes)
        }
    }

    /// Logs a line about the process itself, outside any subsystem.
    func note(_ line: String, level: Int = 0) { write(level, .none, line, at: UTime.now) }

    /// Writes an error only to the log file, for callers that print it to standard error themselves.
    func writeToFileOnly(_ text: String) {
        let line = RecentLines.Line(
            time: UTime.now, thread: UInt64(pthread_self()), level: -1, subsystem: .none,
            text: LogText.line(text))
        let text = formatted(line, settings.withLockedValue { $0 })
        files.withLockedValue { $0.own?.write(text.cephBytes) }
    }

    /// Writes the recent lines, the oldest first, and the levels of the subsystems (`dump_recent`).
    func dumpRecent() {
        let settings = settings.withLockedValue { $0 }
        let lines = recent.withLockedValue { $0.lines }
        var text = "--- begin dump of recent events ---\n"
        for (index, line) in lines.enumerated() {
            text += Self.padded(index + 1 - lines.count, 6) + "> "
            text += formatted(line, settings)
        }
        text += "--- logging levels ---\n"
        for (subsystem, levels) in settings.levels.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
            let pair = "\(Self.padded(levels.written, 2))/\(Self.padded(levels.kept, 2))"
            text += "  \(pair) \(subsystem.rawValue)\n"
        }
        text += "  max_recent \(Self.padded(settings.recentLimit, 9))\n"
        if let path = settings.path { text += "  log_file \(path)\n" }
        text += "--- end dump of recent events ---\n"
        if settings.toStandardError { StandardError.write(text) }
        files.withLockedValue { $0.own?.write(text.cephBytes) }
    }

    private func formatted(_ line: RecentLines.Line, _ settings: Settings) -> String {
        if settings.asJSON { return json(line) }
        var time = "\(line.time)"
        if settings.hasCoarseTimes, let point = time.firstIndex(of: ".") {
            time = String(time[..<point] + time[point...].prefix(4) + time[point...].dropFirst(7))
        }
        return "\(time) \(String(line.thread, radix: 16)) \(Self.padded(line.level, 2)) \(line.text)\n"
    }

    private static func padded(_ number: Int, _ width: Int) -> String {
        String(number).rightAligned(width)
    }

    private func json(_ line: RecentLines.Line) -> String {
        var formatter = CephFormatter.strict(.json)
        formatter.object("line") { item in
            item.stream("stamp", line.time)
            item.int("level", line.level)
            item.string("subsystem", line.subsystem.rawValue)
            item.string("message", line.text)
        }
        return formatter.text + "\n"
    }

    func writeOwn(_ entry: LogEntry) {
        guard let route = settings.withLockedValue({ $0.ownEntries })?.route(entry.channel) else { return }
        if let facility = route.facility(for: entry) { _ = syslog.write(entry, facility: facility) }
        if let server = route.graylog { graylog.write(entry, channel: entry.channel, to: server) }
    }

    func writeCluster(_ entries: [LogEntry]) {
        let settings = settings.withLockedValue { $0 }
        // A commit in a busy cluster has hundreds of lines, so collect them into one write per file.
        var texts: [String: [UInt8]] = [:]
        var route = settings.cluster.route(LogChannel.cluster)
        var text: [UInt8] = []
        for entry in entries {
            let channel = entry.channel.isEmpty ? LogChannel.cluster : entry.channel
            if channel != route.channel { route = settings.cluster.route(channel) }
            guard route.takes(entry) else { continue }
            LogText.write(entry, over: &text)
            // An entry that the journal or syslog rejects goes to standard error instead.
            var isLost = route.toJournal && !journal.write(entry, channel: channel)
            if let facility = route.facility(for: entry), !syslog.write(entry, facility: facility) {
                isLost = true
            }
            if let server = route.graylog { graylog.write(entry, channel: channel, to: server) }
            if settings.cluster.toStandardError || isLost {
                StandardError.write("\(channel) \(String(cephBytes: text))")
            }
            if let path = route.path { texts[path, default: []] += text }
        }
        guard !texts.isEmpty else { return }
        files.withLockedValue { files in
            files.followRotation()
            for (path, text) in texts {
                if files.cluster[path] == nil {
                    // The audit channel has the arguments of commands, so these files are private, as in Ceph.
                    files.cluster[path] = Self.open(
                        path, mode: 0o600, isSilent: !files.missing.insert(path).inserted)
                }
                files.cluster[path]?.write(text)
            }
        }
    }
}
