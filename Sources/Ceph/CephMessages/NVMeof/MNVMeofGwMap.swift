import CephCluster
import CephEncoding

/// The ANA groups that a gateway serves, sent to that gateway (src/messages/MNVMeofGwMap.h). An empty map
/// makes the gateway exit.
package struct MNVMeofGwMap: CephMessage, Equatable {
    package static let type = MessageType.nvmeofGatewayMap
    package static let access = MessageAccess.nobody

    /// A gateway's state for one ANA group.
    package struct GroupState: Hashable, Sendable {
        package var isOptimized: Bool
        /// The osdmap epoch that blocklists the clients of the group's previous gateway; 0 for none.
        package var osdEpoch: UInt32

        package init(isOptimized: Bool = false, osdEpoch: UInt32 = 0) {
            self.isOptimized = isOptimized
            self.osdEpoch = osdEpoch
        }
    }

    /// The states of all ANA groups, indexed from 0.
    package struct GroupStates: Hashable, Sendable {
        package var states: [GroupState]
        package init(_ states: [GroupState] = []) { self.states = states }
    }

    package struct Gateway: Hashable, Sendable {
        /// The gateway's own ANA group, counted from 0.
        package var groupID: UInt32 = 0
        package var epoch: UInt32 = 0
        /// The ANA group states, by subsystem name.
        package var subsystems: CephMap<String, GroupStates> = [:]
        package var availability = NVMeofGateway.Availability.created
        /// The sequence number of the last beacon that arrived in order.
        package var sequence: UInt64 = 0
        /// Whether a beacon was missed, so that the next beacon must carry the full state.
        package var mustTellAll = false
        /// Nonzero if beacons are differential, that is, carry only changes.
        package var tellsDifferences: UInt64 = 0

        package init() {}
    }

    package var epoch: UInt32
    package var groups: CephMap<NVMeofMap.GroupKey, CephMap<String, Gateway>>

    package init(
        epoch: UInt32 = 0, groups: CephMap<NVMeofMap.GroupKey, CephMap<String, Gateway>> = [:]
    ) {
        self.epoch = epoch
        self.groups = groups
    }
}

extension MNVMeofGwMap {
    /// 20.2 writes a version and the epoch before the groups.
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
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

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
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
    package init(from decoder: inout CephDecoder) throws {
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

    package func encode(into encoder: inout CephEncoder) {
        let isOld = !encoder.features.contains(.nvmeofHA)
        encoder.versioned(2, compatible: 1) { body in
            body.integer(groupID)
            body.integer(epoch)
            body.versioned(isOld ? 1 : 2, compatible: isOld ? 1 : 2) { list in
                list.encode(
                    subsystems.mapValues { groups in
                        guard isOld else { return groups }
                        let padded = groups.states + Array(repeating: .init(), count: Self.oldGroupCount)
                        return MNVMeofGwMap.GroupStates(Array(padded.prefix(Self.oldGroupCount)))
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
    package init(from decoder: inout CephDecoder) throws {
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

    package func encode(into encoder: inout CephEncoder) {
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
    package var description: String { "nvmeofgwmap magic: 0" }
}
