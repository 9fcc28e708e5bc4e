import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import NIOCore
import StoreModel

/// The basic facts about a store: its cluster, its newest maps and the time of its last change.
package struct StoreProfile: Sendable {
    /// The newest monmap, or nil if it is unreadable.
    package let monMap: MonMap?
    /// Whether a sync from another monitor did not finish. A monitor clears such a store at startup.
    package let hasUnfinishedSync: Bool
    package let lastCommitted: UInt64
    /// The Paxos version that this monitor accepted but did not commit. Other monitors may have committed it.
    package let uncommitted: UInt64?
    package let osdMap: OSDMap?
    /// The cluster's fsid, or nil if no readable record has it.
    package var cluster: CephUUID?
    /// The newest timestamp in the osdmap, the monmap and the cluster log. Paxos versions have no timestamps.
    package let lastChange: UTime?

    package init(_ reader: any KeyValueReader) {
        self.init(value: { (try? reader.value(of: $0)) ?? nil })
    }

    /// - Parameter value: returns a key's value, or nil if it is missing or unreadable.
    package init(value: (StoreKey) -> ByteBuffer?) {
        func number(_ key: StoreKey) -> UInt64? {
            value(key).flatMap { try? CephDecoder.decode(UInt64.self, from: $0) }
        }
        func record<R: CephCodable>(_ key: StoreKey, _ type: R.Type) -> R? {
            value(key).flatMap { try? CephDecoder.decode(type, from: $0) }
        }
        hasUnfinishedSync = value(StoreKey.inSync) != nil
        monMap =
            number(.lastCommitted(StorePrefix.monMap)).flatMap {
                record(StoreKey(StorePrefix.monMap, "\($0)"), MonMap.self)
            }
            ?? record(.monMapBeforeSync, MonMap.self) ?? record(.initialMonMap, MonMap.self)
        let last = number(.lastCommitted(StorePrefix.paxos)) ?? 0
        lastCommitted = last
        uncommitted = value(StoreKey(StorePrefix.paxos, "\(last &+ 1)")).map { _ in last &+ 1 }
        osdMap = (number(.fullLatest(StorePrefix.osdMap)) ?? number(.lastCommitted(StorePrefix.osdMap)))
            .flatMap { record(.full(StorePrefix.osdMap, $0), OSDMap.self) }
        let lines = number(.lastCommitted(StorePrefix.log)).flatMap {
            record(StoreKey(StorePrefix.log, "\($0)"), LogVersion.self)
        }
        let times = [osdMap?.modified, monMap?.lastChanged, lines?.entries.map(\.stamp).max()].compactMap {
            $0
        }
        lastChange = times.max()
        cluster = monMap?.fsid ?? record(.clusterUUID, StoredText.self).flatMap { CephUUID($0.line) }
    }

    /// The monitors in rank order, with their addresses.
    package var members: [String] {
        monMap.map { map in
            map.ranks.map {
                "\($0) \(map.monitors[$0]?.publicAddresses.legacyOrFront.socket.hostDescription ?? "")"
            }
        } ?? []
    }
}

extension UTime {
    /// The time in UTC without fractional seconds, such as `2026-12-17T12:15:40`.
    package var toTheSecond: String { String("\(self)".prefix(19)) }
}
