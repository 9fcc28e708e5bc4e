/// The evidence that this monitor's disk is slow: its own recent syncs, and the sync times of its peers.
struct DiskComparison {
    /// A sync that takes less is never slow, whatever the peers measure.
    static let slowSync = Duration.milliseconds(100)
    /// A sync says nothing about the disk after this time.
    static let syncLifetime = Duration.seconds(2)
    /// A disk is slow if it takes this many times as long as a peer's.
    private static let factor = 10
    /// Every sync must be slow for this long, and at least this many times.
    private static let slowPeriod = Duration.seconds(2)
    private static let slowCount = 3
    private static let replyLifetime = Duration.seconds(1)

    /// The consecutive slow syncs: when the first began and the latest ended, and the shortest of them.
    private var streak: (began: Duration, ended: Duration, count: Int, shortest: Duration)?
    private var syncsSeen: UInt64 = 0
    private var replies: [Int: (time: Duration, arrival: Duration)] = [:]

    static func isSlow(_ time: Duration, comparedWith peer: Duration) -> Bool {
        time >= max(slowSync, peer * factor)
    }

    /// Records the disk's state. Returns whether the disk is suspect, and so worth a comparison.
    mutating func observe(_ disk: DiskActivity, at now: Duration) -> Bool {
        if !disk.wasRecentlySlow {
            streak = nil
        } else if disk.syncCount != syncsSeen {
            let ended = now - disk.sinceLatestSync
            let earlier = streak ?? (ended - disk.latestSync, ended, 0, disk.latestSync)
            streak = (earlier.began, ended, earlier.count + 1, min(earlier.shortest, disk.latestSync))
        }
        syncsSeen = disk.syncCount
        if streak != nil || disk.currentWrite >= Self.slowSync { return true }
        replies = [:]
        return false
    }

    mutating func note(_ time: Duration, of rank: Int, at now: Duration) { replies[rank] = (time, now) }

    /// The time that every sync has taken at least, once the disk has been slow for long enough.
    var lastingSyncTime: Duration? {
        guard let streak, streak.count >= Self.slowCount, streak.ended - streak.began >= Self.slowPeriod
        else {
            return nil
        }
        return streak.shortest
    }

    /// The peers that have just reported syncs far shorter than `time`.
    func peers(fasterThan time: Duration, at now: Duration) -> Set<Int> {
        Set(reports(at: now).filter { Self.isSlow(time, comparedWith: $0.value) }.keys)
    }

    /// Whether a peer has just reported slow syncs that are not far shorter than `time`.
    func isPeer(_ rank: Int, asSlowAs time: Duration, at now: Duration) -> Bool {
        guard let reported = reports(at: now)[rank] else { return false }
        return reported >= Self.slowSync && !Self.isSlow(time, comparedWith: reported)
    }

    private func reports(at now: Duration) -> [Int: Duration] {
        replies.compactMapValues { now - $0.arrival < Self.replyLifetime ? $0.time : nil }
    }
}

extension DiskActivity {
    var wasRecentlySlow: Bool {
        latestSync >= DiskComparison.slowSync && sinceLatestSync < DiskComparison.syncLifetime
    }

    /// How long a sync takes now, as far as is known.
    var syncTime: Duration { max(latestSync, currentWrite) }

    /// How long an election and its recovery would stop writes on this disk. No shorter outage justifies an election.
    var electionTime: Duration { syncTime * 10 }
}
