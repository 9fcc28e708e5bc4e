import CephCommon
import CephEncoding

/// The later expiries of blocklist entries that were added again. They are stored in `osdmap/blocklist_renewals`.
///
/// The osdmap cannot hold them: Ceph's programs ignore the time in an incremental if the map already has the address. Only
/// monitors remove entries, so no other program needs the later time.
package struct BlocklistRenewals: Equatable, Sendable {
    package static let key = "blocklist_renewals"

    fileprivate struct Renewal: Equatable, Sendable {
        /// The entry's expiry in the osdmap. It identifies the entry, because a ceph-mon may remove the address and add it
        /// again without updating the renewals.
        var listed: UTime
        var expiry: UTime
    }

    /// By address. A range has an address type of its own, so it never equals a single address.
    private var renewals: CephMap<EntityAddress, Renewal> = [:]

    package init() {}

    package var isEmpty: Bool { renewals.isEmpty }

    /// The time at which an entry ends.
    /// - Parameter listed: the entry's expiry in the osdmap.
    package func expiry(of address: EntityAddress, listed: UTime) -> UTime {
        guard let renewal = renewals[address], renewal.listed == listed else { return listed }
        return renewal.expiry
    }

    /// The renewals of the entries in `map`, which is the result of `changes`.
    package func after(_ changes: OSDMap.Incremental, in map: OSDMap) -> BlocklistRenewals {
        var next = self
        next.renewals.removeAll { map.listedExpiry(of: $0.key) != $0.value.listed }
        for (address, expiry) in Array(changes.newBlocklist) + Array(changes.newRangeBlocklist) {
            guard let listed = map.listedExpiry(of: address) else { continue }
            next.renewals[address] = expiry > listed ? Renewal(listed: listed, expiry: expiry) : nil
        }
        return next
    }
}

extension OSDMap {
    /// The expiry that this map lists for an address or a range; nil if it has no such entry.
    package func listedExpiry(of address: EntityAddress) -> UTime? {
        address.kind == .cidr ? rangeBlocklist[address] : blocklist[address]
    }
}

extension BlocklistRenewals.Renewal: CephCodable {
    init(from decoder: inout CephDecoder) throws {
        listed = try decoder.decode("listed")
        expiry = try decoder.decode("expiry")
    }

    func encode(into encoder: inout CephEncoder) {
        encoder.encode(listed)
        encoder.encode(expiry)
    }
}

extension BlocklistRenewals: CephRecord {
    package static let cephTypeName = "blocklist renewals"

    package init(from decoder: inout CephDecoder) throws {
        renewals = try decoder.versioned(upTo: 1) { _, body in try body.decode("renewals") }
    }

    package func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1) { $0.encode(renewals) }
    }

    package func dump(to formatter: inout CephFormatter) {
        formatter.array("renewals") { list in
            for (address, renewal) in renewals {
                list.object("entry") {
                    $0.string("addr", address.description)
                    $0.stream("listed_until", renewal.listed)
                    $0.stream("until", renewal.expiry)
                }
            }
        }
    }
}
