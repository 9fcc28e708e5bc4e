import CephCluster
import CephEncoding

/// The key of `mon.` for a recovered cluster. A rotation rewrites only the store and the monitors' own keyrings, so any other
/// copy may be a revoked one.
struct RescuedMonitorKey {
    /// Nil if a new key is needed.
    let key: CryptoKey?
    /// What the operator must know about the choice.
    private(set) var remark: String?

    private static let advice = "If that key has leaked, replace it as soon as the monitor runs"

    /// - Parameters:
    ///   - binding: the key that the monitor will use in any case: that of the auth database, or else of its own keyring.
    ///   - copies: the keys in all keyrings.
    ///   - isCurrent: whether an old auth database shows that the key was never replaced.
    init(binding: CryptoKey?, copies: [CryptoKey], ciphers: CipherSettings, isCurrent: Bool) {
        let allowed = copies.filter { ciphers.allowed.contains($0.kind) }
        key = binding ?? allowed.max { $0.created < $1.created }
        guard let key else {
            if let refused = copies.first {
                remark =
                    "a new one replaces the \(refused.kind) key that was found, because that type is not allowed"
            }
            return
        }
        let used = "the \(key.kind) key of \(key.created.toTheSecond) UTC is used"
        let others = copies.filter { $0.secret != key.secret }
        if !ciphers.allowed.contains(key.kind) {
            remark =
                "\(used), although its type is weak and not allowed. Replace it as soon as the monitor runs"
        } else if others.contains(where: { $0.created > key.created }) {
            remark = "\(used), although a keyring has a newer one. \(Self.advice)"
        } else if binding == nil, !others.isEmpty || !isCurrent {
            remark = "\(used), the newest in any keyring. It may have been replaced since. \(Self.advice)"
        }
    }
}
