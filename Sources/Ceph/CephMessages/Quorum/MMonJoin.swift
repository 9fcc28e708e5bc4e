import CephCluster
import CephEncoding

/// A monitor's request to be added to the monmap (src/messages/MMonJoin.h).
package struct MMonJoin: PaxosServiceMessage, Equatable {
    package static let type = MessageType.monJoin
    package static let headVersion: UInt16 = 3
    package static let compatVersion: UInt16 = 2
    package static let access = MessageAccess.only(.mon, "mon", .all)

    package var paxos: PaxosServiceHeader
    package var fsid: CephUUID
    package var name: String
    package var addresses: EntityAddressVector
    /// The monitor's CRUSH location for stretch mode, as bucket names by bucket type.
    package var crushLocation: CephMap<String, String>
    /// Whether ``crushLocation`` replaces what the monmap has.
    package var forceLocation: Bool

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), fsid: CephUUID = .zero, name: String = "",
        addresses: EntityAddressVector = EntityAddressVector(), crushLocation: CephMap<String, String> = [:],
        forceLocation: Bool = false
    ) {
        self.paxos = paxos
        self.fsid = fsid
        self.name = name
        self.addresses = addresses
        self.crushLocation = crushLocation
        self.forceLocation = forceLocation
    }
}

extension MMonJoin {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        fsid = try decoder.decode("fsid")
        name = try decoder.decode("name")
        if version <= 1 {
            addresses = EntityAddressVector([try decoder.decode("addr")])
        } else {
            addresses = try decoder.decode("addrs")
        }
        crushLocation = version >= 3 ? try decoder.decode("crush_loc") : [:]
        forceLocation = version >= 3 ? try decoder.decode("force_loc") : false
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(fsid)
        encoder.encode(name)
        guard encoder.features.contains(.serverNautilus) else {
            encoder.encode(addresses.legacy ?? EntityAddress())
            return MessageVersion(version: 1, compatible: 1)
        }
        encoder.encode(addresses)
        encoder.encode(crushLocation)
        encoder.encode(forceLocation)
        return Self.current
    }
}

extension MMonJoin: CustomStringConvertible {
    package var description: String {
        "mon_join(\(name) \(addresses) \(crushLocation.streamText))"
    }
}
