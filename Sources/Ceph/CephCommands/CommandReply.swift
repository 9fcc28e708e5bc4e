import CephEncoding
import NIOCore

/// The reply to a command: the result, status text and data of `MMonCommandAck`.
package struct CommandReply: Equatable, Sendable {
    /// 0, or a negative error number.
    package var code: Int32
    /// The status message, which `ceph` prints to standard error.
    package var status: String
    /// Data, which `ceph` prints to standard output and programs parse.
    package var output: ByteBuffer

    package init(code: Int32 = 0, status: String = "", output: ByteBuffer = ByteBuffer()) {
        self.code = code
        self.status = status
        self.output = output
    }

    package init(status: String = "", text: String) {
        self.init(status: status, output: ByteBuffer(bytes: text.cephBytes))
    }

    package init(_ error: CommandError) {
        self.init(code: error.code, status: error.status, output: error.output)
    }
}
