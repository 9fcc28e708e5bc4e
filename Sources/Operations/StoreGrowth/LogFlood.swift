import ByteText
import CephCluster
import CephCommon
import CephEncoding
import NIOCore
import StoreContents
import StoreModel
import ToolAdvice

/// Finds the sender whose entries make the cluster log large.
struct LogFlood {
    /// About the encoded size of an entry in a healthy cluster.
    private static let ordinaryEntry = 350
    /// About the number of entries in a version of a healthy cluster.
    private static let ordinaryVersion = 3

    private let bytes: UInt64
    /// The bytes of text from each sender.
    private var senders: [String: Int] = [:]
    private var text = 0
    /// One entry for each `sampleDistance` bytes of text.
    private var samples: [LogEntry] = []
    private var sampleDistance: Int { Int(bytes / 1000) }
    /// The bytes that the log would not have if ordinary entries took the place of these.
    private var excess = 0
    private var fullBytes = 0
    private var hasEntryKeys = false

    /// Returns nil unless the log is a large part of the store, and much larger than a healthy cluster's.
    init?(in reader: any KeyValueReader, _ usage: StoreUsage) {
        bytes = usage[StorePrefix.log].bytes
        guard bytes > 1 << 20, bytes > usage.bytes / 8 else { return nil }
        try? reader.forEach(prefix: StorePrefix.log) { _, key, value in
            // `check` reports the values that cannot be decoded.
            try? add(String(cephBytes: key), ByteBuffer(bytes: value))
            return true
        }
        guard excess > bytes / 2 else { return nil }
    }

    private mutating func add(_ key: String, _ value: ByteBuffer) throws {
        if UInt64(key) != nil {
            let entries = try CephDecoder.decode(LogVersion.self, from: value).entries
            add(entries, size: value.readableBytes, ordinaryCount: Self.ordinaryVersion)
        } else if StoreKeyName.version(ofFull: key) != nil {
            fullBytes += value.readableBytes
            let summary = try CephDecoder.decode(LogSummary.self, from: value)
            let entries = summary.tailByChannel.values.joined().map(\.second)
            // Since 17.2, a summary has no entries, and its size does not depend on theirs.
            if !entries.isEmpty { add(entries, size: value.readableBytes, ordinaryCount: entries.count) }
        } else if key.contains("/") {
            hasEntryKeys = true
            add(
                [try CephDecoder.decode(LogEntry.self, from: value)], size: value.readableBytes,
                ordinaryCount: 1)
        }
    }

    private mutating func add(_ entries: [LogEntry], size: Int, ordinaryCount: Int) {
        excess += max(0, size - ordinaryCount * Self.ordinaryEntry)
        for entry in entries {
            let length = entry.message.utf8.count
            senders[entry.sender, default: 0] += length
            if (text + length) / sampleDistance > text / sampleDistance { samples.append(entry) }
            text += length
        }
    }

    /// - Parameter paxosCopies: the size of the log's values in the Paxos log, which shrinks with them.
    func reason(paxosCopies: UInt64) -> GrowthReason? {
        guard let (sender, senderBytes) = senders.largest,
            let example = typicalEntry(of: sender)
        else { return nil }
        let share = Double(senderBytes) / Double(text)
        let freedShare = share * Double(excess) / Double(bytes)
        let fullShare = UInt64(fullBytes) * 100 / bytes
        let repeats =
            fullShare < 50 ? "" : ", \(fullShare)% of it in full_* values, which repeat the newest entries"
        let line = SecretText.masked(command: example.message).prefix { !$0.isNewline }.prefix(160)
        let kept = hasEntryKeys ? "mon_max_log_epochs and mon_log_max" : "mon_max_log_epochs"
        return GrowthReason(
            sentence: "the cluster log uses \(CephUnits.bytes(bytes))\(repeats); "
                + "\(Int(share * 100))% of its text comes from \(sender), such as \"\(line)\"",
            advice: "\(Self.step(against: example)); newer entries then replace these (see \(kept))",
            freedBytes: UInt64(Double(bytes + paxosCopies) * freedShare), prefix: StorePrefix.log)
    }

    /// Several clients may share a key, so the example must be of the sender's most voluminous kind. In an order that puts
    /// similar entries next to each other, a kind with most of the samples includes the median.
    private func typicalEntry(of sender: String) -> LogEntry? {
        let own = samples.filter { $0.sender == sender }.sorted { $0.kind < $1.kind }
        return own.isEmpty ? nil : own[own.count / 2]
    }

    private static func step(against entry: LogEntry) -> String {
        if let connection = entry.auditField("from") {
            return "find the sender of these commands ('\(connection)'), and make it send fewer"
        }
        if entry.name.type == .client {
            return "find the client at \(entry.addresses.legacyOrFront), and make it log less"
        }
        return "fix the problem that it reports, or run "
            + "`ceph config set \(Escape.shellWord("\(entry.name)")) clog_to_monitors false`"
    }
}

extension LogEntry {
    /// The entity that has caused the entry. A monitor writes the audit log, but for the commands of others.
    fileprivate var sender: String { auditField("entity") ?? "\(name)" }

    /// The order of magnitude of the length, and the text without the connection of an audited command.
    fileprivate var kind: (Int, Substring) {
        let start = message.firstRange(of: " cmd=")?.lowerBound ?? message.startIndex
        return (-message.utf8.count.leadingZeroBitCount, message[start...].prefix(60))
    }

    /// The value of `name='…'` in the audit log.
    fileprivate func auditField(_ name: String) -> String? {
        guard channel == LogChannel.audit, let start = message.prefix(400).firstRange(of: "\(name)='") else {
            return nil
        }
        return String(message[start.upperBound...].prefix { $0 != "'" })
    }
}
