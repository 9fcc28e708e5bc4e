import CephCluster
import CephEncoding
import ClusterFounding

extension Rescue.Inputs {
    /// ``keyrings``, the keys that `ceph-objectstore-tool` has collected with the maps, and the monitor's own key.
    var allKeyrings: [SourceKeyring] {
        let ofOSDs = collected.compactMap { source in
            RescuedAuth.newest(in: source).map { (name: source.name, ring: KeyRing($0.state.keys)) }
        }
        let own = ownMonitorKey.map {
            [(name: "the monitor's keyring", ring: KeyRing([AuthEntityName(.mon): EntityAuth(key: $0)]))]
        }
        return (ofOSDs + (own ?? [])).map { SourceKeyring($0.ring, name: $0.name, origin: .confirmed) }
            + keyrings
    }
}

/// The choice of keys, and what follows from it.
extension Rescue {
    /// The key of `mon.`; nil if no source has one that the cluster can use.
    package var monitorKey: CryptoKey? { monitorKeyChoice.key }

    var monitorKeyCopies: KeyCopies { authKeys.copies[AuthEntityName(.mon)] ?? KeyCopies([]) }

    var monitorKeyChoice: RescuedMonitorKey {
        RescuedMonitorKey(
            binding: authKeys.state.keys.secrets[AuthEntityName(.mon)]?.key ?? inputs.ownMonitorKey,
            copies: monitorKeyCopies, ciphers: monMap.ciphers, isCurrent: authKeys.source != nil)
    }

    /// The release whose key types the cluster can read. The first versions of 19.2 and 20.2 know only those of 18.2.
    var releaseOfKeys: CephRelease {
        let facts = ClusterFacts(installed: inputs.installed, keys: KeyRing(authKeys.state.keys))
        if monMap.hasCiphers || facts.provesSecureCipher { return release }
        return facts.installedHasAES256K(at: release) == false ? .reef : release
    }

    /// An old monmap may be from before the cluster replaced its weak keys.
    var ciphersWithSecureKeys: CipherSettings {
        let keys = authKeys.state.keys.secrets.values.map(\.key) + [inputs.ownMonitorKey].compactMap(\.self)
        return monMap.ciphers.allowing(keys.filter(\.kind.isSecure))
    }

    func requireDecidedKeys() throws {
        guard !authKeys.undecided.isEmpty else { return }
        let conflicts = authKeys.undecided.map { name in
            let stored = authKeys.state.keys.secrets[name]?.key
            let files = authKeys.copies[name]?.files(differingFrom: stored).joined(separator: ", ") ?? ""
            guard stored != nil, let source = authKeys.source else {
                return "\(name) has different keys in \(files)"
            }
            return "the key of \(name) in \(source.name) differs from that in \(files)"
        }
        throw Failure(
            description:
                "nothing written: \(conflicts.joined(separator: "; ")). If you have rotated a key, add the file with its current key to the "
                + "command (for rescue, after --keyrings). If a file belongs to another cluster, move it away"
        )
    }
}
