import CephCluster
import CephCommon
import CephEncoding
import CephInstallation
import ClusterFounding
import MonitorServices

/// The release and the ciphers that `--generate-keyring` and `--mkfs` give a new cluster on this host, and their explanation.
struct NewCluster {
    private let first: FirstMonMap
    private let facts: ClusterFacts
    private let installed: InstalledCeph

    /// - Parameters:
    ///   - requested: the value of `--release`.
    ///   - monmap: the members, with the settings of `--monmap`.
    init(
        requested: CephRelease?, installed: InstalledCeph, monmap: MonMap = MonMap(),
        keyring: KeyRing = KeyRing()
    ) {
        self.installed = installed
        facts = ClusterFacts(requested: requested, installed: installed.daemonVersion?.numbers, keys: keyring)
        first = FirstMonMap(monmap, facts: facts)
    }

    var monmap: MonMap { first.map }
    var release: CephRelease { monmap.minMonRelease }
    var kindOfKeys: CryptoKey.Kind { monmap.ciphers.preferred }

    /// Whether the cluster has the default release, and refuses the weak cipher.
    var isDefault: Bool {
        release == .ofNewClusters && (facts.keys.keys.isEmpty || monmap.ciphers.allowed == [.aes256k])
    }

    /// The line with which `--mkfs` explains the choice.
    var summary: String {
        guard !isDefault else {
            return
                "a new cluster starts at release \(release); for older daemons or clients, pass --release to "
                + "--generate-keyring and --mkfs"
        }
        return "a new cluster starts at release \(release)\(reason)\(cipherRemark)"
    }

    /// Says that this host's `ceph` command cannot log in with new keys; nil if it can, or if there is none.
    var clientWarning: String? {
        guard kindOfKeys.isSecure, let client = installed.clientVersion,
            !MonFeatures.backported(to: client.numbers).contains(.cephxAES256K)
        else { return nil }
        return
            "this host's ceph command is \(client.short), and cannot use the \(kindOfKeys) keys of a new cluster; use monctl "
            + "instead. To admit such clients with a weak cipher, pass --release to --generate-keyring and --mkfs"
    }

    private var version: ProgramVersion {
        installed.daemonVersion.flatMap { $0.release == release ? $0 : nil } ?? .typical(of: release)
    }

    private var reason: String {
        switch first.cause {
        case .requested: ", because --release asks for \(release)"
        case .installed: ", because Ceph \((installed.daemonVersion ?? version).short) is installed"
        case .givenMap: ", because the given monmap has release \(release)"
        case nil: ""
        }
    }

    private var cipherRemark: String {
        let weakness = "the weak cipher aes (CVE-2025-30156)"
        guard !facts.keys.keys.isEmpty else { return "" }
        guard monmap.hasCiphers else {
            let mismatch =
                ", and its daemons cannot read the keyring's aes256k keys: pass --release to --generate-keyring too"
            return "; Ceph \(version.short) has only \(weakness)\(facts.hasSecureKey ? mismatch : "")"
        }
        guard monmap.ciphers.allowed.contains(.aes) else { return "" }
        let source = facts.keys.keys.values.contains { $0.key.kind == .aes } ? "keyring" : "monmap"
        return "; it allows \(weakness), because the given \(source) has it"
    }
}
