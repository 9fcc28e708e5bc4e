import CephEncoding
import ClusterArchive
import StatusPage

/// The unobserved times of a timeline: those in the archive, and those between the commits that arrive while it is shown.
struct ObservedTimes: Sendable {
    private static let maxLive = 100_000

    private var archived: [UnobservedTime] = []
    /// The newest commit when the archive was read.
    private var archiveEnd: UTime?
    private var live: [UnobservedTime] = []
    private var liveCommits: ClosedRange<UTime>?

    /// Replaces what was read from the archive.
    mutating func read(_ times: [UnobservedTime], until end: UTime?) {
        archived = times
        archiveEnd = end
        if let end { live.removeAll { $0.to <= end } }
    }

    /// Takes over what another value has read from the archive.
    mutating func read(from other: ObservedTimes) { read(other.archived, until: other.archiveEnd) }

    mutating func add(commitAt time: UTime) {
        guard let known = liveCommits else {
            liveCommits = time...time
            return
        }
        if let pause = UnobservedTime(from: known.upperBound, to: time) { live.append(pause) }
        if live.count > Self.maxLive { live.removeFirst(Self.maxLive / 10) }
        liveCommits = min(known.lowerBound, time)...time
    }

    /// The unobserved times that overlap a range, in seconds since 1970. Those that a screen cannot tell apart are joined.
    /// - Parameter now: the present, if commits have stopped arriving.
    func unobserved(from: Double, to: Double, silentUntil now: UTime?) -> [ClosedRange<Double>] {
        func pause(_ from: UTime?, _ to: UTime?) -> [UnobservedTime] {
            guard let from, let to, let pause = UnobservedTime(from: from, to: to) else { return [] }
            return [pause]
        }
        let newest = [archiveEnd, liveCommits?.upperBound].compactMap(\.self).max()
        let all = archived + pause(archiveEnd, liveCommits?.lowerBound) + live + pause(newest, now)
        var joined: [ClosedRange<Double>] = []
        for time in all where time.to.inSeconds > from && time.from.inSeconds < to {
            var range = time.from.inSeconds...time.to.inSeconds
            if let last = joined.last, abs(range.lowerBound - last.upperBound) < (to - from) / 1000 {
                range = min(last.lowerBound, range.lowerBound)...range.upperBound
                joined.removeLast()
            }
            joined.append(range)
        }
        return joined
    }
}
