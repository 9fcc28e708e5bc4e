import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import NIOCore
import StoreModel

/// The metadata that OSDs send when they boot, stored under `osd_metadata`.
final class OSDMetadataStore: OSDMapComponent {
    unowned let service: OSDMapService

    /// The changes that are committed with the next epoch.
    private var pendingMetadata: CephMap<Int32, ByteBuffer> = [:]
    private var pendingMetadataRemovals: Set<Int32> = []
    /// The FileStore OSDs among the OSDs that had booted by `epoch`.
    private var fileStoreOSDs: (epoch: UInt32, osds: Set<Int32>) = (0, [])

    /// The ``summaryFields`` of all OSDs, and the OSDs whose entries must be read again.
    private var summaries: [Int32: CephMap<String, String>]?
    private var outdated: Set<Int32> = []

    init(service: OSDMapService) { self.service = service }

    /// The fields that health checks and frequent commands need of all OSDs.
    static let summaryFields = ["ceph_version", "ceph_version_short", "hostname", "osd_objectstore"]

    /// The metadata that an OSD sent when it booted; nil if it never did.
    func metadata(of osd: Int32) throws -> CephMap<String, String>? { try stored(osd)?.decoded() }

    private func stored(_ osd: Int32) throws -> StoredOSDMetadata? {
        try store.value(of: StoreKey(StorePrefix.osdMetadata, String(osd))).map {
            StoredOSDMetadata(osd: osd, bytes: $0)
        }
    }

    /// The metadata of all OSDs, read in one scan, because separate lookups take ten times as long.
    func allStored() throws -> [Int32: StoredOSDMetadata] {
        var all: [Int32: StoredOSDMetadata] = [:]
        try store.forEach(prefix: StorePrefix.osdMetadata) { _, key, value in
            if let osd = Int32(String(cephBytes: key)) {
                all[osd] = StoredOSDMetadata(osd: osd, bytes: ByteBuffer(bytes: value))
            }
            return true
        }
        return all
    }

    /// At least the named fields of all OSDs that have metadata.
    func fields(_ names: [String]) throws -> [Int32: CephMap<String, String>] {
        guard names.allSatisfy(Self.summaryFields.contains) else {
            return try allStored().mapValues { try $0.fields(names) }
        }
        if summaries == nil || outdated.count > Int(committed.maxOSD) / 4 {
            summaries = try allStored().mapValues { try $0.fields(Self.summaryFields) }
        } else {
            for osd in outdated { summaries?[osd] = try stored(osd)?.fields(Self.summaryFields) }
        }
        outdated = []
        return summaries ?? [:]
    }

    /// Metadata changes only when an OSD boots, or is destroyed or removed.
    func noteCommitted(_ incremental: OSDMap.Incremental) {
        if incremental.fullMap.readableBytes > 0 { summaries = nil }
        outdated.formUnion(incremental.newUpClient.keys + incremental.newUUID.keys)
    }

    func encodeMetadata(into transaction: inout StoreTransaction) {
        for (osd, metadata) in pendingMetadata {
            transaction.put(StorePrefix.osdMetadata, String(osd), metadata)
        }
        for osd in pendingMetadataRemovals.sorted() {
            transaction.erase(StorePrefix.osdMetadata, String(osd))
        }
    }

    /// The FileStore OSDs that the cluster's release warns about.
    /// - Parameter withPending: whether to include OSDs that boot in the next epoch.
    func reportedFileStoreOSDs(withPending: Bool = false) -> Set<Int32> {
        guard (CephRelease.quincy..<CephRelease.squid).contains(context.release),
            context.options.bool(.mon_warn_on_filestore_osds)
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
        if committed.epoch < fileStoreOSDs.epoch { fileStoreOSDs = (0, []) }
        let seen = fileStoreOSDs.epoch
        guard committed.epoch != seen else { return }
        var osds = fileStoreOSDs.osds.filter(committed.exists)
        for osd in committed.osdNumbers where committed.exists(osd) {
            guard seen == 0 || committed.osdInfos[Int(osd)].upFrom > seen else { continue }
            if Self.isFileStore(try? stored(osd)?.fields(["osd_objectstore"])) {
                osds.insert(osd)
            } else {
                osds.remove(osd)
            }
        }
        fileStoreOSDs = (committed.epoch, osds)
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

    func forgetState() { (fileStoreOSDs, summaries) = ((0, []), nil) }
}
