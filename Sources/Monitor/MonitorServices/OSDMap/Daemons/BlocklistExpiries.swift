import CephCluster
import CephEncoding
import CephPlacement
import Consensus
import MonitorStore

/// Decides when blocklist entries end, and removes them then. An entry that was added again outlasts its time in the osdmap
/// (`BlocklistRenewals`).
final class BlocklistExpiries: OSDMapComponent {
    unowned let service: OSDMapService
    private var renewals = BlocklistRenewals()

    init(service: OSDMapService) { self.service = service }

    func loadRenewals() throws {
        let stored = try service.value(BlocklistRenewals.key).map {
            try CephDecoder.decode(BlocklistRenewals.self, from: $0, named: "osdmap/\(BlocklistRenewals.key)")
        }
        renewals = stored ?? BlocklistRenewals()
    }

    /// - Parameter map: the result of `changes`.
    func encodeRenewals(
        after changes: OSDMap.Incremental, in map: OSDMap, into transaction: inout StoreTransaction
    ) {
        let new = renewals.after(changes, in: map)
        guard new != renewals else { return }
        if new.isEmpty {
            transaction.erase(service.name, BlocklistRenewals.key)
        } else {
            transaction.put(service.name, BlocklistRenewals.key, CephEncoder.encode(new))
        }
    }

    /// The time at which a committed entry ends.
    /// - Parameter listed: the entry's expiry in the osdmap.
    func expiry(of address: EntityAddress, listed: UTime) -> UTime {
        renewals.expiry(of: address, listed: listed)
    }

    /// The expiry that an added entry gets. An existing entry is never shortened, because another client may rely on it.
    func expiry(of address: EntityAddress, requested: UTime) -> UTime {
        guard let listed = next.listedExpiry(of: address) else { return requested }
        return max(requested, pendingExpiry(of: address) ?? expiry(of: address, listed: listed))
    }

    /// The part of an added entry's expiry that holds under every monitor that may lead.
    func certainPart(of expiry: UTime, for address: EntityAddress) throws -> UTime {
        guard let listed = committed.listedExpiry(of: address) else { return expiry }
        return try allMonitorsKeepRenewals() ? expiry : listed
    }

    /// - Returns: whether any entry has expired.
    func removeExpiredEntries() -> Bool {
        let now = context.earliestNow
        func hasExpired(_ address: EntityAddress, _ listed: UTime) -> Bool {
            // An entry that was added in this round stays until the next one.
            listed < now && expiry(of: address, listed: listed) < now && pendingExpiry(of: address) == nil
        }
        for (address, listed) in next.blocklist where hasExpired(address, listed) {
            draft.unblocklist(address, isRange: false)
        }
        for (range, listed) in next.rangeBlocklist where hasExpired(range, listed) {
            draft.unblocklist(range, isRange: true)
        }
        return !draft.isEmpty
    }

    private func pendingExpiry(of address: EntityAddress) -> UTime? {
        pending.newBlocklist[address] ?? pending.newRangeBlocklist[address]
    }

    /// The members have reported with their votes. A monitor outside the quorum may return, so its last report counts too.
    private func allMonitorsKeepRenewals() throws -> Bool {
        guard context.quorum.terms.keepsBlocklistRenewals else { return false }
        let reports = try MonitorMetadata.stored(in: store).monitors
        let absent = context.monmap.ranks.indices.filter { !context.quorum.members.contains($0) }
        return absent.allSatisfy { reports[Int32(clamping: $0)]?[MonitorProgram.renewalsKey] != nil }
    }
}
