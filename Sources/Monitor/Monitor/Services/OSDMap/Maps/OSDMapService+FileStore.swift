import CephEncoding
import CephTypes

/// Finds the OSDs that use FileStore, from their boot metadata.
extension OSDMapService {
    /// The FileStore OSDs that the cluster's release warns about.
    /// - Parameter withPending: whether to include OSDs that boot in the next epoch.
    func reportedFileStoreOSDs(withPending: Bool = false) -> Set<Int32> {
        guard (CephRelease.quincy..<CephRelease.squid).contains(monitor.level),
            monitor.options.bool("mon_warn_on_filestore_osds")
        else { return [] }
        findFileStoreOSDs()
        guard withPending else { return fileStoreOSDs.osds }
        var osds = fileStoreOSDs.osds.subtracting(pendingMetadataRemovals)
        for (osd, bytes) in pendingMetadata {
            let metadata = try? CephDecoder.decode(CephMap<String, String>.self, from: bytes)
            if Self.isFileStore(metadata) { osds.insert(osd) } else { osds.remove(osd) }
        }
        return osds
    }

    private static func isFileStore(_ metadata: CephMap<String, String>?) -> Bool {
        metadata?["osd_objectstore"] == "filestore"
    }

    /// Reads only the metadata written since the last scan, because reading all of it is slow.
    private func findFileStoreOSDs() {
        // After a repair the map may be an older one.
        if map.epoch < fileStoreOSDs.epoch { fileStoreOSDs = (0, []) }
        let seen = fileStoreOSDs.epoch
        guard map.epoch != seen else { return }
        var osds = fileStoreOSDs.osds.filter(map.exists)
        for osd in map.osdNumbers where map.exists(osd) {
            guard seen == 0 || map.osdInfos[Int(osd)].upFrom > seen else { continue }
            if Self.isFileStore(try? metadata(of: osd)) { osds.insert(osd) } else { osds.remove(osd) }
        }
        fileStoreOSDs = (map.epoch, osds)
    }
}
