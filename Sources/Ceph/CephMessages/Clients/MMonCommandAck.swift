import CephEncoding
import NIOCore

/// The reply to ``MMonCommand`` (src/messages/MMonCommandAck.h).
package struct MMonCommandAck: PaxosServiceMessage, Equatable {
    package static let type = MessageType.monCommandAck
    package static let access = MessageAccess.nobody

    package var paxos: PaxosServiceHeader
    /// 0, or a negative error number.
    package var result: Int32
    /// The status or error message for the user.
    package var resultString: String
    /// The command that this message replies to.
    package var command: [String]
    /// The command's output.
    package var data: ByteBuffer

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), result: Int32 = 0, resultString: String = "",
        command: [String] = [], data: ByteBuffer = ByteBuffer()
    ) {
        self.paxos = paxos
        self.result = result
        self.resultString = resultString
        self.command = command
        self.data = data
    }
}

extension MMonCommandAck {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        result = try decoder.decode("r")
        resultString = try decoder.decode("rs")
        command = try decoder.decode("cmd")
        data = ByteBuffer()
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.integer(result)
        encoder.encode(resultString)
        encoder.encode(command)
        return Self.current
    }
}

extension MMonCommandAck: CustomStringConvertible {
    /// A summary for logs. It omits the values of options and config keys, which may be secrets.
    package var description: String {
        let words = CommandText.redacted(command) ?? command.streamText
        return "mon_command_ack(\(words)=\(result) \(resultString) v\(paxos.version))"
    }
}
