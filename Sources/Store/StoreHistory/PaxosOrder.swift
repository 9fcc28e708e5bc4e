import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import NIOCore
import StoreContents
import StoreModel

/// The Paxos version that committed each version of a service, and its approximate time, as far back as the
/// log reaches.
package struct PaxosOrder: Sendable {
    private typealias Stamp = (position: UInt64, time: UTime)

    private var positions: [String: [UInt64: UInt64]] = [:]
    /// Paxos versions in order, each with the latest time in any value up to it.
    private var times: [Stamp] = []

    /// An empty order.
    package init() {}

    package init(reader: some KeyValueReader) throws {
        let last = try? reader.version(.lastCommitted(StorePrefix.paxos))
        for position in try reader.storedVersions(of: StorePrefix.paxos) {
            if let last, position > last { break }
            // An unreadable value only leaves a gap in the order.
            guard let value = try? reader.value(of: StorePrefix.paxos, position),
                let transaction = try? StoreTransaction.decode(from: value)
            else { continue }
            add(transaction, at: position)
        }
    }

    /// The Paxos version that committed a service's version; 0 if it is not in the log.
    package func position(of service: String, _ version: UInt64) -> UInt64 {
        positions[service]?[version] ?? 0
    }

    /// A better time for a commit whose own stamp may be too early; nil if the stamp fits its neighbours.
    func correction(of stamp: UTime, at position: UInt64) -> UTime? {
        let (before, after) = neighbours(of: position)
        let upper = before?.position == position ? before?.time : after?.time
        func isLater(_ time: UTime?, by margin: Int64) -> Bool {
            Int64(time?.seconds ?? 0) - Int64(stamp.seconds) > margin
        }
        // The next commit waits for the election that a new monmap causes.
        return isLater(before?.time, by: 2) || isLater(upper, by: 30) ? upper ?? before?.time : nil
    }

    private func neighbours(of position: UInt64) -> (before: Stamp?, after: Stamp?) {
        var low = 0
        var high = times.count
        while low < high {
            let middle = (low + high) / 2
            if times[middle].position <= position { low = middle + 1 } else { high = middle }
        }
        return (low > 0 ? times[low - 1] : nil, low < times.count ? times[low] : nil)
    }

    /// The time of the values nearest to a Paxos version.
    package func time(at position: UInt64) -> UTime? {
        let (before, after) = neighbours(of: position)
        guard let before else { return after?.time }
        guard let after else { return before.time }
        return after.position - position < position - before.position ? after.time : before.time
    }

    private mutating func add(_ transaction: StoreTransaction, at position: UInt64) {
        for case .put(let key, _) in transaction.operations { add(key, at: position) }
        guard let latest = Self.latestStamp(in: transaction) else { return }
        // Log lines are committed a moment after they were written; that must not make the times go backwards.
        times.append((position, max(latest, times.last?.time ?? .zero)))
    }

    private mutating func add(_ key: StoreKey, at position: UInt64) {
        if let version = UInt64(key.key) {
            if key.prefix != StorePrefix.paxos { positions[key.prefix, default: [:]][version] = position }
        } else if key.prefix == ConfigHistory.prefix, let version = ConfigHistory.version(inKey: key.key) {
            // The configuration's versions have no values, only a history among the stored keys.
            positions[StorePrefix.config, default: [:]][version] = position
        }
    }

    /// Adds a commit whose time is known.
    package mutating func add(keys: some Sequence<StoreKey>, at position: UInt64, time: UTime) {
        for key in keys { add(key, at: position) }
        times.append((position, time))
    }

    /// The latest timestamp in a commit's values.
    package static func latestStamp(in transaction: StoreTransaction) -> UTime? {
        var latest: UTime?
        for case .put(let key, let value) in transaction.operations {
            let stamp =
                UInt64(key.key) != nil
                ? stamp(of: key.prefix, value)
                : key.prefix == ConfigHistory.prefix ? ConfigHistory.headStamp(key.key, value) : nil
            latest = [latest, stamp].compactMap(\.self).max()
        }
        return latest.flatMap { $0.isZero ? nil : $0 }
    }

    /// The time of a version, for services that record it in every version.
    private static func stamp(of service: String, _ value: ByteBuffer) -> UTime? {
        switch service {
        case StorePrefix.osdMap: try? OSDMap.Incremental.decode(from: value).modified
        case StorePrefix.log: (try? LogVersion.decode(from: value))?.entries.map(\.stamp).max()
        default: nil
        }
    }
}
