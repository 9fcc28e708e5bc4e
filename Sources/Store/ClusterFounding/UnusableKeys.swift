import CephCluster
import CephEncoding

extension CryptoKey {
    /// Whether any Ceph of this release can decode the key. An older monitor aborts on a store that has it.
    package func isReadable(at release: CephRelease) -> Bool { release >= .squid || !kind.isSecure }
}

extension KeyRing {
    /// The entities that have an entry but no key. `ceph-objectstore-tool` stores one for an OSD whose keyring it cannot find.
    package var entitiesWithoutKey: [AuthEntityName] { keys.filter { $0.value.key.kind == .none }.map(\.key) }

    package var withoutEmptyKeys: KeyRing {
        var ring = self
        for name in entitiesWithoutKey { ring.keys[name] = nil }
        return ring
    }

    /// The entities whose keys no Ceph of this release can decode.
    package func unreadable(at release: CephRelease) -> [AuthEntityName] {
        keys.filter { !$0.value.key.isReadable(at: release) }.map(\.key)
    }
}

extension CipherSettings {
    /// Says which keys these settings refuse, as in `locks out 1 of 3 keys, such as …`; nil if they admit all.
    package func lockout(of ring: KeyRing) -> String? {
        let refused = ring.keys.filter { !allowed.contains($0.value.key.kind) }
        guard let (name, auth) = refused.first else { return nil }
        return
            "locks out \(refused.count) of \(ring.keys.count) keys, such as the \(auth.key.kind) key of \(name)"
    }
}
