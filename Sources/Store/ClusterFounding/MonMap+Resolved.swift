import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import StoreModel

extension MonMap {
    /// This map of a store, with the release and the ciphers at which a monitor runs. Ceph's `rebuild` and `--mkfs` leave the
    /// release unknown, because ceph-mon always takes its own.
    /// - Parameters:
    ///   - installed: the version of the Ceph daemons on this host. It is asked for only before the first start.
    ///   - keyring: the monitor's own keyring, whose key `--mkfs` does not put into the store.
    package func resolved(
        in store: some KeyValueReader, installed: @autoclosure () -> [Int]? = nil,
        keyring: KeyRing = KeyRing()
    ) throws -> MonMap {
        guard try epoch == 0 || store.awaitsFirstQuorumAfterRebuild() else {
            return release == nil ? try withRelease(ofOSDMapIn: store) : self
        }
        var facts = try ClusterFacts(in: store)
        if let own = facts.fsid, own != fsid {
            throw ConfigurationError(
                description:
                    "the first monmap has fsid \(fsid), but the osdmaps are those of cluster \(own); set that fsid "
                    + "in ceph.conf, and rebuild the store again")
        }
        if facts.osdRelease == nil {
            guard release == nil else { return self }
            for (name, auth) in keyring.keys { facts.keys.keys[name] = auth }
        }
        facts.installed = installed()
        var map = FirstMonMap(self, facts: facts).map
        // Ceph's `rebuild --monmap` keeps the file's epoch, although the first quorum begins again at 1.
        map.epoch = 0
        // Nobody consents to a start, so it enforces the ciphers of a rebuilt store, as the ceph-mon of that tool would.
        if facts.osdRelease != nil, hasCiphers, facts.installed?.hasAES256K != false {
            map.ciphers = ciphers
            map.minMonRelease = max(map.minMonRelease, .squid)
        }
        return map
    }

    /// A committed map has no release if it is older than 11.2, or if an old `monmaptool` has made it for `--inject-monmap`.
    private func withRelease(ofOSDMapIn store: some KeyValueReader) throws -> MonMap {
        guard let required = try store.newestFullOSDMap()?.requireOSDRelease, required > .pacific else {
            return self
        }
        var map = self
        map.minMonRelease = required
        return map
    }
}

extension KeyValueReader {
    /// Whether `rebuild` has made this store, or the one that it was copied from, and no quorum has committed a monmap yet.
    package func awaitsFirstQuorumAfterRebuild() throws -> Bool {
        let absent = [StoreKey.joined, .inSync, .lastCommitted(StorePrefix.monMap)]
        let present = [StoreKey.initialMonMap, .lastCommitted(StorePrefix.osdMap)]
        return try absent.allSatisfy { try value(of: $0) == nil }
            && present.allSatisfy { try value(of: $0) != nil }
    }
}
