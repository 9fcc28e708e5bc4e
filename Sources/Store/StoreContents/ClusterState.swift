import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import StoreModel

/// The newest maps of a store. Each is read on demand.
package struct ClusterState {
    package let reader: any KeyValueReader
    private let versions: MapVersions

    package init(_ reader: any KeyValueReader) {
        self.reader = reader
        versions = MapVersions(reader: reader)
    }

    /// The newest version of a service; nil if it has none yet.
    private func latest(_ service: String) throws -> UInt64? {
        guard let version = try reader.version(.lastCommitted(service)), version > 0 else { return nil }
        return version
    }

    /// The newest map of a service that stores full maps.
    package func newest<Map: CephRecord>(_ service: String) throws -> Map? {
        try latest(service).map { try Map.decode(from: try reader.value(of: service, $0)) }
    }

    package var fsid: CephUUID? { (try? newest(StorePrefix.monMap) as MonMap?)?.fsid }
    package var osdMap: OSDMap {
        get throws { try latest(StorePrefix.osdMap).map { try versions.osdMap($0) } ?? OSDMap() }
    }
    package var fsMap: FSMap {
        get throws {
            try newest(StorePrefix.mdsMap) ?? FSMap()
        }
    }
    package var mgrMap: MgrMap {
        get throws {
            try newest(StorePrefix.mgr) ?? MgrMap()
        }
    }
    package var keys: CephMap<AuthEntityName, EntityAuth> {
        get throws { try latest(StorePrefix.auth).map { try versions.auth($0).keys.secrets } ?? [:] }
    }
    package var mutes: CephMap<String, HealthMute> {
        get throws {
            try reader.value(of: StoreKey(StorePrefix.health, "mutes"))
                .map { try CephDecoder.decode(HealthMutes.self, from: $0).mutes } ?? [:]
        }
    }
}
