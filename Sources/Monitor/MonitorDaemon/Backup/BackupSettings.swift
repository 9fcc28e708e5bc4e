import CephCluster

/// The `mon_backup_*` options of Ceph 21.
struct BackupSettings: Sendable {
    let directory: String
    /// A backup starts only while more than this percentage of the directory's file system is free.
    let leastFreePercent: Int
    private let keptLast: Int
    /// The length of a period in seconds, and how many of the latest periods keep their newest backup.
    private let keptPeriods: [(seconds: UInt32, count: Int)]

    init(_ options: MonitorOptions) {
        directory = options.expand(options.string(.mon_backup_path))
        leastFreePercent = options.int(.mon_backup_min_avail)
        keptLast = max(1, options.int(.mon_backup_keep_last))
        keptPeriods = [
            (3600, options.int(.mon_backup_keep_hourly)), (86400, options.int(.mon_backup_keep_daily)),
        ]
    }

    /// The positions of the backups that a cleanup keeps.
    /// - Parameter times: those of all backups in seconds since 1970, newest backup first.
    func kept(of times: [UInt32], now: UInt32) -> Set<Int> {
        var kept = Set(times.indices.prefix(keptLast))
        for (seconds, count) in keptPeriods {
            var seen: Set<Int> = []
            for (position, time) in times.enumerated() {
                let age = Int(now / seconds) - Int(time / seconds)
                if age < count, seen.insert(age).inserted { kept.insert(position) }
            }
        }
        return kept
    }
}
