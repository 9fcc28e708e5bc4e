import CephCluster
import CephEncoding
import ClusterArchive
import FoundationEssentials
import Glibc
import MonitorStore
import SystemSupport
import ToolAdvice

/// The recovery sources on a host, found in the standard locations of packages, cephadm, Rook, Proxmox and MicroCeph.
struct HostSearch {
    /// Monitor data directories, including those that have lost their store.
    private(set) var monitors: [String] = []
    /// The stores, backups and archives that a recovery reads.
    private(set) var stores: [String] = []
    /// Those that were only seen. They may be outdated or another cluster's, so only the operator includes them.
    private(set) var seen: [String] = []
    private(set) var osds: [OSDDirectory] = []
    private(set) var keyrings: [String] = []

    /// The directory in a ``HostBundle`` that has the maps extracted from OSDs, as one store per cluster and history.
    static let collectedMaps = "osd-maps"

    /// - Parameter root: `/`, the disk of another host, or a copy of its `/var/lib/ceph`.
    init(root: String) {
        let root = root.hasSuffix("/") ? String(root.dropLast()) : root
        for base in ["\(root)/var/lib/ceph", "\(root)/var/snap/microceph/common/data", root] {
            // The root itself is searched only if it is not `/`.
            if base.isEmpty { continue }
            add(stores: ["\(base)/mon/*", "\(base)/*-*-*-*-*/mon.*"])
            add(osds: ["\(base)/osd/*", "\(base)/*-*-*-*-*/osd.*"])
            stores += Self.glob(["\(base)/\(Self.collectedMaps)/*"]).filter(Self.isStore)
            keyrings += Self.glob([
                "\(base)/*/*/keyring", "\(base)/*/*/lockbox.keyring", "\(base)/*/*.keyring",
                "\(base)/*.keyring",
            ])
        }
        add(stores: ["\(root)/var/lib/rook/mon-*/data", "\(root)/var/lib/rook/*/mon-*/data"])
        add(osds: ["\(root)/var/lib/rook/*/*", "\(root)/var/lib/rook/*"])
        keyrings += Self.glob([
            "\(root)/etc/ceph/*.keyring", "\(root)/etc/ceph/keyring", "\(root)/etc/pve/priv/*.keyring",
            "\(root)/var/snap/microceph/current/conf/*.keyring", "\(root)/var/lib/rook/*/*.keyring",
        ])
        let files = Self.glob(Self.backups.map { "\(root)/\($0)" })
        seen = SnapshotSeries.newest(among: files.filter(Self.hasStoreData))
        noteDisplacedSnapshots(of: seen)
        seen += Self.glob(Self.archives.flatMap { ["\(root)/\($0)", "\(root)/\($0)/*"] }).filter(
            Archive.isArchive)
    }

    private static let backups = [
        "root/*backup*", "var/backups/*", "var/backups/ceph/mon/*", "backup/*", "var/lib/ceph-backup/*",
    ]

    /// The archive locations of the systemd unit, the containers and the documentation.
    private static let archives = [
        "var/lib/ceph-archive", "var/lib/cluster-archive", "var/lib/docker/volumes/ceph-archive/_data",
        "var/lib/containers/storage/volumes/ceph-archive/_data",
    ]

    /// Classifies a path that the operator gave. A path that is not itself a source is searched.
    init(given path: String) {
        if Self.isKeyring(path) {
            keyrings = [path]
        } else if BackupFile.isFile(path) || Self.hasStoreData(path) {
            // A corrupt backup comes with the newest intact snapshot before it, unless the operator has chosen a date.
            let series =
                SnapshotSeries.parse(datedName: path) == nil ? SnapshotSeries.newest(among: [path]) : []
            stores = [path] + series.filter { $0 != path }
        } else if let osd = OSDDirectory(path: path) {
            osds = [osd]
        } else {
            self = HostSearch(root: path)
            // The directory may also hold several copies directly.
            let inside = Self.glob(["\(path)/*"])
            stores += SnapshotSeries.newest(among: inside.filter(Self.hasStoreData)).filter {
                !stores.contains($0)
            }
            add(osds: ["\(path)/*"])
        }
        noteDisplacedSnapshots(of: stores)
    }

