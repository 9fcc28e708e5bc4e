import CephCommon
import CephEncoding
import MonitorStore
import NIOCore

/// The versions of the Paxos log that lie in a range, and have an operation on the selected keys.
struct PaxosLogExcerpt {
    let selection: KeySelection
    private let reader: any KeyValueReader
    /// `first_committed` and `last_committed`.
    private let oldest: UInt64
    private let newest: UInt64
    /// The version that the user has named, which should be in the log.
    private let named: UInt64?
    private var start: UInt64
    private var end: UInt64

    /// - Parameter last: the number of versions to keep, counted from the end.
    init(_ reader: any KeyValueReader, _ selection: KeySelection, start: UInt64?, end: UInt64, last: UInt64?)
        throws
    {
        self.reader = reader
        self.selection = selection
        oldest = max(1, try reader.version(.firstCommitted(StorePrefix.paxos)) ?? 0)
        newest = try reader.version(.lastCommitted(StorePrefix.paxos)) ?? 0
        named = start ?? (end < oldest ? end : nil)
        self.start = start ?? oldest
        self.end = end
        if let last { try keep(last: last) }
    }

    private mutating func keep(last wanted: UInt64) throws {
        end = min(end, newest)
        var found: UInt64 = 0
        for version in stride(from: end, through: start, by: -1) {
            guard let transaction = try transaction(version) else { return }
            start = version
            if isSelected(transaction) { found += 1 }
            if found == wanted { return }
        }
    }

    /// Calls `body` with each version, up to the first one that is missing.
    /// - Returns: the number of calls.
    func forEach(_ body: (UInt64, StoreTransaction) throws -> Void) throws -> Int {
        guard start <= end else { return 0 }
        var count = 0
        for version in start...end {
            guard let transaction = try transaction(version) else { break }
            guard isSelected(transaction) else { continue }
            try body(version, transaction)
            count += 1
        }
        return count
    }

    /// A message if the user has named a version outside of the log.
    var missingVersion: String? {
        guard let named, oldest <= newest, !(oldest...newest).contains(named) else { return nil }
        let reason = named < oldest ? "has been trimmed" : "is not committed"
        return
            "version \(named) \(reason): the log has versions \(oldest) to \(newest); try --start \(oldest)"
    }

    /// The message for an excerpt without versions.
    var emptiness: String {
        guard oldest <= newest else { return "the Paxos log is empty" }
        guard selection.prefix != nil, (try? transaction(start)) != nil else {
            return "the Paxos log lacks version \(start); 'check' examines the store"
        }
        return
            "no Paxos version from \(start) to \(min(end, newest)) changes \(selection.title); the log has "
            + "versions \(oldest) to \(newest), and 'dump-keys' lists the keys"
    }

    private func isSelected(_ transaction: StoreTransaction) -> Bool {
        selection.prefix == nil || transaction.operations.contains(where: selection.includes)
    }

    private func transaction(_ version: UInt64) throws -> StoreTransaction? {
        guard let value = try reader.value(of: StoreKey(StorePrefix.paxos, "\(version)")),
            value.readableBytes > 0
        else { return nil }
        // Ceph appends the stored transaction to an empty one, and shows the counters of the result.
        var shown = StoreTransaction()
        shown.append(try CephDecoder.decode(StoreTransaction.self, from: value, named: "paxos/\(version)"))
        return shown
    }
}
