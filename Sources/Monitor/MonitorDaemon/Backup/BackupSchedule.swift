import CephCommands
import CephCommon
import CephEncoding
import ConsensusTypes
import Monitor
import MonitorServices

/// Starts backups and cleanups on request and at their intervals. Used only on the monitor's loop.
final class BackupSchedule {
    private let monitor: Monitor
    private let store: GuardedStore
    private let dataDirectory: String
    private let runner: BackupRunner
    private var lastStarts: [BackupRunner.Kind: ContinuousClock.Instant] = [:]
    /// The kinds whose interval was set at the last tick.
    private var timed: Set<BackupRunner.Kind> = []

    init(monitor: Monitor, store: GuardedStore, dataDirectory: String, runner: BackupRunner) {
        (self.monitor, self.store, self.dataDirectory, self.runner) = (monitor, store, dataDirectory, runner)
    }

    var counters: [PerfCounter] { monitor.release >= .umbrella ? runner.counters.all : [] }

    func start(_ kind: BackupRunner.Kind) throws {
        let settings = BackupSettings(monitor.options)
        guard !settings.directory.isEmpty else {
            throw CommandError(.notDirectory, "mon_backup_path is empty")
        }
        lastStarts[kind] = .now
        runner.start(
            kind,
            BackupJobs(
                store: store, dataDirectory: dataDirectory, settings: settings, version: monitor.version.short
            ))
    }

    /// A monitor outside the quorum may have an old or incomplete store, whose backups would displace the good ones.
    /// The release does not matter, because ceph-mon 21 follows these options before the cluster has risen.
    func tick() {
        for kind in BackupRunner.Kind.allCases {
            let interval = monitor.options.duration(kind.interval)
            guard interval > .zero else {
                if timed.remove(kind) != nil { runner.forgetFailure(of: kind) }
                continue
            }
            timed.insert(kind)
            let isDue = lastStarts[kind].map { .now - $0 >= interval } ?? true
            // As in Ceph, an empty path turns the timers off.
            if isDue, kind == .cleanup || monitor.isInQuorum { try? start(kind) }
        }
    }
}

extension AdminCommands {
    static let backupEntries: [Entry] = [
        Entry("backup", "start a backup of the store in mon_backup_path", since: .umbrella) { commands, _ in
            try commands.backups?.start(.backup)
            return CommandReply()
        },
        Entry(
            "backup_cleanup", "start deleting the backups that mon_backup_keep_* do not keep",
            since: .umbrella
        ) { commands, _ in
            try commands.backups?.start(.cleanup)
            return CommandReply()
        },
    ]
}
