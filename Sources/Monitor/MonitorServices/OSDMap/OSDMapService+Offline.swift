import CephCommon
import CephEncoding
import CephPlacement
import NIOCore

extension OSDMapService {
    /// Restores the order in which the monitor that wrote the store listed the blocklist.
    ///
    /// Ceph lists the blocklist in the order of an in-memory hash table, which depends on when the entries
    /// were added. If the store still has every epoch, replaying the incrementals reproduces that order.
    /// Otherwise the order is the one that a monitor would show after starting on this store.
    package func recallBlocklistOrder() throws {
        guard firstCommitted == 1, !committed.blocklist.isEmpty else { return }
        var table = AddressTable()
        for epoch in 1...UInt64(committed.epoch) {
            guard let value = try value(epoch) else { return }
            let incremental = try CephDecoder.decode(
                OSDMap.Incremental.self, from: value, named: "osdmap/\(epoch)")
            if incremental.fullMap.readableBytes > 0 {
                table = try OSDMap.decode(from: incremental.fullMap).blocklist
            }
            table.insert(contentsOf: incremental.newBlocklist)
            for address in incremental.oldBlocklist { table.remove(address) }
        }
        if table == committed.blocklist { committed.blocklist = table }
    }
}
