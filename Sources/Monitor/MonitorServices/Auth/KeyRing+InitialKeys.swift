import CephAuth
import CephCluster
import CephEncoding

extension KeyRing {
    /// Adds the keys that every new cluster has (`create_initial_keys`), unless its keyring already has them: those of
    /// the administrator and of the programs that set up daemons.
    mutating func addMissingInitialKeys(
        _ kind: CryptoKey.Kind, now: UTime, using random: inout some RandomNumberGenerator
    ) {
        func newKey() -> CryptoKey { .generate(kind, now: now, using: &random) }
        let everything = ["mds", "mgr", "mon", "osd"].map { ($0, "allow *") }
        addIfMissing("admin", everything, newKey)
        for service in ["mds", "mgr", "osd", "rbd", "rbd-mirror", "rgw"] {
            let name = "bootstrap-\(service)"
            addIfMissing(name, [("mon", "allow profile \(name)")], newKey)
        }
    }

    private mutating func addIfMissing(
        _ id: String, _ caps: [(String, String)], _ newKey: () -> CryptoKey
    ) {
        let name = AuthEntityName(.client, id)
        guard keys[name] == nil else { return }
        keys[name] = EntityAuth(key: newKey(), capTexts: caps)
    }
}
