import CephEncoding
import CephPlacement
import ClusterArchive
import MonitorStore
import StoreContents
import SystemSupport
import ToolAdvice

/// The osdmaps that `ceph-objectstore-tool` has extracted from OSDs, in one store per cluster and history.
///
/// Each OSD's newest map is also kept in a file next to the database, which shows how far that OSD has come.
struct CollectedMaps {
    /// The OSDs that were read, by the path of their store. The last component of that path begins with the cluster's fsid.
    private(set) var stores: [String: [OSDDirectory]] = [:]
    /// The errors of OSDs that could not be read.
    private(set) var failures: [ToolError] = []

    /// - Parameter directory: an unused path.
    init(of osds: [OSDDirectory], in directory: String, report: (String) -> Void) throws {
        try FileSystem.makeDirectories(directory)
        var found: [(osd: OSDDirectory, file: String, map: OSDMap?)] = []
        for (index, osd) in osds.enumerated() {
            report("extracting osdmaps from \(osd.path)")
            let file = "\(directory)/.\(index)"
            do {
                found.append((osd, file, try osd.newestMap(keptIn: file)))
            } catch { note(error, of: osd) }
        }
        // The tool appends only later epochs, so each store begins with the OSD that has come furthest in its history.
        for (osd, file, map) in found.sorted(by: { $0.map?.epoch ?? 0 > $1.map?.epoch ?? 0 }) {
            let first = "\(directory)/\(map?.fsid.description ?? osd.cluster ?? "maps")"
            let own = stores[first] == nil ? first : "\(first).\(stores.count + 1)"
            let store = stores.keys.sorted().first { $0.hasPrefix(first) && Self.store($0, has: map) } ?? own
            guard try add(osd, newest: map, to: store) else { continue }
            stores[store, default: []].append(osd)
            if map != nil { try FileSystem.rename(file, to: "\(store)/osd.\(osd.number)\(Self.suffix)") }
        }
    }

    /// - Returns: whether anything is known about the OSD's maps.
    private mutating func add(_ osd: OSDDirectory, newest map: OSDMap?, to store: String) throws -> Bool {
        try FileSystem.makeDirectories(store)
        do {
            try osd.addMaps(to: store)
            return true
        } catch { note(error, of: osd) }
        guard stores[store] == nil else { return map != nil }
        try FileSystem.removeTree(store)
        guard let map else { return false }
        // The newest map alone still has the OSD's pools, and may be the only sign of a split.
        var options = StoreOptions()
        options.createIfMissing = true
        try MonitorDirectory.create(path: store).open(options: options).apply(map.standaloneEpoch)
        return true
    }

    /// Whether a store of collected maps is on the history of an OSD's newest map.
    private static func store(_ path: String, has map: OSDMap?) -> Bool {
        guard let map else { return true }
        guard let store = try? SnapshotStore(path: MonitorDirectory(path: path).database) else {
            return false
        }
        return StoreProfile(store).osdMap?.continues(map, in: store) == true
    }

    private mutating func note(_ error: any Error, of osd: OSDDirectory) {
        let text = "cannot read the maps of osd.\(osd.number) in \(osd.path): \(error)"
        failures.append(error as? ToolError ?? ToolError(.corrupt, text))
    }

    private static let suffix = ".newest-map"

    /// Returns each OSD's newest map. A store that was filled by hand has none.
    static func seen(in store: String) throws -> [SeenMap] {
        let names = try BackupFile.isFile(store) ? [] : FileSystem.names(in: store)
        return try names.sorted().compactMap { name in
            guard name.hasPrefix("osd."), name.hasSuffix(suffix),
                let osd = Int32(name.dropFirst(4).dropLast(suffix.count)),
                let map = try OSDDirectory.map(in: "\(store)/\(name)")
            else { return nil }
            return SeenMap(osd: osd, map: map)
        }
    }
}
