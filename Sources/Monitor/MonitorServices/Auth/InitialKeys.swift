import CephCluster
import Consensus
import MonitorStore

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
    /// The cipher settings of a new cluster. They allow every key that was given to `mkfs`.
    static func initial(for settings: some MonitorSettings, store: any KeyValueReader) throws
        -> CipherSettings?
    {
        guard settings.release >= .tentacle,
            MonFeatures.backported(to: settings.version.numbers).contains(.cephxAES256K)
        else { return nil }
        var ciphers = CipherSettings.strict
        let given = try KeyRing.initial(in: store).keys.values
        if given.contains(where: { !$0.key.kind.isSecure }) { ciphers.allowed = [.aes, .aes256k] }
        return ciphers
    }
}
