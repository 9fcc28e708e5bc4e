import StoreAnalysis
import SystemSupport

/// The osdmaps that `ceph-objectstore-tool` has extracted from OSDs into a store.
///
/// Each OSD's newest map is also kept in a file next to the database, because OSDs may have diverged histories and the
/// store holds only one of them.
struct CollectedMaps {
    let store: String
    /// The errors of OSDs that could not be read.
    private(set) var warnings: [String] = []

    /// Extracts the maps. Fails only if no OSD can be read.
    /// - Parameter store: an unused path.
    init(of osds: [OSDDirectory], in store: String, report: (String) -> Void) throws {
        self.store = store
        try FileSystem.makeDirectories(store)
        var failure: RecoveryError?
        var hasMaps = false
        for osd in osds {
            report("extracting osdmaps from \(osd.path)")
            do {
                _ = try osd.newestMap(keptIn: "\(store)/osd.\(osd.number)\(Self.suffix)")
                try osd.addMaps(to: store)
                hasMaps = true
            } catch let error as RecoveryError {
                failure = failure ?? error
                warnings.append(error.description)
            }
        }
        if let failure, !hasMaps { throw failure }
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
