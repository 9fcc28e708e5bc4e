/// Splits text into commands and words, with the quoting, comments and line continuations of a POSIX shell.
///
/// Everything that a shell would expand or interpret is rejected, because the plan would differ from what the shell runs.
struct ShellLines {
    struct Line {
        /// The number of the line on which the command starts, from 1.
        let number: Int
        let words: [String]
    }

    private var rest: ArraySlice<Unicode.Scalar>
    private var number = 1

    /// - Parameter text: lines may end with LF, CRLF or CR.
    static func split(_ text: String) throws(PlanError) -> [Line] {
        let unix = text.map { $0 == "\r\n" || $0 == "\r" ? "\n" : $0 }
        var reader = ShellLines(rest: ArraySlice(unix.flatMap(\.unicodeScalars)))
        var lines: [Line] = []
        while !reader.rest.isEmpty {
            let line = Line(number: reader.number, words: try reader.readCommand())
            if !line.words.isEmpty { lines.append(line) }
        }
        return lines
    }

    private mutating func readCommand() throws(PlanError) -> [String] {
        var words: [String] = []
        var word: String?
        while let scalar = next(), scalar != "\n", scalar != ";" {
            switch scalar {
            case " ", "\t":
                if let finished = word.take() { words.append(finished) }
            case "#" where word == nil: rest = rest.drop { $0 != "\n" }
            case "'", "\"": word.append(try readQuoted(until: scalar))
            case "\\":
                if let escaped = next(), escaped != "\n" { word.append(String(escaped)) }
            // Commands copied from a terminal or a manual start with the prompt.
            case "$" where words.isEmpty && word == nil && rest.first == " ": break
            case "$", "`", "|", "&", "<", ">", "(", ")": throw shellSyntax(scalar)
            case "{" where isBraceExpansion: throw shellSyntax(scalar)
            case "\u{2018}", "\u{2019}", "\u{201c}", "\u{201d}":
                throw failure("\(scalar) is a typographic quotation mark; replace it with ' or \"")
            case "\0": throw failure("the file is not text")
            default: word.append(String(scalar))
            }
        }
        return words + [word].compactMap(\.self)
    }

    private mutating func readQuoted(until quote: Unicode.Scalar) throws(PlanError) -> String {
        let unclosed = failure("the quotation mark \(quote) is not closed")
        var text = ""
        while let scalar = next() {
            if scalar == quote { return text }
            if quote == "\"", scalar == "$" || scalar == "`" { throw shellSyntax(scalar) }
            if quote == "\"", scalar == "\\", let escaped = rest.first,
                "$`\"\\\n".unicodeScalars.contains(escaped)
            {
                if next() != "\n" { text.unicodeScalars.append(escaped) }
            } else {
                text.unicodeScalars.append(scalar)
            }
        }
        throw unclosed
    }

    /// Whether the text after `{` is a list or a range, as in `osd.{1,2}` and `osd.{1..4}`.
    private var isBraceExpansion: Bool {
        let inside = String(String.UnicodeScalarView(rest.prefix { !" \t\n}".unicodeScalars.contains($0) }))
        return inside.contains(",") || inside.contains("..")
    }

    private mutating func next() -> Unicode.Scalar? {
        let scalar = rest.popFirst()
        if scalar == "\n" { number += 1 }
        return scalar
    }

    private func shellSyntax(_ scalar: Unicode.Scalar) -> PlanError {
        failure("'\(scalar)' needs a shell; write out plain commands, or put the character in single quotes")
    }

    private func failure(_ reason: String) -> PlanError { PlanError(usage: "line \(number): \(reason)") }
}

extension String? {
    /// Appends in place, so that a long word is not copied for each of its characters.
    fileprivate mutating func append(_ text: String) {
        if self == nil { self = text } else { self?.append(text) }
    }
}
