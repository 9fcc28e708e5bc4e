import CephEncoding
import NIOCore

/// A command for the monitors (src/messages/MMonCommand.h).
package struct MMonCommand: PaxosServiceMessage, Equatable {
    package static let type = MessageType.monCommand
    package static let access = MessageAccess.anyone(further: "what the command needs")

    package var paxos: PaxosServiceHeader
    package var fsid: CephUUID
    /// The command as JSON, usually in one string. Several strings are concatenated.
    package var command: [String]
    /// The command's input data, such as a map, a keyring or a key's value.
    package var data: ByteBuffer

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), fsid: CephUUID = .zero, command: [String] = [],
        data: ByteBuffer = ByteBuffer()
    ) {
        self.paxos = paxos
        self.fsid = fsid
        self.command = command
        self.data = data
    }
}

extension MMonCommand {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        fsid = try decoder.decode("fsid")
        command = try decoder.decode("cmd")
        data = ByteBuffer()
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(fsid)
        encoder.encode(command)
        return Self.current
    }
}

extension MMonCommand: CustomStringConvertible {
    /// A summary for logs. It omits the values of options and config keys, which may be secrets.
    package var description: String {
        let words = CommandText.redacted(command) ?? command.joined(separator: " ")
        return "mon_command(\(words) v \(paxos.version))"
    }
}
