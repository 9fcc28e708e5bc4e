import CephCluster
import CephEncoding
import CephPlacement
import ConsensusTypes
import StoreModel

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

    /// The expiry that an added entry gets. An existing entry is never shortened, because another client may rely on it. It is
    /// renewed only if the renewal would survive a change of leader.
    func expiry(of address: EntityAddress, requested: UTime) -> UTime {
        guard let listed = next.listedExpiry(of: address) else { return requested }
        let existing = pendingExpiry(of: address) ?? renewals.expiry(of: address, listed: listed)
        return fixedExpiry(of: address) == nil ? max(requested, existing) : existing
    }

    /// The expiry in the committed osdmap, if a monitor that may lead would remove the entry then, in spite of a renewal.
    func fixedExpiry(of address: EntityAddress) -> UTime? {
        guard let listed = committed.listedExpiry(of: address) else { return nil }
        return allMonitorsKeepRenewals ? nil : listed
    }

    /// The committed renewals that hold under every monitor that may lead.
    var certainRenewals: BlocklistRenewals { allMonitorsKeepRenewals ? renewals : BlocklistRenewals() }

    /// - Returns: whether any entry has expired.
    func removeExpiredEntries() -> Bool {
        let now = context.earliestNow
        func hasExpired(_ address: EntityAddress, _ listed: UTime) -> Bool {
            // An entry that was added in this round stays until the next one.
            guard listed < now, pendingExpiry(of: address) == nil else { return false }
            return renewals.expiry(of: address, listed: listed) < now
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

    /// An elected leader knows the members from their votes. Every other monitor counts with its last report, also one that
    /// is down.
    private var allMonitorsKeepRenewals: Bool {
        let votesAgree = context.quorum.terms.keepsBlocklistRenewals
        guard votesAgree != false else { return false }
        let voters = votesAgree == nil ? [] : context.quorum.members
        let others = context.monmap.ranks.indices.filter { !voters.contains($0) }
        guard let reports = try? MonitorMetadata.stored(in: store).monitors else { return false }
        return others.allSatisfy { reports[Int32(clamping: $0)]?[MonitorProgram.renewalsKey] != nil }
    }
}
