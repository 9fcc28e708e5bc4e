import CephEncoding
import CephTypes
import MonitorStore
import StoreAnalysis

/// What several commits together came to.
enum CommitSum {
    /// - Parameter records: commits in order, at least one.
    /// - Returns: one record with the same effect as all of them, which counts as the last one.
    static func record(of records: [ArchivedRecord]) throws -> ArchivedRecord? {
        guard let last = records.last, records.count > 1 else { return records.last }
        var decided: Set<StoreKey> = []
        var erased: [String: ErasedRanges] = [:]
        var kept: [StoreTransaction.Operation] = []
        // From the last operation to the first: of each key, only the last one counts.
        for record in records.reversed() {
            let transaction = try BackupFile.decode(
                record.bytes, named: "Paxos version \(record.note.version)")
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
        var sum = StoreTransaction()
        sum.append(kept.reversed())
        var record = ArchivedRecord(sum, version: last.note.version, time: last.note.time)
        record.note.checksum = last.note.checksum
        return record
    }
}
