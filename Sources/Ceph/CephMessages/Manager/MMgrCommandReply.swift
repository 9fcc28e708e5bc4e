import CephEncoding
import NIOCore

/// The reply to ``MMgrCommand`` (src/messages/MMgrCommandReply.h).
public struct MMgrCommandReply: CommandReplyMessage, EnvelopeDescribed, Equatable {
    public static let name = "mgr_command_reply"
    public static let type = MessageType.mgrCommandReply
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
