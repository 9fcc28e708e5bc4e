import CephAuth
import CephCluster
import CephEncoding

/// Promotes an entity's pending key when a client first uses it.
extension AuthService {
    /// Records that a client has used its pending key. The session may end long before the key is committed.
    package func noteKey(of session: Session) {
        guard let key = session.provenKey, isPendingKey(key, of: session.authName) else { return }
        usedPendingKeys[session.authName] = key
    }

    func forgetReplacedKeys() {
        guard !usedPendingKeys.isEmpty else { return }
        usedPendingKeys = CephMap(usedPendingKeys.filter { isPendingKey($0.value, of: $0.key) })
    }

    private func isPendingKey(_ key: CryptoKey, of name: AuthEntityName) -> Bool {
        !key.isEmpty && state.keys.secrets[name]?.pendingKey.secret == key.secret
    }

    /// Replaces keys by the pending ones that clients have begun to use.
    func replaceKeys(usedPending used: CephMap<AuthEntityName, CryptoKey>) throws -> Bool {
        var hasChanged = false
        for (name, key) in used {
            guard var auth = pendingKeys.secrets[name], auth.pendingKey.secret == key.secret,
                auth.commitPendingKey()
            else { continue }
            try add(.add(name, auth))
            hasChanged = true
        }
        return hasChanged
    }
}
