import CephEncoding
import CephPlacement

// The protocols through which ``OSDMapService`` queries and changes other services.

/// A service that keeps the keys that belong to OSDs: authentication and `config-key`.
protocol OSDSecretKeeper: PaxosService {
    /// - Returns: whether the OSD has exactly these secrets already.
    /// - Throws: ``CommandError`` if they conflict with the stored ones.
    func checkOSDSecrets(_ secrets: OSDSecrets) throws -> Bool
    func addOSDSecrets(_ secrets: OSDSecrets) throws
    /// - Returns: whether anything changed.
    func removeOSDSecrets(of osd: Int32, uuid: CephUUID) throws -> Bool
}

/// A service that has pool statistics.
protocol PoolStatisticsSource: PaxosService {
    func statistics(ofPool pool: Int64) -> ObjectStatSum?
    /// Snapshots that all OSDs have purged, by pool.
    var purgedSnaps: CephMap<Int64, SnapIntervalSet> { get }
}

/// A service that uses pools, which must then not be removed.
protocol PoolUser: PaxosService {
    /// Whether a pool is in use, or will be with the pending changes.
    func usesPool(_ pool: Int64) -> Bool
}

extension OSDMapService {
    func isUsedByFileSystem(_ pool: Int64) -> Bool {
        context.services.contains { ($0 as? any PoolUser)?.usesPool(pool) ?? false }
    }

    private var statistics: (any PoolStatisticsSource)? {
        context.services.lazy.compactMap { $0 as? any PoolStatisticsSource }.first
    }

    /// The statistics of a pool; nil if there are none.
    func poolSum(_ pool: Int64) -> ObjectStatSum? { statistics?.statistics(ofPool: pool) }

    var reportedPurgedSnaps: CephMap<Int64, SnapIntervalSet> { statistics?.purgedSnaps ?? [:] }
}
