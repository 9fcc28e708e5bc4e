import CephEncoding
import NIOCore

/// The reply to ``MMgrCommand`` (src/messages/MMgrCommandReply.h).
package struct MMgrCommandReply: CommandReplyMessage, EnvelopeDescribed, Equatable {
    package static let name = "mgr_command_reply"
    package static let type = MessageType.mgrCommandReply
    package static let access = MessageAccess.nobody

    /// 0, or a negative error number.
    package var result: Int32
    package var resultString: String
    /// The command's output.
    package var data: ByteBuffer

    package init(
        result: Int32 = 0, resultString: String = "", data: ByteBuffer = ByteBuffer()
    ) {
        self.result = result
        self.resultString = resultString
        self.data = data
    }
}
