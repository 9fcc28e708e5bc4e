import ByteText

/// Prints a program's own messages. They may contain names from a cluster, so control characters are escaped.
package enum Terminal {
    /// Prints a line on stdout, without buffering.
    package static func print(_ text: String, terminator: String = "\n") {
        write(text + terminator, to: .output)
    }

    /// Prints a line on stderr.
    package static func note(_ text: String, terminator: String = "\n") {
        write(text + terminator, to: .error)
    }

    /// Ignores errors, because a closed stream or a full disk must not interrupt the work.
    private static func write(_ text: String, to stream: StandardStream) {
        try? write(Array(Escape.terminal(text).utf8), to: OpenFile(stream))
    }
}
