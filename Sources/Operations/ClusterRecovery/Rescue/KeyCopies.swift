import CephCluster
import CephEncoding
import ClusterFounding
import StoreContents

/// The entries that the keyrings have for one entity. A rotation leaves the revoked key in some keyrings, and a host may have keys of
/// other clusters under the same names, so a key's age alone never decides.
struct KeyCopies {
    struct Copy {
        let auth: EntityAuth
        let file: String
        /// Whether the keyring is known to be this cluster's.
        let isConfirmed: Bool
        /// Whether the host's clients use the keyring for this cluster. It may still be outdated.
        var isConfigured = false

        var key: CryptoKey { auth.key }
    }

    /// Newest key first.
    let all: [Copy]

    /// The copies of each entity's key, without those that a release cannot read.
    static func byEntity(in keyrings: [SourceKeyring], fsid: CephUUID, release: CephRelease) -> CephMap<
        AuthEntityName, KeyCopies
    > {
        var found: CephMap<AuthEntityName, [Copy]> = [:]
        for keyring in keyrings {
            let isConfirmed = keyring.isKnown(toBelongTo: fsid)
            for (name, auth) in keyring.ring.keys where auth.key.isReadable(at: release) {
                found[name, default: []].append(
                    Copy(
                        auth: auth, file: keyring.name, isConfirmed: isConfirmed,
                        isConfigured: keyring.origin == .configured(name, fsid)))
            }
        }
        return found.mapValues(KeyCopies.init)
    }

    init(_ copies: [Copy]) { all = copies.sorted { $0.key.created > $1.key.created } }

    private var newestConfirmed: Copy? { all.first(where: \.isConfirmed) }

    /// The copy for an entity that no auth database has; nil if the operator must choose.
    var chosen: Copy? { newestConfirmed ?? (Set(all.map(\.key.secret)).count == 1 ? all.first : nil) }

    /// The key for an entity that an auth database has; nil if the operator must choose.
    /// - Parameter lastCommit: the database's. It would have any key of this cluster that was in use before then.
    func key(inPlaceOf stored: CryptoKey, lastCommit: UTime) -> CryptoKey? {
        func isNewer(_ key: CryptoKey) -> Bool { key.secret != stored.secret && key.created > stored.created }
        if let newest = newestConfirmed?.key { return isNewer(newest) ? newest : stored }
        let later = all.filter { isNewer($0.key) && $0.key.created > lastCommit }
        guard let newest = later.first else { return stored }
        return later.contains { $0.isConfigured && $0.key == newest.key } ? newest.key : nil
    }

    /// The files that have another key than this one, each with the time of its key.
    func files(differingFrom key: CryptoKey?) -> [String] {
        Array(
            CephSet(
                all.filter { $0.key.secret != key?.secret }.map {
                    "\($0.file) (\($0.key.created.toTheSecond) UTC)"
                }))
    }
}
