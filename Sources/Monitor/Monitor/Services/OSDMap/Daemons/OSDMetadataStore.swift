import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

/// The metadata that OSDs send when they boot, stored under `osd_metadata`.
final class OSDMetadataStore: OSDMapComponent {
    unowned let service: OSDMapService

    /// The changes that are committed with the next epoch.
    private var pendingMetadata: CephMap<Int32, ByteBuffer> = [:]
    private var pendingMetadataRemovals: Set<Int32> = []
    /// The FileStore OSDs among the OSDs that had booted by `epoch`.
    private var fileStoreOSDs: (epoch: UInt32, osds: Set<Int32>) = (0, [])

    init(service: OSDMapService) { self.service = service }

    private static let metadataPrefix = "osd_metadata"

    /// The metadata that an OSD sent when it booted; nil if it never did.
    func metadata(of osd: Int32) throws -> CephMap<String, String>? {
        guard let value = try store.value(of: StoreKey(Self.metadataPrefix, String(osd))) else { return nil }
        return try Self.metadata(in: value, of: osd)
    }

    private static func metadata(in value: ByteBuffer, of osd: Int32) throws -> CephMap<String, String> {
        try CephDecoder.decode(
            CephMap<String, String>.self, from: value, named: "\(metadataPrefix)/\(osd)")
    }

    /// The metadata of all OSDs, read in one scan, because separate lookups take ten times as long.
    /// - Parameter onUnreadable: receives the error for each OSD whose metadata is corrupt, which is then skipped; nil
    ///   to throw instead.
    func allMetadata(
        onUnreadable: ((any Error) -> Void)? = nil
    ) throws -> [Int32: CephMap<String, String>] {
        var all: [Int32: CephMap<String, String>] = [:]
        try store.forEach(prefix: Self.metadataPrefix) { _, key, value in
            guard let osd = Int32(String(cephBytes: key)) else { return true }
            do {
                all[osd] = try Self.metadata(in: ByteBuffer(bytes: value), of: osd)
            } catch {
                guard let onUnreadable else { throw error }
                onUnreadable(error)
            }
            return true
        }
        return all
    }

    func encodeMetadata(into transaction: inout StoreTransaction) {
        for (osd, metadata) in pendingMetadata {
            transaction.put(Self.metadataPrefix, String(osd), metadata)
        }
        for osd in pendingMetadataRemovals.sorted() {
            transaction.erase(Self.metadataPrefix, String(osd))
        }
    }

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

    /// Stores an OSD's metadata with the next epoch.
    func set(_ metadata: CephMap<String, String>, of osd: Int32) {
        pendingMetadata[osd] = CephEncoder.encode(metadata)
        pendingMetadataRemovals.remove(osd)
    }

    /// Erases an OSD's metadata with the next epoch.
    func remove(_ osd: Int32) {
        pendingMetadataRemovals.insert(osd)
        pendingMetadata[osd] = nil
    }

    func createPending() { (pendingMetadata, pendingMetadataRemovals) = ([:], []) }

    func forgetState() { fileStoreOSDs = (0, []) }
}
