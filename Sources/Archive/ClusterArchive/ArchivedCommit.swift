import CephEncoding
import MonitorStore
import NIOCore

/// How a commit stands in an archive, and in a backup: its Paxos value, and then what the value does.
package enum ArchivedCommit {
    /// - Parameter value: of that Paxos version.
    package static func transaction(_ version: UInt64, _ value: ByteBuffer) throws -> StoreTransaction {
        var transaction = StoreTransaction()
        transaction.put("paxos", version, value)
        let change = try CephDecoder.decode(StoreTransaction.self, from: value, named: "paxos/\(version)")
        transaction.append(change)
        // Each monitor notes by itself which full OSD map is the newest, so the value doesn't say it.
        for case .put(let key, _) in change.operations where key.prefix == "osdmap" {
            guard key.key.hasPrefix("full_"), let epoch = UInt64(key.key.dropFirst(5)) else { continue }
            transaction.put("osdmap", "full_latest", version: epoch)
        }
        transaction.put("paxos", "last_committed", version: version)
        return transaction
    }
}
