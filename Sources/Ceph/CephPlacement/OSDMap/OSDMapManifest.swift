import CephCommon
import CephEncoding

/// `osdmap_manifest_t`: the pinned full maps. The full maps between them are pruned, and rebuilt from
/// incrementals on demand (src/mon/OSDMonitor.h, doc/dev/mon-osdmap-prune.rst). It is stored in
/// `osdmap/osdmap_manifest`.
package struct OSDMapManifest: Hashable, Sendable {
    package var pinned: CephSet<UInt64> = []

    package init() {}

    package var firstPinned: UInt64 { pinned.first ?? 0 }
    package var lastPinned: UInt64 { pinned.last ?? 0 }

    /// The last pinned version up to `version`.
    package func closestPinned(upTo version: UInt64) -> UInt64? { pinned.last { $0 <= version } }

    /// The manifest once the history begins at `first`; nil if no pruned map remains (`_prune_update_trimmed`).
    package func trimmed(to first: UInt64) -> OSDMapManifest? {
        var result = OSDMapManifest()
        result.pinned = CephSet(pinned.filter { $0 > first })
        result.pinned.insert(first)
        return result.lastPinned - first > 1 ? result : nil
    }

    /// The epoch at which the history must begin, if the manifest pins maps that were trimmed.
    ///
    /// Such a manifest was written by a prune that raced with a trim. The prune may also have erased the full map of
    /// `first`. The epochs before the next pinned map then have no base, and cannot be rebuilt.
    /// - Parameters:
    ///   - first: `osdmap/first_committed`.
    ///   - isStored: whether the store has the full map of an epoch.
    /// - Returns: nil if the manifest needs no repair, or if the store lacks the map to begin with.
    package func repairedStart(first: UInt64, isStored: (UInt64) throws -> Bool) rethrows -> UInt64? {
        guard !pinned.isEmpty, firstPinned < first else { return nil }
        if try isStored(first) { return first }
        guard let next = pinned.first(where: { $0 > first }), try isStored(next) else { return nil }
        return next
    }
}

extension OSDMapManifest: CephCodable, CephDumpable {
    package init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 1) { _, body in
            var manifest = OSDMapManifest()
            manifest.pinned = try body.decode("pinned")
            return manifest
        }
    }

    package func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1) { $0.encode(pinned) }
    }

    package func dump(to formatter: inout CephFormatter) {
        formatter.int("first_pinned", firstPinned)
        formatter.int("last_pinned", lastPinned)
        formatter.ints("pinned_maps", each: "epoch", pinned)
    }
}
