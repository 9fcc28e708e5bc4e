import CephEncoding
import NIOCore

/// The reply to ``MPoolOp`` (src/messages/MPoolOpReply.h).
package struct MPoolOpReply: PaxosServiceMessage, Equatable {
    package static let type = MessageType.poolOpReply
    package static let access = MessageAccess.nobody

    package var paxos: PaxosServiceHeader
    package var fsid: CephUUID
    /// 0, or a negative error number (as 32 bits).
    package var replyCode: UInt32
    /// The osdmap epoch that contains the change.
    package var epoch: UInt32
    /// The encoded snapshot id, if the operation created one.
    package var response: ByteBuffer?

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), fsid: CephUUID = .zero, replyCode: UInt32 = 0,
        epoch: UInt32 = 0, response: ByteBuffer? = nil
    ) {
        self.paxos = paxos
        self.fsid = fsid
        self.replyCode = replyCode
        self.epoch = epoch
        self.response = response
    }
}

extension MPoolOpReply {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        fsid = try decoder.decode("fsid")
        replyCode = try decoder.decode("replyCode")
        epoch = try decoder.decode("epoch")
        response = try decoder.decode("response_data")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(fsid)
        encoder.integer(replyCode)
        encoder.integer(epoch)
        encoder.encode(response)
        return Self.current
    }
}

extension MPoolOpReply: EnvelopeDescribed {
    func described(tid: UInt64, source: EntityName) -> String {
        let code = Int32(bitPattern: replyCode)
        return "pool_op_reply(tid \(tid) \(ErrorText.text(of: code)) v\(paxos.version))"
    }

    package var description: String { described(tid: 0, source: .unknown) }
}
