import CephCommon
import DatabaseReader
import MonitorStore

/// A part of the files that cannot be read, and the keys between which it lies.
package struct StoreGap: Sendable {
    package let reason: String
    package let after: StoreKey?
    package let before: StoreKey?
    /// For a part of a write-ahead log, the keys that were written there, as far as they can be read.
    package var keys: [StoreKey] = []

    package init(reason: String, after: StoreKey?, before: StoreKey?) {
        (self.reason, self.after, self.before) = (reason, after, before)
    }
}

extension StoreGap {
    /// A loss whose extent a finding does not show.
    package init(_ finding: Finding) { self.init(reason: finding.summary, after: nil, before: nil) }

    /// The part that an unfinished sync may lack. A sync copies in key order, and only config-keys have no counter that shows
    /// whether all have arrived.
    package static func ofSync(lastConfigKey: String?) -> Self {
        Self(
            reason: "not yet copied by a sync",
            after: lastConfigKey.map { StoreKey(StorePrefix.configKeys, $0) },
            before: nil)
    }

    /// Whether a key may have been in the lost part. A table sorts a key's newer values first, so `before` is included.
    package func mayHide(_ key: StoreKey) -> Bool {
        guard keys.isEmpty else { return keys.contains(key) }
        return after.map { StoreKey.precedes($0, key) } ?? true
            && (before.map { !StoreKey.precedes($0, key) } ?? true)
    }

    /// A hole in a write-ahead log loses a change together with its counter, so either name is evidence.
    package var mayHideConfigKeys: Bool {
        let prefix = StorePrefix.configKeys
        return mayHide(StoreKey(prefix, "")) || mayHide(StoreKey(prefix, "~")) || after?.prefix == prefix
            || before?.prefix == prefix
            || keys.contains { [prefix, StorePrefix.keyValues, StorePrefix.config].contains($0.prefix) }
    }

    /// `between osdmap/7 and paxos/12`
    package var location: String {
        guard keys.isEmpty else {
            return keys.prefix(5).map(\.description).joined(separator: ", ") + (keys.count > 5 ? ", …" : "")
        }
        return switch (after, before) {
        case (let after?, let before?): "between \(after) and \(before)"
        case (let after?, nil): "after \(after)"
        case (nil, let before?): "before \(before)"
        case (nil, nil): "everywhere"
        }
    }

    /// Whether only numbered versions of one service can be lost. A check finds each missing one by the service's counters.
    private var hidesOnlyVersions: Bool {
        guard let after, let before, after.prefix == before.prefix,
            StoreScan.versionedPrefixes.contains(after.prefix)
        else { return false }
        let names = [after.key, before.key]
        return names.allSatisfy { versionNumber($0) != nil } || names.allSatisfy { fullNumber($0) != nil }
    }

    /// What a salvaged copy may lack although it passes a check; nil if a check would notice the loss.
    package var doubt: String? {
        guard !hidesOnlyVersions else { return nil }
        guard after != nil || before != nil else {
            return "any key may be missing or outdated"
        }
        let prefixes = StoreScan.versionedPrefixes.union(StoreScan.otherPrefixes).sorted().filter {
            $0 == after?.prefix || mayHide(StoreKey($0, ""))
        }
        return "keys \(location) may be missing or outdated, in \(prefixes.joined(separator: ", "))"
    }
}

extension SalvagedStore {
    /// The unreadable parts. The list is complete after a full pass.
    package var gaps: [StoreGap] {
        func key(_ bytes: [UInt8]) -> StoreKey { bytes.withUnsafeBytes { StoreKey(combined: $0) } }
        return lostParts.map { part in
            var gap = StoreGap(
                reason: part.description, after: part.after.map(key), before: part.before.map(key))
            gap.keys = part.keys.map(key)
            return gap
        }
    }
}
