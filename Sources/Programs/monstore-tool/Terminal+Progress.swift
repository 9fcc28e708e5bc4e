import SystemSupport

/// Progress and hints, which go to stderr only if it is a terminal.
extension Terminal {
    /// Whether `--quiet` suppresses progress and hints. Set once, before a command runs.
    nonisolated(unsafe) static var isQuiet = false
    private static let isInteractive = StandardStream.error.isTerminal

    static var showsProgress: Bool { isInteractive && !isQuiet }

    static func hint(_ text: String) { if showsProgress { note(text) } }

    /// Overwrites the current line.
    static func progress(_ text: String) {
        guard showsProgress else { return }
        endProgress()
        note(text, terminator: "")
    }

    static func endProgress() {
        if showsProgress { try? OpenFile(.error).write("\r\u{1B}[K".utf8) }
    }
}
