import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes
import Monitor
import MonitorHarness
import MonitorStore
import TestClusters

/// Starts a single monitor without a disk or a network.
enum LargeMonitor {
    /// Starts a monitor whose current osdmap is `map`.
    static func start(
        with map: OSDMap, options: MonitorOptions = MonitorOptions(), release: CephRelease = .unknown
    ) throws -> (Monitor, SteppedEnvironment) {
        let (first, environment) = try SteppedEnvironment.newCluster(release: release)
        first.shutDown()
        var map = map
        map.fsid = first.monmap.fsid
        let (bytes, crc) = map.encodedWithCRC(features: map.encodingFeatures)
        var change = OSDMap.Incremental(epoch: map.epoch, fsid: map.fsid)
        change.fullMap = bytes
        change.fullCRC = crc
        var creating = CreatingPGs()
        creating.lastScanEpoch = map.epoch
        creating.createdPools = CephSet(map.pools.keys)
        let epoch = UInt64(map.epoch)
        var transaction = StoreTransaction()
        for name in [StoreKeyName.firstCommitted, StoreKeyName.lastCommitted, StoreKeyName.fullLatest] {
            transaction.put(StorePrefix.osdMap, name, version: epoch)
        }
        transaction.put(.full(StorePrefix.osdMap, epoch), bytes)
        transaction.put(
            StorePrefix.osdMap, epoch, change.encodedWithCRC(features: map.encodingFeatures).bytes)
        transaction.put(StorePrefix.creatingPGs, "creating", CephEncoder.encode(creating, features: .all))
        try environment.memory.apply(transaction)
        return (try SteppedEnvironment.start(environment, options: options), environment)
    }
}
