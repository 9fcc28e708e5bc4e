import CephCluster
import CephEncoding

/// An NVMe-oF gateway's periodic report of its state (src/messages/MNVMeofGwBeacon.h).
package struct MNVMeofGwBeacon: PaxosServiceMessage, Equatable {
    package static let type = MessageType.nvmeofGatewayBeacon
    package static let headVersion: UInt16 = 2
    package static let compatVersion: UInt16 = 1
    package static let access = MessageAccess.only(.client, "mon", .read)

    package var paxos: PaxosServiceHeader
    package var gateway: String
    package var group: NVMeofMap.GroupKey
    /// The subsystems that the gateway exports; only the changed ones if beacons are differential.
    package var subsystems: [NVMeofSubsystem]
    package var availability: NVMeofGateway.Availability
    /// The epoch of the gateway's osdmap.
    package var osdEpoch: UInt32
    /// The epoch of the gateway's NVMe-oF map.
    package var mapEpoch: UInt32
    /// The beacon's sequence number, counted from 0; since 20.2.
    package var sequence: UInt64
    /// The kind of change to each of the ``subsystems``; since 20.2.
    package var changes: NVMeofSubsystemChanges
    /// False for version 1, which lists all subsystems and has neither ``sequence`` nor ``changes``. A gateway sends that
    /// version until a map allows differences; a gateway of 19.2 always sends it.
    package var isDifferential = true

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), gateway: String = "",
        group: NVMeofMap.GroupKey = NVMeofMap.GroupKey("", ""), subsystems: [NVMeofSubsystem] = [],
        availability: NVMeofGateway.Availability = .created, osdEpoch: UInt32 = 0, mapEpoch: UInt32 = 0,
        sequence: UInt64 = 0, changes: NVMeofSubsystemChanges = NVMeofSubsystemChanges()
    ) {
        self.paxos = paxos
        self.gateway = gateway
        self.group = group
        self.subsystems = subsystems
        self.availability = availability
        self.osdEpoch = osdEpoch
        self.mapEpoch = mapEpoch
        self.sequence = sequence
        self.changes = changes
    }
}

extension MNVMeofGwBeacon {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        gateway = try decoder.decode("gw_id")
        group = NVMeofMap.GroupKey(try decoder.decode("gw_pool"), try decoder.decode("gw_group"))
        subsystems = try decoder.decode("subsystems")
        availability = try decoder.decode("availability")
        osdEpoch = try decoder.decode("last_osd_epoch")
        mapEpoch = try decoder.decode("last_gwmap_epoch")
        isDifferential = version >= 2 && decoder.remaining > 0
        sequence = isDifferential ? try decoder.decode("sequence") : 0
        changes =
            isDifferential && decoder.remaining > 0
            ? try decoder.decode("change_descriptors") : NVMeofSubsystemChanges()
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(gateway)
        encoder.encode(group)
        encoder.encode(subsystems)
        encoder.encode(availability)
        encoder.integer(osdEpoch)
        encoder.integer(mapEpoch)
        guard isDifferential else { return MessageVersion(version: 1, compatible: 1) }
        encoder.integer(sequence)
        encoder.encode(changes)
        return Self.current
    }
}

extension MNVMeofGwBeacon: CustomStringConvertible {
    package var description: String { "nvmeofgwbeacon magic: 0" }
}
