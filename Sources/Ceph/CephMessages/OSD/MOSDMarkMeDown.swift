import CephCluster
import CephEncoding

/// An OSD's request to be marked down because it is shutting down (src/messages/MOSDMarkMeDown.h).
package struct MOSDMarkMeDown: PaxosServiceMessage, Equatable {
    package static let type = MessageType.osdMarkMeDown
    package static let headVersion: UInt16 = 4
    package static let compatVersion: UInt16 = 3
    package static let access = MessageAccess.only(.osd, "osd", .execute)

    package var paxos: PaxosServiceHeader
    package var fsid: CephUUID
    package var targetOSD: Int32
    package var targetAddresses: EntityAddressVector
    /// The sender's osdmap epoch.
    package var epoch: UInt32
    /// Whether the OSD waits for an acknowledgment, which has the same message type.
    package var requestAck: Bool
    /// Whether the OSD guarantees that it serves no more requests.
    package var downAndDead: Bool

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), fsid: CephUUID = .zero, targetOSD: Int32 = 0,
        targetAddresses: EntityAddressVector = EntityAddressVector(), epoch: UInt32 = 0,
        requestAck: Bool = false, downAndDead: Bool = false
    ) {
        self.paxos = paxos
        self.fsid = fsid
        self.targetOSD = targetOSD
        self.targetAddresses = targetAddresses
        self.epoch = epoch
        self.requestAck = requestAck
        self.downAndDead = downAndDead
    }
}

extension MOSDMarkMeDown {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        fsid = try decoder.decode("fsid")
        if version < 3 {
            let target: EntityInstance = try decoder.decode("target")
            targetOSD = Int32(truncatingIfNeeded: target.first.number)
            targetAddresses = EntityAddressVector([target.second])
        } else {
            targetOSD = try decoder.decode("target_osd")
            targetAddresses = try decoder.decode("target_addrs")
        }
        epoch = try decoder.decode("epoch")
        requestAck = try decoder.decode("request_ack")
        downAndDead = version >= 4 ? try decoder.decode("down_and_dead") : false
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        let isNautilus = encoder.features.contains(.serverNautilus)
        encoder.encode(paxos)
        encoder.encode(fsid)
        if isNautilus {
            encoder.integer(targetOSD)
            encoder.encode(targetAddresses)
        } else {
            encoder.encode(EntityName(.osd, Int64(targetOSD)))
            encoder.encode(targetAddresses.legacy ?? EntityAddress())
        }
        encoder.integer(epoch)
        encoder.encode(requestAck)
        if isNautilus { encoder.encode(downAndDead) }
        return isNautilus ? Self.current : MessageVersion(version: 2, compatible: 2)
    }
}

extension MOSDMarkMeDown: CustomStringConvertible {
    package var description: String {
        "MOSDMarkMeDown(request_ack=\(requestAck ? 1 : 0), down_and_dead=\(downAndDead ? 1 : 0)"
            + ", osd.\(targetOSD), \(targetAddresses), fsid=\(fsid))"
    }
}
