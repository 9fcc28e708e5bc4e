import CephCluster

/// A monitor's own cluster log lines, kept until they are committed, because an election discards the leader's pending state.
struct OwnLogLines {
    /// A monitor without a quorum cannot keep its lines forever, so it drops the oldest.
    private static let capacity = 10_000

    /// The only lines whose length a client chooses are audit lines, which have at most 4 KiB.
    private var lines: [LogEntry] = []
    /// How many of the lines the current leader has been given.
    private var sentCount = 0

    var hasUnsent: Bool { sentCount < lines.count }

    mutating func append(_ entries: [LogEntry]) {
        lines += entries
        if lines.count > Self.capacity { removeFirst(lines.count - Self.capacity) }
    }

    mutating func takeUnsent() -> [LogEntry] {
        defer { sentCount = lines.count }
        return Array(lines[sentCount...])
    }

    mutating func resendAll() { sentCount = 0 }

    /// Lines are committed in order, so a committed line also stands for the earlier ones.
    mutating func remove(committed entries: [LogEntry]) {
        guard !lines.isEmpty else { return }
        let keys = Set(entries.lazy.map(\.key))
        if let last = lines.lastIndex(where: { keys.contains($0.key) }) { removeFirst(last + 1) }
    }

    private mutating func removeFirst(_ count: Int) {
        lines.removeFirst(count)
        sentCount = max(sentCount - count, 0)
    }
}
