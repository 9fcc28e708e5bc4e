import CephEncoding
import NIOCore

/// A command for one daemon (src/messages/MCommand.h).
package struct MCommand: CommandMessage, EnvelopeDescribed, Equatable {
    package static let name = "command"
    package static let type = MessageType.command
    package static let access = MessageAccess.anyone(further: "`mon` `rwx`, or the command by name")

    package var fsid: CephUUID
    /// The command, as JSON.
    package var command: [String]
    /// The command's input data.
    package var data: ByteBuffer

    package init(
        fsid: CephUUID = .zero, command: [String] = [], data: ByteBuffer = ByteBuffer()
    ) {
        self.fsid = fsid
        self.command = command
        self.data = data
    }
}
