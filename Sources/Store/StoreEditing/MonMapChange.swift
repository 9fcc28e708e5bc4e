import CephCluster
import CephCommon
import CephEncoding
import MonitorStore
import NIOCore
import StoreContents
import ToolAdvice

/// An offline edit of the monmap, after a loss of quorum or a change of addresses. The result is
/// deterministic, so monitors agree after the same edit is applied to each store.
package struct MonMapChange: Sendable {
    package struct Failure: ToolFailure, CustomStringConvertible {
        let reason: Advice

        package var description: String { reason.description }
        package var exitStatus: ExitStatus { .usage }

        package func message(for path: String?) -> String { reason.text(for: path) }
    }

    /// The monitors to keep; nil keeps all.
    package var only: [String]?
    package var removed: [String] = []
    /// The monitors to move, with addresses in `mon_host` syntax. An address without ports keeps the old
    /// ports.
    package var moved: [(name: String, address: String)] = []
    package var added: [(name: String, address: String)] = []

    package init() {}

    package var isEmpty: Bool { only == nil && removed.isEmpty && moved.isEmpty && added.isEmpty }

    /// Returns the edited map, with the next epoch.
    package func apply(to map: MonMap) throws -> MonMap {
        var new = map
        // The removed ranks describe only the most recent change.
        new.removedRanks = []
        for name in (only ?? []) + removed + moved.map(\.name) where !map.contains(name) {
            throw Failure(reason: "monitor '\(name)' is not in the monmap; the monitors are \(map.nameList)")
        }
        let leaving = removed + map.ranks.filter { only?.contains($0) == false }
        for name in leaving { new.remove(name) }
        for (name, address) in moved {
            guard let old = new.monitors[name] else {
                throw Failure(reason: "cannot both remove and move monitor '\(name)'")
            }
            let addresses = try Self.addresses(address, replacing: old.publicAddresses)
            try Self.refuse(addresses, of: name, takenIn: new)
            new.setAddresses(addresses, of: name)
        }
        for (name, address) in added {
            let addresses = try Self.addresses(address, replacing: nil)
            try Self.refuse(addresses, of: name, takenIn: new)
            guard new.add(MonInfo(name: name, publicAddresses: addresses)) else {
                throw Failure(
                    reason:
                        "cannot add monitor '\(name)': it already exists; use --move to change its address")
            }
        }
        guard new.count > 0 else {
            throw Failure(reason: "cannot remove all monitors: at least one must remain")
        }
        new.dropUnusableSettings(of: map)
        new.epoch = map.epoch &+ 1
        return new
    }

    private static func refuse(_ addresses: EntityAddressVector, of name: String, takenIn map: MonMap) throws
    {
        for address in addresses.addresses {
            guard let other = map.name(of: address), other != name else { continue }
            throw Failure(
                reason: "cannot use \(address) for monitor '\(name)': already used by monitor '\(other)'"
            )
        }
    }

    private static func addresses(
        _ text: String, replacing old: EntityAddressVector?
    ) throws -> EntityAddressVector {
        let found = try MonHost.resolve(text, forNewCluster: true)
        guard let first = found.first, found.count == 1 || found.allSatisfy({ $0 == first }) else {
            throw Failure(
                reason: found.isEmpty
                    ? "'\(text)' is not a valid address"
                    : "'\(text)' resolves to \(found.count) addresses; give one, or "
                        + "[v2:IP:3300,v1:IP:6789] for both protocols"
            )
        }
        guard !first.addresses.contains(where: \.socket.isBlank) else {
            throw Failure(
                reason:
                    "cannot use the wildcard address \(text) for a monitor; give the IP address of its host")
        }
        let parsed = EntityAddress(text)
        let isHostAlone =
            parsed.map { $0.kind == .any && $0.socket.port == 0 } ?? !text.contains(where: {
                "[:".contains($0)
            })
        guard isHostAlone, let old, !old.addresses.isEmpty else { return first }
        return EntityAddressVector(
            old.addresses.map { address in
                var moved = address
                moved.socket = first.front.socket
                moved.socket.port = address.socket.port
                return moved
            })
    }
}

extension MonMap {
    /// Turns off the settings with which the remaining monitors could not serve the cluster.
    fileprivate mutating func dropUnusableSettings(of old: MonMap) {
        // In stretch mode a monitor refuses the OSDs of other sites, and ceph-mon aborts without a location or a tiebreaker.
        let types = old.monitors[tiebreakerMonitor]?.crushLocation.keys ?? []
        let spansSites = types.contains { type in
            let sites = Set(monitors.values.map { $0.crushLocation[type] })
            return sites.count == 3 && sites == Set(old.monitors.values.map { $0.crushLocation[type] })
        }
        if stretchModeEnabled, ranks != old.ranks, !spansSites || !contains(tiebreakerMonitor) {
            disallowedLeaders.remove(tiebreakerMonitor)
            (stretchModeEnabled, tiebreakerMonitor, stretchMarkedDownMonitors) = (false, "", [])
        }
        if ranks.allSatisfy(disallowedLeaders.contains) { disallowedLeaders = [] }
    }
}

/// The monmap that a monitor loads from its store at startup (`obtain_monmap`, src/ceph_mon.cc).
package struct StoredMonMap: Sendable {
    package let map: MonMap
    /// The committed version, or nil if the map comes from mkfs or from an unfinished sync.
    package let version: UInt64?
    /// Whether a sync from another monitor did not finish. A monitor clears such a store at startup.
    package let hasUnfinishedSync: Bool

    /// - Throws: ``MonMapChange/Failure`` if the store has no monmap.
    package init(in store: some KeyValueReader) throws {
        hasUnfinishedSync = try store.value(of: .inSync) != nil
        if hasUnfinishedSync, let value = try store.value(of: .monMapBeforeSync) {
            (map, version) = (try MonMap.decode(from: value), nil)
            return
        }
        if let last = try store.version(.lastCommitted(StorePrefix.monMap)), last > 0 {
            guard let value = try store.value(of: StoreKey(StorePrefix.monMap, "\(last)")) else {
                throw MonMapChange.Failure(
                    reason:
                        "cannot read the monmap: monmap/\(last), the last committed version, is "
                        + "missing; try `\(ToolCommand.repair)`"
                )
            }
            (map, version) = (try MonMap.decode(from: value), last)
            return
        }
        guard let value = try store.value(of: .initialMonMap) else {
            throw MonMapChange.Failure(reason: "the store has no monmap")
        }
        (map, version) = (try MonMap.decode(from: value), nil)
    }

    /// Returns a transaction that replaces this map, like `ceph-mon --inject-monmap`.
    package func replacement(by new: MonMap) -> StoreTransaction {
        var transaction = StoreTransaction()
        let release = new.encodingLevel
        guard let version else {
            transaction.put(.initialMonMap, new.encoded(level: release))
            return transaction
        }
        var new = new
        new.epoch = UInt32(clamping: version &+ 1)
        let latest = LatestMonMap(version: version &+ 1, map: new)
        transaction.put(StorePrefix.monMap, version &+ 1, new.encoded(level: release))
        transaction.put(StorePrefix.monMap, "latest", latest.encoded(level: release))
        transaction.put(.lastCommitted(StorePrefix.monMap), version: version &+ 1)
        return transaction
    }
}
