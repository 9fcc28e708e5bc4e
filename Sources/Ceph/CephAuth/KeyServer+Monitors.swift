import CephCluster
import CephEncoding

/// The `mon.` keys with which monitors authenticate each other.
extension KeyServer {
    /// The use of the keyring file's key while the auth database has a different one.
    package enum KeyringUse: Hashable, Sendable {
        /// The key has been replaced.
        case unused
        /// The store may have missed a rotation, so the key is presented to peers that refuse the stored key.
        case offered
        /// Another monitor knows only this key.
        case accepted
    }

    /// The key in the auth database. An imported key that cannot seal a ticket would separate all monitors, so it does
    /// not count.
    package var storedMonitorsKey: CryptoKey? {
        data.secrets[AuthEntityName(.mon)].flatMap { $0.key.canSealTickets ? $0.key : nil }
    }

    /// The key in the monitor's keyring file.
    package var keyringMonitorsKey: CryptoKey? { keyring.secret(of: AuthEntityName(.mon)) }

    /// The key that monitors share. The keyring's key applies until the auth database has one.
    package var monitorsKey: CryptoKey? {
        prefersKeyring ? keyringMonitorsKey ?? storedMonitorsKey : storedMonitorsKey ?? keyringMonitorsKey
    }

    /// The keys with which a peer may connect as a monitor, ``monitorsKey`` first.
    package var acceptedMonitorKeys: [CryptoKey] { monitorKeys(withKeyring: keyringUse == .accepted) }

    /// The keys that this monitor may present to other monitors. They include ``acceptedMonitorKeys``.
    package var offeredMonitorKeys: [CryptoKey] { monitorKeys(withKeyring: keyringUse != .unused) }

    private func monitorKeys(withKeyring: Bool) -> [CryptoKey] {
        let all = [
            monitorsKey, storedMonitorsKey, proposedMonitorsKey, withKeyring ? keyringMonitorsKey : nil,
        ]
        var keys: [CryptoKey] = []
        for case let key? in all where !key.isAmong(keys) { keys.append(key) }
        return keys
    }
}

extension CryptoKey {
    /// Whether both are the same key, whatever their creation times.
    package func hasSameSecret(as other: CryptoKey?) -> Bool {
        kind == other?.kind && secret == other?.secret
    }

    /// Whether one of the keys has the same secret.
    package func isAmong(_ keys: [CryptoKey]) -> Bool { keys.contains { hasSameSecret(as: $0) } }

    fileprivate var canSealTickets: Bool {
        guard kind == .aes || kind == .aes256k else { return false }
        return (try? proof(serverChallenge: 0, clientChallenge: 1)) != nil
    }
}
