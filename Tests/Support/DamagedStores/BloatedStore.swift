import Foundation
import MonitorStore
import NIOCore

/// Adds overwritten values to a store, as a monitor does while it cannot compact.
package enum BloatedStore {
    /// - Parameters:
    ///   - live: the MiB of incompressible values that remain.
    ///   - rounds: how often they are written. LevelDB leaves up to three overlapping tables alone.
    package static func fill(_ path: String, live: Int, rounds: Int = 3) throws {
        let random = try FileHandle(forReadingFrom: URL(filePath: "/dev/urandom"))
        var options = StoreOptions()
        options.leveldb.writeBufferSize = 256 << 20
        options.rocksdb.settings += ",write_buffer_size=268435456,disable_auto_compactions=true"
        for _ in 0..<rounds {
            let store = try MonitorDirectory(path: path).open(options: options)
            for key in 0..<live * 4 {
                var transaction = StoreTransaction()
                transaction.put(
                    "mon_config_key", "bloat/\(key)", ByteBuffer(bytes: random.readData(ofLength: 256 << 10)))
                try store.apply(transaction, sync: false)
            }
        }
        // Opening turns the last log into a table.
        _ = try MonitorDirectory(path: path).open(options: options)
    }

    /// Adds config-keys that compress well, and leaves them in the last level. As under ceph-mon, they are not compressed.
    /// - Parameter rocksDBSettings: an addition to `mon_rocksdb_options`.
    /// - Parameter staysInLog: whether to leave up to 32 MiB in the write-ahead log instead.
    package static func fillWithText(
        _ path: String, megabytes: Int, rocksDBSettings: String = "", staysInLog: Bool = false
    ) throws {
        var options = StoreOptions()
        options.leveldb.compression = false
        options.leveldb.writeBufferSize = 32 << 20
        options.rocksdb.settings += ",\(rocksDBSettings)"
        let store = try MonitorDirectory(path: path).open(options: options)
        for key in 0..<megabytes * 4 {
            let line = "osd.\(key) up in weight 1 up_from 17 up_thru 23 down_at 0 exists\n"
            var transaction = StoreTransaction()
            let text = String(repeating: line, count: (256 << 10) / line.utf8.count + 1)
            transaction.put("mon_config_key", "text/\(key)", ByteBuffer(string: text))
            try store.apply(transaction, sync: false)
        }
        if !staysInLog { try store.compactAll() }
    }
}
