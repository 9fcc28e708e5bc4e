import CephCluster
import CephEncoding

/// An OSD's confirmation that it has stopped serving requests after being marked down
/// (src/messages/MOSDMarkMeDead.h).
package struct MOSDMarkMeDead: PaxosServiceMessage, Equatable {
    package static let type = MessageType.osdMarkMeDead
    package static let access = MessageAccess.only(.osd, "osd", .execute)

    package var paxos: PaxosServiceHeader
    package var fsid: CephUUID
    package var targetOSD: Int32
    package var epoch: UInt32

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), fsid: CephUUID = .zero, targetOSD: Int32 = 0,
        epoch: UInt32 = 0
    ) {
        self.paxos = paxos
        self.fsid = fsid
        self.targetOSD = targetOSD
        self.epoch = epoch
    }
}

extension MOSDMarkMeDead {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        fsid = try decoder.decode("fsid")
        targetOSD = try decoder.decode("target_osd")
        epoch = try decoder.decode("epoch")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(fsid)
        encoder.integer(targetOSD)
        encoder.integer(epoch)
        return Self.current
    }
}

extension MOSDMarkMeDead: CustomStringConvertible {
    package var description: String { "MOSDMarkMeDead(osd.\(targetOSD), epoch \(epoch), fsid=\(fsid))" }
}
