import CephCommon
import CephEncoding

/// `mon_info_t`: one monitor of a ``MonMap``.
public struct MonInfo: Hashable, Sendable {
    /// The monitor's name without its type: `a` for `mon.a`.
    public var name: String
    public var publicAddresses: EntityAddressVector
    /// The priority for clients, which try the lowest number first.
    public var priority: UInt16
    /// The weight by which clients choose among monitors of equal priority.
    public var weight: UInt16
    /// The monitor's CRUSH location, such as `datacenter` to `dc1`.
    public var crushLocation: CephMap<String, String>
    /// The time when the monitor was added; zero if it was added before 20.2.
    public var added: UTime = .zero
    public var unknownTail = UnknownTail.none

    public init(
        name: String = "", publicAddresses: EntityAddressVector = EntityAddressVector(),
        priority: UInt16 = 0,
        weight: UInt16 = 0, crushLocation: CephMap<String, String> = [:]
    ) {
        self.name = name
        self.publicAddresses = publicAddresses
        self.priority = priority
        self.weight = weight
        self.crushLocation = crushLocation
    }
}

extension MonInfo: CephRecord, TailKeeping {
    public static let cephTypeName = "mon_info_t"

    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: Self.versions.newest, named: Self.cephTypeName) {
            version, body in
            var info = MonInfo(
                name: try body.decode("name"), publicAddresses: try body.decode("public_addrs"))
            if version >= 2 { info.priority = try body.decode("priority") }
            if version >= 4 { info.weight = try body.decode("weight") }
            if version >= 5 { info.crushLocation = try body.decode("crush_loc") }
            if version >= 6 { info.added = try body.decode("time_added") }
            return info
        }
    }

    /// Readers from before nautilus get version 2, including fields that they skip, because Ceph writes those too.
    public func encode(into encoder: inout CephEncoder) {
        let hasNewerFields = !added.isZero || unknownTail.isNewer(than: Self.versions)
        encoder.keepingFields(of: .squid, if: hasNewerFields) { encodeFields(into: &$0) }
    }

    private func encodeFields(into encoder: inout CephEncoder) {
        let isModern = encoder.features.contains(.serverNautilus)
        encoder.versioned(isModern ? Self.versions[encoder.level] : 2, compatible: 1, tail: unknownTail) {
            body in
            body.encode(name)
            if isModern {
                body.encode(publicAddresses)
            } else {
                body.encode(legacyAddress)
            }
            body.integer(priority)
            body.encode(weight, since: .octopus)
            body.encode(crushLocation, since: .pacific)
            body.encode(added, since: .squid)
        }
    }

    /// The address for readers from before Nautilus. A monitor without msgr v1 gets its first address, relabelled as
    /// v1, because these readers abort if several monitors have a blank address.
    var legacyAddress: EntityAddress {
        var address = publicAddresses.legacyOrFront
        address.rawKind = EntityAddress.Kind.legacy.rawValue
        return address
    }

    private static let versions: RecordVersions = [
        .nautilus: 3, .octopus: 4, .pacific: 5, .squid: 6,
    ]

    public func dump(to formatter: inout CephFormatter) {
        formatter.string("name", name)
        formatter.dump("public_addrs", publicAddresses)
        // Tools from before nautilus expect a single address.
        let single = publicAddresses.legacyOrFront.legacyDescription
        formatter.string("addr", single)
        formatter.string("public_addr", single)
        formatter.int("priority", priority)
        formatter.int("weight", weight)
        guard formatter.release >= .squid else {
            return formatter.stream("crush_location", crushLocation.streamText)
        }
        formatter.string("time_added", added.clockDescription)
        formatter.array("crush_location") { list in
            for (key, value) in crushLocation {
                list.object("pair") {
                    $0.string("key", key)
                    $0.string("val", value)
                }
            }
        }
    }
}

extension MonInfo: CustomStringConvertible {
    /// `mon.a addrs [v2:…] priority 0 weight 0 crush location {}`
    public var description: String {
        "mon.\(name) addrs \(publicAddresses) priority \(priority) weight \(weight)"
            + " crush location \(crushLocation.streamText)"
    }
}
