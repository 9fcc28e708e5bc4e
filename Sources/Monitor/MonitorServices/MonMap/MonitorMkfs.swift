import CephCluster
import CephEncoding
import Consensus
import MonitorStore
import NIOCore

/// The contents of a new store, made by `--mkfs` (`Monitor::mkfs`).
package struct MonitorMkfs: Sendable {
    /// The new cluster's map: epoch 0, with every monitor's address.
    package var monmap: MonMap
    /// The contents of the keyring file, with the key of `mon.`; nil without authentication.
    package var keyring: ByteBuffer?
    /// The first OSD map of the cluster, if one is given.
    package var osdmap: ByteBuffer?

    package init(monmap: MonMap, keyring: ByteBuffer?, osdmap: ByteBuffer? = nil) {
        self.monmap = monmap
        self.keyring = keyring
        self.osdmap = osdmap
    }

    /// The keys that Ceph's mkfs writes, in one transaction.
    package var transaction: StoreTransaction {
        var transaction = StoreTransaction()
        transaction.put(MonitorKeys.prefix, "magic", CephEncoder.encode(StoredText.monitorMagic))
        transaction.put(MonitorKeys.prefix, "feature_set", CephEncoder.encode(CompatSet.monitorInitial))
        var initial = monmap
        initial.epoch = 0
        transaction.put(
            MonitorKeys.mkfs, "monmap",
            CephEncoder.encode(initial, level: initial.level))
        if let osdmap { transaction.put(MonitorKeys.mkfs, "osdmap", osdmap) }
        if let keyring { transaction.put(MonitorKeys.mkfs, "keyring", keyring) }
        transaction.put(
            MonitorKeys.prefix, "cluster_uuid", CephEncoder.encode(StoredText("\(monmap.fsid)\n")))
        return transaction
    }
}

extension MonMap {
    /// Reads the monmap that a monitor starts with. The store's monmap overrides the configuration
    /// (`obtain_monmap`).
    /// - Throws: ``MonitorStartError`` if the store's monmap is missing or corrupt.
    package static func stored(in store: any KeyValueReader) throws -> MonMap {
        try MonitorStartError.naming {
            let map = try newest(in: store)
            // ceph-mon saves a peer's monmap here before it restarts on the new addresses that the map gives it.
            guard let learned = try saved("temp_newer_monmap", in: store), learned.epoch > map.epoch else {
                return map
            }
            return learned
        }
    }

    private static func saved(_ key: String, in store: any KeyValueReader) throws -> MonMap? {
        try store.value(of: StoreKey(MonitorKeys.sync, key)).map {
            try CephDecoder.decode(MonMap.self, from: $0, named: "mon_sync/\(key)")
        }
    }

    private static func newest(in store: any KeyValueReader) throws -> MonMap {
        if let value = try store.value(of: StoreKey(MonitorKeys.sync, "in_sync")), value.readableBytes > 0,
            let backup = try saved("latest_monmap", in: store)
        {
            return backup
        }
        if let latest = try store.version("monmap", "last_committed"), latest > 0 {
            guard let value = try store.value(of: StoreKey("monmap", String(latest))) else {
                throw MonitorStartError("monmap/\(latest), the last committed monmap, is not in the store")
            }
            return try CephDecoder.decode(MonMap.self, from: value, named: "monmap/\(latest)")
        }
        if try store.value(of: StoreKey(MonitorKeys.sync, "force_sync")) != nil,
            let backup = try saved("latest_monmap", in: store)
        {
            return backup
        }
        guard let value = try store.value(of: StoreKey(MonitorKeys.mkfs, "monmap")) else {
            throw MonitorStartError("the store has neither a committed monmap nor one from --mkfs")
        }
        return try CephDecoder.decode(MonMap.self, from: value, named: "mkfs/monmap")
    }
}
