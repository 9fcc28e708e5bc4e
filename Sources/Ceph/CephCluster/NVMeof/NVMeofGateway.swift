import CephEncoding

/// One NVMe-oF gateway as the monitors know it (src/mon/NVMeofGwTypes.h).
///
/// Namespaces are spread over ANA groups; each gateway owns one, and takes over the group of a gateway that
/// has failed.
public struct NVMeofGateway: Hashable, Sendable {
    public struct Availability: RawRepresentable, Hashable, Sendable {
        public let rawValue: UInt32
        public init(rawValue: UInt32) { self.rawValue = rawValue }

        public static let created = Availability(rawValue: 0)
        public static let available = Availability(rawValue: 1)
        public static let unavailable = Availability(rawValue: 2)
        public static let deleting = Availability(rawValue: 3)
    }

    /// A gateway's state for one ANA group.
    public struct GroupState: RawRepresentable, Hashable, Sendable {
        public let rawValue: UInt32
        public init(rawValue: UInt32) { self.rawValue = rawValue }

        public static let standby = GroupState(rawValue: 1)
        public static let active = GroupState(rawValue: 2)
        /// The gateway owns the group and is waiting for its failback.
        public static let awaitsReturn = GroupState(rawValue: 3)
        /// The gateway has taken over the group and is about to fail it back.
        public static let returns = GroupState(rawValue: 4)
        /// The gateway takes the group over as soon as it knows that the clients of the old gateway are blocklisted.
        public static let awaitsBlocklist = GroupState(rawValue: 5)
    }

    /// The state of blocklisting a failed gateway's clients, which must finish before another gateway takes
    /// over.
    public struct Blocklisting: Hashable, Sendable {
        public var osdEpoch: UInt32
        public var isFailover: UInt32

        public init(osdEpoch: UInt32 = 0, isFailover: UInt32 = 1) {
            self.osdEpoch = osdEpoch
            self.isFailover = isFailover
        }
    }

    /// The operator's settings for a gateway, since 20.2.
    public struct Administration: Hashable, Sendable {
        public var isDisabled = false
        /// The gateway's location, such as a site or rack.
        public var location = ""
        /// The last reported change of each of the gateway's ``NVMeofGateway/subsystems``, in the same order.
        public var subsystemChanges = NVMeofSubsystemChanges()

        public init() {}
    }

    /// The gateway's own ANA group, counted from 0. Command output counts from 1.
    public var groupID: UInt32 = 0
    public var states: CephMap<UInt32, GroupState> = [:]
    public var availability: Availability = .created
    public var hasStarted = false
    /// Whether the gateway knows the newest map.
    public var isUpToDate = false
    public var subsystems: [NVMeofSubsystem] = []
    public var blocklistings: CephMap<UInt32, Blocklisting> = [:]
    public var nonces: CephMap<UInt32, [String]> = [:]
    public var addresses = EntityAddressVector()
    public var beaconIndex: UInt16 = 0
    public var administration = Administration()

    public init() {}
}

extension NVMeofGateway: CephEncodable {
    init(version: UInt8, from body: inout CephDecoder) throws {
        groupID = try body.decode("ana_grp_id")
        states = try body.decode("sm_state")
        availability = try body.decode("availability")
        hasStarted = try body.decode("performed_full_startup", as: UInt16.self) != 0
        isUpToDate = try body.decode("last_gw_map_epoch_valid", as: UInt16.self) != 0
        subsystems = try body.decode("subsystems")
        blocklistings = try body.decode("blocklist_data")
        nonces = try body.decode("nonce_map")
        guard version >= 3 else { return }
        addresses = try body.decode("addr_vect")
        beaconIndex = try body.decode("beacon_index")
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.integer(groupID)
        encoder.encode(states)
        encoder.encode(availability)
        encoder.integer(UInt16(hasStarted ? 1 : 0))
        encoder.integer(UInt16(isUpToDate ? 1 : 0))
        encoder.encode(subsystems)
        encoder.encode(blocklistings)
        encoder.encode(nonces)
        encoder.encode(addresses)
        encoder.integer(beaconIndex)
    }
}

extension NVMeofGateway.Availability: CephCodable, CustomStringConvertible {
    public init(from decoder: inout CephDecoder) throws { rawValue = try decoder.integer() }
    public func encode(into encoder: inout CephEncoder) { encoder.integer(rawValue) }

    public var description: String {
        let names = ["CREATED", "AVAILABLE", "UNAVAILABLE", "DELETING"]
        return names.indices.contains(Int(rawValue)) ? names[Int(rawValue)] : "Invalid \(rawValue) "
    }
}

extension NVMeofGateway.GroupState: CephCodable, CustomStringConvertible {
    public init(from decoder: inout CephDecoder) throws { rawValue = try decoder.integer() }
    public func encode(into encoder: inout CephEncoder) { encoder.integer(rawValue) }

    public var description: String {
        let names = [
            "IDLE", "STANDBY", "ACTIVE", "OWNER_FAILBACK_PREPARED", "WAIT_FAILBACK_PREPARED",
            "WAIT_BLOCKLIST_CMPL",
        ]
        return names.indices.contains(Int(rawValue)) ? names[Int(rawValue)] : "Invalid \(rawValue)"
    }
}

extension NVMeofGateway.Blocklisting: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        osdEpoch = try decoder.decode("osd_epoch")
        isFailover = try decoder.decode("is_failover")
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.integer(osdEpoch)
        encoder.integer(isFailover)
    }
}

extension NVMeofGateway.Administration: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        isDisabled = try decoder.decode("gw_admin_state")
        location = try decoder.decode("location")
        subsystemChanges = try decoder.decode("subsystem changes")
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.encode(isDisabled)
        encoder.encode(location)
        encoder.encode(subsystemChanges)
    }
}
