import CephCluster
import CephEncoding
import CephPlacement
import CephTypes
import Monitor
import MonitorServices
import NIOCore
import StoreModel

/// The state that a cluster exports to its clients, from which a store for a sandboxed monitor is built.
package struct ExportedState {
    private let monMap: MonMap
    /// The encoded map, which keeps the fields of newer releases.
    private let osdMapBytes: ByteBuffer
    package let osdMap: OSDMap
    package var fsMap: FSMap?
    package var mgrMap: MgrMap?
    package var digest = PGMapDigest()
    package var keys = KeyRing()
    /// The config-keys, including the configuration database under `config/`.
    package var configKeys: [String: String] = [:]
    /// The object store of each OSD that does not use BlueStore.
    package var objectStores: [Int32: String] = [:]
    /// The monitors' metadata, whose versions decide which fixes of point releases apply.
    package var monitors = MonitorMetadata()

    /// - Throws: `CephDecodingError` if the OSD map is corrupt.
    package init(monMap: MonMap, osdMap bytes: ByteBuffer) throws {
        (self.monMap, osdMapBytes) = (monMap, bytes)
        osdMap = try CephDecoder.decode(OSDMap.self, from: bytes, named: "osdmap")
    }

    /// The state of a cluster of which only the OSD map is known. A placeholder monitor has the OSDs' release.
    package init(osdMap bytes: ByteBuffer) throws {
        osdMap = try CephDecoder.decode(OSDMap.self, from: bytes, named: "osdmap")
        var map = MonMap()
        (map.epoch, map.fsid, map.minMonRelease) = (1, osdMap.fsid, max(osdMap.requireOSDRelease, .pacific))
        map.persistentFeatures = .supported(by: map.minMonRelease)
        _ = map.add(
            MonInfo(
                name: "a",
                publicAddresses: EntityAddressVector("[v2:192.0.2.1:3300/0]") ?? EntityAddressVector()))
        (monMap, osdMapBytes) = (map, bytes)
    }

    /// A store with the newest version of each map. The monitor creates the missing services when it starts.
    package func makeStore() throws -> any KeyValueReader {
        let release = monMap.encodingLevel
        var changes = MonitorMkfs(monmap: monMap, keyring: nil).transaction
        changes.put(.joined, version: 1)
        changes.put(MonitorMetadata.storeKey, CephEncoder.encode(monitors))
        changes.putOnly(StorePrefix.monMap, monMap.epoch, monMap.encoded(level: release))
        changes.putOnly(StorePrefix.osdMap, osdMap.epoch, osdMapBytes, isFull: true)
        // A monitor requires the incremental of its newest epoch, but never applies it.
        let incremental = OSDMap.Incremental(epoch: osdMap.epoch, fsid: osdMap.fsid)
        changes.put(
            StorePrefix.osdMap, UInt64(osdMap.epoch),
            incremental.encodedWithCRC(features: osdMap.encodingFeatures).bytes)
        changes.put(StorePrefix.creatingPGs, "creating", creatingPGs.encoded(level: release))
        if let fsMap { changes.putOnly(StorePrefix.mdsMap, fsMap.epoch, fsMap.encoded(level: release)) }
        if let mgrMap { changes.putOnly(StorePrefix.mgr, mgrMap.epoch, mgrMap.encoded(level: release)) }
        let statistics = MgrStat(digest: digest, serviceMap: ServiceMap().encoded(level: release))
        changes.putOnly(StorePrefix.mgrStat, 1, CephEncoder.encode(statistics, level: release))
        let auth = AuthFull(
            maxGlobalID: AuthFull.firstGlobalID, keys: KeyServerData(version: 1, secrets: keys.keys))
        changes.putOnly(StorePrefix.auth, 1, CephEncoder.encode(auth, level: release), isFull: true)
        changes.put(StorePrefix.auth, 1, CephEncoder.encode(AuthVersion(), level: release))
        for (key, value) in configKeys.sorted(by: { $0.key < $1.key }) {
            changes.put(StorePrefix.configKeys, key, ByteBuffer(cephText: value))
        }
        for (osd, name) in objectStores {
            changes.put(
                StorePrefix.osdMetadata, "\(osd)", DaemonMetadata(["osd_objectstore": name]).encoded())
        }
        let store = MemoryStore()
        try store.apply(changes)
        return store
    }

    /// Pools that still have the `creating` flag are left out, so that the monitor keeps waiting for their PGs.
    private var creatingPGs: CreatingPGs {
        var creating = CreatingPGs()
        for (id, pool) in osdMap.pools where !pool.flags.contains(.creating) {
            creating.createdPools.insert(id)
        }
        return creating
    }
}

extension StoreTransaction {
    /// Stores a version of a service as its first and last.
    fileprivate mutating func putOnly(
        _ service: String, _ epoch: UInt32, _ value: ByteBuffer, isFull: Bool = false
    ) {
        let version = UInt64(epoch)
        put(service, isFull ? StoreKeyName.full(version) : "\(version)", value)
        if isFull { put(.fullLatest(service), version: version) }
        put(.firstCommitted(service), version: version)
        put(.lastCommitted(service), version: version)
    }
}
