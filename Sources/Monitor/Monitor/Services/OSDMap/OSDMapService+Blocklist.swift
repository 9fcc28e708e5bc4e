import CephEncoding
import CephTypes

/// The blocklist, which commands and other services change.
extension OSDMapService {
    /// Blocklists an address until a given time, with the next epoch.
    /// - Returns: that epoch.
    @discardableResult
    public func blocklist(_ address: EntityAddress, until: UTime) -> UInt32 {
        let entry = blocklistForm(of: address)
        pending.newBlocklist[entry] = until
        // An incremental applies removals after additions.
        pending.oldBlocklist.removeAll { $0 == entry }
        return pending.epoch
    }

    /// Blocklists all addresses of a client.
    @discardableResult
    public func blocklist(_ addresses: EntityAddressVector, until: UTime) -> UInt32 {
        for address in addresses.addresses { blocklist(address, until: until) }
        return pending.epoch
    }

    func blocklistForm(of address: EntityAddress) -> EntityAddress {
        address.with(kind: map.requireOSDRelease >= .nautilus ? .any : .legacy)
    }

    func expireBlocklist() -> Bool {
        let now = environment.now
        let expired = map.blocklist.filter { $0.time < now }.map(\.address)
        let expiredRanges = map.rangeBlocklist.filter { $0.value < now }.keys
        pending.oldBlocklist += expired.filter { !pending.oldBlocklist.contains($0) }
        pending.oldRangeBlocklist += expiredRanges.filter { !pending.oldRangeBlocklist.contains($0) }
        return !expired.isEmpty || !expiredRanges.isEmpty
    }
}
