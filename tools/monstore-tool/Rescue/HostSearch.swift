import ClusterArchive
import FoundationEssentials
import Glibc
import MonitorStore
import StoreAnalysis

/// Everything on a host that helps to recover a cluster, wherever plain packages, cephadm, Rook, Proxmox and MicroCeph put
/// it.
struct HostSearch {
    /// Folders of monitors, also where their store is gone.
    private(set) var monitors: [String] = []
    /// Data folders with a store, and backups.
    private(set) var stores: [String] = []
    private(set) var osds: [OSDFolder] = []
    private(set) var keyrings: [String] = []

    /// Where `gather` puts what it takes out of OSDs: a store for each cluster.
    static let collectedMaps = "osd-maps"

    /// - Parameter root: `/`, the disk of another host, or a copy of its `/var/lib/ceph`.
    init(root: String) {
        let root = root.hasSuffix("/") ? String(root.dropLast()) : root
        for folder in ["\(root)/var/lib/ceph", "\(root)/var/snap/microceph/common/data", root] {
            // The top folder itself is looked into only where somebody named it.
            if folder.isEmpty { continue }
            add(stores: ["\(folder)/mon/*", "\(folder)/*-*-*-*-*/mon.*"])
            add(osds: ["\(folder)/osd/*", "\(folder)/*-*-*-*-*/osd.*"])
            stores += Self.glob(["\(folder)/\(Self.collectedMaps)/*"]).filter(Self.isStore)
            keyrings += Self.glob([
                "\(folder)/*/*/keyring", "\(folder)/*/*/lockbox.keyring", "\(folder)/*/*.keyring",
                "\(folder)/*.keyring",
            ])
        }
        add(stores: ["\(root)/var/lib/rook/mon-*/data", "\(root)/var/lib/rook/*/mon-*/data"])
        add(osds: ["\(root)/var/lib/rook/*/*", "\(root)/var/lib/rook/*"])
        keyrings += Self.glob([
            "\(root)/etc/ceph/*.keyring", "\(root)/etc/ceph/keyring", "\(root)/etc/pve/priv/*.keyring",
            "\(root)/var/snap/microceph/current/conf/*.keyring", "\(root)/var/lib/rook/*/*.keyring",
        ])
        let files = Self.glob(["\(root)/root/*backup*", "\(root)/var/backups/*", "\(root)/backup/*"])
        stores += files.filter(Self.isCopy)
        stores += Self.glob(Self.archives.flatMap { ["\(root)/\($0)", "\(root)/\($0)/*"] }).filter(
            Archive.isArchive)
    }

    /// Where the systemd unit and the documented commands and containers put an archive.
    private static let archives = [
        "var/lib/ceph-archive", "var/lib/cluster-archive", "var/lib/docker/volumes/ceph-archive/_data",
        "var/lib/containers/storage/volumes/ceph-archive/_data",
    ]

    /// Leaves out archives that are empty, corrupt or locked by a key, so that they do not block a recovery without them.
    mutating func dropUnreadableArchives() {
        stores.removeAll { path in
            guard Archive.isArchive(path) else { return false }
            do {
                _ = try ArchiveMoment.archive(path).state(at: nil)
                return false
            } catch {
                Terminal.note("not using the archive \(path): \(error)")
                return true
            }
        }
    }

    /// A path that somebody gave: what it is, or else what lies below it.
    init(given path: String) {
        if path.hasSuffix("keyring"), BackupFile.isFile(path) {
            keyrings = [path]
        } else if BackupFile.isFile(path) || Self.isCopy(path) {
            stores = [path]
        } else if let osd = OSDFolder(path: path) {
            osds = [osd]
        } else {
            self = HostSearch(root: path)
            // Or a folder with copies side by side.
            let inside = Self.glob(["\(path)/*"])
            stores += inside.filter { Self.isCopy($0) && !stores.contains($0) }
            add(osds: ["\(path)/*"])
        }
    }

    var isEmpty: Bool { stores.isEmpty && osds.isEmpty && keyrings.isEmpty }

    mutating func add(_ other: HostSearch) {
        stores += other.stores.filter { !stores.contains($0) }
        osds += other.osds.filter { osd in !osds.contains { $0.path == osd.path } }
        keyrings += other.keyrings.filter { !keyrings.contains($0) }
    }

    private mutating func add(stores patterns: [String]) {
        for path in Self.glob(patterns) where Self.isFolder(path) {
            if !monitors.contains(path) { monitors.append(path) }
            if Self.isStore(path), !stores.contains(path) { stores.append(path) }
        }
    }

    private mutating func add(osds patterns: [String]) {
        for path in Self.glob(patterns) where !osds.contains(where: { $0.path == path }) {
            if let osd = OSDFolder(path: path) { osds.append(osd) }
        }
    }

    /// Leaves out what cephadm keeps of other clusters.
    mutating func keepCluster(of monitor: String) {
        func cluster(_ path: String) -> Substring? {
            path.split(separator: "/").last { word in
                word.count == 36 && word.split(separator: "-").map(\.count) == [8, 4, 4, 4, 12]
            }
        }
        guard let wanted = cluster(monitor) else { return }
        func isOther(_ path: String) -> Bool { cluster(path).map { $0 != wanted } ?? false }
        stores.removeAll(where: isOther)
        osds.removeAll { isOther($0.path) }
        keyrings.removeAll(where: isOther)
    }

    /// Fails if OSDs run here: only stopped ones show their newest maps.
    func refuseRunningOSDs(_ kind: Deployment) throws {
        let running = osds.filter(\.isRunning)
        guard !running.isEmpty else { return }
        let names = running.map { "osd.\($0.number)" }.joined(separator: ", ")
        throw ToolError(
            status: 75,
            description:
                "\(names) must be stopped, so that the newest maps can be read: "
                + "\(running.contains(where: \.isEncrypted) ? kind.keepsDisksOpen : "")\(kind.stopOfOSDs)")
    }

    private static func isFolder(_ path: String) -> Bool {
        var status = stat()
        return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
    }

    /// Whether a path that nobody has named is a backup or a store, among whatever else people keep.
    private static func isCopy(_ path: String) -> Bool {
        BackupFile.isBackup(path) || Archive.isArchive(path) || isStore(path)
    }

    private static func isStore(_ path: String) -> Bool {
        guard let names = try? FileManager.default.contentsOfDirectory(atPath: path) else { return false }
        return names.contains("store.db") || names.contains("CURRENT")
    }

    /// The paths that match patterns of the shell, in order.
    static func glob(_ patterns: [String]) -> [String] {
        patterns.flatMap { pattern -> [String] in
            var found = glob_t()
            defer { globfree(&found) }
            guard Glibc.glob(pattern, 0, nil, &found) == 0 else { return [] }
            return (0..<Int(found.gl_pathc)).compactMap { index in
                found.gl_pathv[index].map { String(cString: $0) }
            }
        }
    }
}
