import DequeModule

/// Key ranges that wait for compaction. Adjacent and overlapping ranges are merged
/// (`LevelDBStore::compact_range_async`), so that a log that is trimmed step by step is compacted once.
///
/// Maps are trimmed by version count, which under load happens every second. Each compaction rewrites
/// megabytes, and its syncs delay commits. A compaction is therefore followed by a pause, in which ranges
/// accumulate.
struct CompactionQueue {
    typealias Range = (from: [UInt8], to: [UInt8])

    enum Outcome {
        /// A new range was added.
        case added
        /// A waiting range was extended.
        case merged
        /// The range was waiting already.
        case known
    }

    /// The length of a pause as a multiple of the duration of the preceding compaction.
    private static let pauseFactor = 100
    private static let longestPause = Duration.seconds(60)

    /// Overlapping ranges are merged, and each compaction takes one, also when it fails.
    private var ranges: Deque<Range> = []
    private var pauseEnd: ContinuousClock.Instant?

    /// How long a range that is added now has to wait.
    func rest(at now: ContinuousClock.Instant) -> Duration { Swift.max((pauseEnd ?? now) - now, .zero) }

    mutating func noteCompaction(from began: ContinuousClock.Instant, to end: ContinuousClock.Instant) {
        pauseEnd = end + Swift.min(rest(at: end) + (end - began) * Self.pauseFactor, Self.longestPause)
    }

    mutating func add(from: [UInt8], to: [UInt8]) -> Outcome {
        if ranges.contains(where: { $0.from == from && $0.to == to }) { return .known }
        guard let index = ranges.firstIndex(where: { $0.from <= to && from <= $0.to }) else {
            ranges.append((from, to))
            return .added
        }
        let other = ranges.remove(at: index)
        ranges.append((min(from, other.from), max(to, other.to)))
        return .merged
    }

    /// Removes and returns the range that has waited longest.
    mutating func next() -> Range? { ranges.popFirst() }
}

/// Compares keys as the database sorts them.
private func <= (left: [UInt8], right: [UInt8]) -> Bool { !right.lexicographicallyPrecedes(left) }
private func min(_ left: [UInt8], _ right: [UInt8]) -> [UInt8] { left <= right ? left : right }
private func max(_ left: [UInt8], _ right: [UInt8]) -> [UInt8] { left <= right ? right : left }
