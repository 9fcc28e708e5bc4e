import StoreAnalysis
import SystemSupport

/// The osdmaps that `ceph-objectstore-tool` has extracted from OSDs, in one store per cluster.
///
/// Each OSD's newest map is also kept in a file next to the database, because OSDs may have diverged histories and the
/// store holds only one of them.
struct CollectedMaps {
    /// The OSDs that were read, by the path of their store. The last component of that path is the cluster's fsid.
    private(set) var stores: [String: [OSDDirectory]] = [:]
    /// The errors of OSDs that could not be read.
    private(set) var failures: [RecoveryError] = []

    /// - Parameter directory: an unused path.
    init(of osds: [OSDDirectory], in directory: String, report: (String) -> Void) throws {
        try FileSystem.makeDirectories(directory)
        var found: [(osd: OSDDirectory, file: String, cluster: String, epoch: UInt32)] = []
        for (index, osd) in osds.enumerated() {
            report("extracting osdmaps from \(osd.path)")
            let file = "\(directory)/.\(index)"
            do {
                let map = try osd.newestMap(keptIn: file)
                found.append((osd, file, map?.fsid.description ?? osd.cluster ?? "maps", map?.epoch ?? 0))
            } catch { note(error, of: osd) }
        }
        // The tool appends only later epochs. In any other order it could continue one history with another's maps.
        for (osd, file, cluster, _) in found.sorted(by: { $0.epoch > $1.epoch }) {
            let store = "\(directory)/\(cluster)"
            try FileSystem.makeDirectories(store)
            if FileSystem.exists(file) {
                try FileSystem.rename(file, to: "\(store)/osd.\(osd.number)\(Self.suffix)")
            }
            do {
                try osd.addMaps(to: store)
                stores[store, default: []].append(osd)
            } catch { note(error, of: osd) }
        }
    }

    private mutating func note(_ error: any Error, of osd: OSDDirectory) {
        let text = "cannot read the maps of osd.\(osd.number) in \(osd.path): \(error)"
        failures.append(error as? RecoveryError ?? RecoveryError(.corrupt, text))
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
