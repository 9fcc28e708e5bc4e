import CephEncoding
import CephTypes
import Monitor
import MonitorStore

/// Whether the installed `ceph-mon` could take a store over from swift-ceph-mon.
enum WayBack: Equatable {
    case open(String)
    case closed(String)
    case unknown(String)

    init(to installed: InstalledCeph?, monmap: MonMap, engine: StoreEngine, directory: String) {
        guard let installed, let version = installed.version else {
            self = .unknown("no 'ceph' command in PATH names the installed version")
            return
        }
        let (name, release) = ("ceph-mon \(version.short)", installed.release)
        let hasCiphers = !version.numbers.lexicographicallyPrecedes(
            release == .squid ? [19, 2, 6] : [20, 2, 4])
        if engine == .leveldb, release >= .quincy {
            self = .closed(
                "\(name) cannot open LevelDB; first run 'monstore-tool \(directory) convert --to rocksdb'")
        } else if release < monmap.level {
            self = .closed("\(name) is older than the cluster's release, \(monmap.level)")
        } else if release.rawValue - monmap.level.rawValue > 2 {
            self = .closed(
                "\(name) cannot upgrade from \(monmap.level), which is more than two releases older")
        } else if monmap.hasCiphers, !hasCiphers {
            self = .closed("the monmap requires cephx_auth_aes256k, which \(name) lacks")
        } else {
            self = .open("\(name) supports this store's backend, release and features")
        }
    }
}
