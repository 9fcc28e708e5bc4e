import CephCluster
import CephEncoding
import ConsensusTypes
import StoreModel

/// Reads and writes the cluster log lines in the store.
extension LogService {
    /// The newest lines of a channel, or of all (`*`).
    func last(_ count: Int64, level: ClogType, of channel: String) throws -> LogLast {
        guard !summary.channelBounds.isEmpty, summary.tailByChannel.isEmpty else {
            return LogLast(of: summary, count: count, level: level, channel: channel)
        }
        let most = Int(clamping: max(0, count))
        guard channel == "*" else { return LogLast(try lines(of: channel, last: most), level: level) }
        let all = try summary.channelBounds.keys.flatMap { try lines(of: $0, last: most) }
        return LogLast(all.sorted { $0.stamp < $1.stamp }.suffix(most), level: level)
    }

    /// The lines of the cluster's channel that came after a version, oldest first; all that are kept, for version 0.
    package func lines(after version: UInt64) throws -> [LogEntry] {
        if version == 0, !summary.channelBounds.isEmpty, summary.tailByChannel.isEmpty {
            return try lines(of: LogChannel.cluster, last: Self.mostRead)
        }
        return try versions(after: version).joined().filter { $0.channel == LogChannel.cluster }
    }

    /// The limit for the lines or versions that are read at once.
    private static let mostRead = 10_000

    /// The lines of all channels in each later version that is not trimmed, oldest first.
    package func versions(after version: UInt64) throws -> [[LogEntry]] {
        let most = Self.mostRead
        // The counters may be corrupt.
        let oldest = lastCommitted > most ? lastCommitted - UInt64(most) : 1
        let first = max(firstCommitted, oldest, version == .max ? version : version + 1)
        guard first <= lastCommitted else { return [] }
        return try (first...lastCommitted).map { version -> [LogEntry] in
            guard let value = try value(version) else { return [] }
            return try CephDecoder.decode(LogVersion.self, from: value, named: "logm/\(version)").entries
        }
    }

    /// Since 17.2 each line has a key of its own, `CHANNEL/NUMBER`, and the summary says which there are.
    private func lines(of channel: String, last count: Int) throws -> [LogEntry] {
        guard let bounds = summary.channelBounds[channel], bounds.first < bounds.second else { return [] }
        var lines: [LogEntry] = []
        var number = bounds.second
        while number > bounds.first, lines.count < count {
            number -= 1
            let key = Self.key(channel, number)
            // The bounds may come from a corrupt summary, so stop at the first missing line.
            guard let value = try value(key) else { break }
            lines.append(try CephDecoder.decode(LogEntry.self, from: value, named: "logm/\(key)"))
        }
        return lines.reversed()
    }

    private static func key(_ channel: String, _ number: UInt64) -> String {
        "\(channel)/" + String(zeroPadded: number, width: 8, radix: 16)
    }

    /// Writes each pending line under its own key, and erases the oldest of channels that have too many
    /// (`mon_log_max`).
    /// - Returns: the log version that records these changes.
    func numberedLines(into transaction: inout StoreTransaction) -> LogVersion {
        // The first commit of a cluster upgraded to 17 migrates the lines that were in the summary so far.
        let earlier = summary.tailByChannel.values.joined().map(\.second)
        let lines = pendingByTime(with: earlier)
        var ends = summary.channelBounds.mapValues(\.second)
        for line in lines {
            let number = ends[line.channel] ?? 0
            ends[line.channel] = number &+ 1
            transaction.put(
                name, Self.key(line.channel, number),
                context.encoded(line, features: context.quorum.terms.features))
        }
        var begins: CephMap<String, UInt64> = [:]
        let kept: UInt64 = context.options.int(.mon_log_max)
        for (channel, bounds) in summary.channelBounds
        where bounds.second > bounds.first && bounds.second - bounds.first > kept {
            // The bounds may come from a corrupt summary, so limit the work. Later versions erase the rest.
            let begin = min(bounds.second - kept, bounds.first &+ 10_000)
            begins[channel] = begin
            for number in bounds.first..<begin { transaction.erase(name, Self.key(channel, number)) }
        }
        return LogVersion(lines, pruneChannelsTo: begins)
    }
}
