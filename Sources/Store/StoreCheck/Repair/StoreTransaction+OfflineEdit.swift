import CephCommon
import MonitorStore

extension StoreTransaction {
    /// Trims the first Paxos version of a young store, as part of an edit that the log does not record.
    ///
    /// A new `ceph-mon` replays the log of another `ceph-mon` if that log begins at version 1, and would lack the edit.
    /// Otherwise it copies the store.
    package mutating func preventReplay(of store: any KeyValueReader) throws {
        guard try store.version(.firstCommitted(StorePrefix.paxos)) == 1,
            try store.version(.lastCommitted(StorePrefix.paxos)) ?? 0 > 1
        else { return }
        erase(StorePrefix.paxos, "1")
        put(.firstCommitted(StorePrefix.paxos), version: 2)
    }
}
