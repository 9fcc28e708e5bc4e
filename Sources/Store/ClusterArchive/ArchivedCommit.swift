import CephCommon
import CephEncoding
import MonitorStore
import NIOCore

/// The format of a commit in archives and backups: its Paxos value, followed by that value's operations.
package enum ArchivedCommit {
    /// - Parameter value: the Paxos value of `version`.
    package static func transaction(_ version: UInt64, _ value: ByteBuffer) throws -> StoreTransaction {
        var transaction = StoreTransaction()
        transaction.put(StorePrefix.paxos, version, value)
        let change = try CephDecoder.decode(StoreTransaction.self, from: value, named: "paxos/\(version)")
        transaction.append(change)
        // Each monitor writes full_latest locally, so the Paxos value does not contain it.
        for case .put(let key, _) in change.operations where key.prefix == StorePrefix.osdMap {
            guard let epoch = StoreKeyName.version(ofFull: key.key) else { continue }
            transaction.put(.fullLatest(StorePrefix.osdMap), version: epoch)
        }
        transaction.put(.lastCommitted(StorePrefix.paxos), version: version)
        return transaction
    }
}
