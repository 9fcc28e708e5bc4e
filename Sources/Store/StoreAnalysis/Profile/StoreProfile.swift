import CephCluster
import CephEncoding
import CephPlacement
import MonitorStore
import NIOCore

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
    /// The newest timestamp in the osdmap, the monmap and the cluster log. Paxos versions have no timestamps.
    package let lastChange: UTime?

    package init(_ reader: any KeyValueReader) {
        self.init(value: { (try? reader.value(of: $0)) ?? nil })
    }

    package init(_ source: StoreSource) { self.init(value: source.value(of:)) }

    /// - Parameter value: returns a key's value, or nil if it is missing or unreadable.
    private init(value: (StoreKey) -> ByteBuffer?) {
        func number(_ prefix: String, _ key: String) -> UInt64? {
            value(StoreKey(prefix, key)).flatMap { try? CephDecoder.decode(UInt64.self, from: $0) }
        }
        func record<R: CephCodable>(_ prefix: String, _ key: String, _ type: R.Type) -> R? {
            value(StoreKey(prefix, key)).flatMap { try? CephDecoder.decode(type, from: $0) }
        }
        hasUnfinishedSync = value(StoreKey("mon_sync", "in_sync")) != nil
        monMap =
            number("monmap", "last_committed").flatMap { record("monmap", "\($0)", MonMap.self) }
            ?? record("mon_sync", "latest_monmap", MonMap.self) ?? record("mkfs", "monmap", MonMap.self)
        let last = number("paxos", "last_committed") ?? 0
        lastCommitted = last
        uncommitted = value(StoreKey("paxos", "\(last &+ 1)")).map { _ in last &+ 1 }
        osdMap = (number("osdmap", "full_latest") ?? number("osdmap", "last_committed"))
            .flatMap { record("osdmap", "full_\($0)", OSDMap.self) }
        let lines = number("logm", "last_committed").flatMap { record("logm", "\($0)", LogVersion.self) }
        let times = [osdMap?.modified, monMap?.lastChanged, lines?.entries.map(\.stamp).max()].compactMap {
            $0
        }
        lastChange = times.max()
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
