import ByteText
import CephCluster
import ClusterRecovery
import SystemSupport

/// The logs on this host that may show how a monitor's last run ended: its own file, the journal, its container's, the kernel's.
struct MonitorLogs: Sendable {
    /// The age in seconds up to which a running monitor counts as just restarted.
    private static let recentStart = 600.0
    private static let tailSize = 256 << 10

    private let monitor: LocalMonitor
    private let logFile: String
    private let deployment: Deployment
    /// The directory that stands for `/`.
    var root = ""

    init(of monitor: LocalMonitor, options: MonitorOptions) {
        self.monitor = monitor
        logFile = options.expand(options.string(.log_file))
        deployment = Deployment(dataDirectory: monitor.path)
    }

    /// Blocks for up to three seconds. Empty for a monitor that has run for a while.
    var lastRuns: [LastRun] {
        let age = monitor.holder.flatMap { Self.age(of: $0.processID) }
        guard monitor.isKnownToBeStopped || age ?? .infinity < Self.recentStart else { return [] }
        let runs = [inFile, inJournal, inContainerLog].compactMap(\.self)
        return runs + [killByKernel(of: runs)].compactMap(\.self)
    }

    private var inFile: LastRun? {
        let lines = Self.tail(of: logFile)
        // A second start, which the store's lock refuses, writes to the same file.
        let starts = lines.indices.filter { LastRun.isStart(lines[$0]) }
        let own = starts.last { LastRun.process(in: lines[$0]) == monitor.holder?.processID }
        let end = monitor.isRunning ? own ?? starts.last ?? 0 : lines.count
        // The line about privileges precedes that with the pid.
        return LastRun(lines[..<end].filter { !$0.contains(" set uid:gid to ") }, from: logFile)
    }

    private var inJournal: LastRun? {
        guard let unit else { return nil }
        let query = [
            "journalctl", "--quiet", "--no-pager", "--output=short-iso", "--lines=2000", "--unit=\(unit)",
        ]
        var lines = Spawn.output(of: query, within: .seconds(2))?.byteLines ?? []
        if monitor.isRunning {
            let start = ["Starting ", "Started "].lazy.compactMap { word in
                lines.lastIndex { $0.contains("systemd[1]: \(word)") }
            }
            lines = Array(lines[..<(start.first ?? 0)])
        }
        return LastRun(lines, from: "the journal of \(unit)")
    }

    private var unit: String? {
        switch deployment {
        case .systemd, .proxmox: "ceph-mon@\(monitor.name)"
        case .cephadm:
            "ceph-\(FileSystem.parent(of: monitor.path).split(separator: "/").last ?? "")@mon.\(monitor.name)"
        case .microceph: "snap.microceph.mon"
        case .rook: nil
        }
    }

    /// The kubelet starts a new file for each run of a container.
    var inContainerLog: LastRun? {
        let pods = "\(root)/var/log/pods"
        let pattern = "_rook-ceph-mon-\(monitor.name)-"
        let files = ((try? FileSystem.names(in: pods)) ?? []).filter { $0.contains(pattern) }.flatMap { pod in
            ((try? FileSystem.names(in: "\(pods)/\(pod)/mon")) ?? []).filter { $0.hasSuffix(".log") }
                .map { "\(pods)/\(pod)/mon/\($0)" }
        }
        // Each line starts with its time.
        let logs = files.map { (path: $0, lines: Self.tail(of: $0)) }
            .sorted { $0.lines.last ?? "" < $1.lines.last ?? "" }
        return logs.dropLast(monitor.isRunning ? 1 : 0).last.flatMap { LastRun($0.lines, from: $0.path) }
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
