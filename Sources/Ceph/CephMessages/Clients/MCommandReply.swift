import CephEncoding
import NIOCore

/// The reply to ``MCommand`` (src/messages/MCommandReply.h).
public struct MCommandReply: CommandReplyMessage, EnvelopeDescribed, Equatable {
    public static let name = "command_reply"
    public static let type = MessageType.commandReply
    public static let access = MessageAccess.nobody

    /// 0, or a negative error number.
    public var result: Int32
    public var resultString: String
    /// The command's output.
    public var data: ByteBuffer

    public init(
        result: Int32 = 0, resultString: String = "", data: ByteBuffer = ByteBuffer()
    ) {
        self.result = result
        self.resultString = resultString
        self.data = data
    }
}
