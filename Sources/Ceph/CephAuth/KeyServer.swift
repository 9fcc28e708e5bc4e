import CephCluster
import CephEncoding
import NIOCore

/// A source of the keys that decrypt tickets (`KeyStore`, src/auth/Auth.h).
package protocol KeyStore {
    /// The key of an entity.
    func secret(of name: AuthEntityName) -> CryptoKey?
    /// Returns the rotating key with this id for a service type (`CEPH_ENTITY_TYPE_*`).
    func serviceSecret(_ service: UInt32, id: UInt64) -> CryptoKey?
}

extension KeyRing: KeyStore {
    package func secret(of name: AuthEntityName) -> CryptoKey? { keys[name]?.key }
    /// A keyring has no rotating keys.
    package func serviceSecret(_ service: UInt32, id: UInt64) -> CryptoKey? { nil }
}

/// A snapshot of all keys known to a monitor (src/auth/cephx/CephxKeyServer.cc).
package struct KeyServer: Hashable, Sendable, KeyStore {
    /// The keys that the quorum has committed.
    package var data: KeyServerData
    /// The monitor's own keyring, including the shared `mon.` key. Its keys are valid although not in ``data``.
    package var keyring: KeyRing
    /// The monmap's cipher settings; nil in clusters whose monitors have none.
    package var ciphers: CipherSettings?
    /// `--use-mon-keyring`: whether the entries of ``keyring`` override those of ``data``.
    package var prefersKeyring = false
    /// The use of the `mon.` key in ``keyring`` while ``data`` has a different one.
    package var keyringUse = KeyringUse.offered
    /// The `mon.` key in a Paxos value that this monitor has accepted, and that its peers may have committed.
    package var proposedMonitorsKey: CryptoKey?

    package init(
        data: KeyServerData = KeyServerData(), keyring: KeyRing = KeyRing(), ciphers: CipherSettings? = nil
    ) {
        self.data = data
        self.keyring = keyring
        self.ciphers = ciphers
    }

    /// Whether clients may authenticate with keys of this type.
    func allows(_ kind: CryptoKey.Kind, under policy: AuthPolicy) -> Bool {
        guard policy.emergencyCiphers.isEmpty else { return policy.emergencyCiphers.contains(kind) }
        return ciphers?.allowed.contains(kind) ?? true
    }

    package func auth(of name: AuthEntityName) -> EntityAuth? {
        prefersKeyring ? keyring.keys[name] ?? data.secrets[name] : data.secrets[name] ?? keyring.keys[name]
    }

    package func secret(of name: AuthEntityName) -> CryptoKey? { auth(of: name)?.key }

    /// Whether a key is an entity's current or pending key.
    package func isKey(_ key: CryptoKey, of name: AuthEntityName) -> Bool {
        guard let auth = auth(of: name) else { return false }
        return auth.key.secret == key.secret || (!key.isEmpty && auth.pendingKey.secret == key.secret)
    }

    /// An entity's capabilities for a service, empty if it has none; nil for an unknown entity.
    package func capabilities(of name: AuthEntityName, for service: EntityType) -> AuthCapsInfo? {
        guard let auth = auth(of: name) else { return nil }
        return AuthCapsInfo(caps: auth.caps[service.name] ?? ByteBuffer())
    }

    package func serviceSecret(_ service: UInt32, id: UInt64) -> CryptoKey? {
        data.rotatingSecrets[service]?.secrets[id]?.key
    }

    /// Returns the rotating key that seals new tickets for a service, and the tickets' lifetime in seconds.
    /// The lifetime is capped at the expiry of the newest key, in case the TTL was just raised.
    package func serviceSecret(
        _ service: EntityType, now: UTime, policy: AuthPolicy
    ) -> (key: CryptoKey, id: UInt64, lifetime: Double)? {
        guard let rotating = data.rotatingSecrets[service.rawValue] else { return nil }
        // Use the second-oldest key, or the next one if it has expired.
        let oldestFirst = rotating.secrets.elements
        var index = oldestFirst.count > 1 ? 1 : 0
        guard index < oldestFirst.count, let newest = oldestFirst.last else { return nil }
        if oldestFirst[index].value.expiration < now, index + 1 < oldestFirst.count { index += 1 }
        // A clock that was ahead has rotated too early. Daemons fetch the new keys only when their old ones expire.
        if oldestFirst[index].value.key.created > now, oldestFirst[0].value.expiration > now { index = 0 }
        let wanted = policy.ticketLifetime(of: service)
        let left = newest.value.expiration.seconds(since: now)
        // If the newest key has expired too, a rotation is imminent.
        let lifetime = left < 0 ? wanted : min(wanted, left)
        return (oldestFirst[index].value.key, oldestFirst[index].key, lifetime)
    }

    /// Returns all rotating keys of a daemon's service, sealed with the daemon's key
    /// (`CEPHX_GET_ROTATING_KEY`); nil if its key or service is unknown.
    /// - Parameter key: the key that the daemon uses, if that key is not committed yet.
    package func sealedRotatingSecrets(
        for name: AuthEntityName, key: CryptoKey? = nil, using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> ByteBuffer? {
        guard let auth = data.secrets[name], let secrets = data.rotatingSecrets[name.type.rawValue] else {
            return nil
        }
        return try (key ?? auth.key).seal(secrets, for: .rotatingSecrets, using: &random)
    }
}

extension AuthPolicy {
    /// The lifetime of a service's tickets, in seconds.
    func ticketLifetime(of service: EntityType) -> Double {
        service == .auth ? monTicketLifetime : serviceTicketLifetime
    }
}

extension KeyServer {
    /// The services that have rotating keys, in the order in which the keys are generated.
    package static let rotatingServices: [EntityType] = [.auth, .mon, .osd, .mds, .mgr]

    /// Returns the rotating keys after any rotation that is due, or nil if none is due
    /// (`KeyServer::prepare_rotating_update`). The new keys take effect once the quorum has committed them as
    /// a `KeyServerData.Incremental`.
    package func rotatingUpdate(
        now: UTime, policy: AuthPolicy, using random: inout some RandomNumberGenerator
    ) -> KeyServerData.RotatingUpdate? {
        var secrets = data.rotatingSecrets
        var added = 0
        for service in Self.rotatingServices {
            let lifetime = policy.ticketLifetime(of: service)
            var rotating = secrets[service.rawValue] ?? RotatingSecrets()
            // Three new keys are always enough, whatever the previous state.
            for _ in 0..<RotatingSecrets.kept where rotating.needsNewSecrets(now: now) {
                let begin = rotating.next.map { max(now.adding(lifetime), $0.expiration) } ?? now
                rotating.add(
                    ExpiringCryptoKey(
                        key: .generate(ciphers?.service ?? .aes, now: now, using: &random),
                        expiration: begin.adding(lifetime)))
                added += 1
            }
            secrets[service.rawValue] = rotating
        }
        guard added > 0 else { return nil }
        return KeyServerData.RotatingUpdate(version: data.rotatingVersion &+ 1, secrets: secrets)
    }
}

extension KeyServerData.Incremental {
    /// `AUTH_INC_SET_ROTATING`
    package init(_ update: KeyServerData.RotatingUpdate) { self = .setRotating(CephEncoder.encode(update)) }
}
