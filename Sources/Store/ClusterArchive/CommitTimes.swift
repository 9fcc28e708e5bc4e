import CephCluster
import CephCommon
import CephEncoding
import MonitorStore
import NIOCore
import StoreHistory

/// Dates commits by the cluster's clock.
///
/// A Paxos value has no time of its own, but most contain a timestamp. The others get the time of their arrival. The local
/// wall clock may be wrong or jump, so it is only the first estimate: time then advances with the monotonic clock, and the
/// timestamps correct it.
package struct CommitTimes {
    /// How far a timestamp may lag the arrival of its commit, in seconds.
    private static let lag = 10.0
    /// How long commits without a timestamp wait for one that confirms the clock, in seconds.
    private static let longestWait = 10.0

    /// The time of the newest commit. Commits are never dated before it.
    package private(set) var last: UTime
    /// The cluster's time minus the monotonic time, in seconds.
    private var offset: Double
    private var isConfirmed = false
    private var waitingSince: Double?
    /// The number of consecutive monitor timestamps that were far in the past.
    private var lateStamps = 0

    /// - Parameters:
    ///   - last: the time of the newest commit in the archive.
    ///   - wall: the local wall clock.
    ///   - uptime: the monotonic clock in seconds, here and in all methods.
    package init(after last: UTime, wall: UTime, uptime: Double) {
        self.last = last
        offset = wall.inSeconds - uptime
    }

    /// The estimate of the cluster's time.
    package func now(uptime: Double) -> UTime {
        UTime(span: uptime + offset)
    }

    /// Whether the archive's newest commit is dated in the cluster's future. Only a new segment can go back in time.
    package func isArchiveAhead(uptime: Double) -> Bool {
        isConfirmed && last.inSeconds > uptime + offset + 600
    }

    /// The times of commits that arrived together.
    /// - Parameter isLive: whether the follower was up to date a moment ago, so that the commits are new.
    /// - Returns: nil if the commits cannot be dated yet, and must be offered again.
    package mutating func times(of commits: [StoreTransaction], uptime: Double, isLive: Bool) -> [UTime]? {
        let found = commits.map(PaxosOrder.latestStamp)
        // Log lines of other daemons carry those daemons' clocks, so they count only until a monitor's is known.
        let sample =
            commits.compactMap(Self.monitorStamp).max()
            ?? (isConfirmed ? nil : found.compactMap(\.self).max())
        if let sample {
            correct(by: sample, uptime: uptime, isLive: isLive)
        } else if mustWait(uptime: uptime) {
            return nil
        }
        let now = now(uptime: uptime)
        let stamps = found.map { $0.map { min($0, now) } }
        // A commit without a timestamp was made before the next one that has one.
        var next: UTime? = isLive ? now : stamps.compactMap(\.self).max()
        var times: [UTime] = []
        for stamp in stamps.reversed() {
            next = stamp ?? next
            times.append(next ?? now)
        }
        return times.reversed().map { time in
            last = max(last, time)
            return last
        }
    }

    /// The time of a full copy.
    /// - Parameter stamp: the latest timestamp in its Paxos log.
    package mutating func timeOfCopy(stamp: UTime?, uptime: Double) -> UTime {
        if isArchiveAhead(uptime: uptime) { last = .zero }
        var time = now(uptime: uptime)
        // Either the cluster is idle or the local clock is wrong. The timestamp is right in both cases.
        if !isConfirmed, let stamp, abs(time.inSeconds - stamp.inSeconds) > Self.lag { time = stamp }
        last = max(last, time)
        return last
    }

    private mutating func correct(by stamp: UTime, uptime: Double, isLive: Bool) {
        let error = stamp.inSeconds - uptime - offset
        lateStamps = isLive && error < -Self.lag ? lateStamps + 1 : 0
        // Log lines that waited for an election are old too, so one late timestamp does not set a confirmed clock back.
        if error > 0 || lateStamps >= (isConfirmed ? 3 : 1) {
            offset += error
            lateStamps = 0
        }
        if isLive { isConfirmed = true }
    }

    private mutating func mustWait(uptime: Double) -> Bool {
        guard !isConfirmed, abs(uptime + offset - last.inSeconds) > 6 * Self.lag else { return false }
        let since = waitingSince ?? uptime
        waitingSince = since
        return uptime - since < Self.longestWait
    }

    /// The latest timestamp in a commit that comes from a monitor's clock.
    private static func monitorStamp(in commit: StoreTransaction) -> UTime? {
        var maps = StoreTransaction()
        var stamps: [UTime] = []
        for case .put(let key, let value) in commit.operations {
            if key.prefix != StorePrefix.log {
                maps.put(key, value)
            } else if UInt64(key.key) != nil, let version = try? LogVersion.decode(from: value) {
                stamps += version.entries.filter { $0.name.type == .mon }.map(\.stamp)
            }
        }
        return (stamps + [PaxosOrder.latestStamp(in: maps)].compactMap(\.self)).max()
    }
}
