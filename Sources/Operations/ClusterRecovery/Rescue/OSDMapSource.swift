import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore
import NIOCore
import StoreCheck

/// The osdmaps of one history, from several stores: those that were collected from OSDs, and those of monitors.
/// The store with the newest map takes precedence, and other stores add older epochs that lead up to its maps.
struct OSDMapSource {
    let newest: StoreSource
    /// The last map.
    let map: OSDMap
    /// Epochs without a gap, the newest first, and the store that each comes from.
    private let epochs: [(epoch: UInt64, source: StoreSource)]
    /// The epoch up to which the cluster's monitors are known to have trimmed their maps.
    private let trimmedUpTo: UInt64

    var first: UInt64 { epochs.last?.epoch ?? last }
    var last: UInt64 { UInt64(map.epoch) }
    /// Whether the monitors may still have had epochs before ``first``.
    var lacksEarlierEpochs: Bool { first > trimmedUpTo }

    /// Nil if no store has an intact full map.
    init?(_ sources: [StoreSource]) {
        let found = sources.compactMap { source in source.newestOSDMap.map { (source, $0) } }
        guard let best = found.max(by: { $0.1.epoch < $1.1.epoch }) else { return nil }
        (newest, map) = best
        let same = found.filter { $0.1.fsid == best.1.fsid }.map(\.0)
        epochs = Self.epochs(endingWith: best.1, of: [best.0] + same)
        trimmedUpTo = same.map(Self.firstCommitted).max() ?? 0
    }

    private static func firstCommitted(in source: StoreSource) -> UInt64 {
        guard let first = source.version(.firstCommitted(StorePrefix.osdMap)),
            first <= source.newestOSDMap?.epoch ?? 0
        else { return 0 }
        guard source.isCollected else { return first }
        // ceph-objectstore-tool writes 1, whatever the OSD's oldest map is.
        return source.keys(of: StorePrefix.osdMap).compactMap(fullNumber).min() ?? 0
    }

    private static func epochs(
        endingWith map: OSDMap, of sources: [StoreSource]
    ) -> [(epoch: UInt64, source: StoreSource)] {
        var epochs: [(epoch: UInt64, source: StoreSource)] = []
        var epoch = UInt64(map.epoch)
        while epoch > 0 {
            let next = epochs.last?.source
            // An incremental proves which map comes before it, and rebuilds a full map that is pruned or corrupt.
            func find(_ has: (StoreSource) -> Bool) -> StoreSource? {
                ([next].compactMap(\.self) + sources).first { source in
                    has(source) && (next.map { leads(epoch, source, to: $0) } ?? true)
                }
            }
            let source =
                find { hasFullMap(epoch, $0) && hasIncremental(epoch, $0) }
                ?? find { hasFullMap(epoch, $0) } ?? find { hasIncremental(epoch, $0) }
            guard let source else { break }
            epochs.append((epoch, source))
            epoch -= 1
        }
        while let oldest = epochs.last, !hasFullMap(oldest.epoch, oldest.source) { epochs.removeLast() }
        return epochs
    }

    /// Whether a store's map of an epoch is the one before the next store's map of the next epoch.
    private static func leads(_ epoch: UInt64, _ source: StoreSource, to next: StoreSource) -> Bool {
        if source === next, hasIncremental(epoch + 1, next) { return true }
        guard let map = fullMap(epoch, source) else { return false }
        if let change = incremental(epoch + 1, next), change.fullMap.readableBytes == 0 {
            return OSDMapRebuild.apply(change, to: map) != nil
        }
        return fullMap(epoch + 1, next)?.mayDescend(from: map) == true
    }

    static func findNewestMap(in source: StoreSource) -> OSDMap? {
        let epochs = source.keys(of: StorePrefix.osdMap).compactMap(fullNumber).sorted(by: >)
        return epochs.lazy.compactMap { fullMap($0, source) }.first
    }

    static func fullMap(_ epoch: UInt64, _ source: StoreSource) -> OSDMap? {
        guard let map = source.record(.full(StorePrefix.osdMap, epoch), as: OSDMap.self),
            UInt64(map.epoch) == epoch,
            map.verifiedCRC != false
        else { return nil }
        return map
    }

    private static func incremental(_ epoch: UInt64, _ source: StoreSource) -> OSDMap.Incremental? {
        let change = source.record(StoreKey(StorePrefix.osdMap, "\(epoch)"), as: OSDMap.Incremental.self)
        return change?.verifiedCRC == false ? nil : change
    }

    private static func hasFullMap(_ epoch: UInt64, _ source: StoreSource) -> Bool {
        source.isCorrupt
            ? fullMap(epoch, source) != nil : source.value(of: .full(StorePrefix.osdMap, epoch)) != nil
    }

    private static func hasIncremental(_ epoch: UInt64, _ source: StoreSource) -> Bool {
        source.isCorrupt
            ? incremental(epoch, source) != nil
            : source.value(of: StoreKey(StorePrefix.osdMap, "\(epoch)")) != nil
    }

    private func source(of epoch: UInt32) -> StoreSource? {
        let index = Int(last) - Int(epoch)
        return epochs.indices.contains(index) ? epochs[index].source : nil
    }

    /// The map of an earlier epoch; nil if no store has it as a full map.
    func map(_ epoch: UInt32) -> OSDMap? { source(of: epoch).flatMap { Self.fullMap(UInt64(epoch), $0) } }

    /// Whether nothing shows that a map belongs to another history.
    func mayInclude(_ other: OSDMap) -> Bool {
        map.continues(other) { source(of: other.epoch)?.value(of: $0) }
    }

    /// Writes every epoch, also those without an incremental. An OSD that skips epochs does not learn that other OSDs have
    /// accepted writes in them, and serves old data.
    func write(apply: (StoreTransaction) throws -> Void) throws {
        var previous = ByteBuffer()
        for (epoch, source) in epochs.reversed() {
            let change = StoreKey(StorePrefix.osdMap, "\(epoch)")
            let stored = source.value(of: .full(StorePrefix.osdMap, epoch))
            let isIntact = Self.hasFullMap(epoch, source)
            let full = try (isIntact ? stored : nil) ?? Self.rebuild(epoch, source, from: previous)
            previous = full
            guard Self.hasIncremental(epoch, source), let incremental = source.value(of: change) else {
                try apply(OSDMap.decode(from: full).standaloneEpoch)
                continue
            }
            var transaction = StoreTransaction()
            transaction.put(change, incremental)
            transaction.put(.full(StorePrefix.osdMap, epoch), full)
            try apply(transaction)
        }
        var counters = StoreTransaction()
        counters.put(.firstCommitted(StorePrefix.osdMap), version: first)
        counters.put(.lastCommitted(StorePrefix.osdMap), version: last)
        counters.put(.fullLatest(StorePrefix.osdMap), version: last)
        try apply(counters)
    }

    /// Makes a full map from the previous one, as a monitor does for a pruned epoch.
    private static func rebuild(_ epoch: UInt64, _ source: StoreSource, from previous: ByteBuffer) throws
        -> ByteBuffer
    {
        guard let change = incremental(epoch, source) else {
            throw Rescue.Failure(
                description: "osdmap e\(epoch) of \(source.name) is corrupt; run 'check' on that store")
        }
        return try RebuiltOSDMap(from: OSDMap.decode(from: previous), applying: change).encoded().bytes
    }
}

extension OSDMap {
    /// An epoch whose incremental contains the full map, and so does not depend on earlier ones.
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
