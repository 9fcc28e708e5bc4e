import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import StoreModel

/// Tracks removed snapshots. They are queued in the map until OSDs have purged them, then recorded under
/// `osd_snap`.
final class RemovedSnapshots: OSDMapComponent {
    unowned let service: OSDMapService

    /// Snapshot ids that were never used, to be recorded as purged with the next epoch.
    private var pendingPseudoPurgedSnaps: CephMap<Int64, SnapIntervalSet> = [:]
    private var lastLookup: (version: UInt64, pool: Int64, snap: UInt64, range: SnapRange?)?
    /// The most separate ranges of a pool that one epoch purges.
    private static let rangesPerEpoch = 5000

    init(service: OSDMapService) { self.service = service }

    /// The purged range of a pool that contains a snapshot, or else the next one after it.
    private func purgedRange(_ pool: Int64, from snap: UInt64) throws -> SnapRange? {
        // Lookups come in ascending order by the thousand, and a seek may read a whole osdmap, whose keys follow.
        if let known = lastLookup, known.version == context.paxos.lastCommitted, known.pool == pool,
            known.snap <= snap, snap < known.range?.end ?? .max
        {
            return known.range
        }
        let range = try readPurgedRange(pool, from: snap)
        lastLookup = (context.paxos.lastCommitted, pool, snap, range)
        return range
    }

    private func makeCursor(at key: SnapKey) throws -> any StoreCursor {
        let cursor = try store.makeCursor(before: StoreKey.range(of: SnapKey.prefix).to)
        try cursor.seek(StoreKey(SnapKey.prefix, key.description).combined)
        return cursor
    }

    private func readPurgedRange(_ pool: Int64, from snap: UInt64) throws -> SnapRange? {
        let cursor = try makeCursor(at: .purgedSnap(pool: pool, last: snap))
        guard cursor.isValid else { return nil }
        let (_, key) = StoreKey.split(cursor.rawKey)
        guard case .purgedSnap(pool, _)? = SnapKey(String(cephBytes: key)) else { return nil }
        return try CephDecoder.decode(
            SnapRange.self, from: ByteBuffer(bytes: cursor.rawValue),
            named: "\(SnapKey.prefix)/\(String(cephBytes: key))")
    }

    func purgedRange(_ pool: Int64, holding snap: UInt64) throws -> SnapRange? {
        guard let range = try purgedRange(pool, from: snap), snap >= range.begin, snap < range.end else {
            return nil
        }
        return range
    }

    /// The snapshots of a range that OSDs have not purged, and those that they have.
    func unpurgedSnaps(
        _ pool: Int64, from first: UInt64, to end: UInt64
    ) throws -> (unpurged: SnapIntervalSet, purged: SnapIntervalSet) {
        var (unpurged, purged) = (SnapIntervalSet(), SnapIntervalSet())
        var start = first
        while start < end {
            let range = try purgedRange(pool, from: start).flatMap { $0.end > start ? $0 : nil }
            let begin = min(max(range?.begin ?? end, start), end)
            let stop = min(range?.end ?? end, end)
            unpurged.insert(start, length: begin - start)
            purged.insert(begin, length: stop - begin)
            start = stop
        }
        return (unpurged, purged)
    }

    /// Whether a snapshot is removed or being removed. In a removed pool all are.
    func isRemovedSnapshot(_ pool: Int64, _ snap: UInt64, in map: OSDMap) throws -> Bool {
        guard map.pools.contains(pool) else { return true }
        if map.removedSnapsQueue[pool]?.contains(snap) == true { return true }
        // The store has no record of a pending purge yet.
        if committed.removedSnapsQueue[pool]?.contains(snap) == true { return true }
        return try purgedRange(pool, holding: snap) != nil
    }

    /// Writes the snapshots that this epoch purges, joined with adjacent ranges.
    func encodePurgedSnaps(into transaction: inout StoreTransaction) throws {
        if !pending.newPurgedSnaps.isEmpty, next.requireOSDRelease >= .octopus {
            transaction.put(
                SnapKey.prefix, SnapKey.purgedEpoch(next.epoch).description,
                CephEncoder.encode(pending.newPurgedSnaps))
        }
        // One pass in ascending order, because the store does not show the ranges that this transaction writes.
        var purged = pending.newPurgedSnaps
        for (pool, snaps) in pendingPseudoPurgedSnaps {
            purged[pool, default: SnapIntervalSet()].formUnion(snaps)
        }
        for (pool, snaps) in purged {
            var last: SnapRange?
            for interval in snaps.intervals {
                last = try notePurged(pool, interval.start, interval.end, after: last, into: &transaction)
            }
        }
    }

