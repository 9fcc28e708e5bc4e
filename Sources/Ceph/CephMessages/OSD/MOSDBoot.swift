import CephCluster
import CephEncoding

/// An OSD's request to be marked up (src/messages/MOSDBoot.h).
package struct MOSDBoot: PaxosServiceMessage, Equatable {
    package static let type = MessageType.osdBoot
    package static let headVersion: UInt16 = 7
    package static let compatVersion: UInt16 = 7
    package static let access = MessageAccess.only(.osd, "osd", .execute)

    package var paxos: PaxosServiceHeader
    package var superblock: OSDSuperblock
    package var heartbeatBackAddresses: EntityAddressVector
    package var clusterAddresses: EntityAddressVector
    /// The epoch in which this OSD process was previously marked up; 0 if it never was.
    package var bootEpoch: UInt32
    package var heartbeatFrontAddresses: EntityAddressVector
    package var metadata: CephMap<String, String>
    package var features: UInt64

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), superblock: OSDSuperblock = OSDSuperblock(),
        heartbeatBackAddresses: EntityAddressVector = EntityAddressVector(),
        clusterAddresses: EntityAddressVector = EntityAddressVector(), bootEpoch: UInt32 = 0,
        heartbeatFrontAddresses: EntityAddressVector = EntityAddressVector(),
        metadata: CephMap<String, String> = [:], features: UInt64 = 0
    ) {
        self.paxos = paxos
        self.superblock = superblock
        self.heartbeatBackAddresses = heartbeatBackAddresses
        self.clusterAddresses = clusterAddresses
        self.bootEpoch = bootEpoch
        self.heartbeatFrontAddresses = heartbeatFrontAddresses
        self.metadata = metadata
        self.features = features
    }
}

extension MOSDBoot {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        superblock = try decoder.decode("sb")
        // Before Nautilus this was a single address, which the vector's decoder also accepts.
        heartbeatBackAddresses = try decoder.decode("hb_back_addrs")
        clusterAddresses = version >= 2 ? try decoder.decode("cluster_addrs") : EntityAddressVector()
        bootEpoch = version >= 3 ? try decoder.decode("boot_epoch") : 0
        heartbeatFrontAddresses = version >= 4 ? try decoder.decode("hb_front_addrs") : EntityAddressVector()
        metadata = version >= 5 ? try decoder.decode("metadata") : [:]
        features = version >= 6 ? try decoder.decode("osd_features") : 0
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        let isNautilus = encoder.features.contains(.serverNautilus)
        encoder.encode(paxos)
        encoder.encode(superblock)
        encoder.addresses(heartbeatBackAddresses)
        encoder.addresses(clusterAddresses)
        encoder.integer(bootEpoch)
        encoder.addresses(heartbeatFrontAddresses)
        encoder.encode(metadata)
        encoder.integer(features)
        return isNautilus ? Self.current : MessageVersion(version: 6, compatible: 6)
    }
}

extension MOSDBoot: CustomStringConvertible {
    package var description: String {
        "osd_boot(osd.\(superblock.whoami) booted \(bootEpoch) features \(features) v\(paxos.version))"
    }
}
