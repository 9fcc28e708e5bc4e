import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

/// The newest OSD maps of several stores: those that were collected from OSDs, and those of monitors.
///
/// The maps of one cluster are the same wherever they lie. After an earlier rescue two histories may exist. Then the store
/// with the newest map counts, others add older epochs as far as they lead to its own, and ``PartedMaps`` brings back what
/// only the other history has.
struct OSDMapSource {
    let newest: StoreSource
    /// The last map, as OSDs will get it.
    let map: OSDMap
    /// Epochs without a gap, and the store that each comes from; none where the map had to be made anew.
    private(set) var epochs: [(epoch: UInt64, source: StoreSource)] = []
    /// What OSDs have seen, and the newest store has not.
    let parted: PartedMaps?

    var first: UInt64 { epochs.last?.epoch ?? last }
    var last: UInt64 { UInt64(map.epoch) }

    /// Nil if no store has any whole map.
    /// - Parameter seen: the newest maps of OSDs.
    init?(_ sources: [StoreSource], seen: [SeenMap] = []) {
        let found = sources.compactMap { source in Self.newestMap(in: source).map { (source, $0) } }
        guard let best = found.max(by: { $0.1.epoch < $1.1.epoch }) else { return nil }
        newest = best.0
        let same = found.filter { $0.1.fsid == best.1.fsid }.map(\.0)
        let epochs = Self.epochs(endingWith: best.1, of: [best.0] + same)
        parted = PartedMaps(best.1, seen.filter { $0.map.fsid == best.1.fsid }) { epoch in
            epochs.first { $0.epoch == epoch }
                .flatMap { Self.wholeMap(epoch, $0.source) }
        }
        map = parted?.joined ?? best.1
        if parted == nil { self.epochs = epochs }
    }

    private static func epochs(
        endingWith map: OSDMap, of sources: [StoreSource]
    ) -> [(epoch: UInt64, source: StoreSource)] {
        var epochs: [(epoch: UInt64, source: StoreSource)] = []
        var epoch = UInt64(map.epoch)
        while epoch > 0 {
            let next = epochs.last
            // One store as long as possible: where another goes on, its maps must lead to those that follow.
            let source =
                next.flatMap { hasWhole(epoch, $0.source) ? $0.source : nil }
                ?? sources.first { source in
                    hasWhole(epoch, source) && (next.map { leads(epoch, source, to: $0.source) } ?? true)
                }
            guard let source else { break }
            epochs.append((epoch, source))
            epoch -= 1
        }
        return epochs
    }

    /// Whether a store's map becomes the next one of another by that one's change.
    private static func leads(_ epoch: UInt64, _ source: StoreSource, to next: StoreSource) -> Bool {
        guard let map = wholeMap(epoch, source),
            let change = next.record("osdmap", "\(epoch + 1)", as: OSDMap.Incremental.self)
        else { return false }
        return OSDMapRebuild.apply(change, to: map) != nil
    }

    static func newestMap(in source: StoreSource) -> OSDMap? {
        for epoch in source.keys(of: "osdmap").compactMap(fullNumber).sorted(by: >)
        where hasWhole(epoch, source) {
            if let map = wholeMap(epoch, source) { return map }
        }
        return nil
    }

    private static func wholeMap(_ epoch: UInt64, _ source: StoreSource) -> OSDMap? {
        guard let map = source.record("osdmap", "full_\(epoch)", as: OSDMap.self), UInt64(map.epoch) == epoch,
            map.verifiedCRC != false
        else { return nil }
        return map
    }

    /// A monitor needs the full map and the change that made it.
    private static func hasWhole(_ epoch: UInt64, _ source: StoreSource) -> Bool {
        guard source.isDamaged else {
            return source.value(of: StoreKey("osdmap", "full_\(epoch)")) != nil
                && source.value(of: StoreKey("osdmap", "\(epoch)")) != nil
        }
        return wholeMap(epoch, source) != nil
            && source.record("osdmap", "\(epoch)", as: OSDMap.Incremental.self).map {
                $0.verifiedCRC != false
            }
                ?? false
    }

    /// The map of an earlier epoch.
    func map(_ epoch: UInt32) -> OSDMap? {
        guard let newest = epochs.first?.epoch, UInt64(epoch) <= newest else { return nil }
        let index = Int(newest - UInt64(epoch))
        return epochs.indices.contains(index) ? Self.wholeMap(UInt64(epoch), epochs[index].source) : nil
    }

    func write(apply: (StoreTransaction) throws -> Void) throws {
        for (epoch, source) in epochs.reversed() {
            var transaction = StoreTransaction()
            for key in ["\(epoch)", "full_\(epoch)"] {
                guard let value = source.value(of: StoreKey("osdmap", key)) else { continue }
                transaction.put("osdmap", key, value)
            }
            try apply(transaction)
        }
        if epochs.isEmpty { try apply(map.wholeEpoch) }
        var counters = StoreTransaction()
        counters.put("osdmap", "first_committed", version: first)
        counters.put("osdmap", "last_committed", version: last)
        counters.put("osdmap", "full_latest", version: last)
        try apply(counters)
    }
}

extension OSDMap {
    /// An epoch that depends on none before it: OSDs that know older ones skip to it.
    var wholeEpoch: StoreTransaction {
        let features = encodingFeatures
        let (full, crc) = encodedWithCRC(features: features)
        var change = OSDMap.Incremental(epoch: epoch, fsid: fsid)
        (change.modified, change.fullMap, change.fullCRC) = (modified, full, crc)
        var transaction = StoreTransaction()
        transaction.put("osdmap", "full_\(epoch)", full)
        transaction.put("osdmap", UInt64(epoch), change.encodedWithCRC(features: features).bytes)
        return transaction
    }
}
