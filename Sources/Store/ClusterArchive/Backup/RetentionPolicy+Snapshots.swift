import CephEncoding

extension RetentionPolicy {
    /// The default for backups. With hourly runs, it keeps about 80 snapshots, which reach back a month.
    package static let snapshots: RetentionPolicy = {
        var policy = RetentionPolicy()
        policy.all = 86400
        policy.hourly = 2 * 86400
        policy.daily = 32 * 86400
        return policy
    }()

    /// Keeps only the newest intact snapshot of each history.
    static let nothing: RetentionPolicy = {
        var policy = RetentionPolicy()
        policy.all = 0
        policy.hourly = 0
        policy.daily = 0
        return policy
    }()

    /// Selects the snapshots to delete.
    ///
    /// A snapshot expires only in favour of a newer, intact one of the same history: of the same hour, of the same day, or
    /// of any time once it is too old. So the last intact snapshot from before a recovery never expires.
    func expired(in series: SnapshotSeries, isNewestVerified: Bool = true) -> [String] {
        guard let newest = series.current?.label else { return [] }
        var kept = [(path: series.path, label: newest)]
        var verdicts = isNewestVerified ? [series.path: true] : [:]
        func isVerified(_ path: String) -> Bool {
            let verdict = verdicts[path] ?? SnapshotFile.isIntact(path)
            verdicts[path] = verdict
            return verdict
        }
        var expired: [String] = []
        var age = Age(at: newest.time)
        for snapshot in series.earlier {
            guard let label = snapshot.label, label.fsid == newest.fsid, label.number < newest.number,
                SnapshotSeries.parse(datedName: snapshot.path)?.time.seconds == label.time.seconds
            else { continue }
            age.goBack(to: label.time)
            let resolution = resolution(atAge: age.seconds)
            let isReplaced = kept.contains {
                $0.label.history == label.history && resolution.merges($0.label.time, with: label.time)
                    && isVerified($0.path)
            }
            if isReplaced { expired.append(snapshot.path) } else { kept.append((snapshot.path, label)) }
        }
        return expired
    }
}
