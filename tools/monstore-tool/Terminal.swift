import SystemSupport

/// Writes progress, hints and warnings to stderr, separately from a command's output.
enum Terminal {
    static let isInteractive = StandardStream.error.isTerminal
    /// Whether both stdin and stderr are terminals.
    static var canPrompt: Bool { StandardStream.input.isTerminal && isInteractive }
    /// Whether `--quiet` suppresses progress and hints. Set once, before a command runs.
    nonisolated(unsafe) static var isQuiet = false

    static func note(_ text: String) { write(text + "\n") }

    /// Prints a hint, only on a terminal.
    static func hint(_ text: String) { if isInteractive, !isQuiet { note(text) } }

    /// Writes to stderr and ignores errors. `FileHandle` would abort if stderr is closed or its disk is full.
    static func write(_ text: String) { try? OpenFile(.error).write(text.utf8) }

    /// Asks for confirmation on a terminal. Returns true if stdin or stderr is not a terminal.
    static func confirms(_ prompt: String) throws -> Bool {
        guard canPrompt else { return true }
        write("\(prompt) [y/N] ")
        return ["y", "yes"].contains((readLine() ?? "").lowercased())
    }

    /// Overwrites the current line. Does nothing if stderr is not a terminal.
    static func progress(_ text: String) {
        guard isInteractive, !isQuiet else { return }
        write("\r\u{1B}[K\(text)")
    }

    static func endProgress() {
        guard isInteractive, !isQuiet else { return }
        write("\r\u{1B}[K")
    }
}
