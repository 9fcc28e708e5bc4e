import CephEncoding
import NIOCore

/// A command for one daemon (src/messages/MCommand.h).
public struct MCommand: CommandMessage, EnvelopeDescribed, Equatable {
    public static let name = "command"
    public static let type = MessageType.command
    public static let access = MessageAccess.anyone(further: "`mon` `rwx`, or the command by name")

    public var fsid: CephUUID
    /// The command, as JSON.
    public var command: [String]
    /// The command's input data.
    public var data: ByteBuffer

    public init(
        fsid: CephUUID = .zero, command: [String] = [], data: ByteBuffer = ByteBuffer()
    ) {
        self.fsid = fsid
        self.command = command
        self.data = data
    }
}
