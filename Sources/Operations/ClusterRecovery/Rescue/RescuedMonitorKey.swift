import CephCluster
import CephEncoding
import StoreContents

/// The key of `mon.` for a recovered cluster. Unlike any other key, it can be replaced without locking anyone out.
struct RescuedMonitorKey {
    /// Nil if a new key is needed.
    let key: CryptoKey?
    /// What the operator must know about the choice.
    private(set) var remark: String?

    private static let advice = "If that key has leaked, replace it as soon as the monitor runs"

    /// - Parameters:
    ///   - binding: the key that the monitor will use in any case: that of the auth database, or else of its own keyring.
    ///   - isCurrent: whether an old auth database shows that the key was never replaced.
    init(binding: CryptoKey?, copies: KeyCopies, ciphers: CipherSettings, isCurrent: Bool) {
        let chosen = KeyCopies(copies.all.filter { ciphers.allowed.contains($0.key.kind) }).chosen
        key = binding ?? chosen?.key
        guard let key else {
            let files = copies.files(differingFrom: nil).joined(separator: ", ")
            let reason =
                copies.all.isEmpty
                ? "no source has it" : "these keyrings disagree or have a type that is not allowed: \(files)"
            remark =
                "a new one is generated, because \(reason). Replace the copies that backups, archives and new monitors use"
            return
        }
        let used = "the \(key.kind) key of \(key.created.toTheSecond) UTC is used"
        if !ciphers.allowed.contains(key.kind) {
            remark =
                "\(used), although its type is weak and not allowed. Replace it as soon as the monitor runs"
        } else if let newest = copies.all.first, newest.key.secret != key.secret,
            newest.key.created > key.created
        {
            remark = "\(used), although \(newest.file) has a newer one. \(Self.advice)"
        } else if binding == nil, !isCurrent, let chosen {
            remark = "\(used), from \(chosen.file). It may have been replaced since. \(Self.advice)"
        }
    }
}
