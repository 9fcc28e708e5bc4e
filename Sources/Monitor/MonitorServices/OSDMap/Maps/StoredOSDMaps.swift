import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import NIOCore
import StoreModel

/// The stored epochs of the OSD map: reads, trims and prunes them.
///
/// An epoch is trimmed once all PGs have been clean since, and all OSDs have newer maps. Until then full maps
/// are pruned: by default every tenth is kept, and the others are rebuilt from it
/// (doc/dev/mon-osdmap-prune.rst).
final class StoredOSDMaps: OSDMapComponent {
    unowned let service: OSDMapService

    /// The full maps that are kept when others are pruned.
    private(set) var manifest: OSDMapManifest?
    /// The first epoch that remains after the last trim that this leader has queued in Paxos.
    private var queuedTrim: UInt64 = 0
    /// The epoch of each OSD's map, from its last beacon.
    private var osdEpochs: [Int32: UInt32] = [:]
    private var lastEpochClean = LastEpochClean()

    init(service: OSDMapService) { self.service = service }

    static let manifestKey = "osdmap_manifest"

    func loadManifest() throws {
        manifest = try service.value(Self.manifestKey).map {
            try CephDecoder.decode(OSDMapManifest.self, from: $0, named: "osdmap/\(Self.manifestKey)")
        }
    }

    /// The encoded full map of an epoch, or nil. A pruned map is made from the pinned one before it and the
    /// incrementals since.
    func fullMap(_ version: UInt64) throws -> ByteBuffer? {
        if let stored = try service.value(service.fullKey(version)) { return stored }
        guard version <= service.lastCommitted, version >= service.firstCommitted, version > 0,
            let start = manifest?.closestPinned(upTo: version),
            let bytes = try service.value(service.fullKey(start))
        else { return nil }
        let pinned = try CephDecoder.decode(
            OSDMap.self, from: bytes, named: "osdmap/\(service.fullKey(start))")
        let epochs = (start + 1)..<(version + 1)
        guard try epochs.allSatisfy({ try service.value($0) != nil }) else { return nil }
        let rebuilt = try RebuiltOSDMap(from: pinned, epochs: epochs) { epoch in
            try CephDecoder.decode(
                OSDMap.Incremental.self, from: service.value(epoch) ?? ByteBuffer(), named: "osdmap/\(epoch)")
        }
        return rebuilt.encoded().bytes
    }

    func trimTarget() throws -> UInt64 {
        guard context.quorum.isFormed, !isTrimming, trimStop == nil else { return 0 }
        return trimTarget(ifCleanSince: UInt64(minLastEpochClean))
    }

    var trimStop: OSDMapTrimStop? {
        if settings.blocksTrim { return .debugOption }
        let creating = service.pgCreation.creating.pgs
        return creating.isEmpty ? nil : .creatingPGs(pools: Set(creating.keys.map(\.pool)).sorted())
    }

    /// The oldest epoch to keep if no PG and no OSD needs an epoch before `clean`; 0 to trim nothing.
    func trimTarget(ifCleanSince clean: UInt64) -> UInt64 {
        var floor = clean
        let forced = settings.forceTrimTo
        if forced > 0, UInt64(forced) < service.lastCommitted { floor = UInt64(forced) }
        floor = min(floor, service.oldestKeptVersion)
        return floor > service.firstCommitted ? floor : 0
    }

    /// The reason why old epochs are not trimmed; nil if this monitor knows none, or if few epochs are kept.
    var trimObstacle: String? {
        guard service.lastCommitted - service.firstCommitted > settings.minOSDMapEpochs else { return nil }
        switch trimStop {
        case .debugOption: return "mon_debug_block_osdmap_trim is set"
        case .creatingPGs: return "PGs are still being created"
        case nil:
            let down = committed.osds(downSince: service.retentionOnceClean.unneeded)
            return down.isEmpty ? nil : committed.describe(down: down)
        }
    }

    /// The oldest epoch that may still be needed: by a PG that has not been clean since, or by an OSD that is up. An
    /// OSD that is down catches up when it boots.
    var minLastEpochClean: UInt32 {
        let committed = committed
        return osdEpochs.lazy.filter { committed.isUp($0.key) }.map(\.value).reduce(
            lastEpochClean.lowerBound(committed), min)
    }

    /// Stores the full map of the first epoch that remains after a trim.
    func encodeTrimExtra(into transaction: inout StoreTransaction, first: UInt64) throws {
        guard let full = try fullMap(first) else {
            throw MonitorStartError(
                "cannot trim: osdmap/full_\(first), the new oldest map, cannot be rebuilt")
        }
        transaction.put(service.name, service.fullKey(first), full)
        encodeManifest(trimmedTo: first, into: &transaction)
        queuedTrim = first
    }

    /// Whether a trim is on its way through Paxos. Until it commits, `firstCommitted` and `manifest` are outdated, and
    /// a change that is based on them would undo parts of the trim.
    private var isTrimming: Bool { queuedTrim > service.firstCommitted }

