import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

/// The contents of a new store, made by `--mkfs` (`Monitor::mkfs`).
public struct MonitorMkfs: Sendable {
    /// The new cluster's map: epoch 0, with every monitor's address.
    public var monmap: MonMap
    /// The contents of the keyring file, with the key of `mon.`; nil without authentication.
    public var keyring: ByteBuffer?
    /// The first OSD map of the cluster, if one is given.
    public var osdmap: ByteBuffer?

    public init(monmap: MonMap, keyring: ByteBuffer?, osdmap: ByteBuffer? = nil) {
        self.monmap = monmap
        self.keyring = keyring
        self.osdmap = osdmap
    }

    /// The keys that Ceph's mkfs writes, in one transaction.
    public var transaction: StoreTransaction {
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
    public static func stored(in store: any KeyValueReader) throws -> MonMap {
        try MonitorStartError.naming { try newest(in: store) }
    }

    private static func newest(in store: any KeyValueReader) throws -> MonMap {
        if let value = try store.value(of: StoreKey(MonitorKeys.sync, "in_sync")), value.readableBytes > 0,
            let backup = try store.value(of: StoreKey(MonitorKeys.sync, "latest_monmap"))
        {
            return try CephDecoder.decode(MonMap.self, from: backup, named: "mon_sync/latest_monmap")
        }
        if let latest = try store.version("monmap", "last_committed"), latest > 0 {
            guard let value = try store.value(of: StoreKey("monmap", String(latest))) else {
                throw MonitorStartError("monmap/\(latest), the last committed monmap, is not in the store")
            }
            return try CephDecoder.decode(MonMap.self, from: value, named: "monmap/\(latest)")
        }
        guard let value = try store.value(of: StoreKey(MonitorKeys.mkfs, "monmap")) else {
            throw MonitorStartError("the store has neither a committed monmap nor one from --mkfs")
        }
        return try CephDecoder.decode(MonMap.self, from: value, named: "mkfs/monmap")
    }
}
