import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore
import NIOCore
import ToolAdvice

// Every OSD map equals the one before it with an incremental applied, byte for byte: all daemons build it that
// way, and compare checksums (OSDMonitor::update_from_paxos).

/// The full osdmaps that a store should have.
package enum OSDMapRebuild {
    /// The map that results from applying `change` to `map`, and its bytes; nil if they do not match the
    /// incremental's checksum.
    package static func apply(_ change: OSDMap.Incremental, to map: OSDMap) -> (
        map: OSDMap, bytes: ByteBuffer
    )? {
        guard let next = try? RebuiltOSDMap(from: map, applying: change) else { return nil }
        let (bytes, isVerified) = next.encoded()
        return isVerified ? (next.map, bytes) : nil
    }

    /// The correct contents of `osdmap/full_EPOCH`, from the map before it and the incremental.
    static func bytes(of epoch: UInt64, in reader: any KeyValueReader) throws -> ByteBuffer? {
        guard epoch > 0, let map = try before(epoch, in: reader),
            let value = try reader.value(of: StoreKey(StorePrefix.osdMap, "\(epoch)")),
            let change = try? OSDMap.Incremental.decode(from: value), change.verifiedCRC == true
        else { return nil }
        return apply(change, to: map)?.bytes
    }

    private static func before(_ epoch: UInt64, in reader: any KeyValueReader) throws -> OSDMap? {
        if epoch == 1 { return OSDMap() }
        guard let value = try reader.value(of: .full(StorePrefix.osdMap, epoch - 1)) else { return nil }
        let map = try? OSDMap.decode(from: value)
        return map?.verifiedCRC == true ? map : nil
    }
}

extension StoreChecker {
    mutating func checkOSDMaps() throws {
        guard let first = try counter(.firstCommitted(StorePrefix.osdMap)),
            let last = try counter(.lastCommitted(StorePrefix.osdMap)), first > 0, first <= last
        else { return }
        let changes = scan.usable(StorePrefix.osdMap)
        let fulls = scan.usableFulls(StorePrefix.osdMap)
        // A full map is committed with its incremental; full_latest is written later, by each monitor.
        let latest = min(try counter(.fullLatest(StorePrefix.osdMap)) ?? last, last)
        if latest < last, changes.contains(last) {
            list.add(
                .info, "osdmap/full_latest", "is \(latest): the monitor advances it to \(last) at startup")
        }
        let pruned = try prunedRange(fulls, first: first)
        var walk = OSDMapWalk()
        // The epochs for which the store has an incremental or a full map.
        let known = VersionRuns(Set(changes.versions).union(fulls.versions))
        for hole in known.holes(in: first...last)
        where pruned?.contains(hole.lowerBound) != true {
            list.add(
                .error, "osdmap/full_\(hole.lowerBound)", "full map \(hole.text) is missing or corrupt",
                fix: .advice(Self.elsewhere))
        }
        for part in known.parts(of: first...last) {
            for epoch in part {
                try step(epoch, isStored: fulls.contains(epoch), &walk)
                guard !fulls.contains(epoch), pruned?.contains(epoch) != true else { continue }
                // Before incrementals had checksums, every monitor built its full maps itself. 16.2 aborts if a
                // map is missing.
                guard epoch <= latest || walk.hasChecksum else { continue }
                reportMissingFull(epoch, canBeMade: walk.wasMade)
            }
        }
    }

    /// The state of the walk along the epochs.
    private struct OSDMapWalk {
        /// The map before the next epoch, if it is known.
        var map: OSDMap?
        /// Whether the epoch's map was made from the one before, with the right checksum.
        var wasMade = false
        /// Whether the epoch's incremental contains the checksum of the full map.
        var hasChecksum = false
    }

    private mutating func step(_ epoch: UInt64, isStored: Bool, _ walk: inout OSDMapWalk) throws {
        if epoch == 1 { walk.map = OSDMap() }
        let change = try value(StoreKey(StorePrefix.osdMap, "\(epoch)"), as: OSDMap.Incremental.self)
        walk.wasMade = false
        walk.hasChecksum = change?.fullCRC != nil
        guard let map = walk.map, UInt64(map.epoch) + 1 == epoch, let change, change.fullCRC != nil else {
            walk.map = try value(.full(StorePrefix.osdMap, epoch), as: OSDMap.self)
            return
        }
        guard let (made, bytes) = OSDMapRebuild.apply(change, to: map) else {
            list.add(
                .error, "osdmap/\(epoch)",
                "does not produce a full map with the expected checksum when applied to the previous map",
                fix: .advice(Self.elsewhere))
            walk.map = try value(.full(StorePrefix.osdMap, epoch), as: OSDMap.self)
            return
        }
        walk.wasMade = true
        walk.map = made
        if isStored, try reader.value(of: .full(StorePrefix.osdMap, epoch)) != bytes {
            list.add(
                .error, "osdmap/full_\(epoch)",
                "does not match the previous map with osdmap/\(epoch) applied",
                fix: .repair(.rebuildFullMap(epoch)))
        }
    }

    private mutating func reportMissingFull(_ epoch: UInt64, canBeMade: Bool) {
        list.add(
            .error, "osdmap/full_\(epoch)", "is missing or corrupt",
            fix: canBeMade
                ? .repair(.rebuildFullMap(epoch))
                : .advice("it cannot be rebuilt from earlier maps; " + Self.elsewhere))
    }

    /// - Parameter start: the first epoch whose full map can be rebuilt.
    private mutating func reportTrimmedPins(first: UInt64, start: UInt64) {
        let sentence = "pins full maps that were trimmed"
        guard start > first else {
            return list.add(.error, ManifestRepair.key, sentence, fix: .repair(.unpinFullMaps(first)))
        }
        // An OSD that has been down may still need the incrementals of these epochs.
        list.add(
            .error, ManifestRepair.key,
            "\(sentence), and the full maps \(first) to \(start - 1) cannot be rebuilt",
            fix: .advice(
                "if swift-ceph-mon leads the quorum, wait: it corrects this once all PGs are clean. Until then, new OSDs "
                    + "and clients with older maps hang, and they need a restart afterwards. If you have no such quorum or "
                    + "cannot wait, stop all monitors and OSDs, and run `\(ToolCommand.recover)`"
            ))
    }

    /// Epochs between which `osdmap_manifest` allows full maps to be missing (OSDMonitor::do_prune).
    private mutating func prunedRange(_ fulls: VersionRuns, first: UInt64) throws -> ClosedRange<UInt64>? {
        let key = ManifestRepair.key
        guard let value = try reader.value(of: key) else { return nil }
        do {
            let manifest = try CephDecoder.decode(OSDMapManifest.self, from: value)
            guard !manifest.pinned.isEmpty else { return nil }
            let start = manifest.repairedStart(first: first) { fulls.contains($0) }
            if let start { reportTrimmedPins(first: first, start: start) }
            for epoch in manifest.pinned where !fulls.contains(epoch) && (start == nil || epoch >= first) {
                list.add(
                    .error, "osdmap/full_\(epoch)", "is pinned by the manifest, but is missing or corrupt",
                    fix: .advice(Self.elsewhere))
            }
            return manifest.firstPinned...manifest.lastPinned
        } catch let error as CephDecodingError {
            reportCorrupt(key, error.description)
            return nil
        }
    }
}
