import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes
import NIOCore
import StoreModel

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
        try service.encodePendingCrush()
        let search = service.overrides.takeSearch()
        service.overrides.prime(searched: search)
        var changes = pending.incremental
        changes.modified = environment.now
        service.overrides.clean(&changes, searched: search)
        let creating = service.pgCreation.nextCreating(at: changes.modified)
        transaction.put(StorePrefix.creatingPGs, "creating", context.encoded(creating))
        complete(&changes, creating)
        try ReleaseUpgrade(service: service).convertForNewRelease(&changes, creating, into: &transaction)
        // The quorum members and the OSDs get their map from the incremental, so the leader does too.
        var final = committed
        try final.apply(changes, decodedCrush: changes.crush.readableBytes > 0 ? next.crush : nil)
        encode(final, changes, into: &transaction)
        service.expiries.encodeRenewals(after: changes, in: final, into: &transaction)
        service.storeGuard.encodeUnseen(into: &transaction)
        encodeHealth(of: final, into: &transaction)
        service.metadataStore.encodeMetadata(into: &transaction)
        try service.snapshots.encodePurgedSnaps(into: &transaction)
        if next.epoch == 1 { transaction.erase(StorePrefix.mkfs, "osdmap") }
    }

    /// Adds the changes that follow from the next map as a whole.
    private func complete(_ changes: inout OSDMap.Incremental, _ creating: CreatingPGs) {
        stampStates(&changes)
        setMissingRatios(&changes)
        clearCreatingFlags(&changes, creating)
        changes.updateFullFlags(next: next)
        requireCompatibleClients(&changes)
        resetLaggy(&changes)
    }

    /// Records when OSDs last went up, down, in or out.
    private func stampStates(_ changes: inout OSDMap.Incremental) {
        if changes.newState.contains(where: { $0.value.contains(.up) }) || !changes.newUpClient.isEmpty {
            changes.newLastUpChange = changes.modified
        }
        let changesIn = changes.newWeight.contains { osd, weight in
            (weight == OSDWeight.out) != (committed.weight(of: osd) == OSDWeight.out)
        }
        if changesIn { changes.newLastInChange = changes.modified }
    }

    /// Maps of old clusters may lack these ratios.
    private func setMissingRatios(_ changes: inout OSDMap.Incremental) {
        func fill(_ new: inout Float, old: Float, with value: @autoclosure () -> Float) {
            if old <= 0, new < 0 { new = value() }
        }
        fill(
            &changes.newBackfillFullRatio, old: committed.backfillFullRatio, with: settings.backfillFullRatio)
        fill(&changes.newFullRatio, old: committed.fullRatio, with: settings.fullRatio)
        fill(&changes.newNearFullRatio, old: committed.nearFullRatio, with: settings.nearFullRatio)
    }

    private func clearCreatingFlags(_ changes: inout OSDMap.Incremental, _ creating: CreatingPGs) {
        let busy = Set(creating.pgs.lazy.map { $0.key.pool }).union(creating.queue.keys)
        for (number, pool) in next.pools where pool.flags.contains(.creating) && !busy.contains(number) {
            changes.withPool(number, of: next) { $0.flags.remove(.creating) }
        }
    }

    private func requireCompatibleClients(_ changes: inout OSDMap.Incremental) {
        guard next.requireMinCompatClient == .unknown, changes.fullMap.readableBytes == 0 else { return }
        let release = next.minCompatClient
        context.clusterLog(.info, "setting require_min_compat_client to currently required \(release)")
        changes.newRequireMinCompatClient = release
    }

    /// An OSD that goes down after two days without failures loses its laggy statistics.
    private func resetLaggy(_ changes: inout OSDMap.Incremental) {
        let stamp = changes.modified
        for (osd, bits) in changes.newState where bits.contains(.up) && committed.isUp(osd) {
            let info = committed.osdXInfos[Int(osd)]
            guard info.laggyProbability != 0 || info.laggyInterval != 0, info.downStamp.seconds != 0,
                Double(stamp.seconds) - Double(info.downStamp.seconds) > settings.laggyHalfLife * 48
            else { continue }
            changes.withXInfo(of: osd, in: next) {
                $0.downStamp = stamp
                $0.laggyProbability = 0
                $0.laggyInterval = 0
            }
        }
    }

    /// Writes the full map and the incremental, with checksums, in the encoding that the cluster's OSDs understand.
    private func encode(
        _ map: OSDMap, _ changes: OSDMap.Incremental, into transaction: inout StoreTransaction
    ) {
        let features = map.encodingFeatures
        let (full, crc) = writer.write(map, features: features)
        var changes = changes
        changes.fullCRC = crc
        let version = UInt64(changes.epoch)
        service.putFull(version, full, into: &transaction)
        service.put(version, changes.encodedWithCRC(features: features).bytes, into: &transaction)
        service.putLastCommitted(version, into: &transaction)
        proposed = (epoch: changes.epoch, crc: crc, map: map)
    }

    private func encodeHealth(of map: OSDMap, into transaction: inout StoreTransaction) {
        var options = service.healthOptions
        options.fileStoreOSDs = service.metadataStore.reportedFileStoreOSDs(withPending: true)
        service.encodeHealth(map.healthChecks(options), into: &transaction)
    }

    /// Decodes a proposal as the quorum members will.
    func verify(_ proposal: StoreTransaction) throws {
        guard let incremental = try service.next(OSDMap.Incremental.self, in: proposal) else { return }
        // The stored bytes are partly copied from the previous map (`OSDMapWriter`), so every 64th map is
        // decoded in full.
        if incremental.epoch % 64 != 0, decodedEpoch == committed.epoch, let made = proposed?.map,
            made.epoch == incremental.epoch
        {
            // The parts shared with the previous map have already been decoded, and so has each pg_temp, in its incremental.
            var changed = made.withoutParts(of: committed)
            changed.pgTemp = [:]
            let part = changed.encodedWithCRC(features: made.encodingFeatures).bytes
            _ = try CephDecoder.decode(
                OSDMap.self, from: part, named: "osdmap/\(service.fullKey(service.lastCommitted + 1))")
        } else {
            _ = try proposal.record(OSDMap.self, service.name, service.fullKey(service.lastCommitted + 1))
        }
        decodedEpoch = incremental.epoch
        _ = try proposal.record(CreatingPGs.self, StorePrefix.creatingPGs, "creating")
        _ = try proposal.record(OSDMapManifest.self, service.name, StoredOSDMaps.manifestKey)
        _ = try proposal.record(BlocklistRenewals.self, service.name, BlocklistRenewals.key)
    }

    /// Returns the map that results from a committed incremental, if this monitor proposed it.
    func takeProposedMap(for incremental: OSDMap.Incremental) -> OSDMap? {
        defer { proposed = nil }
        guard let proposed, proposed.epoch == committed.epoch &+ 1, proposed.crc == incremental.fullCRC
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
