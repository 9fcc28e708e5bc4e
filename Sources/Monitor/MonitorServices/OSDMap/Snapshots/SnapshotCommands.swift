import CephCommands
import CephEncoding
import CephPlacement
import ConsensusTypes

/// Commands that create and remove pool snapshots.
struct SnapshotCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        write("osd pool mksnap") { try $0.makeSnapshot($1) },
        write("osd pool rmsnap") { try $0.removeSnapshot($1) },
        write("osd pool force-remove-snap") { try $0.forceRemoveSnapshots($1) },
    ]

    private func makeSnapshot(_ call: CommandCall) throws -> RequestOutcome {
        let (number, pool, name) = try pool(call, in: next)
        let snapshot = try call.arguments.required("snap")
        if pool.isUnmanagedSnapsMode {
            throw CommandError(.invalid, "pool \(name) is in unmanaged snaps mode")
        }
        if pool.snapshot(named: snapshot) != nil {
            return .reply("pool \(name) snap \(snapshot) already exists")
        }
        if pool.isTier { throw CommandError(.invalid, "pool \(name) is a cache tier") }
        if service.dependencies.isUsedByFileSystem(number) {
            throw CommandError(
                .notSupported,
                "pool-level snapshots have been disabled for pools attached to an fs - poolid:\(number)")
        }
        let (stamp, epoch) = (environment.now, next.epoch)
        withPool(number) {
            $0.addSnapshot(snapshot, stamp: stamp)
            $0.snapEpoch = epoch
        }
        return .propose("created pool \(name) snap \(snapshot)")
    }

    private func removeSnapshot(_ call: CommandCall) throws -> RequestOutcome {
        let (number, pool, name) = try pool(call, in: next)
        let snapshot = try call.arguments.required("snap")
        if pool.isUnmanagedSnapsMode {
            throw CommandError(.invalid, "pool \(name) is in unmanaged snaps mode")
        }
        guard let snap = pool.snapshot(named: snapshot) else {
            return .reply("pool \(name) snap \(snapshot) does not exist")
        }
        let (epoch, consumesID) = (next.epoch, service.snapshots.removalConsumesID)
        withPool(number) {
            $0.removeSnapshot(snap, takesNumber: consumesID)
            $0.snapEpoch = epoch
        }
        // 16.2 does not notify the OSDs, which then keep the snapshot's objects.
        if call.release >= .quincy {
            draft.removeSnapshot(snap, of: number)
        }
        return .propose("removed pool \(name) snap \(snapshot)")
    }

    /// Makes OSDs trim a range of snapshots again, to clean up leaked ones. Purged ones are left out, and so are the
    /// pool's existing snapshots, whose data Ceph's monitor lets the OSDs delete.
    private func forceRemoveSnapshots(_ call: CommandCall) throws -> RequestOutcome {
        let (number, pool, name) = try pool(call, in: next)
        guard pool.isPoolSnapsMode || pool.isUnmanagedSnapsMode else {
            throw CommandError(.invalid, "pool \(name) invalid snaps mode")
        }
        let newest = Int64(clamping: pool.snapSeq)
        let first = try call.arguments.int("lower_snapid_bound") ?? 1
        let last = try call.arguments.int("upper_snapid_bound") ?? newest
        guard first <= last else {
            throw CommandError(.noEntry, "error, lower bound can't be higher than higher bound")
        }
        let end = min(last, newest)
        let isDryRun = try call.arguments.bool("dry_run")
        if pool.isUnmanagedSnapsMode, !isDryRun { try requireBounds(call, pool: name) }
        var text = isDryRun ? "Dry run: " : ""
        text += "force removing snap ids in the range of [\(first),\(end)) from pool \(number). "
        let (unpurged, purged) = try service.snapshots.unpurgedSnaps(
            number, from: UInt64(clamping: first), to: UInt64(clamping: end))
        for snap in purged.numbers(atMost: Self.maxSnapsListed) {
            text += "snapids: \(snap) was already marked as purged. "
        }
        var existing = SnapIntervalSet()
        for snap in pool.snaps.keys { existing.insert(snap) }
        var removed = unpurged
        removed.subtract(existing)
        let names = removed.numbers(atMost: Self.maxSnapsListed).map(String.init).joined(separator: ",")
        text += removed.isEmpty ? "no snapshots were removed" : "removed snapids: \(names)"
        let count = removed.intervals.reduce(0) { $0 &+ $1.length }
        if count > Self.maxSnapsListed { text += ",… (\(count) in all)" }
        guard !isDryRun else { return .reply(text) }
        if !removed.isEmpty { draft.removeSnapshots(removed, of: number) }
        let epoch = next.epoch
        withPool(number) { $0.snapEpoch = epoch }
        return .propose(text)
    }

    /// Only clients know which self-managed snapshots still exist, so no default range is safe.
    private func requireBounds(_ call: CommandCall, pool name: String) throws {
        guard !call.arguments.has("lower_snapid_bound") || !call.arguments.has("upper_snapid_bound") else {
            return
        }
        throw CommandError(
            .invalid,
            "cannot remove an open range of snapshots from pool \(name): it may include RBD or CephFS snapshots "
                + "that are in use; give both bounds of the leaked snapshot ids")
    }

    /// The maximum number of snapshots listed in a reply.
    private static let maxSnapsListed = 1000
}

extension SnapIntervalSet {
    /// The first `most` snapshot ids of the set.
    fileprivate func numbers(atMost most: Int) -> [UInt64] {
        var numbers: [UInt64] = []
        for interval in intervals where numbers.count < most {
            let count = min(interval.length, UInt64(most - numbers.count))
            numbers += (0..<count).map { interval.start &+ $0 }
        }
        return numbers
    }
}
