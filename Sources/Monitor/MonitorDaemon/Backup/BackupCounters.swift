import CephCommon
import CephEncoding

/// The counters of backups and cleanups, under the names that ceph-mon 21 gives them.
struct BackupCounters: Sendable {
    /// The runs of one kind of job.
    struct Runs: Sendable {
        var started: UInt64 = 0
        var succeeded: UInt64 = 0
        var failed: UInt64 = 0
        var time = Duration.zero

        var running: UInt64 { started - succeeded - failed }
        var average: PerfCounter.Value { .average(count: succeeded + failed, sum: time) }
    }

    var backups = Runs()
    var cleanups = Runs()
    /// Times since 1970.
    var lastSuccess = Duration.zero
    var lastFailure = Duration.zero
    var lastBackup: (number: UInt64, size: UInt64, files: UInt64) = (0, 0, 0)
    var lastCleanup = BackupJobs.Cleanup()

    var all: [PerfCounter] {
        func counter(_ name: String, _ description: String, _ value: PerfCounter.Value, _ priority: UInt8 = 8)
            -> PerfCounter
        {
            PerfCounter("mon", "backup_\(name)", description, value, priority: priority)
        }
        return [
            counter("running", "Whether a backup is running", .gauge(backups.running), 5),
            counter("started", "Backups that have started", .counter(backups.started)),
            counter("success", "Backups that have succeeded", .counter(backups.succeeded), 5),
            counter("failed", "Backups that have failed", .counter(backups.failed), 5),
            counter("duration", "Time that backups take", backups.average, 5),
            counter("last_success", "When the last backup was made", .time(lastSuccess), 5),
            counter("last_success_id", "ID of the last backup", .gauge(lastBackup.number)),
            counter("last_failed", "When a backup has last failed", .time(lastFailure), 5),
            counter("last_size", "Bytes in the last backup", .gauge(lastBackup.size)),
            counter("last_files", "Files in the last backup", .gauge(lastBackup.files)),
            counter("cleanup_started", "Cleanups that have started", .counter(cleanups.started)),
            counter("cleanup_running", "Whether a cleanup is running", .gauge(cleanups.running)),
            counter("cleanup_success", "Cleanups that have succeeded", .counter(cleanups.succeeded), 5),
            counter("cleanup_failed", "Cleanups that have failed", .counter(cleanups.failed), 5),
            counter(
                "cleanup_size", "Bytes that the last cleanup has kept", .gauge(lastCleanup.kept.reduce(0, +))),
            counter(
                "cleanup_kept", "Backups that the last cleanup has kept",
                .gauge(UInt64(lastCleanup.kept.count))),
            counter("cleanup_duration", "Time that cleanups take", cleanups.average),
            counter(
                "cleanup_freed", "Bytes that the last cleanup has deleted",
                .gauge(lastCleanup.deleted.reduce(0, +))),
            counter(
                "cleanup_deleted", "Backups that the last cleanup has deleted",
                .gauge(UInt64(lastCleanup.deleted.count))),
        ]
    }
}
