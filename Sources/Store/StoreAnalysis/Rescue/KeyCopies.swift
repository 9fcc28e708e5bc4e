import CephCluster
import CephEncoding

/// The entries that the keyrings have for one entity. A rotation leaves the revoked key in some keyrings, and a host may have keys of
/// other clusters under the same names, so a key's age alone never decides.
struct KeyCopies {
    /// Newest key first.
    let all: [EntityAuth]
    /// Those that are known to be this cluster's: the operator has named them, or they have come with its maps or its monitor.
    private let trusted: [EntityAuth]

    init(_ copies: [EntityAuth], isTrusted: (EntityAuth) -> Bool) {
        all = copies.sorted { $0.key.created > $1.key.created }
        trusted = all.filter(isTrusted)
    }

    /// The key for an entity that no auth database has; nil if the operator must choose.
    var key: CryptoKey? { trusted.first?.key ?? unanimousKey }

    /// The key for an entity that an auth database has; nil if the operator must choose.
    /// - Parameter lastCommit: the database's. It would have any key of this cluster that was in use before then.
    func key(inPlaceOf stored: CryptoKey, lastCommit: UTime) -> CryptoKey? {
        func isNewer(_ key: CryptoKey) -> Bool { key.secret != stored.secret && key.created > stored.created }
        if let newest = trusted.first?.key { return isNewer(newest) ? newest : stored }
        guard all.contains(where: { isNewer($0.key) && $0.key.created > lastCommit }) else { return stored }
        return unanimousKey
    }

    private var unanimousKey: CryptoKey? { Set(all.map(\.key.secret)).count == 1 ? all.first?.key : nil }
}