    /// - Parameter last: the range that this transaction has written before. The store does not show it yet.
    /// - Returns: the joined range.
    private func notePurged(
        _ pool: Int64, _ begin: UInt64, _ end: UInt64, after last: SnapRange?,
        into transaction: inout StoreTransaction
    ) throws -> SnapRange {
        var range = SnapRange(begin: begin, end: end, epoch: next.epoch)
        if begin > 0, let before = last?.end == begin ? last : try purgedRange(pool, holding: begin - 1) {
            transaction.erase(
                SnapKey.prefix, SnapKey.purgedSnap(pool: pool, last: before.end &- 1).description)
            range.begin = before.begin
        }
        if let after = try purgedRange(pool, holding: end) { range.end = after.end }
        transaction.put(
            SnapKey.prefix, SnapKey.purgedSnap(pool: pool, last: range.end &- 1).description,
            CephEncoder.encode(range))
        return range
    }

    /// Removes snapshots from the queue that all OSDs have purged (`try_prune_purged_snaps`).
    /// - Parameter purged: by pool, from the manager's digest.
    /// - Returns: whether there is a change to propose.
    func takePurgedSnaps(_ purged: CephMap<Int64, SnapIntervalSet>) throws -> Bool {
        guard pending.newPurgedSnaps.isEmpty else { return false }
        let most = settings.maxSnapPrunePerEpoch == 0 ? 100_000 : settings.maxSnapPrunePerEpoch
        var taken: UInt64 = 0
        for number in committed.pools.keys {
            guard taken < most, let reported = purged[number], let queue = committed.removedSnapsQueue[number]
            else {
                continue
            }
            var candidates = SnapIntervalSet()
            var size = taken
            for interval in reported.intervals {
                let known = try purgedRange(number, from: interval.start)
                // The OSDs report a range that is recorded already. The rest may be as old.
                if let known, known.begin <= interval.start { break }
                let end = min(interval.end, known?.begin ?? interval.end)
                candidates.insert(interval.start, length: end - interval.start)
                size = size.addingReportingOverflow(end - interval.start).partialValue
                if size >= most { break }
            }
            var actual = SnapIntervalSet()
            // The newest go first, because the search above stops at a range that is recorded already.
            for interval in candidates.intersection(queue).intervals.suffix(Self.rangesPerEpoch) {
                actual.insert(interval.start, length: interval.length)
            }
            guard !actual.isEmpty else { continue }
            draft.setPurgedSnapshots(of: number, to: actual)
            taken += actual.intervals.reduce(0) { $0 &+ $1.length }
        }
        return taken > 0
    }

    var removalConsumesID: Bool { context.release < .squid }

    /// Counts all snapshots that were purged before octopus as purged in the epoch before this one.
    func combinePurgedSnaps(into transaction: inout StoreTransaction) throws {
        var combined: CephMap<Int64, SnapIntervalSet> = [:]
        try store.forEach(prefix: SnapKey.prefix) { _, key, value in
            let name = String(cephBytes: key)
            guard case .purgedSnap(let pool, _)? = SnapKey(name) else { return true }
            let range = try CephDecoder.decode(
                SnapRange.self, from: ByteBuffer(bytes: value), named: "\(SnapKey.prefix)/\(name)")
            if range.end > range.begin {
                combined[pool, default: SnapIntervalSet()].insert(
                    range.begin, length: range.end - range.begin)
            }
            return true
        }
        if !combined.isEmpty {
            transaction.put(
                SnapKey.prefix, SnapKey.purgedEpoch(next.epoch &- 1).description,
                CephEncoder.encode(combined))
        }
        transaction.eraseRange(SnapKey.prefix, from: "removed_snap_", to: "removed_snap`")
        transaction.eraseRange(SnapKey.prefix, from: "removed_epoch_", to: "removed_epoch`")
    }

    /// The snapshots that were purged in each epoch, as many as fit into a message.
    func replyWithPurgedSnaps(_ message: MMonGetPurgedSnaps, _ request: Request) throws {
        var reply = MMonGetPurgedSnapsReply(start: message.start, last: message.last)
        var size = 0
        let cursor = try makeCursor(at: .purgedEpoch(message.start &+ 1))
        while cursor.isValid, size <= 1 << 20 {
            let (_, key) = StoreKey.split(cursor.rawKey)
            let name = String(cephBytes: key)
            guard case .purgedEpoch(let epoch)? = SnapKey(name) else { break }
            reply.last = epoch
            guard epoch <= message.last else { break }
            let snaps = try CephDecoder.decode(
                CephMap<Int64, SnapIntervalSet>.self, from: ByteBuffer(bytes: cursor.rawValue),
                named: "\(SnapKey.prefix)/\(name)")
            reply.purgedSnaps[epoch] = snaps
            size += 4 + snaps.count * 16
            try cursor.next()
        }
        context.reply(to: request, reply)
    }

    /// Records an id that never named a snapshot as purged, with the next epoch.
    func noteUnused(_ snap: UInt64, in pool: Int64) {
        pendingPseudoPurgedSnaps[pool, default: SnapIntervalSet()].insert(snap)
    }

    func createPending() { pendingPseudoPurgedSnaps = [:] }

    func forgetState() { lastLookup = nil }
}
