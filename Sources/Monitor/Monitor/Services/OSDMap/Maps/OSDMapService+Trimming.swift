import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

// Old maps are removed when all PGs have been clean since, and all OSDs have newer ones. Until then full maps are
// pruned: only each tenth is kept, and the others can be rebuilt from it (doc/dev/mon-osdmap-prune.rst).

extension OSDMapService {
    public func trimTarget() throws -> UInt64 {
        guard monitor.isInQuorum, !isTrimming, creating.pgs.isEmpty, !settings.blocksTrim else { return 0 }
        var floor = UInt64(minLastEpochClean)
        let forced = settings.forceTrimTo
        if forced > 0, UInt64(forced) < lastCommitted { floor = UInt64(forced) }
        let kept = settings.minOSDMapEpochs
        if floor.addingReportingOverflow(kept).partialValue > lastCommitted {
            floor = kept < lastCommitted ? lastCommitted - kept : 0
        }
        return floor > firstCommitted ? floor : 0
    }

    /// The oldest epoch that may still be needed: by a PG that has not been clean since, or by an OSD that is up. An
    /// OSD that is down catches up when it boots.
    var minLastEpochClean: UInt32 {
        let map = map
        return osdEpochs.lazy.filter { map.isUp($0.key) }.map(\.value).reduce(
            lastEpochClean.lowerBound(map), min)
    }

    /// Stores the full map of the first epoch that remains after a trim.
    public func encodeTrimExtra(into transaction: inout StoreTransaction, first: UInt64) throws {
        guard let full = try fullMap(first) else {
            throw MonitorStartError("osdmap/full_\(first), the first map that stays, cannot be made")
        }
        transaction.put(name, fullKey(first), full)
        encodeManifest(trimmedTo: first, into: &transaction)
        queuedTrim = first
    }

    /// Whether a trim is on its way through Paxos. Until it commits, `firstCommitted` and `manifest` are outdated, and
    /// a change that is based on them would undo parts of the trim.
    private var isTrimming: Bool { queuedTrim > firstCommitted }

    private func encodeManifest(trimmedTo first: UInt64, into transaction: inout StoreTransaction) {
        guard let manifest, first > manifest.firstPinned else { return }
        if let rest = manifest.trimmed(to: first) {
            transaction.put(name, Self.manifestKey, CephEncoder.encode(rest))
        } else {
            transaction.erase(name, Self.manifestKey)
        }
    }

    /// Whether the next epoch would prune full maps or repair the manifest.
    func isPruneDue() throws -> Bool { try !isTrimming && (repairedStart() != nil || shouldPrune) }

    private func repairedStart() throws -> UInt64? {
        try manifest?.repairedStart(first: firstCommitted) {
            try $0 <= lastCommitted && value(fullKey($0)) != nil
        }
    }

    /// Unpins trimmed maps, and trims the epochs whose full maps cannot be rebuilt.
    private func repairManifest(start: UInt64, into transaction: inout StoreTransaction) {
        for version in firstCommitted..<start { transaction.erase(name, String(version)) }
        transaction.put(name, "first_committed", version: start)
        encodeManifest(trimmedTo: start, into: &transaction)
        monitor.clusterLog(
            .warn,
            "repairing the osdmap manifest, which pins trimmed maps; the oldest osdmap is now e\(start)")
    }

    /// The end of the epochs that may be pruned.
    private var lastToPin: UInt64 {
        lastCommitted > settings.minOSDMapEpochs ? lastCommitted - settings.minOSDMapEpochs : 0
    }

    private var shouldPrune: Bool {
        guard settings.isPruneEnabled, pruneOptionsMakeSense,
            lastCommitted - firstCommitted > settings.minOSDMapEpochs, lastToPin > firstCommitted,
            lastToPin - firstCommitted >= settings.pruneMin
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
        manifest.pinned.insert(self.manifest?.lastPinned ?? firstCommitted)
        let interval = settings.pruneInterval
        var pruned: UInt64 = 0
        while pruned + interval - 1 <= settings.pruneTransactionSize {
            let last = manifest.lastPinned
            let next = last + interval
            guard next <= lastToPin, try value(fullKey(last)) != nil, try value(fullKey(next)) != nil else {
                break
            }
            manifest.pinned.insert(next)
            for version in (last + 1)..<next {
                transaction.erase(name, fullKey(version))
                pruned += 1
            }
        }
        guard pruned > 0 else { return }
        environment.log(1, .mon, "osdmap full prune encoded e\(pending.epoch)")
        transaction.put(name, Self.manifestKey, CephEncoder.encode(manifest))
    }
}
