import CephCluster
import CephCommon
import CephEncoding
import MonitorStore

/// An offline edit of the monmap is in no commit, so a copy that only appends commits would miss it.
extension MonMap {
    /// The newest monmap of an archive; nil if it has missed an earlier one, or has none.
    package init?(ofCopy store: some KeyValueReader) throws {
        let epochs = try store.keys(of: StorePrefix.monMap).compactMap { UInt64($0) }.sorted()
        guard let first = epochs.first, let last = epochs.last, last - first == epochs.count - 1,
            let value = try store.value(of: StoreKey(StorePrefix.monMap, "\(last)"))
        else { return nil }
        self = try MonMap.decode(from: value)
    }

    /// Whether a copy with this monmap lacks a monitor's. A monitor with a lower epoch may only be lagging.
    package func lacks(_ other: MonMap) -> Bool {
        guard epoch == other.epoch else { return epoch < other.epoch }
        return ranks != other.ranks
            || ranks.contains { monitors[$0]?.publicAddresses != other.monitors[$0]?.publicAddresses }
    }
}
