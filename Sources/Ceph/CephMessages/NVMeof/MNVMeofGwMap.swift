import CephCluster
import CephEncoding

/// The ANA groups that a gateway serves, sent to that gateway (src/messages/MNVMeofGwMap.h). An empty map
/// makes the gateway exit.
public struct MNVMeofGwMap: CephMessage, Equatable {
    public static let type = MessageType.nvmeofGatewayMap
    public static let access = MessageAccess.nobody

    /// A gateway's state for one ANA group.
    public struct GroupState: Hashable, Sendable {
        public var isOptimized: Bool
        /// The osdmap epoch that blocklists the clients of the group's previous gateway; 0 for none.
        public var osdEpoch: UInt32

        public init(isOptimized: Bool = false, osdEpoch: UInt32 = 0) {
            self.isOptimized = isOptimized
            self.osdEpoch = osdEpoch
        }
    }

    /// The states of all ANA groups, indexed from 0.
    public struct GroupStates: Hashable, Sendable {
        public var states: [GroupState]
        public init(_ states: [GroupState] = []) { self.states = states }
    }

    public struct Gateway: Hashable, Sendable {
        /// The gateway's own ANA group, counted from 0.
        public var groupID: UInt32 = 0
        public var epoch: UInt32 = 0
        /// The ANA group states, by subsystem name.
        public var subsystems: CephMap<String, GroupStates> = [:]
        public var availability = NVMeofGateway.Availability.created
        /// The sequence number of the last beacon that arrived in order.
        public var sequence: UInt64 = 0
        /// Whether a beacon was missed, so that the next beacon must carry the full state.
        public var mustTellAll = false
        /// Nonzero if beacons are differential, that is, carry only changes.
        public var tellsDifferences: UInt64 = 0

        public init() {}
    }

    public var epoch: UInt32
    public var groups: CephMap<NVMeofMap.GroupKey, CephMap<String, Gateway>>

    public init(
        epoch: UInt32 = 0, groups: CephMap<NVMeofMap.GroupKey, CephMap<String, Gateway>> = [:]
    ) {
        self.epoch = epoch
        self.groups = groups
    }
}

extension MNVMeofGwMap {
    /// 20.2 writes a version and the epoch before the groups.
    public init(from decoder: inout CephDecoder, version: UInt16) throws {
        _ = try decoder.decode("version", as: UInt32.self)
        epoch = try decoder.decode("epoch")
        groups = try decoder.versioned(upTo: 1, named: "gateways by group") { _, body in
            let count = try body.count(minimumSize: 18)
            return CephMap(
                inAnyOrder: try (0..<count).map { _ in
                    let key: NVMeofMap.GroupKey = try body.decode("group")
                    let gateways: CephMap<String, Gateway> = try body.versioned(upTo: 1, named: "gateways") {
                        _, list in try list.decode("gateways")
                    }
                    return (key, gateways)
                })
        }
    }

    public func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(UInt32(1))
        encoder.integer(epoch)
        encoder.versioned(1, compatible: 1) { body in
            body.count(groups.count)
            for (key, gateways) in groups {
                body.encode(key)
                body.versioned(1, compatible: 1) { $0.encode(gateways) }
            }
        }
        return Self.current
    }
}

extension MNVMeofGwMap.Gateway: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 2, named: "NvmeGwClientState") { version, body in
            var gateway = Self()
            gateway.groupID = try body.decode("group_id")
            gateway.epoch = try body.decode("gw_map_epoch")
            gateway.subsystems = try body.versioned(upTo: 2, named: "GwSubsystems") { _, list in
                try list.decode("subsystems")
            }
            gateway.availability = try body.decode("availability")
            guard version >= 2 else { return gateway }
            gateway.sequence = try body.decode("last_beacon_seq_number")
            gateway.mustTellAll = try body.decode("last_beacon_seq_ooo")
            gateway.tellsDifferences = try body.decode("beacon_diff")
            return gateway
        }
    }

    /// The number of ANA groups that gateways from before 19.2.1 expect.
    private static let oldGroupCount = 16

    public func encode(into encoder: inout CephEncoder) {
        let isOld = !encoder.features.contains(.nvmeofHA)
        encoder.versioned(2, compatible: 1) { body in
            body.integer(groupID)
            body.integer(epoch)
            body.versioned(isOld ? 1 : 2, compatible: isOld ? 1 : 2) { list in
                list.encode(
                    subsystems.mapValues { groups in
                        let missing = isOld ? max(0, Self.oldGroupCount - groups.states.count) : 0
                        return MNVMeofGwMap.GroupStates(
                            groups.states + Array(repeating: .init(), count: missing))
                    })
            }
            body.encode(availability)
            body.integer(sequence)
            body.encode(mustTellAll)
            body.integer(tellsDifferences)
        }
    }
}

extension MNVMeofGwMap.GroupStates: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 1, named: "ana_state") { _, body in
            let count = try body.count(minimumSize: 8)
            return Self(
                try (0..<count).map { _ in
                    MNVMeofGwMap.GroupState(
                        isOptimized: try body.decode("state", as: UInt32.self) == 0,
                        osdEpoch: try body.decode("osd_epoch"))
                })
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1) { body in
            body.count(states.count)
            for state in states {
                body.integer(UInt32(state.isOptimized ? 0 : 1))
                body.integer(state.osdEpoch)
            }
        }
    }
}

extension MNVMeofGwMap: CustomStringConvertible {
    public var description: String { "nvmeofgwmap magic: 0" }
}
