import CephCommon
import NIOCore

/// A group of members of the top-level object in a long reply.
package enum DocumentPart {
    /// Written on the monitor's thread, from its state.
    case small((inout CephFormatter) -> Void)
    /// Written on any thread, from a copy of a large map.
    case large(@Sendable (inout CephFormatter) -> Void)
}

extension [DocumentPart] {
    /// Renders the small parts now, and returns a closure that renders the whole document on any thread. Only
    /// JSON can be assembled from parts; the other formats are rarely used and are rendered at once.
    package func writer(named name: String, _ form: ReplyFormat) -> @Sendable () -> ByteBuffer {
        let style = form.style ?? .json
        guard style == .json || style == .jsonPretty else {
            var formatter = CephFormatter(style, release: form.release)
            formatter.object(name) { for part in self { part.write(to: &$0) } }
            let text = formatter.output
            return { text }
        }
        let writers = map { part -> @Sendable (inout CephFormatter) -> Void in
            switch part {
            case .large(let write): return write
            case .small(let write):
                let text = CephFormatter.members(isPretty: style == .jsonPretty, release: form.release, write)
                return { $0.join(members: text) }
            }
        }
        return {
            var formatter = CephFormatter(style, release: form.release)
            formatter.object(name) { for write in writers { write(&$0) } }
            return formatter.output
        }
    }
}

extension DocumentPart {
    fileprivate func write(to formatter: inout CephFormatter) {
        switch self {
        case .small(let write): write(&formatter)
        case .large(let write): write(&formatter)
        }
    }
}
