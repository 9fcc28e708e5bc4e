import CephEncoding
import Consensus
import ConsensusTypes
import DequeModule
import Monitor

/// The last lines of the log, including some that were not written. After a failure they show what led to it
/// (src/log/Log.cc).
struct RecentLines {
    struct Line {
        var time: UTime
        /// The ID of the logging thread, which Ceph's log format includes.
        var thread: UInt64
        var level: Int
        var subsystem: LogSubsystem
        var text: String
    }

    /// `log_max_recent`
    var limit: Int {
        didSet { removeOldest() }
    }
    private(set) var lines: Deque<Line> = []

    init(limit: Int) { self.limit = max(1, limit) }

    mutating func append(_ line: Line) {
        lines.append(line)
        removeOldest()
    }

    private mutating func removeOldest() {
        if lines.count > limit { lines.removeFirst(lines.count - limit) }
    }
}

/// The highest debug levels that are written to the log and kept in memory, as in Ceph's `1/5`.
struct LogLevels: Hashable, Sendable {
    var written: Int
    /// The highest level that is kept in memory. It is at least ``written``.
    var kept: Int

    /// - Parameter text: `N` or `N/M`. As in Ceph, a single level counts for both.
    init?(_ text: String) {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard let written = parts.first.flatMap({ Int($0) }) else { return nil }
        self.init(written: written, kept: parts.count > 1 ? Int(parts[1]) ?? written : written)
    }

    init(written: Int, kept: Int) {
        self.written = written
        self.kept = max(written, kept)
    }
}