    private func encodeManifest(trimmedTo first: UInt64, into transaction: inout StoreTransaction) {
        guard let manifest, first > manifest.firstPinned else { return }
        if let rest = manifest.trimmed(to: first) {
            transaction.put(service.name, Self.manifestKey, CephEncoder.encode(rest))
        } else {
            transaction.erase(service.name, Self.manifestKey)
        }
    }

    /// Whether the next epoch would prune full maps or repair the manifest.
    func isPruneDue() throws -> Bool { try !isTrimming && (repairedStart() != nil || shouldPrune) }

    /// A repair that trims epochs must wait, like any trim, until no OSD needs them.
    private func repairedStart() throws -> UInt64? {
        let start = try manifest?.repairedStart(first: service.firstCommitted) {
            try $0 <= service.lastCommitted && service.value(service.fullKey($0)) != nil
        }
        guard let start, try start <= max(service.firstCommitted, trimTarget()) else { return nil }
        return start
    }

    /// Unpins trimmed maps, and trims the epochs whose full maps cannot be rebuilt.
    private func repairManifest(start: UInt64, into transaction: inout StoreTransaction) {
        for version in service.firstCommitted..<start { transaction.erase(service.name, String(version)) }
        transaction.put(.firstCommitted(service.name), version: start)
        encodeManifest(trimmedTo: start, into: &transaction)
        context.clusterLog(
            .warn,
            "repairing the osdmap manifest, which pins trimmed maps; the oldest osdmap is now e\(start)")
    }

    /// The newest epoch that pruning may pin.
    private var lastToPin: UInt64 {
        service.lastCommitted > settings.minOSDMapEpochs
            ? service.lastCommitted - settings.minOSDMapEpochs : 0
    }

    private var shouldPrune: Bool {
        guard settings.isPruneEnabled, pruneOptionsMakeSense,
            service.lastCommitted - service.firstCommitted > settings.minOSDMapEpochs,
            lastToPin > service.firstCommitted,
            lastToPin - service.firstCommitted >= settings.pruneMin
        else { return false }
        let lastPinned = manifest?.lastPinned ?? 0
        return lastPinned + settings.pruneInterval <= lastToPin
    }

    private var pruneOptionsMakeSense: Bool {
        let interval = settings.pruneInterval
        return interval > 1 && interval <= settings.pruneMin && settings.pruneTransactionSize >= interval - 1
    }

    /// Erases the full maps between pinned ones, as many as fit into one transaction (`do_prune`).
    func prune(into transaction: inout StoreTransaction) throws {
        guard !isTrimming else { return }
        if let start = try repairedStart() { return repairManifest(start: start, into: &transaction) }
        guard shouldPrune else { return }
        var manifest = self.manifest ?? OSDMapManifest()
        manifest.pinned.insert(self.manifest?.lastPinned ?? service.firstCommitted)
        let interval = settings.pruneInterval
        var pruned: UInt64 = 0
        while pruned + interval - 1 <= settings.pruneTransactionSize {
            let last = manifest.lastPinned
            let next = last + interval
            guard next <= lastToPin, try service.value(service.fullKey(last)) != nil,
                try service.value(service.fullKey(next)) != nil
            else {
                break
            }
            manifest.pinned.insert(next)
            for version in (last + 1)..<next {
                transaction.erase(service.name, service.fullKey(version))
                pruned += 1
            }
        }
        guard pruned > 0 else { return }
        environment.log(1, .mon, "osdmap full prune encoded e\(next.epoch)")
        transaction.put(service.name, Self.manifestKey, CephEncoder.encode(manifest))
    }

    /// Dumps the epochs that are still needed, according to the beacons that this leader has received.
    func dumpCleanEpochs(to formatter: inout CephFormatter) {
        formatter.int("min_last_epoch_clean", minLastEpochClean)
        formatter.object("last_epoch_clean") { lastEpochClean.dump(to: &$0) }
        formatter.array("osd_epochs") { list in
            for (osd, epoch) in osdEpochs.sorted(by: { $0.key < $1.key }) {
                list.object("osd") {
                    $0.int("id", osd)
                    $0.int("epoch", epoch)
                }
            }
        }
    }

    /// Records the epoch of an OSD's map, and the epoch in which its PGs were last clean.
    func noteBeacon(_ beacon: MOSDBeacon, from osd: Int32, at epoch: UInt32) {
        osdEpochs[osd] = epoch
        for pg in beacon.pgs {
            guard let pool = committed.pools[pg.pool] else { continue }
            lastEpochClean.report(pg, beacon.minLastEpochClean, limit: pool.pgNum)
        }
    }

    func forgetOSD(_ osd: Int32) { osdEpochs[osd] = nil }

    func forgetPool(_ pool: Int64) { lastEpochClean.remove(pool) }

    func onRestart() { queuedTrim = 0 }

    /// Also drops the beacons, because the incrementals that would make them obsolete are not replayed. As after a
    /// start, nothing is trimmed until all PGs have been reported again.
    func forgetState() { (manifest, osdEpochs, lastEpochClean) = (nil, [:], LastEpochClean()) }
}
