import CephEncoding
import CephMessages
import CephTypes
import NIOCore

/// One command that somebody gave: arguments, who asks, and the way back.
public struct CommandCall {
    public unowned let monitor: Monitor
    public let arguments: CommandArguments
    /// The message that it came in, or that was made for a caller in this process.
    public let request: Request

    public var prefix: String { arguments.prefix }
    public var session: Session { request.session }
    /// The release in whose form the answer is.
    public var level: CephRelease { monitor.level }
    /// The bulk data that came with it (`-i FILE`).
    public var input: ByteBuffer { request.message.body.data }

    /// The requested output format; nil for plain text.
    public var style: CephFormatter.Style? {
        guard case .string(let name)? = arguments["format"] else { return nil }
        return CephFormatter.Style(rawValue: name)
    }

    var form: AnswerForm { AnswerForm(style: style, level: level) }

    /// Output in the requested format, or in `fallback` where that is plain text.
    public func formatted(
        _ fallback: CephFormatter.Style, _ body: (inout CephFormatter) throws -> Void
    ) rethrows -> CommandReply {
        try form.formatted(fallback, body)
    }

    /// Output in the requested format, or the plain text.
    public func reply(
        plain: @autoclosure () throws -> String, _ body: (inout CephFormatter) throws -> Void
    ) rethrows -> CommandReply {
        try form.reply(plain: try plain(), body)
    }

    /// Answers what a handler has kept; once, later calls do nothing.
    public func reply(_ answer: CommandReply) { monitor.reply(to: request, answer) }

    /// Whether the session's capabilities allow it.
    func isAllowed(module: String, needs: CapPermissions) -> Bool {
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
