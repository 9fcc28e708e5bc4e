import CephCommands
import CephCommon
import CephEncoding

/// The output format of a reply.
package struct ReplyFormat: Sendable {
    /// The requested style; nil for plain text.
    var style: CephFormatter.Style?
    /// The release whose output format the reply uses.
    var release: CephRelease

    package init(style: CephFormatter.Style?, release: CephRelease) {
        (self.style, self.release) = (style, release)
    }

    /// Output in the requested format, or in `fallback` where that is plain text.
    func formatted(
        _ fallback: CephFormatter.Style, _ body: (inout CephFormatter) throws -> Void
    ) rethrows -> CommandReply {
        var formatter = CephFormatter(style ?? fallback, release: release)
        try body(&formatter)
        return CommandReply(output: formatter.output)
    }

    /// Output in the requested format, or the plain text.
    func reply(
        plain: @autoclosure () throws -> String, _ body: (inout CephFormatter) throws -> Void
    ) rethrows -> CommandReply {
        guard let style else { return CommandReply(text: try plain()) }
        return try formatted(style, body)
    }
}
