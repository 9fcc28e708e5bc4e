import CephCommon
import CephEncoding

/// The newest entries of every channel, used to serve `log last` and to detect duplicates
/// (src/common/LogEntry.h).
///
/// Encoding version 3 has the version (u64), the sequence number (u64), and each channel's entries with their
/// sequence numbers. Version 2 (before mimic) had the entries of all channels in one list. Version 4 (quincy)
/// adds bounds per channel and recent keys, and its entries are stored under their own keys instead.
public struct LogSummary: Hashable, Sendable {
    public var version: UInt64
    /// The sequence number of the newest line.
    public var sequence: UInt64
    public private(set) var tailByChannel: CephMap<String, [Pair<UInt64, LogEntry>]>
    /// Since 17.2: for each channel, the number of the first stored entry and the number after the last.
    public var channelBounds: CephMap<String, Pair<UInt64, UInt64>>
    /// Since 17.2: the keys of recent entries, oldest first, for detecting duplicates.
    public private(set) var recentKeys: [LogEntryKey]
    private var keys: Set<LogEntryKey>
    public var unknownTail = UnknownTail.none

    public init(version: UInt64 = 0) {
        self.version = version
        sequence = 0
        tailByChannel = [:]
        channelBounds = [:]
        recentKeys = []
        keys = []
    }

    /// Whether the summary has an entry with this key.
    public func contains(_ key: LogEntryKey) -> Bool { keys.contains(key) }

    public mutating func add(_ entry: LogEntry) {
        sequence &+= 1
        keys.insert(entry.key)
        tailByChannel[entry.channel, default: []].append(Pair(sequence, entry))
    }

    /// Drops the entries from the summary, because since release 17 they are stored under their own keys.
    mutating func dropTail() {
        guard !tailByChannel.isEmpty else { return }
        tailByChannel = [:]
        keys = Set(recentKeys)
    }

    /// Records an entry that is stored under its own key.
    mutating func count(_ entry: LogEntry) {
        if keys.insert(entry.key).inserted { recentKeys.append(entry.key) }
        channelBounds[entry.channel, default: Pair(0, 0)].second &+= 1
    }

    /// Keeps only the newest `max` entries of each channel (`mon_log_max_summary`).
    public mutating func prune(to max: Int) {
        for (channel, lines) in tailByChannel where lines.count > max {
            let surplus = lines.count - max
            for line in lines.prefix(surplus) { keys.remove(line.second.key) }
            tailByChannel[channel] = Array(lines.dropFirst(surplus))
        }
        guard recentKeys.count > max else { return }
        for key in recentKeys.dropLast(max) { keys.remove(key) }
        recentKeys = recentKeys.suffix(max)
    }

    /// The entries of all channels, ordered by sequence number.
    public var orderedTail: [LogEntry] {
        // Each channel is already sorted by sequence number, and Ceph never writes duplicate numbers.
        tailByChannel.values.joined().sorted { $0.first < $1.first }.map(\.second)
    }
}

extension LogSummary: CephRecord, TailKeeping {
    public static let cephTypeName = "LogSummary"

    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 4, compatSince: 2, lengthSince: 2) { version, body in
            try LogSummary(version: version, bodyFrom: &body)
        }
    }

    private init(version structVersion: UInt8, bodyFrom decoder: inout CephDecoder) throws {
        self.init(version: try decoder.decode("version"))
        if structVersion < 3 {
            for entry in try decoder.decode("tail", as: [LogEntry].self) { add(entry) }
            return
        }
        sequence = try decoder.decode("seq")
        tailByChannel = try decoder.decode("tail_by_channel")
        keys = Set(tailByChannel.values.joined().lazy.map(\.second.key))
        if structVersion >= 4 {
            channelBounds = try decoder.decode("channel_info")
            recentKeys = try decoder.field("recent_keys") { recent in
                try recent.versioned(upTo: 1) { _, body in try [LogEntryKey](from: &body) }
            }
            keys.formUnion(recentKeys)
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        let hasNewerFields = !channelBounds.isEmpty || unknownTail.isNewer(than: [.quincy: 4])
        encoder.keepingFields(of: .quincy, if: hasNewerFields) { encodeFields(into: &$0) }
    }

    private func encodeFields(into encoder: inout CephEncoder) {
        guard encoder.features.contains(.serverMimic) else {
            encoder.versioned(2, compatible: 2) { body in
                body.integer(version)
                body.encode(orderedTail)
            }
            return
        }
        encoder.versioned([.mimic: 3, .quincy: 4], compatible: 3, tail: unknownTail) { body in
            body.integer(version)
            body.integer(sequence)
            body.encode(tailByChannel)
            guard body.level >= .quincy else { return }
            body.encode(channelBounds)
            body.versioned(1, compatible: 1) { $0.encode(recentKeys) }
        }
    }

    public func dump(to formatter: inout CephFormatter) {
        formatter.int("version", version)
        formatter.object("tail_by_channel") { channels in
            for (channel, lines) in tailByChannel {
                channels.object(channel) { section in
                    for line in lines { section.dump(String(line.first), line.second) }
                }
            }
        }
    }
}
