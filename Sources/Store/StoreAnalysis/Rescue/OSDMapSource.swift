import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore
import NIOCore

/// The osdmaps of one history, from several stores: those that were collected from OSDs, and those of monitors.
/// The store with the newest map takes precedence, and other stores add older epochs that lead up to its maps.
struct OSDMapSource {
    let newest: StoreSource
    /// The last map.
    let map: OSDMap
    /// Epochs without a gap, the newest first, and the store that each comes from.
    private let epochs: [(epoch: UInt64, source: StoreSource)]

    var first: UInt64 { epochs.last?.epoch ?? last }
    var last: UInt64 { UInt64(map.epoch) }

    /// Nil if no store has an intact full map.
    init?(_ sources: [StoreSource]) {
        let found = sources.compactMap { source in source.newestOSDMap.map { (source, $0) } }
        guard let best = found.max(by: { $0.1.epoch < $1.1.epoch }) else { return nil }
        (newest, map) = best
        let same = found.filter { $0.1.fsid == best.1.fsid }.map(\.0)
        epochs = Self.epochs(endingWith: best.1, of: [best.0] + same)
    }

    private static func epochs(
        endingWith map: OSDMap, of sources: [StoreSource]
    ) -> [(epoch: UInt64, source: StoreSource)] {
        var epochs: [(epoch: UInt64, source: StoreSource)] = []
        var epoch = UInt64(map.epoch)
        while epoch > 0 {
            let next = epochs.last
            // Use one store for as long as possible. When switching to another, its maps must lead to the
            // following ones.
            let source =
                next.flatMap { hasIntact(epoch, $0.source) ? $0.source : nil }
                ?? sources.first { source in
                    hasIntact(epoch, source) && (next.map { leads(epoch, source, to: $0.source) } ?? true)
                }
            guard let source else { break }
            epochs.append((epoch, source))
            epoch -= 1
        }
        return epochs
    }

    /// Whether applying the next store's incremental to this store's map yields the next store's map.
    private static func leads(_ epoch: UInt64, _ source: StoreSource, to next: StoreSource) -> Bool {
        guard let map = fullMap(epoch, source),
            let change = next.record(
                StoreKey(StorePrefix.osdMap, "\(epoch + 1)"), as: OSDMap.Incremental.self)
        else { return false }
        return OSDMapRebuild.apply(change, to: map) != nil
    }

    static func findNewestMap(in source: StoreSource) -> OSDMap? {
        for epoch in source.keys(of: StorePrefix.osdMap).compactMap(fullNumber).sorted(by: >)
        where source.isCollected || hasIntact(epoch, source) {
            if let map = fullMap(epoch, source) { return map }
        }
        return nil
    }

    static func fullMap(_ epoch: UInt64, _ source: StoreSource) -> OSDMap? {
        guard let map = source.record(.full(StorePrefix.osdMap, epoch), as: OSDMap.self),
            UInt64(map.epoch) == epoch,
            map.verifiedCRC != false
        else { return nil }
        return map
    }

    /// A monitor needs the full map and its incremental.
    static func hasIntact(_ epoch: UInt64, _ source: StoreSource) -> Bool {
        guard source.isCorrupt else {
            return source.value(of: .full(StorePrefix.osdMap, epoch)) != nil
                && source.value(of: StoreKey(StorePrefix.osdMap, "\(epoch)")) != nil
        }
        return fullMap(epoch, source) != nil
            && source.record(StoreKey(StorePrefix.osdMap, "\(epoch)"), as: OSDMap.Incremental.self).map {
                $0.verifiedCRC != false
            }
                ?? false
    }

    /// The map of an earlier epoch.
    func map(_ epoch: UInt32) -> OSDMap? {
        guard let newest = epochs.first?.epoch, UInt64(epoch) <= newest else { return nil }
        let index = Int(newest - UInt64(epoch))
        return epochs.indices.contains(index) ? Self.fullMap(UInt64(epoch), epochs[index].source) : nil
    }

    func write(apply: (StoreTransaction) throws -> Void) throws {
        for (epoch, source) in epochs.reversed() {
            var transaction = StoreTransaction()
            for key in ["\(epoch)", StoreKeyName.full(epoch)] {
                guard let value = source.value(of: StoreKey(StorePrefix.osdMap, key)) else { continue }
                transaction.put(StorePrefix.osdMap, key, value)
            }
            try apply(transaction)
        }
        var counters = StoreTransaction()
        counters.put(.firstCommitted(StorePrefix.osdMap), version: first)
        counters.put(.lastCommitted(StorePrefix.osdMap), version: last)
        counters.put(.fullLatest(StorePrefix.osdMap), version: last)
        try apply(counters)
    }
}

extension OSDMap {
    /// An epoch that does not depend on earlier ones. OSDs with older maps skip to it.
    package var standaloneEpoch: StoreTransaction {
        let features = encodingFeatures
        let (full, crc) = encodedWithCRC(features: features)
        var change = OSDMap.Incremental(epoch: epoch, fsid: fsid)
        (change.modified, change.fullMap, change.fullCRC) = (modified, full, crc)
        var transaction = StoreTransaction()
        transaction.put(.full(StorePrefix.osdMap, epoch), full)
        transaction.put(StorePrefix.osdMap, UInt64(epoch), change.encodedWithCRC(features: features).bytes)
        return transaction
    }
}
