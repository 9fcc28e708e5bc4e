import CephCluster
import CephEncoding
import MonitorServices

/// Chooses the release and the ciphers of a new cluster: the newest release and only `aes256k`, unless something requires less.
struct NewCluster {
    let release: CephRelease
    /// The version of Ceph whose features the cluster gets.
    private let version: ProgramVersion
    /// What has chosen the release; nil for the default.
    private let cause: String?
    private let monmap: MonMap
    private let keyring: KeyRing

    /// - Parameters:
    ///   - requested: the value of `--release`.
    ///   - monmap: the map of `--monmap`. Tools write their own release into it, so an installed Ceph comes first.
    init(
        requested: CephRelease?, installed: ProgramVersion?, monmap: MonMap? = nil,
        keyring: KeyRing = KeyRing()
    ) {
        if let requested {
            release = requested
            cause = "--release asks for \(requested)"
        } else if let installed, Self.canRead(keyring, installed) {
            release = min(max(installed.release, .pacific), .newest)
            cause = "Ceph \(installed.short) is installed"
        } else if let monmap {
            release = min(monmap.release, .newest)
            cause = "the given monmap has release \(monmap.release)"
        } else {
            release = .newest
            cause = nil
        }
        version = installed.flatMap { [release] in $0.release == release ? $0 : nil } ?? .typical(of: release)
        self.monmap = monmap ?? MonMap()
        self.keyring = keyring
    }

    /// A Ceph that cannot read the cluster's keys cannot be part of the cluster, and therefore requires nothing.
    private static func canRead(_ keyring: KeyRing, _ version: ProgramVersion) -> Bool {
        MonFeatures.backported(to: version.numbers).contains(.cephxAES256K) || !keyring.hasSecureKey
    }

    /// Nil if the cluster has only the weak cipher.
    var ciphers: CipherSettings? {
        CipherSettings(ofNewCluster: monmap, version: version, keyring: keyring)
    }

    var kindOfKeys: CryptoKey.Kind { ciphers?.preferred ?? .aes }

    /// Whether the cluster has the newest release, and refuses the weak cipher.
    var isDefault: Bool { release == .newest && (keyring.keys.isEmpty || ciphers?.allowed == [.aes256k]) }

    /// The line with which `--mkfs` explains the choice.
    var summary: String {
        guard !isDefault else {
            return
                "a new cluster starts at release \(release); for older daemons or clients, pass --release to "
                + "--generate-keyring and --mkfs"
        }
        let because = cause.map { ", because \($0)" } ?? ""
        return "a new cluster starts at release \(release)\(because)\(cipherRemark)"
    }

    private var cipherRemark: String {
        let weakness = "the weak cipher aes (CVE-2025-30156)"
        guard !keyring.keys.isEmpty else { return "" }
        guard let ciphers else {
            let mismatch =
                ", and its daemons cannot read the keyring's aes256k keys: pass --release to --generate-keyring too"
            return "; Ceph \(version.short) has only \(weakness)\(keyring.hasSecureKey ? mismatch : "")"
        }
        guard ciphers.allowed.contains(.aes) else { return "" }
        let source = keyring.keys.values.contains { $0.key.kind == .aes } ? "keyring" : "monmap"
        return "; it allows \(weakness), because the given \(source) has it"
    }
}

extension KeyRing {
    fileprivate var hasSecureKey: Bool { keys.values.contains(where: \.key.kind.isSecure) }
}
