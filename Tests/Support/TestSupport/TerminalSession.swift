import Foundation

/// Runs a command in a session with a controlling terminal, at which an operator has typed an answer.
public struct TerminalSession: CustomStringConvertible, Sendable {
    public enum Stream: CaseIterable, Sendable { case terminal, pipe, closed }

    public let input: Stream
    public let output: Stream
    public let errors: Stream

    public init(input: Stream, output: Stream, errors: Stream) {
        (self.input, self.output, self.errors) = (input, output, errors)
    }

    /// Every combination of the three streams.
    public static let all = Stream.allCases.flatMap { input in
        Stream.allCases.flatMap { output in
            Stream.allCases.map { Self(input: input, output: output, errors: $0) }
        }
    }

    public var description: String { "stdin \(input), stdout \(output), stderr \(errors)" }

    /// - Parameter command: words for `sh`.
    /// - Returns: whether a question appeared on the terminal.
    public func run(_ command: String, typing answer: String, environment: [String: String] = [:]) throws
        -> Bool
    {
        func redirection(_ stream: Stream, _ number: Int) -> String {
            [.terminal: "\(number)>&3", .pipe: "\(number)>&4", .closed: "\(number)>&-"][stream] ?? ""
        }
        let source = input == .pipe ? "echo \(answer) |" : ""
        let line =
            "exec 3>&1; { \(source) \(command) \(input == .closed ? "<&-" : "") \(redirection(output, 1)) "
            + "\(redirection(errors, 2)); } 4>&1 | cat > /dev/null"
        // script(1) passes its input to the terminal, where the answer waits until the command reads it.
        let result = try Program.run(
            "sh", ["-c", #"echo "$1" | SHELL=/bin/sh script -qec "$2" /dev/null"#, "sh", answer, line],
            environment: environment)
        return result.text.contains("[y/N]")
    }
}
