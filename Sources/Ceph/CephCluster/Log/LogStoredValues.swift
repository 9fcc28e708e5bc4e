import CephEncoding

/// One version of the `logm` service: the log entries of one commit (src/mon/LogMonitor.cc).
///
/// Up to 16.2, the encoding is the version byte 1 followed by entries to the end of the value. The same
/// prefix holds a
/// ``LogSummary`` at `full_N` for every version, and `full_latest`, `first_committed` and `last_committed`
/// (u64 each).
///
/// Since quincy, it is the version byte 2, a u32 count, the entries, and for each channel the number of the
/// first entry to keep. Each entry is then also stored at `CHANNEL/NUMBER` (eight hexadecimal digits).
public struct LogVersion: Hashable, Sendable {
    public var entries: [LogEntry]
    /// The first entry to keep in each channel, since quincy; nil selects the encoding of 16.2.
    public var pruneChannelsTo: CephMap<String, UInt64>?

    public init(_ entries: [LogEntry] = [], pruneChannelsTo: CephMap<String, UInt64>? = nil) {
        self.entries = entries
        self.pruneChannelsTo = pruneChannelsTo
    }
}

extension LogVersion: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        let version = try decoder.decode("struct_v", as: UInt8.self)
        guard version < 2 else {
            entries = try decoder.decode("entries")
            pruneChannelsTo = try decoder.decode("prune_channels_to", as: CephMap<String, UInt64>.self)
            return
        }
        entries = []
        pruneChannelsTo = nil
        while decoder.remaining > 0 {
            let index = entries.count
            entries.append(try decoder.field("[\(index)]") { try LogEntry(from: &$0) })
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        if let pruneChannelsTo {
            encoder.integer(UInt8(2))
            encoder.encode(entries)
            encoder.encode(pruneChannelsTo)
        } else {
            encoder.integer(UInt8(1))
            for entry in entries { encoder.encode(entry) }
        }
    }
}

extension LogSummary {
    /// Advances the summary by one version.
    /// - Parameter max: the number of entries to keep per channel (`mon_log_max_summary`).
    public mutating func apply(_ version: LogVersion, keeping max: Int = 50) {
        self.version &+= 1
        if let pruned = version.pruneChannelsTo {
            dropTail()
            for entry in version.entries { count(entry) }
            for (channel, first) in pruned { channelBounds[channel, default: Pair(0, 0)].first = first }
        } else {
            // Skip the entries that would be pruned immediately, which is most of them on a busy channel.
            let channel = version.entries.first?.channel
            let isOneChannel = version.entries.allSatisfy { $0.channel == channel }
            let kept = version.entries.suffix(isOneChannel && max > 0 ? max : .max)
            sequence &+= UInt64(version.entries.count - kept.count)
            for entry in kept { add(entry) }
        }
        prune(to: max)
    }
}
