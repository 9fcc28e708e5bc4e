import CephEncoding

/// The blocklist, for the services that fence their failed daemons.
protocol OSDBlocklist: WriteableService {
    /// - Returns: the epoch from which the addresses are blocklisted.
    @discardableResult
    func blocklist(_ addresses: EntityAddressVector, until: UTime) -> UInt32
}

extension OSDMapService: OSDBlocklist {
    /// Blocklists an address until a given time, with the next epoch.
    /// - Returns: that epoch.
    @discardableResult
    package func blocklist(_ address: EntityAddress, until: UTime) -> UInt32 {
        pending.blocklist(blocklistForm(of: address), until: until)
        return pending.epoch
    }

    /// Blocklists all addresses of a client.
    @discardableResult
    package func blocklist(_ addresses: EntityAddressVector, until: UTime) -> UInt32 {
        for address in addresses.addresses { blocklist(address, until: until) }
        return pending.epoch
    }

    func blocklistForm(of address: EntityAddress) -> EntityAddress {
        address.with(kind: map.requireOSDRelease >= .nautilus ? .any : .legacy)
    }

    func expireBlocklist() -> Bool {
        pending.expireBlocklist(of: map, at: context.earliestNow)
    }
}