    /// Earlier versions let a copy of an outdated monitor become the newest snapshot.
    private mutating func noteDisplacedSnapshots(of paths: [String]) {
        for path in paths where BackupFile.isBackup(path) {
            guard let displaced = try? SnapshotSeries(path).displaced?.path, !seen.contains(displaced) else {
                continue
            }
            seen.append(displaced)
        }
    }

    var isEmpty: Bool { stores.isEmpty && seen.isEmpty && osds.isEmpty && keyrings.isEmpty }

    /// Turns the stores of other monitors into sources that were only seen, for a host that the operator has not named.
    mutating func setStoresAside(except own: String) {
        seen = stores.filter { $0 != own } + seen
        stores.removeAll { $0 != own }
    }

    mutating func add(_ other: HostSearch) {
        stores += other.stores.filter { !stores.contains($0) }
        seen += other.seen.filter { !seen.contains($0) }
        osds += other.osds.filter { osd in !osds.contains { $0.path == osd.path } }
        keyrings += other.keyrings.filter { !keyrings.contains($0) }
    }

    private mutating func add(stores patterns: [String]) {
        for path in Self.glob(patterns) where FileSystem.isDirectory(path) {
            if !monitors.contains(path) { monitors.append(path) }
            if Self.isStore(path), !stores.contains(path) { stores.append(path) }
        }
    }

    private mutating func add(osds patterns: [String]) {
        for path in Self.glob(patterns) where !osds.contains(where: { $0.path == path }) {
            if let osd = OSDDirectory(path: path) { osds.append(osd) }
        }
    }

    /// Drops the sources whose cephadm path has another fsid than the monitor's.
    mutating func keepCluster(of monitor: String) {
        guard let wanted = Self.cluster(in: monitor) else { return }
        func isOther(_ path: String) -> Bool { Self.cluster(in: path).map { $0 != wanted } ?? false }
        monitors.removeAll(where: isOther)
        stores.removeAll(where: isOther)
        seen.removeAll(where: isOther)
        osds.removeAll { isOther($0.path) }
        keyrings.removeAll(where: isOther)
    }

    /// The fsid in a path of cephadm.
    static func cluster(in path: String) -> Substring? {
        path.split(separator: "/").last { word in
            word.count == 36 && word.split(separator: "-").map(\.count) == [8, 4, 4, 4, 12]
        }
    }

    /// Fails if any of the OSDs is running, because maps can be read only from a stopped OSD.
    func requireStoppedOSDs(_ deployment: Deployment) throws {
        let running = osds.filter(\.isRunning)
        guard !running.isEmpty else { return }
        let names = running.map { "osd.\($0.number)" }.joined(separator: ", ")
        throw ToolError(
            .inUse,
            "\(names) must be stopped so that the newest osdmaps can be read; run: "
                + "\(running.contains(where: \.isEncrypted) ? deployment.keepDisksOpenCommand : "")\(deployment.stopOSDsCommand)"
        )
    }

    /// Whether a path is a backup, an archive or a store, judged by its contents.
    private static func hasStoreData(_ path: String) -> Bool {
        BackupStore.canOpen(path) || Archive.isArchive(path) || isStore(path)
    }

    /// A damaged keyring is known by its name, so that the recovery can say what is wrong with it.
    private static func isKeyring(_ path: String) -> Bool {
        guard BackupFile.isFile(path), !BackupFile.isBackup(path) else { return false }
        let bytes = try? FileSystem.contents(of: path, limit: 16 << 20)
        return path.hasSuffix("keyring")
            || bytes.flatMap { try? KeyRing(text: String(cephBytes: $0)) }?.keys.isEmpty == false
    }

    private static func isStore(_ path: String) -> Bool {
        guard let names = try? FileSystem.names(in: path) else { return false }
        return names.contains("store.db") || names.contains("CURRENT")
    }

    /// Returns the paths that match the shell patterns, in order.
    static func glob(_ patterns: [String]) -> [String] {
        patterns.flatMap { pattern -> [String] in
            var found = glob_t()
            defer { globfree(&found) }
            guard Glibc.glob(pattern.cephCString, 0, nil, &found) == 0 else { return [] }
            return (0..<Int(found.gl_pathc)).compactMap { index in
                found.gl_pathv[index].map { String(cephCString: $0) }
            }
        }
    }
}
