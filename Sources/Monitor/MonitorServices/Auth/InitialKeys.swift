import CephCluster
import CephCommon
import CephEncoding
import ConsensusTypes
import StoreModel

extension KeyRing {
    /// The keyring that mkfs was given.
    static func initial(in store: any KeyValueReader) throws -> KeyRing {
        guard let value = try store.value(of: .initialKeyring) else { return KeyRing() }
        do throws(KeyRingError) {
            return try KeyRing(bytes: value)
        } catch {
            throw MonitorStartError("mkfs/keyring cannot be read: \(error)")
        }
    }
}

extension CipherSettings {
    /// The cipher settings that the first quorum commits; nil if the cluster's version of Ceph has only the weak cipher.
    static func initial(for settings: some MonitorSettings, store: any KeyValueReader) throws
        -> CipherSettings?
    {
        let keys = try KeyRing.initial(in: store).keys.values.map(\.key)
        if settings.monmap.hasCiphers { return settings.monmap.ciphers.allowing(keys) }
        // The first quorum may have raised the release to one that has ciphers.
        guard MonFeatures.backported(to: settings.version.numbers).contains(.cephxAES256K) else { return nil }
        // A rebuilt store without cipher settings has only weak keys, like an upgraded cluster.
        let hasKeys = try store.version(.lastCommitted(StorePrefix.auth)) != nil
        return hasKeys ? CipherSettings() : .strict.allowing(keys)
    }
}
