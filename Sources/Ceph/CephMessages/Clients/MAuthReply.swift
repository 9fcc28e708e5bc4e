import CephEncoding
import NIOCore

/// The reply to ``MAuth`` (src/messages/MAuthReply.h).
package struct MAuthReply: CephMessage, Equatable {
    package static let type = MessageType.authReply
    package static let access = MessageAccess.nobody

    package var protocolNumber: UInt32
    /// 0, or a negative error number.
    package var result: Int32
    /// The global id assigned to the client.
    package var globalID: UInt64
    package var resultPayload: ByteBuffer
    package var resultMessage: String

    package init(
        protocolNumber: UInt32 = 0, result: Int32 = 0, globalID: UInt64 = 0,
        resultPayload: ByteBuffer = ByteBuffer(), resultMessage: String = ""
    ) {
        self.protocolNumber = protocolNumber
        self.result = result
        self.globalID = globalID
        self.resultPayload = resultPayload
        self.resultMessage = resultMessage
    }
}

extension MAuthReply {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        protocolNumber = try decoder.decode("protocol")
        result = try decoder.decode("result")
        globalID = try decoder.decode("global_id")
        resultPayload = try decoder.decode("result_bl")
        resultMessage = try decoder.decode("result_msg")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(protocolNumber)
        encoder.integer(result)
        encoder.integer(globalID)
        encoder.encode(resultPayload)
        encoder.encode(resultMessage)
        return Self.current
    }
}

extension MAuthReply: CustomStringConvertible {
    package var description: String {
        let message = resultMessage.isEmpty ? "" : ": \(resultMessage)"
        return "auth_reply(proto \(protocolNumber) \(result) \(ErrorText.text(of: result))\(message))"
    }
}
