import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephMessages
import NIOCore

/// One invocation of a command: its arguments, its sender, and the means to reply.
package struct CommandCall {
    let context: ServiceContext
    package let arguments: CommandArguments
    /// The request that carried the command, or that was created for a caller in this process.
    package let request: Request

    package init(context: ServiceContext, arguments: CommandArguments, request: Request) {
        self.context = context
        self.arguments = arguments
        self.request = request
    }

    package var prefix: String { arguments.prefix }
    package var session: Session { request.session }
    /// The release whose output format the reply uses.
    package var release: CephRelease { context.release }
    /// The input data sent with the command (`-i FILE`).
    package var input: ByteBuffer { request.message.body.data }

    /// The requested output format; nil for plain text.
    package var style: CephFormatter.Style? {
        guard case .string(let name)? = arguments["format"] else { return nil }
        return CephFormatter.Style(rawValue: name)
    }

    var form: ReplyFormat { ReplyFormat(style: style, release: release) }

    /// Output in the requested format, or in `fallback` where that is plain text.
    package func formatted(
        _ fallback: CephFormatter.Style, _ body: (inout CephFormatter) throws -> Void
    ) rethrows -> CommandReply {
        try form.formatted(fallback, body)
    }

    /// Output in the requested format, or the plain text.
    package func reply(
        plain: @autoclosure () throws -> String, _ body: (inout CephFormatter) throws -> Void
    ) rethrows -> CommandReply {
        try form.reply(plain: try plain(), body)
    }

    /// Replies to a command whose handler returned `.later`. Only the first call has an effect.
    package func reply(_ reply: CommandReply) { context.emit(.commandReply(reply, to: request)) }

    /// Makes the command wait until this monitor is in a quorum.
    package func requireQuorum() throws(Retry) { if !context.quorum.isFormed { throw .whenInQuorum } }

    /// Whether the session's caps allow this command.
    package func isAllowed(module: String, needs: CapPermissions) -> Bool {
        if session.caps.isUnlimited { return true }
        return session.caps.isCapable(
            session.authName, service: module, command: prefix, arguments: capabilityArguments, needs: needs,
            peer: session.socketAddress)
    }

    /// The arguments as capabilities compare them (`_generate_command_map`).
    private var capabilityArguments: [String: String] {
        var texts: [String: String] = [:]
        for (name, value) in arguments.values {
            if name == "caps", case .strings(let caps) = value, caps.count % 2 == 0 {
                for pair in stride(from: 0, to: caps.count, by: 2) {
                    texts["caps_\(caps[pair])"] = caps[pair + 1]
                }
            } else {
                texts[name] = value.text
            }
        }
        return texts
    }
}

extension ByteBuffer {
    /// Reply data with the line ending that Ceph gives output collected in a stream
    /// (``CephFormatter/streamed(_:)``).
    package static func streamed(_ text: String) -> ByteBuffer {
        ByteBuffer(bytes: CephFormatter.streamed(text.cephBytes))
    }
}

extension CommandCall {
    /// Output in the requested format, or in JSON where that is plain text.
    package func text(_ fallback: CephFormatter.Style = .jsonPretty, _ body: (inout CephFormatter) -> Void)
        -> String
    {
        var formatter = CephFormatter(style ?? fallback, release: release)
        body(&formatter)
        return formatter.text
    }
}
