import CephEncoding
import CephPlacement
import Consensus
import MonitorStore
import NIOCore

/// Completes the leader's pending changes, encodes them as a proposal, and verifies the proposal.
final class OSDMapEncoder: OSDMapComponent {
    unowned let service: OSDMapService

    /// The map of this leader's last proposal, kept so that it is not computed again after the commit.
    private var proposed: (epoch: UInt32, crc: UInt32?, map: OSDMap)?
    private var writer = OSDMapWriter()
    /// The last epoch whose full map this leader has decoded.
    private var decodedEpoch: UInt32?

    init(service: OSDMapService) { self.service = service }

    func encodePending(into transaction: inout StoreTransaction) throws {
        if let refusal = service.storeGuard.refusal { throw refusal }
        try service.history.prune(into: &transaction)
        let search = service.overrides.takeSearch()
        pending.beginEncoding(of: map, at: environment.now)
        try service.overrides.prime(searched: search)
        pending.finishStates(of: map)
        let (requested, next) = (pending.incremental, try service.pendingMap())
        service.overrides.clean(in: next, searched: search)
        let nextCreating = service.pgCreation.creatingPGs(in: next)
        transaction.put(
            PGCreation.creatingPrefix, "creating", context.encoded(nextCreating))
        clearCreatingFlags(in: next, nextCreating)
        pending.updateFullFlags(next: next)
        requireCompatibleClients(in: next)
        try ReleaseUpgrade(service: service).convertForNewRelease(next, nextCreating, into: &transaction)
        resetLaggy()
        let final = try pending.incremental == requested ? next : service.pendingMap()
        encodeMaps(final, into: &transaction)
        service.storeGuard.encodeUnseen(into: &transaction)
        var options = service.healthOptions
        options.fileStoreOSDs = service.metadataStore.reportedFileStoreOSDs(withPending: true)
        service.encodeHealth(final.healthChecks(options), into: &transaction)
        service.metadataStore.encodeMetadata(into: &transaction)
        try service.snapshots.encodePurgedSnaps(into: &transaction)
        if pending.epoch == 1 { transaction.erase(MonitorKeys.mkfs, "osdmap") }
    }

    private func clearCreatingFlags(in next: OSDMap, _ nextCreating: CreatingPGs) {
        let busy = Set(nextCreating.pgs.lazy.map { $0.key.pool }).union(nextCreating.queue.keys)
        for (number, pool) in next.pools
        where pool.flags.contains(.creating) && !busy.contains(number) {
            pending.withPool(number, of: next) { $0.flags.remove(.creating) }
        }
    }

    private func requireCompatibleClients(in next: OSDMap) {
        guard next.requireMinCompatClient == .unknown, pending.fullMap.readableBytes == 0 else { return }
        let release = next.minCompatClient
        context.clusterLog(.info, "setting require_min_compat_client to currently required \(release)")
        pending.requireClients(release)
    }

    /// An OSD that goes down after two days without failures loses its laggy statistics.
    private func resetLaggy() {
        for (osd, bits) in pending.newState where bits.contains(.up) {
            let info = map.osdXInfos.indices.contains(Int(osd)) ? map.osdXInfos[Int(osd)] : OSDXInfo()
            guard info.laggyProbability != 0 || info.laggyInterval != 0, info.downStamp.seconds != 0 else {
                continue
            }
            let interval = Double(pending.modified.seconds) - Double(info.downStamp.seconds)
            guard interval > settings.laggyHalfLife * 48 else { continue }
            let stamp = pending.modified
            pending.withXInfo(of: osd, in: map) {
                $0.downStamp = stamp
                $0.laggyProbability = 0
                $0.laggyInterval = 0
            }
        }
    }

    /// Writes the full map and the incremental, with checksums, in the encoding that the cluster's OSDs understand.
    private func encodeMaps(_ next: OSDMap, into transaction: inout StoreTransaction) {
        let features = next.encodingFeatures
        let (full, crc) = writer.write(next, features: features)
        let version = UInt64(pending.epoch)
        service.putFull(version, full, into: &transaction)
        service.put(version, pending.seal(fullCRC: crc, features: features), into: &transaction)
        service.putLastCommitted(version, into: &transaction)
        proposed = (epoch: pending.epoch, crc: crc, map: next)
    }

    /// Decodes a proposal as the quorum members will, and checks the references in the resulting map.
    func verify(_ proposal: StoreTransaction) throws {
        guard let incremental = try service.next(OSDMap.Incremental.self, in: proposal) else { return }
        var next = map
        if incremental.fullMap.readableBytes == 0 {
            try next.apply(incremental)
            try ReferenceCheck(service: service).checkReferences(of: incremental, next: next)
        }
        // The stored bytes are partly copied from the previous map (`OSDMapWriter`), so every 64th map is
        // decoded in full.
        if incremental.epoch % 64 != 0, decodedEpoch == map.epoch, let made = proposed?.map,
            made.epoch == incremental.epoch
        {
            // The parts shared with the previous map have already been decoded, and so has each pg_temp, in its incremental.
            var changed = made.withoutParts(of: map)
            changed.pgTemp = [:]
            let part = changed.encodedWithCRC(features: made.encodingFeatures).bytes
            _ = try CephDecoder.decode(
                OSDMap.self, from: part, named: "osdmap/\(service.fullKey(service.lastCommitted + 1))")
        } else {
            _ = try proposal.record(OSDMap.self, service.name, service.fullKey(service.lastCommitted + 1))
        }
        decodedEpoch = incremental.epoch
        _ = try proposal.record(CreatingPGs.self, PGCreation.creatingPrefix, "creating")
        _ = try proposal.record(OSDMapManifest.self, service.name, StoredOSDMaps.manifestKey)
    }

    /// Returns the map that results from a committed incremental, if this monitor proposed it.
    func takeProposedMap(for incremental: OSDMap.Incremental) -> OSDMap? {
        defer { proposed = nil }
        guard let proposed, proposed.epoch == map.epoch &+ 1, proposed.crc == incremental.fullCRC
        else { return nil }
        return proposed.map
    }

    /// The checksum of a map's encoding.
    func crc(of map: OSDMap, features: CephFeatures) -> UInt32? { writer.write(map, features: features).crc }

    func onRestart() { decodedEpoch = nil }

    func forgetState() {
        onRestart()
        (proposed, writer) = (nil, OSDMapWriter())
    }
}
