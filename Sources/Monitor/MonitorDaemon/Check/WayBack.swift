import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import CephInstallation
import DatabaseReader
import Monitor
import MonitorServices
import MonitorStore
import SystemSupport
import ToolAdvice

/// Whether the installed `ceph-mon` could take a store over from swift-ceph-mon.
enum WayBack: Equatable {
    case open(String)
    case closed(String)
    case unknown(String)

    init(to installed: InstalledCeph.Daemon?, monmap: MonMap, engine: StoreEngine, directory: String) {
        guard let installed else {
            self = .unknown("no ceph-mon is installed next to this program or in PATH")
            return
        }
        let version = installed.version
        guard version.release != .unknown else {
            self = .unknown("'\(installed.path) --version' names no known release")
            return
        }
        let (name, release) = ("ceph-mon \(version.short)", version.release)
        let lacking = monmap.requiredFeatures.intersection(.ofPointReleases).subtracting(
            .backported(to: version.numbers))
        if engine == .leveldb, release >= .quincy {
            self = .closed(
                "\(name) cannot open LevelDB; first run '\(ToolCommand.convertToRocksDB.on(directory))'")
        } else if release < monmap.encodingLevel {
            self = .closed("\(name) is older than the cluster's release, \(monmap.encodingLevel)")
        } else if release.rawValue - monmap.encodingLevel.rawValue > 2 {
            self = .closed(
                "\(name) cannot upgrade from \(monmap.encodingLevel), which is more than two releases older")
        } else if let feature = lacking.names.first {
            self = .closed("the monmap requires \(feature), which \(name) lacks")
        } else {
            self = .open("\(name) supports this store's backend, release and features")
        }
    }

    /// Also judges the files and keys that ceph-mon would read.
    init(for monitor: Monitor, _ configuration: DaemonConfiguration, engine: StoreEngine) {
        let installed = configuration.installed.monitor
        self.init(
            to: installed, monmap: monitor.monmap, engine: engine, directory: configuration.dataDirectory)
        guard case .open = self, let version = installed?.version,
            let obstacle = configuration.fileObstacle ?? Self.keyObstacle(monitor, configuration, version)
                ?? Self.compressionObstacle(in: configuration.dataDirectory)
        else { return }
        self = .closed("ceph-mon \(version.short) \(obstacle)")
    }

    /// Version 0.11.0 applied compressions that ceph-mon lacks, and their files stay until they are rewritten.
    private static func compressionObstacle(in directory: String) -> String? {
        guard let snapshot = try? SnapshotStore(path: "\(directory)/store.db").snapshot else { return nil }
        let remedy = "stop the monitor and run '\(ToolCommand.compact.on(directory))'"
        if let compression = snapshot.compressionThatCephLacks {
            return "cannot read the tables that are compressed with \(compression); \(remedy)"
        }
        guard snapshot.hasCompressedLog else { return nil }
        return "would drop the commits in the compressed log; start this version once, or \(remedy)"
    }

    private static func keyObstacle(
        _ monitor: Monitor, _ configuration: DaemonConfiguration, _ version: ProgramVersion
    ) -> String? {
        let policy = AuthPolicy(options: monitor.options)
        guard (policy.clusterMethods + policy.serviceMethods).contains(.cephx) else { return nil }
        let (path, own) = ("\(configuration.dataDirectory)/keyring", AuthEntityName(.mon))
        var keys = monitor.services.auth.keyServer?.data.secrets ?? [:]
        let file = FileSystem.contents(ofRegularFile: path).flatMap {
            try? KeyRing(text: String(cephBytes: $0))
        }
        guard let key = keys[own] ?? file?.keys[own] else {
            return "cannot read the mon. key from \(path); write that file again with ceph-authtool"
        }
        keys[own] = key
        // ceph-mon enforces the monmap's ciphers even without the feature.
        let allowed =
            MonFeatures.backported(to: version.numbers).contains(.cephxAES256K)
            ? monitor.monmap.ciphers.allowed : [.aes]
        guard !monitor.monmap.requiredFeatures.contains(.cephxAES256K),
            let (name, auth) = keys.first(where: { !allowed.contains($0.value.key.kind) })
        else { return nil }
        return "would reject the \(auth.key.kind) key of \(name)"
    }
}
