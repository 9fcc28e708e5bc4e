import ByteText
import CephCluster
import MonitorStore
import SystemSupport

/// The logs of a monitor on this host: its own file, the journal, its container's, the kernel's.
struct MonitorLogs: Sendable {
    /// The other writers of the monitor's log file.
    enum Sharing: Sendable { case nobody, otherDaemons, monitors }

    struct Excerpts: Sendable {
        /// Empty unless the monitor is stopped, or has just restarted.
        var lastRuns: [LastRun] = []
        /// The last errors and other lines of a running monitor.
        var recentLines: [String] = []
        var unexamined: [String] = []
    }

    /// The lines of one log, divided at the start of the running monitor.
    private struct Log {
        let source: String
        let earlier: [String]
        let current: [String]

        init(_ source: String, _ lines: [String], start: Int) {
            self.source = source
            earlier = Array(lines[..<start])
            current = Array(lines[start...])
        }
    }

    /// The age in seconds up to which a running monitor counts as just restarted.
    private static let recentStart = 600.0
    private static let tailSize = 256 << 10

    private let monitor: LocalMonitor
    private let logFile: String
    private let sharing: Sharing
    /// The directory that stands for `/`.
    var root = ""

    init(of monitor: LocalMonitor, options: MonitorOptions, sharing: Sharing = .nobody) {
        self.monitor = monitor
        self.sharing = sharing
        logFile = options.expand(options.string(.log_file))
    }

    /// Blocks for up to three seconds.
    var excerpts: Excerpts {
        let logs = [inFile, inJournal].compactMap(\.self) + inContainer
        var excerpts = Excerpts()
        excerpts.recentLines = logs.lazy.map { Self.notable(in: $0.current) }.first { !$0.isEmpty } ?? []
        if sharing != .nobody, FileSystem.exists(logFile) {
            excerpts.unexamined = [
                "the lines of \(logFile) that may be from other daemons than mon.\(monitor.name)"
            ]
        }
        let age = monitor.holder.flatMap { Self.age(of: $0.processID) }
        guard monitor.isKnownToBeStopped || age ?? .infinity < Self.recentStart else { return excerpts }
        let runs = logs.compactMap { LastRun($0.earlier, from: $0.source) }
        excerpts.lastRuns = runs + [killByKernel(of: runs)].compactMap(\.self)
        return excerpts
    }

    /// The last two errors and the last three other lines, without repetitions.
    private static func notable(in run: [String]) -> [String] {
        // Commands may contain secrets, and the cluster log is read from the quorum.
        let unwanted = ["mon_command(", "cmd=", "log_channel(", " rocksdb: ", " leveldb: "]
        let lines = run.suffix(500).filter { line in
            line.contains(/\s[0-9a-f]{4,} +(-1|0|1)\s/) && !unwanted.contains { line.contains($0) }
        }
        func text(_ line: String) -> String { line.filter { !$0.isHexDigit } }
        let errors = lines.filter(LastRun.isError).lastDistinct(2, by: text)
        let others = lines.filter { !LastRun.isError($0) }.lastDistinct(3, by: text)
        return (errors + others).sorted().map { String($0.prefix(400)) }
    }

    private var inFile: Log? {
        guard sharing != .monitors else { return nil }
        // The line about privileges precedes that with the pid.
        var lines = Self.tail(of: logFile).filter { !$0.contains(" set uid:gid to ") }
        if sharing == .otherDaemons { lines = Self.lines(of: monitor.name, among: lines) }
        // A second start, which the store's lock refuses, writes to the same file.
        let starts = lines.indices.filter { LastRun.isStart(lines[$0]) }
        let own = starts.last { LastRun.process(in: lines[$0]) == monitor.holder?.processID }
        return Log(logFile, lines, start: monitor.isRunning ? own ?? starts.last ?? 0 : lines.count)
    }

    /// A line names its thread, but not its process. A thread is the monitor's if it has logged its start or its name.
    private static func lines(of name: String, among lines: [String]) -> [String] {
        func thread(_ line: String) -> Substring? { line.firstMatch(of: /\d\s([0-9a-f]{4,})\s+-?\d+\s/)?.1 }
        let marks = ["ceph-mon, pid ", " mon.\(name)@", " starting mon.\(name) ", "created monfs at "]
        let threads = Set(lines.filter { line in marks.contains { line.contains($0) } }.compactMap(thread))
        var isOwn = false
        return lines.filter { line in
            // A line without a thread continues the previous one.
            if let thread = thread(line) { isOwn = threads.contains(thread) }
            return isOwn
        }
    }

    private var inJournal: Log? {
        guard let unit = SystemdUnit(of: monitor)?.name else { return nil }
        let query = [
            "journalctl", "--quiet", "--no-pager", "--output=short-iso", "--lines=2000", "--unit=\(unit)",
        ]
        let lines = Spawn.output(of: query, within: .seconds(2))?.byteLines ?? []
        let start = ["Starting ", "Started "].lazy.compactMap { word in
            lines.lastIndex { $0.contains("systemd[1]: \(word)") }
        }
        return Log("the journal of \(unit)", lines, start: monitor.isRunning ? start.first ?? 0 : lines.count)
    }

    /// The kubelet starts a new file for each run of a container.
    private var inContainer: [Log] {
        let pods = "\(root)/var/log/pods"
        let pattern = "_rook-ceph-mon-\(monitor.name)-"
        let files = ((try? FileSystem.names(in: pods)) ?? []).filter { $0.contains(pattern) }.flatMap { pod in
            ((try? FileSystem.names(in: "\(pods)/\(pod)/mon")) ?? []).filter { $0.hasSuffix(".log") }
                .map { "\(pods)/\(pod)/mon/\($0)" }
        }
        // Each line starts with its time.
        var runs = files.map { (path: $0, lines: Self.tail(of: $0)) }
            .sorted { $0.lines.last ?? "" < $1.lines.last ?? "" }
        let current = monitor.isRunning ? runs.popLast().map { Log($0.path, $0.lines, start: 0) } : nil
        return [current, runs.last.map { Log($0.path, $0.lines, start: $0.lines.count) }].compactMap(\.self)
    }

    /// A process in a container does not know its id on the host, so its kill is not found.
    private func killByKernel(of runs: [LastRun]) -> LastRun? {
        let phrases = runs.compactMap(\.process).map { "Killed process \($0) (" }
        guard !phrases.isEmpty, let log = Spawn.output(of: ["dmesg", "--ctime"], within: .seconds(1)) else {
            return nil
        }
        return log.byteLines.last { line in
            line.contains("ceph-mon)") && phrases.contains { line.contains($0) }
        }
        .map { LastRun(line: $0, from: "the kernel") }
    }

    /// The seconds since a process has started.
    private static func age(of process: Int32) -> Double? {
        let fields = FileSystem.text(of: "/proc/\(process)/stat")?.split(separator: ")").last?.split(
            separator: " ")
        guard let ticks = fields?.dropFirst(19).first.flatMap({ Double($0) }),
            let uptime = FileSystem.text(of: "/proc/uptime").flatMap({ Double($0.prefix { $0 != " " }) })
        else { return nil }
        return uptime - ticks / 100
    }

    private static func tail(of path: String) -> [String] {
        guard let status = try? FileStatus(of: path), status.isRegularFile else { return [] }
        var tail = [UInt8](repeating: 0, count: min(status.size, tailSize))
        let offset = status.size - tail.count
        do {
            try tail.withUnsafeMutableBytes { try OpenFile(reading: path).read(into: $0, at: offset) }
        } catch { return [] }
        return String(cephBytes: tail).byteLines.filter { !$0.isEmpty }
    }
}
