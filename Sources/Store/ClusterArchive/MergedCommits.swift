import CephEncoding
import MonitorStore

/// Merges consecutive commits into their net effect.
enum MergedCommits {
    /// - Parameter records: commits in order, at least one.
    /// - Returns: one record with the effect of all records, and with the version and time of the last.
    static func record(of records: [ArchivedRecord]) throws -> ArchivedRecord? {
        guard let last = records.last, records.count > 1 else { return records.last }
        var decided: Set<StoreKey> = []
        var erased: [String: ErasedRanges] = [:]
        var kept: [StoreTransaction.Operation] = []
        // The newest write to a key wins, so operations are visited from last to first.
        for record in records.reversed() {
            let transaction = try BackupFile.decode(
                record.bytes, named: "Paxos version \(record.entry.version)")
            for operation in transaction.operations.reversed() {
                switch operation {
                case .put(let key, _), .erase(let key):
                    let isErased = erased[key.prefix]?.contains(key.key.cephBytes) ?? false
                    if decided.insert(key).inserted && !isErased { kept.append(operation) }
                case .eraseRange(let prefix, let start, let end):
                    erased[prefix, default: ErasedRanges()].add(start.cephBytes, end.cephBytes)
                    kept.append(operation)
                case .compact: break
                }
            }
        }
        var merged = StoreTransaction()
        merged.append(kept.reversed())
        var record = ArchivedRecord(merged, version: last.entry.version, time: last.entry.time)
        record.entry.checksum = last.entry.checksum
        return record
    }
}
