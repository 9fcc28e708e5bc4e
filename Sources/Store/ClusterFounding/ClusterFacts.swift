import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import StoreModel

/// The facts about a cluster that decide the release and the ciphers of its first monmap.
package struct ClusterFacts {
    /// The value of `--release`.
    package var requested: CephRelease?
    /// The version of the Ceph daemons on this host, such as `[19, 2, 6]`; nil if there are none.
    package var installed: [Int]?
    /// The keys that the cluster has, or that a new cluster is given.
    package var keys: KeyRing
    /// The entries that ``keys`` leaves out, because an empty key says nothing about the ciphers.
    package let entitiesWithoutKey: [AuthEntityName]
    /// `require_osd_release` of the newest osdmap; nil for a new cluster.
    package var osdRelease: CephRelease?
    /// The fsid of that osdmap.
    private(set) var fsid: CephUUID?

    package init(
        requested: CephRelease? = nil, installed: [Int]? = nil, keys: KeyRing = KeyRing(),
        osdRelease: CephRelease? = nil
    ) {
        self.requested = requested
        self.installed = installed
        self.keys = keys.withoutEmptyKeys
        entitiesWithoutKey = keys.entitiesWithoutKey
        self.osdRelease = osdRelease
    }

    /// Reads the facts that a store holds before its first start.
    package init(in store: some KeyValueReader) throws {
        let osdMap = try store.newestFullOSDMap()
        self.init(keys: try store.keysBeforeFirstStart(), osdRelease: osdMap?.requireOSDRelease)
        fsid = osdMap?.fsid
    }

    /// Whether any key has a cipher that only 19.2.6, 20.2.4 and later can read.
    package var hasSecureKey: Bool { keys.keys.values.contains(where: \.key.kind.isSecure) }

    /// Whether the keys prove that a recovered cluster has that cipher, whatever its osdmap requires. Only the most reliable kind of key counts: those of OSDs
    /// come with the maps, whereas a keyring may be newly generated, or belong to another cluster.
    package var provesSecureCipher: Bool {
        let kinds: [(AuthEntityName) -> Bool] = [
            { $0.type == .osd }, { $0.type != .client }, { $0 == AuthEntityName(.client, "admin") },
        ]
        let witnesses = kinds.lazy.map { isOfKind in keys.keys.filter { isOfKind($0.key) } }.first {
            !$0.isEmpty
        }
        return witnesses?.contains { $0.value.key.kind.isSecure } ?? false
    }

    /// Whether the installed daemons have that cipher; nil if there are none that a cluster of this release can use.
    package func installedHasAES256K(at release: CephRelease) -> Bool? {
        installed.flatMap { $0.release >= release ? $0.hasAES256K : nil }
    }

    /// A daemon with such a key, or `mon.`. Hosts also keep the client keyrings of other clusters.
    var daemonWithSecureKey: AuthEntityName? {
        keys.keys.first { $0.key.type != .client && $0.value.key.kind.isSecure }?.key
    }

    /// The reason to assume that the cluster has the cipher; nil if the OSDs' keys or the installed daemons confirm that.
    package func assumption(at release: CephRelease) -> String? {
        if provesSecureCipher || installedHasAES256K(at: release) != nil { return nil }
        return daemonWithSecureKey.map { "\($0) has an aes256k key" } ?? "no key was found"
    }

    var hasSecureAdminKey: Bool { keys.keys[AuthEntityName(.client, "admin")]?.key.kind.isSecure == true }

    /// Whether a daemon has a weak key, and may therefore know no other cipher.
    var hasWeakDaemonKey: Bool {
        keys.keys.contains { [.osd, .mds, .mgr].contains($0.key.type) && !$0.value.key.kind.isSecure }
    }
}

extension KeyValueReader {
    /// The newest osdmap that is stored in full; nil if the store has none.
    package func newestFullOSDMap() throws -> OSDMap? {
        for counter in [StoreKey.lastCommitted(StorePrefix.osdMap), .fullLatest(StorePrefix.osdMap)] {
            guard let epoch = try version(counter) else { continue }
            let key = StoreKey.full(StorePrefix.osdMap, epoch)
            guard let value = try value(of: key) else { continue }
            return try CephDecoder.decode(OSDMap.self, from: value, named: key.description)
        }
        return nil
    }

    /// The keys that a rebuild has committed, or else those that `--mkfs` was given.
    fileprivate func keysBeforeFirstStart() throws -> KeyRing {
        guard let last = try version(.lastCommitted(StorePrefix.auth)), last > 0 else {
            return try value(of: .initialKeyring).map { try KeyRing(bytes: $0) } ?? KeyRing()
        }
        var state = AuthFull()
        if let latest = try version(.fullLatest(StorePrefix.auth)),
            let full = try value(of: .full(StorePrefix.auth, latest))
        {
            state = try CephDecoder.decode(AuthFull.self, from: full, named: "auth/full_\(latest)")
        }
        // A missing version is reported when the monitor loads the service.
        while state.keys.version < last,
            let next = try value(of: StoreKey(StorePrefix.auth, "\(state.keys.version + 1)"))
        {
            try state.apply(
                CephDecoder.decode(AuthVersion.self, from: next, named: "auth/\(state.keys.version + 1)"))
        }
        return KeyRing(state.keys)
    }
}
