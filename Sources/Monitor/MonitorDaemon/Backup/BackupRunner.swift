import CephCluster
import CephEncoding
import DatabaseReader
import Dispatch
import Synchronization

/// Runs backups and cleanups one at a time on a thread of their own, and reports how they end.
///
/// A running job ends with the process. The backup engine removes its remains during the next one.
final class BackupRunner: Sendable {
    /// In the order in which they start when both are due, so that a cleanup makes room for the backup.
    enum Kind: CaseIterable {
        case cleanup, backup

        var interval: FloatOption { self == .backup ? .mon_backup_interval : .mon_backup_cleanup_interval }
    }

    private let queue = DispatchQueue(label: "store-backups")
    private let waiting = Mutex<Set<Kind>>([])
    private let counted = Mutex(BackupCounters())
    private let log: FileLog
    private let failingTasks: FailingTasks

    init(log: FileLog, failingTasks: FailingTasks) { (self.log, self.failingTasks) = (log, failingTasks) }

    var counters: BackupCounters { counted.withLock(\.self) }

    /// Queues a job, unless one of its kind is still waiting.
    func start(_ kind: Kind, _ jobs: BackupJobs) {
        guard waiting.withLock({ $0.insert(kind).inserted }) else { return }
        queue.async { [self] in
            waiting.withLock { _ = $0.remove(kind) }
            run(kind, jobs)
        }
    }

    /// Ends the health warning about a kind of job that is no longer wanted.
    func forgetFailure(of kind: Kind) { failingTasks.succeeded(.backups(kind)) }

    private func run(_ kind: Kind, _ jobs: BackupJobs) {
        let runs: WritableKeyPath<BackupCounters, BackupCounters.Runs> & Sendable =
            kind == .backup ? \.backups : \.cleanups
        let began = ContinuousClock.now
        counted.withLock { $0[keyPath: runs].started += 1 }
        defer { counted.withLock { $0[keyPath: runs].time += .now - began } }
        do {
            try kind == .backup ? backUp(jobs) : cleanUp(jobs)
            counted.withLock { $0[keyPath: runs].succeeded += 1 }
            failingTasks.succeeded(.backups(kind))
        } catch {
            counted.withLock {
                $0[keyPath: runs].failed += 1
                if kind == .backup { $0.lastFailure = .seconds(UTime.now.seconds) }
            }
            let action = kind == .backup ? "write a backup to" : "delete old backups in"
            failingTasks.failed(
                .backups(kind), "cannot \(action) mon_backup_path \(jobs.settings.directory): \(error)")
        }
    }

    private func backUp(_ jobs: BackupJobs) throws {
        let backup = try jobs.backUp()
        let size = backup.size
        counted.withLock {
            $0.lastSuccess = .seconds(backup.seconds)
            $0.lastBackup = (UInt64(backup.number), size, UInt64(backup.files.count))
        }
        log.note("wrote backup \(backup.number) to \(backup.directory)")
    }

    private func cleanUp(_ jobs: BackupJobs) throws {
        let cleanup = try jobs.cleanUp()
        counted.withLock { $0.lastCleanup = cleanup }
        guard !cleanup.deleted.isEmpty else { return }
        log.note(
            "deleted \(cleanup.deleted.count) of the backups in \(jobs.settings.directory); \(cleanup.kept.count) remain"
        )
    }
}
