import CephEncoding
import NIOCore

/// A command for the manager (src/messages/MMgrCommand.h).
public struct MMgrCommand: CommandMessage, EnvelopeDescribed, Equatable {
    public static let name = "mgr_command"
    public static let type = MessageType.mgrCommand
    public static let access = MessageAccess.nobody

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
