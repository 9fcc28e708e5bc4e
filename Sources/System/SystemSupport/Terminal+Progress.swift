/// Progress and hints, which go to stderr only if it is a terminal.
extension Terminal {
    /// Whether `--quiet` suppresses progress and hints. Set once, before a command runs.
    nonisolated(unsafe) package static var isQuiet = false
    private static let isInteractive = StandardStream.error.isTerminal

    package static var showsProgress: Bool { isInteractive && !isQuiet }

    package static func hint(_ text: String) { if showsProgress { note(text) } }

    /// Overwrites the current line.
    package static func progress(_ text: String) {
        guard showsProgress else { return }
        endProgress()
        note(text, terminator: "")
    }

    package static func endProgress() {
        if showsProgress { try? OpenFile(.error).write("\r\u{1B}[K".utf8) }
    }
}
