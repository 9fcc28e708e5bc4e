import CephCluster
import CephEncoding
import CephPlacement

extension OSDMapService {
    struct Dependencies {
        let sessions: any SessionsView
        /// The loss and the return of a site change the monmap too.
        let monMaps: any MonMapEditor
        let secretKeepers: [any OSDSecretKeeper]
        /// The committed key and capabilities of an entity.
        let auth: (AuthEntityName) -> EntityAuth?
        /// Whether a file system has a pool, or will have it with its pending changes.
        let isUsedByFileSystem: (Int64) -> Bool
        /// The PG statistics, from any source.
        let digest: () -> PGMapDigest
        /// The manager's last report, and its version.
        let managerReport: () -> (version: UInt64, digest: PGMapDigest)
    }

    /// The statistics of a pool; nil if there are none.
    func poolSum(_ pool: Int64) -> ObjectStatSum? {
        dependencies.digest().poolSum[Int32(truncatingIfNeeded: pool)]?.stats.sum
    }
}

/// A service that keeps the keys that belong to OSDs: authentication and `config-key`.
protocol OSDSecretKeeper: WriteableService {
    /// - Returns: whether the OSD has exactly these secrets already.
    /// - Throws: ``CommandError`` if they conflict with the stored ones.
    func checkOSDSecrets(_ secrets: OSDSecrets) throws -> Bool
    func addOSDSecrets(_ secrets: OSDSecrets) throws
    /// Finds the secrets of an OSD, and changes nothing yet.
    /// - Returns: the change that removes them; nil if there are none.
    func removalOfOSDSecrets(of osd: Int32, uuid: CephUUID) throws -> (() throws -> Void)?
}
