import CephEncoding
import NIOCore

/// A command for the manager (src/messages/MMgrCommand.h).
package struct MMgrCommand: CommandMessage, EnvelopeDescribed, Equatable {
    package static let name = "mgr_command"
    package static let type = MessageType.mgrCommand
    package static let access = MessageAccess.nobody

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
