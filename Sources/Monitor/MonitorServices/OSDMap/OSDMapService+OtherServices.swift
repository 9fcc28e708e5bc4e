import CephEncoding
import CephPlacement

/// The blocklist, for the services that fence their failed daemons.
protocol OSDBlocklist: WriteableService {
    /// Whether the osdmap is writeable, and not frozen because the store is outdated.
    var acceptsChanges: Bool { get }

    /// Makes the current request wait until the osdmap is writeable, and refuses it if the osdmap is frozen.
    func mustAcceptChanges() throws

    /// Blocklists addresses in the same Paxos value as the pending state of `service`.
    /// - Returns: the epoch from which the addresses are blocklisted.
    @discardableResult
    func blocklist(_ addresses: EntityAddressVector, until: UTime, with service: any WriteableService)
        -> UInt32

    /// Runs a command of another service. If the command throws, its changes to the osdmap are dropped.
    func atomically<Value>(_ command: () throws -> Value) throws -> Value
}

extension OSDMapService: OSDBlocklist {
    var acceptsChanges: Bool { isWriteable && !storeGuard.isFrozen }

    func mustAcceptChanges() throws {
        if let refusal = storeGuard.refusal { throw refusal }
        try mustBeWriteable()
    }

    /// For commands of other services that validate against the committed pools, and then change them.
    func mustHaveSettledPools() throws {
        try mustAcceptChanges()
        if pending.incremental.changesPools { throw drafts.nextRound() }
    }

    func atomically<Value>(_ command: () throws -> Value) throws -> Value {
        try drafts.apply(mayWait: false, command)
    }

    /// Makes a change that any epoch can hold, and commits it together with the pending state of `service`.
    func add(with service: any WriteableService, _ edit: (inout OSDMapDraft) -> Void) {
        drafts.add(edit) { self.proposeTogether(with: service) }
    }

    @discardableResult
    func blocklist(_ addresses: EntityAddressVector, until: UTime, with service: any WriteableService)
        -> UInt32
    {
        let entries = addresses.addresses.map(blocklistForm).map {
            (address: $0, expiry: expiries.expiry(of: $0, requested: until))
        }
        add(with: service) { draft in
            for entry in entries { draft.blocklist(entry.address, until: entry.expiry) }
        }
        return pending.epoch
    }

    func blocklistForm(of address: EntityAddress) -> EntityAddress {
        address.with(kind: pending.next.requireOSDRelease >= .nautilus ? .any : .legacy)
    }
}
