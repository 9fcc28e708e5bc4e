import CephCommon
import CephEncoding

/// The reply to `ceph log last` (src/mon/LogMonitor.cc).
public struct LogLast: Hashable, Sendable {
    public let entries: [LogEntry]

    /// Selects the latest entries of a summary.
    /// - Parameters:
    ///   - count: the number of entries requested. Like Ceph 16.2, this returns one extra entry if the entry
    ///     just before the requested ones also passes `level`.
    ///   - level: the lowest severity to include.
    ///   - channel: the channel to read; nil or `*` for all.
    public init(
        of summary: LogSummary, count: Int64 = 20, level: ClogType = .info,
        channel: String? = LogChannel.cluster
    ) {
        let lines: [LogEntry]
        if let channel, channel != "*" {
            lines = summary.tailByChannel[channel]?.map(\.second) ?? []
        } else {
            lines = summary.orderedTail
        }
        var wanted = count
        var first = lines.count - 1
        while wanted > 0, first >= 0 {
            if lines[first].priority.isAtLeast(level) { wanted -= 1 }
            first -= 1
        }
        entries = lines.dropFirst(max(first, 0)).filter { $0.priority.isAtLeast(level) }
    }

    /// Selects by severity from entries that were read from their own store keys, where they are kept since
    /// 17.2.
    public init(_ lines: [LogEntry], level: ClogType) {
        entries = lines.filter { $0.priority.isAtLeast(level) }
    }

    /// The plain output, with one line per entry.
    public var plain: String { entries.map { "\($0)\n" }.joined() }
}

extension LogLast {
    /// Dumps the entries as an array, for JSON or XML output.
    public func dump(to formatter: inout CephFormatter) {
        formatter.dump("tail", each: "entry", entries)
    }
}
