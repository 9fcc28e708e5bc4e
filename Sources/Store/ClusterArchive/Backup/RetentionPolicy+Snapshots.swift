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
        let earlier = series.earlier.compactMap { snapshot -> (path: String, label: SnapshotLabel)? in
            guard let label = snapshot.label, label.fsid == newest.fsid, label.number < newest.number,
                SnapshotSeries.parse(datedName: snapshot.path)?.time.seconds == label.time.seconds
            else { return nil }
            return (snapshot.path, label)
        }
        let times = Self.withoutJumps([newest.time.seconds] + earlier.map(\.label.time.seconds))
        var age = Age(at: UTime(seconds: times[0]))
        for ((path, label), time) in zip(earlier, times.dropFirst()) {
            age.goBack(to: UTime(seconds: time))
            let resolution = resolution(atAge: age.seconds)
            let isReplaced = kept.contains {
                $0.label.history == label.history && resolution.merges($0.label.time, with: label.time)
                    && isVerified($0.path)
            }
            if isReplaced { expired.append(path) } else { kept.append((path, label)) }
        }
        return expired
    }

    /// Corrects single runs with a wrong clock, which would age every snapshot before them.
    /// - Parameter times: the times of the runs, the last run first.
    private static func withoutJumps(_ times: [UInt32]) -> [UInt32] {
        guard times.count > 1 else { return times }
        var corrected = times
        // The median of three leaves an ordered series as it is.
        for index in times.indices.dropFirst().dropLast() {
            corrected[index] = times[(index - 1)...(index + 1)].sorted()[1]
        }
        // No later run has confirmed the newest time yet, so it advances no more than usual.
        let usual = times.count > 2 ? Int(corrected[1]) - Int(corrected[2]) : 0
        corrected[0] = min(times[0], UInt32(clamping: Int(corrected[1]) + max(3600, usual)))
        return corrected
    }
}
