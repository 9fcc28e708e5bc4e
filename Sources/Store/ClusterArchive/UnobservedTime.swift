import CephEncoding
import StoreContents
import StoreHistory

/// A time in which nothing shows that the monitors had a quorum.
///
/// Only a commit proves a quorum: a monitor without one still answers the follower, and the last health and election
/// stay in the store. A cluster with a manager commits every few seconds.
package struct UnobservedTime: Equatable, Sendable {
    /// The longest pause between commits that counts as observed, in seconds. With Ceph's default timeouts, a quorum takes
    /// this long to notice a lost member.
    package static let longestPause: UInt32 = 15

    /// The time of the last commit before the pause.
    package let from: UTime
    package let to: UTime

    /// - Returns: nil for a short pause.
    package init?(from: UTime, to: UTime) {
        guard Int64(to.seconds) - Int64(from.seconds) > Self.longestPause else { return nil }
        self.from = from
        self.to = to
    }

    /// The line in an events file.
    var line: String { "unobserved \(from.toTheSecond) \(to.toTheSecond)" }

    init?(line: Substring) {
        let times = line.split(separator: " ").dropFirst().compactMap { TypedTime(String($0))?.start }
        guard times.count == 2 else { return nil }
        self.init(from: times[0], to: times[1])
    }
}

extension Segment {
    /// The pauses between consecutive commits. Merged commits do not show theirs.
    func unobservedTimes() throws -> [UnobservedTime] {
        var found: [UnobservedTime] = []
        var before = first
        try forEachCommit { entry in
            if entry.version == before.version &+ 1,
                let pause = UnobservedTime(from: before.time, to: entry.time)
            {
                found.append(pause)
            }
            before = ArchiveMark(of: entry)
        }
        return found
    }
}

extension Archive {
    /// The unobserved times between the first copy and the newest commit, oldest first, apart from the ``gaps()``.
    package func unobservedTimes() throws -> [UnobservedTime] {
        var found: [UnobservedTime] = []
        var before: ArchiveMark?
        for name in segments {
            guard let segment = try unlessCorrupt(segment(name, verifying: false)) else { continue }
            if let before, segment.first.version <= before.version,
                let pause = UnobservedTime(from: before.time, to: segment.first.time)
            {
                found.append(pause)
            }
            let recorded = (try? EventsFile(name, keys))?.unobserved ?? []
            found += try recorded.isEmpty ? unlessCorrupt(segment.unobservedTimes()) ?? [] : recorded
            before = segment.last
        }
        return found
    }
}
