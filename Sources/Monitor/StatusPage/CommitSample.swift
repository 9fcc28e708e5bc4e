import CephCommon
import Consensus
import Monitor

/// The commit statistics of one sampling interval of a few seconds.
package struct CommitSample: Sendable {
    /// The time of the sample, in seconds since 1970.
    package var time: Double
    package var count: UInt64
    /// The mean commit latency in milliseconds.
    package var mean: Double

    func dump(to list: inout CephFormatter) {
        list.object("sample") {
            $0.float("time", time)
            $0.int("count", count)
            $0.float("mean", mean)
        }
    }
}

/// The commit samples of the last half hour.
package struct CommitHistory {
    package static let interval = Duration.seconds(5)
    private static let most = 360

    package private(set) var samples: [CommitSample] = []
    private var before = LatencySum()

    package init() {}

    /// Adds a sample for the commits since the last call.
    package mutating func sample(_ total: LatencySum, at time: Double) {
        let count = total.count &- before.count
        let spent = (total.sum - before.sum) / .milliseconds(1)
        before = total
        samples.append(CommitSample(time: time, count: count, mean: count > 0 ? spent / Double(count) : 0))
        if samples.count > Self.most { samples.removeFirst(samples.count - Self.most) }
    }
}
