import CephCluster
import CephCommon
import CephEncoding
import ClusterFounding
import ConsensusTypes
import NIOCore
import StoreModel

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
        transaction.put(.magic, CephEncoder.encode(StoredText.monitorMagic))
        transaction.put(.featureSet, CephEncoder.encode(CompatSet.monitorInitial))
        var initial = monmap
        initial.epoch = 0
        transaction.put(
            .initialMonMap,
            CephEncoder.encode(initial, level: initial.encodingLevel))
        if let osdmap { transaction.put(StorePrefix.mkfs, "osdmap", osdmap) }
        if let keyring { transaction.put(.initialKeyring, keyring) }
        transaction.put(
            .clusterUUID, CephEncoder.encode(StoredText("\(monmap.fsid)\n")))
        return transaction
    }
}

extension MonMap {
    /// The monmap that a monitor starts with: the stored one, with its release and ciphers resolved.
    /// - Parameters:
    ///   - installed: the version of the Ceph daemons on this host.
    ///   - keyring: the monitor's own keyring.
    /// - Throws: ``MonitorStartError`` if the store is corrupt.
    package static func atStart(
        on store: any KeyValueReader, installed: @autoclosure () -> ProgramVersion? = nil,
        keyring: KeyRing = KeyRing()
    ) throws -> MonMap {
        try MonitorStartError.naming {
            try stored(in: store).resolved(in: store, installed: installed()?.numbers, keyring: keyring)
        }
    }

    /// This first monmap, resolved for a rebuilt store that the monitor has just copied. The map of a ceph-mon names no release.
    /// - Returns: nil if a monmap has been committed, or the store has no OSD maps.
    package func forRebuiltStore(_ store: any KeyValueReader, installed: ProgramVersion?) throws -> MonMap? {
        guard try store.awaitsFirstQuorumAfterRebuild() else { return nil }
        return try resolved(in: store, installed: installed?.numbers)
    }

    /// Reads a store's monmap, which overrides the configuration (`obtain_monmap`).
    /// - Throws: ``MonitorStartError`` if the store's monmap is missing or corrupt.
    package static func stored(in store: any KeyValueReader) throws -> MonMap {
        try MonitorStartError.naming {
            let map = try newest(in: store)
            // ceph-mon saves a peer's monmap here before it restarts on the new addresses that the map gives it.
            guard let learned = try saved(.newerMonMap, in: store), learned.epoch > map.epoch else {
                return map
            }
            return learned
        }
    }

    private static func saved(_ key: StoreKey, in store: any KeyValueReader) throws -> MonMap? {
        try store.value(of: key).map {
            try CephDecoder.decode(MonMap.self, from: $0, named: key.description)
        }
    }

    private static func newest(in store: any KeyValueReader) throws -> MonMap {
        if let value = try store.value(of: .inSync), value.readableBytes > 0,
            let backup = try saved(.monMapBeforeSync, in: store)
        {
            return backup
        }
        if let latest = try store.version(.lastCommitted(StorePrefix.monMap)), latest > 0 {
            guard let value = try store.value(of: StoreKey(StorePrefix.monMap, String(latest))) else {
                throw MonitorStartError("monmap/\(latest), the last committed monmap, is not in the store")
            }
            return try CephDecoder.decode(MonMap.self, from: value, named: "monmap/\(latest)")
        }
        if try store.value(of: .forceSync) != nil,
            let backup = try saved(.monMapBeforeSync, in: store)
        {
            return backup
        }
        guard let value = try store.value(of: .initialMonMap) else {
            throw MonitorStartError("the store has neither a committed monmap nor one from --mkfs")
        }
        return try CephDecoder.decode(MonMap.self, from: value, named: "mkfs/monmap")
    }
}
